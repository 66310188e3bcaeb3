"""Tests the camera connector's detection of frozen, blank and covered pictures.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, `take_dead`
returns the id and reason of its next dead letter, and `await_outage_report("")` waits until its health alert clears. `FrameCheck.see` takes a
frame, whether it is a keyframe, and the time in seconds.
"""

import functools
import http.server
import subprocess
import sys
import threading
from pathlib import Path

import cv2
import numpy as np
import pytest
import redis
from conftest import free_port, redis_server, until
from readymade.frame_check import BLANK_FAULT, COVERED_FAULT, FROZEN_FAULT, FrameCheck
from readymade.scene_memory import SceneMemory

# A smooth gradient, a dark cloth over the lens, a checkerboard floor, and a bright workpiece in front of the gradient.
SCENE = np.tile(np.linspace(40, 200, 320)[:, np.newaxis], (240, 1, 3))
CLOTH = SCENE / 8 + 45
FLOOR = np.dstack([60.0 + 120 * ((np.indices((240, 320)) // 40).sum(axis=0) % 2)] * 3)
PART = cv2.circle(SCENE.copy(), (160, 120), 50, (250, 250, 250), -1)


def photo(number, scene=SCENE, noise=1, clock=0):
    """Returns a frame of the scene with sensor noise and an on-screen clock. `number` seeds the noise, so equal numbers look frozen."""
    picture = np.random.default_rng(number).normal(scene, noise).clip(0, 255).astype(np.uint8)
    return cv2.putText(picture, f"08:15:{clock:02}", (4, 14), cv2.FONT_HERSHEY_PLAIN, 1, (255, 255, 255))


@pytest.mark.parametrize(
    ("frame", "keyframes", "fault"),
    [
        pytest.param(photo, 1, "", id="still"),
        pytest.param(lambda n: photo(n, SCENE / 5), 1, "", id="dim"),
        pytest.param(lambda n: photo(n // 15), 15, "", id="still between rare keyframes"),
        pytest.param(lambda n: photo(0, clock=n), 1, FROZEN_FAULT, id="frozen under a running clock"),
        pytest.param(lambda n: photo(n % 3), 1, FROZEN_FAULT, id="cycling buffers"),
        pytest.param(lambda n: photo(n if n % 2 else 0), 2, FROZEN_FAULT, id="frozen before the encoder"),
        pytest.param(lambda n: photo(n, SCENE * 0 + 10, noise=6), 1, BLANK_FAULT, id="covered"),
        pytest.param(lambda n: photo(n, SCENE + 255), 1, BLANK_FAULT, id="dazzled"),
    ],
)
def test_frozen_and_blank_pictures_are_detected_within_half_a_minute(frame, keyframes, fault):
    """`frame(n)` is the picture in second n, and `keyframes` the seconds between keyframes. An empty `fault` means none."""
    check = FrameCheck(SceneMemory())
    for second in range(30):
        check.see(frame(second), second % keyframes == 0, second)
    assert check.fault == fault
    # One new picture clears the fault.
    check.see(photo(99), True, 30)
    assert not check.fault


def test_triggered_frame_does_not_expire(device, tmp_path, monkeypatch):
    (policy := device.home / "Data/.payloads/a_1").parent.mkdir(parents=True)
    policy.write_text('{"keep": 86400, "key:default": 1}')
    cv2.imwrite(str(tmp_path / "a.png"), photo(1))
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=tmp_path)
    with redis_server(tmp_path) as redis_port, http.server.ThreadingHTTPServer(("127.0.0.1", port := free_port()), files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        monkeypatch.setenv("REDIS_HOST", "127.0.0.1")
        monkeypatch.setenv("REDIS_PORT", str(redis_port))
        device.start("camera", {"url": f"http://127.0.0.1:{port}/a.png", "maxAge": 60})
        device.put({"part": 1})
        key = device.take()["metadata"]["aion-payloads"]["frame"]["key"]
        assert redis.Redis(port=redis_port).ttl(f"aion:payload:a_1:{key}") == -1
        server.shutdown()


def test_picture_serves_only_one_trigger_and_a_blank_camera_raises_a_health_alert(device, tmp_path, monkeypatch):
    def show(picture):
        cv2.imwrite(str(tmp_path / "next.png"), picture)
        (tmp_path / "next.png").replace(tmp_path / "a.png")

    # Two microservices receive each frame.
    monkeypatch.setenv("AION_READERS", '{"default": 2}')
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=tmp_path)
    with http.server.ThreadingHTTPServer(("127.0.0.1", port := free_port()), files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        show(photo(0, SCENE * 0))
        device.start("camera", {"url": f"http://127.0.0.1:{port}/a.png", "maxAge": 4})
        device.await_outage_report("blank")
        show(photo(1))
        device.put({"part": 1})
        assert device.take()["metadata"]["aion-payloads"]["frame"]["readers"] == 2
        # The camera still shows the picture that part 1 got.
        device.put({"part": 2})
        assert FROZEN_FAULT in device.take_dead()[1]
        device.await_outage_report("frozen")
        show(photo(2))
        device.put({"part": 3})
        assert device.take()["metadata"]["part"] == 3
        device.await_outage_report("")
        device.stop()

        # With periodic frames, blank pictures are not sent either.
        show(photo(0, SCENE * 0))
        device.start("camera", {"url": f"http://127.0.0.1:{port}/a.png", "every": 100})
        device.await_outage_report("blank")
        assert device.count("out") == 0
        show(photo(3))
        assert device.take()["metadata"]["aion-payloads"]["frame"]["readers"] == 2
        server.shutdown()


@pytest.mark.parametrize(
    ("before", "after", "fault"),
    [
        pytest.param(FLOOR, CLOTH, COVERED_FAULT, id="cloth"),
        pytest.param(FLOOR, CLOTH + 12 * np.sin(SCENE / 6), COVERED_FAULT, id="folds"),
        pytest.param(FLOOR, CLOTH + 150, COVERED_FAULT, id="white paint"),
        pytest.param(PART, CLOTH / 2 + 200, COVERED_FAULT, id="paint over a scene with few edges"),
        pytest.param(FLOOR, FLOOR / 4, "", id="dimmed"),
        pytest.param(PART, SCENE, "", id="a part leaves a plain belt"),
        pytest.param(SCENE, CLOTH, "", id="smooth parts of two colours"),
    ],
)
def test_lasting_scene_change_is_a_fault_only_if_the_lens_is_covered(before, after, fault):
    check, frames = FrameCheck(SceneMemory()), [photo(0, before, 5), photo(1, after, 5)]
    for second in range(400):
        check.see(frames[second >= 5], False, second)
        assert check.fault == (fault if second >= 5 else "")
    check.see(frames[0], False, 400)
    assert not check.fault


@pytest.mark.parametrize(("between", "part", "cloth_passes"), [(FLOOR, SCENE, True), (SCENE, FLOOR, False)])
def test_triggered_frames_are_compared_only_with_each_other(between, part, cloth_passes):
    """Every fourth frame is triggered and shows `part`; the others show `between`. `claim` returns whether a triggered frame is usable."""
    check = FrameCheck(SceneMemory(), triggered=True)
    for second in range(12):
        check.see(picture := photo(second, part if second % 4 == 3 else between), True, second)
        assert check.claim(picture, True) if second % 4 == 3 else not check.fault
    # The cloth counts as a cover only if the earlier triggered frames had detail, as FLOOR has.
    assert check.claim(photo(12, CLOTH), True) == cloth_passes


def test_a_cloth_is_still_recognised_after_a_restart(device, tmp_path):
    def start(scene, **settings):
        video = cv2.VideoWriter(file := str(tmp_path / "a.avi"), cv2.VideoWriter.fourcc(*"MJPG"), 5, (320, 240))
        for number in range(10):
            video.write(photo(number, scene))
        video.release()
        device.channel.queue_purge("out")
        device.start("camera", {"url": file, "every": 200, **settings})

    start(FLOOR)
    # The connector saves the usual scene in this file.
    until(lambda: list(device.data.glob(".scene-*")))
    device.stop()
    start(CLOTH)
    device.await_outage_report("lost its detail")
    device.stop()
    assert device.count("out") == 0
    # `plain` allows a featureless picture.
    start(CLOTH, plain=True)
    assert device.take()["metadata"]["camera"] == "a-001"


def test_the_first_camera_watch_example_needs_only_this_folder_on_its_path(tmp_path):
    program = "from video_source import Frame, Pace, Source; from frame_check import FrameCheck; print(FrameCheck().fault or 'usable')"
    environment = {"PYTHONPATH": str(Path(__file__).parent)}
    assert subprocess.check_output([sys.executable, "-B", "-c", program], cwd=tmp_path, env=environment, text=True) == "usable\n"
