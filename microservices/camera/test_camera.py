"""Tests the camera connector against GStreamer's RTSP server, an HTTP server and a video file.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. Each kanban triggers one frame, and expires `maxAge` seconds after the time in its
id. With the setting `every` (milliseconds), the connector sends frames by itself.
"""

import contextlib
import http.server
import json
import os
import signal
import statistics
import subprocess
import threading
import time
from pathlib import Path

import cv2
import numpy as np
import pytest
from aion import ids
from conftest import free_port, is_listening, until
from stream_clock import StreamClock
from tests.contract import SourceContract, odd_readings, put_all, warnings

PASSWORD = "ses/a@me#1"
PYTHON = "/usr/bin/python3"  # this interpreter has Debian's GStreamer bindings
IDLE = float(os.environ.get("AION_TEST_CAMERA_IDLE", "3"))  # seconds


@pytest.fixture
def camera():
    if subprocess.run([PYTHON, "-c", "import gi; gi.require_version('GstRtspServer', '1.0')"], capture_output=True, check=False).returncode:
        pytest.skip("left out: no RTSP server (sudo apt-get install python3-gi gir1.2-gst-rtsp-server-1.0 gstreamer1.0-plugins-{good,ugly})")
    port = free_port()
    with subprocess.Popen([PYTHON, Path(__file__).parent / "tests" / "rtsp_camera.py", str(port), PASSWORD]) as process:
        try:
            until(lambda: is_listening(port))
            process.url = f"rtsp://admin:{PASSWORD}@127.0.0.1:{port}/stream"
            yield process
        finally:
            process.kill()


def next_frame(device):
    """Takes the next frame out of the pipeline. Returns its metadata and its picture."""
    metadata = device.take()["metadata"]
    file = device.data / "payload" / metadata["aion-payloads"]["frame"]["key"]
    picture = cv2.imread(str(file), cv2.IMREAD_GRAYSCALE)
    file.unlink()
    return metadata, picture


def frame_age_ms(device, after_trigger=lambda: None):
    """Triggers a frame and returns how many milliseconds older it is than the trigger. The frame's stripes encode its capture time."""
    triggered_at = int(time.monotonic() * 1000)
    device.put({"part": "007"})
    after_trigger()
    metadata, picture = next_frame(device)
    assert metadata["part"] == "007"
    # Each of the 32 stripes is 16 pixels wide, and shows one bit of the time in milliseconds.
    return triggered_at % 2**32 - sum(int(picture[32, 16 * bit + 8] > 127) << bit for bit in range(32))


class TestSourceContract(SourceContract):
    @pytest.fixture
    def offer(self, device, camera):
        device.start("camera", {"url": camera.url, "maxAge": 3600})
        return lambda messages: put_all(device, map(json.loads, messages))


def test_triggers_survive_an_outage_and_a_kill_in_order(device, camera):
    settings = {"url": camera.url, "maxAge": 3600}
    camera.send_signal(signal.SIGSTOP)
    sent = put_all(device, odd_readings())
    device.start("camera", settings)
    device.await_outage_report("127.0.0.1")
    device.kill()
    camera.send_signal(signal.SIGCONT)
    device.start("camera", settings)
    assert [next_frame(device)[0]["n"] for _ in sent] == [fields["n"] for fields in sent.values()]
    assert device.count("dead") == 0


def test_a_trigger_gets_a_fresh_frame_also_after_idling_and_after_a_backlog(device, camera):
    device.start("camera", {"url": camera.url, "maxAge": 3600})
    frame_age_ms(device)
    memory = device.resident_mib
    time.sleep(IDLE)  # the idle time is the input
    ages = [frame_age_ms(device) for _ in range(10)]
    # Pausing the connector for 2 s makes frames pile up in its socket.
    device.process.send_signal(signal.SIGSTOP)
    time.sleep(2)
    ages.append(frame_age_ms(device, after_trigger=lambda: device.process.send_signal(signal.SIGCONT)))
    print(f"after {IDLE:.0f} s: at most {max(ages)} ms old, median {statistics.median(ages)}; {memory:.0f} to {device.resident_mib:.0f} MiB")
    assert max(ages) <= 200 and device.resident_mib < memory + 10


def test_frozen_camera_is_logged_once_and_yields_no_stale_frame(device, camera):
    device.start("camera", {"url": camera.url, "maxAge": 3600})
    frame_age_ms(device)
    camera.send_signal(signal.SIGSTOP)
    device.await_outage_report("has stopped sending pictures")
    # This trigger expires in one second.
    device.put({}, ids.first_id(int((time.time() - 3599) * 1e6)))
    assert "no fresh frame" in device.take_dead()[1]
    assert frame_age_ms(device, after_trigger=lambda: camera.send_signal(signal.SIGCONT)) <= 200
    device.await_log("works again")
    assert sum(one.startswith("the camera") and "stopped sending" in one for one in warnings(device)) == 1 and "admin" not in device.log


def test_wrong_password_is_reported_without_revealing_the_credentials(device, camera):
    device.start("camera", {"url": camera.url.replace("#1", "#2")})
    device.await_outage_report("address, user and password")
    assert len(warnings(device)) == 1 and "admin" not in device.log


def test_video_file_loops_at_the_configured_rate(device, tmp_path):
    film = cv2.VideoWriter(str(tmp_path / "a.avi"), cv2.VideoWriter.fourcc(*"MJPG"), 25, (128, 64))
    for number in range(5):
        film.write(cv2.circle(np.full((64, 128, 3), 200, np.uint8), (20 * number, 32), 9, (0, 0, 0), -1))
    film.release()
    device.start("camera", {"url": str(tmp_path / "a.avi"), "every": 100, "pixels": 64})
    frames = [next_frame(device) for _ in range(8)]
    # Eight frames need seven intervals of 100 ms, less a margin. `pixels` scales the longer side down to 64.
    assert frames[-1][0]["clock"] - frames[0][0]["clock"] >= 0.6 and frames[0][1].shape == (32, 64)
    device.stop()


@pytest.mark.parametrize("share", [0.3, 0.7, 0.98])
def test_stream_timestamps_reveal_a_slow_link(share):
    """After 4 s at 25 frames per second, the link slows to `share` of the needed speed. `capture_time` takes a timestamp and an arrival time."""
    clock = StreamClock()
    for frame in range(100):
        clock.capture_time(frame / 25, 50 + frame / 25)
    assert clock.is_trusted and not clock.is_lagging
    for frame in range(300):
        assert clock.capture_time(4 + frame / 25, 54 + frame / 25 / share) == pytest.approx(54 + frame / 25, abs=0.1)
    assert clock.is_lagging


def test_drifting_clock_is_trusted_unless_the_stream_starts_slow_or_with_a_backlog():
    # `pace` is the real seconds that one second of the stream takes to arrive.
    for pace, trusted in ((1.001, True), (0.999, True), (1.4, False), (0.5, False)):
        clock = StreamClock()
        for frame in range(20_000):
            clock.capture_time(frame / 25, 50 + frame / 25 * pace)
        assert (clock.is_trusted, clock.is_lagging) == (trusted, pace > 1.1)


@pytest.mark.parametrize("path", ["snapshot", "uneven", "lagging"])
def test_a_camera_over_http_gives_fresh_frames(device, path):
    """The camera serves single pictures, an MJPEG stream with an uneven rate, or a stream that falls further and further behind."""
    finished = threading.Event()

    class Pictures(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            began = time.monotonic()
            with contextlib.suppress(OSError):
                self.wfile.write(b"HTTP/1.0 200 OK\r\n")
                if path == "snapshot":
                    return self.picture(began)
                self.wfile.write(b"Content-Type: multipart/x-mixed-replace;boundary=next\r\n")
                for count in range(1, 10_000):
                    self.wfile.write(b"\r\n--next\r\n")
                    self.picture(began + count / 100 if path == "lagging" else time.monotonic())
                    if finished.wait(0.1 if count % 5 else 0.3):  # the uneven frame rate is the test's input
                        break

        def picture(self, at):
            stripes = np.array([[255 * (int(at * 1000) >> bit & 1) for bit in range(32)]] * 64, np.uint8).repeat(16, axis=1)
            jpeg = cv2.imencode(".jpg", stripes)[1].tobytes()
            self.wfile.write(b"Content-Type: image/jpeg\r\nContent-Length: %d\r\n\r\n" % len(jpeg) + jpeg)

    with http.server.ThreadingHTTPServer(("127.0.0.1", port := free_port()), Pictures) as server, contextlib.ExitStack() as cleanup:
        # Makes closing wait for the handlers. A handler that is inside OpenCV when Python exits would abort the process.
        server.daemon_threads = False
        cleanup.callback(finished.set)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        device.start("camera", {"url": f"http://127.0.0.1:{port}/{path}", "maxAge": 3600})
        # No frame is older than its trigger.
        assert max(frame_age_ms(device) for _ in range(8)) <= 0
        device.stop()
        device.start("camera", {"url": f"http://127.0.0.1:{port}/{path}", "every": 200})
        # Periodic frames are all different, and cause no warning about the camera.
        assert len({next_frame(device)[0]["clock"] for _ in range(7)}) == 7 and "the camera" not in device.log
        server.shutdown()
