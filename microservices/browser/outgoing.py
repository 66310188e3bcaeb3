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
from sockets import tell
from websockets.asyncio.server import ServerConnection

CLOCK = 90_000  # the RTP clock rate for video
MAX_SIDE = 1920  # a larger frame is scaled down
MAX_PIXELS = 50_000_000  # the largest frame that is decoded
KEY_FRAME_PAUSE = 0.5  # minimum time between key frames, so that one viewer's bad link can't force them on everyone
KEY_FRAME_EVERY = 2.0  # for WHEP viewers: a relay such as go2rtc requests no key frame when a player joins
MAX_WAITING = 30  # the limit for each viewer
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
        self._waiting: asyncio.Queue[tuple[dict[str, Any], av.Packet]] = asyncio.Queue(MAX_WAITING)
        self._notices: deque[dict[str, Any]] = deque(maxlen=MAX_WAITING)
        self._noticed = asyncio.Event()
        self._has_key_frame = False
        self._sent: dict[str, Any] | None = None  # the metadata of the last packet
        peer.send(self, lambda: self.on_picture_loss())

    def put(self, frame: EncodedVideoFrame) -> None:
        """Queues a frame without blocking. After an overflow, drops frames until the next key frame."""
        if frame.packet is None:
            return self._notice(frame.metadata, None)
        self._has_key_frame = (self._has_key_frame or frame.packet.is_keyframe) and not self._waiting.full()
        if not self._has_key_frame:
            return self.on_picture_loss()
        self._waiting.put_nowait((frame.metadata, frame.packet))

    async def recv(self) -> av.Packet:
        """Returns the next packet. aiortc calls this once connected, and again after sending each packet."""
        self.connected.set()
        if self._sent is not None:
            self._notice(self._sent, self._peer.last_timestamp())
        self._sent, packet = await self._waiting.get()
        return packet

    def _notice(self, metadata: dict[str, Any], timestamp: int | None) -> None:
        """Queues a frame's metadata for `tell_metadata`. `timestamp` is its RTP timestamp, or None if it could not be encoded."""
        self._notices.append({"metadata": metadata, "timestamp": timestamp})
        self._noticed.set()

    async def tell_metadata(self, page: ServerConnection) -> None:
        """Sends each frame's metadata to the page, which matches it to the video frame by its RTP timestamp."""
        self.is_page = True
        while await self._noticed.wait():
            self._noticed.clear()
            while self._notices:
                await tell(page, "video", **self._notices.popleft())


class VideoFeed:
    """Encodes the newest frame while there are viewers. Skips frames if the device is too slow."""

    def __init__(self, codec: str, newest: Callable[[], Frame | None]) -> None:
        """`codec` is `VP8` or `H264`."""
        self._codec = codec
        self._newest = newest
        self._viewers: set[Viewer] = set()
        self._woken = asyncio.Event()
        self._key_frame_wanted = False
        self._task: asyncio.Task[None] | None = None
        self._unreadable = Seldom()

    def wake(self) -> None:
        """Signals that a newer frame is available."""
        self._woken.set()

    async def serve(self, viewer: Viewer) -> None:
        """Sends frames to this viewer until the task is cancelled."""
        await viewer.connected.wait()
        viewer.on_picture_loss = self._want_key_frame
        self._viewers.add(viewer)
        self._task = self._task or asyncio.create_task(self._run())
        self._want_key_frame()
        try:
            await asyncio.shield(self._task)
        finally:
            self._viewers.remove(viewer)
            if not self._viewers:
                self._task.cancel()
                self._task = None

    def _want_key_frame(self) -> None:
        if not self._key_frame_wanted:
            self._key_frame_wanted = True
            self._woken.set()

    # Encodes each new frame for all viewers. Sends key frames on request, and periodically if a viewer is not AION's own page.
    async def _run(self) -> None:
        encoder, encoded, next_key_frame = Encoder(self._codec), None, 0.0
        while True:
            self._woken.clear()
            # The last key frame was sent KEY_FRAME_PAUSE before `next_key_frame`, the earliest time for another.
            if time.monotonic() >= next_key_frame - KEY_FRAME_PAUSE + KEY_FRAME_EVERY and not all(viewer.is_page for viewer in self._viewers):
                self._key_frame_wanted = True
            key_frame = self._key_frame_wanted and time.monotonic() >= next_key_frame
            if (frame := self._newest()) and (frame is not encoded or key_frame):
                if key_frame:
                    self._key_frame_wanted, next_key_frame = False, time.monotonic() + KEY_FRAME_PAUSE
                    # Wake up after the pause, to serve any key frame request that arrives during it.
                    asyncio.get_running_loop().call_later(KEY_FRAME_PAUSE + 0.01, self.wake)
                encoded, packet = frame, await asyncio.to_thread(encoder.encode, frame.picture, key_frame)
                if packet is None:
                    self._unreadable.warning("WebRTC shows only upright frames in JPEG or PNG; pages get the others on their WebSocket")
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
        if (frame := _decoded(picture)) is None:
            return None
        scale = min(1, MAX_SIDE / max(frame.width, frame.height))
        width, height = (max(2, round(side * scale) // 2 * 2) for side in (frame.width, frame.height))  # H.264 needs even sizes
        if self._context is None or (self._context.width, self._context.height) != (width, height):
            self._context = self._open(width, height)
        frame = self._reformatter.reformat(
            frame, width, height, "yuv420p", src_color_range=frame.color_range, dst_color_range=ColorRange.MPEG, threads=1
        )
        frame.pts, frame.time_base = round(time.monotonic() * CLOCK), Fraction(1, CLOCK)
        frame.pict_type = PictureType.I if key_frame else PictureType.NONE
        return next(iter(self._context.encode(frame)), None)

    def _open(self, width: int, height: int) -> av.VideoCodecContext:
        context = cast(av.VideoCodecContext, av.CodecContext.create(self._name, "w"))
        context.width, context.height, context.pix_fmt, context.options = width, height, "yuv420p", dict(self._options)
        context.time_base, context.framerate, context.thread_count = Fraction(1, CLOCK), Fraction(30), 1
        context.gop_size = 300  # long, because VideoFeed requests key frames when needed
        return context


def _decoded(picture: bytes) -> av.VideoFrame | None:
    if picture[:2] not in DECODERS:
        return None
    decoder = cast(av.VideoCodecContext, av.CodecContext.create(DECODERS[picture[:2]], "r"))
    decoder.options, decoder.thread_count = {"max_pixels": str(MAX_PIXELS)}, 1
    try:
        # Skip rotated JPEGs: a browser applies their Exif orientation, but the video would not.
        return next((frame for frame in decoder.decode(av.Packet(picture)) if not frame.rotation), None)
    except av.FFmpegError:
        return None
