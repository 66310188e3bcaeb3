"""Reads a camera on a dedicated thread and keeps only the newest frame.

`Source.take` returns frames at a fixed rate. `Source.take_fresh` returns a single frame that was captured after a given time.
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
from typing import TYPE_CHECKING, Self

import cv2
import numpy as np
from camera_address import encode_credentials, shown
from stream_clock import StreamClock

if TYPE_CHECKING:  # copies of 0.1.0's camera-watch example have only this folder on their path
    from readymade.frame_check import FrameCheck

STOP_TIMEOUT_SECONDS = 5.0  # time to finish the current frame at shutdown; AION kills the process after 10 s
ANSWER = 10_000  # how long to wait for a network camera's answer when opening or reading it, in milliseconds
FIRST_PAUSE, LONGEST_PAUSE = 1.0, 15.0  # the initial and the maximum backoff between attempts to open the camera, in seconds
MAX_LAG_SECONDS = 1.0  # a streamed frame that is already older than this when it is read is not offered to `take`
IDLE_REQUEST_SECONDS = 10.0  # time between requests to an HTTP camera while no pictures are needed
CHECK_INTERVAL_SECONDS = 1.0  # while no frames are needed, FrameCheck still gets a keyframe at this interval, to look for faults
USUAL_RATE = 25.0  # frames per second assumed for a file that specifies no rate
USB_RESOLUTIONS = (1920, 1080), (1280, 720), (640, 480)  # tried in order; the last is OpenCV's default, too coarse to detect distant people
USB_RATE = 30.0  # frames per second that most USB cameras support
STOPPED_PROBLEM, UNPLUGGED_HINT = "it has stopped sending pictures", "check that the camera is plugged in"
NO_PICTURE_PROBLEM = "it delivered no readable picture"
LAG_PROBLEM = "its stream falls behind, because the network or this device is too slow for it; choose a smaller stream"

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
    """Whether the picture was encoded without reference to other frames. Always True if the source has no FrameCheck."""


class Pace:
    """Limits the rate at which frames are selected."""

    def __init__(self, rate: float) -> None:
        """``rate`` is in frames per second. With 0, no frame is ever due."""
        self._interval, self._due_at = (1 / rate, 0.0) if rate else (0.0, float("inf"))

    def seconds_until_due(self, now: float) -> float:
        """Returns the seconds until the next frame is due."""
        return self._due_at - now

    def due(self, now: float) -> bool:
        """Returns whether a frame is due."""
        return now >= self._due_at

    def took(self, now: float) -> None:
        """Records that the caller took (selected) a frame at `now`, and schedules the next frame."""
        self._due_at = max(self._due_at + self._interval, now)


class Source:
    """A video source: a file (looped at its own speed), a device such as /dev/video0, or a URL such as rtsp://..."""

    def __init__(self, address: str, rate: float, report: Callable[[str], None] | None = None, check: FrameCheck | None = None) -> None:
        """`rate` is the maximum number of frames per second for `take`. With 0, only `take_fresh` returns frames.

        If `report` is given, problems are passed to it instead of being logged, and so is an empty string on recovery. `take` skips
        frames in which `check` finds a fault.
        """
        self._check, self._next_check_at = check, 0.0
        self._report = report
        # The earliest capture time that `take_fresh` is waiting for, or infinity if it is not waiting.
        self._fresh_since = math.inf
        # The `since` of the last call to `take_fresh`. Unlike `_fresh_since`, it is kept when the frame arrives.
        self._last_fresh_since = math.inf
        self._fresh_frame: Frame | None = None
        self._address, self._rate, self._pace = address, rate, Pace(rate)
        self._condition = threading.Condition()
        self._newest: Frame | None = None
        self.passed_over = 0
        """The number of frames that were skipped, because a newer frame replaced them before `take` returned them."""
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="source", daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        # Wait for the reader thread, because OpenCV aborts if the process exits in the middle of a frame.
        self._stopping.set()
        with self._condition:
            self._condition.notify_all()
        self._thread.join(STOP_TIMEOUT_SECONDS)

    def take(self, timeout: float) -> Frame | None:
        """Removes and returns the newest frame. Waits up to `timeout` seconds for one."""
        with self._condition:
            self._condition.wait_for(lambda: self._newest is not None, timeout)
            frame, self._newest = self._newest, None
            return frame

    def take_fresh(self, since: float, timeout: float) -> Frame | None:
        """Returns the first frame known to be captured after `since`, a `time.monotonic` value.

        Waits up to `timeout` seconds. Another call with the same `since` continues the wait.
        """
        with self._condition:
            if since != self._last_fresh_since:
                self._fresh_frame, self._fresh_since, self._last_fresh_since = None, since, since
                self._condition.notify_all()
            self._condition.wait_for(lambda: self._fresh_frame is not None, timeout)
            return self._fresh_frame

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
            elif problem and (problem != reported or problem == STOPPED_PROBLEM):
                # STOPPED_PROBLEM is logged each time, because the source worked in between.
                log.warning("%s: %s; retrying until the camera is available", shown(self._address), problem)
            reported = problem
            if problem in ("", LAG_PROBLEM) or time.monotonic() - started > LONGEST_PAUSE:
                pause = FIRST_PAUSE  # a source that worked for a while usually recovers quickly
            if problem:
                self._stopping.wait(pause)
                pause = min(pause * 2, LONGEST_PAUSE)

    def _read(self) -> str:
        """Opens the source and reads until it ends. Returns the problem, or "" at the normal end of a file or request."""
        opened_at = time.monotonic()
        is_remote = "://" in self._address  # checked first, because a URL may be too long for a file name
        is_file = not is_remote and Path(self._address).is_file()
        reason = "OpenCV found no video stream"
        if is_remote:
            reason = "check the camera's address, user and password"
            limits = [cv2.CAP_PROP_OPEN_TIMEOUT_MSEC, ANSWER, cv2.CAP_PROP_READ_TIMEOUT_MSEC, ANSWER]
            # Use one decoder thread, because each additional thread delays the output by one frame.
            video = cv2.VideoCapture(encode_credentials(self._address), cv2.CAP_FFMPEG, [*limits, cv2.CAP_PROP_N_THREADS, 1])
        elif device := re.fullmatch(r"/dev/video(\d+)", os.path.realpath(self._address)):
            video = cv2.VideoCapture(int(device[1]), cv2.CAP_V4L2)  # also for a symlink such as /dev/v4l/by-id/...
            if video.isOpened():
                _set_best_resolution(video, self._rate)
            else:
                reason = _diagnose_device(device[0])
        elif is_file:
            video = cv2.VideoCapture(self._address)
            if self._check:
                self._check.rewind()
        else:
            return "there is no such file or device" + f"; {UNPLUGGED_HINT}" * self._address.startswith("/dev/")
        try:
            if not video.isOpened():
                return f"it can't be opened: {reason}"
            if not (self._address.lower().startswith("http") and _has_single_pictures(video)):
                return self._read_frames(video, 1 / (video.get(cv2.CAP_PROP_FPS) or USUAL_RATE) if is_file else 0.0)
            if not self._read_pictures(video, opened_at):
                return NO_PICTURE_PROBLEM
        finally:
            video.release()
        with self._condition:
            # Delay the next HTTP request until `take` or `take_fresh` needs a picture, but at most for IDLE_REQUEST_SECONDS.
            self._condition.wait_for(
                lambda: self._fresh_since < math.inf or self._stopping.is_set(),
                min(self._pace.seconds_until_due(time.monotonic()), IDLE_REQUEST_SECONDS),
            )
        return ""

    def _read_frames(self, video: cv2.VideoCapture, interval: float) -> str:
        """Reads frames until the stream ends, and returns the problem, if any.

        `interval` is a file's frame interval in seconds, or 0 for a camera.
        """
        count, started, clock = 0, time.monotonic(), StreamClock()
        while not self._stopping.is_set() and video.grab():
            count += 1
            if interval:
                self._stopping.wait(max(0.0, started + count * interval - time.monotonic()))
            now, position = time.monotonic(), video.get(cv2.CAP_PROP_POS_MSEC) / 1000
            # HLS arrives in segments of several seconds, so it would always appear to lag.
            has_timestamps = not interval and position > 0 and ".m3u8" not in self._address
            captured_at = clock.capture_time(position, now) if has_timestamps else now
            if clock.is_lagging:
                return LAG_PROBLEM
            if self._report and (clock.is_trusted or (not has_timestamps and count > 1)):
                self._report("")
            self._offer(video, captured_at, is_time_reliable=bool(interval) or (has_timestamps and clock.is_trusted))
        # The end of a file is normal, but a camera should never end. A source without any frame is always a problem.
        return "" if interval and count else STOPPED_PROBLEM if count else NO_PICTURE_PROBLEM

    def _read_pictures(self, video: cv2.VideoCapture, opened_at: float) -> bool:
        """Reads the pictures of one MJPEG or snapshot request, and returns whether there were any.

        They have no timestamps, so lag can't be detected. A short request limits the lag, because no picture is older than its request.
        """
        if not video.grab():
            return False
        if self._report:
            self._report("")
        offered = self._offer(video, opened_at, is_time_reliable=True, max_age=math.inf)
        # At high frame rates, reuse this request for up to MAX_LAG_SECONDS, unless `take_fresh` is waiting for a new one.
        while self._rate * MAX_LAG_SECONDS > 1 and self._fresh_since == math.inf and video.grab() and time.monotonic() < opened_at + MAX_LAG_SECONDS:
            self._offer(video, time.monotonic(), is_time_reliable=False)
        return offered

    def _offer(self, video: cv2.VideoCapture, captured_at: float, is_time_reliable: bool, max_age: float = MAX_LAG_SECONDS) -> bool:
        """Decodes and stores the grabbed frame if it is needed. Returns False for a corrupt picture.

        `take_fresh` receives the frame only if `is_time_reliable`. `take` receives it only if it is at most `max_age` seconds old.
        """
        now, at = time.monotonic(), time.time()
        due = self._pace.due(now) and now - captured_at <= max_age
        keyframe = not self._check or video.get(cv2.CAP_PROP_FRAME_TYPE) not in (ord("P"), ord("B"))
        # Skip the frame unless `take`, `take_fresh` or the periodic frame check needs it.
        if not due and not (is_time_reliable and captured_at >= self._fresh_since) and not (self._check and keyframe and now >= self._next_check_at):
            return True
        decoded, picture = video.retrieve()
        if not decoded or picture is None or not picture.size:
            return False
        frame = Frame(picture, at - (now - captured_at), captured_at, keyframe)
        if self._check:
            self._check.see(picture, keyframe, now)
            self._next_check_at = now + CHECK_INTERVAL_SECONDS if keyframe else self._next_check_at
        with self._condition:
            if is_time_reliable and captured_at >= self._fresh_since:
                self._fresh_frame, self._fresh_since = frame, math.inf
            if due:
                self._pace.took(now)
                self.passed_over += self._newest is not None
                self._newest = None if self._check and self._check.fault else frame
            self._condition.notify_all()
        return True


def _has_single_pictures(video: cv2.VideoCapture) -> bool:
    """Returns whether the source delivers separate JPEG or PNG pictures, as an MJPEG stream or a snapshot URL does."""
    codec = (int(video.get(cv2.CAP_PROP_FOURCC)) & 0xFFFFFFFF).to_bytes(4, "little").upper()
    return codec in (b"MJPG", b"MPNG", b"PNG ") and video.get(cv2.CAP_PROP_FRAME_COUNT) <= 1


def _set_best_resolution(video: cv2.VideoCapture, rate: float) -> None:
    """Sets a USB camera to the largest common resolution that still delivers `rate` frames per second."""
    # USB is too slow for large uncompressed pictures at a high rate.
    video.set(cv2.CAP_PROP_FOURCC, cv2.VideoWriter.fourcc(*"MJPG"))
    for width, height in USB_RESOLUTIONS:
        # OpenCV applies width and height together, and the camera picks its nearest resolution.
        video.set(cv2.CAP_PROP_FRAME_WIDTH, width)
        accepted = video.set(cv2.CAP_PROP_FRAME_HEIGHT, height)
        # Set the rate for every resolution. Otherwise OpenCV requests only the rate granted for the previous one.
        video.set(cv2.CAP_PROP_FPS, max(rate, USB_RATE))
        if accepted and not 0 < video.get(cv2.CAP_PROP_FPS) < rate:
            return


def _diagnose_device(device: str) -> str:
    """Finds out why a device can't be opened, which OpenCV does not report."""
    try:
        os.close(os.open(device, os.O_RDWR | os.O_NONBLOCK))
    except PermissionError:
        return "permission denied; add the user to the group video (sudo adduser USER video), log in again and start AION again"
    except OSError as error:
        if error.errno != errno.EBUSY:
            return UNPLUGGED_HINT
    return "another program uses it, or it is not the camera's video capture device: many cameras have two devices"
