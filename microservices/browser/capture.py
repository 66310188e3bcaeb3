"""Receives frames, audio and messages from one browser at a time, and starts a flow for each."""

import asyncio
import contextlib
import io
import logging
import time
import wave
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import replace
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

import aion
from aion.store import Seldom
from readymade.incoming import first_kanban, from_message
from readymade.payload_window import PayloadWindow
from readymade.retry import Backoff
from readymade.service import Service
from settings import BrowserSettings
from sockets import SignallingError, race, send_json
from websockets.asyncio.server import ServerConnection

if TYPE_CHECKING:
    from incoming import IncomingMedia
    from peer import Peer

JPEG_PREFIX, SAMPLES_PREFIX, MESSAGE_PREFIX = b"F\xff\xd8", b"S", b"M"  # a binary message starts with one letter for its type
SAMPLE_RATE = 16_000  # Hz, mono, 16 bits: the input format of most speech and audio models
FRAMES_IN_PIPELINE = 3  # one queued, one being processed and one being deleted
SOUNDS_IN_PIPELINE = 30  # audio clips in the pipeline at once; high enough that only a flood is dropped
FRAME_TIMEOUT_SECONDS = 5.0  # time for the browser to send a requested frame; a later frame would be stale
WINDOW_POLL_SECONDS = 0.02  # time between checks while the pipeline holds its maximum of frames
WEBRTC_POLL_SECONDS = 0.1  # time between checks that WebRTC is delivering

log = logging.getLogger("readymade")


class Capture:
    """Captures a frame only when the pipeline can take another, so that frames never queue in the browser, the network or here.

    The pipeline is the chain of microservices that follow. A frame occupies it until they have freed its data (see `PayloadWindow`).

    A page starts sending over its WebSocket. WebRTC takes over for as long as it delivers media.
    """

    def __init__(self, service: Service, settings: BrowserSettings) -> None:
        self._service = service
        self._settings = settings
        # Held by the one browser or WebRTC peer that may send.
        self._sender_lock = asyncio.Lock()
        self._sending_page: ServerConnection | None = None
        self._camera_lock = asyncio.Lock()  # held by the WebSocket for one frame, and by WebRTC while it delivers
        self._uses_webrtc = False
        self._frame_window = PayloadWindow(service.here, "frame", FRAMES_IN_PIPELINE)
        self._sound_window = PayloadWindow(service.here, "sound", SOUNDS_IN_PIPELINE)
        self._samples = bytearray()
        self._next_frame: asyncio.Future[bytes] | None = None
        self._next_frame_at = 0.0
        self._drop_log = Seldom()
        # Frames from a covered lens are dropped and reported as an outage. A dark room or a bare wall looks the same, so this check
        # needs `plain: no`.
        self._lens_check, self._is_covered = None, False
        if settings["camera"] != "none" and not settings["plain"]:
            try:
                from readymade import frame_check, scene_file  # imports OpenCV, which is optional

                self._lens_check = frame_check.FrameCheck(scene_file.load_and_autosave(service.here.data_path / ".scene-browser", service.stopping))
                service.outage = lambda: (
                    f"the browser's camera: {frame_check.COVERED_FAULT}"
                    if self._is_covered and self._sender_lock.locked()
                    else Backoff.current_outage()
                )
            except ImportError:
                log.warning("OpenCV is not installed, so a covered lens goes unnoticed")

    async def serve(self, browser: ServerConnection) -> None:
        """Waits until this browser has opened its camera and no other browser is sending, then receives from it."""
        page_settings = {
            name: value for name, value in self._settings.items() if name in ("camera", "pixels", "framesPerSecond", "microphone", "messages")
        }
        await send_json(browser, "settings", sampleRate=SAMPLE_RATE, **page_settings)
        # The page answers once it has opened its camera.
        await browser.recv()
        if self._sender_lock.locked():
            await send_json(browser, "wait")
        async with self._as_sender(f"the browser at {browser.remote_address[0]}", browser):
            await send_json(browser, "start", socket=str(browser.id))
            await race(self._read(browser), *([self._ask_for_frames(browser)] if page_settings["camera"] != "none" else []))

    async def serve_peer(self, peer: "Peer", page: ServerConnection | None) -> None:
        """Receives from a WebRTC peer. `page` is the WebSocket of the page that opened the peer, which must be the active sender.

        A WHIP (WebRTC ingest) client has no page, and becomes the active sender itself.
        """
        from incoming import IncomingMedia  # imports aiortc, which is optional

        incoming = IncomingMedia(peer, self._settings, SAMPLE_RATE)
        if page is not self._sending_page or (page is None and self._sender_lock.locked()):
            raise SignallingError(HTTPStatus.CONFLICT, "Another tab or device is sending: try again when it has stopped.")
        async with contextlib.nullcontext() if page else self._as_sender(f"the WHIP client at {peer.address}", None):
            await peer.answer()
            await race(incoming.read(), self._take_over(incoming, page) if page else self._receive_webrtc(incoming))

    @contextlib.asynccontextmanager
    async def _as_sender(self, sender: str, page: ServerConnection | None) -> AsyncIterator[None]:
        async with self._sender_lock:
            log.info("%s sends", sender)
            self._sending_page, self._samples = page, bytearray()
            try:
                yield
            finally:
                self._sending_page = None
                log.info("%s has stopped sending", sender)

    async def _take_over(self, incoming: "IncomingMedia", page: ServerConnection) -> None:
        """Switches from the page's WebSocket to WebRTC once media arrives there, and returns when it stalls."""

        async def wait_until(flowing: bool) -> None:
            while incoming.is_flowing() != flowing:
                await asyncio.sleep(WEBRTC_POLL_SECONDS)

        async def wait_for_stall() -> None:
            await wait_until(flowing=False)
            log.info("WebRTC has stopped; falling back to the WebSocket")

        await wait_until(flowing=True)
        while not incoming.samples.empty():  # already received over the WebSocket
            incoming.samples.get_nowait()
        self._uses_webrtc = True
        log.info("the browser is now sending over WebRTC")
        try:
            await send_json(page, "webrtc")
            await race(self._receive_webrtc(incoming), wait_for_stall())
        finally:
            self._uses_webrtc = False

    async def _receive_webrtc(self, incoming: "IncomingMedia") -> None:
        """Starts flows for the frames, audio and messages that arrive by WebRTC."""

        async def forward_frames() -> None:
            async with self._camera_lock:
                while True:
                    await self._wait_for_room()
                    await self._add_frame(*await incoming.next_frame())

        async def forward_all(queue: asyncio.Queue[bytes], add: Callable[[bytes], Awaitable[None]]) -> None:
            while True:
                await add(await queue.get())

        await race(forward_frames(), forward_all(incoming.samples, self._add_samples), forward_all(incoming.messages, self._add_message))

    async def _ask_for_frames(self, browser: ServerConnection) -> None:
        while True:
            async with self._camera_lock:
                await self._wait_for_room()
                # The browser captures on request, so use the request time as the frame's time. A phone's own clock may be wrong.
                requested_at = time.monotonic()
                self._next_frame = asyncio.get_running_loop().create_future()
                await send_json(browser, "frame")
                try:
                    async with asyncio.timeout(FRAME_TIMEOUT_SECONDS):
                        frame = await self._next_frame
                except TimeoutError:
                    log.warning("the browser has sent no frame within %d s; if its network is slow, lower 'pixels'", FRAME_TIMEOUT_SECONDS)
                    return
                await self._add_frame(frame, requested_at)

    async def _read(self, browser: ServerConnection) -> None:
        async for message in browser:
            if isinstance(message, str):
                continue
            if message.startswith(JPEG_PREFIX) and self._next_frame and not self._next_frame.done():
                self._next_frame.set_result(message[1:])
            elif message.startswith(SAMPLES_PREFIX) and self._settings["microphone"] and not self._uses_webrtc:
                await self._add_samples(message[1:])
            elif message.startswith(MESSAGE_PREFIX) and self._settings["messages"]:
                await self._add_message(message[1:])

    async def _wait_for_room(self) -> None:
        """Waits until the next frame is due and the pipeline holds fewer than FRAMES_IN_PIPELINE."""
        await asyncio.sleep(self._next_frame_at - time.monotonic())
        while not await asyncio.to_thread(self._frame_window.has_room):
            await asyncio.sleep(WINDOW_POLL_SECONDS)

    async def _add_frame(self, jpeg: bytes, captured_at: float) -> None:
        interval = 1 / self._settings["framesPerSecond"]
        # After a late frame, accept the next one early, because a camera's frames are not evenly spaced.
        self._next_frame_at = max(self._next_frame_at, captured_at - 0.75 * interval) + interval
        self._is_covered = self._lens_check is not None and await asyncio.to_thread(self._lens_check.is_covered, jpeg, captured_at)
        if not self._is_covered:
            await self._send_with_payload(self._frame_window, self._kanban("", seconds_ago=time.monotonic() - captured_at), jpeg)

    async def _add_samples(self, samples: bytes) -> None:
        """Buffers audio, and starts a flow for every `soundLength` milliseconds of it. Drops a clip if the pipeline is full."""
        clip_bytes = 2 * SAMPLE_RATE * self._settings["soundLength"] // 1000
        self._samples += samples
        while len(self._samples) >= clip_bytes:
            kanban = self._kanban("sound", seconds_ago=len(self._samples) / 2 / SAMPLE_RATE)
            sound, self._samples = self._samples[:clip_bytes], self._samples[clip_bytes:]
            if await asyncio.to_thread(self._sound_window.has_room):
                await self._send_with_payload(self._sound_window, kanban, to_wav(sound))

    async def _add_message(self, message: bytes) -> None:
        try:
            kanban = await asyncio.to_thread(from_message, self._service.here, message, {"browser": self._metadata(seconds_ago=0)})
        except OSError as error:
            self._drop_log.warning("a large message is dropped, because it could not be written to disk: %s", error)
            return
        await self._send(replace(kanban, connection_key="message"))

    def _metadata(self, seconds_ago: float) -> dict[str, Any]:
        # `at` is the capture time in epoch seconds, and `clock` is the same moment on the monotonic clock.
        return {"camera": self._service.here.instance, "at": time.time() - seconds_ago, "clock": time.monotonic() - seconds_ago}

    def _kanban(self, key: str, seconds_ago: float) -> aion.Kanban:
        return replace(first_kanban(self._service.here, self._metadata(seconds_ago)), connection_key=key)

    async def _send_with_payload(self, window: PayloadWindow, kanban: aion.Kanban, data: bytes) -> None:
        try:
            kanban = await asyncio.to_thread(window.attach, kanban, data)
        except OSError as error:
            self._drop_log.warning("frames and sound are dropped, because they could not be stored in the cache or on disk: %s", error)
            return
        await self._send(kanban)

    async def _send(self, kanban: aion.Kanban) -> None:
        # Shield the publish, so that a disconnecting browser does not cancel it.
        await asyncio.shield(asyncio.wrap_future(self._service.begin(kanban)))


def to_wav(samples: bytes | bytearray) -> bytes:
    """Wraps the samples in a WAV file."""
    file = io.BytesIO()
    with wave.open(file, "wb") as writer:
        # One channel, two bytes per sample, no compression.
        writer.setparams((1, 2, SAMPLE_RATE, 0, "NONE", ""))
        writer.writeframes(samples)
    return file.getvalue()
