"""Writes the values of a kanban (message) to a machine.

A Unit is one machine. The settings may list several under `units` or `machines`, and `unit.write` holds the fields that may be written. A
flow is the chain of kanban that led to this one, so its start is the time at which the command originated.

Nothing is written if the flow is older than `maxAge`, if any value is invalid, or if a later flow has already written a different value.
Raising TryLater retries the kanban, and raising aion.GiveUp moves it to the dead-letter queue.
"""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

import aion

from readymade import tcp, template
from readymade.commands import CommandError, CommandLog
from readymade.identity import MachineId
from readymade.machine_connection import MachineConnection, NoResponseError, SharedConnection, Unit, reason_of
from readymade.retry import TryLater, one_line
from readymade.values import ValueRefusedError


class _LastWrite(NamedTuple):
    value: object
    flow_start: datetime
    deadline: float


class MachineWriter:
    """Writes each kanban at most once, because a repeated command such as `start` could start the machine twice."""

    def __init__(self, connection: SharedConnection, units: Sequence[Unit], max_age: int, command_log: CommandLog) -> None:
        """`max_age` is in seconds. `command_log` remembers on disk which kanban have been written, to detect redeliveries."""
        self._connection = connection
        self._units = units
        self._max_age = max_age
        self._command_log = command_log
        # The current kanban, and the monotonic time at which its flow exceeds `max_age`.
        self._current_work: aion.Work | None = None
        self._deadline = 0.0
        # For each unit and field, the write from the latest flow.
        self._last_writes: dict[tuple[Unit, str], _LastWrite] = {}

    def write(self, work: aion.Work) -> None:
        """Writes a kanban's values. Raises TryLater only if nothing has been written yet, and otherwise fails with aion.GiveUp."""
        metadata = work.kanban.metadata
        unit = target_unit(self._units, metadata, work.here.service)
        if not self._command_log.is_new(work, unit.subject):
            return
        self._check_age(work, unit)
        values = {name: metadata[name] for name in unit.write if name in metadata}
        start = template.flow_start(work)
        if superseded := [name for name, value in values.items() if (newer := self._newer_write(unit, name, start)) and newer.value != value]:
            message = f"nothing was written to {unit.subject}: a newer flow has already written '{superseded[0]}'; send a new command"
            raise CommandError("superseded", message)
        if unit.name and (outage := unit.outage):
            # A named unit may share its connection, so waiting for it here would delay others. Ask the polling loop to retry it soon.
            unit.retry_soon()
            raise TryLater(outage)
        with self._connection.borrow(unit) as connection:
            writes = _prepare(connection, unit, values)
            self._check_age(work, unit)
            with self._command_log.writing(work, unit.subject):
                for name in self._send(connection, unit, writes):
                    if not self._newer_write(unit, name, start):
                        self._last_writes[unit, name] = _LastWrite(values[name], start, self._deadline)

    def _send(self, connection: MachineConnection, unit: Unit, writes: Mapping[str, Callable[[], None]]) -> Iterator[str]:
        """Performs the writes, and yields the name of each value that the machine has confirmed."""
        # Give a command that starts just before its deadline a minimum time to finish.
        deadline = max(self._deadline, time.monotonic() + tcp.MIN_DELIVERY_SECONDS)
        written: list[str] = []
        for name, write in writes.items():
            progress = f"already written: {', '.join(written) or 'nothing'}"
            if time.monotonic() > deadline:
                raise CommandError("expired", f"'{name}' was not written to {unit.subject} within {self._max_age} s ('maxAge'); {progress}")
            try:
                with connection.expiring(deadline):
                    write()
            except ValueRefusedError as refusal:
                raise CommandError("rejected", f"{unit.subject} refuses '{name}': {refusal}; {progress}") from None
            except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
                if not isinstance(error, NoResponseError):
                    self._connection.disconnect()
                reason = f"it {error}" if isinstance(error, TryLater) else reason_of(error)
                message = f"{unit.subject} has not confirmed '{name}', which may have been written: {reason}; {progress}"
                raise CommandError("unconfirmed", message) from None
            written.append(name)
            yield name

    def _newer_write(self, unit: Unit, name: str, start: datetime) -> _LastWrite | None:
        """Returns the last write if it came from a later flow. Also compares monotonic deadlines, in case the wall clock was set back."""
        last = self._last_writes.get((unit, name))
        return last if last and last.flow_start > start and last.deadline > self._deadline else None

    def _check_age(self, work: aion.Work, unit: Unit) -> None:
        # Compute the deadline once per kanban, so that retries don't extend it.
        if work is not self._current_work:
            self._current_work, self._deadline = work, template.deadline(work, self._max_age)
        if time.monotonic() > self._deadline:
            message = f"nothing was written to {unit.subject}: the flow started over {self._max_age} s ago ('maxAge'); send a new command"
            raise CommandError("expired", message)


def target_unit(units: Sequence[Unit], metadata: Mapping[str, object], service: str = "") -> Unit:
    """Returns the target unit: the one named by `machine.unit` or `machine.name`, or the only one that accepts these fields.

    Raises aion.GiveUp if there is no such unit, or more than one.
    """
    candidates = [unit for unit in units if not metadata.keys().isdisjoint(unit.write)]
    if not candidates:
        allowed = dict.fromkeys(name for unit in units for name in unit.write)
        raise CommandError("no-target", f"the kanban's metadata has no field that 'write' allows: {one_line(', '.join(allowed))}")
    machine, field = metadata.get("machine"), candidates[0].name_field
    target_name = machine.get(field) if isinstance(machine, Mapping) and candidates[0].name else None
    if target_name is None and isinstance(machine, Mapping):  # screens and alarms put a unit's full id, "service/unit", into `machine.name`
        target_name = next((unit.name for unit in candidates if machine.get("name") == MachineId("", service, unit.name).text()), None)
    matches = [unit for unit in candidates if target_name is None or unit.name == str(target_name)]
    # With `machines`, always require a name, even for a single machine, because the list may grow.
    if len(matches) != 1 or (target_name is None and field == "name"):
        names = one_line(", ".join(unit.name for unit in candidates))
        message = f"nothing was written: 'machine.{field}' must name one of these {'units' if field == 'unit' else 'machines'}: {names}"
        raise CommandError("no-target", message)
    return matches[0]


def _prepare(connection: MachineConnection, unit: Unit, values: Mapping[str, object]) -> dict[str, Callable[[], None]]:
    writes, errors = {}, []
    for name, value in values.items():
        try:
            writes[name] = connection.prepare(unit, name, unit.write[name].within_limits(value))
        except ValueRefusedError as refusal:
            errors.append(f"'{name}': {refusal}")
    if errors:
        raise CommandError("invalid-value", f"nothing was written to {unit.subject}: {'; '.join(errors)}")
    return writes
