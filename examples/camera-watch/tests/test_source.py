"""Tests Source, which reads a video file or camera on its own thread and keeps only the newest frame.

`Source` takes an address and a maximum frame rate. `take(seconds)` waits for a frame, and returns None on timeout.
"""

import errno
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

import cv2
import numpy as np
from camera_address import shown
from video_source import Source


def film(path: Path, frames: int, rate: float = 25) -> Path:
    """Writes a video whose brightness increases with each frame."""
    video = cv2.VideoWriter(str(path), cv2.VideoWriter.fourcc(*"MJPG"), rate, (64, 48))
    for number in range(frames):
        video.write(np.full((48, 64, 3), number * 2, np.uint8))
    video.release()
    return path


class Webcam:
    """Imitates OpenCV's view of a USB camera. `sizes` maps each supported size to its maximum frame rate."""

    def __init__(self, sizes: dict[tuple[int, int], float], frames: int = 1_000_000) -> None:
        self._sizes, self._size, self._left = sizes, (640, 480), frames
        self._width, self._rate = 0.0, 30.0

    def isOpened(self) -> bool:
        return True

    def set(self, what: int, value: float) -> bool:
        if what == cv2.CAP_PROP_FRAME_WIDTH:
            self._width = value
        elif what == cv2.CAP_PROP_FRAME_HEIGHT:
            self._size = min(self._sizes, key=lambda size: abs(size[0] - self._width) + abs(size[1] - value))
        # After a size change, OpenCV requests the rate that the camera granted before.
        self._rate = min(value if what == cv2.CAP_PROP_FPS else self._rate, self._sizes[self._size])
        return True

    def get(self, what: int) -> float:
        return self._rate if what == cv2.CAP_PROP_FPS else 0.0

    def grab(self) -> bool:
        self._left -= 1
        return self._left >= 0

    def retrieve(self) -> tuple[bool, np.ndarray]:
        return True, np.zeros((*self._size[::-1], 3), np.uint8)

    def release(self) -> None:
        """Does nothing."""


def wait_for_line(log: Any, source: Source, lines: int = 1) -> None:
    """Takes frames until the log has the given number of lines, for at most 20 seconds."""
    for _ in range(200):
        if len(log.output) >= lines:
            return
        source.take(0.1)


def wait_until_passed_over(source: Source, frames: int) -> None:
    """Waits at most a minute until the source has skipped the given number of frames."""
    end = time.monotonic() + 60
    while source.passed_over < frames:
        assert time.monotonic() < end, "the source has not skipped enough frames"
        time.sleep(0.02)


class SourceTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def source(self, address: Path | str, rate: float = 60) -> Source:
        return self.enterContext(Source(str(address), rate))

    def test_slow_reader_gets_the_newest_frame(self) -> None:
        source = self.source(film(self.folder / "a.avi", 100))
        self.assertIsNotNone(source.take(10))
        wait_until_passed_over(source, 5)
        later = time.monotonic()
        wait_until_passed_over(source, source.passed_over + 2)  # the first of them may have been read already
        frame = source.take(10)
        assert frame is not None
        self.assertGreaterEqual(frame.clock, later)

    def test_video_file_loops(self) -> None:
        source = self.source(film(self.folder / "a.avi", 5))
        self.assertTrue(all(source.take(10) for _ in range(12)))

    def test_frame_rate_does_not_exceed_the_requested_rate(self) -> None:
        source = self.source(film(self.folder / "a.avi", 100), rate=4)
        first, end = source.take(10), time.monotonic() + 2
        frames = [frame for _ in range(20) if (frame := source.take(max(0.0, end - time.monotonic())))]
        self.assertIsNotNone(first)
        # 2 s at 4 frames per second, plus one at the boundary.
        self.assertLessEqual(len(frames), 9)

    def test_missing_camera_is_logged_and_found_later(self) -> None:
        path = self.folder / "later.avi"
        with self.assertLogs("camera", "WARNING") as log:
            source = self.source(path)
            wait_for_line(log, source)
        self.assertIn("there is no such file or device", log.output[0])
        film(self.folder / "b.avi", 50).rename(path)
        self.assertIsNotNone(source.take(20))

    def test_invalid_video_file_is_logged(self) -> None:
        path = self.folder / "a.mp4"
        path.write_text("no video")
        with self.assertLogs("camera", "WARNING") as log:
            wait_for_line(log, self.source(path))
        self.assertIn("can't be opened", log.output[0])

    def test_usb_camera_uses_the_largest_size_that_reaches_the_frame_rate(self) -> None:
        # The camera's sizes and rates, and the picture expected at 8 frames per second. The last camera has no size
        # that is fast enough.
        for sizes, shape in (
            ({(1920, 1080): 30.0, (640, 480): 30.0}, (1080, 1920, 3)),
            ({(1920, 1080): 5.0, (1280, 720): 10.0, (640, 480): 30.0}, (720, 1280, 3)),
            ({(640, 480): 5.0}, (480, 640, 3)),
        ):
            with mock.patch("cv2.VideoCapture", return_value=Webcam(sizes)):
                frame = self.source("/dev/video9999", rate=8).take(10)
            assert frame is not None
            self.assertEqual(shape, frame.picture.shape)

    def test_unusable_usb_camera_is_logged_with_advice(self) -> None:
        for fault, advice in ((errno.ENOENT, "plugged in"), (errno.EACCES, "log in again"), (errno.EBUSY, "another program")):
            with self.assertLogs("camera", "WARNING") as log, mock.patch("video_source.os.open", side_effect=OSError(fault, "")):
                wait_for_line(log, self.source("/dev/video9999"))
            self.assertIn(advice, log.output[0])
            self.assertNotIn("password", log.output[0])

    def test_each_camera_stop_is_logged(self) -> None:
        with (
            self.assertLogs("camera", "WARNING") as log,
            # The camera stops after three frames each time that it is opened.
            mock.patch("cv2.VideoCapture", side_effect=lambda *_: Webcam({(640, 480): 30.0}, frames=3)),
            mock.patch("video_source.FIRST_PAUSE", 0.01),
        ):
            wait_for_line(log, self.source("/dev/video9999"), 2)
        self.assertIn("has stopped sending pictures", log.output[1])

    def test_closing_the_source_logs_no_warning(self) -> None:
        camera = mock.patch("cv2.VideoCapture", return_value=Webcam({(640, 480): 30.0}))
        with self.assertNoLogs("camera", "WARNING"), camera, Source("/dev/video9999", 5) as source:
            self.assertIsNotNone(source.take(10))

    def test_read_error_is_logged_without_the_address_and_retried(self) -> None:
        path = film(self.folder / "a.avi", 50)
        real, faults = cv2.VideoCapture, [OSError(5, "Input/output error", "me:secret")]

        def opened(*what: object) -> cv2.VideoCapture:
            if faults:
                raise faults.pop()
            return real(*what)

        with self.assertLogs("camera", "WARNING") as log, mock.patch("cv2.VideoCapture", side_effect=opened):
            self.assertIsNotNone(self.source(path).take(20))
        self.assertIn("it can't be read: Input/output error; retrying", log.output[0])
        self.assertNotIn("secret", log.output[0])

    def test_long_address_is_logged_without_its_password(self) -> None:
        with self.assertLogs("camera", "WARNING") as log:
            wait_for_line(log, self.source("http://me:secret@127.0.0.1:1/" + "a" * 300))
        self.assertIn("can't be opened", log.output[0])
        self.assertNotIn("secret", log.output[0])

    def test_shown_address_has_no_password(self) -> None:
        self.assertEqual("rtsp://***@10.0.0.2/a", shown("rtsp://me:sec@ret@10.0.0.2/a"))
        self.assertEqual("rtsp://***@10.0.0.2/a@b", shown("rtsp://me:secret@10.0.0.2/a@b"))
        self.assertEqual("rtsp://***@10.0.0.2/a", shown("rtsp://me:sec/ret@10.0.0.2/a"))
