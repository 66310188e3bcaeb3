"""Captures frames from a network camera, a USB camera or a video file, at a fixed rate or once per kanban.

A frame is unusable if it is blank or frozen, or shows a covered lens. FrameCheck detects a covered lens by comparing the frame with the
camera's usual scene, which it learns. The scene is stored for each URL, so that it survives a restart.
"""

import os
import time
import zlib
from dataclasses import replace
from pathlib import Path
from typing import NotRequired, TypedDict

# Silence OpenCV and FFmpeg, whose messages may contain the URL with its password. OpenCV reads these variables on import.
os.environ.update(OPENCV_LOG_LEVEL="SILENT", OPENCV_FFMPEG_LOGLEVEL="-8")

import aion
import cv2
from aion.store import Seldom
from camera_address import shown
from readymade import incoming, template
from readymade.frame_check import FrameCheck
from readymade.payload_window import PayloadWindow, reader_count
from readymade.periodic_frames import FRAMES_PER_READER, FrameRate
from readymade.retry import Backoff, TryLater
from readymade.scene_file import load_and_autosave
from readymade.service import Service
from readymade.settings import load
from readymade.stillness import STREAM_FIELD
from still_frames import AGE_FIELD, StillFrames
from video_source import Frame, Source

JPEG_QUALITY = 90
RETRY_PAUSE_SECONDS = 0.1  # the wait after an unusable frame; with an HTTP camera, each attempt is a request
POLL_INTERVAL_SECONDS = 0.5  # time between checks for shutdown


class CameraSettings(TypedDict):
    url: str
    every: NotRequired[int]  # milliseconds between frames; without it, only a kanban triggers a frame
    pixels: int  # maximum length of a frame's longer side
    maxAge: int  # seconds from the start of its flow within which a kanban still gets a frame
    plain: bool  # whether the scene may be featureless, which turns off the check for a covered lens
    skipStill: bool  # whether the stream repeats its last JPEG while the scene is still


class Camera:
    """Sends a camera's frames: with `stream` at the interval `every`, and with `shoot` once for each incoming kanban.

    The camera is read continuously even without `every`, because an unread stream fills its buffers with stale frames.
    """

    def __init__(self, service: Service, settings: CameraSettings) -> None:
        url = settings["url"]
        address = url if "://" in url else str(Path(os.environ.get("AION_SERVICES_DIR", ""), url))
        self._service = service
        self._settings = settings
        self._subject = f"the camera {shown(address)}"
        self._backoff = Backoff(self._subject, service.stopping)
        scene = load_and_autosave(service.here.data_path / f".scene-{zlib.crc32(shown(url).encode()):08x}", service.stopping)
        self._frame_check, self._fault_log = FrameCheck(None if settings["plain"] else scene, "every" not in settings), Seldom()
        self._rate = FrameRate(service.here, time.monotonic())
        self.source = Source(address, 1000 / settings["every"] if "every" in settings else 0, self._report, self._frame_check)

    def outage(self) -> str:
        """Returns why the camera delivers no frames, or only unusable ones. Empty if it works."""
        # A connection failure takes precedence over unusable frames.
        if Backoff.current_outage() or not (fault := self._frame_check.fault):
            return Backoff.current_outage()
        self._fault_log.warning("%s: %s", self._subject, fault)
        return f"{self._subject}: {fault}"

    def warning(self) -> str:
        """Returns why the camera sends too few frames. Empty during an outage, when the rate is not measured."""
        return "" if self.outage() else self._rate.fault

    def stream(self) -> None:
        """Starts a flow for each frame until the process stops. Skips frames while the next services are busy."""
        service, drop_log = self._service, Seldom()
        # The window limits how many frames the next services (the readers) may have unfinished.
        # With `skipStill`, a model's work comes in bursts, after which it catches up quickly. One more frame bridges such a burst.
        window = PayloadWindow(service.here, "frame", (FRAMES_PER_READER + self._settings["skipStill"]) * reader_count())
        still_frames = StillFrames(self._jpeg) if self._settings["skipStill"] else None
        while not service.stopping.is_set():
            if not (frame := self.source.take(POLL_INTERVAL_SECONDS)):
                continue
            self._rate.count(has_room := window.has_room(), time.monotonic(), window.last_freed_at)
            if has_room:
                # Start the flow first. `track` goes by the flow's time, which must not depend on whether the frame is encoded.
                kanban = incoming.first_kanban(service.here, self._metadata(frame))
                jpeg, fields = still_frames.next(frame) if still_frames else (self._jpeg(frame), {})
                try:
                    kanban = window.attach(replace(kanban, metadata={**kanban.metadata, **fields}), jpeg)
                except OSError as error:
                    drop_log.warning("frames are dropped, because they could not be stored in the cache or on disk: %s", error)
                else:
                    service.begin(kanban).result()

    def shoot(self, work: aion.Work) -> None:
        """Forwards the kanban with a fresh frame. Gives up after `maxAge`, because a late frame would show a different workpiece."""
        deadline = template.deadline(work, self._settings["maxAge"])
        since, cause, saw_unusable_frame = time.monotonic(), "the kanban arrived too late", False
        while (remaining := deadline - time.monotonic()) > 0:
            if self._service.stopping.is_set():
                raise TryLater("the microservice stopped before it got a frame")
            # Check the deadline again, because the process may have been suspended while waiting.
            if (frame := self.source.take_fresh(since, min(remaining, POLL_INTERVAL_SECONDS))) and time.monotonic() <= deadline:
                if self._frame_check.claim(frame.picture, frame.keyframe):
                    jpeg = aion.Payload(self._jpeg(frame), readers=reader_count())
                    # The trigger may stem from a stream with `skipStill`, whose fields would let `model` skip this frame.
                    given = {name: value for name, value in work.kanban.metadata.items() if name not in (STREAM_FIELD, AGE_FIELD)}
                    work.finish({**self._metadata(frame), **given}, success=True, payloads={"frame": jpeg})
                    return
                self._service.stopping.wait(RETRY_PAUSE_SECONDS)
                since, saw_unusable_frame = time.monotonic(), True
            cause = Backoff.current_outage() or f"{self._subject} has sent no frame that is known to be current"
        cause = f"{self._subject}: {self._frame_check.record_miss()}" if saw_unusable_frame else cause
        raise aion.GiveUp(f"no fresh frame within {self._settings['maxAge']} s of the start of the flow ('maxAge'): {cause}")

    def _metadata(self, frame: Frame) -> dict[str, object]:
        # `at` is the capture time in epoch seconds, and `clock` is the same moment on the monotonic clock.
        return {"camera": self._service.here.instance, "at": frame.at, "clock": frame.clock}

    def _jpeg(self, frame: Frame) -> bytes:
        picture = frame.picture
        if (scale := self._settings["pixels"] / max(picture.shape[:2])) < 1:
            picture = cv2.resize(picture, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
        return cv2.imencode(".jpg", picture, [cv2.IMWRITE_JPEG_QUALITY, JPEG_QUALITY])[1].tobytes()

    def _report(self, problem: str) -> None:
        here = self._service.here
        self._service.outage_log.is_unreachable[here.instance if here.scale > 1 else here.service] = bool(problem or self._frame_check.fault)
        if problem:
            self._backoff.record_failure(TryLater(f"{self._subject}: {problem}"))
        else:
            self._backoff.record_success()


def main() -> None:
    settings, service = load(__file__, CameraSettings), Service()
    cv2.setNumThreads(1)  # OpenCV's idle threads spin after each call, on cores that the model and other cameras need.
    camera = Camera(service, settings)
    service.outage, service.warning = camera.outage, camera.warning
    with camera.source:
        service.run(camera.shoot, camera.stream if "every" in settings else None)


if __name__ == "__main__":
    main()
