"""What `modbus`, `s7` and `opcua` share: the cycle that reads a machine, and the rules for writing to it."""

import contextlib
import logging
import os
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, Protocol

import aion

from readymade import incoming, template
from readymade.retry import LONGEST_ASKED, LONGEST_PAUSE, Backoff, TryLater, one_line
from readymade.service import Service
from readymade.settings import Settings
from readymade.values import Reading, ValueRefused, writables

ANSWER_LIMIT = 5.0  # seconds; a machine is in the local network, and answers within milliseconds
WRITE_PAUSE = 2.0  # seconds at most between two attempts to write; a longer pause would outlast `maxAge`

log = logging.getLogger("readymade")


class MachineConnection(Protocol):
    """One connection, which never reconnects or repeats a request. Any exception but ValueRefused ends it."""

    def read(self) -> list[Reading]:
        """What is new, oldest first. RabbitMQ has the readings of all earlier calls."""

    def prepare(self, name: str, value: Any) -> Callable[[], None]:
        """Checks the value and that the machine answers, and returns the function that writes. Both raise ValueRefused."""

    def close(self) -> None:
        """Also after a failure."""


class RetryTimer:
    """Says when to ask again for values that the machine has refused. The pause doubles."""

    def __init__(self) -> None:
        self._pause = 1.0
        self._at = time.monotonic() + self._pause

    def due(self) -> bool:
        """True once after each pause."""
        if time.monotonic() < self._at:
            return False
        self._pause = min(self._pause * 2, LONGEST_PAUSE)
        self._at = time.monotonic() + self._pause
        return True


class Machine:
    """Reads and writes over one connection, because a PLC accepts only few."""

    def __init__(self, service: Service, settings: Settings, name: str, connect: Callable[[], MachineConnection]) -> None:
        """`name` is the subject of sentences, such as "the PLC 10.0.0.5:102"."""
        self._service = service
        self._settings = settings
        self._name = name
        self._connect = connect
        self._writables = writables(settings)
        self._connection: MachineConnection | None = None
        self._in_use = threading.Lock()
        self._sent: dict[str, Any] = {}
        self._offline = False
        self._told: dict[tuple[str, str], float] = {}
        self._writing: aion.Work | None = None
        self._deadline = 0.0

    def run(self, finally_read: Callable[[], None] = lambda: None) -> None:
        """Runs until the process is asked to stop. Calls `finally_read` at the end, if RabbitMQ has all readings."""

        def source() -> None:
            self._read_in_cycle()
            finally_read()

        self._service.run(self._write if self._writables else None, source if self._settings.get("read") else None, WRITE_PAUSE)
        if self._in_use.acquire(blocking=False):
            self._disconnect()

    def _read_in_cycle(self) -> None:
        stopping, due = self._service.stopping, time.monotonic()
        backoff = Backoff(f"reading {self._name}", stopping)
        while not stopping.wait(due - time.monotonic()):
            try:
                readings = self._read()
                self._send(readings)
            except TryLater as failure:
                due = time.monotonic() + backoff.failed(failure)
                continue
            backoff.succeeded()
            # More history follows at once. A cycle that was missed is left out.
            due = time.monotonic() if readings and readings[-1].history else max(due + self._settings["every"] / 1000, time.monotonic())

    def _read(self) -> list[Reading]:
        try:
            with self._connected() as connection:
                readings = connection.read()
        except TryLater as failure:
            if "AION_SEND_OFFLINE" in os.environ and not self._offline:
                metadata = Reading(dict.fromkeys(self._settings["read"]), datetime.now(UTC)).metadata()
                metadata["machine"]["offline"] = str(failure)
                self._service.begin(replace(incoming.first_kanban(self._service.here, metadata), connection_key="offline")).result()
                self._offline, self._sent = True, {}
            raise
        self._offline = False
        return readings

    def _send(self, readings: list[Reading]) -> None:
        confirms = []
        for reading in readings:
            if self._settings["onlyChanges"] and reading.values == self._sent:
                continue
            self._sent = reading.values
            self._tell_faults(reading)
            confirms.append(self._service.begin(incoming.first_kanban(self._service.here, reading.metadata())))
        try:
            for confirm in confirms:
                confirm.result()
        except aion.Refused as error:
            raise TryLater(f"the values of {self._name} do not fit into a kanban: {error}") from None

    def _tell_faults(self, reading: Reading) -> None:
        """One sentence for each reason. A value that fails again and again is named once an hour."""
        now = time.monotonic()
        names: dict[str, list[str]] = {}
        for name, reason in reading.faults().items():
            if now >= self._told.get((name, reason), now):
                self._told[name, reason] = now + LONGEST_ASKED
                names.setdefault(reason, []).append(f"'{name}' ({self._settings['read'][name]})")
        for reason, some in names.items():
            log.warning("%s gives no value for %s: %s; the kanban have null there", self._name, one_line(", ".join(some)), reason)

    def _write(self, work: aion.Work) -> None:
        """Writes at most once: a repeated `start` could start the machine twice."""
        values = {name: work.kanban.metadata[name] for name in self._writables if name in work.kanban.metadata}
        if not values:
            raise aion.GiveUp(f"its metadata has no field that 'write' allows: {one_line(', '.join(self._writables))}")
        if work.repeated:
            raise aion.GiveUp(f"it was delivered before, so it may have been written; check {self._name} before you resend it")
        self._check_age(work)
        with self._connected() as connection:
            writes = self._prepare(connection, values)
            self._check_age(work)
            done: list[str] = []
            for name, write in writes.items():
                before = f"written before it: {', '.join(done) or 'nothing'}"
                try:
                    write()
                except ValueRefused as refusal:
                    raise aion.GiveUp(f"{self._name} refuses '{name}': {refusal}; {before}") from None
                except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
                    self._disconnect()
                    raise aion.GiveUp(f"{self._name} has not confirmed '{name}', which may have been written: {_reason(error)}; {before}") from None
                done.append(name)

    def _prepare(self, connection: MachineConnection, values: dict[str, Any]) -> dict[str, Callable[[], None]]:
        writes, faults = {}, []
        for name, value in values.items():
            try:
                self._writables[name].check(value)
                writes[name] = connection.prepare(name, value)
            except ValueRefused as refusal:
                faults.append(f"'{name}': {refusal}")
        if faults:
            raise aion.GiveUp(f"nothing was written to {self._name}: {'; '.join(faults)}")
        return writes

    def _check_age(self, work: aion.Work) -> None:
        limit = self._settings["maxAge"]
        if work is not self._writing:
            age = (datetime.now(UTC) - template.flow_start(work)).total_seconds()
            self._writing, self._deadline = work, time.monotonic() + limit - max(age, 0)
        if time.monotonic() > self._deadline:
            raise aion.GiveUp(f"nothing was written to {self._name}: its flow began more than {limit} s ago ('maxAge'); send a new one")

    @contextlib.contextmanager
    def _connected(self) -> Iterator[MachineConnection]:
        with self._in_use:
            what = "has stopped answering" if self._connection else "can't be reached"
            try:
                self._connection = self._connection or self._connect()
                yield self._connection
            except aion.GiveUp:
                raise
            except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
                self._disconnect()
                raise TryLater(f"{self._name} {error}" if isinstance(error, TryLater) else f"{self._name} {what}: {_reason(error)}") from None

    def _disconnect(self) -> None:
        connection, self._connection = self._connection, None
        if connection:
            with contextlib.suppress(Exception):
                connection.close()


def _reason(error: Exception) -> str:
    return "no answer in time" if isinstance(error, TimeoutError) else one_line(error)
