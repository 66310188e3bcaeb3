"""Calls a handler, on the event loop or on a thread, and says what its failure means."""

from __future__ import annotations

import asyncio
import inspect
import queue
import threading
from collections.abc import Callable, Sequence

from aion.codec import Refused
from aion.frames import causes_of, own_frames
from aion.work import GiveUp, Handler, Outage, Output, Work

MAX_MESSAGE = 2_500  # characters: leaves room for the frames and the root cause in the reason of a dead kanban
MAX_CAUSE = 600  # characters
OUTAGE_HINT = ". To wait for the remote system instead, raise aion.Outage"


def _describe(error: BaseException, max_length: int) -> str:
    text = f"{type(error).__name__}: {error}" if str(error) else type(error).__name__
    return text if len(text) <= max_length else text[:max_length] + " ..."


class Failed(Exception):
    """The handler has raised ``cause``, or its payloads could not be written because of it."""

    def __init__(self, cause: BaseException) -> None:
        root = causes_of(cause, implicit=True)[-1]
        caused_by = "" if root is cause else f"; caused by {_describe(root, MAX_CAUSE)}{own_frames(cause, root)}"
        super().__init__(_describe(cause, MAX_MESSAGE) + own_frames(cause) + caused_by)
        self.cause = cause
        verdict = next((error for error in causes_of(cause, implicit=False) if isinstance(error, Outage | GiveUp)), None)
        self.outage = (str(verdict) or "the remote system is unreachable") if isinstance(verdict, Outage) else ""
        """The reason for the outage, or empty if the failure is not an outage."""

    def log_stack_trace(self, work: Work) -> None:
        """Logs the traceback, unless the handler has merely rejected the kanban."""
        if not isinstance(self.cause, GiveUp) or len(causes_of(self.cause, implicit=True)) > 1:
            work.log.error("the handler failed on kanban %s of flow %s:", work.id, work.flow, exc_info=self.cause)

    def given_up(self, attempt: int, attempts: int) -> str:
        """Why the kanban is given up now; empty if the handler is to be called again."""
        if isinstance(self.cause, GiveUp):
            return str(self.cause) or "its handler rejected it without a reason"
        if isinstance(self.cause, Refused):
            return f"an output of its handler was refused: {self.cause}{own_frames(self.cause)}"
        hint = OUTAGE_HINT if any(isinstance(error, ConnectionError) for error in causes_of(self.cause, implicit=True)) else ""
        return f"its handler failed {attempt} times; last error: {self}{hint}" if attempt >= attempts and not self.outage else ""


class Calls:
    """The calls of one handler."""

    def __init__(self, handler: Handler, write: Callable[[Sequence[Output]], list[Output]]) -> None:
        """``write``: writes the payloads of what it finishes, on any thread."""
        self._handler = handler
        self._write = write
        call = getattr(handler, "__call__", None)
        self._plain = not (inspect.iscoroutinefunction(handler) or inspect.iscoroutinefunction(call))
        self._thread: Thread | None = None

    async def call(self, work: Work) -> None:
        """Raises Failed for whatever the handler raises, and where a payload can't be written."""
        try:
            if self._plain:
                self._thread = self._thread or Thread()
                answer = await self._thread.call(lambda: self._handler(work))
            else:
                answer = self._handler(work)
            if inspect.isawaitable(answer):
                await answer
            work.over = True
            if work.attached:
                # Now that the handler has returned: an attempt that fails leaves none.
                work.outputs[:] = await asyncio.to_thread(self._write, work.outputs)
        except BaseException as failure:
            work.over = True
            task = asyncio.current_task()
            if isinstance(failure, asyncio.CancelledError) and task is not None and task.cancelling():
                raise
            # SystemExit too: a handler that ends the process would have its kanban come for ever.
            raise Failed(failure) from failure

    async def call_until(self, work: Work, stopping: asyncio.Event) -> None:
        """Like ``call``, but abandons the handler and raises Failed as soon as ``stopping`` is set."""
        call, stop = asyncio.create_task(self.call(work)), asyncio.create_task(stopping.wait())
        try:
            await asyncio.wait((call, stop), return_when=asyncio.FIRST_COMPLETED)
        finally:
            stop.cancel()
            abandoned = call.cancel()
        if abandoned:
            raise Failed(asyncio.CancelledError())
        call.result()


class Thread:
    """One thread for plain handlers. A daemon: a handler that never returns does not keep the process from ending."""

    def __init__(self) -> None:
        self._calls: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        threading.Thread(target=self._run, name="aion handler", daemon=True).start()

    async def call(self, function: Callable[[], object]) -> object:
        """Calls it on the thread."""
        loop = asyncio.get_running_loop()
        done: asyncio.Future[object] = loop.create_future()

        def tell(answer: object, failure: BaseException | None) -> None:
            if done.done():
                return
            if failure is None:
                done.set_result(answer)
            else:
                done.set_exception(failure)

        def run() -> None:
            answer, failure = None, None
            try:
                answer = function()
            except BaseException as error:
                # A future does not take StopIteration.
                failure = error
                if isinstance(error, StopIteration):
                    failure = RuntimeError(f"StopIteration: {error}").with_traceback(error.__traceback__)
            if not loop.is_closed():
                loop.call_soon_threadsafe(tell, answer, failure)

        self._calls.put(run)
        return await done

    def _run(self) -> None:
        while True:
            self._calls.get()()
