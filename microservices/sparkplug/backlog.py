"""Decides whether old kanban are still arriving, so that the node's values are not yet the current ones. Performs no I/O."""

import math

from readymade.mqtt_connection import MAX_WINDOW

CURRENT_MS = 2_000  # the greatest age of a current value, and the time without a sign of a backlog after which it has ended
MIN_GAIN_MS = 100  # a smaller change in the age of kanban is jitter


class Backlog:
    """A connector does not see the length of its queue. The signs of a backlog are large batches, and kanban that get younger.

    Age alone is no sign: the kanban of a sender whose clock is behind would then never become current. All times are epoch milliseconds.
    """

    def __init__(self) -> None:
        self.waiting_since = math.inf
        """The timestamp of the first kanban that is not yet delivered, or infinity if there is none."""
        self._least_age = math.inf
        self._last_sign_at = 0

    def record_delivery(self, timestamp: int, batch_size: int, now: int) -> None:
        """Records that a kanban with this timestamp was delivered."""
        self.waiting_since, age = math.inf, now - timestamp
        if age > CURRENT_MS and (age < self._least_age - MIN_GAIN_MS or batch_size >= MAX_WINDOW // 2):
            self._least_age, self._last_sign_at = age, now

    def restart(self, now: int) -> None:
        """Waits anew for the end of the backlog. Call it when a device falls behind."""
        self._least_age, self._last_sign_at = math.inf, now

    def is_waiting(self, now: int) -> bool:
        """Returns whether an old kanban is not yet delivered."""
        return now - self.waiting_since > CURRENT_MS

    def has_ended(self, now: int) -> bool:
        """Returns whether the values that were delivered last count as current."""
        return not self.is_waiting(now) and not 0 <= now - self._last_sign_at <= CURRENT_MS
