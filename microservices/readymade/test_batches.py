"""Tests BatchDispatcher, which delivers kanban (messages) to a remote system in batches.

A delivery function raises GiveUp to dead-letter a kanban, or TryLater to have the batch retried. `hand_over` calls a handler with one
kanban. The tests of `sql` cover the same behaviour through RabbitMQ.
"""

import asyncio
import itertools
import threading
import time
import traceback

import aion
from aion.testing import hand_over

from readymade.batches import BatchDispatcher
from readymade.retry import TryLater


def outcomes(deliver, count, size=8):
    """Queues kanban with the ids 0, 1, ... and then delivers them. Returns the dead-letter reason of each, or "" if it was delivered."""

    async def run():
        ready = threading.Event()
        batches = BatchDispatcher(lambda batch: ready.wait() and deliver(batch), size, threading.Event())
        handlers = [asyncio.create_task(hand_over(batches.handle, id=str(n))) for n in range(count)]
        await asyncio.sleep(0)
        ready.set()
        return [(await handler).given_up for handler in handlers]

    return asyncio.run(run())


def test_only_the_bad_kanban_is_dead_lettered_and_the_others_keep_their_order():
    committed = []

    def transaction(batch):
        numbers = [int(work.id) for work in batch]
        if 13 in numbers:
            raise aion.GiveUp("unlucky")
        committed.append(numbers)

    assert outcomes(transaction, 30) == [""] * 13 + ["unlucky"] + [""] * 16
    assert [n for numbers in committed for n in numbers] == [n for n in range(30) if n != 13]
    # 8 is the default batch size of `outcomes`.
    assert max(map(len, committed)) == 8


def test_burst_lingers_to_fill_a_batch_but_a_single_kanban_is_sent_immediately():
    sizes, entered, proceed = [], threading.Event(), threading.Event()

    def transaction(batch):
        sizes.append(len(batch))
        entered.set()
        proceed.wait()

    async def run():
        # A burst waits up to 600 s to fill a batch of 4.
        batches = BatchDispatcher(transaction, 4, threading.Event(), linger=600)
        single = asyncio.create_task(hand_over(batches.handle))
        assert await asyncio.to_thread(entered.wait, 60)
        burst = [asyncio.create_task(hand_over(batches.handle)) for _ in range(2)]
        await asyncio.sleep(0)
        proceed.set()
        await single
        done, _ = await asyncio.wait(burst, timeout=0.1)
        assert not done
        await asyncio.gather(*burst, hand_over(batches.handle), hand_over(batches.handle))

    asyncio.run(run())
    assert sizes == [1, 4]


def test_retry_delay_does_not_grow_while_kanban_get_through():
    # Each attempt delivers one kanban, and then fails.
    def one_for_each_connection(batch):
        batch.delivered(next(iter(batch)))
        attempt_times.append(time.monotonic())
        if batch:
            raise TryLater("cut")

    attempt_times = []
    assert outcomes(one_for_each_connection, 12, size=16) == [""] * 12
    # A delay that doubled from 0.1 s would be well above 3 s by the eighth retry.
    assert min(later - earlier for earlier, later in itertools.pairwise(attempt_times[7:])) < 3


def test_only_unsettled_kanban_are_retried_after_a_dropped_connection():
    # The connection drops once, at kanban 5.
    published, cuts = [], [5]

    def number(work):
        if work.id == "2":
            raise aion.GiveUp("no topic")
        return int(work.id)

    def publish_each(batch):
        for work, n in batch.prepared(number):
            if n in cuts:
                cuts.remove(n)
                raise TryLater("cut")
            published.append(n)
            batch.delivered(work)

    assert outcomes(publish_each, 8) == ["", "", "no topic", "", "", "", "", ""]
    assert published == [0, 1, 3, 4, 5, 6, 7]


def test_traceback_does_not_grow_with_each_kanban_during_a_stop():
    """The client reads the traceback for each kanban. With a growing traceback, that exceeded the time allowed for a stop."""
    depths, stopping = [], threading.Event()

    def unreachable(_):
        stopping.wait()
        raise TryLater("away")

    async def handle(work):
        try:
            await batches.handle(work)
        except TryLater as failure:
            depths.append(len(traceback.extract_tb(failure.__traceback__)))

    async def run():
        handlers = [asyncio.create_task(hand_over(handle)) for _ in range(500)]
        await asyncio.sleep(0)
        stopping.set()
        await asyncio.gather(*handlers)

    batches = BatchDispatcher(unreachable, 250, stopping)
    asyncio.run(run())
    assert len(depths) == 500
    assert max(depths) < 20
