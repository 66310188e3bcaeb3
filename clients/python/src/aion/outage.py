"""Tells AION that a handler waits for its remote system."""

from __future__ import annotations

import asyncio

from aion.environment import Environment
from aion.handling import Failed
from aion.receipts import OUTAGE, Progress
from aion.sender import Sender, Trail
from aion.work import MAX_PROGRESS_TEXT, Work

REPEAT_SECONDS = 5


def report_outage(environment: Environment, sender: Sender, reason: str, level: str = OUTAGE) -> None:
    """Sends one report, unless RabbitMQ is slow or unreachable. An empty reason ends the problem. ``level`` is "outage" or "warning"."""
    Progress(environment, sender).teller(Trail(id=level, flow=level))(0, reason[:MAX_PROGRESS_TEXT])


class OutageReporter:
    """Repeats the report on a timer, because a single attempt may block for longer than a report stays valid."""

    def __init__(self, environment: Environment, sender: Sender) -> None:
        self._environment = environment
        self._sender = sender
        self._timer: asyncio.TimerHandle | None = None
        self.reasons: dict[str, str] = {}
        """The reason of each waiting kanban, by its ID. With ``at_once``, several can wait."""

    def report(self, work: Work, failure: Failed) -> None:
        """Starts the kanban's wait, or updates its reason. Only the start of the outage is logged."""
        self.reasons[work.id] = failure.outage
        if self._timer is None:
            work.log.warning("kanban %s of flow %s waits for a remote system:", work.id, work.flow, exc_info=failure.cause)
            self._send()

    def end(self, work: Work) -> None:
        """Ends the kanban's wait, if there is one. The outage ends with the last wait."""
        if self.reasons.pop(work.id, "") and not self.reasons:
            work.log.info("the wait for the remote system has ended")
            self._send()

    def _send(self) -> None:
        if self._timer:
            self._timer.cancel()
        self._timer = asyncio.get_running_loop().call_later(REPEAT_SECONDS, self._send) if self.reasons else None
        report_outage(self._environment, self._sender, next(iter(self.reasons.values()), ""))
