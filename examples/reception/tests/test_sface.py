"""Tests face detection (YuNet), face embeddings (SFace) and the download of both models.

OpenCV's face code runs on two small fake networks with the inputs and outputs that face_detect.cpp and face_recognize.cpp expect.
"""

import functools
import hashlib
import http.server
import io
import math
import os
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

import numpy as np
import onnx
from onnx.helper import make_graph, make_model, make_node, make_opsetid, make_tensor_value_info
from PIL import Image
from sface import SFACE, YUNET, ModelFile, SFace, download_if_missing

LANDMARKS = [-0.3, 0.2, 1.3, 0.2, 0.5, 1, -0.2, 1.6, 1.2, 1.6]  # in cells, from the corner of the face's cell


def save(file, side, nodes, constants, outputs):
    """Writes an ONNX model with a square input of `side` pixels. `outputs` maps names to shapes."""

    def tensor(name, shape):
        return make_tensor_value_info(name, onnx.TensorProto.FLOAT, shape)

    weights = [onnx.numpy_helper.from_array(value, name) for name, value in constants.items()]
    input = tensor("input" if file.name == YUNET.name else "data", [1, 3, side, side])
    graph = make_graph(nodes, "g", [input], [tensor(name, shape) for name, shape in outputs.items()], weights)
    onnx.save(make_model(graph, opset_imports=[make_opsetid("", 11)], ir_version=6), file)


def write_models(folder):
    """Writes fake models. Each fully red cell of 32 x 32 pixels is a face 64 pixels wide, and its embedding is its mean colour."""
    nodes, constants, outputs = [], {}, {}
    for stride in (8, 16, 32):
        red = np.array([[0, 0, 0.1 * (stride == 32)]])  # OpenCV uses BGR order
        heads = {"cls": (red, [-24]), "obj": (red, [-24]), "bbox": (np.zeros((4, 3)), [0.5, 0.5, math.log(2), math.log(2)])}
        nodes.append(make_node("AveragePool", ["input"], [f"cells_{stride}"], kernel_shape=[stride] * 2, strides=[stride] * 2))
        for head, (weight, bias) in (heads | {"kps": (np.zeros((10, 3)), LANDMARKS)}).items():
            name = f"{head}_{stride}"
            constants |= {f"{name}_w": weight.astype(np.float32)[..., None, None], f"{name}_b": np.array(bias, np.float32)}
            constants[f"{name}_shape"] = np.array([1, -1, len(bias)])
            nodes.append(make_node("Conv", [f"cells_{stride}", f"{name}_w", f"{name}_b"], [f"{name}_conv"], kernel_shape=[1, 1]))
            nodes.append(make_node("Transpose", [f"{name}_conv"], [f"{name}_rows"], perm=[0, 2, 3, 1]))
            nodes.append(make_node("Reshape", [f"{name}_rows", f"{name}_shape"], [name]))
            outputs[name] = [1, (640 // stride) ** 2, len(bias)]
    save(folder / YUNET.name, 640, nodes, constants, outputs)
    mean = [make_node("GlobalAveragePool", ["data"], ["mean"]), make_node("Flatten", ["mean"], ["fc1"])]
    save(folder / SFACE.name, 112, mean, {}, {"fc1": [1, 3]})


def frame(*faces, width=480):
    """Returns a black JPEG with one square for each given colour, which the fake detector takes for a face."""
    picture, file = Image.new("RGB", (width, 360)), io.BytesIO()
    for place, colour in enumerate(faces):
        picture.paste(colour, (64 + 256 * place, 96, 96 + 256 * place, 128))
    picture.save(file, "JPEG", quality=100, subsampling=0)
    return file.getvalue()


class Hub(http.server.SimpleHTTPRequestHandler):
    """Serves a folder in place of the Hugging Face Hub, without an access log."""

    def log_message(self, *_):
        pass


class SFaceTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        hub = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), functools.partial(Hub, directory=self.folder / "hub")))
        threading.Thread(target=hub.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(hub.shutdown)
        self.enterContext(mock.patch.dict(os.environ, HF_ENDPOINT=f"http://127.0.0.1:{hub.server_port}", no_proxy="127.0.0.1"))

    def test_each_near_face_gets_an_embedding_of_length_one(self):
        write_models(self.folder)
        model = SFace(self.folder)
        both = sorted(model.embeddings(frame("red", "yellow")))
        # Yellow and red, as RGB vectors of length one.
        np.testing.assert_allclose(both, [[0.707, 0.707, 0], [1, 0, 0]], atol=0.02)
        # A face is near if it spans a tenth of the picture's width: 64 pixels suffice for 640, but not for 800.
        self.assertEqual(len(model.embeddings(frame("red", width=640))), 1)
        for nobody in (frame(), frame("red", width=800), b"no picture"):
            self.assertEqual(model.embeddings(nobody), [])

    def test_a_download_is_checked_and_happens_once(self):
        model = ModelFile("owner/name", "a.onnx", hashlib.sha256(b"weights").hexdigest())
        source, models = self.folder / "hub/owner/name/resolve/main/a.onnx", self.folder / "models"
        with self.assertRaisesRegex(OSError, "a.onnx can't be downloaded: .*404.*; without internet, copy that file into"):
            download_if_missing(model, models)
        source.parent.mkdir(parents=True)
        source.write_bytes(b"a page of a proxy")
        with self.assertRaisesRegex(OSError, "another content"):
            download_if_missing(model, models)
        source.write_bytes(b"weights")
        download_if_missing(model, models)
        source.unlink()
        self.assertEqual(download_if_missing(model, models).read_bytes(), b"weights")

    def test_broken_model_file_gives_a_clear_error(self):
        write_models(self.folder)
        (self.folder / SFACE.name).write_text("version https://git-lfs.github.com/spec/v1")
        with self.assertRaisesRegex(OSError, "OpenCV can't run .*; delete them"):
            SFace(self.folder)
