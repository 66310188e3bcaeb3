"""Reads a camera on a thread of its own and keeps the newest frame only."""

from __future__ import annotations

import errno
import logging
import os
import re
import resource
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Self

import cv2
import numpy as np
from camera_address import encoded, shown

GOODBYE = 5.0  # seconds for the last frame: AION ends by force after 10
ANSWER = 10_000  # milliseconds for a network camera to answer
FIRST_PAUSE, LONGEST_PAUSE = 1.0, 15.0  # seconds between two tries to open it
JAM = 0.15  # seconds that a frame takes longer than the one before
STEADY = 25  # awaited frames in a row that prove a stream live, also if its times drift or are made up
USUAL_RATE = 25.0  # frames a second of a file that does not say
SIZES = (1920, 1080), (1280, 720), (640, 480)  # pixels that a USB camera is asked for; in the last one, OpenCV's own, small people are lost
USB_RATE = 30.0  # frames a second, which most of them can
STOPPED, UNPLUGGED = "it sends no pictures any more", "look whether the camera is plugged in"

# Over UDP a busy network tears pictures. FFmpeg takes it from here only.
os.environ.setdefault("OPENCV_FFMPEG_CAPTURE_OPTIONS", "rtsp_transport;tcp")
log = logging.getLogger("camera")


@dataclass(frozen=True, slots=True)
class Frame:
    """One picture."""

    picture: np.ndarray
    at: float
    """When it was taken, in seconds since 1970."""
    clock: float
    """The same on the machine's clock that only goes forward."""


class Pace:
    """Chooses frames, so many a second at most."""

    def __init__(self, rate: float) -> None:
        """``rate``: frames a second."""
        self._every, self._next = (1 / rate, 0.0) if rate else (0.0, float("inf"))

    def due(self, now: float) -> bool:
        """Whether a frame of this time is wanted."""
        return now >= self._next

    def took(self, now: float) -> None:
        """This frame was good."""
        self._next = max(self._next + self._every, now)


class Source:
    """A file, which is played again and again at its own speed, a device such as /dev/video0, or an address such as rtsp://..."""

    def __init__(self, address: str, rate: float, tell: Callable[[str], None] | None = None) -> None:
        """``rate``: most frames a second that are kept, or 0. ``tell`` gets each problem in place of the log, and an empty text at its end."""
        self._tell = tell
        self._wanted = False
        self._fresh: Frame | None = None
        self._address, self._rate, self._pace = address, rate, Pace(rate)
        self._ready = threading.Condition()
        self._newest: Frame | None = None
        self.passed_over = 0
        """Frames that were replaced by a newer one before anybody took them."""
        self._end = threading.Event()
        self._thread = threading.Thread(target=self._run, name="source", daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        # OpenCV aborts the process if it ends in the middle of a frame.
        self._end.set()
        self._thread.join(GOODBYE)

    def take(self, limit: float) -> Frame | None:
        """The newest frame, once; waits for one so many seconds."""
        with self._ready:
            self._ready.wait_for(lambda: self._newest is not None, limit)
            frame, self._newest = self._newest, None
            return frame

    def fresh(self, limit: float) -> Frame | None:
        """The next frame that the camera sends, never one that has waited in a buffer; waits for it so many seconds."""
        with self._ready:
            self._wanted = True
            self._ready.wait_for(lambda: self._fresh is not None, limit)
            frame, self._fresh, self._wanted = self._fresh, None, False
            return frame

    def _run(self) -> None:
        pause, told = FIRST_PAUSE, ""
        while not self._end.is_set():
            began = time.monotonic()
            try:
                problem = self._read()
            except (OSError, ValueError, cv2.error) as error:  # a share that is gone, a picture that OpenCV can't take: it may pass
                # Not the whole text, which may hold the address with its password.
                problem = f"it can't be read: {getattr(error, 'strerror', None) or getattr(error, 'err', None) or type(error).__name__}"
            if self._end.is_set():
                return
            if self._tell:
                self._tell(problem)
            elif problem and (problem != told or problem == STOPPED):  # it may have been back meanwhile
                log.warning("%s: %s; tried again until it is there", shown(self._address), problem)
            told = problem
            if not problem or time.monotonic() - began > LONGEST_PAUSE:
                pause = FIRST_PAUSE  # what was there for a while is soon back
            if problem:
                self._end.wait(pause)
                pause = min(pause * 2, LONGEST_PAUSE)

    def _read(self) -> str:
        """Reads as long as there is something; returns what is wrong, or nothing at the end of a file."""
        remote = "://" in self._address  # may be longer than a file's name can be
        file = not remote and Path(self._address).is_file()
        reason = "OpenCV finds no video in it"
        if remote:
            reason = "look whether the camera answers at this address, and whether user and password are right"
            limits = [cv2.CAP_PROP_OPEN_TIMEOUT_MSEC, ANSWER, cv2.CAP_PROP_READ_TIMEOUT_MSEC, ANSWER]
            # Each further thread of the decoder would hold a frame back.
            video = cv2.VideoCapture(encoded(self._address), cv2.CAP_FFMPEG, [*limits, cv2.CAP_PROP_N_THREADS, 1])
        elif device := re.fullmatch(r"/dev/video(\d+)", os.path.realpath(self._address)):
            video = cv2.VideoCapture(int(device[1]), cv2.CAP_V4L2)  # also by a link such as /dev/v4l/by-id/...
            if video.isOpened():
                enlarge(video, self._rate)
            else:
                reason = refusal(device[0])
        elif file:
            video = cv2.VideoCapture(self._address)
        else:
            return "there is no such file or device" + f"; {UNPLUGGED}" * self._address.startswith("/dev/")
        try:
            if not video.isOpened():
                return f"it can't be opened: {reason}"
            frames = self._frames(video, 1 / (video.get(cv2.CAP_PROP_FPS) or USUAL_RATE) if file else 0.0)
            return "" if file and frames else STOPPED if frames else "it has no picture that can be read"
        finally:
            video.release()

    def _frames(self, video: cv2.VideoCapture, step: float) -> int:
        """Keeps the newest frame until there are no more; returns how many there were. ``step``: seconds from one to the next."""
        count, began, awaited, took, least_lag = 0, time.monotonic(), 0, 0.0, float("inf")
        while not self._end.is_set():
            waits, asked = _waits(), time.monotonic()
            if not video.grab():
                break
            took, before = time.monotonic() - asked, took
            # A frame that it did not have to wait for lay in a buffer. The first after a jam is awaited, but old too.
            awaited = awaited + 1 if _waits() > waits and took < before + JAM else 0
            count += 1
            if count == 1 and self._tell:
                self._tell("")
            if step:
                self._end.wait(max(0.0, began + count * step - time.monotonic()))
            now, at = time.monotonic(), time.time()
            # The thread also waits for Python's lock and for the disk. So the stream's own times must agree that the frame is not late.
            lag = now - video.get(cv2.CAP_PROP_POS_MSEC) / 1000
            least_lag = lag if awaited >= STEADY else min(least_lag, lag)
            due, wanted = self._pace.due(now), self._wanted and (step or (awaited > 1 and lag < least_lag + JAM))
            if not due and not wanted:
                continue
            good, picture = video.retrieve()
            if not good or picture is None or not picture.size:
                continue  # a broken picture; the next one may be whole
            with self._ready:
                if wanted and self._wanted:
                    self._fresh = Frame(picture, at, now)
                if due:
                    self._pace.took(now)
                    self.passed_over += self._newest is not None
                    self._newest = Frame(picture, at, now)
                self._ready.notify_all()
        return count


def _waits() -> int:
    """How often this thread has waited, as for the network."""
    return resource.getrusage(resource.RUSAGE_THREAD).ru_nvcsw


def enlarge(video: cv2.VideoCapture, rate: float) -> None:
    """Asks a USB camera for its largest usual size that still gives so many frames a second."""
    # USB is too slow for many large pictures without compression.
    video.set(cv2.CAP_PROP_FOURCC, cv2.VideoWriter.fourcc(*"MJPG"))
    for width, height in SIZES:
        # OpenCV sets both together, and the camera takes its nearest size.
        video.set(cv2.CAP_PROP_FRAME_WIDTH, width)
        sized = video.set(cv2.CAP_PROP_FRAME_HEIGHT, height)
        # Each time: for a new size OpenCV asks only for the rate that the camera has granted at the one before.
        video.set(cv2.CAP_PROP_FPS, max(rate, USB_RATE))
        if sized and not 0 < video.get(cv2.CAP_PROP_FPS) < rate:
            return


def refusal(device: str) -> str:
    """Why OpenCV can't open it, which does not say so itself."""
    try:
        os.close(os.open(device, os.O_RDWR | os.O_NONBLOCK))
    except PermissionError:
        return "this user may not use it; add the user to the group video (sudo adduser USER video), log in again and start AION again"
    except OSError as error:
        if error.errno != errno.EBUSY:
            return UNPLUGGED
    return "another program uses it, or it is not the camera's device for pictures: many cameras have two devices"
