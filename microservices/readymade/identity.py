"""Identifies the machine that a kanban belongs to. Must match `MachineId.java`, which rules and screens use. Performs no I/O."""

from collections.abc import Mapping
from typing import NamedTuple

import aion


class MachineId(NamedTuple):
    """The identity of a machine. A missing part is an empty string."""

    name: str
    source: str
    """The microservice that reads the machine, or else the kanban's sender."""
    unit: str

    def text(self, separator: str = "/") -> str:
        """Returns the machine's name if it has one, such as `press-2`. Otherwise returns `source/unit`, or just `source` without a unit."""
        return self.name or separator.join(filter(None, (self.source, self.unit)))


def machine_of(work: aion.Work) -> MachineId | None:
    """Returns the kanban's machine, or None if the kanban is neither a reading nor derived from one."""
    machine = work.kanban.metadata.get("machine")
    if not isinstance(machine, Mapping) or machine.keys().isdisjoint(("time", *MachineId._fields)):
        return None
    name, source, unit = ("" if machine.get(part) is None else str(machine[part]) for part in MachineId._fields)
    return MachineId(name, source or work.sender, unit)
