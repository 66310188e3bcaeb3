"""Tests that a message that RabbitMQ rejects does not block later messages."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import aion
import pytest
from aion.dead import DeadMessage
from aion.unconfirmed import UnconfirmedMessages
from conftest import Rabbit
from pika import BasicProperties
from test_receive import run

LARGEST = int(os.environ.get("AION_TEST_RABBITMQ_LARGEST", "0"))
"""The most bytes that this RabbitMQ takes in a message, where that is less than the client's own limit of 1 MiB."""


def drain(rabbit: Rabbit, queue: str) -> list[tuple[str, Any, Any]]:
    """Drains a queue, and returns each message as (routing key, properties, JSON body)."""
    return list(iter(lambda: rabbit.take(queue, within=0.5), None))


@pytest.mark.skipif(not LARGEST, reason="left out: AION_TEST_RABBITMQ_LARGEST is not set")
def test_output_rejected_by_rabbitmq_is_dead_lettered_and_the_others_continue(rabbit: Rabbit, tmp_path: Path) -> None:
    for number in range(40):
        rabbit.put({"metadata": {"n": number}}, f"m{number}")

    def handler(work: aion.Work) -> None:
        number = work.kanban.metadata["n"]
        work.finish({"n": number, "text": "x" * LARGEST if number in (20, 21) else ""})

    run(rabbit, tmp_path, handler)
    # Outputs may be duplicated: messages in flight when RabbitMQ closed the channel are sent again.
    assert {message[2]["metadata"]["n"] for message in drain(rabbit, "out")} == {*range(20), *range(22, 40)}
    dead = {message[1].message_id: message[1].headers["aion-dead-reason"] for message in drain(rabbit, "dead")}
    assert dead.keys() == {"m20", "m21"}
    assert all("its output was refused: RabbitMQ rejects it (PRECONDITION_FAILED - message size" in reason for reason in dead.values())
    assert rabbit.waiting() == []


def test_rejected_message_is_identified_by_resending_one_at_a_time() -> None:
    # RabbitMQ closes the channel without naming the rejected message, here "b". lost_over_one records such a close,
    # and returns the message if only one was in flight.
    unconfirmed: UnconfirmedMessages[str] = UnconfirmedMessages()
    for name in "abc":
        # The second argument is a sequence number.
        unconfirmed.sent(unconfirmed.add(name), ord(name))
    assert unconfirmed.lost_over_one() is None
    found = []
    for sequence in range(1, 4):
        entry = unconfirmed.next()
        assert entry is not None and not unconfirmed.pause
        unconfirmed.sent(entry, sequence)
        assert unconfirmed.next() is None, "no other message may be resent while one is in flight"
        if entry.what == "b":
            found.append(unconfirmed.lost_over_one())
        else:
            # A confirm (not a nack) for this message alone.
            assert unconfirmed.answered(sequence, False, True) == [entry.what]
    assert found == ["b"] and not len(unconfirmed)


def test_oversized_dead_letter_body_is_saved_to_a_file(tmp_path: Path) -> None:
    here = aion.Environment(url="amqp://x", service="a", home=tmp_path)
    # The arguments after the environment are the time, properties, body, id and dead-letter reason.
    dead = DeadMessage(here, 5, BasicProperties(content_type="text/plain", message_id="m"), b"much", "m", "no lens")
    assert dead.shrink("message size 4 is larger than configured max size 3")
    (file,) = (tmp_path / "Data/a_1/dead").iterdir()
    assert file.read_bytes() == b"much"
    assert json.loads(dead.body)["fileList"] == [str(file)] and dead.properties().content_type == "application/json"
    headers: Any = dead.properties().headers
    assert headers["aion-dead-reason"] == f"no lens; RabbitMQ does not accept its body of 4 bytes, which was saved in the file {file}"
    # A second call succeeds by dropping large headers. A third has nothing left to remove.
    assert dead.shrink("whatever") and not dead.shrink("whatever")
