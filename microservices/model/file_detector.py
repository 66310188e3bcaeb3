"""Detects objects in pictures, using the model file that the setting `file` names."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
from detection import Candidates, best_rows
from detectors import OnnxDetector, SsdDetector
from files import UnusableModelError
from PIL import Image
from providers import Runtime
from readymade.retry import one_line
from settings import ModelSettings
from still_scene import StillScene
from tiles import merge_boxes, tiles, without_parts
from zones import Point


class FileDetector:
    """Runs YOLO, PeopleNet, TrafficCamNet or the model of examples/camera-watch. Raises UnusableModelError for other files."""

    def __init__(self, file: Path, runtime: Runtime, settings: ModelSettings, zone: Sequence[Point]) -> None:
        self._zone = zone
        self._min_score = settings["minScore"] / 100
        is_tflite = file.suffix.lower() == ".tflite"
        if is_tflite and settings["provider"] != "cpu":
            raise UnusableModelError("runs only on the CPU; remove 'provider', or use an ONNX file")
        try:
            self._detector = (
                SsdDetector(file, settings["threads"]) if is_tflite else OnnxDetector(runtime.open(file, keep_memory=True), self._min_score)
            )
        except ValueError as problem:
            raise UnusableModelError(f"{problem}; a model for sensor readings needs 'fields'") from None
        except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
            raise UnusableModelError(f"can't be opened: {one_line(error)}; use a detector that is exported to ONNX") from None
        self.labels = self._detector.labels

    def __call__(self, picture: Image.Image, scene: StillScene | None = None) -> dict[str, Any]:
        """Returns the field `boxes`. With the `scene` of the picture's camera, examines only the parts that have changed."""
        # The detector scales its input down, which loses small objects. So search both the whole picture and enlarged sections (tiles) of
        # the watched zone, and merge the results.
        parts = tiles(picture.size, (self._detector.width, self._detector.height), self._zone)
        if scene:
            whole, *in_tiles = scene.find(picture, [(0, 0, *picture.size), *parts], self._find)
        else:
            whole, in_tiles = self._find(picture), [self._find(picture.crop(tile)) for tile in parts]
        found, looks = merge_boxes(whole, dict(zip(parts, in_tiles, strict=True)), picture.size)
        rows, _ = best_rows(found, self._min_score)
        rows = without_parts(rows, found, looks, self._min_score)
        corners, labels = np.clip(found.corners, 0, 1), self.labels
        return {
            "boxes": [
                {"label": labels[found.classes[row]], "score": round(float(found.scores[row]), 3), "box": [round(float(x), 4) for x in corners[row]]}
                for row in rows
            ]
        }

    def _find(self, picture: Image.Image) -> Candidates:
        return self._detector.find(*picture.size, lambda *size: np.asarray(picture.resize(size, Image.Resampling.BILINEAR, reducing_gap=1)))
