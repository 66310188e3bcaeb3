"""Tests how the outputs of ONNX detection models are decoded into boxes, using generated models that return a fixed output.

A YOLO v5 row is centre x, centre y, width, height, objectness and one score per class. A v8 row has no objectness, and the output is transposed.
A v10 row is left, top, right, bottom, score and class number. All are in pixels of the 320 x 320 input.
"""

import tempfile
import unittest
import warnings
from pathlib import Path
from unittest import mock

import numpy as np
import onnxruntime
from watch.models import CPU_PROVIDER, GPU_PROVIDER, open_model

from tests import onnx_file

NAMES = {"names": "{0: 'person', 1: 'bicycle', 2: 'car'}", "task": "detect"}
PICTURE = np.zeros((240, 320, 3), np.uint8)  # scaled into 320 x 320, the bottom quarter is padding


def rows(count: int, *filled: list[float]) -> np.ndarray:
    """Returns a model output with `count` rows, which are zero except for the given ones."""
    tensor = np.zeros((1, count, len(filled[0])), np.float32)
    tensor[0, 5 : 5 + len(filled)] = filled
    return tensor


class OwnModelTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def found(self, output: np.ndarray, facts: dict[str, str] = NAMES, sides: onnx_file.Sides = ()) -> list[tuple[str, float, list[float]]]:
        """Returns the label, score and edges of each box found by a model with this output, metadata and dynamic shape (``sides``)."""
        size = ("height", "width") if sides else (320, 320)
        path = onnx_file.write(self.folder / "model.onnx", size, {"output0": output}, facts, "batch" if sides else 1, sides)
        model = open_model(path, threads=1)
        return [
            (box.label, round(box.score, 2), [round(side, 2) for side in (box.left, box.top, box.right, box.bottom)])
            for box in model.look(PICTURE, 0.3)
        ]

    def test_each_yolo_generation_gives_the_same_boxes(self) -> None:
        # The edges are fractions of the 320 x 240 picture. The other rows are duplicates, or score below the minimum of 0.3.
        expected = [("car", 0.81, [0.25, 0.5, 0.75, 1.0])]
        boxes = {
            "v5": rows(6300, [160, 180, 160, 120, 0.9, 0.1, 0, 0.9], [162, 180, 160, 120, 0.8, 0, 0, 0.9], [9, 9, 9, 9, 0.2, 1, 0, 0]),
            "v8": rows(2100, [160, 180, 160, 120, 0.1, 0, 0.81], [162, 180, 160, 120, 0, 0, 0.7]).transpose(0, 2, 1),
            "v10": rows(300, [80, 120, 240, 240, 0.81, 2]),
        }
        for name, output in boxes.items():
            with self.subTest(name):
                self.assertEqual(expected, self.found(output))

    def test_dynamic_shape_and_float16_exports_are_supported(self) -> None:
        """The dimension names are those of Ultralytics' exporter, which also uses `anchors` for an output of 300 boxes with 6 numbers."""
        v8_output = rows(2100, [160, 180, 160, 120, 0.1, 0, 0.81]).transpose(0, 2, 1)
        v10_output = rows(300, [80, 120, 240, 240, 0.81, 2])
        facts = {**NAMES, "imgsz": "[320, 320]"}
        for output, sides in (
            (v8_output, ("batch", 7, "anchors")),
            (v8_output, ("batch", "Concatoutput0_dim_1", "anchors")),
            (rows(6300, [160, 180, 160, 120, 0.9, 0, 0, 0.9]), ("batch", "anchors", 8)),
            (v10_output, ("batch", 300, 6)),
            (v10_output, ("batch", 300, "anchors")),
            (v10_output, ("batch", "Concatoutput0_dim_1", "anchors")),
        ):
            for kind in (np.float32, np.float16):
                with self.subTest(sides, kind=kind):
                    self.assertEqual([("car", 0.81, [0.25, 0.5, 0.75, 1.0])], self.found(output.astype(kind), facts, sides))

    def test_without_names_classes_have_numbers(self) -> None:
        self.assertEqual("class 2", self.found(rows(2100, [160, 180, 160, 120, 0.1, 0, 0.81]).transpose(0, 2, 1), {})[0][0])

    def test_without_names_eighty_classes_are_those_of_coco(self) -> None:
        output = rows(8400, [160, 180, 160, 120, *(0.81 * (number == 2) for number in range(80))]).transpose(0, 2, 1)
        self.assertEqual("car", self.found(output, {})[0][0])

    def test_an_export_for_several_pictures_at_a_time_is_refused(self) -> None:
        output = np.repeat(rows(2100, [160, 180, 160, 120, 0.1, 0, 0.81]).transpose(0, 2, 1), 4, axis=0)
        path = onnx_file.write(self.folder / "model.onnx", (320, 320), {"output0": output}, NAMES, batch=4)
        with self.assertRaisesRegex(ValueError, r"found images 4 x 3 x 320 x 320 .*expected an input of 1 x 3 x 320 x 320.*batch=1"):
            open_model(path, threads=1)

    def test_another_model_is_refused_with_what_was_found_and_expected(self) -> None:
        # A pose model, a classifier, and an output whose size does not fit the three class names.
        for output, facts in ((rows(2100, [1] * 7), {"task": "pose"}), (np.zeros((1, 1000), np.float32), {}), (rows(2100, [1] * 11), NAMES)):
            with (
                self.subTest(output.shape),
                self.assertRaisesRegex(ValueError, r"found images 1 x 3 x 320 x 320 .*output0 1 x .*expected one of YOLO"),
            ):
                self.found(output, facts)

    def test_inference_failure_with_batch_size_one_does_not_suggest_another_export(self) -> None:
        path = onnx_file.write(self.folder / "model.onnx", (320, 320), {"output0": rows(300, [80, 120, 240, 240, 0.81, 2])}, NAMES)
        with mock.patch("onnxruntime.InferenceSession.run", side_effect=RuntimeError("no memory")), self.assertRaises(ValueError) as refused:
            open_model(path, threads=1)
        self.assertRegex(str(refused.exception), r"found images 1 x 3 x 320 x 320 .*: no memory")
        self.assertNotIn("batch", str(refused.exception))

    def test_unusable_gpu_is_logged(self) -> None:
        """ONNX Runtime falls back to the CPU, as onnxruntime-gpu does on a machine without the driver or the libraries."""
        path = onnx_file.write(self.folder / "model.onnx", (320, 320), {"output0": rows(300, [80, 120, 240, 240, 0.81, 2])}, NAMES)
        # An older ONNX Runtime has no preload_dlls.
        for older in (False, True):
            with (
                self.subTest(older=older),
                mock.patch("onnxruntime.get_available_providers", return_value=[GPU_PROVIDER, CPU_PROVIDER]),
                mock.patch("onnxruntime.InferenceSession.get_providers", return_value=[CPU_PROVIDER]),
                mock.patch("onnxruntime.preload_dlls"),
                warnings.catch_warnings(action="ignore"),
                self.assertLogs("models", "WARNING") as logs,
            ):
                if older:
                    del onnxruntime.preload_dlls
                self.assertIn(CPU_PROVIDER, open_model(path, threads=1).name)
            self.assertRegex(logs.output[0], r"driver.*onnxruntime-gpu\[cuda,cudnn\]")

    def test_invalid_or_missing_model_file_is_refused(self) -> None:
        for name, said in {"model.onnx": "can't be read", "model.pt": r"found '\.pt', expected \.onnx", "model.tflite": "can't be read"}.items():
            (self.folder / name).write_text("no model")
            with self.subTest(name), self.assertRaisesRegex(ValueError, said):
                open_model(self.folder / name, threads=1)
        with self.assertRaisesRegex(ValueError, "there is no model .*MODEL"):
            open_model(self.folder / "none.onnx", threads=1)

    def test_peoplenet_and_trafficcamnet_outputs_are_decoded(self) -> None:
        # These models give a score and four box edges per class and grid cell. PeopleNet has 3 classes, and TrafficCamNet has 4.
        for classes, labels in ((3, ["Person", "Face"]), (4, ["Car", "Person"])):
            scores, sides = np.zeros((1, classes, 34, 60), np.float32), np.zeros((1, 4 * classes, 34, 60), np.float32)
            for number in (0, 2):
                scores[0, number, 10, 30] = 0.9  # this cell is at 480.5, 160.5 of 960 x 544
                sides[0, 4 * number : 4 * number + 4, 10, 30] = 1, 2, 1, 3  # left, top, right, bottom, in units of 35 pixels
            scores[0, 0, 10, 31], sides[0, :4, 10, 31] = 0.8, (1.5, 2, 0.5, 3)  # the next cell detects the same object
            outputs = {"output_bbox/BiasAdd:0": sides, "output_cov/Sigmoid:0": scores}
            model = open_model(onnx_file.write(self.folder / "model.onnx", (544, 960), outputs, {}), threads=1)
            found = model.look(np.zeros((1080, 1920, 3), np.uint8), 0.4)
            self.assertEqual(labels, sorted((box.label for box in found), key=labels.index))
            for box in found:
                np.testing.assert_allclose([box.left * 960, box.top * 544, box.right * 960, box.bottom * 544], [445.5, 90.5, 515.5, 265.5], 1e-3)

    def test_large_people_do_not_push_out_a_small_one(self) -> None:
        scores, sides = np.zeros((1, 3, 34, 60), np.float32), np.zeros((1, 12, 34, 60), np.float32)
        for left in (1, 13, 25, 37):  # each of these people is seen by 120 cells
            for row in range(2, 14):
                for column in range(left, left + 10):
                    scores[0, 0, row, column] = 0.9
                    x, y = column * 16 + 0.5, row * 16 + 0.5
                    sides[0, :4, row, column] = (x - left * 16) / 35, (y - 20) / 35, (left * 16 + 160 - x) / 35, (240 - y) / 35
        # The small person is seen by one cell, with a lower score.
        scores[0, 0, 30, 55], sides[0, :4, 30, 55] = 0.5, (0.2, 0.5, 0.2, 0.5)
        outputs = {"output_bbox/BiasAdd:0": sides, "output_cov/Sigmoid:0": scores}
        model = open_model(onnx_file.write(self.folder / "model.onnx", (544, 960), outputs, {}), threads=1)
        self.assertEqual([0.9] * 4 + [0.5], [round(box.score, 2) for box in model.look(np.zeros((544, 960, 3), np.uint8), 0.4)])
