"""Waiting for a counterpart that is away, or that refuses for now."""

import logging
import threading
import time
from collections.abc import Callable
from typing import ClassVar

FIRST_PAUSE = 0.1  # seconds; a connection that was only cut is back at once
LONGEST_PAUSE = 60.0  # seconds; a counterpart that is back after a week waits no longer than this
LONGEST_ASKED = 3600.0  # seconds; limits the pause that a counterpart asks for
TIMEOUT = 30.0  # seconds for one answer of a counterpart
MAX_REASON = 300  # characters of a counterpart's own words

log = logging.getLogger("readymade")


class TryLater(Exception):
    """The counterpart is away, or refuses for a reason that may pass. `seconds` is the pause that it asks for."""

    def __init__(self, reason: str, seconds: float = 0) -> None:
        super().__init__(reason)
        self.seconds = seconds


def one_line(text: object) -> str:
    """A counterpart's words or an error, fit for a sentence."""
    words = text.decode(errors="replace") if isinstance(text, bytes) else str(text)
    if not words and isinstance(text, BaseException):
        return type(text).__name__
    return " ".join(words.split())[:MAX_REASON]


class Backoff:
    """Pauses that double, and one sentence in the log for an outage."""

    _last_logged = ""  # by any of them: a delivery and its connection meet the same outage
    _outages: ClassVar[dict["Backoff", tuple[str, float]]] = {}  # the reason of each that fails, and until when it counts

    @staticmethod
    def outage() -> str:
        """The reason of the oldest outage in this process, or an empty text."""
        return next((reason for reason, end in Backoff._outages.copy().values() if time.monotonic() < end), "")

    def __init__(self, what: str, stopping: threading.Event, longest: float = LONGEST_PAUSE) -> None:
        """`what` fails and recovers, such as "the delivery". Its pauses grow to `longest` seconds."""
        self._what = what
        self._stopping = stopping
        self._longest = longest
        self._pause = FIRST_PAUSE
        self._told = ""
        self._told_at = 0.0

    def failed(self, failure: TryLater) -> float:
        """Logs a new reason, and returns the seconds to pause."""
        reason, now = str(failure), time.monotonic()
        # A reason may differ each time, by a time or a number in it.
        if reason != self._told and (self._pause < LONGEST_PAUSE or now - self._told_at >= LONGEST_ASKED):
            before, Backoff._last_logged = Backoff._last_logged, reason
            if reason != before:
                log.warning("%s; trying again with growing pauses", reason)
            self._told, self._told_at = reason, now
        pause, self._pause = self._pause, min(self._pause * 2, LONGEST_PAUSE)
        pause = max(min(pause, self._longest), min(failure.seconds, LONGEST_ASKED))
        # Not each outage ends with `succeeded`: a kanban may be given up, and an attempt that listens never returns.
        Backoff._outages[self] = reason, now + pause + 2 * TIMEOUT
        return pause

    def succeeded(self) -> None:
        """Ends the outage, if there is one."""
        if self._told:
            log.info("%s works again", self._what)
            Backoff._last_logged = ""
        self._pause, self._told = FIRST_PAUSE, ""
        Backoff._outages.pop(self, None)

    def until_done(self, attempt: Callable[[], None]) -> None:
        """Repeats the attempt while it raises TryLater. Raises that only when the process is asked to stop.

        A handler keeps its kanban meanwhile, so all later ones wait behind it.
        """
        while True:
            try:
                attempt()
            except TryLater as failure:
                if self._stopping.wait(self.failed(failure)):
                    raise
            else:
                self.succeeded()
                return
