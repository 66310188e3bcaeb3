"""Estimates each frame's capture time from the timestamps in the stream. Performs no I/O."""

import math

JITTER_SECONDS = 0.15  # extra delay, relative to the fastest frame, that still counts as on time
MAX_DRIFT = 0.002  # fraction by which the camera's clock may run slow; stamping 29.97 fps as 30 uses half of it
WARM_UP_SECONDS = 1.0  # how long a new stream must keep pace; its first frames may have been buffered for an unknown time
MAX_LATE_SECONDS = 3.0  # after this long without an on-time frame, reconnecting is faster than catching up


class StreamClock:
    """The clock of one connection. Assumes that the fastest frame had no delay. Times are `time.monotonic` seconds."""

    def __init__(self) -> None:
        self._origin = math.inf  # when the stream's own time was 0
        # The value of `_origin` when the current warm-up started, and that start time.
        self._warm_up_origin = math.inf
        self._warm_up_start = 0.0
        self._last_arrival = 0.0
        self._late_since = math.inf
        self.is_trusted = False
        """Whether the stream has kept pace long enough for `capture_time` to be reliable."""

    def capture_time(self, position: float, now: float) -> float:
        """Returns the capture time of a frame that arrives at `now` with the stream timestamp `position`."""
        self._origin, self._last_arrival = min(self._origin + MAX_DRIFT * (now - self._last_arrival), now - position), now
        if self._origin < self._warm_up_origin - JITTER_SECONDS:  # a backlog is still draining
            self._warm_up_origin, self._warm_up_start = self._origin, now
        captured_at = self._origin + position
        if now - captured_at < JITTER_SECONDS:
            self._late_since = math.inf
            self.is_trusted |= now - self._warm_up_start >= WARM_UP_SECONDS
        else:
            self._late_since = min(self._late_since, now)
        return captured_at

    @property
    def is_lagging(self) -> bool:
        """Whether the stream has been behind for longer than MAX_LATE_SECONDS."""
        return self._last_arrival - self._late_since > MAX_LATE_SECONDS
