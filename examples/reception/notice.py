"""Tells the desk when something large moves in front of the tablet. It hands each frame on, and keeps none."""

import io

import aion
from PIL import Image

CELLS = (32, 24)  # so coarse that the camera's noise averages out
CHANGED = 24  # of 256 levels of grey
LARGE = 0.08  # share of the cells; somebody who passes far behind changes fewer
REPEAT = 2.0  # seconds between two kanban while it keeps moving


def moved(before: bytes, now: bytes) -> bool:
    """Whether much differs between two grey pictures. A change of the whole brightness, as by a lamp, does not count."""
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
