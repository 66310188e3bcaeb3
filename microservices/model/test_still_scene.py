"""Tests how the model connector treats the frames of a camera with `skipStill`, whose field `aion-still` is STREAM/PERIOD.

The model of the fixture `yolo` reads only the picture's first pixel. That pixel is too small to count as a change, so the boxes show whether
the model has run.
"""

import io

import numpy as np
from aion import ids
from detection import Candidates
from PIL import Image
from still_scene import StillScene
from test_detectors import FOUND, yolo  # noqa: F401  The tests use this fixture.

TILES = [(0, 0, 1200, 600), (0, 0, 600, 600), (600, 0, 1200, 600)]


def send(device, has_person, still, background="grey"):
    """Sends a frame of the camera `gate`, and returns the output's metadata."""
    picture = Image.new("RGB", (64, 48), background)
    picture.putpixel((0, 0), (255 * has_person, 0, 0))
    (file := device.home / "Data/gate_1/payload" / ids.first_id(0)).parent.mkdir(parents=True, exist_ok=True)
    picture.save(file, "PNG")
    frame = {"in": "file", "of": "gate_1", "key": file.name, "bytes": file.stat().st_size, "readers": 1}
    device.put({"camera": "gate", "aion-payloads": {"frame": frame}} | ({"aion-still": still} if still else {}))
    return device.take()["metadata"]


def test_model_runs_again_only_for_a_change_a_new_period_another_stream_or_a_trigger(device, yolo):  # noqa: F811
    device.start("model", {"file": yolo})
    assert [send(device, False, still)["boxes"] for still in ("a/1", "a/2")] == [[], []]
    assert send(device, True, "a/2")["boxes"] == []
    assert send(device, True, "b/2")["boxes"] == FOUND and send(device, True, None)["boxes"] == FOUND
    assert send(device, True, "a/2")["boxes"] == [] and send(device, True, "a/3")["boxes"] == FOUND
    assert send(device, False, "a/3", "white")["boxes"] == []


def test_person_who_is_overlooked_once_in_a_still_scene_keeps_the_box(device, yolo):  # noqa: F811
    device.start("model", {"file": yolo})
    assert [send(device, is_seen, f"a/{period}")["boxes"] for period, is_seen in enumerate((True, False, False))] == [FOUND, FOUND, []]


def test_repeated_frame_has_boxes_and_a_snapshot_also_after_a_restart(device, yolo, monkeypatch):  # noqa: F811
    monkeypatch.setenv("AION_SEND_SNAPSHOT", "true")
    for _ in range(2):
        device.start("model", {"file": yolo})
        for output in send(device, True, "a/1"), send(device, True, "a/1"):
            snapshot = (device.data / "payload" / output["aion-payloads"]["snapshot"]["key"]).read_bytes()
            assert output["boxes"] == FOUND and Image.open(io.BytesIO(snapshot)).size == (64, 48)
        device.stop()


def test_only_changed_tiles_are_examined_and_slow_changes_add_up():
    scene, examined = StillScene(), []

    def runs(shade):
        """Returns the number of runs for a picture whose right half has a patch of this shade."""
        picture = Image.new("RGB", (1200, 600), (100, 100, 100))
        picture.paste((shade,) * 3, (900, 300, 920, 350))
        examined.clear()
        scene.find(picture, TILES, lambda part: examined.append(part) or Candidates(np.zeros((0, 4)), np.zeros(0), np.zeros(0, int)))
        return len(examined)

    assert [runs(shade) for shade in (100, 100, 100, 106, 112, 118, 118, 118)] == [3, 3, 0, 0, 0, 2, 2, 0]
    scene.period = "next"
    assert runs(118) == 3
