"""Deduplicates messages that are resent because their sender did not receive the acknowledgement."""

import hashlib
import threading
from collections.abc import Callable
from concurrent.futures import Future

MAX_REMEMBERED = 1_000  # messages; more than a sender can have unacknowledged when its connection drops


class Deduplicator:
    """Remembers the flows of recent messages that have an id, so that a duplicate does not start a second flow.

    A flow is the chain of kanban that one message causes. If starting it has failed, a duplicate tries again.
    """

    def __init__(self) -> None:
        self._flows: dict[bytes, Future[str]] = {}
        self._lock = threading.Lock()

    def begin_once(self, id: str, body: bytes, begin: Callable[[], Future[str]], may_repeat: bool = True) -> Future[str]:
        """Returns the message's flow. Calls `begin` if the message is new, `id` is empty, or `may_repeat` is false."""
        if not id:
            return begin()
        # Include the body in the key, so that distinct messages are not lost if a sender uses the same id for all of them.
        key = hashlib.sha256(id.encode(errors="replace")).digest() + hashlib.sha256(body).digest()
        with self._lock:
            flow = self._flows.pop(key, None)
            if flow is None or not may_repeat or (flow.done() and flow.exception() is not None):
                flow = begin()
            self._flows[key] = flow
            if len(self._flows) > MAX_REMEMBERED:
                del self._flows[next(iter(self._flows))]
            return flow
