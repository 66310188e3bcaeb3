"""Debounces a count, so that brief changes are ignored."""

from __future__ import annotations


class DebouncedCount:
    """A count that changes only after the observed number has stayed above it, or below it, for some time.

    The new value is the observation closest to the old value: from 0, the observations 2, 3, 2 give 2.
    """

    def __init__(self, debounce_seconds: float) -> None:
        """``debounce_seconds`` is how long a change must last."""
        self.value = 0
        self._debounce_seconds = debounce_seconds
        self._changed_at: float | None = None
        self._candidate = 0

    def update(self, observed: int, timestamp: float) -> bool:
        """Records an observation, and returns whether ``value`` has changed."""
        if observed == self.value:
            self._changed_at = None
            return False
        is_higher = observed > self.value
        if self._changed_at is None or is_higher != (self._candidate > self.value):
            self._changed_at, self._candidate = timestamp, observed
        self._candidate = min(self._candidate, observed) if is_higher else max(self._candidate, observed)
        if timestamp - self._changed_at < self._debounce_seconds:
            return False
        self.value, self._changed_at = self._candidate, None
        return True
