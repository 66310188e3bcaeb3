"""Starts, runs and stops a built-in connector.

A connector links AION to a remote system, such as a PLC or a database. It delivers the kanban from its queue to that system, and starts a
flow (a new chain of kanban) for data that comes from there.
"""

import asyncio
import contextlib
import itertools
import logging
import signal
import sys
import threading
import time
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import Future

import aion
from aion.receiver import Sink

from readymade.batch_sender import BatchSender
from readymade.batches import Batch, Batches
from readymade.heartbeat import Heartbeat
from readymade.periodic_frames import FrameSkipper
from readymade.retry import LONGEST_PAUSE, Backoff

# Time to wait for the source threads. AION kills a process 10 s after SIGTERM, and the client needs up to 5 s to close.
SOURCE_STOP_LIMIT = 3.0
OUTAGE_REPEAT = 5  # time between repeated reports of an outage, as the live status expects

Handler = Callable[[aion.Work], Awaitable[None] | None]
Failures = Future[dict[str, BaseException]]
"""Completes when RabbitMQ has answered for several flows. Maps the id of each flow that was not sent to the cause."""

log = logging.getLogger("readymade")


class Service:
    """Wraps AION's asyncio client for thread-based programs.

    A connector passes kanban to its remote system in a `deliver` function, and starts flows from a `source` thread with `begin`.
    """

    def __init__(self) -> None:
        self.here = aion.Environment.current()
        self.stopping = threading.Event()
        """Set when the process is asked to stop."""
        self.heart = Heartbeat()
        self.outage: Callable[[], str] = Backoff.outage
        """Returns why the connector is waiting for its remote system. AION displays the text."""
        self.restarting = False
        """Whether `restart` has ended the run."""
        self._failed = False
        self._sink: Sink | None = None
        # The flows that `begin_together` has gathered, and the future that their callers share. `_gathering` guards both.
        self._gathered: list[tuple[aion.Kanban, str]] = []
        self._failures = Failures()
        self._frames = FrameSkipper(self.here)  # skips camera frames if the connector is too slow for them
        self._gathering = threading.Lock()
        self._complete = asyncio.Event()  # set to send the gathered flows early
        output = logging.StreamHandler(sys.stdout)
        output.setFormatter(aion.JsonLines(self.here.service, self.here.number))
        logging.basicConfig(level=logging.INFO, handlers=[output])

    def run(
        self, deliver: Callable[[aion.Work], None] | None = None, source: Callable[[], None] | None = None, longest_pause: float = LONGEST_PAUSE
    ) -> None:
        """Runs until SIGTERM or Ctrl-C.

        `deliver` sends one kanban to the remote system. It raises TryLater to be retried, after at most `longest_pause` seconds, or
        aion.GiveUp to send the kanban to the dead-letter queue.

        `source` runs on its own thread, starts flows, and returns when `stopping` is set.
        """
        backoff = Backoff("the delivery", self.stopping, longest_pause)

        def handle(work: aion.Work) -> None:
            start = time.monotonic()
            backoff.until_done(lambda: self.heart.watched(deliver or self._refuse)(work))
            self._frames.handled(work, start)

        self.run_at_once(handle, [source] if source else [], 1)

    def run_batches(self, deliver: Callable[[Batch], None], source: Callable[[], None] | None = None, size: int = 64, linger: float = 0) -> None:
        """Like `run`, but `deliver` receives up to `size` waiting kanban. See `Batch` for their outcomes, and `Batches` for `linger`."""
        batches = Batches(self.heart.watched(deliver), size, self.stopping, linger)
        self._sink = batches.submit
        # Prefetch two batches, so that the next one arrives while the current one is being delivered.
        self.run_at_once(self._frames.limited(batches.handle), [source] if source else [], 2 * size)

    def run_at_once(self, handle: Handler | None, sources: Sequence[Callable[[], None]], at_once: int) -> None:
        """Like `run`, but with a client handler that processes up to `at_once` kanban concurrently, and one thread per source."""
        asyncio.run(self._run(handle or self._refuse, sources, at_once))

    def restart(self) -> None:
        """Stops the run like SIGTERM, and sets `restarting` unless a signal also arrives. May be called from any thread."""
        self._loop.call_soon_threadsafe(lambda: self._stop(not self.stopping.is_set()))

    def make_way(self) -> None:
        """Lets later kanban start while a redelivered one is being handled. Call it from a `run_at_once` handler that may wait long.

        Otherwise the client handles a redelivered kanban alone, to find out whether that kanban crashes the process.
        """
        self._client.make_way()

    def begin(self, kanban: aion.Kanban, id: str = "") -> Future[str]:
        """Starts a flow, preserving call order. The future completes with the flow's id once RabbitMQ has confirmed it.

        A source that may start the same flow again after a crash should pass the same `id`, a UUIDv7.
        """
        return asyncio.run_coroutine_threadsafe(self._client.send(kanban, id=id), self._loop)

    def begin_together(self, flows: Sequence[tuple[aion.Kanban, str]], linger: float) -> Failures:
        """Like `begin` for several readings and their ids. They are published together, so that they share one disk sync in RabbitMQ.

        Kanban that other threads pass within `linger` seconds are included.
        """
        with self._gathering:
            if not self._gathered:
                self._complete = asyncio.Event()
                self._failures = asyncio.run_coroutine_threadsafe(self._begin_gathered(linger), self._loop)
            self._gathered += flows
            return self._failures

    def end_linger(self) -> None:
        """Sends the flows that `begin_together` has gathered, without waiting for more."""
        if self._gathered:
            self._loop.call_soon_threadsafe(self._complete.set)

    async def _begin_gathered(self, linger: float) -> dict[str, BaseException]:
        if linger:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(linger):
                    await self._complete.wait()
        with self._gathering:
            gathered, self._gathered = self._gathered, []
        return await self._readings.send(gathered)

    def _refuse(self, _work: aion.Work) -> None:
        raise aion.GiveUp(f"{self.here.service} only begins flows with these settings; remove it from 'nextService'")

    async def _run(self, handle: Handler, sources: Sequence[Callable[[], None]], at_once: int) -> None:
        self._loop = asyncio.get_running_loop()
        self._keep_beating()
        self._client = aion.Client(self.here)
        # Private hooks of the client: one drops waiting frames that a newer frame replaces, and one takes kanban without a task for each.
        self._client._overtaken = self._frames.overtaken
        self._client._sink = self._sink
        self._readings = BatchSender(self._client)
        for number in (signal.SIGTERM, signal.SIGINT):
            self._loop.add_signal_handler(number, self._stop)
        async with self._client:
            threads = [threading.Thread(target=self._run_source, args=(source,), daemon=True) for source in sources]
            for thread in threads:
                thread.start()
            reports = asyncio.create_task(self._report_outages())
            await self._client.receive(handle, at_once=at_once)
            reports.cancel()
            limit = time.monotonic() + SOURCE_STOP_LIMIT
            for thread in threads:
                await asyncio.to_thread(thread.join, limit - time.monotonic())
        if self._failed:
            raise SystemExit(1)

    def _keep_beating(self) -> None:
        self._loop.call_later(1, self._keep_beating)
        self.heart.beat()

    async def _report_outages(self) -> None:
        reported = None  # the first report also clears an outage left by the previous run
        for second in itertools.count():
            await asyncio.sleep(1)
            reason = self.outage()
            if reason != reported or (reason and second % OUTAGE_REPEAT == 0):
                await self._client.report_outage(reason)
                reported = reason

    def _run_source(self, source: Callable[[], None]) -> None:
        try:
            source()
        except Exception:
            if not self.stopping.is_set():
                log.exception("%s ends, because it can take nothing in", self.here.instance)
                self._failed = True
                self._loop.call_soon_threadsafe(self._stop)

    def _stop(self, restarting: bool = False) -> None:
        self.restarting = restarting
        # Stop the client first, so that it requeues the kanban of an interrupted handler without counting a failure.
        self._client.stop()
        self.stopping.set()
