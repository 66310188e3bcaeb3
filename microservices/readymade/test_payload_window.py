"""Tests how PayloadWindow paces a camera whose frames have several readers.

A reader is a microservice that receives each frame and frees it when done. The camera may have 2 unfreed frames, so the slowest reader sets
the rate. A reader that frees nothing for 10 s counts as absent, and up to MAX_SPARES frames are kept for it. AION_READERS gives the number of
readers.
"""

from dataclasses import replace

import aion
import pytest
from aion import payloads
from aion.store import Store
from aion.work import output_of
from conftest import redis_server

from readymade.payload_window import MAX_SPARES, STREAM_KEEP_SECONDS, PayloadWindow

TICKS = 10  # per second; the camera has a new frame at each tick


class Pipeline:
    """A camera and the queues of its readers, on simulated time."""

    def __init__(self, here, *names):
        self.tick = 0
        self.window = PayloadWindow(here, "frame", 2, lambda: self.tick / TICKS)
        self.stores = {name: Store(replace(here, service=name), aion.Cache(here), int) for name in names}
        self.queues = {name: [] for name in names}
        self.lost = dict.fromkeys(names, 0)
        self.in_progress = {}

    def run(self, seconds, **ticks_for_a_frame):
        """Returns the frames sent per second. Each keyword gives a reader's ticks per frame. A reader without a keyword is down."""
        sent = 0
        for _ in range(seconds * TICKS):
            self.tick += 1
            if self.window.has_room():
                sent += 1
                frame = payloads.received(self.window.attach(aion.Kanban(), b"picture"))["frame"]
                for queue in self.queues.values():
                    queue.append(frame)
            for name, ticks in ticks_for_a_frame.items():
                if self.tick % ticks == 0:
                    self.take_next(name)
        return sent / seconds

    def take_next(self, name):
        """Frees the reader's current frame and takes the next one. Queued frames that were deleted count as lost."""
        self.stores[name].free(self.in_progress.pop(name, []))
        while self.queues[name]:
            if self.stores[name].read(frame := self.queues[name].pop(0)) == b"picture":
                self.in_progress[name] = [frame]
                return
            self.lost[name] += 1


@pytest.fixture(params=["file", "cache"])
def here(request, tmp_path):
    """Yields the camera's environment, which stores frames either in files or in Redis."""
    if request.param == "file":
        yield aion.Environment("", "gate", home=tmp_path, payload_in_cache=0)
        return
    with redis_server(tmp_path) as port:
        yield aion.Environment("", "gate", home=tmp_path, redis_host="127.0.0.1", redis_port=port)


def stored(here):
    """Returns the number of Redis keys or files that the frames occupy."""
    return aion.Cache(here).ask("DBSIZE") if here.payload_in_cache else len(list((here.data_path / "payload").iterdir()))


def test_the_detector_keeps_its_rate_and_its_frames_while_other_readers_come_and_go(here, monkeypatch):
    monkeypatch.setenv("AION_READERS", '{"default": 3}')
    pipeline = Pipeline(here, "detector", "live", "program")
    for others in {"live": 1}, {}, {"program": 1}, {"live": 1, "program": 1}, {}:
        # The first 12 s outlast the timeout for absent readers.
        pipeline.run(12, detector=5, **others)
        # 5 ticks per frame are 2 frames per second.
        assert pipeline.run(25, detector=5, **others) == 2
        assert pipeline.lost["detector"] == 0 and len(pipeline.queues["detector"]) <= 2
        assert 0 < stored(here) <= 3 * (MAX_SPARES + 2)  # each frame has two release markers


def test_a_slow_detector_that_starts_late_sets_the_rate_from_then_on(here, monkeypatch):
    monkeypatch.setenv("AION_READERS", '{"default": 2}')
    pipeline = Pipeline(here, "detector", "live")
    pipeline.run(12, live=1)
    assert pipeline.run(7, live=1) == TICKS
    pipeline.run(40, live=1, detector=20)
    missed = pipeline.lost["detector"]
    # 20 ticks per frame are 0.5 frames per second.
    assert pipeline.run(40, live=1, detector=20) == 0.5
    assert pipeline.lost == {"detector": missed, "live": 0} and len(pipeline.queues["detector"]) <= 2


def test_sole_reader_that_is_down_gets_few_frames_and_loses_none(here):
    pipeline = Pipeline(here, "detector")
    # 2 frames each time the timeout of 10 s expires.
    assert pipeline.run(100) == 0.2
    pipeline.run(10, detector=1)
    assert pipeline.lost["detector"] == 0


def test_stream_behind_a_stopped_reader_expires_but_a_triggered_frame_stays(here):
    (policy := here.home / "Data/.payloads/gate_1").parent.mkdir(parents=True)
    policy.write_text('{"keep": 86400, "key:default": 1}')
    store = Store(here, aion.Cache(here), int)
    [output] = store.write([output_of(aion.Kanban(), here, {"frame": b"triggered"})])
    triggered = payloads.received(output.kanban)["frame"]
    pipeline = Pipeline(here, "detector")
    pipeline.run(3 * STREAM_KEEP_SECONDS)

    assert store.read(triggered) == b"triggered"
    if here.payload_in_cache:
        assert aion.Cache(here).ask("TTL", triggered.cache_key) == -1
        assert all(0 < aion.Cache(here).ask("TTL", frame.cache_key) <= STREAM_KEEP_SECONDS for frame in pipeline.queues["detector"])
    else:
        # The camera sends 2 frames in 10 s.
        assert stored(here) == 1 + STREAM_KEEP_SECONDS / 5
