"""Tells from the times in a stream when each frame was taken. No I/O."""

import math

JITTER = 0.15  # seconds by which a frame may be slower than the fastest one, and still be on time
DRIFT = 0.002  # how much slower the camera's clock may run; one that stamps 29.97 frames a second as 30 needs half of it
PROOF = 1.0  # seconds for which a new stream must keep pace; its first frames may have waited for an unknown time
PATIENCE = 3.0  # seconds without a frame on time, after which a new connection is faster than catching up


class StreamClock:
    """Of one connection. The frame that came fastest counts as having had no delay. All times are seconds of `time.monotonic`."""

    def __init__(self) -> None:
        self._origin = math.inf  # when the stream's own time was 0
        self._proof_origin = math.inf
        self._proof_began = 0.0
        self._now = 0.0
        self._late_since = math.inf
        self.trusted = False
        """The stream has kept pace, so that `taken` is known to be right."""

    def taken(self, position: float, now: float) -> float:
        """When the frame was taken that arrives now, and has this time in the stream."""
        self._origin, self._now = min(self._origin + DRIFT * (now - self._now), now - position), now
        if self._origin < self._proof_origin - JITTER:  # a backlog is still draining
            self._proof_origin, self._proof_began = self._origin, now
        taken = self._origin + position
        if now - taken < JITTER:
            self._late_since = math.inf
            self.trusted |= now - self._proof_began >= PROOF
        else:
            self._late_since = min(self._late_since, now)
        return taken

    @property
    def lags(self) -> bool:
        """Whether the stream has fallen behind for good."""
        return self._now - self._late_since > PATIENCE
