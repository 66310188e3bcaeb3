"""The task for the setting `file`."""

from pathlib import Path
from typing import Any

import numpy as np
from detection import best_rows
from detectors import OnnxDetector, SsdDetector
from files import Unusable
from PIL import Image
from providers import Runtime
from readymade.retry import one_line
from settings import ModelSettings


class FileDetector:
    """YOLO, PeopleNet, TrafficCamNet, or the model of examples/camera-watch. Raises Unusable."""

    def __init__(self, file: Path, runtime: Runtime, settings: ModelSettings) -> None:
        self._least = settings["minScore"] / 100
        lite = file.suffix.lower() == ".tflite"
        if lite and settings["provider"] != "cpu":
            raise Unusable("runs only on the processor; remove 'provider', or take an ONNX file")
        try:
            self._detector = SsdDetector(file, settings["threads"]) if lite else OnnxDetector(runtime.open(file))
        except ValueError as fault:
            raise Unusable(str(fault)) from None
        except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
            raise Unusable(f"can't be opened: {one_line(error)}; take a detector that is exported to ONNX") from None

    def __call__(self, picture: Image.Image) -> dict[str, Any]:
        found = self._detector.find(*picture.size, lambda *size: np.asarray(picture.resize(size, Image.Resampling.BILINEAR, reducing_gap=1)))
        rows, _ = best_rows(found, self._least)
        corners, labels = np.clip(found.corners, 0, 1), self._detector.labels
        return {
            "boxes": [
                {"label": labels[found.classes[row]], "score": round(float(found.scores[row]), 3), "box": [round(float(x), 4) for x in corners[row]]}
                for row in rows
            ]
        }
