"""Keeps each frame in a file that is named by the time at which it had it, and hands it on."""

import time

import aion


def handle(work: aion.Work) -> None:
    frame = work.payload("frame")
    (work.here.home / "frames" / str(time.time_ns() // 1_000_000)).write_bytes(frame)
    work.finish(work.kanban.metadata)


aion.run(handle)
