"""Backpressure from the detector to the camera: normally at most one frame is queued, so frames do not become stale.

The detector writes the id of each frame that it takes to a file in the camera's data folder. The camera sends the next frame when that file
has the id of the last frame, or after a timeout.
"""

from __future__ import annotations

import os
from pathlib import Path

INITIAL_TIMEOUT_SECONDS, MAX_TIMEOUT_SECONDS = 10.0, 60.0  # the wait before a frame counts as lost; it doubles with each loss in a row


class FrameGate:
    """Decides when one camera may send its next frame."""

    def __init__(self, folder: Path) -> None:
        """``folder`` is the camera's data folder."""
        self._file = folder / "taken"
        self._last_id, self._last_sent_at = "", float("-inf")
        self._timeout_seconds = INITIAL_TIMEOUT_SECONDS

    def may_send(self, now: float) -> bool:
        """Returns whether the next frame may be sent. ``now`` is a time on the monotonic clock."""
        if self._read_taken_id() == self._last_id:
            self._timeout_seconds = INITIAL_TIMEOUT_SECONDS
            return True
        if now - self._last_sent_at < self._timeout_seconds:
            return False
        self._timeout_seconds = min(self._timeout_seconds * 2, MAX_TIMEOUT_SECONDS)
        return True

    def record_sent(self, id: str, now: float) -> None:
        """Records that a frame was sent."""
        self._last_id, self._last_sent_at = id, now

    def _read_taken_id(self) -> str:
        try:
            return self._file.read_text()
        except OSError:
            return ""


def mark_taken(folder: Path, id: str) -> None:
    """Tells the camera with this data folder that the detector has taken the frame. Raises OSError."""
    content, file = id.encode(), folder / "taken"
    try:
        descriptor = os.open(file, os.O_WRONLY)
    except FileNotFoundError:
        folder.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(file, os.O_WRONLY | os.O_CREAT, 0o666)
    try:
        # Overwrite in place, because truncating the file first is much slower.
        os.write(descriptor, content)
        if os.fstat(descriptor).st_size != len(content):
            os.truncate(descriptor, len(content))
    finally:
        os.close(descriptor)
