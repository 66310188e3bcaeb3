"""The sign of life without which AION kills a ready-made and starts it again (HangWatch in the service broker)."""

import os
import threading
import time
from collections.abc import Callable
from typing import TypeVar

from readymade.memory_file import memory_file

STILL_LIMIT = 480  # beats, a second each, for which a delivery may stand still; far above each timeout of a counterpart

T = TypeVar("T")


class Heartbeat:
    """A counter in a file in memory, which AION reads through /proc."""

    def __init__(self) -> None:
        self._file = memory_file("aion-heartbeat")
        self._count = 0
        self._deliveries: set[int] = set()  # the processor clocks of the threads that deliver now
        self._still: dict[tuple[int, int], int] = {}  # for how many beats a clock has shown this time

    def beat(self) -> None:
        """Counts up, unless a delivery hangs in one call."""
        times = [(clock, time.clock_gettime_ns(clock)) for clock in self._deliveries.copy()]
        self._still = {used: self._still.get(used, -1) + 1 for used in times}
        if max(self._still.values(), default=0) < STILL_LIMIT:
            self._count += 1
            os.pwrite(self._file, b"%d" % self._count, 0)

    def watched(self, deliver: Callable[[T], None]) -> Callable[[T], None]:
        """The same function, whose calls `beat` watches."""

        def attempt(work: T) -> None:
            self._deliveries.add(clock := time.pthread_getcpuclockid(threading.get_ident()))
            try:
                deliver(work)
            finally:
                self._deliveries.remove(clock)

        return attempt
