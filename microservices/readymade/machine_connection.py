"""The single connection to a machine, shared by reads and writes. A PLC accepts only a few connections, and a serial port only one."""

import contextlib
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Protocol

import aion

from readymade.retry import MAX_PAUSE_SECONDS, TryLater, one_line
from readymade.values import Reading, Writable
from readymade.waiting import thread

RESPONSE_TIMEOUT_SECONDS = 5.0  # machines are on the local network and normally answer within milliseconds


class NoResponseError(TryLater):
    """One unit did not respond, but the connection still works."""


class InconclusiveTimeoutError(NoResponseError):
    """A request got no response, and only another request can show whether the unit is unreachable."""


@dataclass(eq=False)
class Unit:
    """A machine, or one of several that share a connection."""

    subject: str
    """The unit's name in messages, such as "the PLC 10.0.0.5:102"."""
    read: Mapping[str, str]
    write: Mapping[str, Writable]
    name: str = ""
    """The name that identifies the unit's kanban. Empty if the microservice has only one machine."""
    name_field: str = "unit"
    """The member of `machine` that holds the name: `unit` for an entry of `units`, and `name` for an entry of `machines`."""
    outage: str = ""
    """Why the unit can't be read at the moment. Empty while it responds."""
    due_at: float = 0.0
    """When the next read is due, on the monotonic clock."""
    not_before: float = 0.0
    """The earliest time for a request. Until then an overdue response may still arrive, and a request would block the shared connection."""

    def retry_soon(self) -> None:
        """Cuts the backoff after a failure short, as far as possible without delaying other units."""
        self.due_at = min(self.due_at, max(self.not_before, time.monotonic()))


class MachineConnection(Protocol):
    """A protocol-specific connection. It never retries a write. Any exception except ValueRefusedError and NoResponseError closes it."""

    def read(self, unit: Unit, wait_budget: float) -> list[Reading]:
        """Returns the new readings, oldest first. It is called only after RabbitMQ has confirmed the unit's earlier readings.

        If the unit's last request timed out, `wait_budget` limits the wait in seconds, so that the other units are not delayed. Otherwise
        it is infinite.
        """

    def prepare(self, unit: Unit, name: str, value: object) -> Callable[[], None]:
        """Validates the value, checks that the unit responds, and returns the function that writes. Both may raise ValueRefusedError."""

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        """Returns a context in which a write can't reach the machine after the deadline or after `close`. See `tcp.expiring`."""

    def close(self) -> None:
        """Closes the connection. Also called after a failure."""


class SharedConnection:
    """Connects on demand, and lends the connection to one thread at a time."""

    def __init__(self, subject: str, connect: Callable[[], MachineConnection]) -> None:
        self.subject = subject
        self._connect = connect
        self._connection: MachineConnection | None = None
        self._lock = threading.Lock()

    @contextlib.contextmanager
    def borrow(self, unit: Unit) -> Iterator[MachineConnection]:
        """Yields the connection for exclusive use. Converts every exception except aion.GiveUp to a TryLater with a full message."""
        thread.waits.acquire(self._lock)
        try:
            self._connection = self._connection or self._connect()
            yield self._connection
        except aion.GiveUp:
            raise
        except NoResponseError as timeout:
            raise type(timeout)(f"{unit.subject} {timeout}", timeout.seconds) from None
        except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
            self.disconnect()
            raise TryLater(failure_message(self.subject, error)) from None
        finally:
            self._lock.release()

    def disconnect(self) -> None:
        """Closes the connection. Only the thread that currently holds it may call this."""
        connection, self._connection = self._connection, None
        if connection:
            with contextlib.suppress(Exception):
                connection.close()

    def close(self) -> None:
        """Disconnects for good and keeps the lock, so that nothing reconnects. Does nothing if a thread is using the connection."""
        if self._lock.acquire(blocking=False):
            self.disconnect()


class RetryTimer:
    """Schedules retries, with exponential backoff, for values that the machine has rejected."""

    def __init__(self) -> None:
        self._pause = 1.0
        self._due_at = time.monotonic() + self._pause

    def take_due(self) -> bool:
        """Returns whether a retry is due. If so, schedules the next one after a longer pause."""
        if time.monotonic() < self._due_at:
            return False
        self._pause = min(self._pause * 2, MAX_PAUSE_SECONDS)
        self._due_at = time.monotonic() + self._pause
        return True


def failure_message(subject: str, error: Exception) -> str:
    """Builds the message for a failure. A TryLater's text is phrased to follow the subject. Other errors come from a library."""
    return f"{subject} {error}" if isinstance(error, TryLater) else f"{subject} can't be reached: {reason_of(error)}"


def reason_of(error: Exception) -> str:
    """Formats a library's error for use in a message."""
    return "no answer in time" if isinstance(error, TimeoutError) else one_line(error)
