"""A microservice's side of AION."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Mapping
from typing import Self

from aion import ids, log
from aion.cache import AsyncCache, Cache
from aion.environment import Environment
from aion.kanban import Kanban
from aion.outage import report_outage
from aion.outputs import OutputSender
from aion.payloads import Given
from aion.receiver import Overtaken, Receiver, Sink
from aion.sender import Sender, Trail
from aion.signals import stop_by_signals
from aion.static import AsyncStaticKanban, StaticKanban
from aion.store import Store
from aion.wire import CLOSE_LIMIT
from aion.work import Handler, Output, output_of


def micros() -> int:
    """Now, in microseconds since the epoch."""
    return time.time_ns() // 1000


class Client:
    """Receives the kanban of this instance and sends; one connection for each, made again when they are lost.

    ``async with Client() as client: await client.receive(handler)``
    """

    def __init__(self, here: Environment | None = None) -> None:
        """Raises ValueError that names an environment variable that is missing or wrong."""
        self.here = here or Environment.current()
        """What AION told this instance."""
        self.static = AsyncStaticKanban(StaticKanban(self.here.kanban_url))
        """Static kanban: values kept under a topic."""
        cache = Cache(self.here)
        self.cache = AsyncCache(cache)
        """Values for a while, seen by all microservices of the device."""
        self._store = Store(self.here, cache, micros)
        self._sender = Sender(self.here.url, f"{self.here.instance} send", self.here.strict, micros, self.here.cluster)
        self._outputs = OutputSender(self.here, self._sender, micros)
        self._receiver: Receiver | None = None
        self._overtaken: Overtaken | None = None  # only AION's ready-mades set it
        self._sink: Sink | None = None  # likewise

    async def __aenter__(self) -> Self:
        self._outputs.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        self.stop()
        await self._outputs.close(CLOSE_LIMIT)
        self.cache.close()

    async def receive(self, handler: Handler, *, idle: float | None = None, at_once: int = 1) -> None:
        """Calls the handler for each kanban of this instance's queue, one at a time, in order; once for each client.

        Returns after ``stop()`` (or SIGTERM or Ctrl-C in ``run``), or when the queue has been empty for ``idle`` seconds: for a
        microservice that is started when kanban wait and ends by itself.

        With ``at_once`` above 1, an ``async`` handler is called for the next kanban while it still waits for earlier ones, up to
        that number. The calls begin in order. A kanban that was delivered before is acknowledged before the next call begins.
        """
        if self._receiver is not None:
            raise RuntimeError("this client is already receiving; a queue can have only one handler")
        self.here._create_data_path()
        self._receiver = Receiver(self.here, self._outputs, self._store, handler, micros, at_once, self._overtaken, self._sink)
        await self._receiver.run(idle)

    def make_way(self) -> None:
        """Lets the next call begin although this kanban was redelivered. A kill then no longer counts against this kanban.

        For an ``async`` handler with ``at_once`` that may wait long.
        """
        if self._receiver is not None:
            self._receiver.make_way()

    def stop(self) -> None:
        """``receive`` returns as soon as the handler has: at most 10 s."""
        if self._receiver is not None:
            self._receiver.stop()

    def first_kanban(self) -> Kanban:
        """The first kanban of a microservice that begins by itself: start time, data path and number set."""
        return self.here.first_kanban(micros())

    async def send(self, kanban: Kanban, *, payloads: Mapping[str, Given] | None = None, id: str = "") -> str:
        """Sends a kanban that begins a flow; returns its id when RabbitMQ has taken it over. ``payloads`` as of ``Work.finish``.

        Waits while RabbitMQ is slow or away. Raises Refused where the kanban breaks a limit, CacheError or OSError where a
        payload can't be written, NotConfirmed where the client is closed before.

        ``id`` is for a source that may send the same kanban again after a crash: receivers know a repeat by it. It should be a
        UUIDv7, which tells when the flow began.
        """
        if payloads:
            return await self._begin(await asyncio.to_thread(self._written, kanban, payloads), id)
        return await self._begin(output_of(kanban, self.here), id)

    async def report_outage(self, reason: str) -> None:
        """Says why this instance waits for its counterpart, such as a machine. Repeat it every 5 s; an empty reason ends the outage.

        ``aionctl explain`` and the web page show its first 200 characters. It is dropped while RabbitMQ is slow or away.
        """
        report_outage(self.here, self._sender, reason)

    def _written(self, kanban: Kanban, payloads: Mapping[str, Given] | None) -> Output:
        """What is sent of it, its payloads written; on any thread."""
        output = output_of(kanban, self.here, payloads)
        return self._store.write((output,))[0] if output.payloads else output

    async def _begin(self, output: Output, id: str = "") -> str:
        id = id or ids.first_id(micros())
        trail = Trail(id=id, flow=id, service=self.here.service, number=self.here.number)
        await (await self._outputs.send(output.key, output.body, trail)).confirmed
        return id


def run(handler: Handler, *, idle: float | None = None) -> None:
    """A whole microservice: log lines to standard output, ``Client.receive``, and a proper end by SIGTERM or Ctrl-C."""
    here = Environment.current()
    log.to_standard_output(here.service, here.number)

    async def main() -> None:
        client, loop = Client(here), asyncio.get_running_loop()
        with stop_by_signals(lambda: loop.call_soon_threadsafe(client.stop)):
            async with client:
                await client.receive(handler, idle=idle)

    asyncio.run(main())
