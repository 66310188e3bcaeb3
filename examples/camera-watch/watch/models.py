"""Loads a detection model and runs it on pictures. The model type is inferred from the file extension, inputs and outputs."""

from __future__ import annotations

import logging
from pathlib import Path
from typing import Any, Protocol

import cv2
import numpy as np
from detectors import OnnxDetector, SsdDetector

from watch.boxes import Box, best_boxes, without_dropped
from watch.pictures import scale

GPU_PROVIDER, CPU_PROVIDER = "CUDAExecutionProvider", "CPUExecutionProvider"  # the GPU provider needs the package onnxruntime-gpu
NO_GPU_WARNING = (
    "the model runs on the processor, although onnxruntime-gpu is installed: it needs NVIDIA's driver, in a container by way of the NVIDIA Container "
    "Toolkit, and the libraries CUDA and cuDNN, which pip installs with onnxruntime-gpu[cuda,cudnn]. ONNX Runtime says above what it lacks"
)
FETCH_SCRIPT = Path(__file__).resolve().parents[1] / "fetch"

log = logging.getLogger("models")


class Model(Protocol):
    """Detects objects in a picture in OpenCV's format (height x width x 3, BGR)."""

    name: str

    def look(self, picture: np.ndarray, min_score: float) -> list[Box]:
        """Returns the boxes with a score of at least ``min_score``."""


class InspectableModel:
    """Base class for models that can also return the boxes that were filtered out ("dropped"), such as duplicates."""

    useful_side_pixels = 0.0
    """The length of a picture's shorter side beyond which the model gains no detail, or 0 if unknown."""
    aspect_ratio = 1.0
    """The width of the model's input divided by its height."""

    def look(self, picture: np.ndarray, min_score: float) -> list[Box]:
        """Returns the boxes with a score of at least ``min_score``."""
        return without_dropped(self.detect_all(picture, min_score))

    def detect_all(self, picture: np.ndarray, min_score: float) -> list[Box]:
        """Returns the boxes of ``look``, plus the dropped boxes."""
        raise NotImplementedError


def open_model(path: Path, threads: int) -> DetectorAdapter:
    """Loads a .tflite or .onnx model. Raises ValueError if the file is missing or unsupported."""
    if not path.is_file():
        raise ValueError(f"there is no model {path}; set MODEL to a file of your own, or get the example's: {FETCH_SCRIPT}")
    try:
        if path.suffix == ".tflite":
            return DetectorAdapter(SsdDetector(path, threads), f"{path.name} (LiteRT)")
        if path.suffix == ".onnx":
            session = _open_onnx_session(path, threads)
            return DetectorAdapter(OnnxDetector(session), f"{path.name} ({session.get_providers()[0]})")
    except ValueError as error:
        raise ValueError(f"{path} {error}") from error
    raise ValueError(f"{path} is not a supported model: found '{path.suffix}', expected .onnx, or the example's .tflite")


class DetectorAdapter(InspectableModel):
    """Adapts a detector of AION's built-in microservice `model` to this example's Model interface."""

    def __init__(self, detector: SsdDetector | OnnxDetector, name: str) -> None:
        self.detector, self.name = detector, name
        self.useful_side_pixels, self.aspect_ratio = max(detector.width, detector.height), detector.width / detector.height

    def detect_all(self, picture: np.ndarray, min_score: float) -> list[Box]:
        """Returns the boxes with a score of at least ``min_score``. Duplicates are marked as dropped."""
        height, width = picture.shape[:2]
        candidates = self.detector.find(width, height, lambda *size: cv2.cvtColor(scale(picture, *size), cv2.COLOR_BGR2RGB))
        return best_boxes(candidates, self.detector.labels, min_score)


def _open_onnx_session(path: Path, threads: int) -> Any:
    import onnxruntime

    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = threads
    try:
        has_gpu = GPU_PROVIDER in onnxruntime.get_available_providers()
        if has_gpu and hasattr(onnxruntime, "preload_dlls"):  # releases before 1.21 lack it
            onnxruntime.preload_dlls()  # the dynamic linker does not search Python's packages for the CUDA libraries
        session = onnxruntime.InferenceSession(path, options, providers=[GPU_PROVIDER, CPU_PROVIDER] if has_gpu else [CPU_PROVIDER])
    except Exception as error:  # ONNX Runtime's errors have no common base class
        raise ValueError(f"can't be read as an ONNX model: {error}") from error
    if has_gpu and GPU_PROVIDER not in session.get_providers():
        log.warning(NO_GPU_WARNING)
    return session
