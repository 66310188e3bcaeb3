"""Notifies the desk of large movements in front of the tablet. Forwards every readable frame, and stores none."""

import io

import aion
from PIL import Image

GRID_SIZE = (32, 24)  # so coarse that the camera's noise averages out
CELL_THRESHOLD = 24  # a cell has changed if it differs by more than this many of 256 grey levels
MIN_CHANGED_FRACTION = 0.08  # a passer-by in the background changes fewer cells
NOTIFY_INTERVAL_SECONDS = 2.0  # applies while the movement continues


def has_movement(previous: bytes, current: bytes) -> bool:
    """Returns whether two greyscale pictures differ widely. A uniform change of brightness, such as from a lamp, is ignored."""
    brightness_shift = (sum(current) - sum(previous)) / len(current)
    return sum(abs(new - old - brightness_shift) > CELL_THRESHOLD for old, new in zip(previous, current, strict=True)) > MIN_CHANGED_FRACTION * len(
        current
    )


class MotionDetector:
    """Compares each frame with the one before."""

    def __init__(self) -> None:
        self._previous = b""
        self._last_notified_at = 0.0

    def handle(self, work: aion.Work) -> None:
        try:
            with Image.open(io.BytesIO(work.payload("frame")), formats=["JPEG"]) as picture:
                current = picture.convert("L").resize(GRID_SIZE, Image.Resampling.BOX).tobytes()
        except (aion.PayloadGone, OSError, Image.DecompressionBombError) as error:
            work.log.warning("skipped a frame: %s", error)
            return
        frame_time = work.kanban.metadata["clock"]
        if self._previous and abs(frame_time - self._last_notified_at) >= NOTIFY_INTERVAL_SECONDS and has_movement(self._previous, current):
            self._last_notified_at = frame_time
            work.finish({"noticed": True})
        self._previous = current
        work.finish(work.kanban.metadata, key="frame")


aion.run(MotionDetector().handle)
