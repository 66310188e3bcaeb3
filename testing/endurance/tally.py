"""The application's stateful handler, which counts the readings. If EDIT is set, it acts as the probe and marks them instead."""

import os

import aion


def handle(work: aion.Work) -> None:
    work.state["count"] = work.state.get("count", 0) + 1
    work.finish({"n": work.kanban.metadata["n"], "tally": work.state["count"]})


def mark(work: aion.Work) -> None:
    work.finish({"n": work.kanban.metadata["n"], "edit": int(os.environ["EDIT"])})


aion.run(mark if "EDIT" in os.environ else handle)
