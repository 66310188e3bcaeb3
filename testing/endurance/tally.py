"""The application's handler with state: it counts the readings."""

import aion


def handle(work: aion.Work) -> None:
    work.state["count"] = work.state.get("count", 0) + 1
    work.finish({"n": work.kanban.metadata["n"], "tally": work.state["count"]})


aion.run(handle)
