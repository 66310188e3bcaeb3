"""Several kanban under way: those that wait go to the counterpart together, and each has its own outcome."""

import asyncio
import queue
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import Future
from contextlib import suppress
from typing import TypeVar

import aion

from readymade.retry import Backoff, TryLater

Prepared = TypeVar("Prepared")


class Batch:
    """Kanban in the order of their queue. One that is delivered or given up is settled, and leaves the batch.

    When `deliver` returns, the rest is delivered. When it raises TryLater, the rest comes again after a pause. When it raises
    aion.GiveUp, the rest comes again in two halves, until the bad kanban is alone.
    """

    def __init__(self, outcomes: Mapping[aion.Work, Future[None]]) -> None:
        self._outcomes = dict(outcomes)

    def __iter__(self) -> Iterator[aion.Work]:
        return iter(list(self._outcomes))

    def __len__(self) -> int:
        return len(self._outcomes)

    def delivered(self, work: aion.Work) -> None:
        """The counterpart has this kanban."""
        self._outcomes.pop(work).set_result(None)

    def give_up(self, work: aion.Work, reason: str) -> None:
        """Sends this kanban to `dead`."""
        self._outcomes.pop(work).set_exception(aion.GiveUp(reason))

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
        for work in self:
            self._outcomes.pop(work).set_exception(error)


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
        self._waiting: queue.SimpleQueue[tuple[aion.Work, Future[None]]] = queue.SimpleQueue()
        threading.Thread(target=self._run, name="batches", daemon=True).start()

    async def handle(self, work: aion.Work) -> None:
        """The handler for AION's client. Returns when the kanban is delivered."""
        outcome: Future[None] = Future()
        outcome.set_running_or_notify_cancel()  # so the end of the client can't cancel it under the thread
        self._waiting.put((work, outcome))
        await asyncio.wrap_future(outcome)

    def _run(self) -> None:
        while True:
            taken = [self._waiting.get()]
            taken += [self._waiting.get() for _ in range(min(self._waiting.qsize(), self._size - 1))]
            until = time.monotonic() + self._linger
            # A single one does not wait: after a crash, RabbitMQ hands out one at a time.
            with suppress(queue.Empty):
                while 1 < len(taken) < self._size:
                    taken.append(self._waiting.get(timeout=max(0, until - time.monotonic())))
            self._settle(Batch(dict(taken)))

    def _settle(self, batch: Batch) -> None:
        if self._stopping.is_set():
            batch._fail(TryLater("the process stops"))  # the client gives them back to the queue
            return
        try:
            self._backoff.until_done(lambda: self._attempt(batch))
        except Exception as error:  # noqa: BLE001  The client judges it, as it does for any handler.
            if len(batch) > 1:
                for half in batch._halves():
                    self._settle(half)
            else:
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
