"""The real model, from Hugging Face, on the plates of examples/inspection."""

import base64
import io
import os
import runpy
from pathlib import Path

import numpy as np
import pytest
from conftest import PATIENCE
from picture_files import MAX_REJECTS, keep_reject
from PIL import Image
from scoring import limit_for

plate = runpy.run_path(str(Path(__file__).parents[2] / "examples/inspection/simulator/plates.py"))["png"]


@pytest.fixture(autouse=True)
def models(monkeypatch):
    monkeypatch.setenv("HF_HOME", str(Path(os.environ["AION_READY_MADE_HOME"], "models")))


def fill(folder, pictures):
    folder.mkdir(parents=True)
    for number, data in enumerate(pictures):
        (folder / f"{number}.png").write_bytes(data)


def plain(shade):
    Image.new("L", (64, 48), shade).save(file := io.BytesIO(), "PNG")
    return file.getvalue()


def put(device, data, **fields):
    return device.put({"bodyBase64": base64.b64encode(data).decode(), **fields})


def judged(device, data, **fields):
    put(device, data, **fields)
    return device.take()


def test_it_marks_a_flaw_and_learns_from_the_button_of_a_screen(device, tmp_path):
    fill(tmp_path / "pictures" / "007", map(plate, range(8)))
    device.start("inspect", {"pictures": str(tmp_path / "pictures"), "product": "{kind}"})
    assert judged(device, plate(21), kind="007", part=5)["metadata"].items() >= {"good": True, "part": 5}.items()
    assert not judged(device, plate(43, "missing hole"), kind="007")["metadata"]["good"]
    assert not judged(device, plain(45), kind="007")["metadata"]["good"]  # the empty belt
    assert not judged(device, plate(21), kind="7")["metadata"]["good"]
    reject = judged(device, broken := plate(51, "broken corner"), kind="007")
    assert not reject["metadata"]["good"] and Path(reject["fileList"][1]).read_bytes() == broken
    shown = np.asarray(Image.open(reject["fileList"][0]), int)
    down, right = np.median(np.argwhere(shown[..., 0] - shown[..., 1] > 100), axis=0) / shown.shape[:2]
    assert down > 0.6 and right < 0.4

    device.handled(device.put({"teach": "good", "shown": reject["metadata"]}, fileList=reject["fileList"]))
    again = judged(device, broken, kind="007")["metadata"]
    assert again["good"] and again["inspection"]["taught"] == 9
    put(device, broken, kind="007", teach="bad")
    assert not judged(device, broken, kind="007")["metadata"]["good"]

    refused = [put(device, broken, kind="../007", teach="good"), put(device, b"no picture", kind="007", teach="good")]
    assert [device.dead()[0] for _ in refused] == refused and device.resident_mib < 500


def test_nothing_is_good_until_it_is_taught_and_it_follows_its_folder(device, tmp_path):
    settings, pictures = {"pictures": str(folder := tmp_path / "pictures"), "pixels": 112}, [plate(number) for number in range(6)]
    fill(folder, [*pictures[:4], pictures[0], pictures[4][:999]])
    device.start("inspect", settings)
    assert judged(device, pictures[0])["metadata"].items() >= {"good": False, "score": None}.items()
    assert "has 4 good pictures" in device.log and device.log.count("5.png is left out") == 1
    device.handled(put(device, pictures[5], teach="good"))
    device.stop()
    device.start("inspect", settings)
    assert judged(device, pictures[0])["metadata"]["good"]
    (folder / "5.png").write_bytes(pictures[4])
    device.logs("has taught 6 good")
    folder.rename(tmp_path / "gone")
    device.logs("has 1 good pictures")
    assert not judged(device, pictures[0])["metadata"]["good"]


def test_a_wrong_model_ends_it_with_the_cure(device, tmp_path):
    (tmp_path / "model.safetensors").write_bytes((2).to_bytes(8, "little") + b"{}")
    device.start("inspect", {"pictures": "pictures", "model": str(tmp_path)})
    assert device.process.wait(PATIENCE) == 1 and "replace it with that of facebook/dinov2-small" in device.log


def test_a_stray_picture_does_not_move_the_limit_and_a_close_bad_one_lowers_it():
    good = np.linspace(0.85, 1.15, 20)
    limit = limit_for(good, [])
    assert limit_for(np.append(good[:-1], 9), []) == limit_for(good, [0.9, 9]) == limit
    assert good.max() < limit_for(good, [limit - 0.05]) < limit - 0.05


def test_only_the_last_rejects_stay(tmp_path):
    kept = [keep_reject(tmp_path, plain(shade), b"") for shade in range(MAX_REJECTS + 9)]
    assert len(list(tmp_path.iterdir())) == 2 * MAX_REJECTS and all(map(os.path.exists, kept[-1]))
