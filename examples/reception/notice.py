"""Notifies the desk of large movements in front of the tablet. Forwards every readable frame, and stores none."""

import io

import aion
from PIL import Image

CELLS = (32, 24)  # so coarse that the camera's noise averages out
CHANGED = 24  # a cell has changed if it differs by more than this many of 256 grey levels
LARGE = 0.08  # a passer-by in the background changes fewer cells
REPEAT = 2.0  # applies while the movement continues


def moved(before: bytes, now: bytes) -> bool:
    """Returns whether two greyscale pictures differ widely. A uniform change of brightness, such as from a lamp, is ignored."""
    brighter = (sum(now) - sum(before)) / len(now)
    return sum(abs(new - old - brighter) > CHANGED for old, new in zip(before, now, strict=True)) > LARGE * len(now)


class Notice:
    """Compares each frame with the one before."""

    def __init__(self) -> None:
        self._before = b""
        self._told = 0.0

    def handle(self, work: aion.Work) -> None:
        try:
            with Image.open(io.BytesIO(work.payload("frame")), formats=["JPEG"]) as picture:
                now = picture.convert("L").resize(CELLS, Image.Resampling.BOX).tobytes()
        except (aion.PayloadGone, OSError, Image.DecompressionBombError) as error:
            work.log.warning("skipped a frame: %s", error)
            return
        taken = work.kanban.metadata["clock"]
        if self._before and abs(taken - self._told) >= REPEAT and moved(self._before, now):
            self._told = taken
            work.finish({"noticed": True})
        self._before = now
        work.finish(work.kanban.metadata, key="frame")


aion.run(Notice().handle)
