"""Runs the readers of many machines on one thread, because switching between threads costs more than the readings do.

Each reader is a greenlet, not a coroutine, so that serial lines and writes can run the same protocol code on threads.
"""

import contextlib
import errno
import heapq
import itertools
import math
import os
import select
import socket
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future

from greenlet import getcurrent, greenlet

from readymade.waiting import BlockingWaits, T, thread

MAX_STALE_TIMERS = 4_096  # timers of finished waits that may accumulate before they are purged


class EventLoop(BlockingWaits):
    """An epoll loop that implements the blocking calls of `BlockingWaits` by switching to other readers.

    Each wait has an id. The first event or timer with that id resumes the reader, and later ones are ignored.
    """

    def __init__(self, stopping: threading.Event) -> None:
        self._stopping = stopping
        self._wait_ids = itertools.count(1)
        self._waiting: dict[int, greenlet] = {}
        self._timers: list[tuple[float, int]] = []
        self._wait_ids_by_descriptor: dict[int, int] = {}
        # The ids of the waits that end early when the process stops.
        self._interruptible_wait_ids: set[int] = set()
        self._woken_wait_ids: deque[int] = deque()  # other threads append to it
        self._wake_up_descriptor = os.eventfd(0, os.EFD_CLOEXEC)
        self._epoll = select.epoll()
        self._epoll.register(self._wake_up_descriptor, select.EPOLLIN)

    def run(self, readers: Sequence[Callable[[], None]]) -> None:
        """Runs the readers until `stopping` is set and all have returned. Propagates the first exception that a reader raises."""
        thread.waits, self._scheduler = self, getcurrent()
        for reader in (self._await_stop, *readers):
            greenlet(reader).switch()
        while self._waiting:
            for wait_id, outcome in self._next_events():
                if suspended := self._waiting.pop(wait_id, None):
                    suspended.switch(outcome)

    def sleep(self, seconds: float) -> None:
        self._suspend(next(self._wait_ids), time.monotonic() + seconds)

    def wait_for_stop(self, stopping: threading.Event, seconds: float) -> bool:
        """Sleeps for `seconds` or until the process stops. Returns whether it is stopping."""
        if not stopping.is_set():
            self._interruptible_wait_ids.add(wait_id := next(self._wait_ids))
            self._suspend(wait_id, time.monotonic() + seconds)
            self._interruptible_wait_ids.remove(wait_id)
        return stopping.is_set()

    def wait_readable(self, descriptor: int, deadline: float) -> bool:
        if deadline <= time.monotonic() and not super().wait_readable(descriptor, deadline):
            return False
        # Yields even if bytes are there, so that a device that never stops sending can't monopolize the thread.
        return self._wait_ready(descriptor, select.EPOLLIN, deadline)

    def connect(self, host: str, port: int, seconds: float) -> socket.socket:
        try:
            addresses = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST)
        except socket.gaierror:
            return self._call_on_thread(lambda: BlockingWaits().connect(host, port, seconds))  # a name lookup always blocks
        family, *_, address = addresses[0]
        with contextlib.ExitStack() as on_failure:
            connection = on_failure.enter_context(socket.socket(family))
            connection.setblocking(False)
            if (code := connection.connect_ex(address)) == errno.EINPROGRESS:
                has_finished = self._wait_ready(connection.fileno(), select.EPOLLOUT, time.monotonic() + seconds)
                code = connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) if has_finished else errno.ETIMEDOUT
            if code:
                raise OSError(code, os.strerror(code))
            on_failure.pop_all()
        return connection

    def wait_for_result(self, future: Future[T]) -> T:
        if not future.done():
            wait_id = next(self._wait_ids)
            future.add_done_callback(lambda _: self._wake(wait_id))
            self._suspend(wait_id, math.inf)
        return future.result()

    def acquire(self, lock: threading.Lock) -> None:
        if not lock.acquire(blocking=False):
            self._call_on_thread(lock.acquire)

    def _next_events(self) -> list[tuple[int, bool]]:
        """Waits for events, and returns each wait's id with True, or with False for a timeout.

        Timeouts come last, so that a response that has arrived never counts as a timeout, however late the loop is.
        """
        if len(self._timers) > len(self._waiting) + MAX_STALE_TIMERS:
            self._timers = sorted(timer for timer in self._timers if timer[1] in self._waiting)
        timers, now = self._timers, time.monotonic()
        while timers and timers[0][1] not in self._waiting:
            heapq.heappop(timers)
        events = []
        for descriptor, _ in self._epoll.poll(max(timers[0][0] - now, 0) if timers else None, len(self._wait_ids_by_descriptor) + 1):
            if descriptor == self._wake_up_descriptor:
                os.eventfd_read(descriptor)
                events += [(self._woken_wait_ids.popleft(), True) for _ in range(len(self._woken_wait_ids))]
            else:
                events.append((self._wait_ids_by_descriptor[descriptor], True))
        while timers and timers[0][0] <= now:
            events.append((heapq.heappop(timers)[1], False))
        return events

    def _wait_ready(self, descriptor: int, event: int, deadline: float) -> bool:
        wait_id = self._wait_ids_by_descriptor[descriptor] = next(self._wait_ids)
        try:
            self._epoll.modify(descriptor, event | select.EPOLLONESHOT)
        except FileNotFoundError:  # a new socket; Linux unregisters closed ones
            self._epoll.register(descriptor, event | select.EPOLLONESHOT)
        return self._suspend(wait_id, deadline)

    def _suspend(self, wait_id: int, deadline: float) -> bool:
        """Suspends the current reader until its event arrives. Returns False on a timeout."""
        self._waiting[wait_id] = getcurrent()
        if deadline < math.inf:
            heapq.heappush(self._timers, (deadline, wait_id))
        return bool(self._scheduler.switch())

    def _wake(self, wait_id: int) -> None:
        self._woken_wait_ids.append(wait_id)
        os.eventfd_write(self._wake_up_descriptor, 1)

    def _call_on_thread(self, blocking: Callable[[], T]) -> T:
        """Runs a blocking call on a new thread. In a pool, it could queue behind calls to unreachable machines."""
        outcome = Future[T]()

        def call() -> None:
            try:
                outcome.set_result(blocking())
            except Exception as error:  # noqa: BLE001  The reader handles it.
                outcome.set_exception(error)

        threading.Thread(target=call, daemon=True).start()
        return self.wait_for_result(outcome)

    def _await_stop(self) -> None:
        self._call_on_thread(self._stopping.wait)
        for wait_id in self._interruptible_wait_ids:
            self._wake(wait_id)
