"""Publishes messages in order until each is confirmed, whatever happens to RabbitMQ meanwhile."""

from __future__ import annotations

import asyncio
import logging
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from pika import BasicProperties

from aion import ids
from aion.codec import Refused
from aion.headers import Long
from aion.unconfirmed import IN_FLIGHT, LONGEST_PAUSE, UnconfirmedMessages
from aion.wire import CLOSE_LIMIT, Channel, Lost, Wire

log = logging.getLogger("aion")
TRANSIENT, PERSISTENT = 1, 2
JSON = "application/json"
CONFIRM_LIMIT = 8  # seconds. When a node of a cluster dies, RabbitMQ may never confirm a message


class NotConfirmed(Exception):
    """The client was closed before RabbitMQ had taken it over: it may have arrived or not."""


class Trail(NamedTuple):
    """Where a kanban comes from: what properties and headers say."""

    id: str = ""
    """Its id; empty for what is no kanban (receipts, progress)."""
    flow: str = ""
    parents: tuple[str, ...] = ()
    service: str = ""
    """The microservice that sent it, ``number`` its instance."""
    number: int = 0
    entered: int = 0
    """When the handler that made it began, and ``left`` when it ended: microseconds since the epoch."""
    left: int = 0
    traceparent: str = ""
    content_type: str = JSON
    sent: int = 0
    """Of a received one: when it was sent, or else when it came, in microseconds since the epoch."""
    timer: str = ""
    """Of a received one: the name of the timer whose call it is."""
    without_id: bool = False
    """A received one came without an id, so ``id`` differs at each delivery."""
    delivered_in: str = ""
    """The queue that had already delivered a received one before AION moved it."""
    resent: str = ""
    """Differs each time that a person resends a received one from ``dead``."""

    @property
    def time(self) -> int:
        """Its own time, in milliseconds since the epoch."""
        began = ids.time_of(self.flow)
        return self.sent // 1000 if began is None else began


@dataclass(slots=True, eq=False)
class Message:
    """One message, and what becomes of it."""

    exchange: str
    key: str
    body: bytes
    trail: Trail | None
    """None where ``properties`` are as they came."""
    properties: BasicProperties | None = None
    confirmed: asyncio.Future[None] = field(default_factory=lambda: asyncio.get_running_loop().create_future())
    """Done when RabbitMQ has taken it over; Refused when it never will, NotConfirmed when the sender closes before."""
    transient: bool = False
    sent: int = 0
    """When it was last written, in microseconds since the epoch; 0 before that."""
    optional: bool = False
    """Whether to give up if no queue is bound. ``confirmed`` then completes with ``returned`` set."""
    returned: bool = False


def properties_of(trail: Trail, sent: int, transient: bool = False) -> BasicProperties:
    """Properties and headers with this trail. ``sent``: microseconds since the epoch."""
    headers: dict[str, object] = {"aion-number": trail.number, "aion-sent": Long(sent)}
    if trail.parents:
        headers["aion-parent"] = ",".join(trail.parents)
    if trail.entered:
        headers |= {"aion-entered": Long(trail.entered), "aion-left": Long(trail.left)}
    if trail.traceparent:
        headers["traceparent"] = trail.traceparent
    return BasicProperties(content_type=trail.content_type, delivery_mode=TRANSIENT if transient else PERSISTENT,
                           message_id=trail.id or None, correlation_id=trail.flow or None, app_id=trail.service, headers=headers)


class Sender:
    """Sends on a connection of its own. ``send`` waits while too many are unconfirmed."""

    def __init__(self, url: str, name: str, strict: bool, now: Callable[[], int], cluster: bool = False) -> None:
        self._unconfirmed: UnconfirmedMessages[Message] = UnconfirmedMessages(1 if strict else IN_FLIGHT)
        self._now = now
        self._wire = Wire(url, name, self, cluster)
        self._cluster = cluster
        self._replaced_channel = False  # because of nacks, since the sender was last at full speed
        self._task: asyncio.Task[None] | None = None
        self._channel: Channel | None = None
        self._timer: asyncio.Handle | None = None
        self._waiting: OrderedDict[asyncio.Future[None], Message] = OrderedDict()
        self._closing = False
        self._empty = asyncio.Event()

    def start(self) -> None:
        """Begins to connect; a broker that is not there is waited for."""
        self._task = asyncio.get_running_loop().create_task(self._wire.run())

    async def send(self, message: Message) -> Message:
        """Puts it behind all others; waits while too many are unconfirmed. Its ``confirmed`` says the rest."""
        if self._closing or self._unconfirmed.has_room and not self._waiting:
            self._add(message)
            return message
        turn: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting[turn] = message
        try:
            await turn
        finally:
            self._waiting.pop(turn, None)
        return message

    def cork(self) -> None:
        """What is sent in this turn of the event loop reaches RabbitMQ at once, and so shares a sync of its disk."""
        self._timer = self._timer or asyncio.get_running_loop().call_soon(self._uncork)

    def offer(self, message: Message) -> bool:
        """The same for what may be left out: only if it can go at once."""
        idle = self._channel is not None and self._unconfirmed.has_room and self._unconfirmed.full_speed and not self._waiting
        if idle:
            self._add(message)
        return idle

    async def close(self, limit: float) -> None:
        """Waits until all is confirmed, ``limit`` seconds at most, and closes."""
        self._closing = True
        self._empty.clear()
        if len(self._unconfirmed):
            await asyncio.wait((asyncio.ensure_future(self._empty.wait()),), timeout=limit)
        if self._task is not None:
            self._task.cancel()
            await asyncio.wait((self._task,), timeout=CLOSE_LIMIT)
        await self._wire.close()
        for message in self._unconfirmed.abandon():
            if not message.confirmed.done():
                message.confirmed.set_exception(NotConfirmed("the client was closed before RabbitMQ had confirmed it"))
                message.confirmed.exception()  # whoever waits for it hears of it; for the others it is no news
        for turn in self._waiting:
            turn.cancel()

    def _add(self, message: Message) -> None:
        if self._closing:
            raise NotConfirmed("the client is closed: nothing can be sent any more")
        self._unconfirmed.add(message)
        self._pump()

    async def opened(self, channel: Channel) -> None:
        """Of Wire's User."""
        await channel.confirm(self._answered, self._returned)
        self._channel = channel
        if self._cluster:
            self._watch_confirms(channel, 0, 0)
        self._pump()

    def _watch_confirms(self, channel: Channel, watched: int, seconds: int) -> None:
        """Runs every second while the channel lasts. ``watched`` has been the oldest unanswered sequence number for ``seconds``."""
        if channel is not self._channel:
            return
        oldest = 0 if self._wire.blocked else self._unconfirmed.oldest_sequence()
        seconds = seconds + 1 if oldest and oldest == watched else 0
        if seconds >= CONFIRM_LIMIT:
            self._wire.reconnect(f"RabbitMQ has not confirmed a kanban within {CONFIRM_LIMIT} s")
        else:
            asyncio.get_running_loop().call_later(1, self._watch_confirms, channel, oldest, seconds)

    def lost(self, channel: Channel) -> None:
        """Of Wire's User."""
        self._channel = None
        if not channel.refusal:
            self._unconfirmed.lost()
            return
        self._wire.proven()  # nothing is wrong with RabbitMQ itself: it needs no longer pause
        message = self._unconfirmed.lost_over_one()
        if message is not None:
            if not message.confirmed.done():
                message.confirmed.set_exception(Refused(channel.refusal))
                message.confirmed.exception()  # whoever waits for it hears of it; for the others it is no news
            self._go_on()

    def _pump(self) -> None:
        """Sends whatever may be sent now."""
        while self._channel is not None and self._timer is None:
            entry = self._unconfirmed.next()
            if entry is None:
                return
            if self._unconfirmed.pause:
                self._timer = asyncio.get_running_loop().call_later(self._unconfirmed.pause, self._after_pause)
                return
            message = entry.what
            message.sent = self._now()
            properties = message.properties or properties_of(message.trail or Trail(), message.sent, message.transient)
            try:
                sequence = self._channel.publish(message.exchange, message.key, properties, message.body)
            except Lost:
                return  # told by lost(), too
            self._unconfirmed.sent(entry, sequence)

    def _uncork(self) -> None:
        self._timer = None
        if self._channel is not None:
            with self._channel.corked():
                self._pump()

    def _after_pause(self) -> None:
        # After a leader election, RabbitMQ 3.10 may nack everything on a channel, although no queue is full.
        if self._cluster and self._channel and self._unconfirmed.pause == LONGEST_PAUSE and not self._replaced_channel:
            self._replaced_channel, self._channel = True, None
            self._wire.reconnect("RabbitMQ keeps rejecting a kanban")
        self._unconfirmed.paused()
        self._uncork()

    def _answered(self, sequence: int, multiple: bool, confirmed: bool) -> None:
        fast = self._unconfirmed.full_speed
        done = self._unconfirmed.answered(sequence, multiple, confirmed)
        self._wire.proven()
        if fast and not self._unconfirmed.full_speed:
            log.warning("a queue is full or not bound yet; sending slowly until RabbitMQ accepts kanban again")
        elif not fast and self._unconfirmed.full_speed:
            self._replaced_channel = False
            log.info("sending at full speed again")
        for message in done:
            if not message.confirmed.done():  # cancelled by whoever waited for it
                message.confirmed.set_result(None)
        self._go_on()

    def _go_on(self) -> None:
        """A message is no longer unconfirmed."""
        while self._waiting and self._unconfirmed.has_room:
            turn, message = self._waiting.popitem(last=False)
            if not turn.done():
                # Here and not by whoever waits: that may be cancelled, or come after one that has not waited.
                self._unconfirmed.add(message)
                self.cork()
                turn.set_result(None)
        if not len(self._unconfirmed):
            self._empty.set()
        self._pump()

    def _returned(self, method: Any, properties: BasicProperties) -> None:
        for entry in self._unconfirmed.in_flight():
            message = entry.what
            id = message.properties.message_id if message.properties else (message.trail or Trail()).id or None
            if (message.exchange, message.key, id) == (method.exchange, method.routing_key, properties.message_id):
                message.returned = True
                if not message.optional:
                    self._unconfirmed.returned(entry)
                return
