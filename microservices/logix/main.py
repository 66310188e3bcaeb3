"""Polls the tags of a ControlLogix or CompactLogix PLC, and writes the tags that the settings allow."""

import contextlib
import functools
from collections.abc import Callable
from datetime import UTC, datetime
from typing import TypeVar

from client import Client, LogixSettings, plc_name
from readymade import tcp
from readymade.machine import Link, link_to, run_machines
from readymade.machine_connection import RetryTimer, Unit
from readymade.machine_list import machines_of
from readymade.schema import schema_of
from readymade.service import Service
from readymade.settings import load
from readymade.tags import addresses_to_read
from readymade.values import Reading, Unreadable, ValueRefusedError
from tag import Tag, value_of
from tag_list import address_parser

Result = TypeVar("Result")


class LogixConnection:
    """A MachineConnection to a Logix controller. Connects on construction."""

    def __init__(self, settings: LogixSettings) -> None:
        self._settings = settings
        self._connect()

    def read(self, unit: Unit, _wait_budget: float) -> list[Reading]:
        return [self._with_reconnect(lambda: self._read(unit))]

    def prepare(self, unit: Unit, name: str, value: object) -> Callable[[], None]:
        tag = self._with_reconnect(lambda: Tag(self._client, unit.write[name].address))
        return functools.partial(tag.write, tag.encode(value))

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        return tcp.expiring(self._client.conn.Socket, deadline)

    def close(self) -> None:
        self._client.close()

    def _connect(self) -> None:
        self._client = Client(self._settings)
        self._tags: dict[str, Tag] = {}
        self._refused: dict[str, Unreadable] = {}
        self._retry_timer = RetryTimer()

    def _with_reconnect(self, read: Callable[[], Result]) -> Result:
        """Runs `read` and, on failure, reconnects and retries once, because controllers drop idle connections."""
        try:
            return read()
        except OSError:
            self.close()
            self._connect()
            return read()

    def _read(self, unit: Unit) -> Reading:
        """Reads all tags, in a multi-tag request where possible. Tags that the controller refused are retried only occasionally."""
        if self._refused and self._retry_timer.take_due():
            self._refused.clear()
        for name in unit.read.keys() - self._tags.keys() - self._refused.keys():
            try:
                self._tags[name] = Tag(self._client, unit.read[name])
            except ValueRefusedError as refusal:
                self._refused[name] = Unreadable(str(refusal))
        now, values = datetime.now(UTC), dict.fromkeys(unit.read)
        batched = {name: tag for name, tag in self._tags.items() if tag.can_batch}
        answers = dict(zip(batched, self._client.Read([tag.name for tag in batched.values()]), strict=True)) if len(batched) > 1 else {}
        for name, tag in self._tags.items():
            try:
                values[name] = tag.decode(value_of(answers[name])) if name in answers else tag.read()
            except ValueRefusedError as refusal:
                values[name] = Unreadable(str(refusal))
        # A non-atomic reading may have values from different scan cycles of the PLC.
        return Reading(values | self._refused, now, is_non_atomic=len(values) > 1)


def main() -> None:
    settings, service = load(__file__, LogixSettings), Service()
    read = addresses_to_read(settings.get("read", {}), schema_of(__file__), address_parser, settings.get("columns"))

    def create_link(name: str, machine: LogixSettings) -> Link:
        return link_to(name, plc_name(machine), read, machine, lambda _: LogixConnection(machine))

    run_machines(service, settings, [create_link(name, machine) for name, machine in machines_of(settings, schema_of(__file__)).items()])


if __name__ == "__main__":
    main()
