"""Tests the inspect connector with the real model from Hugging Face, on the simulated plates of examples/inspection.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, `take_dead`
returns the id and reason of its next dead letter, and `await_outage_report("")` waits until its health alert clears. The connector learns from
pictures of good parts and rejects anomalies. A kanban with `teach` adds a training picture, and `aionPage` marks it as a button press on a web
page.
"""

import base64
import contextlib
import io
import os
import runpy
import sqlite3
import subprocess
import time
from pathlib import Path

import numpy as np
import pytest
from aion import ids
from conftest import WAIT_SECONDS, until
from picture_files import MAX_REJECTS, file_name, save_reject
from PIL import Image, ImageDraw
from scoring import limit_for

# plate(seed, flaw="") returns the PNG of a metal plate.
plate = runpy.run_path(str(Path(__file__).parents[2] / "examples/inspection/simulator/plates.py"))["png"]


@pytest.fixture(autouse=True)
def models(monkeypatch):
    monkeypatch.setenv("HF_HOME", str(Path(os.environ["AION_READY_MADE_HOME"], "models")))


def save_pictures(folder, pictures):
    folder.mkdir(parents=True)
    for number, data in enumerate(pictures):
        (folder / f"{number}.png").write_bytes(data)


def blank_png(shade):
    Image.new("L", (64, 48), shade).save(file := io.BytesIO(), "PNG")
    return file.getvalue()


def put(device, data, **fields):
    return device.put({"bodyBase64": base64.b64encode(data).decode(), **fields})


def verdict_for(device, data, **fields):
    """Sends a picture, and returns the kanban with the connector's verdict."""
    put(device, data, **fields)
    return device.take()


def converted(png, format, values):
    """Returns the picture in another format, after applying the function `values` to its pixels."""
    Image.fromarray(values(np.asarray(Image.open(io.BytesIO(png)), float))).save(file := io.BytesIO(), format)
    return file.getvalue()


def teachings(device, columns):
    """Returns these columns of the connector's record of taught pictures, oldest first."""
    with contextlib.closing(sqlite3.connect(device.data / ".taught" / "teachings.db")) as database:
        return database.execute(f"select {columns} from teachings order by number").fetchall()


def test_connector_marks_a_flaw_and_learns_from_a_screen_button(device, tmp_path):
    save_pictures(tmp_path / "pictures" / "007", map(plate, range(8)))
    device.start("inspect", {"pictures": str(tmp_path / "pictures"), "product": "{kind}"})
    assert verdict_for(device, plate(21), kind="007", part=5)["metadata"].items() >= {"good": True, "part": 5}.items()
    assert not verdict_for(device, plate(43, "missing hole"), kind="007")["metadata"]["good"]
    assert not verdict_for(device, blank_png(45), kind="007")["metadata"]["good"]  # the empty belt
    # The product "7" is not "007", and has no pictures.
    assert not verdict_for(device, plate(21), kind="7")["metadata"]["good"]
    reject = verdict_for(device, broken := plate(51, "broken corner"), kind="007")
    assert not reject["metadata"]["good"] and Path(reject["fileList"][1]).read_bytes() == broken
    shown = np.asarray(Image.open(reject["fileList"][0]), int)
    # The red mark must lie at the lower left, where the corner is broken.
    down, right = np.median(np.argwhere(shown[..., 0] - shown[..., 1] > 100), axis=0) / shown.shape[:2]
    assert down > 0.6 and right < 0.4

    press, now = {"teach": "good", "shown": reject["metadata"], "aionPage": {"name": "station", "user": "kim"}}, time.time_ns() // 1000
    # Teaching a rejected picture as good needs a second press, at least 1 s after the connector has asked. The ids carry the times, in µs.
    for began in now, now + 1000:
        device.put(press, ids.first_id(began), fileList=reject["fileList"])
        assert device.take_dead()[1].endswith("If the part is really good, press again")
    device.await_handled(device.put(press, ids.first_id(time.time_ns() // 1000 + 2_000_000), fileList=reject["fileList"]))
    assert teachings(device, "product, kind, user, json_extract(shown, '$.kind')") == [("007", "good", "kim", "007")]
    again = verdict_for(device, broken, kind="007")["metadata"]
    # The 8 pictures in the folder, and the one just taught.
    assert again["good"] and again["inspection"]["taught"] == 9
    # Teaching the picture as bad reverses that, and the next press needs a new confirmation.
    put(device, broken, kind="007", teach="bad")
    assert not verdict_for(device, broken, kind="007")["metadata"]["good"]
    device.put(press, ids.first_id(time.time_ns() // 1000 + 2_000_000), fileList=reject["fileList"])
    assert device.take_dead()[1].endswith("press again")

    # A product name with a path and a file that is not a picture are dead-lettered.
    refused = [put(device, broken, kind="../007", teach="good"), put(device, b"no picture", kind="007", teach="good")]
    assert [device.take_dead()[0] for _ in refused] == refused and device.resident_mib < 500


def test_nothing_passes_before_training_and_folder_changes_retrain_the_model(device, tmp_path):
    settings, pictures = {"pictures": str(folder := tmp_path / "pictures"), "pixels": 112}, [plate(number) for number in range(6)]
    # Training needs five good pictures. These are four, a duplicate, and the truncated 5.png.
    save_pictures(folder, [*pictures[:4], pictures[0], pictures[4][:999]])
    device.start("inspect", settings)
    assert verdict_for(device, pictures[0])["metadata"].items() >= {"good": False, "score": None}.items()
    assert "has 4 good pictures" in device.log and device.log.count("5.png: ") == 1
    device.await_handled(put(device, pictures[5], teach="good"))
    device.stop()
    device.start("inspect", settings)
    assert verdict_for(device, pictures[0])["metadata"]["good"]
    (folder / "5.png").write_bytes(pictures[4])
    device.await_log("trained on 6 good")
    # Only the picture that was taught by a kanban remains.
    folder.rename(tmp_path / "gone")
    device.await_log("has 1 good pictures")
    assert not verdict_for(device, pictures[0])["metadata"]["good"]


def test_teaching_a_flaw_as_good_needs_confirmation_and_undo_restores_earlier_verdicts(device, tmp_path):
    save_pictures(tmp_path / "pictures", map(plate, range(7)))
    (earlier := device.data / ".taught" / "good").mkdir(parents=True)  # the layout of a release without the teachings table
    (earlier / file_name(plate(7))).write_bytes(plate(7))
    device.start("inspect", {"pictures": str(tmp_path / "pictures"), "tolerance": 200, "pixels": 168})
    scratch, next_scratch = plate(100, "scratch"), plate(101, "scratch")
    before = verdict_for(device, next_scratch)["metadata"]
    assert not before["good"] and before["inspection"]["taught"] == 8
    device.await_log("trained on 8 good")

    # `sure: false` asks for the check, which refuses the flawed picture.
    put(device, scratch, teach="good", sure=False)
    assert "differs from all good ones" in device.take_dead()[1] and verdict_for(device, next_scratch)["metadata"] == before
    put(device, scratch, teach="bad")
    put(device, scratch, teach="good")  # like a program that does not support confirmation
    put(device, scratch, teach="good", sure=True)
    assert verdict_for(device, scratch)["metadata"]["good"] and verdict_for(device, next_scratch)["metadata"]["score"] < before["score"]
    assert f"{file_name(scratch)} was taught as good despite its anomaly score" in device.log
    assert f"{file_name(scratch)} differs from all other good pictures" in device.log

    # Teaching 1 is the earlier release's picture, 2 is the scratch as bad, and 3 is the scratch as good. A repeated undo changes nothing.
    for _ in range(2):
        device.put({"teach": {"undo": 3}, "aionPage": {"name": "station", "user": "ann"}})
    assert verdict_for(device, next_scratch)["metadata"] == before
    assert (earlier.with_name("bad") / file_name(scratch)).exists()
    assert teachings(device, "number, kind, user, undone_by") == [(1, "good", None, None), (2, "bad", "sensor", None), (3, "good", "sensor", "ann")]
    device.put({"teach": {"undo": 4}})
    assert "no teaching with the number 4" in device.take_dead()[1]
    device.put({"teach": {"undo": "1"}})
    assert verdict_for(device, next_scratch)["metadata"]["inspection"]["taught"] == 7
    # Deleting a taught file also undoes its teaching.
    (earlier.with_name("bad") / file_name(scratch)).unlink()
    until(lambda: all(undone for (undone,) in teachings(device, "undone")))


def test_image_format_changes_no_verdict_and_blank_or_duplicate_pictures_are_not_learned(device, tmp_path):
    # The same pixels in 16, 12 and 10 bits, and as floats up to 1 and up to 255.
    formats = [
        ("PPM", lambda values: (values * 257).astype(np.uint16)),
        ("PNG", lambda values: (values * 16).astype(np.uint16)),
        ("TIFF", lambda values: (values * 4).astype(np.uint16)),
        ("TIFF", lambda values: (values / 255).astype(np.float32)),
        ("TIFF", lambda values: values.astype(np.float32)),
    ]
    folder, good, bad = tmp_path / "pictures", plate(21), plate(51, "broken corner")
    save_pictures(folder / "mixed", [converted(plate(number), *format) for number, format in enumerate(formats)])
    save_pictures(folder / "blank", map(blank_png, range(250, 256)))
    save_pictures(folder / "frozen", [converted(good, *format) for format in formats])
    device.start("inspect", {"pictures": str(folder), "product": "{kind}", "tolerance": 200, "pixels": 112})
    for data in good, bad:
        verdict = verdict_for(device, data, kind="mixed")["metadata"]
        assert verdict["good"] == (data is good) and "fault" not in verdict["inspection"]
        assert all(verdict_for(device, converted(data, *format), kind="mixed")["metadata"]["score"] == verdict["score"] for format in formats)

    for kind, data, cause in (
        ("blank", good, "6 left out: the picture is blank"),
        ("frozen", good, "4 left out: the picture is the same as another"),
        ("mixed", blank_png(255), "the picture is blank"),
    ):
        verdict = verdict_for(device, data, kind=kind)["metadata"]
        assert not verdict["good"] and cause in verdict["inspection"]["fault"]
    put(device, blank_png(255), kind="mixed", teach="good", sure=True)
    assert "the picture is blank" in device.take_dead()[1]


def test_flawed_training_pictures_and_a_repeated_picture_raise_health_alerts(device, tmp_path):
    save_pictures(folder := tmp_path / "pictures", [*map(plate, range(10)), plate(100, "scratch"), plate(102, "scratch")])
    device.start("inspect", {"pictures": str(folder), "tolerance": 200, "pixels": 168})
    device.await_outage_report("teach them: 10.png, 11.png")
    # This confirms 10.png as good, so the alert names only 11.png.
    put(device, plate(100, "scratch"), teach="good")
    assert verdict_for(device, plate(20))["metadata"]["inspection"]["warning"].endswith("them: 11.png")
    (folder / "11.png").unlink()
    device.await_outage_report("")

    # The same bytes in a second kanban mean a frozen camera, whichever file they are in.
    save_pictures(shots := tmp_path / "shots", [plate(21), plate(21)])
    for name, good in ("0.png", True), ("0.png", False), ("1.png", False):
        device.put({}, fileList=[str(shots / name)])
        assert device.take()["metadata"]["good"] == good
    device.await_outage_report("frozen")
    (shots / "1.png").write_bytes(plate(22))
    # Resending a picture after teaching it does not count as a frozen camera.
    for metadata in {}, {"teach": "good"}, {}:
        device.put(metadata, fileList=[str(shots / "1.png")])
    assert device.take()["metadata"]["good"] and device.take()["metadata"]["good"]


def painted(png, box):
    """Returns the picture with a bright spot in the box."""
    ImageDraw.Draw(seen := Image.open(io.BytesIO(png))).ellipse(box, 250)
    seen.save(file := io.BytesIO(), "PNG")
    return file.getvalue()


def test_mask_excludes_the_belt_and_teaching_a_faint_flaw_needs_confirmation(device, tmp_path):
    for product in "masked", "whole":
        save_pictures(tmp_path / "pictures" / product, map(plate, range(8)))
    (masks := tmp_path / "masks").mkdir()
    # A mask must be white on the area to inspect, so this ordinary picture stops the connector.
    (masks / "masked.png").write_bytes(plate(0))
    settings = {"pictures": str(tmp_path / "pictures"), "product": "{kind}", "mask": str(masks), "pixels": 168, "tolerance": 130}
    device.start("inspect", settings)
    assert device.process.wait(WAIT_SECONDS) == 1 and "masked.png can't be used: paint it white" in device.log
    ImageDraw.Draw(mask := Image.new("1", (128, 96))).polygon([(13, 20), (20, 9), (116, 9), (116, 87), (13, 87)], 1)  # in another size
    mask.save(masks / "masked.png")
    device.start("inspect", settings)
    dirty_belt = painted(plate(21), (2, 2, 28, 26))
    assert not verdict_for(device, dirty_belt, kind="whole")["metadata"]["good"]
    assert verdict_for(device, dirty_belt, kind="masked")["metadata"]["score"] == verdict_for(device, plate(21), kind="masked")["metadata"]["score"]
    assert not verdict_for(device, plate(100, "scratch"), kind="masked")["metadata"]["good"]
    put(device, plate(43, "missing hole"), kind="whole", teach="good", aionPage={"name": "station"})
    assert device.take_dead()[1].endswith("press again")


def test_the_assessment_shows_what_would_pass(tmp_path):
    save_pictures(tmp_path / "good", [*map(plate, range(9)), plate(0), b"no picture"])
    save_pictures(tmp_path / "bad" / "<cracks>", [plate(100, "scratch"), plate(51, "broken corner"), plate(1)])
    command = [Path(__file__).parents[1] / "run", "--assess", "inspect", "good", "bad", "--teach", "8", "--pixels", "112", "168"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=True)
    assert "9.png: the picture is a duplicate" in done.stderr and "10.png: " in done.stderr
    # At a tolerance of 125 % and both resolutions, one of the three bad pictures passes: the flawless plate(1).
    assert [row.split()[1:4] for row in done.stdout.splitlines() if row.split()[:1] == ["125"]] == [["1", "of", "3"]] * 2
    report = (tmp_path / "inspection.html").read_text()
    # Each resolution plots the 9 usable good pictures and the 3 bad ones.
    assert report.count("<circle") == 2 * 12 and report.count("&lt;cracks&gt;/2.png</figcaption>") == 2 and "/0.png</figcaption>" not in report


def test_invalid_model_exits_with_advice_on_the_fix(device, tmp_path):
    (tmp_path / "model.safetensors").write_bytes((2).to_bytes(8, "little") + b"{}")
    device.start("inspect", {"pictures": "pictures", "model": str(tmp_path)})
    assert device.process.wait(WAIT_SECONDS) == 1 and "replace it with the file from facebook/dinov2-small" in device.log


def test_outlier_does_not_move_the_threshold_but_a_bad_score_just_below_it_lowers_it():
    # `limit_for` computes the reject threshold from the anomaly scores of the good and the bad training pictures.
    good = np.linspace(0.85, 1.15, 20)
    limit = limit_for(good, [])
    # No effect: an outlier among the good scores, and bad scores that lie among the good ones or far above them.
    assert limit_for(np.append(good[:-1], 9), []) == limit_for(good, [0.9, 9]) == limit
    assert good.max() < limit_for(good, [limit - 0.05]) < limit - 0.05


def test_only_the_most_recent_rejects_are_kept(tmp_path):
    (notes := tmp_path / "notes.txt").write_text("the user's own file")
    kept = [save_reject(tmp_path, blank_png(shade), b"") for shade in range(MAX_REJECTS + 9)]
    # Each reject has two files: the original and a marked copy.
    assert len(list(tmp_path.iterdir())) == 2 * MAX_REJECTS + 1 and all(map(os.path.exists, (notes, *kept[-1])))


def test_one_bright_pixel_changes_no_scale(device, tmp_path):
    def dim(number, brightest=1023, flaw=""):
        """Returns a picture of a 12-bit camera in which only the brightest pixel can exceed 10 bits."""

        def values(pixels):
            greys = (4 * pixels).astype(np.uint16)
            greys.flat[greys.argmax()] = brightest
            return greys

        return converted(plate(number, flaw), "PNG", values)

    def verdict(data):
        return verdict_for(device, data)["metadata"]

    save_pictures(folder := tmp_path / "pictures", map(dim, range(6)))
    device.start("inspect", settings := {"pictures": str(folder), "pixels": 112, "tolerance": 200})
    assert verdict(dim(21, 1030))["score"] == verdict(dim(21))["score"]
    device.await_log("a picture has more than 10 bits")
    # Once such a picture is taught, only the setting can tell the depth.
    device.await_handled(put(device, dim(22, 1030), teach="good"))
    device.await_log("seem to differ in bit depth")
    device.stop()
    device.start("inspect", settings | {"bits": 12})
    assert verdict(dim(21, 1030))["good"] and not verdict(dim(51, flaw="broken corner"))["good"]
