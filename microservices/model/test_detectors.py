"""Tests the model connector with single-file object detectors and accelerators. The tests of examples/camera-watch cover each output format.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, `take_dead`
returns the id and reason of its next dead letter, and `await_outage_report("")` waits until its health alert clears. Frames and annotated snapshots
travel as payloads: files that a kanban refers to, and that are kept until each of their `readers` has released them. A zone is a polygon of x,y
fractions of the picture.
"""

import base64
import contextlib
import io
import json
import os
import re
import subprocess
import sys
from pathlib import Path

import numpy as np
import onnx
import onnxruntime
import pytest
import redis
from aion import ids
from conftest import WAIT_SECONDS, redis_server, until
from detectors import OnnxDetector
from expectations import Expectations
from PIL import Image

OPENVINO = "onnxruntime-openvino==1.24.1"
# Boxes in 64 x 64 pixels, of which the bottom 16 rows are padding: a person, a duplicate of that person, a car in the same place, and a person at the
# bottom edge. Each row is centre x, centre y, width, height, person score and car score.
BOXES = [[16, 12, 16, 24, 0.9, 0], [17, 12, 16, 24, 0.8, 0], [16, 12, 16, 24, 0, 0.7], [48, 40, 16, 24, 0.6, 0]]
# The expected detections. A box is left, top, right and bottom, as fractions of the picture.
FOUND = [
    {"label": "person", "score": 0.9, "box": [0.125, 0, 0.375, 0.5]},
    {"label": "car", "score": 0.7, "box": [0.125, 0, 0.375, 0.5]},
    {"label": "person", "score": 0.6, "box": [0.625, 0.5833, 0.875, 1]},
]


@pytest.fixture
def yolo(tmp_path):
    """Returns the path of a model in YOLOv8 format, which finds BOXES if the first pixel is red, and nothing otherwise."""
    model = onnx.parser.parse_model("""<ir_version: 8, opset_import: ["" : 17]> g (float[1, 3, 64, 64] images) => (float[1, 6, 84] output0)
        <int64[3] starts = {0, 0, 0}, int64[3] ends = {1, 1, 1}, int64[3] axes = {1, 2, 3}> {
        pixel = Slice (images, starts, ends, axes) red = Reshape (pixel, ends) output0 = Mul (boxes, red) }""")
    boxes = np.pad(np.float32(BOXES), ((0, 80), (0, 0))).T[np.newaxis]
    model.graph.initializer.append(onnx.numpy_helper.from_array(boxes, "boxes"))
    onnx.helper.set_model_props(model, {"names": "{0: 'person', 1: 'car'}"})
    onnx.save(model, tmp_path / "yolo.onnx")
    return str(tmp_path / "yolo.onnx")


def boxes_in(device, colour):
    """Sends a picture of one colour, and returns the detections."""
    Image.new("RGB", (320, 240), colour).save(file := io.BytesIO(), "PNG")
    device.put({"bodyBase64": base64.b64encode(file.getvalue()).decode()})
    return device.take()["metadata"]["boxes"]


def test_zone_keeps_only_objects_that_stand_inside_it(device, yolo):
    device.start("model", {"file": yolo, "zone": "0.5,0.7 1,0.7 1,1 0,1"})
    # An object stands at the bottom centre of its box. Only the person at the bottom edge is in the zone.
    assert boxes_in(device, "red") == FOUND[2:] and boxes_in(device, "blue") == []
    assert "the model runs on CPUExecutionProvider" in device.log


def put_frame(device, colour, readers):
    """Sends a frame from the camera `gate`, which that many microservices read. Returns its file."""
    (file := device.home / "Data/gate_1/payload" / ids.first_id(0)).parent.mkdir(parents=True, exist_ok=True)
    Image.new("RGB", (160, 120), colour).save(file, "PNG")
    frame = {"in": "file", "of": "gate_1", "key": file.name, "bytes": file.stat().st_size, "readers": readers}
    device.put({"camera": "gate", "aion-payloads": {"frame": frame}})
    return file


def test_each_next_service_gets_frame_and_snapshot_but_no_result_for_a_blank_frame(device, yolo, monkeypatch):
    # Three microservices receive the connector's output.
    monkeypatch.setenv("AION_READERS", '{"default": 3}')
    monkeypatch.setenv("AION_SEND_SNAPSHOT", "true")
    device.start("model", {"file": yolo, "zone": "0,0.7 1,0.7 1,1 0,1"})
    put_frame(device, "black", 1)
    device.await_outage_report("the picture is blank")
    # As the frame's only reader, the connector passes on the camera's payload. If it shares the frame, it sends a copy of its own (a_1).
    for readers, owner in (1, "gate_1"), (2, "a_1"):
        file = put_frame(device, "white", readers)
        frame, snapshot = device.take()["metadata"]["aion-payloads"].values()
        assert (frame["of"], frame["readers"], snapshot["readers"]) == (owner, 3, 3)
        with Image.open(device.data / "payload" / snapshot["key"]) as shown:
            # The snapshot is red on a box, yellow on the zone's border, and white elsewhere.
            assert [tuple(shade > 127 for shade in shown.getpixel(at)) for at in ((101, 100), (40, 83), (9, 9))] == [(1, 0, 0), (1, 1, 0), (1, 1, 1)]
    # This marker file shows that the connector has released the shared frame.
    until(file.with_name(f"{file.name}.a_1").exists)
    device.await_outage_report("")


@pytest.mark.parametrize(
    ("label", "any_case", "nearest"), [("Person", False, "person"), ("cars", True, "car"), ("PERSON", True, ""), ("car", False, "")]
)
def test_unknown_label_is_reported_with_the_closest_match(monkeypatch, label, any_case, nearest):
    """The rule `shop` looks for `label`. An empty `nearest` means that the model has this label, so there is no fault."""
    monkeypatch.setenv("AION_DETECTOR_USE", json.dumps({"labels": [{"rule": "shop", "label": label, "anyCase": any_case}]}))
    fault = Expectations().missing_label(["person", "car"])
    assert re.findall("'(.*?)'", fault) == (["shop", label, nearest] if nearest else [])


@pytest.mark.parametrize(("key", "rule", "is_spare"), [("labels", "traffic", True), ("accepted", "traffic", True), ("labels", "shop", False)])
def test_unknown_label_is_only_logged_if_the_same_rule_accepts_a_known_one(monkeypatch, caplog, key, rule, is_spare):
    use = {"labels": [{"rule": "traffic", "label": "vehicle", "anyCase": False}]}
    use.setdefault(key, []).append({"rule": rule, "label": "car", "anyCase": False})
    monkeypatch.setenv("AION_DETECTOR_USE", json.dumps(use))
    fault = Expectations().missing_label(["person", "car"])
    assert ("'vehicle'" in caplog.text, "'vehicle'" in fault) == (is_spare, not is_spare)


def test_spare_label_does_not_hide_a_rule_without_any_known_label(monkeypatch):
    wanted = [("traffic", "vehicle"), ("traffic", "CAR"), ("shop", "customer"), ("shop", "persn")]
    monkeypatch.setenv("AION_DETECTOR_USE", json.dumps({"labels": [{"rule": rule, "label": label, "anyCase": True} for rule, label in wanted]}))
    assert Expectations().missing_label(["person", "car"]).startswith("'shop' looks for the label 'customer'")


def test_live_view_shows_the_lines_and_zones_of_a_tracking_rule_and_an_unknown_label_is_not_fatal(device, yolo, monkeypatch, tmp_path):
    shapes = {"door": "0.5,0.3 0.9,0.3", "press": "0,0.7 0.4,0.7 0.4,1"}
    monkeypatch.setenv("AION_DETECTOR_USE", json.dumps({"labels": [{"rule": "shop", "label": "persn", "anyCase": True}], "tracks": [shapes]}))
    monkeypatch.setenv("REDIS_HOST", "127.0.0.1")
    with redis_server(tmp_path) as port:
        monkeypatch.setenv("REDIS_PORT", str(port))
        cache = redis.Redis("127.0.0.1", port)
        device.start("model", {"file": yolo})
        device.await_outage_report("'persn'")
        assert boxes_in(device, "red") == FOUND and not cache.exists("aion:live:a_1")
        # AION's web page sets this key while someone watches. The connector then stores an id, metadata and a picture in `aion:live:a_1`.
        cache.set("aion:watched:a_1", "")
        until(lambda: boxes_in(device, "red") and cache.exists("aion:live:a_1"))
        with Image.open(io.BytesIO(cache.get("aion:live:a_1").split(b"\n", 2)[2])) as shown:
            # Shapes are yellow on red. The points lie on the line, on its direction arrow, opposite that arrow, and on the border of the zone.
            line, arrow, opposite, zone = (shown.getpixel(at)[1] > 127 for at in ((270, 71), (223, 84), (223, 58), (100, 167)))
    assert line and arrow and zone and not opposite


def test_payloads_of_a_stream_do_not_pile_up_for_an_absent_next_service(device, yolo, monkeypatch):
    monkeypatch.setenv("AION_READERS", '{"default": 2}')
    monkeypatch.setenv("AION_SEND_SNAPSHOT", "true")
    device.start("model", {"file": yolo})
    for _ in range(40):
        put_frame(device, "white", 2)
        for one in device.take()["metadata"]["aion-payloads"].values():
            # Of the two readers, only `alarm` releases the payload.
            (device.data / "payload" / f"{one['key']}.alarm_1").touch()
    # Of the 80 frames and snapshots, the connector keeps 64 for the absent reader.
    assert len(list((device.data / "payload").iterdir())) == 2 * 64  # each payload has one release marker


def test_connector_skips_only_shared_frames_that_the_camera_has_deleted(device, yolo):
    # Both files are gone. The shared frame (2 readers) is skipped, and the unshared one is dead-lettered.
    for readers in 2, 1:
        (file := put_frame(device, "white", readers)).unlink()
    device.start("model", {"file": yolo})
    assert file.name in device.take_dead()[1]
    device.await_log("skipping frames that the camera connector deleted")


@pytest.mark.parametrize(
    # The shape of the model's output, the start of each output row, and the `head` entry of the model's metadata.
    ("shape", "row", "head", "refused"),
    [
        pytest.param((300, 6), [0, 0, 0, 0, 0, 0], "RTDETRDecoder", True, id="RT-DETR"),
        pytest.param((300, 84), [0.5, 0.7, 0.2, 0.4, 0.9], "", True, id="older RT-DETR"),
        pytest.param((8400, 85), [0.1, 0.1, 1.4, 2.1, 0.9, 0.9], "", True, id="YOLOX"),
        pytest.param((8400, 85), [320, 448, 128, 256, 0.9, 0.9], "", True, id="YOLOX in pixels"),
        pytest.param((300, 6), [256, 320, 384, 576, 0, 0.9], "", True, id="class before score"),
        pytest.param((8400, 85), [320, 448, 128, 256, 1, 0.9], "", False, id="YOLOv6"),
        pytest.param((0, 6), [], "", False, id="NMS without padding"),
    ],
)
def test_output_in_the_shape_of_yolo_is_accepted_only_if_its_values_fit_yolo(shape, row, head, refused):
    graph = f"g (float[1, 3, 640, 640] images) => (float[1, {shape[0]}, {shape[1]}] output0) {{ output0 = Identity (rows) }}"
    model, rows = onnx.parser.parse_model(f'<ir_version: 8, opset_import: ["" : 17]> {graph}'), np.zeros((1, *shape), np.float32)
    rows[..., : len(row)] = row
    model.graph.initializer.append(onnx.numpy_helper.from_array(rows, "rows"))
    onnx.helper.set_model_props(model, {"head": head})
    with pytest.raises(ValueError, match="unlike RT-DETR and YOLOX") if refused else contextlib.nullcontext():
        OnnxDetector(onnxruntime.InferenceSession(model.SerializeToString()))


def test_fallback_to_the_cpu_raises_a_health_alert(device, yolo):
    device.start("model", {"file": yolo, "provider": "tensorrt"})
    device.await_outage_report("runs on the processor instead of tensorrt: its package is missing; run: microservices/run --accelerator")
    assert boxes_in(device, "red") == FOUND


def test_openvino_runs_on_the_cpu_and_reports_a_missing_gpu(device, yolo):
    if not Path(f"{sys.prefix}-accelerator").exists():
        install = [Path(__file__).parents[1] / "run", "--accelerator", OPENVINO, "--no-deps"]
        if subprocess.run(install, check=False).returncode:
            pytest.skip(f"left out: {OPENVINO} can't be installed")
    device.start("model", {"file": yolo, "provider": "openvino"})
    assert boxes_in(device, "red") == FOUND and "the model runs on OpenVINOExecutionProvider" in device.log
    # An empty status report means that there is no health alert.
    assert not device.take("progress")["text"]
    device.stop()
    if not os.path.exists("/dev/dri"):
        device.start("model", {"file": yolo, "provider": "openvino-gpu"})
        device.await_outage_report("runs on the processor instead of openvino-gpu")
        assert boxes_in(device, "red") == FOUND


@pytest.mark.parametrize(("name", "said"), [("none.onnx", "is missing"), ("a.onnx", "can't be opened"), ("a.tflite", "can't be read as a TFLite")])
def test_invalid_detector_file_exits_with_a_one_line_error(device, tmp_path, name, said):
    for text in "a.onnx", "a.tflite":
        (tmp_path / text).write_text("no model")
    device.start("model", {"file": str(tmp_path / name)})
    assert device.process.wait(WAIT_SECONDS) == 1 and device.log.splitlines()[-1].startswith(f"the model {tmp_path / name} {said}")
