"""Polls the devices (addresses such as D100) of a Mitsubishi or Keyence PLC, and writes the values that the settings allow."""

import contextlib
import functools
from collections.abc import Callable

from addresses import parse_point
from plc import MAX_REQUEST_BYTES, MitsubishiSettings, Plc, plc_name
from readymade.machine import link_to, run_machines
from readymade.machine_connection import Unit
from readymade.machine_list import machines_of
from readymade.memory import BlockReader
from readymade.schema import schema_of
from readymade.service import Service
from readymade.settings import load
from readymade.tags import addresses_to_read
from readymade.values import Reading, Unreadable, parse_writables, value_or_unreadable
from tag_list import address_parser

MAX_GAP_BYTES = 200  # a CPU answers only between scans, so an extra request costs much more than a longer one


class MitsubishiConnection:
    """A MachineConnection over SLMP. Connects on construction."""

    def __init__(self, settings: MitsubishiSettings, unit: Unit) -> None:
        self._series = settings["series"]
        self._reader = BlockReader({name: parse_point(text, self._series) for name, text in unit.read.items()}, MAX_REQUEST_BYTES, MAX_GAP_BYTES)
        self._plc = Plc(settings)

    def read(self, _unit: Unit, _wait_budget: float) -> list[Reading]:
        return [self._reader.read(self._plc.read_bytes)]

    def prepare(self, unit: Unit, name: str, value: object) -> Callable[[], None]:
        target = parse_point(unit.write[name].address, self._series)
        data = target.layout.encode(value)
        # Read first, to check that the PLC responds and has this address before anything is written.
        self._plc.read_bytes(target.area, target.start, len(data))
        return lambda: self._plc.write_bytes(target.area, target.start, data)

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        return self._plc.expiring(deadline)

    def close(self) -> None:
        self._plc.close()


def main() -> None:
    settings, service = load(__file__, MitsubishiSettings), Service()
    dialect = functools.partial(address_parser, settings["series"])
    read = addresses_to_read(settings.get("read", {}), schema_of(__file__), dialect, settings.get("columns"))
    write = parse_writables(settings.get("write", {}))
    points = (value_or_unreadable(parse_point, text, settings["series"]) for text in (*read.values(), *(entry.address for entry in write.values())))
    if errors := [point.reason for point in points if isinstance(point, Unreadable)]:
        raise SystemExit(f"{'; '.join(errors)}; correct the address or 'series'")
    machines = machines_of(settings, schema_of(__file__))
    links = [link_to(name, plc_name(machine), read, machine, functools.partial(MitsubishiConnection, machine)) for name, machine in machines.items()]
    run_machines(service, settings, links)


if __name__ == "__main__":
    main()
