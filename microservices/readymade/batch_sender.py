"""Combines readings that are due together into one RabbitMQ message, a batch.

RabbitMQ returns a batch as unroutable if AION's service broker has set up no route for batches. The readings are then sent as single
kanban.
"""

import asyncio
import gzip
import os
import time
from collections.abc import Iterator, Sequence

import aion
from aion import reading_batch
from aion.client import micros
from aion.environment import escape
from aion.outputs import FULL_BYTES
from aion.sender import Message, Trail
from aion.work import Output, output_of

BATCH_PAUSE_SECONDS = 5.0  # time without batching after RabbitMQ has returned a batch
# One kanban in a batch: a line with its headers, and a line with its body.
MEMBER_FORMAT = b'{"key":"%b","id":"%b","flow":"%b","sent":%d}\n%b\n'


class BatchSender:
    """Starts the flows of readings, which all have the default connection key. Runs on the client's event loop."""

    def __init__(self, client: aion.Client) -> None:
        self._client = client
        self._exchange = os.environ.get("AION_BATCH_EXCHANGE", "")
        self._resume_batching_at = 0.0

    async def send(self, flows: Sequence[tuple[aion.Kanban, str]]) -> dict[str, BaseException]:
        """Sends pairs of kanban and id, and waits for RabbitMQ's answers. Returns the error for each kanban that failed, by its given id.

        A kanban in a batch gets a new id, which keeps only the timestamp of the given id.
        """
        failures: dict[str, BaseException] = {}
        outputs = {}
        for kanban, id in flows:
            try:
                outputs[id] = output_of(kanban, self._client.here)
            except aion.Refused as refusal:
                failures[id] = refusal
        should_batch = self._exchange and time.monotonic() >= self._resume_batching_at
        # Send one portion at a time, so that later readings can't overtake a batch that RabbitMQ returns.
        for portion in _portions(outputs) if should_batch else [outputs]:
            outputs_by_sent_id = portion
            if should_batch and len(portion) > 1:
                outputs_by_sent_id = {reading_batch.member_id(id, next(iter(portion)), ordinal): portion[id] for ordinal, id in enumerate(portion)}
                if await self._send_batch(outputs_by_sent_id):
                    continue
                # Fall back to single kanban with the batch's ids. Some queues may have accepted the batch, and equal ids reveal the
                # duplicates.
                self._resume_batching_at = time.monotonic() + BATCH_PAUSE_SECONDS
            outcomes = await asyncio.gather(*(self._client._begin(output, id) for id, output in outputs_by_sent_id.items()), return_exceptions=True)
            failures |= {id: outcome for id, outcome in zip(portion, outcomes, strict=True) if isinstance(outcome, BaseException)}
        return failures

    async def _send_batch(self, outputs: dict[str, Output]) -> bool:
        """Publishes the outputs as one message. Returns False if RabbitMQ refuses or returns it."""
        here, now = self._client.here, micros()
        lines = b"".join(MEMBER_FORMAT % (output.key.encode(), id.encode(), id.encode(), now, output.body) for id, output in outputs.items())
        # The id tells the sender which batch RabbitMQ has returned.
        trail = Trail(id=next(iter(outputs)), service=here.service, number=here.number, content_type=reading_batch.CONTENT_TYPE)
        message = Message(self._exchange, f"{escape(here.service)}.{here.number}", gzip.compress(lines, compresslevel=3), trail, optional=True)
        try:
            await (await self._client._sender.send(message)).confirmed
        except aion.Refused:
            return False
        return not message.returned


def _portions(outputs: dict[str, Output]) -> Iterator[dict[str, Output]]:
    """Splits the outputs into portions that each fit into one batch."""
    portion: dict[str, Output] = {}
    size = 0
    for id, output in outputs.items():
        size += len(output.body)
        # `reading_batch.MOST` is the maximum number of kanban in a batch.
        if len(portion) == reading_batch.MOST or size > FULL_BYTES:
            yield portion
            portion, size = {}, len(output.body)
        portion[id] = output
    yield portion
