"""Sends finished kanban, each by the way of its connection key."""

from __future__ import annotations

import asyncio
import contextlib
import gzip
import json
import logging
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from aion.codec import Refused
from aion.environment import Environment, escape
from aion.in_memory import InMemoryKeys
from aion.sender import Message, NotConfirmed, Sender, Trail

BATCH = "application/vnd.aion.batch+ndjson"
FULL_KANBAN = 100  # the log then costs RabbitMQ a hundredth of a message for each kanban
FULL_BYTES = 256 << 10
GATHER = 0.1  # seconds: in memory, the longest wait of a batch for more kanban
SOURCE_GATHER = 0.5  # the same while no acknowledgement and no cycle waits for it. It spares a flash disk two thirds of the bytes
PACKED_BYTES = range(1 << 10, 1 << 20)  # such a batch goes in gzip if it has this size
PREFETCH = 256  # in memory, a received kanban is acknowledged with its batch: two batches and some more

log = logging.getLogger("aion")


class Sent(NamedTuple):
    """A kanban that is on its way."""

    confirmed: asyncio.Future[None]
    """Done when its queues have it."""
    logged: asyncio.Future[None]
    """Done when the log has it."""


class OutputSender:
    """A kanban in memory is transient, and goes to ``route.<service>``, behind the log's binding. Its copy follows in a batch."""

    def __init__(self, here: Environment, sender: Sender, now: Callable[[], int]) -> None:
        self.sender = sender
        self._exchange = here.exchange
        self._route = f"route.{escape(here.service)}"
        self._in_memory = InMemoryKeys(here)
        self._batches = LogBatches(here, now) if self._in_memory.any else None

    def start(self) -> None:
        """Begins to connect."""
        self.sender.start()
        if self._batches:
            self._batches.sender.start()

    async def send(self, key: str, body: bytes, trail: Trail, hurry: bool = False) -> Sent:
        """Waits while RabbitMQ is slow. With ``hurry``, its batch waits for no further kanban."""
        if self._batches is None or not self._in_memory.covers(key):
            if not trail.parents:  # after a handler's output, the next handler may keep the event loop for long
                self.sender.cork()
            message = await self.sender.send(Message(self._exchange, key, body, trail))
            return Sent(message.confirmed, message.confirmed)
        await self._batches.room()
        message = await self.sender.send(Message(self._route, key, body, trail, transient=True))
        return Sent(message.confirmed, self._batches.add(message, hurry))

    async def close(self, limit: float) -> None:
        """Waits until all is confirmed, ``limit`` seconds at most for each step, and closes."""
        await self.sender.close(limit)
        if self._batches:
            await self._batches.close(limit)


@dataclass(slots=True)
class Batch:
    """The kanban that go into the log together."""

    messages: list[Message] = field(default_factory=list)
    size: int = 0
    due: asyncio.Event = field(default_factory=asyncio.Event)
    taken: asyncio.Event = field(default_factory=asyncio.Event)
    logged: asyncio.Future[None] = field(default_factory=lambda: asyncio.get_running_loop().create_future())

    def holds(self, times: int) -> bool:
        """Whether it is full so many times."""
        return len(self.messages) >= times * FULL_KANBAN or self.size >= times * FULL_BYTES

    def answered(self, failure: BaseException | None) -> None:
        """Tells its kanban. One that RabbitMQ refuses would be refused again, so it counts as logged."""
        if failure:
            log.warning("the log may lack %d kanban that were sent: %s", len(self.messages), failure)
        if failure is None or isinstance(failure, Refused):
            self.logged.set_result(None)
        else:
            self.logged.set_exception(failure)
            self.logged.exception()  # a source does not wait for it


class LogBatches:
    """A batch goes when it is full, or ``GATHER`` after the batch before it. So a kanban after a pause is logged at once."""

    def __init__(self, here: Environment, now: Callable[[], int]) -> None:
        self.sender = Sender(here.url, f"{here.instance} log", False, now)
        self._here = here
        self._now = now
        self._open: Batch | None = None
        self._last = 0.0
        self._task: asyncio.Task[None] | None = None

    async def room(self) -> None:
        """Waits while twice a full batch has gathered, which means that the log takes nothing."""
        while self._open and self._open.holds(2):
            await self._open.taken.wait()

    def add(self, message: Message, hurry: bool) -> asyncio.Future[None]:
        """The result is done when RabbitMQ has confirmed its batch."""
        batch = self._open = self._open or Batch()
        batch.messages.append(message)
        batch.size += len(message.body)
        if hurry or batch.holds(1):
            batch.due.set()
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._send_all())
        return batch.logged

    async def close(self, limit: float) -> None:
        """Sends the rest, and waits for its confirm."""
        if self._open:
            self._open.due.set()
        if self._task:
            await asyncio.wait((self._task,), timeout=limit)
        await self.sender.close(limit)

    async def _send_all(self) -> None:
        while batch := self._open:
            # In steps, because the output of a handler may join the batch.
            for step in range(1, round(SOURCE_GATHER / GATHER) + 1):
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout_at(self._last + step * GATHER):
                        await batch.due.wait()
                if not self._can_wait(batch):
                    break
            self._open, self._last = None, asyncio.get_running_loop().time()
            batch.taken.set()
            await self._send(batch)

    def _can_wait(self, batch: Batch) -> bool:
        return not (batch.due.is_set() or self._here.has_cycle or any(message.trail and message.trail.parents for message in batch.messages))

    async def _send(self, batch: Batch) -> None:
        here = self._here
        body = b"".join(self._lines(message) for message in batch.messages)
        content_type = BATCH
        if self._can_wait(batch) and len(body) in PACKED_BYTES:
            body, content_type = gzip.compress(body, compresslevel=1), f"{BATCH}+gzip"
        trail = Trail(service=here.service, number=here.number, content_type=content_type)
        try:
            message = await self.sender.send(Message(here.exchange, f"kanban.batch.{here.number}", body, trail))
        except NotConfirmed as failure:
            batch.answered(failure)
        else:
            message.confirmed.add_done_callback(lambda confirmed: batch.answered(confirmed.exception()))

    def _lines(self, message: Message) -> bytes:
        trail = message.trail or Trail()
        line: dict[str, object] = {"key": message.key, "id": trail.id, "flow": trail.flow, "sent": message.sent or self._now()}
        if trail.parents:
            line |= {"parent": trail.parents[0], "entered": trail.entered, "left": trail.left}
        if trail.traceparent:
            line["traceparent"] = trail.traceparent
        return b"%s\n%s\n" % (json.dumps(line, separators=(",", ":")).encode(), message.body)
