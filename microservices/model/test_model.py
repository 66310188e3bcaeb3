"""Tests the model connector with Whisper and MiniLM from Hugging Face, and with tiny models that decide by a picture's colour.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter.
"""

import base64
import io
import json
import os
import subprocess
import sys
import uuid
import wave
from pathlib import Path

import numpy as np
import onnx
import pytest
from conftest import free_port, require_program, until
from PIL import Image

TIMEOUT = 300  # seconds; the first start compiles large libraries, on a machine that may be busy
WHISPER = "Xenova/whisper-tiny"
MINILM = "Xenova/all-MiniLM-L6-v2"
PICTURES = {"do_resize": True, "size": {"height": 8, "width": 8}, "image_mean": [0, 0, 0], "image_std": [0.1, 0.1, 0.1]}
# An ONNX node that averages each colour channel. The tiny models use the three means as their class scores.
COLOURS = "colours = ReduceMean <axes = [2, 3], keepdims = 0> (pixel_values)"


@pytest.fixture(autouse=True)
def patience(monkeypatch):
    monkeypatch.setattr("conftest.WAIT_SECONDS", TIMEOUT)


def create_model_folder(folder, architecture, labels, graph):
    """Creates a model folder in the layout of Hugging Face's exporter."""
    folder.mkdir()
    (folder / "config.json").write_text(json.dumps({"architectures": [architecture], "model_type": "vit", "id2label": dict(enumerate(labels))}))
    (folder / "preprocessor_config.json").write_text(json.dumps({"image_processor_type": "ViTImageProcessor", **PICTURES}))
    onnx.save(onnx.parser.parse_model(f'<ir_version: 8, opset_import: ["" : 17]> {graph}'), folder / "model.onnx")
    return str(folder)


def picture(colour, mode="RGB", format="PNG"):
    file = io.BytesIO()
    Image.new(mode, (40, 30), colour).save(file, format)
    return file.getvalue()


def write_file(file, content):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(content)
    return str(file)


def payload(device, content):
    """Stores a payload in a file, as a camera does, and returns the reference to it."""
    key = f"0191e0a0-0000-7000-8000-{uuid.uuid4().hex[:12]}"
    write_file(device.home / "Data/camera_1/payload" / key, content)
    return {"in": "file", "of": "camera_1", "key": key, "bytes": len(content), "readers": 1}


def exit_message(device, settings):
    device.start("model", settings)
    assert device.process.wait(TIMEOUT) == 1
    return device.log.splitlines()[-1]


def download(name, monkeypatch):
    """Downloads a model, or skips the test if Hugging Face can't be reached."""
    # The models are cached between test runs, because each takes about 100 MB.
    monkeypatch.setenv("HF_HOME", str(Path(os.environ["AION_READY_MADE_HOME"], "models")))
    program = f"import files, os, pathlib; files.ensure_downloaded('{name}', pathlib.Path(os.environ['HF_HOME']))"
    try:
        subprocess.run([sys.executable, "-c", program], cwd=Path(__file__).parent, capture_output=True, check=True, timeout=TIMEOUT, text=True)
    except subprocess.TimeoutExpired:
        pytest.skip(f"left out: the download of {name} takes too long")
    except subprocess.CalledProcessError as failure:
        reason = failure.stderr.rpartition("UnusableModelError: ")[2].strip()
        assert reason.startswith(("can't be downloaded", "is not on Hugging Face"))
        pytest.skip(f"left out: {name} {reason}")


def test_connector_classifies_each_file_and_dead_letters_non_pictures(device, tmp_path, monkeypatch):
    # Without a next service, the connector deletes a payload instead of passing it on.
    monkeypatch.setenv("AION_LAST_SERVICE", "true")
    graph = f"g (float[1, 3, 8, 8] pixel_values) => (float[1, 3] logits) {{ {COLOURS} logits = Identity (colours) }}"
    device.start("model", {"folder": create_model_folder(tmp_path / "colours", "ViTForImageClassification", ["red", "green", "blue"], graph)})
    os.mkfifo(tmp_path / "pipe")
    for fields, reason in (
        ({"fileList": [write_file(tmp_path / "a.txt", b"text")]}, "the input is not a picture"),
        ({"fileList": [write_file(tmp_path / "half.jpg", picture("red", format="JPEG")[:-20])]}, "the picture can't be read"),
        ({"fileList": [write_file(tmp_path / "thread.pgm", b"P5 1 9000 255 " + bytes(9000))]}, "too narrow"),
        ({"fileList": [str(tmp_path / "pipe")]}, "is not a file"),
        ({}, "the kanban has no input for the model"),
    ):
        id = device.put({}, **fields)
        dead = device.take_dead()
        assert dead[0] == id and reason in dead[1]
    files = [write_file(tmp_path / "1.jpg", picture("blue", format="JPEG")), write_file(tmp_path / "2.png", picture((0, 255, 0, 255), "RGBA"))]
    device.put({"part": 7}, fileList=files)
    for file, label in zip(files, ("blue", "green"), strict=True):
        output = device.take()
        assert (output["fileList"], output["metadata"]["label"], output["metadata"]["part"]) == ([file], label, 7)
        assert output["metadata"]["labels"][0] == {"label": label, "score": 1}
    device.put({"bodyBase64": base64.b64encode(picture("red")).decode()})
    assert device.take()["metadata"]["label"] == "red"
    frame = payload(device, picture("red"))
    device.put({"aion-payloads": {"frame": frame}})
    assert "aion-payloads" not in device.take()["metadata"]
    until(lambda: not (device.home / "Data/camera_1/payload" / frame["key"]).exists(), "the deletion of the payload")
    assert "is ready for classifying pictures, and needs" in device.log


def test_connector_detects_objects_in_camera_frames_and_skips_old_frames(device, tmp_path):
    # The model outputs one box. Blue selects the class "no object".
    graph = f"""g (float[1, 3, 8, 8] pixel_values) => (float[1, 1, 3] logits, float[1, 1, 4] pred_boxes) {{
        {COLOURS} axis = Constant <value = int64[1] {{1}}> () logits = Unsqueeze (colours, axis)
        pred_boxes = Constant <value = float[1, 1, 4] {{0.5, 0.9, 0.5, 0.4}}> () }}"""
    device.start("model", {"folder": create_model_folder(tmp_path / "d", "DetrForObjectDetection", ["person", "car"], graph), "maxAge": 3600})
    # The time in this id is long past `maxAge`, so the frame is skipped.
    device.put({"aion-payloads": {"frame": payload(device, picture("red"))}}, id="0191e0a0-0000-7000-8000-000000000000")
    frames = [{"camera": "gate", "aion-payloads": {"frame": payload(device, picture(colour))}} for colour in ("lime", "blue")]
    for frame, boxes in zip(frames, ([{"label": "car", "score": 1, "box": [0.25, 0.7, 0.75, 1]}], []), strict=True):
        id = device.put(frame, dataPath=str(device.data.with_name("gate_1")))
        assert device.take()["metadata"] == frame | {"boxes": boxes}
        # The connector records the id of the last frame that it took in the camera's folder.
        assert (device.data.with_name("gate_1") / "taken").read_text() == id
    # With two payloads, the input is ambiguous.
    two = device.put({"aion-payloads": {"left": payload(device, b"1"), "right": payload(device, b"2")}})
    assert device.take_dead() == (two, "the kanban has the payloads left, right; set 'payload' to the name of the model's input payload")


def test_unavailable_model_exits_with_a_one_line_error(device, tmp_path, monkeypatch):
    assert "has no readable config.json" in exit_message(device, {"folder": str(tmp_path)})
    write_file(tmp_path / "config.json", b'{"architectures": ["ResNetForImageClassification"]}')
    assert "has no model.onnx; run 'microservices/model/export" in exit_message(device, {"folder": str(tmp_path)})
    # A model of 1 TiB does not fit in memory.
    with open(tmp_path / "model.onnx", "wb") as sparse:
        sparse.truncate(2**40)
    assert "MiB are available; use a smaller model" in exit_message(device, {"folder": str(tmp_path)})
    (tmp_path / "model.onnx").unlink()
    monkeypatch.setenv("HF_ENDPOINT", f"http://127.0.0.1:{free_port()}")
    monkeypatch.setenv("HF_HOME", str(tmp_path / "models"))
    assert exit_message(device, {"name": WHISPER}).startswith(f"the model {WHISPER} can't be downloaded")


def test_connector_downloads_whisper_once_and_transcribes_speech_offline(device, tmp_path, monkeypatch):
    speaker = require_program("espeak-ng", "espeak-ng")
    download(WHISPER, monkeypatch)
    # Nothing listens on this port, so the connector must use the downloaded model.
    monkeypatch.setenv("HF_ENDPOINT", f"http://127.0.0.1:{free_port()}")
    device.start("model", {"name": WHISPER})

    def spoken(text):
        subprocess.run([speaker, "-v", "en-us", "-s", "140", "-w", tmp_path / "said.wav", text], check=True)
        with wave.open(str(tmp_path / "said.wav")) as said:
            return said.readframes(said.getnframes())

    # The recording is longer than Whisper's window of 30 s.
    with wave.open(str(tmp_path / "long.wav"), "wb") as recording:
        recording.setparams((1, 2, 22_050, 0, "NONE", ""))
        recording.writeframes(spoken("The machine has stopped.") + bytes(2 * 22_050 * 29) + spoken("Please call the manager."))
    # A file that is not a recording is dead-lettered.
    bad = device.put({}, fileList=[write_file(tmp_path / "a.wav", b"no sound")])
    device.put({}, fileList=[str(tmp_path / "long.wav")])
    dead = device.take_dead()
    assert dead[0] == bad and "is not a complete recording" in dead[1]
    heard = device.take()["metadata"]
    assert "machine" in heard["text"].lower() and "manager" in heard["text"].lower() and heard["language"] == "en"


def test_a_model_without_onnx_files_points_to_its_export(device, tmp_path, monkeypatch):
    download(WHISPER, monkeypatch)
    monkeypatch.setenv("HF_HOME", str(tmp_path / "models"))
    said = exit_message(device, {"name": "openai/whisper-tiny"})
    if "can't be downloaded" in said:
        pytest.skip(f"left out: {said}")
    assert said == f"the model openai/whisper-tiny has no ONNX files, but {WHISPER} is an ONNX export of it; use that as 'name'"


def test_text_embeddings_match_the_model_card(device, monkeypatch):
    download(MINILM, monkeypatch)
    device.start("model", {"name": MINILM, "text": "{note}"})

    def embedding(note):
        device.put({"note": note})
        return np.array(device.take()["metadata"]["embedding"])

    # The card's numbers are from the quantized network.
    assert embedding("This is an example sentence")[:3] == pytest.approx([0.0459, 0.0733, 0.0540], abs=0.03)
    stop, alike, other, long, empty = map(embedding, ("The press has stopped", "Machine is down", "Lunch is at noon", "word " * 5000, ""))
    # The embeddings have unit length, so @ gives their cosine similarity.
    assert stop @ alike > stop @ other + 0.1
    assert [(len(one), one @ one) for one in (stop, long, empty)] == [(384, pytest.approx(1, abs=1e-4))] * 3


@pytest.mark.parametrize(("settings", "labels"), [({}, ["bright", "dark", "dark"]), ({"bits": 12}, ["dark", "dark", "dark"])])
def test_pictures_of_one_source_keep_their_scale(device, tmp_path, settings, labels):
    # The model compares the mean brightness, from 0 to 10, with 4.
    graph = f"""g (float[1, 3, 8, 8] pixel_values) => (float[1, 4] logits) {{
        {COLOURS} limit = Constant <value = float[1, 1] {{4}}> () logits = Concat <axis = 1> (colours, limit) }}"""
    device.start("model", {"folder": create_model_folder(tmp_path / "m", "ViTForImageClassification", ["bright"] * 3 + ["dark"], graph), **settings})
    for brightest, label in zip((800, 1030, 800), labels, strict=True):
        values = np.full((30, 40), 800, np.uint16)
        values[0, 0] = brightest
        Image.fromarray(values).save(file := io.BytesIO(), "PNG")
        device.put({"bodyBase64": base64.b64encode(file.getvalue()).decode()})
        assert device.take()["metadata"]["label"] == label
    assert ("set 'bits'" in device.log) == (not settings)
