"""Prevents a command from arriving late. Linux retransmits for minutes, even after the socket is closed or the process killed."""

import contextlib
import fcntl
import socket
import struct
import termios
import time
from collections.abc import Iterator
from urllib.parse import urlsplit

MIN_DELIVERY_SECONDS = 1.0  # a command that has started gets this much time, even just before its deadline
MAX_DELIVERY_SECONDS = 25.0  # below retry.TIMEOUT_SECONDS, so that Linux gives up before the caller tries again
# Values of SO_LINGER: on with a timeout of 0, and off.
_DISCARD_ON_CLOSE, _SEND_ON_CLOSE = struct.pack("ii", 1, 0), struct.pack("ii", 0, 0)


@contextlib.contextmanager
def expiring(connection: socket.socket, deadline: float) -> Iterator[None]:
    """Stops Linux from retransmitting data sent in this block after the deadline (monotonic clock) or after the socket is closed.

    Raises TimeoutError if the deadline has already passed. A caller that gives up earlier must close the socket.
    """
    if (seconds := min(deadline - time.monotonic(), MAX_DELIVERY_SECONDS)) <= 0:
        raise TimeoutError
    previous_timeout = connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, int(seconds * 1000) + 1)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, _DISCARD_ON_CLOSE)
    try:
        yield
    finally:
        if not has_unacknowledged_bytes(connection):
            with contextlib.suppress(OSError):  # a library may have closed it
                connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, previous_timeout)
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, _SEND_ON_CLOSE)


def has_unacknowledged_bytes(connection: socket.socket) -> bool:
    """Returns whether the socket is open and has sent bytes that the peer has not acknowledged."""
    return connection.fileno() >= 0 and any(fcntl.ioctl(connection, termios.TIOCOUTQ, bytes(4)))


def is_loopback(host: str) -> bool:
    """Returns whether a Host header refers to the loopback interface."""
    try:
        return urlsplit(f"//{host}").hostname in ("localhost", "127.0.0.1", "::1")
    except ValueError:
        return False
