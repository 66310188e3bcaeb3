"""What the ready-mades for machines share. machine_reader.py has the cycle, and machine_writer.py the rules for writing."""

from collections.abc import Callable, Sequence
from typing import NotRequired, TypedDict

from readymade.machine_connection import SharedConnection, Unit
from readymade.machine_reader import MachineReader
from readymade.machine_writer import MachineWriter
from readymade.service import Service

WRITE_PAUSE = 2.0  # seconds at most between two attempts to write; a longer pause would outlast `maxAge`


class MachineSettings(TypedDict):
    """The keys that each settings.json of a machine has."""

    read: NotRequired[dict[str, str] | str]
    every: int
    onlyChanges: bool
    write: NotRequired[dict[str, str]]
    maxAge: int


def run_machine(
    service: Service, settings: MachineSettings, connection: SharedConnection, units: Sequence[Unit], finally_read: Callable[[], None] = lambda: None
) -> None:
    """Runs until the process is asked to stop. Calls `finally_read` at the end, if RabbitMQ has all readings."""
    read, written = [unit for unit in units if unit.read], [unit for unit in units if unit.write]

    def source() -> None:
        MachineReader(service, connection, read, settings["every"] / 1000, settings["onlyChanges"]).run()
        finally_read()

    service.run(MachineWriter(connection, written, settings["maxAge"]).write if written else None, source if read else None, WRITE_PAUSE)
    connection.close()
