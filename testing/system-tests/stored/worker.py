"""Every microservice of the stored state: passes its kanban on as the kanban itself says, or gives it up."""

import aion


def handle(work: aion.Work) -> None:
    """One kanban."""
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
