"""Single-file object detectors, also used by examples/camera-watch. An ONNX model is recognized by its inputs and outputs."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import detectnet
import numpy as np
import ssd
import yolo
from detection import Candidates, DetectorPlan, Tensor

INPUT_TYPES = {"tensor(float)": np.float32, "tensor(float16)": np.float16}
PADDING_GREY = 114  # the colour that YOLO was trained with

ScaledPicture = Callable[[int, int], np.ndarray]
"""A function that returns the picture scaled to a given width and height, as rows of RGB bytes."""


class OnnxDetector:
    """Runs an ONNX export of YOLO, PeopleNet or TrafficCamNet. A DetectorPlan describes the model's input and outputs."""

    def __init__(self, session: Any, min_score: float = 0) -> None:
        """Wraps an ONNX Runtime session. Raises ValueError for an unsupported model. The caller puts the model's name before the message.

        `find` may omit the boxes below `min_score`.
        """
        self._session, self._min_score = session, min_score
        inputs, outputs = (
            [Tensor(tensor.name, tensor.shape, tensor.type) for tensor in nodes] for nodes in (session.get_inputs(), session.get_outputs())
        )
        signature = "; ".join(f"{name} {' x '.join(map(str, shape))} {kind}" for name, shape, kind in (*inputs, *outputs))
        plan: DetectorPlan | None = None
        if inputs[0].type in INPUT_TYPES:
            self._input, self._type = inputs[0].name, INPUT_TYPES[inputs[0].type]
            try:
                plan = detectnet.plan(inputs, outputs) or yolo.plan(inputs, outputs, session.get_modelmeta().custom_metadata_map, self._run_blank)
                if plan:
                    plan.decode(self._run_blank(plan.height, plan.width))
            except Exception as error:
                batch_size, *sides = inputs[0].shape or [1]
                is_batched = isinstance(batch_size, int) and batch_size != 1
                advice = f"; expected an input of {' x '.join(map(str, (1, *sides)))}, so export it with batch=1" if is_batched else ""
                raise ValueError(f"can't process a single picture: found {signature}{advice}: {error}") from error
        if plan is None:
            raise ValueError(f"is not a supported model: found {signature}; expected {yolo.SUPPORTED_MODELS}, or {detectnet.SUPPORTED_MODELS}")
        self._plan = plan
        # The model's input value for each byte. A lookup is several times faster than converting to float16.
        self._shades = (np.arange(256, dtype=np.float32) / 255).astype(self._type)
        self.labels, self.width, self.height = plan.labels, plan.width, plan.height

    def find(self, width: int, height: int, scaled: ScaledPicture) -> Candidates:
        """Detects objects in a picture of the given size."""
        scaled_width, scaled_height = self.width, self.height
        # Keep the aspect ratio, and pad the picture at the right or the bottom.
        if self._plan.keeps_aspect_ratio:
            factor = min(scaled_width / width, scaled_height / height)
            scaled_width, scaled_height = max(round(width * factor), 1), max(round(height * factor), 1)
        planes = np.full((1, 3, self.height, self.width), self._shades[PADDING_GREY], self._type)
        pixels = scaled(scaled_width, scaled_height)
        for channel in range(3):
            planes[0, channel, :scaled_height, :scaled_width] = self._shades.take(pixels[:, :, channel])
        outputs = (self._plan.preselect(output, self._min_score) if index == 0 else output for index, output in enumerate(self._run(planes)))
        found = self._plan.decode([output.astype(np.float32, copy=False) for output in outputs])
        # Convert the corners from fractions of the padded input to fractions of the picture.
        return Candidates(found.corners * ((self.width / scaled_width, self.height / scaled_height) * 2), found.scores, found.classes)

    def _run_blank(self, height: int, width: int) -> list[np.ndarray]:
        """Returns the model's outputs for a black picture."""
        return [output.astype(np.float32, copy=False) for output in self._run(np.zeros((1, 3, height, width), self._type))]

    def _run(self, pictures: np.ndarray) -> list[np.ndarray]:
        return list(self._session.run(None, {self._input: pictures}))


class SsdDetector:
    """The model that examples/camera-watch/fetch downloads. LiteRT runs it on the CPU."""

    labels: Sequence[str] = ssd.LABELS
    width = height = ssd.SIDE

    def __init__(self, path: Path, threads: int) -> None:
        """Raises ValueError for any other model. The caller puts the model's name before the message."""
        from ai_edge_litert.interpreter import Interpreter

        try:
            self.interpreter = Interpreter(model_path=str(path), num_threads=threads)
            self.interpreter.allocate_tensors()
        except (ValueError, RuntimeError) as error:
            raise ValueError(f"can't be read as a TFLite model: {error}") from error
        inputs, outputs = self.interpreter.get_input_details(), self.interpreter.get_output_details()
        shapes = [tuple(int(side) for side in tensor["shape"]) for tensor in (*inputs, *outputs)]
        if shapes != ssd.SHAPES:
            raise ValueError(f"is not the expected model: found the shapes {shapes}, expected {ssd.SHAPES}; export a custom model to ONNX")
        self._input, self._outputs = inputs[0]["index"], [tensor["index"] for tensor in outputs]

    def find(self, width: int, height: int, scaled: ScaledPicture) -> Candidates:
        """Detects objects in a picture, which is stretched to the model's input size."""
        self.interpreter.set_tensor(self._input, scaled(ssd.SIDE, ssd.SIDE)[np.newaxis].astype(np.float32) / 127.5 - 1)
        self.interpreter.invoke()
        return ssd.decode([self.interpreter.get_tensor(index) for index in self._outputs])
