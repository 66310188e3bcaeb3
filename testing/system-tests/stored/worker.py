"""Implements every microservice of the stored state. Forwards or fails each kanban as its metadata requests."""

import aion


def handle(work: aion.Work) -> None:
    """Handles one kanban."""
    metadata = work.kanban.metadata
    if "fault" in metadata:
        raise aion.GiveUp(str(metadata["fault"]))
    if "readings" in metadata:
        work.state["readings"] = metadata["readings"]
        print("ERROR the gauge sticks", flush=True)
        for bar in range(int(str(metadata["readings"]))):
            work.finish({"bar": 101 + bar})
    elif work.here.service != "archive":
        work.finish({**metadata, "seen": work.here.service}, key=str(metadata["key"]), files=["images/0001.png"])


aion.run(handle)
