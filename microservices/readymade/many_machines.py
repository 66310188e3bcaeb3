"""Support for many machines in one process: concurrent writes, and limits that keep the log readable."""

import functools
import logging
import threading
from collections import defaultdict
from collections.abc import Mapping, Sequence

import aion
from aion.handling import Thread

from readymade.commands import CommandError, CommandLog
from readymade.machine_connection import Unit
from readymade.machine_writer import MachineWriter, target_unit
from readymade.retry import Backoff, TryLater, log
from readymade.service import Service

MAX_CONCURRENT_WRITES = 2_000  # the maximum prefetch count of a quorum queue
MAX_MESSAGES_PER_PERIOD = 20
LOG_PERIOD_SECONDS = 60.0
MAX_NAMED_MACHINES = 5  # the most machines that an outage report names, because it is limited to 200 characters


class ParallelWriter:
    """Writes each machine's kanban in order, on a separate thread that is started on first use."""

    def __init__(self, service: Service, writers: Mapping[Unit, MachineWriter], max_pause: float, command_log: CommandLog) -> None:
        self._service = service
        self._writers = writers
        self._command_log = command_log
        self._backoffs = {unit: Backoff(f"writing {unit.subject}", service.stopping, max_pause) for unit in writers}
        self._threads: defaultdict[Unit, Thread] = defaultdict(Thread)
        self._in_flight = 0

    async def handle(self, work: aion.Work) -> None:
        """The handler for AION's client. Returns when the kanban is written."""
        unit = target_unit(list(self._writers), work.kanban.metadata)
        if not self._command_log.is_new(work, unit.subject):  # skips a duplicate; must be checked while the kanban are in queue order
            return
        # The client library starts no other kanban while it handles a redelivered one. This write may wait long, so lift that restriction.
        self._service.make_way()
        # `watched` lets the heartbeat detect a write that hangs.
        attempt = functools.partial(self._service.heartbeat.watched(self._attempt), (unit, work))
        self._in_flight += 1
        try:
            await self._threads[unit].call(lambda: self._backoffs[unit].retry(attempt))
        finally:
            self._in_flight -= 1

    def _attempt(self, write: tuple[Unit, aion.Work]) -> None:
        unit, work = write
        if self._service.stopping.is_set():
            raise RuntimeError("the process is stopping")  # the client requeues the kanban
        try:
            self._writers[unit].write(work)
        except TryLater as failure:
            # Stop retrying, so that kanban for unreachable machines do not fill the prefetch and block all others.
            if self._in_flight > MAX_CONCURRENT_WRITES // 2:
                message = f"nothing was written, with no retry because too many kanban are waiting for machines: {failure}"
                raise CommandError("busy", message) from None
            raise


def outage_of(units: Sequence[Unit]) -> str:
    """Returns one outage report for all machines: how many are unreachable, their names, and the first one's reason."""
    offline = {unit.name: reason for unit in units if (reason := unit.outage)}
    if len(offline) < 2:
        return next(iter(offline.values()), "") or Backoff.current_outage()
    names = ", ".join(list(offline)[:MAX_NAMED_MACHINES]) + (", ..." if len(offline) > MAX_NAMED_MACHINES else "")
    return f"{len(offline)} of {len(units)} machines are unreachable ({names}): {next(iter(offline.values()))}"


class LogRateLimit(logging.Filter):
    """Rate-limits the log, because one failed network switch affects all machines.

    Messages beyond MAX_MESSAGES_PER_PERIOD are replaced by one summary of the unreachable machines at the end of the period.
    """

    def __init__(self, units: Sequence[Unit], period: float = LOG_PERIOD_SECONDS) -> None:
        super().__init__()
        self._units = units
        self._period = period
        self._count = 0
        self._lock = threading.Lock()

    def filter(self, record: logging.LogRecord) -> bool:
        """Returns whether to log the record. Errors are never suppressed."""
        if record.levelno >= logging.ERROR or record.funcName == self._log_summary.__name__:
            return True
        with self._lock:
            self._count += 1
            if self._count == 1:
                timer = threading.Timer(self._period, self._log_summary)
                timer.daemon = True
                timer.start()
            return self._count <= MAX_MESSAGES_PER_PERIOD

    def _log_summary(self) -> None:
        with self._lock:
            suppressed, self._count = self._count - MAX_MESSAGES_PER_PERIOD, 0
        if suppressed > 0:
            offline = ", ".join(unit.name for unit in self._units if unit.outage)
            log.warning("suppressed %d further log messages about machines; currently unreachable: %s", suppressed, offline or "none")
