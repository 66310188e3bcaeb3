"""Polls the registers of Modbus devices, and writes the registers that the settings allow.

A line is a TCP connection or a serial port, and a unit is one Modbus device on it. The settings describe a single `unit`, several `units`
on one line, or `machines` that each have their own address. Each line and its units form a Link, which `run_machines` polls.
"""

import contextlib
import functools
import math
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple

from addresses import parse_point
from functions import read_bytes, write_bytes
from line import Line, line_name, speaks_rtu
from options import ModbusSettings, UnitSettings
from readymade.layouts import Point
from readymade.machine import Link, run_machines
from readymade.machine_connection import SharedConnection, Unit
from readymade.machine_list import machines_of
from readymade.memory import BlockReader
from readymade.schema import schema_of
from readymade.service import Service
from readymade.settings import load
from readymade.tags import addresses_to_read
from readymade.values import Reading, ValueRefusedError, parse_writables
from tag_list import address_parser

_cached_point = functools.cache(parse_point)  # machines of the same type share their addresses


class Device(NamedTuple):
    """The state of one unit. It outlives connections, so that `reader` remembers which address ranges fail."""

    id: int
    reader: BlockReader
    writes: Mapping[str, Point]


class ModbusConnection:
    """A MachineConnection over Modbus. Connects on construction."""

    def __init__(self, settings: ModbusSettings, devices: Mapping[Unit, Device]) -> None:
        self._line = Line(settings, {device.id for unit, device in devices.items() if unit.read})
        self._devices = devices

    def read(self, unit: Unit, wait_budget: float) -> list[Reading]:
        device = self._devices[unit]

        # `wait_budget` is the number of seconds that a silent unit may take without delaying the other units on the line.
        def fetch(table: str, start: int, size: int) -> bytes:
            nonlocal wait_budget
            budget, wait_budget = wait_budget, math.inf  # once the unit has answered, it gets the full timeout
            return read_bytes(self._line, device.id, table, start, size, budget)

        return [device.reader.read(fetch)]

    def prepare(self, unit: Unit, name: str, value: object) -> Callable[[], None]:
        device = self._devices[unit]
        target = device.writes[name]
        data = target.layout.encode(value)
        # Read first to check that the unit is reachable. An exception response also proves that, and some registers are write-only.
        with contextlib.suppress(ValueRefusedError):
            read_bytes(self._line, device.id, target.area, target.start, target.layout.size)
        return lambda: write_bytes(self._line, device.id, target.area, target.start, data)

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        return self._line.expiring(deadline)

    def close(self) -> None:
        self._line.close()


def devices_of(settings: ModbusSettings, shared: dict[str, str] | None = None) -> dict[Unit, Device]:
    """Builds the units from the settings. Exits on errors that the schema can't detect.

    A key in an entry of `units` overrides the top-level key. `shared` holds the addresses of the top-level `read`, if already resolved.
    """
    has_units, devices = "units" in settings, {}
    shared = _read_addresses(settings) if shared is None else shared
    for entry in settings.get("units", [UnitSettings(unit=settings["unit"])]):
        id, order = entry["unit"], entry.get("order", settings["order"])
        # `name` identifies the unit in its readings. In error messages, `label` precedes the line's name, which `line_name` returns.
        name = entry.get("name", str(id)) if has_units else ""
        label = f"unit {id}{f' ({name})' if 'name' in entry else ''} of " if has_units or "serial" in settings else ""
        read = _read_addresses(entry) if "read" in entry else shared
        unit = Unit(
            label + line_name(settings),
            read,
            parse_writables(entry.get("write", settings.get("write", {}))),
            name,
            # The member of a reading's `machine` field that holds the name.
            "name" if "machines" in settings else "unit",
        )
        # `blockSize` counts registers of two bytes.
        reader = BlockReader({key: _cached_point(text, order) for key, text in unit.read.items()}, 2 * settings["blockSize"])
        devices[unit] = Device(id, reader, {key: parse_point(writable.address, order) for key, writable in unit.write.items()})
    errors = [f"'units' has the name '{name}' more than once" for name, count in Counter(unit.name for unit in devices).items() if count > 1]
    errors += [f"{unit.subject} has neither 'read' nor 'write'" for unit in devices if not unit.read and not unit.write]
    if any("countsFrom" in section and not isinstance(section.get("read"), str) for section in (settings, *settings.get("units", ()))):
        errors.append("'table' and 'countsFrom' have no effect unless the 'read' beside them names a tag list; remove them")
    if has_units and settings["unit"] != 1:
        errors.append("'unit' has no effect when 'units' is set; move it into 'units' as an entry")
    if speaks_rtu(settings) and any(device.id == 0 for device in devices.values()):
        errors.append("with RTU, 'unit' must not be 0: 0 is the broadcast address, so every device executes the write and none responds")
    if errors:
        raise SystemExit("; ".join(errors))
    return devices


def _read_addresses(section: ModbusSettings | UnitSettings) -> dict[str, str]:
    return addresses_to_read(section.get("read", {}), schema_of(__file__), functools.partial(address_parser, section), section.get("columns"))


def _link(settings: ModbusSettings, devices: Mapping[Unit, Device], label: str) -> Link:
    return Link(SharedConnection(label, lambda: ModbusConnection(settings, devices)), list(devices))


def _links_to_machines(settings: ModbusSettings) -> Iterator[Link]:
    """Yields one link per host and port. Machines that share both are units of a gateway, which may allow only one connection."""
    read = _read_addresses(settings)
    hosts: dict[str, dict[str, ModbusSettings]] = defaultdict(dict)
    for name, machine in machines_of(settings, schema_of(__file__)).items():
        hosts[line_name(machine)][name] = machine
    for label, machines in hosts.items():
        first = next(iter(machines.values()))
        # Treat the machines as entries of `units`. The top-level `unit` must then have its default, 1.
        gateway: ModbusSettings = {**first, "unit": 1, "units": [UnitSettings(unit=machine["unit"], name=name) for name, machine in machines.items()]}
        devices = devices_of(gateway, read)
        yield _link(gateway, devices, label) if len(devices) > 1 else _link(first, devices, next(iter(devices)).subject)


def main() -> None:
    settings, service = load(__file__, ModbusSettings), Service()
    links = list(_links_to_machines(settings)) if "machines" in settings else [_link(settings, devices_of(settings), line_name(settings))]
    # `cooperative` polls all links on one event loop, instead of on a thread each.
    run_machines(service, settings, links, cooperative=True)


if __name__ == "__main__":
    main()
