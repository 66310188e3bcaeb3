"""Detects when a camera stops or resumes sending frames."""

from __future__ import annotations


class SilenceDetector:
    """Tracks whether frames arrive, and reports each change of state once."""

    def __init__(self, timeout_seconds: float, now: float) -> None:
        """``timeout_seconds`` is the time allowed without a frame. ``now`` is a time on the monotonic clock."""
        self._timeout_seconds, self._last_frame_at = timeout_seconds, now
        self._reported_state = ""

    def update(self, has_frame: bool, now: float) -> str:
        """Returns the new state if it has changed, and otherwise an empty string.

        The state is "there" while frames arrive, and "silent" after the timeout. The first frame counts as a change, because the previous
        process may have reported "silent".
        """
        if has_frame:
            self._last_frame_at = now
        state = "there" if has_frame else "silent" if now - self._last_frame_at >= self._timeout_seconds else self._reported_state
        if state == self._reported_state:
            return ""
        self._reported_state = state
        return state
