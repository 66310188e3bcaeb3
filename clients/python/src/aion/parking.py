"""Moves failed kanban to the dead-letter queue."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable

from aion.codec import Refused
from aion.dead import DeadMessage
from aion.environment import Environment
from aion.incoming import Delivery
from aion.sender import Message, NotConfirmed, Sender
from aion.wire import Pauses

log = logging.getLogger("aion")


class Parking:
    """Publishes dead letters on a separate, lazily opened connection, so that a full dead-letter queue can't block regular outputs."""

    def __init__(self, environment: Environment, now: Callable[[], int], stopping: asyncio.Event) -> None:
        self._environment = environment
        self._now = now
        self._stopping = stopping
        self._sender: Sender | None = None

    async def park(self, delivery: Delivery, reason: str) -> bool:
        """Dead-letters the kanban, and retries until RabbitMQ confirms.

        Returns False if the client stops first. RabbitMQ then redelivers the kanban.
        """
        dead_message = DeadMessage(self._environment, self._now(), delivery.properties, delivery.body, delivery.trail.id, reason)
        dead_message.cause = delivery.dead_cause
        backoff = Pauses()
        while True:
            try:
                message = await self._get_sender().send(Message("dead", self._environment.queue, dead_message.body, None, dead_message.properties()))
                await message.confirmed
                return True
            except NotConfirmed:
                return False
            except Refused as refusal:
                try:
                    # The message may be too large. Retry at once if its body can move to a file, or large headers can be dropped.
                    if dead_message.shrink(str(refusal)):
                        continue
                    failure = str(refusal)
                except OSError as error:
                    failure = str(error)
                log.warning("can't dead-letter %s yet, so it stays in %s: %s", delivery.trail.id, self._environment.queue, failure)
                try:
                    async with asyncio.timeout(backoff.next()):
                        await self._stopping.wait()
                    return False
                except TimeoutError:
                    pass

    async def close(self) -> None:
        """Closes the connection without waiting. Unconfirmed kanban are redelivered."""
        if self._sender is not None:
            await self._sender.close(0)

    def _get_sender(self) -> Sender:
        if self._sender is None:
            self._sender = Sender(self._environment.url, f"{self._environment.instance} dead", True, self._now, self._environment.cluster)
            self._sender.start()
        return self._sender
