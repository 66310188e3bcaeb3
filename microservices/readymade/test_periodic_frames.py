"""Tests how periodic frames are skipped and reported when a camera's readers are slow.

A periodic frame is taken on a timer, a triggered one on request. A reader is a microservice that receives the frames. A busy reader skips
periodic frames that it shares with other readers. `device` runs a connector as AION does.
"""

import http.server
import json
import queue
import re
import threading
import time

import aion
import pika
import pytest
from aion import ids
from aion.log import about
from aion.sender import Trail
from conftest import WAIT_SECONDS, free_port, redis_server, until

from readymade import periodic_frames
from readymade.periodic_frames import FrameRate, FrameSkipper


def frame(id, readers, n=0):
    """Returns the metadata of frame `n` from the camera service `gate`. The picture is in a file named `id`."""
    reference = {"in": "file", "of": "gate_1", "key": id, "bytes": 0, "readers": readers}
    return {"camera": "gate-001", "clock": n, "aion-payloads": {"frame": reference}}


def put_frame(device, n, triggered=False, readers=2):
    """Sends frame `n` to the connector. Returns the marker file that appears when the connector frees the frame."""
    id = ids.first_id(time.time_ns() // 1000)
    (file := device.home / "Data/gate_1/payload" / id).parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    flow = ids.first_id(time.time_ns() // 1000) if triggered else id
    properties = pika.BasicProperties("application/json", message_id=id, correlation_id=flow, app_id="gate")
    device.channel.basic_publish("", "before.a.001", json.dumps({"metadata": frame(id, readers, n)}), properties)
    return file.with_name(f"{id}.a_1")


@pytest.mark.parametrize("name", ["webhook", "influxdb"])
def test_busy_connector_skips_only_shared_periodic_frames(device, name):
    arrived, may_answer = queue.Queue(), threading.Event()

    class Slow(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            for n in re.findall(rb"clock\W+(\d)", self.rfile.read(int(self.headers["Content-Length"]))):
                arrived.put(int(n))
            may_answer.wait(WAIT_SECONDS)
            self.send_response(204)
            self.end_headers()

    with http.server.ThreadingHTTPServer(("127.0.0.1", port := free_port()), Slow) as site:
        threading.Thread(target=site.serve_forever, daemon=True).start()
        device.start(name, {"url": f"http://127.0.0.1:{port}/write"})
        put_frame(device, 0)
        assert arrived.get(timeout=WAIT_SECONDS) == 0
        # Frame 2 is triggered and frame 3 is not shared, so only 1, 4 and 5 may be skipped. One of those may wait behind frame 0.
        marks = {n: put_frame(device, n, triggered=n == 2, readers=1 if n == 3 else 2) for n in range(1, 6)}
        until(lambda: sum(mark.exists() for mark in marks.values()) == 2)
        freed = {n for n, mark in marks.items() if mark.exists()}
        may_answer.set()
        assert freed < {1, 4, 5} and [arrived.get(timeout=WAIT_SECONDS) for _ in range(3)] == sorted(marks.keys() - freed)
        assert "has skipped 1 periodic frames" in device.log and device.count("dead") == 0
        site.shutdown()


def fault(here, per_second, every_nth, reading=True):
    """Simulates 10 s in which a camera can send only every nth frame. Returns its alert text, or "" if there is none.

    If `reading` is false, the readers have stopped freeing frames.
    """
    rate = FrameRate(here, 100)
    for n in range(1, 10 * per_second + 1):
        rate.count(n % every_nth == 0, now := 100 + n / per_second, now if reading else 0)
    return rate.fault


def test_slowed_camera_is_a_fault_unless_its_only_reader_is_a_busy_connector(tmp_path, monkeypatch):
    with redis_server(tmp_path) as port:
        here, id = aion.Environment("", "gate", home=tmp_path, redis_host="127.0.0.1", redis_port=port), ids.first_id(0)
        # 3 frames per second for 10 s, of which every tenth is sent.
        assert "a later service is too slow, so only 3 of 30 frames" in fault(here, 3, 10)
        # No alert if all frames are sent, if 25 per second still get through, or if the readers have stopped.
        assert not fault(here, 3, 1) and not fault(here, 100, 4) and not fault(here, 3, 10, reading=False)
        # `seconds` is the time that the connector spent on a frame: 60 means busy, and -60 idle.
        for readers, seconds, suppressed in (2, 60, False), (1, -60, False), (1, 60, True):
            trail = Trail(id=id, flow=id, service="gate")
            work = aion.Work(aion.Kanban(metadata=frame(id, readers)), trail, 1, False, False, here, about("", ""), print, str)
            with monkeypatch.context() as patch:
                patch.setattr(periodic_frames, "PERIOD_SECONDS", 0)
                FrameSkipper(here).record_load(work, time.monotonic() - seconds)
            assert bool(fault(here, 3, 10)) != suppressed
