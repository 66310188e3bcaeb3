"""The blocking operations of a machine reader. Code that blocks only through `thread.waits` can run on a thread or on an event loop."""

import select
import socket
import threading
import time
from concurrent.futures import Future
from typing import TypeVar

T = TypeVar("T")


class BlockingWaits:
    """Blocks the calling thread. `EventLoop` overrides each method to run other readers instead."""

    def sleep(self, seconds: float) -> None:
        """Sleeps. A negative duration counts as 0."""
        time.sleep(max(seconds, 0))

    def wait_for_stop(self, stopping: threading.Event, seconds: float) -> bool:
        """Returns whether the process is asked to stop within this time."""
        return stopping.wait(seconds)

    def wait_readable(self, descriptor: int, deadline: float) -> bool:
        """Returns whether bytes arrive or the connection ends before `deadline`, a time of `time.monotonic`."""
        poll = select.poll()  # unlike `select.select`, it takes descriptors above 1023
        poll.register(descriptor, select.POLLIN)
        return bool(poll.poll(max(deadline - time.monotonic(), 0) * 1000))

    def connect(self, host: str, port: int, seconds: float) -> socket.socket:
        """Opens a TCP connection. The timeout applies to each of the host's addresses. Raises OSError."""
        return socket.create_connection((host, port), seconds)

    def wait_for_result(self, future: Future[T]) -> T:
        """Returns the result of the future, or raises its exception."""
        return future.result()

    def acquire(self, lock: threading.Lock) -> None:
        """Acquires the lock."""
        lock.acquire()


class _PerThread(threading.local):
    waits = BlockingWaits()


thread = _PerThread()
