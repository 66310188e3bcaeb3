"""Tests concurrent sends on a real RabbitMQ.

``Sender`` takes a URL, a connection name, whether to send strictly one at a time, and a clock. It allows ``IN_FLIGHT``
unconfirmed messages. A ``Message`` has an exchange, routing key, body and trace data (``Trail``). ``rabbit.take()``
returns the next message as (routing key, properties, JSON body), and ``PATIENCE`` is a timeout in seconds.
"""

from __future__ import annotations

import asyncio
import logging
import socket
from contextlib import closing, suppress
from urllib.parse import urlsplit

import pytest
from aion import Client, Kanban
from aion.sender import Message, Sender, Trail
from aion.unconfirmed import IN_FLIGHT
from conftest import PATIENCE, Rabbit

BASIC_ACK = bytes([0, 60, 0, 80])  # the class and method that follow the 7 bytes of a frame's header


def test_concurrent_sends_keep_the_confirm_window_full_and_stay_in_order(rabbit: Rabbit) -> None:
    count, lengths = 4 * IN_FLIGHT, []

    async def main() -> None:
        sender = Sender(rabbit.url, "test", False, lambda: 0)

        async def send(number: int) -> None:
            message = Message("after.a", "default.1", str(number).encode(), Trail(id=str(number)))
            message.confirmed.add_done_callback(lambda _: lengths.append(len(sender._unconfirmed)))
            await (await sender.send(message)).confirmed

        sending = [asyncio.create_task(send(number)) for number in range(count)]
        await asyncio.sleep(0)  # all sends are waiting now
        sender.start()
        await asyncio.gather(*sending)
        await sender.close(PATIENCE)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
    # lengths has the number of unconfirmed messages at each confirm. It may fall only near the end.
    assert set(lengths[: count - 2 * IN_FLIGHT]) == {IN_FLIGHT}
    assert [message[2] for message in (rabbit.take() for _ in range(count)) if message] == list(range(count))


@pytest.mark.parametrize(("size", "together"), [(10, 50), (20_000, 1)])
def test_small_concurrent_sends_share_one_socket_write(rabbit: Rabbit, monkeypatch: pytest.MonkeyPatch, size: int, together: int) -> None:
    # writes has the number of messages in each socket write. All 50 small ones share the first, but a large one goes alone.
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


def test_send_cancelled_at_its_turn_does_not_block_others(rabbit: Rabbit) -> None:
    async def main() -> None:
        sender = Sender(rabbit.url, "test", True, lambda: 0)  # strict: one after the other
        first, second, third = (Message("after.a", "default.1", body, Trail()) for body in (b"1", b"2", b"3"))
        await sender.send(first)
        cancelled, last = asyncio.create_task(sender.send(second)), asyncio.create_task(sender.send(third))
        await asyncio.sleep(0)  # both sends are waiting now
        first.confirmed.add_done_callback(lambda _: cancelled.cancel())
        sender.start()
        # This would time out if the cancelled send kept its turn.
        await (await last).confirmed
        await sender.close(PATIENCE)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))


def test_in_a_cluster_a_message_whose_confirm_never_comes_is_sent_again(rabbit: Rabbit, caplog: pytest.LogCaptureFixture) -> None:
    server, dropped = urlsplit(rabbit.url), asyncio.Event()

    async def copy(source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
        with suppress(OSError), closing(sink):
            while data := await source.read(65536):
                if data[7:11] == BASIC_ACK and not dropped.is_set():
                    dropped.set()
                else:
                    sink.write(data)

    async def drop_first_confirm(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        from_server, to_server = await asyncio.open_connection(server.hostname, server.port or 5672)
        await asyncio.gather(copy(reader, to_server), copy(from_server, writer))

    async def main() -> None:
        async with await asyncio.start_server(drop_first_confirm, "127.0.0.1") as proxy:
            url = server._replace(netloc=f"{server.netloc.rpartition('@')[0]}@127.0.0.1:{proxy.sockets[0].getsockname()[1]}").geturl()
            sender = Sender(url, "test", False, lambda: 0, cluster=True)
            sender.start()
            await (await sender.send(Message("after.a", "default.1", b"1", Trail(id="a")))).confirmed
            await sender.close(PATIENCE)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
    assert [message[1].message_id for message in (rabbit.take(), rabbit.take()) if message] == ["a", "a"]
    assert "has not confirmed a kanban within 8 s" in caplog.text


def test_in_a_cluster_lasting_nacks_lead_to_a_new_channel(rabbit: Rabbit, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    # A queue of length 0 makes RabbitMQ nack every message, until the test deletes the queue.
    rabbit.channel.queue_declare("full", durable=True, arguments={"x-max-length": 0, "x-overflow": "reject-publish"})
    rabbit.channel.queue_bind("full", "after.a", "#")

    async def main() -> None:
        replaced = asyncio.Event()

        def notice(record: logging.LogRecord) -> bool:
            if "keeps rejecting a kanban" in record.getMessage():
                replaced.set()
            return True

        monkeypatch.setattr(caplog.handler, "filters", [notice])
        sender = Sender(rabbit.url, "test", False, lambda: 0, cluster=True)
        sender.start()
        message = await sender.send(Message("after.a", "default.1", b"1", Trail(id="a")))
        await replaced.wait()
        rabbit.channel.queue_delete("full")
        await message.confirmed
        await sender.close(PATIENCE)

    asyncio.run(asyncio.wait_for(main(), PATIENCE))
    assert caplog.text.count("keeps rejecting a kanban") == 1
