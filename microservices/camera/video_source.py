"""Reads a camera on a dedicated thread and keeps only the newest frame.

`Source.take` returns frames at a fixed rate. `Source.fresh` returns a single frame that was captured after a given time.
"""

from __future__ import annotations

import errno
import logging
import math
import os
import re
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Self

import cv2
import numpy as np
from camera_address import encoded, shown
from readymade.frame_check import FrameCheck
from stream_clock import StreamClock

STOP_TIMEOUT = 5.0  # time to finish the current frame at shutdown; AION kills the process after 10 s
ANSWER = 10_000  # the timeout in milliseconds for opening and reading a network camera
FIRST_PAUSE, LONGEST_PAUSE = 1.0, 15.0  # seconds between attempts to open the camera
MAX_LAG = 1.0  # `take` gets no frame that is older
IDLE_CHECK = 10.0  # time between requests to an HTTP camera while no pictures are needed
CHECK_EVERY = 1.0  # time between keyframe checks while no frames are needed
USUAL_RATE = 25.0  # frames per second assumed for a file that specifies no rate
SIZES = (1920, 1080), (1280, 720), (640, 480)  # tried in order; the last, OpenCV's default, loses distant people
USB_RATE = 30.0  # frames per second that most USB cameras support
STOPPED, UNPLUGGED = "it sends no pictures any more", "look whether the camera is plugged in"
NO_PICTURE = "it has no picture that can be read"
LAGS = "its stream falls behind, because the network or this device is too slow for it; choose a smaller stream"

# Use TCP, because UDP packet loss on a busy network corrupts pictures. This variable is the only way to pass the option to FFmpeg.
os.environ.setdefault("OPENCV_FFMPEG_CAPTURE_OPTIONS", "rtsp_transport;tcp")
log = logging.getLogger("camera")


@dataclass(frozen=True, slots=True)
class Frame:
    """A picture and its capture time."""

    picture: np.ndarray
    at: float
    """The capture time in epoch seconds."""
    clock: float
    """The capture time on the monotonic clock."""
    keyframe: bool = True
    """Whether it was encoded without reference to other frames."""


class Pace:
    """Limits the rate at which frames are selected."""

    def __init__(self, rate: float) -> None:
        """``rate`` is in frames per second. With 0, no frame is ever due."""
        self._every, self._next = (1 / rate, 0.0) if rate else (0.0, float("inf"))

    def wait(self, now: float) -> float:
        """Returns the seconds until the next frame is due."""
        return self._next - now

    def due(self, now: float) -> bool:
        """Returns whether a frame is due."""
        return now >= self._next

    def took(self, now: float) -> None:
        """Records that a frame was selected, and schedules the next one."""
        self._next = max(self._next + self._every, now)


class Source:
    """A video source: a file (looped at its own speed), a device such as /dev/video0, or a URL such as rtsp://..."""

    def __init__(self, address: str, rate: float, report: Callable[[str], None] | None = None, check: FrameCheck | None = None) -> None:
        """`rate` is the maximum number of frames per second for `take`. With 0, only `fresh` returns frames.

        If `report` is given, problems are passed to it instead of being logged, and so is an empty string on recovery. `take` skips
        frames in which `check` finds a fault.
        """
        self._check, self._check_at = check, 0.0
        self._report = report
        # The earliest capture time that `fresh` is waiting for, or infinity if it is not waiting.
        self._wanted_since = math.inf
        # The `since` of the last call to `fresh`. Unlike `_wanted_since`, it is kept when the frame arrives.
        self._asked_since = math.inf
        self._fresh: Frame | None = None
        self._address, self._rate, self._pace = address, rate, Pace(rate)
        self._ready = threading.Condition()
        self._newest: Frame | None = None
        self.passed_over = 0
        """The number of frames that were replaced by a newer one before being taken."""
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="source", daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        # Wait for the reader thread, because OpenCV aborts if the process exits in the middle of a frame.
        self._stopping.set()
        with self._ready:
            self._ready.notify_all()
        self._thread.join(STOP_TIMEOUT)

    def take(self, limit: float) -> Frame | None:
        """Removes and returns the newest frame. Waits up to `limit` seconds for one."""
        with self._ready:
            self._ready.wait_for(lambda: self._newest is not None, limit)
            frame, self._newest = self._newest, None
            return frame

    def fresh(self, since: float, limit: float) -> Frame | None:
        """Returns the first frame known to be captured after `since`, a `time.monotonic` value.

        Waits up to `limit` seconds. Another call with the same `since` continues the wait.
        """
        with self._ready:
            if since != self._asked_since:
                self._fresh, self._wanted_since, self._asked_since = None, since, since
                self._ready.notify_all()
            self._ready.wait_for(lambda: self._fresh is not None, limit)
            return self._fresh

    def _run(self) -> None:
        pause, reported = FIRST_PAUSE, ""
        while not self._stopping.is_set():
            started = time.monotonic()
            try:
                problem = self._read()
            except (OSError, ValueError, cv2.error) as error:  # may be temporary, such as a missing share or an undecodable picture
                # Don't use the full message, which may contain the URL with its password.
                problem = f"it can't be read: {getattr(error, 'strerror', None) or getattr(error, 'err', None) or type(error).__name__}"
            if self._stopping.is_set():
                return
            if self._report:
                self._report(problem)
            elif problem and (problem != reported or problem == STOPPED):  # log STOPPED each time, because the source worked in between
                log.warning("%s: %s; tried again until it is there", shown(self._address), problem)
            reported = problem
            if problem in ("", LAGS) or time.monotonic() - started > LONGEST_PAUSE:
                pause = FIRST_PAUSE  # a source that worked for a while usually recovers quickly
            if problem:
                self._stopping.wait(pause)
                pause = min(pause * 2, LONGEST_PAUSE)

    def _read(self) -> str:
        """Opens the source and reads until it ends. Returns the problem, or "" at the normal end of a file or request."""
        opened = time.monotonic()
        remote = "://" in self._address  # checked first, because a URL may be too long for a file name
        file = not remote and Path(self._address).is_file()
        reason = "OpenCV finds no video in it"
        if remote:
            reason = "look whether the camera answers at this address, and whether user and password are right"
            limits = [cv2.CAP_PROP_OPEN_TIMEOUT_MSEC, ANSWER, cv2.CAP_PROP_READ_TIMEOUT_MSEC, ANSWER]
            # Use one decoder thread, because each additional thread delays the output by one frame.
            video = cv2.VideoCapture(encoded(self._address), cv2.CAP_FFMPEG, [*limits, cv2.CAP_PROP_N_THREADS, 1])
        elif device := re.fullmatch(r"/dev/video(\d+)", os.path.realpath(self._address)):
            video = cv2.VideoCapture(int(device[1]), cv2.CAP_V4L2)  # also for a symlink such as /dev/v4l/by-id/...
            if video.isOpened():
                enlarge(video, self._rate)
            else:
                reason = refusal(device[0])
        elif file:
            video = cv2.VideoCapture(self._address)
            if self._check:
                self._check.rewind()
        else:
            return "there is no such file or device" + f"; {UNPLUGGED}" * self._address.startswith("/dev/")
        try:
            if not video.isOpened():
                return f"it can't be opened: {reason}"
            if not (self._address.lower().startswith("http") and _has_single_pictures(video)):
                return self._read_frames(video, 1 / (video.get(cv2.CAP_PROP_FPS) or USUAL_RATE) if file else 0.0)
            if not self._read_pictures(video, opened):
                return NO_PICTURE
        finally:
            video.release()
        with self._ready:
            # Delay the next HTTP request until `take` or `fresh` needs a picture, but at most for IDLE_CHECK.
            self._ready.wait_for(lambda: self._wanted_since < math.inf or self._stopping.is_set(), min(self._pace.wait(time.monotonic()), IDLE_CHECK))
        return ""

    def _read_frames(self, video: cv2.VideoCapture, step: float) -> str:
        """Reads frames until the stream ends, and returns the problem, if any.

        `step` is a file's frame interval in seconds, or 0 for a camera.
        """
        count, started, clock = 0, time.monotonic(), StreamClock()
        while not self._stopping.is_set() and video.grab():
            count += 1
            if step:
                self._stopping.wait(max(0.0, started + count * step - time.monotonic()))
            now, position = time.monotonic(), video.get(cv2.CAP_PROP_POS_MSEC) / 1000
            # HLS arrives in segments of several seconds, so it would always appear to lag.
            timed = not step and position > 0 and ".m3u8" not in self._address
            taken = clock.taken(position, now) if timed else now
            if clock.lags:
                return LAGS
            if self._report and (clock.trusted or (not timed and count > 1)):
                self._report("")
            self._offer(video, taken, certain=bool(step) or (timed and clock.trusted))
        # The end of a file is normal. A camera should never end.
        return "" if step and count else STOPPED if count else NO_PICTURE

    def _read_pictures(self, video: cv2.VideoCapture, opened: float) -> bool:
        """Reads the pictures of one MJPEG or snapshot request, and returns whether there were any.

        They have no timestamps, so lag can't be detected. A short request limits the lag, because no picture is older than its request.
        """
        if not video.grab():
            return False
        if self._report:
            self._report("")
        offered = self._offer(video, opened, certain=True, oldest=math.inf)
        # At high frame rates, reuse this request for up to MAX_LAG, unless `fresh` is waiting for a new one.
        while self._rate * MAX_LAG > 1 and self._wanted_since == math.inf and video.grab() and time.monotonic() < opened + MAX_LAG:
            self._offer(video, time.monotonic(), certain=False)
        return offered

    def _offer(self, video: cv2.VideoCapture, taken: float, certain: bool, oldest: float = MAX_LAG) -> bool:
        """Decodes and stores the grabbed frame if it is needed. Returns False for a corrupt picture.

        `fresh` receives the frame only if `certain`. `take` receives it only if it is at most `oldest` seconds old.
        """
        now, at = time.monotonic(), time.time()
        due = self._pace.due(now) and now - taken <= oldest
        keyframe = not self._check or video.get(cv2.CAP_PROP_FRAME_TYPE) not in (ord("P"), ord("B"))
        # Skip the frame unless `take`, `fresh` or the periodic frame check needs it.
        if not due and not (certain and taken >= self._wanted_since) and not (self._check and keyframe and now >= self._check_at):
            return True
        good, picture = video.retrieve()
        if not good or picture is None or not picture.size:
            return False
        frame = Frame(picture, at - (now - taken), taken, keyframe)
        if self._check:
            self._check.see(picture, keyframe, now)
            self._check_at = now + CHECK_EVERY if keyframe else self._check_at
        with self._ready:
            if certain and taken >= self._wanted_since:
                self._fresh, self._wanted_since = frame, math.inf
            if due:
                self._pace.took(now)
                self.passed_over += self._newest is not None
                self._newest = None if self._check and self._check.fault else frame
            self._ready.notify_all()
        return True


def _has_single_pictures(video: cv2.VideoCapture) -> bool:
    codec = (int(video.get(cv2.CAP_PROP_FOURCC)) & 0xFFFFFFFF).to_bytes(4, "little").upper()
    return codec in (b"MJPG", b"MPNG", b"PNG ") and video.get(cv2.CAP_PROP_FRAME_COUNT) <= 1


def enlarge(video: cv2.VideoCapture, rate: float) -> None:
    """Sets a USB camera to the largest common resolution that still delivers `rate` frames per second."""
    # USB is too slow for large uncompressed pictures at a high rate.
    video.set(cv2.CAP_PROP_FOURCC, cv2.VideoWriter.fourcc(*"MJPG"))
    for width, height in SIZES:
        # OpenCV applies width and height together, and the camera picks its nearest resolution.
        video.set(cv2.CAP_PROP_FRAME_WIDTH, width)
        sized = video.set(cv2.CAP_PROP_FRAME_HEIGHT, height)
        # Set the rate for every resolution. Otherwise OpenCV requests only the rate granted for the previous one.
        video.set(cv2.CAP_PROP_FPS, max(rate, USB_RATE))
        if sized and not 0 < video.get(cv2.CAP_PROP_FPS) < rate:
            return


def refusal(device: str) -> str:
    """Finds out why a device can't be opened, which OpenCV does not report."""
    try:
        os.close(os.open(device, os.O_RDWR | os.O_NONBLOCK))
    except PermissionError:
        return "this user may not use it; add the user to the group video (sudo adduser USER video), log in again and start AION again"
    except OSError as error:
        if error.errno != errno.EBUSY:
            return UNPLUGGED
    return "another program uses it, or it is not the camera's device for pictures: many cameras have two devices"
