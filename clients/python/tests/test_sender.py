"""Sends that wait for one another, on a real RabbitMQ."""

from __future__ import annotations

import asyncio
import socket

import pytest
from aion import Client, Kanban
from aion.sender import Message, Sender, Trail
from aion.unconfirmed import IN_FLIGHT
from conftest import PATIENCE, Rabbit


def test_many_sends_at_once_keep_the_line_full_and_their_order(rabbit: Rabbit) -> None:
    count, lengths = 4 * IN_FLIGHT, []

    async def main() -> None:
        sender = Sender(rabbit.url, "test", False, lambda: 0)

        async def send(number: int) -> None:
            message = Message("after.a", "default.1", str(number).encode(), Trail(id=str(number)))
            message.confirmed.add_done_callback(lambda _: lengths.append(len(sender._unconfirmed)))
            await (await sender.send(message)).confirmed

        sending = [asyncio.create_task(send(number)) for number in range(count)]
        await asyncio.sleep(0)  # all of them wait by now
        sender.start()
        await asyncio.gather(*sending)
        await sender.close(PATIENCE)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
    assert set(lengths[: count - 2 * IN_FLIGHT]) == {IN_FLIGHT}
    assert [message[2] for message in (rabbit.take() for _ in range(count)) if message] == list(range(count))


@pytest.mark.parametrize(("size", "together"), [(10, 50), (20_000, 1)])
def test_small_flows_that_begin_together_go_in_one_write(rabbit: Rabbit, monkeypatch: pytest.MonkeyPatch, size: int, together: int) -> None:
    writes, send = [], socket.socket.send

    def counted(connection: socket.socket, data: bytes) -> int:
        writes.append(bytes(data).count(b"reading"))
        return send(connection, data)

    async def main() -> None:
        async with Client(rabbit.here()) as client:
            await client.send(Kanban(metadata={"reading": 0}))
            monkeypatch.setattr(socket.socket, "send", counted)
            await asyncio.gather(*(client.send(Kanban(metadata={"reading": number, "text": "x" * size})) for number in range(1, 51)))

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
    assert writes[0] == together
    assert [message[2]["metadata"]["reading"] for message in (rabbit.take() for _ in range(51)) if message] == list(range(51))


def test_a_send_that_is_cancelled_when_its_turn_has_come_holds_up_no_other(rabbit: Rabbit) -> None:
    async def main() -> None:
        sender = Sender(rabbit.url, "test", True, lambda: 0)  # strict: one after the other
        first, second, third = (Message("after.a", "default.1", body, Trail()) for body in (b"1", b"2", b"3"))
        await sender.send(first)
        cancelled, last = asyncio.create_task(sender.send(second)), asyncio.create_task(sender.send(third))
        await asyncio.sleep(0)  # both wait by now
        first.confirmed.add_done_callback(lambda _: cancelled.cancel())
        sender.start()
        await (await last).confirmed
        await sender.close(PATIENCE)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
