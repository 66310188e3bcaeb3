"""A minimal Redis connection pool. With redis-py's own client and pool, the overhead would double the cost of passing on a camera frame."""

from __future__ import annotations

import os
import threading
from collections.abc import Sequence
from typing import Any

from redis import Connection, ConnectionError
from redis.backoff import NoBackoff
from redis.retry import Retry

MAX_CONNECTIONS = 8  # concurrent connections; further callers wait


class Connections:
    """A thread-safe pool, in which each connection runs one command at a time. Requires redis-py."""

    def __init__(self, host: str, port: int, timeout: float) -> None:
        """``timeout`` is in seconds. It applies to getting a connection from the pool, to connecting, and to each response."""
        self._host, self._port, self._timeout = host, port, timeout
        self._slots = threading.BoundedSemaphore(MAX_CONNECTIONS)
        self._idle: list[Connection] = []
        self._pid = os.getpid()

    def ask(self, command: Sequence[str | bytes | int]) -> Any:
        """Runs a command and returns its result. Raises redis-py's exceptions."""
        if not self._slots.acquire(timeout=self._timeout):
            raise ConnectionError(f"its {MAX_CONNECTIONS} connections are all in use")
        try:
            connection = self._take_idle()
            is_reused = connection is not None
            connection = connection or Connection(
                self._host, self._port, socket_timeout=self._timeout, socket_connect_timeout=self._timeout, retry=Retry(NoBackoff(), 0), protocol=2
            )
            try:
                return _execute(connection, command)
            except ConnectionError:
                if not is_reused:
                    raise
                return _execute(connection, command)  # Redis may have closed the idle connection; this reconnects
            finally:
                self._idle.append(connection)
        finally:
            self._slots.release()

    def close(self) -> None:
        """Closes the idle connections."""
        while connection := self._take_idle():
            connection.disconnect()

    def _take_idle(self) -> Connection | None:
        if self._pid != os.getpid():  # a forked process must not use its parent's connections
            self._idle, self._pid = [], os.getpid()
        try:
            return self._idle.pop()
        except IndexError:
            return None


def _execute(connection: Connection, command: Sequence[str | bytes | int]) -> Any:
    connection.send_command(*command)
    return connection.read_response()
