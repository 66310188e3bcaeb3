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
        self._delivery: int | None = None  # the processor clock of the thread that delivers now
        self._used = 0
        self._still = 0

    def beat(self) -> None:
        """Counts up, unless a delivery hangs in one call."""
        clock = self._delivery
        used = 0 if clock is None else time.clock_gettime_ns(clock)
        self._still = self._still + 1 if used and used == self._used else 0
        self._used = used
        if self._still < STILL_LIMIT:
            self._count += 1
            os.pwrite(self._file, b"%d" % self._count, 0)

    def watched(self, deliver: Callable[[T], None]) -> Callable[[T], None]:
        """The same function, whose calls `beat` watches. One call at a time."""

        def attempt(work: T) -> None:
            self._delivery = time.pthread_getcpuclockid(threading.get_ident())
            try:
                deliver(work)
            finally:
                self._delivery = None

        return attempt
