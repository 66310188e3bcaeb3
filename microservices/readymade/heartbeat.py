"""The liveness heartbeat. If it stops, AION kills and restarts the connector (see HangWatch in the service broker)."""

import os
import threading
import time
from collections.abc import Callable
from typing import TypeVar

from readymade.memory_file import memory_file

MAX_IDLE_BEATS = 480  # a delivery that uses no CPU for this many beats (seconds) counts as hung; far longer than any network timeout

T = TypeVar("T")


class Heartbeat:
    """A counter in an in-memory file, which AION reads through /proc. A delivery is one call of the connector's kanban handler."""

    def __init__(self) -> None:
        self._file = memory_file("aion-heartbeat")
        self._count = 0
        self._delivery_clocks: set[int] = set()  # the CPU clocks of the threads that are currently delivering
        self._idle_beats: dict[tuple[int, int], int] = {}  # keyed by clock and CPU time, so that the count restarts when a clock advances

    def beat(self) -> None:
        """Increments the counter, unless a delivery is hung in a blocking call."""
        samples = [(clock, time.clock_gettime_ns(clock)) for clock in self._delivery_clocks.copy()]
        self._idle_beats = {sample: self._idle_beats.get(sample, -1) + 1 for sample in samples}
        if max(self._idle_beats.values(), default=0) < MAX_IDLE_BEATS:
            self._count += 1
            os.pwrite(self._file, b"%d" % self._count, 0)

    def watched(self, deliver: Callable[[T], None]) -> Callable[[T], None]:
        """Wraps `deliver`, so that `beat` detects when a call to it hangs."""

        def attempt(work: T) -> None:
            self._delivery_clocks.add(clock := time.pthread_getcpuclockid(threading.get_ident()))
            try:
                deliver(work)
            finally:
                self._delivery_clocks.remove(clock)

        return attempt
