"""Keeps frames from piling up in the next service's queue.

A frame travels as a payload: binary data in the cache or in a file, to which a kanban refers. Each service that receives the kanban is a
reader, and frees the payload by adding a marker. The last reader deletes it.
"""

import contextlib
import json
import os
import time
from collections import deque
from collections.abc import Callable
from dataclasses import replace

import aion
from aion import payloads
from aion.store import Seldom, Store
from aion.work import output_of

FREE_TIMEOUT_SECONDS = 10.0  # after this time a payload no longer occupies the window, because its kanban may be dead-lettered
STREAM_KEEP_SECONDS = 300  # the default lifetime of a streamed frame, which newer frames supersede; PayloadReaderCounts.java has the same
MAX_SPARES = 8  # payloads kept for an absent reader; more would be stale when it returns
FREED_BY_ALL = payloads.MAX_READERS  # a sentinel reader count, which means that all readers have freed the payload
STUCK_MESSAGE = "the payload '%s' is unreleased after %d s, so %s; check that the next services run and the last one does not forward it"
_COUNT_FREED_SCRIPT = f"return redis.call('EXISTS', KEYS[1]) == 1 and redis.call('SCARD', KEYS[2]) or {FREED_BY_ALL}"


def reader_count(key: str = "default") -> int:
    """Returns how many microservices get an output with this connection key, or 1 if none does."""
    # The client's policy file has the same counts, but a pod on another node can't see that file.
    counts = json.loads(os.environ.get("AION_READERS", "{}"))
    return max(int(counts.get(key, counts.get("default", 1))), 1)


class SentPayloads(Store):
    """Writes payloads and tracks when their readers free them. The payloads of a stream expire, even if their kanban still wait."""

    def __init__(self, here: aion.Environment, is_stream: bool = True, clock: Callable[[], float] = time.monotonic) -> None:
        keep = here.payload_keep if "AION_PAYLOAD_KEEP" in os.environ else STREAM_KEEP_SECONDS
        super().__init__(here, aion.Cache(here), lambda: time.time_ns() // 1000, keep if is_stream else 0)
        self._clock = clock
        # The stream's files and when they expire. Their folder also holds payloads that must stay, such as triggered frames.
        self._files: deque[tuple[float, aion.PayloadReference]] = deque()

    def add(self, data: bytes, key: str = "default") -> aion.PayloadReference:
        """Writes a payload for all next services of this connection key. Raises OSError."""
        # The payload's name, "one", is arbitrary.
        output = output_of(aion.Kanban(connection_key=key), self._here, {"one": aion.Payload(data, readers=reader_count(key))})
        while self._files and (self._files[0][0] <= self._clock() or not self._files[0][1].file(self._here.home).exists()):
            self.discard(self._files.popleft()[1])
        reference = payloads.reference("one", self.write([output])[0].kanban.metadata[payloads.MEMBER]["one"])
        if self._stream_keep and reference.place == "file":
            self._files.append((self._clock() + self._stream_keep, reference))
        return reference

    def expires_soon(self, reference: aion.PayloadReference) -> bool:
        """Returns whether a cached payload expires within the lifetime of a streamed frame."""
        with contextlib.suppress(aion.CacheError):
            return reference.place == "cache" and 0 <= int(self._cache.ask("TTL", reference.cache_key)) <= STREAM_KEEP_SECONDS
        return False

    def freed_count(self, reference: aion.PayloadReference) -> int:
        """Returns how many readers have freed the payload, or FREED_BY_ALL if it no longer exists."""
        if reference.place == "file":
            return len(list(file.parent.glob(f"{reference.key}.*"))) if (file := reference.file(self._here.home)).exists() else FREED_BY_ALL
        try:
            return int(self._cache.ask("EVAL", _COUNT_FREED_SCRIPT, 2, reference.cache_key, f"{reference.cache_key}:readers"))
        except aion.CacheError:
            return FREED_BY_ALL  # nobody can read it now, and the next payload is written to a file

    def discard(self, reference: aion.PayloadReference) -> None:
        """Deletes a payload and its readers' markers. If that fails, the payload expires later."""
        with contextlib.suppress(aion.CacheError, OSError):
            if reference.place == "cache":
                self._cache.ask("DEL", reference.cache_key, f"{reference.cache_key}:readers")
            for file in reference.file(self._here.home).parent.glob(f"{reference.key}*"):
                file.unlink()


class PayloadWindow:
    """Limits how many payloads are in the pipeline at a time.

    The window holds the payloads that the active readers have yet to free, and is full at `size`. Every client library frees a payload
    after handling its kanban, so the slowest reader sets the rate.

    If one of several readers frees nothing for FREE_TIMEOUT_SECONDS, it counts as absent, and the window no longer waits for it. A payload
    that only absent readers still need is a spare. A few spares are kept outside the window. Readers are only counted, not identified, so a
    further marker on a spare is the sign that an absent reader has returned.
    """

    def __init__(self, here: aion.Environment, name: str, size: int, clock: Callable[[], float] = time.monotonic) -> None:
        self._name, self._size, self._clock = name, size, clock
        self._sent = SentPayloads(here, clock=clock)
        # `_in_window` holds the payloads that occupy the window, and `_spares` the payloads that only absent readers need. Each has a
        # timestamp.
        self._in_window: list[tuple[float, aion.PayloadReference]] = []
        self._spares: list[tuple[float, aion.PayloadReference]] = []
        self._active_readers = FREED_BY_ALL  # the number of readers to wait for; FREED_BY_ALL means all
        self.last_freed_at = 0.0  # when a payload was last freed by all of those readers
        self._is_full, self._stuck_log = False, Seldom()

    def has_room(self) -> bool:
        """Returns whether another payload may be sent. Blocks on the cache."""
        if len(self._in_window) >= self._size:
            now = self._clock()
            # An absent reader has freed a spare payload, so wait for that reader again.
            if (freed_count := max((self._sent.freed_count(reference) for _, reference in self._spares[:2]), default=0)) > self._active_readers:
                self._in_window[:0] = self._spares
                self._active_readers, self._spares = freed_count, []
            self._in_window = [
                (written_at, reference) for written_at, reference in self._in_window if self._occupies_window(written_at, reference, now)
            ]
        self._is_full = len(self._in_window) >= self._size
        return not self._is_full

    def attach(self, kanban: aion.Kanban, data: bytes) -> aion.Kanban:
        """Writes the payload, and returns the kanban with its reference. Raises OSError."""
        self._in_window.append((self._clock(), reference := self._sent.add(data, kanban.connection_key)))
        return replace(kanban, metadata=payloads.with_references(kanban.metadata, {self._name: reference}))

    def _occupies_window(self, written_at: float, reference: aion.PayloadReference, now: float) -> bool:
        """Returns whether a payload still counts. Also detects absent readers, and moves a payload that only they need to `_spares`."""
        if (freed_count := self._sent.freed_count(reference)) >= self._active_readers:
            self.last_freed_at = now
        # A reader that works off a backlog is not absent.
        is_overdue = now - (max(written_at, self.last_freed_at) if freed_count else written_at) >= FREE_TIMEOUT_SECONDS
        if is_overdue and self._is_full:
            # This payload holds up the sender. If any readers have freed it, wait for only that many from now on.
            self._active_readers = freed_count or self._active_readers
            while freed_count and self._spares:  # The absent reader's markers on the spare payloads would look as if it had returned.
                self._sent.discard(self._spares.pop()[1])
            self._stuck_log.warning(STUCK_MESSAGE, self._name, FREE_TIMEOUT_SECONDS, "a reader is skipped" if freed_count else "sending slows down")
        if self._active_readers <= freed_count < FREED_BY_ALL:
            self._spares.append((now, reference))
            if len(self._spares) > MAX_SPARES:
                # The oldest stays longer, so that a slow reader can free it and thereby show that it has returned.
                self._sent.discard(self._spares.pop(1 if now - self._spares[0][0] < FREE_TIMEOUT_SECONDS else 0)[1])
        return freed_count < self._active_readers and not is_overdue
