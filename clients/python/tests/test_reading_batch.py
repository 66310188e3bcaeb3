"""Tests receiving batches of sensor readings, on a real RabbitMQ.

A batch is one gzipped message with up to 64 readings, each a header line and a body line. The handler is called once
per reading. ``rabbit.waiting()`` lists the messages left in its queue.
"""

import asyncio
import gzip
import json
import multiprocessing
import os
from pathlib import Path

import aion
import pika
from aion.marks import Marks
from aion.window import KnownIds
from conftest import PATIENCE, Rabbit


def id_of(reading: int) -> str:
    """Returns a reading's id. The ids of one batch differ only in the last byte."""
    return f"019b0000-0000-7000-8000-{reading // 64:010x}{reading % 64:02x}"


def put_batch(rabbit: Rabbit, readings: range, cut: int | None = None) -> None:
    """Publishes the readings as one batch. ``cut`` truncates the compressed body."""
    lines = (line for n in readings for line in ({"key": "default.1", "id": id_of(n), "flow": id_of(n), "sent": 1}, {"metadata": {"n": n}}))
    properties = pika.BasicProperties("application/vnd.aion.batch+ndjson+gzip", app_id="plcs", headers={"aion-number": 1})
    rabbit.channel.basic_publish("", "before.a.001", gzip.compress("".join(json.dumps(line) + "\n" for line in lines).encode())[:cut], properties)


def receive(rabbit: Rabbit, home: Path, last: int, bad: int = -1) -> list[int]:
    """Runs a client until the reading ``last``, and returns the handled readings. The handler dead-letters ``bad``."""
    handled = []

    async def main() -> None:
        async def handler(work: aion.Work) -> None:
            if work.id == id_of(bad):
                raise aion.GiveUp("too warm")
            handled.append(work.kanban.metadata["n"])
            if work.id == id_of(last):
                client.stop()

        async with aion.Client(rabbit.here(home=home)) as client:
            await client.receive(handler)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
    return handled


def test_a_stop_within_a_batch_neither_loses_nor_repeats_a_reading(rabbit: Rabbit, tmp_path: Path) -> None:
    for first in range(0, 320, 64):
        put_batch(rabbit, range(first, first + 64))
    assert receive(rabbit, tmp_path, last=70) == list(range(71))
    assert receive(rabbit, tmp_path, last=319) == list(range(71, 320))
    assert rabbit.waiting() == []


def test_a_crash_within_a_batch_does_not_repeat_saved_readings(rabbit: Rabbit, tmp_path: Path) -> None:
    here = rabbit.here(home=tmp_path)

    async def crash_at(reading: int) -> None:
        async def handler(work: aion.Work) -> None:
            if work.id == id_of(reading):
                # Crashes only once the previous reading is marked as handled on disk. The client writes the marks after a delay
                # for a first delivery, and at once for a redelivery (work.repeated).
                while not work.repeated and id_of(reading - 1) not in Marks(here.data_path / ".in-hand").handled():
                    await asyncio.sleep(0.01)
                os._exit(9)

        async with aion.Client(here) as client:
            await asyncio.wait_for(client.receive(handler), PATIENCE)

    put_batch(rabbit, range(64))
    for reading in 20, 40:
        process = multiprocessing.get_context("fork").Process(target=lambda n: asyncio.run(crash_at(n)), args=[reading])
        process.start()
        process.join()
        assert process.exitcode == 9
    assert receive(rabbit, tmp_path, last=63) == list(range(40, 64))


def test_a_repeated_reading_is_recognised_in_a_batch_and_alone(rabbit: Rabbit, tmp_path: Path) -> None:
    put_batch(rabbit, range(64))
    put_batch(rabbit, range(64))
    rabbit.put({"metadata": {"n": 63}}, id_of(63))
    put_batch(rabbit, range(64, 66))
    assert receive(rabbit, tmp_path, last=65) == list(range(66))
    assert rabbit.waiting() == []


def test_only_the_bad_reading_and_a_damaged_batch_are_dead_letters(rabbit: Rabbit, tmp_path: Path) -> None:
    # The first batch lacks the end of its gzip trailer.
    put_batch(rabbit, range(64), cut=-4)
    put_batch(rabbit, range(64))
    put_batch(rabbit, range(64, 66))
    assert receive(rabbit, tmp_path, last=65, bad=1) == [0, *range(2, 66)]
    letters = rabbit.channel.consume("dead", auto_ack=True, inactivity_timeout=PATIENCE)
    assert "damaged batch" in str(next(letters)[1])
    # The bad reading is dead-lettered as a message of its own.
    _, properties, body = next(letters)
    assert properties and (properties.message_id, properties.app_id, body) == (id_of(1), "plcs", b'{"metadata": {"n": 1}}')


def test_ids_of_a_batch_occupy_one_slot_of_known_ids() -> None:
    # The duplicate filter has two slots. 130 readings make three batches, so the third evicts the first.
    known = KnownIds(2)
    for reading in range(130):
        known.add(id_of(reading), batched=True)
    assert [reading for reading in range(192) if id_of(reading) in known] == list(range(64, 130))
