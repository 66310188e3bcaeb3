"""Plays the cameras of benchmarks/cameras: live H.264 streams, as MPEG-TS over HTTP on loopback."""

import contextlib
import http.server
import itertools
import threading
import time
from collections.abc import Iterable, Iterator
from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import av
import cv2
import numpy as np

KEYFRAME_SECONDS, NOISE_LEVELS, BITS_PER_PIXEL = 2, 3, 0.13  # 4 Mbit/s for Full HD at 15 frames a second


class Case(NamedTuple):
    """The number of cameras, their pictures' height, and their frames a second."""

    cameras: int
    height: int
    fps: int

    def __str__(self) -> str:
        return f"{self.cameras}x{self.height}@{self.fps}"


class Streams(http.server.ThreadingHTTPServer):
    """Each camera shows its own part of the video for a fifth of the cycle, and then the empty scene. Both get sensor noise."""

    def __init__(self, case: Case, video: Path, cycle_seconds: int, cache: Path) -> None:
        """Encodes the clips that the folder `cache` lacks."""
        super().__init__(("127.0.0.1", 0), _Camera)
        self.case, self._cycle_seconds, self._video = case, cycle_seconds, cv2.VideoCapture(str(video))
        self.urls = [f"http://127.0.0.1:{self.server_port}/{camera}" for camera in range(case.cameras)]
        self._length = self._video.get(cv2.CAP_PROP_FRAME_COUNT) / self._video.get(cv2.CAP_PROP_FPS)
        busy_seconds, name = cycle_seconds // 5, f"{video.stem}-{case.height}-{case.fps}-{cycle_seconds}"
        self.template = cache / f"{name}-still.ts"
        still = self._clip(self.template, self._empty_scene(cycle_seconds - busy_seconds))
        starts = (int(camera * (self._length - busy_seconds) / case.cameras) for camera in range(case.cameras))
        self.clips = [self._clip(cache / f"{name}-{start}.ts", self._part(start, busy_seconds)) + still for start in starts]
        self._origin = time.time()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def busy_since(self, camera: int) -> float:
        """Returns when the camera first became busy, in epoch seconds. The small term keeps the cameras' frames from arriving together."""
        return self._origin - camera / self.case.cameras * (self._cycle_seconds + 1 / self.case.fps)

    def _part(self, start: float, seconds: float) -> Iterator[np.ndarray]:
        rate = self._video.get(cv2.CAP_PROP_FPS)
        self._video.set(cv2.CAP_PROP_POS_FRAMES, round(start * rate))
        read = 0
        for frame in range(round(seconds * self.case.fps)):
            while read <= frame * rate / self.case.fps:
                picture, read = self._video.read()[1], read + 1
            yield picture

    def _empty_scene(self, seconds: int) -> Iterator[np.ndarray]:
        """Yields the median of the video, which shows nothing that moves."""
        samples = [next(self._part(self._length * index / 25, 1)) for index in range(25)]
        yield from itertools.repeat(np.median(samples, axis=0).astype(np.uint8), seconds * self.case.fps)

    def _clip(self, file: Path, pictures: Iterable[np.ndarray]) -> list[bytes]:
        if not file.exists():
            file.parent.mkdir(parents=True, exist_ok=True)
            self._encode(file.with_suffix(".part"), pictures)
            file.with_suffix(".part").rename(file)
        with av.open(file) as clip:
            return [bytes(packet) for packet in clip.demux() if packet.size]

    def _encode(self, file: Path, pictures: Iterable[np.ndarray]) -> None:
        height, width, fps, random = self.case.height, self.case.height * 16 // 9, self.case.fps, np.random.default_rng(0)
        noise = random.normal(0, NOISE_LEVELS, (2 * height, width, 1)).astype(np.int8).repeat(3, axis=2)
        with av.open(file, "w", format="mpegts") as clip:
            stream = clip.add_stream("libx264", fps, {"preset": "veryfast", "bf": "0", "g": str(KEYFRAME_SECONDS * fps), "sc_threshold": "0"})
            stream.width, stream.height, stream.bit_rate = width, height, round(BITS_PER_PIXEL * width * height * fps)
            for picture in pictures:
                margin = max(0, len(picture) - picture.shape[1] * 9 // 16) // 2
                scaled = cv2.resize(picture[margin : len(picture) - margin], (width, height))
                noisy = cv2.add(scaled, noise[random.integers(height) :][:height], dtype=cv2.CV_8U)
                planes = cv2.cvtColor(noisy, cv2.COLOR_BGR2YUV_I420).astype(np.uint8)
                clip.mux(stream.encode(av.VideoFrame.from_ndarray(planes, "yuv420p")))
            clip.mux(stream.encode())


class _Camera(http.server.BaseHTTPRequestHandler):
    server: Streams

    def do_GET(self) -> None:
        camera, fps = int(self.path[1:]), self.server.case.fps
        clip, origin = self.server.clips[camera], self.server.busy_since(camera)
        first = int((time.time() - origin) / KEYFRAME_SECONDS + 1) * KEYFRAME_SECONDS * fps
        self.send_response(200)
        self.end_headers()
        with (
            contextlib.suppress(OSError, av.FFmpegError),  # the reader has disconnected
            av.open(self.server.template) as template,
            av.open(self.wfile, "w", format="mpegts", options={"flush_packets": "1"}) as live,
        ):
            stream = live.add_stream_from_template(template.streams[0])
            for frame in itertools.count(first):
                packet = av.Packet(clip[frame % len(clip)])
                packet.stream, packet.time_base, packet.pts, packet.dts = stream, Fraction(1, fps), frame - first, frame - first
                time.sleep(max(0, origin + frame / fps - time.time()))
                live.mux(packet)

    def log_message(self, *_: object) -> None:
        """Logs nothing."""
