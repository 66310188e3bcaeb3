"""The rules for writing a kanban to a machine."""

import time
from collections.abc import Callable, Mapping, Sequence

import aion

from readymade import template
from readymade.machine_connection import MachineConnection, NoAnswer, SharedConnection, Unit, reason_of
from readymade.retry import TryLater, one_line
from readymade.values import ValueRefused


class MachineWriter:
    """Writes at most once: a repeated `start` could start the machine twice."""

    def __init__(self, connection: SharedConnection, units: Sequence[Unit], max_age: int) -> None:
        """`max_age` is in seconds."""
        self._connection = connection
        self._units = units
        self._max_age = max_age
        self._writing: aion.Work | None = None
        self._deadline = 0.0

    def write(self, work: aion.Work) -> None:
        """Raises TryLater while nothing is written, and aion.GiveUp."""
        metadata = work.kanban.metadata
        unit = addressed_unit(self._units, metadata)
        if work.repeated:
            raise aion.GiveUp(f"it was delivered before, so it may have been written; check {unit.subject} before you resend it")
        self._check_age(work, unit)
        if unit.name and (outage := unit.outage):
            # Waiting for its answer here would delay the other units. The cycle asks it in spare time.
            unit.hurry()
            raise TryLater(outage)
        with self._connection.lent(unit) as connection:
            writes = _prepare(connection, unit, {name: metadata[name] for name in unit.write if name in metadata})
            self._check_age(work, unit)
            done: list[str] = []
            for name, write in writes.items():
                before = f"written before it: {', '.join(done) or 'nothing'}"
                try:
                    write()
                except ValueRefused as refusal:
                    raise aion.GiveUp(f"{unit.subject} refuses '{name}': {refusal}; {before}") from None
                except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
                    if not isinstance(error, NoAnswer):
                        self._connection.disconnect()
                    reason = f"it {error}" if isinstance(error, TryLater) else reason_of(error)
                    raise aion.GiveUp(f"{unit.subject} has not confirmed '{name}', which may have been written: {reason}; {before}") from None
                done.append(name)

    def _check_age(self, work: aion.Work, unit: Unit) -> None:
        if work is not self._writing:
            self._writing, self._deadline = work, template.deadline(work, self._max_age)
        if time.monotonic() > self._deadline:
            raise aion.GiveUp(f"nothing was written to {unit.subject}: its flow began more than {self._max_age} s ago ('maxAge'); send a new one")


def addressed_unit(units: Sequence[Unit], metadata: Mapping[str, object]) -> Unit:
    """The one unit that can take fields of this metadata, or that its `machine.unit` names. Raises aion.GiveUp."""
    able = [unit for unit in units if not metadata.keys().isdisjoint(unit.write)]
    if not able:
        allowed = dict.fromkeys(name for unit in units for name in unit.write)
        raise aion.GiveUp(f"its metadata has no field that 'write' allows: {one_line(', '.join(allowed))}")
    facts = metadata.get("machine")
    named = facts.get("unit") if isinstance(facts, Mapping) and able[0].name else None
    chosen = [unit for unit in able if named is None or unit.name == str(named)]
    if len(chosen) != 1:
        raise aion.GiveUp(f"nothing was written: its 'machine.unit' must name one of these units: {one_line(', '.join(unit.name for unit in able))}")
    return chosen[0]


def _prepare(connection: MachineConnection, unit: Unit, values: Mapping[str, object]) -> dict[str, Callable[[], None]]:
    writes, faults = {}, []
    for name, value in values.items():
        try:
            unit.write[name].check(value)
            writes[name] = connection.prepare(unit, name, value)
        except ValueRefused as refusal:
            faults.append(f"'{name}': {refusal}")
    if faults:
        raise aion.GiveUp(f"nothing was written to {unit.subject}: {'; '.join(faults)}")
    return writes
