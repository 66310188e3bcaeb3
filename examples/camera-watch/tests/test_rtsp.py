"""Tests the video source against a local RTSP server.

`take(seconds)` waits for the newest frame, and returns None on timeout.
"""

import signal
import socket
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

from video_source import Source

from tests.test_source import wait_for_line


class RtspTest(unittest.TestCase):
    """Runs the camera in a separate process, so that tests can kill and suspend it."""

    def setUp(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]

    def serve(self, *login: str) -> subprocess.Popen[str]:
        """Starts the camera server, optionally with a user name and a password."""
        command = [sys.executable, str(Path(__file__).with_name("rtsp_server.py")), str(self.port), *login]
        server = self.enterContext(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
        self.addCleanup(server.kill)
        assert server.stdout
        self.assertEqual("ready\n", server.stdout.readline())
        return server

    def source(self, path: str = "/stream", login: str = "") -> Source:
        """Opens the server's stream at up to 10 frames per second."""
        return self.enterContext(Source(f"rtsp://{login}127.0.0.1:{self.port}{path}", 10))

    def test_frames_resume_after_a_camera_restart(self) -> None:
        with self.assertLogs("camera", "WARNING") as log:
            server = self.serve()
            source = self.source()
            self.assertIsNotNone(source.take(20))
            server.kill()
            server.wait()
            while source.take(0.5):  # discards the buffered frames
                """What was under way."""
            self.serve()
            self.assertIsNotNone(source.take(30))
        self.assertIn("has stopped sending pictures", log.output[0])

    def test_frames_resume_after_a_network_outage(self) -> None:
        server = self.serve()
        # ANSWER is the timeout for the camera's response, in milliseconds.
        with self.assertLogs("camera", "WARNING") as log, mock.patch("video_source.ANSWER", 1000):
            source = self.source()
            self.assertIsNotNone(source.take(20))
            server.send_signal(signal.SIGSTOP)
            while source.take(1.5):  # discards the buffered frames
                """What was under way."""
            server.send_signal(signal.SIGCONT)
            self.assertIsNotNone(source.take(30))
        self.assertIn("has stopped sending pictures", log.output[0])

    def test_wrong_address_is_logged(self) -> None:
        self.serve()
        with self.assertLogs("camera", "WARNING") as log:
            wait_for_line(log, self.source("/other"))
        self.assertIn("camera's address", log.output[0])

    def test_camera_password_is_checked_and_not_logged(self) -> None:
        self.serve("me", "secret")
        self.assertIsNotNone(self.source(login="me:secret@").take(20))
        for login in "", "me:wrong@":
            with self.assertLogs("camera", "WARNING") as log:
                wait_for_line(log, self.source(login=login))
            self.assertIn("password", log.output[0])
            self.assertNotIn("wrong", log.output[0])

    def test_password_may_contain_url_delimiters(self) -> None:
        self.serve("me", "a/b?c#d@e+f")
        self.assertIsNotNone(self.source(login="me:a/b?c#d@e+f@").take(60))
