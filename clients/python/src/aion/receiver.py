"""Calls a handler for each kanban of a queue, in order, and publishes what it finishes."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections import deque
from collections.abc import Callable, Sequence

from aion.codec import Refused
from aion.durable import SLACK, TICK, DurableState
from aion.environment import Environment
from aion.freeing import Freeing
from aion.handling import Calls, Failed
from aion.incoming import LOCAL, Delivery, is_tick, reread, unpack
from aion.log import about
from aion.marks import Marks
from aion.outage import OutageReporter
from aion.outputs import OutputSender
from aion.parking import Parking
from aion.payloads import MEMBER, to_free
from aion.receipts import Progress, Receipts
from aion.store import Store
from aion.subscription import Received, Subscription
from aion.window import Arrival, ReceiveWindow
from aion.wire import CLOSE_LIMIT, Channel, Pauses, Wire
from aion.work import Handler, Output, Work, trail_of

ATTEMPTS = 5  # a fault that five attempts within 1.5 s do not outlast is told to a person
SAVE_DELAY = 0.5  # seconds until the handled kanban of an unfinished batch are saved; most batches finish sooner, and cost no write

Overtaken = Callable[[Delivery, Sequence[Delivery]], list[Delivery]]
"""Returns the waiting kanban that a new one replaces. They are acknowledged without a call of the handler."""

Sink = Callable[[Work, Callable[[Exception | None], None]], None]
"""Makes the first attempt of a handler without outputs, and reports its error or None on the event loop. It saves a task per kanban."""

log = logging.getLogger("aion")


class Receiver:
    """Receives on one connection; a sender publishes on another."""

    def __init__(self, here: Environment, outputs: OutputSender, store: Store, handler: Handler, now: Callable[[], int],
                 at_once: int = 1, overtaken: Overtaken | None = None, sink: Sink | None = None) -> None:
        self._sink = sink
        self._overtaken = overtaken
        self._at_once = at_once
        self._here = here
        self._outputs = outputs
        self._store = store
        self._freeing = Freeing(store)
        self._now = now
        self._calls = Calls(handler, store.write)
        self._marks = Marks(here.data_path / ".in-hand")
        self._state = DurableState(here)
        self._progress = Progress(here, outputs.sender)
        self._outage = OutageReporter(here, outputs.sender)
        self._window = ReceiveWindow()
        for id in self._marks.handled():
            self._window.remember(id)
        self._next: deque[Delivery] = deque()
        self._wake = asyncio.Event()
        self._settled = asyncio.Event()
        self._stopping = asyncio.Event()
        self._parking = Parking(here, now, self._stopping)
        self._subscription = Subscription(here, at_once, self._freeing, self._on_message)
        self._receipts = Receipts(here, outputs.sender, self._subscription.together, packs=at_once > 1)
        self._handled: Delivery | None = None
        self._alone: Delivery | None = None
        self._may_continue = asyncio.Event()
        self._last = 0.0
        self._save_timer: asyncio.TimerHandle | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._wire = Wire(here.url, f"{here.instance} receive", self, here.cluster)

    async def run(self, idle: float | None) -> None:
        """Until ``stop()``, or until the queue has been empty for ``idle`` seconds. Then closes by the rules."""
        keeping = asyncio.create_task(self._wire.run())
        working = asyncio.create_task(self._work_off())
        working.add_done_callback(lambda _: self._stopping.set())
        try:
            await self._until(idle)
            self._stopping.set()
            self._wake.set()
            self._may_continue.set()
            if self._handled is not None and self._handled.repeated:
                # If the process is ended before the handler is done, then by whoever asked for the stop.
                self._marks.end(self._handled.trail.id)
            await self._until_settled(working)
        finally:
            self._stopping.set()
            for task in (working, *self._tasks):
                task.cancel()
            self._save_handled()
            channel = self._subscription.channel
            keeping.cancel()
            await asyncio.wait((keeping, working), timeout=CLOSE_LIMIT)
            if channel is not None:
                await channel.close()
            await self._wire.close()
            await self._parking.close()
            await self._freeing.close()
            self._state.journal.sync()
        if working.done() and not working.cancelled():
            working.result()  # a fault of this client itself is told to whoever runs it

    def stop(self) -> None:
        """No further handler is called; ``run`` returns when the one that runs has ended, after ``stop_seconds`` at most."""
        self._stopping.set()

    def make_way(self) -> None:
        """Stops waiting for the redelivered kanban in the handler."""
        if self._at_once > 1 and self._alone is not None:
            self._marks.end(self._alone.trail.id)
            self._may_continue.set()

    async def _until(self, idle: float | None) -> None:
        loop = asyncio.get_running_loop()
        self._last = loop.time()
        left: float | None = None if idle is None else idle
        while not self._stopping.is_set():
            try:
                async with asyncio.timeout(left):
                    await self._stopping.wait()
            except TimeoutError:
                assert idle is not None
                quiet = self._quiet_for()
                if quiet >= idle:
                    return
                left = idle - quiet

    def _quiet_for(self) -> float:
        """Seconds for which the queue has been empty; 0 while this does not consume it."""
        return asyncio.get_running_loop().time() - self._last if self._subscription.reading and not len(self._window) else 0

    async def _until_settled(self, working: asyncio.Task[None]) -> None:
        """What the handler has is finished, confirmed and acknowledged; what waits for it is given back."""
        for delivery in self._next:
            self._window.release(delivery, delivery.trail.id)
        self._next.clear()
        try:
            async with asyncio.timeout(self._here.stop_seconds):
                await asyncio.wait((working,))
                while (len(self._window) or self._tasks) and self._subscription.channel is not None:
                    self._settled.clear()
                    await self._settled.wait()
        except TimeoutError:
            log.warning("%s was asked to stop, but its handler still runs after %d s; RabbitMQ will redeliver its kanban",
                        self._here.instance, self._here.stop_seconds)

    # What comes from RabbitMQ.

    async def opened(self, channel: Channel) -> None:
        """Of Wire's User."""
        await self._subscription.open(channel)
        self._last = asyncio.get_running_loop().time()
        self._wire.proven()

    def lost(self, channel: Channel) -> None:
        """Of Wire's User."""
        self._subscription.channel = None
        # They come again; what is in the handler goes on, and is known then.
        for delivery in self._next:
            self._window.release(delivery, delivery.trail.id)
        self._next.clear()
        self._settled.set()

    def _on_message(self, received: Received) -> None:
        if self._stopping.is_set():
            return
        self._last = asyncio.get_running_loop().time()
        tag = received.tag
        delivery = unpack(self._here, self._now(), received.redelivered, tag.channel, received.properties, received.body)
        delivery.batched, delivery.suspect = received.batched, received.suspect
        arrival = self._window.arrived(delivery, delivery.trail.id, tag, delivery.repeated)
        if arrival is Arrival.HANDLED:
            self._subscription.acknowledge([tag])
        elif arrival is Arrival.NEW and delivery.fault:
            self._give_up(delivery, delivery.fault)
        elif arrival is Arrival.NEW:
            for old in self._overtaken(delivery, self._next) if self._overtaken else ():
                self._next.remove(old)
                self._keep(asyncio.create_task(self._publish(old, (), self._now(), self._now())))
            self._next.append(delivery)
            self._wake.set()

    # The handler.

    async def _work_off(self) -> None:
        while not self._stopping.is_set():
            if not self._next:
                await self._pass_time()
            elif self._state.stored.knows(self._next[0].trail.id):
                self._settle(self._next.popleft(), True)
            elif self._state.pending and await self._catch_up(self._next[0].trail.time):
                pass
            elif self._here.trial and is_tick(self._next[0]):
                await self._publish(self._next.popleft(), (), self._now(), self._now())
            elif self._next[0].suspect:
                await self._handle_alone(self._next.popleft())
            elif self._sink and MEMBER not in self._next[0].kanban.metadata:
                self._submit(self._sink, self._next.popleft())
            elif self._at_once > 1:  # the prefetch limits how many there are
                self._keep(asyncio.create_task(self._handle(self._next.popleft())))
                if not self._next or self._next[0].suspect or self._sink or self._here.trial:
                    await asyncio.sleep(0)  # tasks begin in order, but the next one may be handled without a task
            else:
                await self._handle_marked(self._next.popleft())

    async def _pass_time(self) -> None:
        """No kanban waits. If none has for a while, the clock says which timers are due."""
        self._wake.clear()
        if not self._state.pending or self._here.trial:
            await self._wake.wait()
            return
        if not (self._quiet_for() >= SLACK and await self._catch_up(self._now() // 1000 - int(SLACK * 1000))):
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(TICK):
                    await self._wake.wait()

    async def _catch_up(self, until: int) -> bool:
        """Sends stored outputs, or else calls one timer that is due by then. False if there is neither."""
        if self._state.unsent:
            await self._publish(*self._state.unsent.popleft())
        elif call := self._state.due(until):
            await self._handle_marked(call)
        else:
            return False
        await asyncio.sleep(0)  # many timers must not keep the event loop from its connections
        return True

    async def _handle_alone(self, delivery: Delivery) -> None:
        """Returns when it is acknowledged or given up. If the next kanban crashes the process, this one does not come again."""
        self._alone = delivery
        self._may_continue.clear()
        if self._at_once > 1:
            self._keep(asyncio.create_task(self._handle_marked(delivery)))
        else:
            await self._handle_marked(delivery)
        await self._may_continue.wait()
        self._alone = None
        await asyncio.sleep(0)  # the event loop writes the acknowledgement

    async def _handle_marked(self, delivery: Delivery) -> None:
        self._handled = delivery
        id = delivery.trail.id
        try:
            ended = self._marks.begin(id) if delivery.repeated else 0
            if ended >= ATTEMPTS:
                self._give_up(delivery, f"the process of {self._here.instance} ended {ended} times while it handled this kanban")
            else:
                await self._handle(delivery)
        finally:
            if self._handled is delivery:
                self._handled = None
            if delivery.repeated:
                self._marks.end(id)

    def _submit(self, sink: Sink, delivery: Delivery) -> None:
        entered = self._now()

        def ended(error: Exception | None) -> None:
            if error is None:
                self._receipts.add(trail_of(delivery.trail, self._here, 0, entered, self._now()), lambda: self._sent(delivery))
            else:
                self._keep(asyncio.create_task(self._handle(delivery, error)))

        sink(self._work(delivery, 1), ended)

    def _work(self, delivery: Delivery, attempt: int) -> Work:
        return Work(delivery.kanban, delivery.trail, attempt, delivery.repeated, delivery.foreign, self._here,
                    about(delivery.trail.id, delivery.trail.flow), self._progress.teller(delivery.trail), self._store.read,
                    _entries=self._state.stored.entries if self._at_once == 1 else None)

    async def _handle(self, delivery: Delivery, first_error: Exception | None = None) -> None:
        pauses, outage_pauses = Pauses(), Pauses()
        attempt = failures = 0
        while not self._stopping.is_set():
            attempt += 1
            if attempt > 1:
                delivery.kanban = reread(self._here, delivery)
                self._here._create_data_path()  # it may have been deleted; a first attempt saves the system call
            work = self._work(delivery, attempt)
            entered = self._now()
            try:
                if first_error and attempt == 1:
                    raise Failed(first_error)
                # During an outage, the handler probably waits for a timeout. A stop does not wait with it.
                await (self._calls.call_until(work, self._stopping) if work.id in self._outage.reasons else self._calls.call(work))
                self._outage.end(work)
                left = self._now()
                self._state.commit(delivery, work, entered, left)
            except Failed as failure:
                if self._stopping.is_set():
                    break
                if failure.outage:
                    self._marks.end(work.id)  # a kill or a power cut during the wait must not count against this kanban
                    self._outage.report(work, failure)
                    await self._stopped_within(outage_pauses.next())
                    continue
                self._outage.end(work)
                failures += 1
                if reason := failure.given_up(failures, ATTEMPTS):
                    failure.log_stack_trace(work)
                    delivery.dead_cause = getattr(failure.cause, "aion_dead_cause", "")
                    self._give_up(delivery, reason)
                    return
                pause = pauses.next()
                work.log.warning("the handler of %s failed, attempt %d of %d, next in %d ms: %s",
                                 self._here.instance, failures, ATTEMPTS, pause * 1000, failure)
                await self._stopped_within(pause)
            else:
                await self._publish(delivery, work.outputs, entered, left)
                return
        if attempt:
            self._outage.end(work)
        self._window.release(delivery, delivery.trail.id)
        self._settled.set()

    async def _stopped_within(self, pause: float) -> None:
        try:
            async with asyncio.timeout(pause):
                await self._stopping.wait()
        except TimeoutError:
            pass

    async def _publish(self, delivery: Delivery, outputs: Sequence[Output], entered: int, left: int) -> None:
        if MEMBER in delivery.kanban.metadata:
            delivery.freed = to_free(delivery.kanban, (output.kanban for output in outputs))
        if not outputs:
            trail = trail_of(delivery.trail, self._here, 0, entered, left)
            self._receipts.add(trail, lambda: self._sent(delivery))
            return
        unconfirmed = 2 * len(outputs)  # by its queues, and by the log
        failure: BaseException | None = None

        def confirmed(future: asyncio.Future[None]) -> None:
            nonlocal unconfirmed, failure
            unconfirmed -= 1
            failure = failure or future.exception()
            if unconfirmed == 0 and failure is None:
                self._sent(delivery)
            elif unconfirmed == 0 and isinstance(failure, Refused):
                self._state.stored.sent(delivery.trail.id)
                self._give_up(delivery, f"its output was refused: {failure}")

        for ordinal, output in enumerate(outputs):
            trail = trail_of(delivery.trail, self._here, ordinal, entered, left)
            # Redelivered kanban are handled one at a time, and ``at_once`` is a small prefetch: their batch would wait in vain.
            hurry = delivery.repeated or self._at_once > 1
            for future in await self._outputs.send(output.key, output.body, trail, hurry):
                future.add_done_callback(confirmed)

    # The end of a kanban.

    def _sent(self, delivery: Delivery) -> None:
        self._state.stored.sent(delivery.trail.id)
        self._settle(delivery, True)

    def _give_up(self, delivery: Delivery, reason: str) -> None:
        if delivery.channel == LOCAL and delivery.trail.timer:
            self._state.stored.drop_timer(delivery.trail.timer, delivery.trail.id)
            reason = f"the timer '{delivery.trail.timer}': {reason}"
        about(delivery.trail.id, delivery.trail.flow).warning("moving it to the dead-letter queue: %s", reason)
        self._window.give_up(delivery)
        if delivery is self._alone:  # a full ``dead`` must not block the queue
            self._may_continue.set()
        self._keep(asyncio.create_task(self._park(delivery, reason)))

    async def _park(self, delivery: Delivery, reason: str) -> None:
        if await self._parking.park(delivery, reason):
            self._settle(delivery, False)

    def _settle(self, delivery: Delivery, handled: bool) -> None:
        if delivery.channel == LOCAL:
            self._window.release(delivery, delivery.trail.id)
            return
        self._last = asyncio.get_running_loop().time()
        tags = self._window.settled(delivery, delivery.trail.id, handled, delivery.batched)
        self._subscription.acknowledge(tags, delivery.freed if handled else ())
        if delivery.batched and delivery is self._alone:
            self._save_handled()
        elif delivery.batched and self._save_timer is None:
            self._save_timer = asyncio.get_running_loop().call_later(SAVE_DELAY, self._save_handled)
        if delivery is self._alone:
            self._may_continue.set()
        self._settled.set()

    def _save_handled(self) -> None:
        self._save_timer = None
        self._marks.keep_handled([id for id in self._subscription.in_open_batches() if self._window.knows(id)])

    def _keep(self, task: asyncio.Task[None]) -> None:
        def ended(task: asyncio.Task[None]) -> None:
            self._tasks.discard(task)
            self._settled.set()

        self._tasks.add(task)
        task.add_done_callback(ended)

