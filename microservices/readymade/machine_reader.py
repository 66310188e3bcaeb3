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
from readymade.identity import MachineId
from readymade.machine_connection import InconclusiveTimeoutError, NoResponseError, SharedConnection, Unit
from readymade.reporting import Reporting
from readymade.retry import MAX_RETRY_AFTER_SECONDS, Backoff, TryLater, log, one_line
from readymade.service import SendFailures, Service
from readymade.settling import reread_after_trigger
from readymade.values import Reading, Unreadable
from readymade.waiting import thread

MIN_WAIT_SHARE = 0.1  # the minimum wait for a silent unit, as a fraction of a cycle, even if the other units leave no time
MAX_SLEEP_SECONDS = 1.0  # short, because a pending write may bring a unit's next read forward
MAX_GATHER_SECONDS = 0.1  # how long a reading may be held back to be sent with other units' readings
ROUNDING_TOLERANCE = 0.001  # fraction of a cycle; keeps a time exactly on a cycle boundary from being rounded down
FULL_WAIT_INTERVAL_SECONDS = 600.0  # this often a silent unit gets the full timeout, in case it is merely slow


@dataclass(eq=False)
class _UnitPollState:
    """The polling state of one unit."""

    unit: Unit
    identity: str  # as `MachineId.text` returns it
    reporting: Reporting
    backoff: Backoff
    # Slows the polling while the unit's values don't fit into a kanban.
    too_large_backoff: Backoff
    is_silent: bool = False
    # Whether the unit has responded since this process started.
    has_responded: bool = False
    # When the unit next gets the full timeout even if it is silent.
    next_full_wait_at: float = 0.0
    requested_at: int = 0  # when the last request was sent, in epoch microseconds; 0 before the first
    previous_values: dict[str, object] = field(default_factory=dict)
    # For each logged fault (name and reason), the time until which it is not logged again.
    muted_until: dict[tuple[str, str], float] = field(default_factory=dict)


class PollSchedule(NamedTuple):
    """A connection's polling schedule: a cycle starts at `started_at`, and then each `period` seconds.

    Cycles keep this phase after an outage, so that connections still send together and share RabbitMQ's disk syncs.
    """

    started_at: float
    period: float
    linger: float
    """Seconds for which a reading waits for those of other connections."""
    max_interval_ms: int
    """The maximum milliseconds between two kanban of a unit, or 0 if kanban are sent only on change."""
    polling_readers: "set[MachineReader] | None"
    """The readers of all connections that are polling now and should finish within `linger`. When the last one finishes, the readings are
    sent at once.

    None if each reader has its own thread, because the threads start one after another and the set could empty too early.
    """

    def next_cycle_after(self, due: float) -> float:
        """Returns the start of the first cycle after `due`."""
        return self.started_at + (math.floor((due - self.started_at) / self.period + ROUNDING_TOLERANCE) + 1) * self.period


class MachineReader:
    """Reads each unit once per cycle. A silent unit is retried with backoff, in the time that the other units leave free."""

    def __init__(self, service: Service, connection: SharedConnection, units: Mapping[Unit, Reporting], schedule: PollSchedule) -> None:
        self._service = service
        self._connection = connection
        self._period = schedule.period
        self._schedule = schedule
        self._backoff = Backoff(f"reading {connection.subject}", service.stopping)
        self._states = [
            _UnitPollState(
                unit,
                unit.name if unit.name_field == "name" else MachineId("", service.here.service, unit.name).text(),
                reporting,
                Backoff(f"reading {unit.subject}", service.stopping) if unit.name else self._backoff,
                Backoff(f"sending the values of {unit.subject}", service.stopping),
            )
            for unit, reporting in units.items()
        ]
        self._unsent: dict[_UnitPollState, list[tuple[aion.Kanban, str]]] = {}
        self._send_deadline = 0.0
        # When the current round started, or infinity between two rounds.
        self._round_start = math.inf
        # Whether the last round took less than the schedule's `linger`.
        self._was_round_fast = False
        self._unconfirmed: list[tuple[_UnitPollState, str, SendFailures]] = []

    def run(self) -> None:
        """Polls until the process is asked to stop."""
        self._reschedule_all(0)
        while not thread.waits.wait_for_stop(
            self._service.stopping, min(min(state.unit.due_at for state in self._states) - time.monotonic(), MAX_SLEEP_SECONDS)
        ):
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
        due_states = (state for state in self._states if state.unit.due_at <= now)
        return min(due_states, key=lambda state: state.unit.due_at + state.is_silent * self._period, default=None)

    def _may_gather(self) -> bool:
        """Returns whether to hold back the unsent readings for the next unit. A unit is never read before its last reading is confirmed."""
        state = self._next_due()
        is_responsive = state is not None and state.requested_at > 0 and not state.is_silent
        return is_responsive and state not in self._unsent and len(self._unsent) < IN_FLIGHT and time.monotonic() < self._send_deadline

    def _poll(self, state: _UnitPollState) -> None:
        """Polls one unit and schedules its next poll. A timeout delays only this unit, and a connection failure delays all."""
        unit = state.unit
        self._round_start = min(self._round_start, time.monotonic())
        if self._was_round_fast and not state.is_silent and self._schedule.polling_readers is not None:
            self._schedule.polling_readers.add(self)
        try:
            readings = self._read(state)
            self._gather(state, readings)
        except NoResponseError as timeout:
            # Leave time for the overdue response, which would otherwise block the shared connection. An inconclusive timeout gets no
            # backoff, because only another request can show whether the unit is unreachable.
            unit.not_before = time.monotonic() + timeout.seconds
            unit.due_at = (
                unit.not_before if isinstance(timeout, InconclusiveTimeoutError) else time.monotonic() + state.backoff.record_failure(timeout)
            )
        except TryLater as failure:
            self._reschedule_all(self._backoff.record_failure(failure))
        else:
            self._backoff.record_success()
            state.backoff.record_success()
            self._service.outage_log.is_unreachable[state.identity] = False
            # Continue at once while the machine returns history, the values that it stored during an outage. Skip missed cycles.
            unit.due_at = (
                time.monotonic() if readings and readings[-1].history else max(self._schedule.next_cycle_after(unit.due_at), time.monotonic())
            )

    def _reschedule_all(self, seconds: float) -> None:
        due = time.monotonic() + seconds
        for state in self._states:
            state.unit.due_at = due

    def _read(self, state: _UnitPollState) -> list[Reading]:
        try:
            with self._connection.borrow(state.unit) as connection:
                state.requested_at = time.time_ns() // 1000
                readings = connection.read(state.unit, self._wait_budget(state))
                # After a non-atomic read, read again if a trigger, such as a "part done" flag, has changed, so that the other
                # values are not older than the trigger.
                if readings and readings[0].is_non_atomic:
                    readings = [
                        reread_after_trigger(
                            readings[0], state.previous_values, lambda: connection.read(state.unit, math.inf)[0], state.reporting.only_changes
                        )
                    ]
                    state.previous_values = readings[0].values
        except NoResponseError as timeout:
            state.is_silent = True
            if not isinstance(timeout, InconclusiveTimeoutError):
                self._mark_offline(state, str(timeout))
            raise
        except TryLater as failure:
            for affected in self._states:
                self._mark_offline(affected, str(failure))
            raise
        # Announce that the unit is online. Do so after startup too, because the previous run may have ended during an outage.
        if (state.unit.outage or not state.has_responded) and "AION_SEND_ONLINE" in os.environ:
            self._announce("online", {}, self._machine_details(state.unit))
        state.is_silent, state.has_responded, state.unit.outage = False, True, ""
        return readings

    def _wait_budget(self, state: _UnitPollState) -> float:
        """Returns how many seconds to wait for this unit. Infinity stands for the connection's full timeout."""
        now = time.monotonic()
        if not state.is_silent or now >= state.next_full_wait_at:
            state.next_full_wait_at = now + FULL_WAIT_INTERVAL_SECONDS
            return math.inf
        return max(min((other.unit.due_at for other in self._states if not other.is_silent), default=math.inf) - now, self._period * MIN_WAIT_SHARE)

    def _mark_offline(self, state: _UnitPollState, reason: str) -> None:
        previous_outage, state.unit.outage = state.unit.outage, reason
        self._service.outage_log.is_unreachable[state.identity] = True
        # If only changed values are sent, the first reading after the outage must be complete.
        if state.reporting.by_exception:
            state.reporting.restart()
        # AION sets this variable if `nextService` has an `offline` entry. Without one, the kanban would go to the `default` targets.
        if not previous_outage and "AION_SEND_OFFLINE" in os.environ:
            self._send()
            self._await_confirms()
            state.reporting.restart()
            self._announce("offline", dict.fromkeys(state.unit.read), {"offline": reason, **self._machine_details(state.unit)})

    def _announce(self, key: str, values: dict[str, object], details: Mapping[str, object]) -> None:
        metadata = Reading(values, datetime.now(UTC)).metadata(details)
        thread.waits.wait_for_result(self._service.begin(replace(incoming.first_kanban(self._service.here, metadata), connection_key=key)))

    def _gather(self, state: _UnitPollState, readings: list[Reading]) -> None:
        now = time.monotonic()
        if not self._unsent:
            self._send_deadline = now + MAX_GATHER_SECONDS
        # Without a new reading, repeat the latest values if a kanban is overdue.
        if not readings and (latest := state.reporting.overdue_values(now)):
            readings = [Reading(latest, datetime.now(UTC))]
        for reading in readings:
            if not (metadata := state.reporting.metadata(reading, self._machine_details(state.unit), now)):
                continue
            if metadata["machine"]["faults"]:
                _log_faults(state, reading)
            self._service.outage_log.last_reading[state.identity] = state.requested_at // 1000
            # Date the flow from the request, so that a downstream `maxAge` also accounts for a delayed response.
            self._unsent.setdefault(state, []).append((incoming.first_kanban(self._service.here, metadata), ids.first_id(state.requested_at)))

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
        self._was_round_fast, self._round_start = time.monotonic() - self._round_start < self._schedule.linger, math.inf
        if (polling_readers := self._schedule.polling_readers) and self in polling_readers:
            polling_readers.remove(self)
            if not polling_readers:
                self._service.end_linger()

    def _await_confirms(self) -> None:
        unconfirmed, self._unconfirmed = self._unconfirmed, []
        for state, id, failures in unconfirmed:
            try:
                if cause := thread.waits.wait_for_result(failures).get(id):
                    raise cause
                state.too_large_backoff.record_success()
            except aion.Refused as error:
                state.reporting.restart()
                failure = TryLater(f"the values of {state.unit.subject} do not fit into a kanban: {error}")
                state.unit.due_at = time.monotonic() + state.too_large_backoff.record_failure(failure)

    def _machine_details(self, unit: Unit) -> dict[str, object]:
        """Returns the details that go into a kanban's `machine` field."""
        details = {unit.name_field: unit.name, "source": self._service.here.service, "interval": self._schedule.max_interval_ms}
        return {name: value for name, value in details.items() if value}


def _log_faults(state: _UnitPollState, reading: Reading) -> None:
    """Logs one message per reason. A value that keeps failing is logged once an hour."""
    now = time.monotonic()
    state.muted_until = {fault: expiry for fault, expiry in state.muted_until.items() if now < expiry}
    names: dict[tuple[str, bool], list[str]] = {}
    for name, reason in reading.faults().items():
        if (name, reason) not in state.muted_until:
            state.muted_until[name, reason] = now + MAX_RETRY_AFTER_SECONDS
            names.setdefault((reason, isinstance(reading.values[name], Unreadable)), []).append(f"'{name}' ({state.unit.read[name]})")
    for (reason, is_missing), tags in names.items():
        message = "%s returns no value for %s: %s; that field is sent as null" if is_missing else "%s returns an uncertain value for %s: %s"
        log.warning(message, state.unit.subject, one_line(", ".join(tags)), reason)
