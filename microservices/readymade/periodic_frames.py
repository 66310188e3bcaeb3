"""Skips frames in a slow built-in connector, so that it does not slow a camera's other readers. Also detects when a camera is slowed.

A camera with the setting `every` sends periodic frames on a timer, each as a kanban (message). Its readers are the microservices that
receive them. The camera drops frames while its readers are busy, so the slowest reader would set the rate for all.

FrameSkipper runs in a reader, and skips frames that it shares with other readers. FrameRate runs in the camera, and raises an alert if too
many frames are dropped. If a busy connector is the camera's only reader, it delays no other reader. It then suppresses that alert by
setting the camera's busy key in the cache.
"""

import asyncio
import contextlib
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable

import aion
from aion import payloads
from aion.incoming import Delivery
from aion.store import Seldom

FRAMES_PER_READER = 2  # one in progress and one queued; more would only become stale
PERIOD_SECONDS = 10  # the time over which a load or a rate is measured
ENOUGH_FPS = 5  # frames per second that never count as too few, because RabbitMQ's latency alone may limit higher rates
BUSY_KEY_PREFIX = "aion:busy-with-frames:"  # the cache key is set while a camera's only reader is a fully loaded built-in connector
_SET_BUSY_SCRIPT = f"redis.set_repl(redis.REPL_NONE) return redis.call('SET', KEYS[1], 1, 'EX', {3 * PERIOD_SECONDS})"  # not written to Redis's disk


def camera_of(message: aion.Work | Delivery, shared: bool) -> str:
    """Returns the camera's name if the kanban is one of its periodic frames, or else an empty string.

    With `shared`, only frames with several readers match. Without it, only frames with a single reader match.
    """
    metadata, trail = message.kanban.metadata, message.trail
    # A periodic frame is the first kanban of its flow, and comes straight from the camera, whose name is SERVICE-NUMBER.
    if "clock" not in metadata or trail.flow != trail.id or (camera := str(metadata.get("camera"))).rpartition("-")[0] != trail.service:
        return ""
    frame = payloads.received(message.kanban).get("frame")
    return camera if isinstance(frame, aion.PayloadReference) and (frame.readers > 1) == shared else ""


class FrameSkipper:
    """Skips frames in a slow reader. A camera's only reader skips none, because the camera itself then drops frames before encoding them."""

    def __init__(self, here: aion.Environment) -> None:
        self._here, self._cache = here, aion.Cache(here)
        self._skipped, self._warnings = 0, Seldom()
        self._in_flight: Counter[str] = Counter()
        self._cameras: set[str] = set()
        self._period_start, self._busy_seconds = time.monotonic(), 0.0

    def replaced_frames(self, new: Delivery, waiting: Iterable[Delivery]) -> list[Delivery]:
        """Returns the waiting frames that this kanban replaces."""
        # A dry run (`trial`), such as `aionctl test`, replaces no frames.
        if self._here.trial or not (camera := camera_of(new, shared=True)):
            return []
        if replaced := [delivery for delivery in waiting if camera_of(delivery, shared=True) == camera]:
            self._count_skipped(len(replaced))
        return replaced

    def limited(self, handle: Callable[[aion.Work], Awaitable[None]]) -> Callable[[aion.Work], Awaitable[None]]:
        """Wraps a concurrent handler, so that it skips a shared frame while FRAMES_PER_READER frames of that camera are in progress."""

        async def limit(work: aion.Work, camera: str) -> None:
            if self._in_flight[camera] >= FRAMES_PER_READER:
                return self._count_skipped(1)
            self._in_flight[camera] += 1
            try:
                await handle(work)
            finally:
                self._in_flight[camera] -= 1

        async def handler(work: aion.Work) -> None:
            start = time.monotonic()
            await (limit(work, camera) if (camera := camera_of(work, shared=True)) else handle(work))
            if camera_of(work, shared=False):
                await asyncio.to_thread(self.record_load, work, start)

        return handler

    def record_load(self, work: aion.Work, start: float) -> None:
        """Records the time spent on a frame, and sets the cameras' busy keys if the load exceeds 50 %. Blocks on the cache."""
        if camera := camera_of(work, shared=False):
            self._cameras.add(camera)
            self._busy_seconds += (now := time.monotonic()) - start
            if now - self._period_start >= PERIOD_SECONDS / 2:
                slowed_cameras = list(self._cameras) if self._busy_seconds > (now - self._period_start) / 2 else []
                self._period_start, self._busy_seconds = now, 0.0
                with contextlib.suppress(aion.CacheError):
                    for slowed_camera in slowed_cameras:
                        self._cache.ask("EVAL", _SET_BUSY_SCRIPT, 1, BUSY_KEY_PREFIX + slowed_camera)

    def _count_skipped(self, frames: int) -> None:
        self._skipped += frames
        self._warnings.warning("this service is slower than its camera, and has skipped %d periodic frames since it started", self._skipped)


class FrameRate:
    """Counts the frames that a camera drops because its readers are busy, and reports when they are too many."""

    def __init__(self, here: aion.Environment, now: float) -> None:
        self._cache, self._key, self._warnings = aion.Cache(here), BUSY_KEY_PREFIX + here.instance, Seldom()
        # Captured and sent frames are counted per period, and dropped frames since the start.
        self._period_start, self._captured, self._sent, self._dropped = now, 0, 0, 0
        self.fault = ""
        """The health alert's text while a reader slows the camera, otherwise empty."""

    def count(self, was_sent: bool, now: float, last_freed_at: float) -> None:
        """Counts one frame. `last_freed_at` is when the readers last finished a frame.

        A stopped reader is not reported here, because it has its own alert.
        """
        self._captured, self._sent, self._dropped = self._captured + 1, self._sent + was_sent, self._dropped + (not was_sent)
        if (seconds := now - self._period_start) >= PERIOD_SECONDS:
            if self._sent < self._captured:
                self._warnings.warning("skipped %d frames since startup, because the next services were busy", self._dropped)
            # Don't report a busy connector that is the only reader. It sets the camera's pace by design, and delays no other reader.
            is_slowed = (
                self._sent < min(self._captured / 2, ENOUGH_FPS * seconds) and now - last_freed_at < 3 * PERIOD_SECONDS and not self._is_reader_busy()
            )
            hint = "'aionctl top' shows where kanban wait. Speed that service up, or raise 'every'"
            # QueueHealth in status-kanban replaces "a later service" with the reader's name.
            self.fault = f"a later service is too slow, so only {self._sent} of {self._captured} frames were sent; {hint}" if is_slowed else ""
            self._period_start, self._captured, self._sent = now, 0, 0

    def _is_reader_busy(self) -> bool:
        with contextlib.suppress(aion.CacheError):
            return bool(self._cache.ask("EXISTS", self._key))
        return False
