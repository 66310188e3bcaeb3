"""Delivers waiting kanban to the remote system in batches, with a separate outcome for each kanban.

A connector supplies the function `deliver`, which writes one Batch to its remote system, such as a database. Each kanban (message) has a
handler on the event loop, which waits until the delivery thread reports the kanban's outcome.
"""

import asyncio
import functools
import queue
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import TypeVar

import aion

from readymade.commands import CommandError
from readymade.retry import Backoff, TryLater

BURST_GAP_SECONDS = 0.01  # maximum time between two kanban of the same burst

Prepared = TypeVar("Prepared")
OutcomeCallback = Callable[[Exception | None], None]
"""Reports a kanban's outcome to its handler: None if it was delivered, otherwise the error."""


class Batch:
    """Kanban in queue order. A kanban leaves the batch as soon as it is marked as delivered or given up.

    If `deliver` returns, all remaining kanban count as delivered. If it raises TryLater, they are retried after a pause. If it raises any
    other error, such as aion.GiveUp, the batch is split in halves, which are retried until the bad kanban is isolated.
    """

    def __init__(self, callbacks: Mapping[aion.Work, OutcomeCallback]) -> None:
        self._callbacks = dict(callbacks)

    def __iter__(self) -> Iterator[aion.Work]:
        return iter(list(self._callbacks))

    def __len__(self) -> int:
        return len(self._callbacks)

    def delivered(self, work: aion.Work) -> None:
        """Marks a kanban as accepted by the remote system."""
        self._callbacks.pop(work)(None)

    def give_up(self, work: aion.Work, reason: str) -> None:
        """Sends a kanban to the dead-letter queue."""
        self._callbacks.pop(work)(aion.GiveUp(reason))

    def prepared(self, prepare: Callable[[aion.Work], Prepared]) -> list[tuple[aion.Work, Prepared]]:
        """Applies `prepare` to each kanban and returns the pairs. Dead-letters those for which it raises aion.GiveUp."""
        results = []
        for work in self:
            try:
                results.append((work, prepare(work)))
            except aion.GiveUp as refusal:
                # A command's error carries the cause for its dead letter.
                self._callbacks.pop(work)(refusal if isinstance(refusal, CommandError) else aion.GiveUp(str(refusal)))
        return results

    def _halves(self) -> tuple["Batch", "Batch"]:
        callbacks, middle = list(self._callbacks.items()), len(self) // 2
        return Batch(dict(callbacks[:middle])), Batch(dict(callbacks[middle:]))

    def _fail_first(self, error: Exception) -> None:
        """Fails the first kanban. Pass a new exception for each kanban, because a shared one's traceback would grow with every raise."""
        self._callbacks.pop(next(iter(self._callbacks)))(error)


class _WakeUps:
    """Collects outcomes for `delay` seconds and then wakes their handlers together, so that the client can acknowledge them all at once."""

    def __init__(self, delay: float) -> None:
        self._delay = delay
        self._pending: list[tuple[OutcomeCallback, Exception | None]] = []
        self._lock = threading.Lock()

    def add(self, loop: asyncio.AbstractEventLoop, on_outcome: OutcomeCallback, error: Exception | None) -> None:
        with self._lock, suppress(RuntimeError):  # the event loop has ended
            self._pending.append((on_outcome, error))
            if len(self._pending) == 1:
                loop.call_soon_threadsafe(loop.call_later, self._delay, self._wake)

    def _wake(self) -> None:
        with self._lock:
            pending, self._pending = self._pending, []
        for on_outcome, error in pending:
            on_outcome(error)


class BatchDispatcher:
    """Delivers one batch at a time on a dedicated thread. Kanban that arrive in the meantime form the next batch.

    During a burst, a batch waits for more kanban until it is full or `linger` seconds have passed.
    """

    def __init__(self, deliver: Callable[[Batch], None], size: int, stopping: threading.Event, linger: float = 0) -> None:
        self._linger = linger
        self._deliver = deliver
        self._size = size
        self._stopping = stopping
        self._backoff = Backoff("the delivery", stopping)
        self._waiting: queue.SimpleQueue[tuple[aion.Work, OutcomeCallback]] = queue.SimpleQueue()
        self._batch_full = threading.Event()
        self._wake_ups = _WakeUps(min(linger, BURST_GAP_SECONDS))
        threading.Thread(target=self._run, name="batches", daemon=True).start()

    async def handle(self, work: aion.Work) -> None:
        """The handler for AION's client. Returns when the kanban is delivered."""
        outcome = asyncio.get_running_loop().create_future()
        self.submit(work, lambda error: None if outcome.cancelled() else outcome.set_result(error))
        if error := await outcome:
            raise error

    def submit(self, work: aion.Work, on_outcome: OutcomeCallback) -> None:
        """Queues a kanban like `handle`, but needs no asyncio task. Calls `on_outcome` with the outcome, on the event loop."""
        self._waiting.put((work, functools.partial(self._wake_ups.add, asyncio.get_running_loop(), on_outcome)))
        # Subtract the batch's first kanban, which `_run` has already taken from the queue.
        if self._waiting.qsize() >= self._size - 1:
            self._batch_full.set()

    def _run(self) -> None:
        while True:
            taken = [self._waiting.get()]
            # Don't wait for more if the first kanban is a redelivery. After a crash, kanban arrive one at a time.
            if self._linger and not taken[0][0].repeated:
                self._await_burst()
            taken += [self._waiting.get() for _ in range(min(self._waiting.qsize(), self._size - 1))]
            self._deliver_or_bisect(Batch(dict(taken)))

    def _await_burst(self) -> None:
        """Waits until the batch is full or `linger` has passed, but only if a second kanban arrives within BURST_GAP_SECONDS.

        The thread sleeps meanwhile, because waking for each kanban would cost more than writing it.
        """
        if self._waiting.empty():
            time.sleep(BURST_GAP_SECONDS)
        self._batch_full.clear()
        if 0 < self._waiting.qsize() < self._size - 1:
            self._batch_full.wait(self._linger)

    def _deliver_or_bisect(self, batch: Batch) -> None:
        if self._stopping.is_set():
            while batch:
                batch._fail_first(TryLater("the process is stopping"))  # the client requeues them
            return
        try:
            self._backoff.retry(lambda: self._attempt(batch))
        except Exception as error:  # noqa: BLE001  The client judges it, as it does for any handler.
            if len(batch) > 1:
                for half in batch._halves():
                    self._deliver_or_bisect(half)
            elif batch:
                batch._fail_first(error)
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
                self._backoff.record_success()  # reset the backoff while kanban still get through an unstable link
            raise
