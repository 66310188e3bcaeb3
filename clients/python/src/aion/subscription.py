"""The consumer of an instance's queue: its channel, its prefetch and its acknowledgements."""

from __future__ import annotations

import asyncio
import contextlib
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

from pika import BasicProperties

from aion import reading_batch
from aion.environment import Environment
from aion.freeing import Freeing
from aion.outputs import PREFETCH as IN_MEMORY_PREFETCH
from aion.payloads import PayloadReference
from aion.window import Acks, Tag
from aion.wire import Channel, Lost

PREFETCH = 64  # enough to hide the round trip to RabbitMQ; more would only add redeliveries after a lost connection


class Received(NamedTuple):
    """One received kanban. ``tag`` identifies the RabbitMQ message that carried it, and ``batched`` tells whether that was a batch."""

    tag: Tag
    properties: BasicProperties
    body: bytes
    redelivered: bool
    batched: bool
    suspect: bool
    """Whether this kanban may have crashed an earlier process, because that process may have begun to handle it."""


class Subscription:
    """Consumes the queue, and passes each kanban to ``on_message``.

    When the caller is done with a kanban, it settles the kanban by passing its tag to ``acknowledge``.

    A message holds one kanban or a compressed batch of them. It is acknowledged when all its kanban are settled. RabbitMQ's prefetch counts
    only messages, so this class applies the same limit to unsettled kanban, and keeps further messages packed.

    The full prefetch applies from the start. With a smaller one, the consumer would hold only some of the redelivered kanban, and another
    restart would reorder them.
    """

    def __init__(self, environment: Environment, concurrency: int, freeing: Freeing, on_message: Callable[[Received], None]) -> None:
        self.channel: Channel | None = None
        self._queue = environment.queue
        # The prefetch follows the first case that applies: the number of concurrent handler calls, the larger prefetch for in-memory
        # kanban, 1 if several processes share the queue (`multiple`), or the default.
        self._prefetch = concurrency if concurrency > 1 else IN_MEMORY_PREFETCH if environment.in_memory else 1 if environment.multiple else PREFETCH
        self._freeing = freeing
        self._on_message = on_message
        self._acks = Acks()
        self._is_consuming = False
        self._defers_acks = False  # whether a `together` block is deferring acknowledgements
        self._waiting_messages: deque[tuple[Any, BasicProperties, bytes]] = deque()
        # By delivery tag: the ids in each unpacked batch, and how many of its kanban are unsettled.
        self._batch_ids: dict[int, list[str]] = {}
        self._unsettled_counts: dict[int, int] = {}
        # The numbers of kanban passed to `on_message` and settled on this channel.
        self._passed_count = self._settled_count = 0

    @property
    def reading(self) -> bool:
        """Whether the queue is currently being consumed."""
        return self.channel is not None and self._is_consuming

    async def open(self, channel: Channel) -> None:
        """Starts consuming on the channel. Raises Lost if the channel fails."""
        self._acks, self._is_consuming = Acks(), False
        self._waiting_messages, self._batch_ids, self._unsettled_counts, self._passed_count, self._settled_count = deque(), {}, {}, 0, 0
        self.channel = channel
        await channel.consume(self._queue, self._prefetch, self._on_delivery, reading_batch.CONSUMER_TAG)
        self._is_consuming = True

    def in_open_batches(self) -> list[str]:
        """Returns the ids of all kanban whose batch is unpacked but not acknowledged."""
        return [id for ids in self._batch_ids.values() for id in ids]

    def _on_delivery(self, deliver: Any, properties: BasicProperties, body: bytes) -> None:
        self._waiting_messages.append((deliver, properties, body))
        self._dispatch()

    def _dispatch(self) -> None:
        while self._waiting_messages and self.channel and self._passed_count - self._settled_count < self._prefetch:
            deliver, properties, body = self._waiting_messages.popleft()
            tag, kanban = Tag(self.channel.number, deliver.delivery_tag), reading_batch.members(properties, body)
            if batched := len(kanban) > 1:
                self._batch_ids[tag.number] = [str(member_properties.message_id) for member_properties, _ in kanban]
                self._unsettled_counts[tag.number] = len(kanban)
            # An earlier process can have unpacked only `_prefetch` kanban plus one batch, so kanban in later batches can't have crashed it.
            suspect = deliver.redelivered and (not batched or self._passed_count < self._prefetch + reading_batch.MOST)
            self._passed_count += len(kanban)
            for member_properties, content in kanban:
                self._on_message(Received(tag, member_properties, content, deliver.redelivered, batched, suspect))

    @contextlib.contextmanager
    def together(self) -> Iterator[None]:
        """Combines the acknowledgements made in the block, because each costs RabbitMQ a disk write. The block must not await."""
        self._defers_acks = True
        try:
            yield
        finally:
            self._defers_acks = False
            self.acknowledge([])

    def acknowledge(self, tags: list[Tag], freed: Sequence[PayloadReference] = ()) -> None:
        """Settles one kanban per tag, acknowledges the completed messages, and deletes the payloads in ``freed``.

        Ignores the tags of earlier channels.
        """
        channel = self.channel
        if channel is None:
            return
        delivery_tags = [tag.number for tag in tags if tag.channel == channel.number]
        for delivery_tag in delivery_tags:
            self._settled_count += 1
            if remaining := self._unsettled_counts.pop(delivery_tag, 1) - 1:
                self._unsettled_counts[delivery_tag] = remaining
            else:
                self._batch_ids.pop(delivery_tag, None)
                self._acks.settle(delivery_tag)
        if self._defers_acks and not freed:
            return
        if self._waiting_messages:
            asyncio.get_running_loop().call_soon(self._dispatch)
        try:
            for delivery_tag, multiple in self._acks.take():
                channel.ack(delivery_tag, multiple)
        except Lost:
            return  # the kanban will be redelivered, perhaps to another process, so keep their payloads
        if delivery_tags and freed:
            self._freeing.free(freed)
