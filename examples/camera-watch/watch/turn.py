"""Backpressure from the detector to the camera: at most one frame is queued, so frames do not become stale.

The detector writes the id of each frame that it takes to a file in the camera's data folder. Only then is the next frame sent.
"""

from __future__ import annotations

import os
from pathlib import Path

FIRST_PATIENCE, LONGEST_PATIENCE = 10.0, 60.0  # the last frame is assumed lost after the timeout, which doubles each time


class FrameGate:
    """Decides when one camera may send its next frame."""

    def __init__(self, folder: Path) -> None:
        """``folder`` is the camera's data folder."""
        self._file = folder / "taken"
        self._last, self._sent = "", float("-inf")
        self._patience = FIRST_PATIENCE

    def free(self, now: float) -> bool:
        """Returns whether the next frame may be sent. ``now`` is a time on the monotonic clock."""
        if self._taken() == self._last:
            self._patience = FIRST_PATIENCE
            return True
        if now - self._sent < self._patience:
            return False
        self._patience = min(self._patience * 2, LONGEST_PATIENCE)
        return True

    def sent(self, id: str, now: float) -> None:
        """Records that a frame was sent."""
        self._last, self._sent = id, now

    def _taken(self) -> str:
        try:
            return self._file.read_text()
        except OSError:
            return ""


def take(folder: Path, id: str) -> None:
    """Tells the camera with this data folder that the detector has taken the frame. Raises OSError."""
    told, file = id.encode(), folder / "taken"
    try:
        target = os.open(file, os.O_WRONLY)
    except FileNotFoundError:
        folder.mkdir(parents=True, exist_ok=True)
        target = os.open(file, os.O_WRONLY | os.O_CREAT, 0o666)
    try:
        # Overwrite in place, because truncating the file first is much slower.
        os.write(target, told)
        if os.fstat(target).st_size != len(told):
            os.truncate(target, len(told))
    finally:
        os.close(target)
