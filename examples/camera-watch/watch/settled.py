"""Debounces a count, so that brief changes are ignored."""

from __future__ import annotations


class DebouncedCount:
    """A count that changes only after the observed number has stayed above it, or below it, for some time.

    The new value is the observation closest to the old value: from 0, the observations 2, 3, 2 give 2.
    """

    def __init__(self, moment: float) -> None:
        """``moment`` is how long a change must last."""
        self.value = 0
        self._moment = moment
        self._since: float | None = None
        self._new = 0

    def see(self, number: int, at: float) -> bool:
        """Records an observation, and returns whether ``value`` has changed."""
        if number == self.value:
            self._since = None
            return False
        more = number > self.value
        if self._since is None or more != (self._new > self.value):
            self._since, self._new = at, number
        self._new = min(self._new, number) if more else max(self._new, number)
        if at - self._since < self._moment:
            return False
        self.value, self._since = self._new, None
        return True
