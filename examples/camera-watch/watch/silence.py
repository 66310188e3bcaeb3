"""Detects when a camera stops or resumes sending frames."""

from __future__ import annotations


class Silence:
    """Tracks whether frames arrive, and reports each change of state once."""

    def __init__(self, limit: float, now: float) -> None:
        """``limit`` is the time allowed without a frame. ``now`` is a time on the monotonic clock."""
        self._limit, self._last = limit, now
        self._told = ""

    def see(self, frame: bool, now: float) -> str:
        """Returns the new state if it has changed, and otherwise an empty string. The state is "there" while frames arrive, or else
        "silent".

        The first frame counts as a change, because the previous process may have reported "silent".
        """
        if frame:
            self._last = now
        state = "there" if frame else "silent" if now - self._last >= self._limit else self._told
        if state == self._told:
            return ""
        self._told = state
        return state
