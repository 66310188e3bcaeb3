"""A serial port or a TCP connection. One thread reads from it, and two threads may write to it."""

import contextlib
import os
import select
import socket
import threading
import time

from options import LinesSettings
from readymade import tcp
from readymade.machine_connection import RESPONSE_TIMEOUT_SECONDS
from readymade.serial_port import open_serial

# A scanner may be silent for days. These keepalive options detect within half a minute that it has lost power.
KEEPALIVE = {socket.TCP_KEEPIDLE: 10, socket.TCP_KEEPINTVL: 5, socket.TCP_KEEPCNT: 3, socket.TCP_USER_TIMEOUT: 25_000}
ACK_POLL_MS = 2  # polled because no event signals the peer's TCP acknowledgement


class Port:
    """An open port. The constructor may raise TryLater, and all methods may raise OSError."""

    def __init__(self, settings: LinesSettings) -> None:
        self._write_lock = threading.RLock()
        self._closed = False
        self._lost_reason = "it was unplugged" if "serial" in settings else "it has closed the connection"
        if "serial" in settings:
            self._file = open_serial(settings["serial"], settings["baud"], settings["parity"], settings["stopBits"], settings["dataBits"])
        else:
            self._file = socket.create_connection((settings["host"], settings["port"]), RESPONSE_TIMEOUT_SECONDS)
            self._file.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            for option, value in KEEPALIVE.items():
                self._file.setsockopt(socket.IPPROTO_TCP, option, value)

    def read(self, seconds: float) -> bytes:
        """Returns the next available bytes, or no bytes after the timeout."""
        if not select.select([self._file], [], [], max(seconds, 0))[0]:
            return b""
        try:
            data = os.read(self._file.fileno(), 4_096)
        except OSError:
            data = b""
        if not data:
            raise ConnectionError(self._lost_reason)
        return data

    def write(self, data: bytes) -> None:
        """Writes the data, and returns once the operating system has accepted all of it."""
        with self._write_lock:
            if self._closed:
                raise ConnectionError(self._lost_reason)
            while data:
                if not select.select([], [self._file], [], RESPONSE_TIMEOUT_SECONDS)[1]:
                    raise TimeoutError
                data = data[os.write(self._file.fileno(), data) :]

    def deliver(self, data: bytes, deadline: float) -> None:
        """Like `write`, but over TCP it waits for the device's acknowledgement, and ensures that nothing arrives after the deadline."""
        if not isinstance(connection := self._file, socket.socket):
            self.write(data)
            return
        with self._write_lock, tcp.expiring(connection, deadline):
            hangup_poll = select.poll()
            hangup_poll.register(connection, select.POLLHUP)
            try:
                self.write(data)
                while tcp.has_unacknowledged_bytes(connection):
                    if time.monotonic() > deadline or (hangup_poll.poll(ACK_POLL_MS) and tcp.has_unacknowledged_bytes(connection)):
                        raise TimeoutError
            except OSError:
                with contextlib.suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)  # the reading thread then closes it
                raise

    def close(self) -> None:
        with self._write_lock:
            self._closed = True
            self._file.close()
