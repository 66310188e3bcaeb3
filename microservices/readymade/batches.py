"""Several kanban under way: those that wait go to the counterpart together, and each has its own outcome."""

import asyncio
import functools
import queue
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import TypeVar

import aion

from readymade.retry import Backoff, TryLater

BURST_GAP = 0.01  # seconds at most between two kanban that count as having come together

Prepared = TypeVar("Prepared")
Settle = Callable[[Exception | None], None]
"""Tells a kanban's handler that it is delivered, or why not."""


class Batch:
    """Kanban in the order of their queue. One that is delivered or given up is settled, and leaves the batch.

    When `deliver` returns, the rest is delivered. When it raises TryLater, the rest comes again after a pause. When it raises
    aion.GiveUp, the rest comes again in two halves, until the bad kanban is alone.
    """

    def __init__(self, outcomes: Mapping[aion.Work, Settle]) -> None:
        self._outcomes = dict(outcomes)

    def __iter__(self) -> Iterator[aion.Work]:
        return iter(list(self._outcomes))

    def __len__(self) -> int:
        return len(self._outcomes)

    def delivered(self, work: aion.Work) -> None:
        """The counterpart has this kanban."""
        self._outcomes.pop(work)(None)

    def give_up(self, work: aion.Work, reason: str) -> None:
        """Sends this kanban to `dead`."""
        self._outcomes.pop(work)(aion.GiveUp(reason))

    def prepared(self, prepare: Callable[[aion.Work], Prepared]) -> list[tuple[aion.Work, Prepared]]:
        """Each kanban with its result. Gives up those for which `prepare` raises aion.GiveUp."""
        results = []
        for work in self:
            try:
                results.append((work, prepare(work)))
            except aion.GiveUp as refusal:
                self.give_up(work, str(refusal))
        return results

    def _halves(self) -> tuple["Batch", "Batch"]:
        outcomes, middle = list(self._outcomes.items()), len(self) // 2
        return Batch(dict(outcomes[:middle])), Batch(dict(outcomes[middle:]))

    def _fail(self, error: Exception) -> None:
        """The first kanban. Several must not share an error: its traceback would grow with each, and the client reads it for each."""
        self._outcomes.pop(next(iter(self._outcomes)))(error)


class _WakeUps:
    """Wakes the handlers that another thread settles within `gap` seconds at once. They then share a receipt and an acknowledgement."""

    def __init__(self, gap: float) -> None:
        self._gap = gap
        self._due: list[tuple[asyncio.Future[Exception | None], Exception | None]] = []
        self._lock = threading.Lock()

    def add(self, settled: asyncio.Future[Exception | None], error: Exception | None) -> None:
        with self._lock, suppress(RuntimeError):  # the event loop has ended
            self._due.append((settled, error))
            if len(self._due) == 1:
                loop = settled.get_loop()
                loop.call_soon_threadsafe(loop.call_later, self._gap, self._wake)

    def _wake(self) -> None:
        with self._lock:
            due, self._due = self._due, []
        for settled, error in due:
            if not settled.cancelled():
                settled.set_result(error)


class Batches:
    """Delivers one batch at a time, on a thread of its own. The kanban that come meanwhile are the next batch.

    If several have come together, their batch waits for more: until it is full, or for `linger` seconds.
    """

    def __init__(self, deliver: Callable[[Batch], None], size: int, stopping: threading.Event, linger: float = 0) -> None:
        self._linger = linger
        self._deliver = deliver
        self._size = size
        self._stopping = stopping
        self._backoff = Backoff("the delivery", stopping)
        self._waiting: queue.SimpleQueue[tuple[aion.Work, Settle]] = queue.SimpleQueue()
        self._full = threading.Event()
        self._wake_ups = _WakeUps(min(linger, BURST_GAP))
        threading.Thread(target=self._run, name="batches", daemon=True).start()

    async def handle(self, work: aion.Work) -> None:
        """The handler for AION's client. Returns when the kanban is delivered."""
        settled = asyncio.get_running_loop().create_future()
        self._waiting.put((work, functools.partial(self._wake_ups.add, settled)))
        if self._waiting.qsize() >= self._size - 1:
            self._full.set()
        if error := await settled:
            raise error

    def _run(self) -> None:
        while True:
            taken = [self._waiting.get()]
            # After a crash, RabbitMQ hands out one at a time.
            if self._linger and not taken[0][0].repeated:
                self._await_burst()
            taken += [self._waiting.get() for _ in range(min(self._waiting.qsize(), self._size - 1))]
            self._settle(Batch(dict(taken)))

    def _await_burst(self) -> None:
        """Sleeps through it: to wake for each kanban would cost more than its row."""
        if self._waiting.empty():
            time.sleep(BURST_GAP)
        self._full.clear()
        if 0 < self._waiting.qsize() < self._size - 1:
            self._full.wait(self._linger)

    def _settle(self, batch: Batch) -> None:
        if self._stopping.is_set():
            while batch:
                batch._fail(TryLater("the process stops"))  # the client gives them back to the queue
            return
        try:
            self._backoff.until_done(lambda: self._attempt(batch))
        except Exception as error:  # noqa: BLE001  The client judges it, as it does for any handler.
            if len(batch) > 1:
                for half in batch._halves():
                    self._settle(half)
            elif batch:
                batch._fail(error)
        else:
            for work in batch:
                batch.delivered(work)

    def _attempt(self, batch: Batch) -> None:
        if not (size := len(batch)):
            return
        try:
            self._deliver(batch)
        except TryLater:
            if len(batch) < size:
                self._backoff.succeeded()  # on a link that is often cut, the pauses must not grow while kanban get through
            raise
