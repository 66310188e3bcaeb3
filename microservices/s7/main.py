"""Polls the memory of a Siemens S7, and writes the values that the settings allow."""

import contextlib
import functools
from collections.abc import Callable

from addresses import parse_point
from plc import Plc, S7Settings, plc_name
from readymade.machine import link_to, run_machines
from readymade.machine_connection import Unit
from readymade.machine_list import machines_of
from readymade.memory import BlockReader
from readymade.schema import schema_of
from readymade.service import Service
from readymade.settings import load
from readymade.tags import addresses_to_read
from readymade.values import Reading, ValueRefusedError
from s7_layouts import CountedText
from tag_list import address_parser


class S7Connection:
    """A MachineConnection to an S7. Connects on construction."""

    def __init__(self, settings: S7Settings, unit: Unit) -> None:
        self._plc = Plc(settings)
        self._reader = BlockReader({name: parse_point(text) for name, text in unit.read.items()}, self._plc.max_bytes)

    def read(self, _unit: Unit, _wait_budget: float) -> list[Reading]:
        return [self._reader.read(self._plc.read_bytes)]

    def prepare(self, unit: Unit, name: str, value: object) -> Callable[[], None]:
        target = parse_point(unit.write[name].address)
        layout, skipped_bytes = target.layout, 0
        data = layout.encode(value)
        # Read first, to check that the PLC responds before anything is written. A string starts with its capacity, which the write leaves
        # unchanged unless it is 0.
        if isinstance(layout, CountedText):
            skipped_bytes = layout.bytes_to_preserve(self._plc.read_bytes(target.area, target.start, 2 * layout.width), data)
        else:
            with contextlib.suppress(ValueRefusedError):  # an error response also proves that the PLC is reachable
                self._plc.read_bytes(target.area, target.start, layout.size)
        return lambda: self._plc.write_bytes(target, skipped_bytes, data[skipped_bytes:])

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        return self._plc.expiring(deadline)

    def close(self) -> None:
        self._plc.close()


def main() -> None:
    settings, service = load(__file__, S7Settings), Service()
    if "block" in settings and not isinstance(settings.get("read"), str):
        raise SystemExit("'block' has no effect unless 'read' names a tag list; remove it")
    dialect = functools.partial(address_parser, settings.get("block"))
    read = addresses_to_read(settings.get("read", {}), schema_of(__file__), dialect, settings.get("columns"))
    machines = machines_of(settings, schema_of(__file__))
    links = [link_to(name, plc_name(machine), read, machine, functools.partial(S7Connection, machine)) for name, machine in machines.items()]
    run_machines(service, settings, links)


if __name__ == "__main__":
    main()
