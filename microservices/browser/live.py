"""Shows the most recently received frame to every watching browser and in AION's web UI.

Frames arrive as payloads (binary attachments) of kanban (messages). `LiveVideo.show` handles each kanban outside the web server's event
loop, and wakes the coroutines on that loop, one for each browser.
"""

import asyncio
import json
import time
import uuid
from dataclasses import replace
from typing import TYPE_CHECKING, Any, NamedTuple

import aion
from aion.payloads import MEMBER
from aion.store import Seldom
from readymade.payload_window import reader_count
from sockets import MAX_MESSAGE_BYTES, race, send_json
from websockets.asyncio.server import ServerConnection

if TYPE_CHECKING:
    from outgoing import VideoFeed
    from peer import Peer

MAX_AGE_SECONDS = 10  # after this time, the newest frame no longer counts as live
IDLE_INTERVAL_SECONDS = 2.0  # time between cached frames while nobody watches in the web UI; Redis writes each to disk


class Frame(NamedTuple):
    """A picture, the metadata of its kanban, and its arrival time."""

    picture: bytes
    metadata: dict[str, Any]
    received_at: float


class FrameCache:
    """Stores the newest frame in the cache for AION's web UI. LiveFrames.java in status-kanban reads it."""

    def __init__(self, here: aion.Environment) -> None:
        self._instance = f"{here.service}_{here.number}"
        self._cache = aion.Cache(here)
        self._next_update_at = 0.0
        self._failure_log = Seldom()

    def put(self, frame: Frame) -> None:
        """Stores the frame if someone is watching or an update is due. Blocks on the cache."""
        value = f"{uuid.uuid4()}\n{json.dumps(frame.metadata)}\n".encode() + frame.picture
        if len(value) > MAX_MESSAGE_BYTES:
            self._failure_log.warning("a frame of %d bytes is too large for AION's web page; the limit is %d bytes", len(value), MAX_MESSAGE_BYTES)
            return
        try:
            if frame.received_at >= self._next_update_at or self._cache.ask("EXISTS", f"aion:watched:{self._instance}"):
                self._next_update_at = frame.received_at + IDLE_INTERVAL_SECONDS
                self._cache.ask("SET", f"aion:live:{self._instance}", value, "EX", MAX_AGE_SECONDS)
        except aion.CacheError as error:
            self._failure_log.warning("could not send live video to AION's web page: %s", error)


class LiveVideo:
    """Holds only the newest frame. Each browser pulls frames at its own pace, so a slow one skips frames and blocks nobody."""

    def __init__(self, here: aion.Environment, loop: asyncio.AbstractEventLoop, should_forward: bool, should_hold: bool) -> None:
        """Creates the live video, whose `serve` runs on `loop`.

        With `should_forward`, each kanban is passed on to the next service. With `should_hold`, the last frame stays on screen after
        MAX_AGE_SECONDS.
        """
        self._frame_cache = FrameCache(here)
        self._loop = loop
        self._should_hold = should_hold
        self._should_forward = should_forward
        self._newest: Frame | None = None
        self._changed = asyncio.Event()
        self._skip_log = Seldom()
        self._feeds: dict[str, VideoFeed] = {}  # by codec

    def show(self, work: aion.Work) -> None:
        """Displays a kanban's frame. A kanban without a readable frame is not retried, because the next frame supersedes it."""
        try:
            picture = work.payload("frame")
        except (LookupError, aion.PayloadGone, aion.CacheError, OSError) as error:
            self._skip_log.warning("could not show a kanban as live video: %s", error)
        else:
            # MEMBER is the metadata key that holds the payload references.
            metadata = {name: value for name, value in work.kanban.metadata.items() if name != MEMBER}
            self._newest = Frame(picture, metadata, time.monotonic())
            # The loop does not run until the server listens. Callbacks scheduled before that would pile up.
            if self._loop.is_running():
                self._loop.call_soon_threadsafe(self._announce)
            self._frame_cache.put(self._newest)
        if self._should_forward:
            # A payload is deleted after its last reader, so raise its reader count if there are several next services.
            count = reader_count(work.kanban.connection_key)
            work.finish(
                work.kanban,
                payloads={name: replace(reference, readers=count) for name, reference in work.payloads.items() if reference.readers == 1 < count},
            )

    async def serve(self, browser: ServerConnection) -> None:
        """Sends the newest frame immediately, and a newer one each time the browser asks."""
        await send_json(browser, "start", socket=str(browser.id), hold=self._should_hold)
        # The frame that this browser received last.
        shown = None
        while True:
            while (frame := self._current()) is None or frame is shown:
                self._changed.clear()
                await self._changed.wait()
            await send_json(browser, "metadata", metadata=frame.metadata, age=time.monotonic() - frame.received_at)
            await browser.send(frame.picture)
            shown = frame
            await browser.recv()

    async def serve_peer(self, peer: "Peer", page: ServerConnection | None) -> None:
        """Streams the frames as WebRTC video. Meanwhile, a page's WebSocket carries only the metadata of each frame."""
        from outgoing import VideoFeed, Viewer  # imports aiortc, which is optional

        viewer = Viewer(peer)
        await peer.answer()
        codec = peer.video_codec()
        if codec not in self._feeds:
            self._feeds[codec] = VideoFeed(codec, self._current)
        await race(self._feeds[codec].serve(viewer), *([viewer.forward_metadata(page)] if page else []))

    def _current(self) -> Frame | None:
        frame = self._newest
        return frame if frame and (self._should_hold or time.monotonic() - frame.received_at <= MAX_AGE_SECONDS) else None

    def _announce(self) -> None:
        self._changed.set()
        for feed in self._feeds.values():
            feed.wake()
