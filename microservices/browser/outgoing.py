"""Sends live video over WebRTC.

A VideoFeed encodes each frame once per codec, and queues it for every Viewer. aiortc pulls the packets from there. A viewer is either
AION's own page, which also has a WebSocket, or a third-party WHEP player.
"""

import asyncio
import time
from collections import deque
from collections.abc import Callable
from fractions import Fraction
from typing import Any, NamedTuple, cast

import av
from aion.store import Seldom
from aiortc import MediaStreamTrack
from av.video.frame import PictureType
from av.video.reformatter import ColorRange, VideoReformatter
from live import Frame
from peer import Peer
from sockets import send_json
from websockets.asyncio.server import ServerConnection

RTP_CLOCK_HZ = 90_000  # the RTP clock rate for video
MAX_SIDE_PIXELS = 1920  # a larger frame is scaled down
MAX_PIXELS = 50_000_000  # the largest frame that is decoded
KEY_FRAME_PAUSE_SECONDS = 0.5  # minimum time between key frames, so that one viewer's bad link can't force them on everyone
KEY_FRAME_INTERVAL_SECONDS = 2.0  # for WHEP viewers: a relay such as go2rtc requests no key frame when a player joins
MAX_BUFFERED_FRAMES = 30  # the limit for each viewer
DECODERS = {b"\xff\xd8": "mjpeg", b"\x89P": "png"}
# Use constant quality instead of a bit rate: frames arrive at any rate, and a still scene should cost almost no bandwidth.
ENCODERS = {
    "VP8": (
        "libvpx",
        {"qmin": "20", "qmax": "20", "b": "20M", "deadline": "realtime", "cpu-used": "-8", "lag-in-frames": "0", "static-thresh": "100"},
    ),
    "H264": ("libx264", {"qp": "26", "preset": "veryfast", "tune": "zerolatency", "profile": "baseline", "forced-idr": "1"}),
}


class EncodedVideoFrame(NamedTuple):
    """An encoded frame. `packet` is None if the picture's format is not supported."""

    metadata: dict[str, Any]
    packet: av.Packet | None


class Viewer(MediaStreamTrack):
    """The outgoing video track of one peer."""

    kind = "video"

    def __init__(self, peer: Peer) -> None:
        """Raises SignallingError if the peer can't receive video."""
        super().__init__()
        self.connected = asyncio.Event()
        self.on_picture_loss: Callable[[], None] = lambda: None
        self.is_page = False
        self._peer = peer
        self._packets: asyncio.Queue[tuple[dict[str, Any], av.Packet]] = asyncio.Queue(MAX_BUFFERED_FRAMES)
        self._pending_metadata: deque[dict[str, Any]] = deque(maxlen=MAX_BUFFERED_FRAMES)
        self._metadata_queued = asyncio.Event()
        self._has_key_frame = False
        self._last_metadata: dict[str, Any] | None = None  # the metadata of the last packet
        peer.send(self, lambda: self.on_picture_loss())

    def put(self, frame: EncodedVideoFrame) -> None:
        """Queues a frame without blocking. After an overflow, drops frames until the next key frame."""
        if frame.packet is None:
            return self._queue_metadata(frame.metadata, None)
        self._has_key_frame = (self._has_key_frame or frame.packet.is_keyframe) and not self._packets.full()
        if not self._has_key_frame:
            return self.on_picture_loss()
        self._packets.put_nowait((frame.metadata, frame.packet))

    async def recv(self) -> av.Packet:
        """Returns the next packet. aiortc calls this once connected, and again after sending each packet."""
        self.connected.set()
        if self._last_metadata is not None:
            self._queue_metadata(self._last_metadata, self._peer.last_timestamp())
        self._last_metadata, packet = await self._packets.get()
        return packet

    def _queue_metadata(self, metadata: dict[str, Any], timestamp: int | None) -> None:
        """Queues a frame's metadata for `forward_metadata`. `timestamp` is its RTP timestamp, or None if it could not be encoded."""
        self._pending_metadata.append({"metadata": metadata, "timestamp": timestamp})
        self._metadata_queued.set()

    async def forward_metadata(self, page: ServerConnection) -> None:
        """Sends each frame's metadata to the page, which matches it to the video frame by its RTP timestamp."""
        self.is_page = True
        while await self._metadata_queued.wait():
            self._metadata_queued.clear()
            while self._pending_metadata:
                await send_json(page, "video", **self._pending_metadata.popleft())


class VideoFeed:
    """Encodes the newest frame while there are viewers. Skips frames if the device is too slow."""

    def __init__(self, codec: str, newest_frame: Callable[[], Frame | None]) -> None:
        """`codec` is `VP8` or `H264`."""
        self._codec = codec
        self._newest_frame = newest_frame
        self._viewers: set[Viewer] = set()
        self._woken = asyncio.Event()
        self._is_key_frame_requested = False
        self._task: asyncio.Task[None] | None = None
        self._unsupported_log = Seldom()

    def wake(self) -> None:
        """Signals that a newer frame is available."""
        self._woken.set()

    async def serve(self, viewer: Viewer) -> None:
        """Sends frames to this viewer until the task is cancelled."""
        await viewer.connected.wait()
        viewer.on_picture_loss = self._request_key_frame
        self._viewers.add(viewer)
        self._task = self._task or asyncio.create_task(self._run())
        self._request_key_frame()
        try:
            await asyncio.shield(self._task)
        finally:
            self._viewers.remove(viewer)
            if not self._viewers:
                self._task.cancel()
                self._task = None

    def _request_key_frame(self) -> None:
        if not self._is_key_frame_requested:
            self._is_key_frame_requested = True
            self._woken.set()

    # Encodes each new frame for all viewers. Sends key frames on request, and periodically if a viewer is not AION's own page.
    async def _run(self) -> None:
        encoder, last_encoded, next_key_frame_at = Encoder(self._codec), None, 0.0
        while True:
            self._woken.clear()
            # The last key frame was sent KEY_FRAME_PAUSE_SECONDS before `next_key_frame_at`, the earliest time for another.
            if time.monotonic() >= next_key_frame_at - KEY_FRAME_PAUSE_SECONDS + KEY_FRAME_INTERVAL_SECONDS and not all(
                viewer.is_page for viewer in self._viewers
            ):
                self._is_key_frame_requested = True
            key_frame = self._is_key_frame_requested and time.monotonic() >= next_key_frame_at
            if (frame := self._newest_frame()) and (frame is not last_encoded or key_frame):
                if key_frame:
                    self._is_key_frame_requested, next_key_frame_at = False, time.monotonic() + KEY_FRAME_PAUSE_SECONDS
                    # Wake up after the pause, to serve any key frame request that arrives during it.
                    asyncio.get_running_loop().call_later(KEY_FRAME_PAUSE_SECONDS + 0.01, self.wake)
                last_encoded, packet = frame, await asyncio.to_thread(encoder.encode, frame.picture, key_frame)
                if packet is None:
                    self._unsupported_log.warning("WebRTC shows only upright frames in JPEG or PNG; other frames are sent over the WebSocket")
                for viewer in self._viewers:
                    viewer.put(EncodedVideoFrame(frame.metadata, packet))
            await self._woken.wait()


class Encoder:
    """Encodes pictures into the packets of one video stream."""

    def __init__(self, codec: str) -> None:
        self._name, self._options = ENCODERS[codec]
        self._context: av.VideoCodecContext | None = None
        self._reformatter = VideoReformatter()

    def encode(self, picture: bytes, key_frame: bool) -> av.Packet | None:
        """Encodes a picture, timestamped with the current time. Blocks. Returns None for an unsupported picture."""
        if (frame := _decode(picture)) is None:
            return None
        scale = min(1, MAX_SIDE_PIXELS / max(frame.width, frame.height))
        width, height = (max(2, round(side * scale) // 2 * 2) for side in (frame.width, frame.height))  # H.264 needs even sizes
        if self._context is None or (self._context.width, self._context.height) != (width, height):
            self._context = self._open(width, height)
        frame = self._reformatter.reformat(
            frame, width, height, "yuv420p", src_color_range=frame.color_range, dst_color_range=ColorRange.MPEG, threads=1
        )
        frame.pts, frame.time_base = round(time.monotonic() * RTP_CLOCK_HZ), Fraction(1, RTP_CLOCK_HZ)
        frame.pict_type = PictureType.I if key_frame else PictureType.NONE
        return next(iter(self._context.encode(frame)), None)

    def _open(self, width: int, height: int) -> av.VideoCodecContext:
        context = cast(av.VideoCodecContext, av.CodecContext.create(self._name, "w"))
        context.width, context.height, context.pix_fmt, context.options = width, height, "yuv420p", dict(self._options)
        context.time_base, context.framerate, context.thread_count = Fraction(1, RTP_CLOCK_HZ), Fraction(30), 1
        context.gop_size = 300  # long, because VideoFeed requests key frames when needed
        return context


def _decode(picture: bytes) -> av.VideoFrame | None:
    if picture[:2] not in DECODERS:
        return None
    decoder = cast(av.VideoCodecContext, av.CodecContext.create(DECODERS[picture[:2]], "r"))
    decoder.options, decoder.thread_count = {"max_pixels": str(MAX_PIXELS)}, 1
    try:
        # Skip rotated JPEGs: a browser applies their Exif orientation, but the video would not.
        return next((frame for frame in decoder.decode(av.Packet(picture)) if not frame.rotation), None)
    except av.FFmpegError:
        return None
