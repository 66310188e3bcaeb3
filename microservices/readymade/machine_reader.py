"""The polling loop, which reads the units of a connection in turn and starts a flow for each reading.

A unit is one machine. Several units may share a connection, as on a Modbus serial line. A unit is silent if its last request timed out.

The loop polls the units that are due, gathers their readings, sends them together, and waits for RabbitMQ's confirmation. The polls
between two sends are a round. Each unit's `Reporting` decides which of its readings and values become kanban.

Each connection has one `MachineReader`. Either each reader has its own thread, or all readers take turns on one event loop. A reader
therefore blocks only through `thread.waits`, which on the event loop runs the other readers in the meantime.
"""

import math
import os
import time
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import NamedTuple

import aion
from aion import ids
from aion.unconfirmed import IN_FLIGHT

from readymade import incoming
from readymade.machine_connection import InconclusiveTimeoutError, NoResponseError, SharedConnection, Unit
from readymade.reporting import Reporting
from readymade.retry import LONGEST_ASKED, Backoff, TryLater, log, one_line
from readymade.service import Failures, Service
from readymade.settling import settled
from readymade.values import Reading, Unreadable
from readymade.waiting import thread

SPARE_SHARE = 0.1  # fraction of a cycle that a silent unit gets even if the others leave no time
MAX_SLEEP = 1.0  # short, because a pending write may bring a unit's next read forward
GATHER = 0.1  # how long a reading may be held back to be sent with other units' readings
ROUNDING = 0.001  # fraction of a cycle; keeps a time exactly on a cycle boundary from being rounded down
FULL_WAIT_EVERY = 600.0  # this often a silent unit gets the full timeout, in case it is merely slow


@dataclass(eq=False)
class _UnitPollState:
    """The polling state of one unit."""

    unit: Unit
    reporting: Reporting
    backoff: Backoff
    # Slows the polling while the unit's values don't fit into a kanban.
    too_large: Backoff
    silent: bool = False
    # Whether the unit has responded since this process started.
    answered: bool = False
    full_wait_at: float = 0.0
    asked_at: int = 0  # when the last request was sent, in epoch microseconds; 0 before the first
    values: dict[str, object] = field(default_factory=dict)
    # For each logged fault (name and reason), the time until which it is not logged again.
    told: dict[tuple[str, str], float] = field(default_factory=dict)


class PollSchedule(NamedTuple):
    """A connection's polling schedule: a cycle starts at `began`, and then each `every` seconds.

    Cycles keep this phase after an outage, so that connections still send together and share RabbitMQ's disk syncs.
    """

    began: float
    every: float
    linger: float
    """Seconds for which a reading waits for those of other connections."""
    interval: int
    """The maximum milliseconds between two kanban of a unit, or 0 if kanban are sent only on change."""
    awaited: "set[MachineReader] | None"
    """The readers of all connections that are polling now and should finish within `linger`. The last one to finish ends that wait.

    None if each reader has its own thread. The threads start one after another, so the set could empty too early.
    """

    def after(self, due: float) -> float:
        """Returns the start of the first cycle after `due`."""
        return self.began + (math.floor((due - self.began) / self.every + ROUNDING) + 1) * self.every


class MachineReader:
    """Reads each unit once per cycle. A silent unit is retried with backoff, in the time that the other units leave free."""

    def __init__(self, service: Service, connection: SharedConnection, units: Mapping[Unit, Reporting], schedule: PollSchedule) -> None:
        self._service = service
        self._connection = connection
        self._every = schedule.every
        self._schedule = schedule
        self._backoff = Backoff(f"reading {connection.subject}", service.stopping)
        self._polls = [
            _UnitPollState(
                unit,
                reporting,
                Backoff(f"reading {unit.subject}", service.stopping) if unit.name else self._backoff,
                Backoff(f"sending the values of {unit.subject}", service.stopping),
            )
            for unit, reporting in units.items()
        ]
        self._unsent: dict[_UnitPollState, list[tuple[aion.Kanban, str]]] = {}
        self._send_at = 0.0
        # When the current round started, or infinity between two rounds.
        self._round_start = math.inf
        self._was_fast = False
        self._unconfirmed: list[tuple[_UnitPollState, str, Failures]] = []

    def run(self) -> None:
        """Polls until the process is asked to stop."""
        self._all_due_in(0)
        while not thread.waits.stopped(self._service.stopping, min(min(state.unit.due for state in self._polls) - time.monotonic(), MAX_SLEEP)):
            self._await_confirms()  # deferred until now, which saves the thread a wake-up
            if state := self._next_due():
                self._poll(state)
            if not self._may_gather():
                self._send()
        self._send()
        self._await_confirms()

    def _next_due(self) -> _UnitPollState | None:
        now = time.monotonic()
        # A silent unit lets the others go first, but for one cycle at most.
        due = (state for state in self._polls if state.unit.due <= now)
        return min(due, key=lambda one: one.unit.due + one.silent * self._every, default=None)

    def _may_gather(self) -> bool:
        """Returns whether to hold back the unsent readings for the next unit. A unit is never read before its last reading is confirmed."""
        state = self._next_due()
        answers = state is not None and state.asked_at > 0 and not state.silent
        return answers and state not in self._unsent and len(self._unsent) < IN_FLIGHT and time.monotonic() < self._send_at

    def _poll(self, state: _UnitPollState) -> None:
        """Polls one unit and schedules its next poll. A timeout delays only this unit, and a connection failure delays all."""
        unit = state.unit
        self._round_start = min(self._round_start, time.monotonic())
        if self._was_fast and not state.silent and self._schedule.awaited is not None:
            self._schedule.awaited.add(self)
        try:
            readings = self._read(state)
            self._gather(state, readings)
        except NoResponseError as timeout:
            # Leave time for the overdue response, which would otherwise block the shared connection. An inconclusive timeout gets no
            # backoff, because only another request can show whether the unit is unreachable.
            unit.earliest = time.monotonic() + timeout.seconds
            unit.due = unit.earliest if isinstance(timeout, InconclusiveTimeoutError) else time.monotonic() + state.backoff.failed(timeout)
        except TryLater as failure:
            self._all_due_in(self._backoff.failed(failure))
        else:
            self._backoff.succeeded()
            state.backoff.succeeded()
            # Continue at once while the machine returns history, the values that it stored during an outage. Skip missed cycles.
            unit.due = time.monotonic() if readings and readings[-1].history else max(self._schedule.after(unit.due), time.monotonic())

    def _all_due_in(self, seconds: float) -> None:
        due = time.monotonic() + seconds
        for state in self._polls:
            state.unit.due = due

    def _read(self, state: _UnitPollState) -> list[Reading]:
        try:
            with self._connection.lent(state.unit) as connection:
                state.asked_at = time.time_ns() // 1000
                readings = connection.read(state.unit, self._wait_budget(state))
                # After a non-atomic read, read again if a trigger, such as a "part done" flag, has changed, so that the other
                # values are not older than the trigger.
                if readings and readings[0].piecemeal:
                    readings = [settled(readings[0], state.values, lambda: connection.read(state.unit, math.inf)[0], state.reporting.only_changes)]
                    state.values = readings[0].values
        except NoResponseError as timeout:
            state.silent = True
            if not isinstance(timeout, InconclusiveTimeoutError):
                self._mark_offline(state, str(timeout))
            raise
        except TryLater as failure:
            for each in self._polls:
                self._mark_offline(each, str(failure))
            raise
        # Announce that the unit is online. Do so after startup too, because the previous run may have ended during an outage.
        if (state.unit.outage or not state.answered) and "AION_SEND_ONLINE" in os.environ:
            self._announce("online", {}, self._facts(state.unit))
        state.silent, state.answered, state.unit.outage = False, True, ""
        return readings

    def _wait_budget(self, state: _UnitPollState) -> float:
        """Returns how many seconds to wait for this unit. Infinity stands for the connection's full timeout."""
        now = time.monotonic()
        if not state.silent or now >= state.full_wait_at:
            state.full_wait_at = now + FULL_WAIT_EVERY
            return math.inf
        return max(min((other.unit.due for other in self._polls if not other.silent), default=math.inf) - now, self._every * SPARE_SHARE)

    def _mark_offline(self, state: _UnitPollState, reason: str) -> None:
        before, state.unit.outage = state.unit.outage, reason
        # If only changed values are sent, the first reading after the outage must be complete.
        if state.reporting.by_exception:
            state.reporting.restart()
        # AION sets this variable if `nextService` has an `offline` entry. Without one, the kanban would go to the `default` targets.
        if not before and "AION_SEND_OFFLINE" in os.environ:
            self._send()
            self._await_confirms()
            state.reporting.restart()
            self._announce("offline", dict.fromkeys(state.unit.read), {"offline": reason, **self._facts(state.unit)})

    def _announce(self, key: str, values: dict[str, object], facts: Mapping[str, object]) -> None:
        metadata = Reading(values, datetime.now(UTC)).metadata(facts)
        thread.waits.result(self._service.begin(replace(incoming.first_kanban(self._service.here, metadata), connection_key=key)))

    def _gather(self, state: _UnitPollState, readings: list[Reading]) -> None:
        now = time.monotonic()
        if not self._unsent:
            self._send_at = now + GATHER
        # Without a new reading, repeat the latest values if a kanban is overdue.
        if not readings and (latest := state.reporting.overdue(now)):
            readings = [Reading(latest, datetime.now(UTC))]
        for reading in readings:
            if not (metadata := state.reporting.metadata(reading, self._facts(state.unit), now)):
                continue
            if metadata["machine"]["faults"]:
                _log_faults(state, reading)
            # Date the flow from the request, so that a downstream `maxAge` also accounts for a delayed response.
            self._unsent.setdefault(state, []).append((incoming.first_kanban(self._service.here, metadata), ids.first_id(state.asked_at)))

    def _send(self) -> None:
        unsent = [(state, flow) for state, flows in self._unsent.items() for flow in flows]
        self._unsent = {}
        if unsent:
            failures = self._service.begin_together([flow for _, flow in unsent], self._schedule.linger)
            self._unconfirmed += [(state, id, failures) for state, (_, id) in unsent]
        if self._round_start < math.inf:
            self._end_round()

    def _end_round(self) -> None:
        """Notes whether the polls since the last send took less than `linger`. Only then will other readers wait for this one next time."""
        self._was_fast, self._round_start = time.monotonic() - self._round_start < self._schedule.linger, math.inf
        if (awaited := self._schedule.awaited) and self in awaited:
            awaited.remove(self)
            if not awaited:
                self._service.end_linger()

    def _await_confirms(self) -> None:
        unconfirmed, self._unconfirmed = self._unconfirmed, []
        for state, id, failures in unconfirmed:
            try:
                if cause := thread.waits.result(failures).get(id):
                    raise cause
                state.too_large.succeeded()
            except aion.Refused as error:
                state.reporting.restart()
                failure = TryLater(f"the values of {state.unit.subject} do not fit into a kanban: {error}")
                state.unit.due = time.monotonic() + state.too_large.failed(failure)

    def _facts(self, unit: Unit) -> dict[str, object]:
        """Returns the details that go into a kanban's `machine` field."""
        facts = {unit.name_field: unit.name, "source": self._service.here.service, "interval": self._schedule.interval}
        return {name: fact for name, fact in facts.items() if fact}


def _log_faults(state: _UnitPollState, reading: Reading) -> None:
    """Logs one message per reason. A value that keeps failing is logged once an hour."""
    now = time.monotonic()
    state.told = {fault: until for fault, until in state.told.items() if now < until}
    names: dict[tuple[str, bool], list[str]] = {}
    for name, reason in reading.faults().items():
        if (name, reason) not in state.told:
            state.told[name, reason] = now + LONGEST_ASKED
            names.setdefault((reason, isinstance(reading.values[name], Unreadable)), []).append(f"'{name}' ({state.unit.read[name]})")
    for (reason, missing), tags in names.items():
        sentence = "%s gives no value for %s: %s; the kanban have null there" if missing else "%s gives a doubtful value for %s: %s"
        log.warning(sentence, state.unit.subject, one_line(", ".join(tags)), reason)
