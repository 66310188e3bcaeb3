"""Converts a WebRTC peer's media to the formats used on the WebSocket: JPEG frames, audio samples and messages."""

import asyncio
import contextlib
import time
from collections.abc import Awaitable, Callable
from fractions import Fraction
from http import HTTPStatus
from typing import Any, cast

import av
from aion.store import Seldom
from aiortc import MediaStreamTrack
from aiortc.mediastreams import MediaStreamError
from av.video.reformatter import ColorRange, Colorspace, VideoReformatter
from peer import Peer
from settings import BrowserSettings
from sockets import SignallingError, race

JPEG_QUANTIZER = 4  # roughly a browser's JPEG quality of 0.8
MAX_BUFFERED = 1500  # audio packets (30 s) or messages buffered for RabbitMQ
MAX_GAP_SECONDS = 2.0  # the most lost audio to fill with silence
STALL_SECONDS = 1.0  # a track counts as stalled when its next frame is this much overdue


class IncomingMedia:
    """Reads all tracks continuously. Audio and messages wait in bounded buffers. A frame is dropped unless `next_frame` awaits it."""

    def __init__(self, peer: Peer, settings: BrowserSettings, sample_rate: int) -> None:
        """Raises SignallingError if the peer offers nothing that the settings ask for."""
        self.samples: asyncio.Queue[bytes] = asyncio.Queue(MAX_BUFFERED)
        self.messages: asyncio.Queue[bytes] = asyncio.Queue(MAX_BUFFERED)
        self._settings = settings
        self._sample_rate = sample_rate
        is_enabled = {"video": settings["camera"] != "none", "audio": settings["microphone"]}
        self._tracks = [track for kind in is_enabled if (track := peer.receive(kind, is_enabled[kind]))]
        # When each enabled track last delivered. Tracks without an entry are read and discarded.
        self._last_seen = {track.kind: 0.0 for track in self._tracks if is_enabled[track.kind]}
        # `on_message` registers the handler, and returns whether the peer offers a data channel.
        if not (settings["messages"] and peer.on_message(self._on_message)) and not self._last_seen:
            names = [
                name
                for name, enabled in zip(("video", "audio", "a data channel"), (*is_enabled.values(), settings["messages"]), strict=True)
                if enabled
            ]
            raise SignallingError(HTTPStatus.UNPROCESSABLE_ENTITY, f"The offer contains none of the configured inputs: send {' or '.join(names)}.")
        self._next_frame: asyncio.Future[av.VideoFrame] | None = None
        self._reformatter = VideoReformatter()
        self._drop_log = Seldom()

    async def read(self) -> None:
        """Reads the tracks until one of them ends."""
        readers: dict[str, Callable[[MediaStreamTrack], Awaitable[None]]] = {"video": self._read_video, "audio": self._read_audio}

        async def read(track: MediaStreamTrack) -> None:
            with contextlib.suppress(MediaStreamError):
                await (readers[track.kind] if track.kind in self._last_seen else _discard)(track)

        # The event is never set. It keeps this call waiting if the peer has only a data channel.
        await race(*map(read, self._tracks), asyncio.Event().wait())

    def is_flowing(self) -> bool:
        """Returns whether every track that the settings ask for is delivering."""
        frame_intervals = {"video": 1 / self._settings["framesPerSecond"], "audio": 0.0}
        return all(time.monotonic() - seen_at < STALL_SECONDS + frame_intervals[kind] for kind, seen_at in self._last_seen.items())

    async def next_frame(self) -> tuple[bytes, float]:
        """Waits for the next frame. Returns it as a JPEG, with its arrival time on the monotonic clock."""
        self._next_frame = asyncio.get_running_loop().create_future()
        frame, arrived_at = await self._next_frame, self._last_seen["video"]
        return await asyncio.to_thread(self._jpeg, frame), arrived_at

    async def _read_video(self, track: MediaStreamTrack) -> None:
        while True:
            frame = cast(av.VideoFrame, await track.recv())
            self._last_seen["video"] = time.monotonic()
            if self._next_frame and not self._next_frame.done():
                self._next_frame.set_result(frame)

    async def _read_audio(self, track: MediaStreamTrack) -> None:
        resampler, rate, previous_end = None, None, None
        while True:
            frame = cast(av.AudioFrame, await track.recv())
            self._last_seen["audio"] = time.monotonic()
            if resampler is None or rate != frame.sample_rate:  # a peer may change its codec
                resampler, rate = av.AudioResampler("s16", "mono", self._sample_rate), frame.sample_rate
            start = float(cast(int, frame.pts) * cast(Fraction, frame.time_base))
            # Replace lost packets with silence, so that the following audio keeps its timing.
            silence = bytes(2 * round(min(max(start - previous_end, 0), MAX_GAP_SECONDS) * self._sample_rate)) if previous_end is not None else b""
            previous_end = start + frame.samples / frame.sample_rate
            self._enqueue(self.samples, silence + b"".join(bytes(part.planes[0])[: 2 * part.samples] for part in resampler.resample(frame)))

    def _on_message(self, message: bytes | str) -> None:
        self._enqueue(self.messages, message.encode() if isinstance(message, str) else message)

    def _enqueue(self, queue: asyncio.Queue[bytes], data: bytes) -> None:
        try:
            queue.put_nowait(data)
        except asyncio.QueueFull:
            self._drop_log.warning("sound or messages are dropped, because they arrive faster than RabbitMQ accepts them")

    def _jpeg(self, frame: av.VideoFrame) -> bytes:
        scale = min(1, self._settings["pixels"] / max(frame.width, frame.height))
        encoder = av.CodecContext.create("mjpeg", "w")
        encoder.width, encoder.height = (max(1, round(side * scale)) for side in (frame.width, frame.height))
        encoder.pix_fmt, encoder.color_range, encoder.time_base, encoder.thread_count = "yuv420p", ColorRange.JPEG, Fraction(1), 1
        encoder.qmin = encoder.qmax = JPEG_QUANTIZER
        colours: dict[str, Any] = {"src_color_range": frame.color_range, "dst_color_range": ColorRange.JPEG, "dst_colorspace": Colorspace.ITU601}
        picture = self._reformatter.reformat(frame, encoder.width, encoder.height, "yuv420p", threads=1, **colours)
        picture.pts = None
        return b"".join(map(bytes, encoder.encode(picture)))


async def _discard(track: MediaStreamTrack) -> None:
    while True:
        await track.recv()
