"""Starts, runs and stops a built-in connector.

A connector links AION to a remote system, such as a PLC or a database. It delivers the kanban from its queue to that system, and starts a
flow (a new chain of kanban) for data that comes from there.
"""

import asyncio
import contextlib
import itertools
import logging
import os
import signal
import sys
import threading
import time
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import Future

import aion
from aion.outage import report_outage
from aion.receiver import Sink

from readymade.batch_sender import BatchSender
from readymade.batches import Batch, BatchDispatcher
from readymade.heartbeat import Heartbeat
from readymade.outage_log import OutageLog
from readymade.periodic_frames import FrameSkipper
from readymade.pod_guard import POD_VARIABLE, guard_pod
from readymade.retry import MAX_PAUSE_SECONDS, Backoff

# Time to wait for the source threads. AION kills a process 10 s after SIGTERM, and the client needs up to 5 s to close.
SOURCE_STOP_TIMEOUT_SECONDS = 3.0
OUTAGE_REPEAT_SECONDS = 5  # time between repeated reports of an outage, as the live status expects

Handler = Callable[[aion.Work], Awaitable[None] | None]
SendFailures = Future[dict[str, BaseException]]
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
        self.heartbeat = Heartbeat()
        self.outage: Callable[[], str] = Backoff.current_outage
        """Returns why the connector is waiting for its remote system. AION displays the text."""
        self.warning: Callable[[], str] = str
        """Returns a problem despite which the connector works. Unlike an outage, it does not stop the device's heartbeat."""
        self.outage_log = OutageLog(self.here)
        """Records the outages of the machines, the camera or the broker that the connector reads."""
        self.is_restarting = False
        """Whether `restart` has ended the run."""
        self._has_source_failed = False
        self._sink: Sink | None = None
        # The flows that `begin_together` has gathered, and the future that their callers share. `_gather_lock` guards both.
        self._gathered: list[tuple[aion.Kanban, str]] = []
        self._gathered_failures = SendFailures()
        self._frame_skipper = FrameSkipper(self.here)  # skips camera frames if the connector is too slow for them
        self._gather_lock = threading.Lock()
        self._send_now = asyncio.Event()  # set to send the gathered flows early
        output = logging.StreamHandler(sys.stdout)
        output.setFormatter(aion.JsonLines(self.here.service, self.here.number))
        logging.basicConfig(level=logging.INFO, handlers=[output])
        if pod := os.environ.get(POD_VARIABLE):
            guard_pod(pod)

    def run(
        self, deliver: Callable[[aion.Work], None] | None = None, source: Callable[[], None] | None = None, max_pause: float = MAX_PAUSE_SECONDS
    ) -> None:
        """Runs until SIGTERM or Ctrl-C.

        `deliver` sends one kanban to the remote system. It raises TryLater to be retried, after at most `max_pause` seconds unless it
        requests more, or aion.GiveUp to send the kanban to the dead-letter queue.

        `source` runs on its own thread, starts flows, and returns when `stopping` is set.
        """
        backoff = Backoff("the delivery", self.stopping, max_pause)

        def handle(work: aion.Work) -> None:
            start = time.monotonic()
            backoff.retry(lambda: self.heartbeat.watched(deliver or self._refuse)(work))
            self._frame_skipper.record_load(work, start)

        self.run_concurrently(handle, [source] if source else [], 1)

    def run_batches(self, deliver: Callable[[Batch], None], source: Callable[[], None] | None = None, size: int = 64, linger: float = 0) -> None:
        """Like `run`, but `deliver` receives up to `size` waiting kanban. See `Batch`, and for `linger` see `BatchDispatcher`."""
        batches = BatchDispatcher(self.heartbeat.watched(deliver), size, self.stopping, linger)
        self._sink = batches.submit
        # Prefetch two batches, so that the next one arrives while the current one is being delivered.
        self.run_concurrently(self._frame_skipper.limited(batches.handle), [source] if source else [], 2 * size)

    def run_concurrently(self, handle: Handler | None, sources: Sequence[Callable[[], None]], concurrency: int) -> None:
        """Like `run`, but with a client handler that processes up to `concurrency` kanban concurrently, and one thread per source."""
        asyncio.run(self._run(handle or self._refuse, sources, concurrency))

    def restart(self) -> None:
        """Stops the run like SIGTERM, and sets `is_restarting` unless a signal also arrives. May be called from any thread."""
        self._loop.call_soon_threadsafe(lambda: self._stop(not self.stopping.is_set()))

    def make_way(self) -> None:
        """Lets later kanban start while a redelivered one is being handled. Call it from a `run_concurrently` handler that may wait long.

        Otherwise the client handles a redelivered kanban alone, to find out whether that kanban crashes the process.
        """
        self._client.make_way()

    def begin(self, kanban: aion.Kanban, id: str = "") -> Future[str]:
        """Starts a flow, preserving call order. The future completes with the flow's id once RabbitMQ has confirmed it.

        A source that may start the same flow again after a crash should pass the same `id`, a UUIDv7.
        """
        return asyncio.run_coroutine_threadsafe(self._client.send(kanban, id=id), self._loop)

    def begin_together(self, flows: Sequence[tuple[aion.Kanban, str]], linger: float) -> SendFailures:
        """Like `begin` for several readings and their ids. They are published together, so that they share one disk sync in RabbitMQ.

        Kanban that other threads pass within `linger` seconds are included.
        """
        with self._gather_lock:
            if not self._gathered:
                self._send_now = asyncio.Event()
                self._gathered_failures = asyncio.run_coroutine_threadsafe(self._begin_gathered(linger), self._loop)
            self._gathered += flows
            return self._gathered_failures

    def end_linger(self) -> None:
        """Sends the flows that `begin_together` has gathered, without waiting for more."""
        if self._gathered:
            self._loop.call_soon_threadsafe(self._send_now.set)

    async def _begin_gathered(self, linger: float) -> dict[str, BaseException]:
        if linger:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(linger):
                    await self._send_now.wait()
        with self._gather_lock:
            gathered, self._gathered = self._gathered, []
        return await self._batch_sender.send(gathered)

    def _refuse(self, _work: aion.Work) -> None:
        raise aion.GiveUp(f"{self.here.service} only starts flows with these settings, and receives no kanban; remove it from 'nextService'")

    async def _run(self, handle: Handler, sources: Sequence[Callable[[], None]], concurrency: int) -> None:
        self._loop = asyncio.get_running_loop()
        self._keep_beating()
        self._client = aion.Client(self.here)
        # Private hooks of the client. `_overtaken` selects the waiting frames that a newer frame replaces. `_sink` receives kanban without
        # starting an asyncio task for each.
        self._client._overtaken = self._frame_skipper.replaced_frames
        self._client._sink = self._sink
        self._batch_sender = BatchSender(self._client)
        for signal_number in (signal.SIGTERM, signal.SIGINT):
            self._loop.add_signal_handler(signal_number, self._stop)
        async with self._client:
            threads = [threading.Thread(target=self._run_source, args=(source,), daemon=True) for source in sources]
            for thread in threads:
                thread.start()
            reports = asyncio.create_task(self._report_outages())
            await self._client.receive(handle, at_once=concurrency)
            reports.cancel()
            deadline = time.monotonic() + SOURCE_STOP_TIMEOUT_SECONDS
            for thread in threads:
                await asyncio.to_thread(thread.join, deadline - time.monotonic())
        if self._has_source_failed:
            raise SystemExit(1)

    def _keep_beating(self) -> None:
        self._loop.call_later(1, self._keep_beating)
        self.heartbeat.beat()

    async def _report_outages(self) -> None:
        reported = {"warning": ""}  # the first report also clears an outage left by the previous run
        for second in itertools.count():
            await asyncio.sleep(1)
            for level, reason in ("outage", self.outage()), ("warning", self.warning()):
                if reason != reported.get(level) or (reason and second % OUTAGE_REPEAT_SECONDS == 0):
                    report_outage(self.here, self._client._sender, reason, level)
                    reported[level] = reason
            await self.outage_log.flush(self._client._sender)

    def _run_source(self, source: Callable[[], None]) -> None:
        try:
            source()
        except Exception:
            if not self.stopping.is_set():
                log.exception("%s exits, because its input has failed", self.here.instance)
                self._has_source_failed = True
                self._loop.call_soon_threadsafe(self._stop)

    def _stop(self, restarting: bool = False) -> None:
        self.is_restarting = restarting
        # Stop the client first, so that it requeues the kanban of an interrupted handler without counting a failure.
        self._client.stop()
        self.stopping.set()
