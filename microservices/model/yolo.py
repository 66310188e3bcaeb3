"""Decodes the outputs of YOLO models exported to ONNX by Ultralytics: v5, v8 and later, and the NMS-free v10 and 26.

Most models return many overlapping boxes, which non-maximum suppression (NMS) must reduce. An NMS-free model returns its final boxes.
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Mapping, Sequence

import numpy as np
from detection import Candidates, DetectorPlan, Tensor, fixed_length

Decode = Callable[[np.ndarray, int, int], Candidates]

SUPPORTED_MODELS = (
    "one of YOLO for detection (input N x 3 x height x width; output N x boxes x 5 + classes as of v5, N x 4 + classes x boxes as "
    "of v8, or N x boxes x 6 as of v10; with boxes in pixels, unlike RT-DETR and YOLOX)"
)
DEFAULT_SIDE = 640  # pixels; used if an export has a dynamic input size and no size in its metadata
MAX_NMS_FREE_BOXES = 1_000  # other models return thousands
# The classes of COCO, on which Ultralytics trains. Some exports omit the class names.
# fmt: off
COCO = (
    "person", "bicycle", "car", "motorcycle", "airplane", "bus", "train", "truck", "boat", "traffic light", "fire hydrant", "stop sign",
    "parking meter", "bench", "bird", "cat", "dog", "horse", "sheep", "cow", "elephant", "bear", "zebra", "giraffe", "backpack", "umbrella",
    "handbag", "tie", "suitcase", "frisbee", "skis", "snowboard", "sports ball", "kite", "baseball bat", "baseball glove", "skateboard",
    "surfboard", "tennis racket", "bottle", "wine glass", "cup", "fork", "knife", "spoon", "bowl", "banana", "apple", "sandwich", "orange",
    "broccoli", "carrot", "hot dog", "pizza", "donut", "cake", "chair", "couch", "potted plant", "bed", "dining table", "toilet", "tv", "laptop",
    "mouse", "remote", "keyboard", "cell phone", "microwave", "oven", "toaster", "sink", "refrigerator", "book", "clock", "vase", "scissors",
    "teddy bear", "hair drier", "toothbrush",
)
# fmt: on
MAX_CLASSES = 1_000  # assumed for a model that does not specify its number of classes


def plan(
    inputs: Sequence[Tensor], outputs: Sequence[Tensor], metadata: Mapping[str, str], run_blank: Callable[[int, int], Sequence[np.ndarray]]
) -> DetectorPlan | None:
    """Returns a YOLO model's labels, input size and decoder, or None for any other model.

    `metadata` is the export's metadata. `run_blank` runs the model on a blank picture of a given height and width. The model must be run to
    learn its output shape, because an export may declare even constant dimensions as dynamic.
    """
    if len(inputs) != 1 or not outputs or len(inputs[0].shape) != 4 or inputs[0].shape[1] != 3 or len(outputs[0].shape) != 3:
        return None
    if metadata.get("task", "detect") != "detect" or "DETR" in metadata.get("head", ""):
        return None
    names = _class_names(metadata)
    height, width = (fixed_length(length, exported) for length, exported in zip(inputs[0].shape[2:], _export_size(metadata), strict=True))
    output = run_blank(height, width)[0]
    layout = _layout(output.shape, len(names))
    if layout is None or not _is_plausible(layout[0], output[0], width, height):
        return None
    decode, classes = layout
    if not names and classes == len(COCO):
        names = dict(enumerate(COCO))
    labels = [names.get(number, f"class {number}") for number in range(classes)]
    # True: keep the picture's aspect ratio, and pad it.
    return DetectorPlan(labels, width, height, True, lambda outputs: decode(outputs[0][0], width, height), PRESELECTORS[decode])


def _layout(shape: Sequence[int], name_count: int) -> tuple[Decode, int] | None:
    """Returns the decoder and class count for an output shape. ``name_count`` is the number of class names, or 0 if unknown."""
    _, first, second = shape
    if second == 6 and first <= MAX_NMS_FREE_BOXES:
        return decode_nms_free, name_count or MAX_CLASSES
    # The longer dimension holds the boxes, because there are more boxes than classes.
    decode, classes = (decode_v8, first - 4) if first < second else (decode_v5, second - 5)
    return (decode, classes) if classes > 0 and name_count in (0, classes) else None


def _is_plausible(decode: Decode, output: np.ndarray, width: int, height: int) -> bool:
    """Rejects other detectors whose outputs have YOLO's shape but a different meaning. They would silently detect nothing."""
    rows = output.T if decode is decode_v8 else output
    # Coordinates this small are fractions of the picture, not pixels.
    in_fractions = 0 < np.abs(rows[:, :4]).max(initial=0) < 4
    scores = rows[:, 4] if decode is decode_nms_free else rows[:, 4:]
    # v5 has three boxes per grid cell and YOLOX has one. v6 also has one, but its objectness is always 1.
    # `cells` holds the total number of cells for a model with three grids, and for one with four.
    cells = np.cumsum([(width // stride) * (height // stride) for stride in (8, 16, 32, 64)])[2:]
    like_yolox = decode is decode_v5 and len(rows) in cells and not (rows[:, 4] == 1).all()
    # YOLO has boxes in pixels, scores from 0 to 1, and integer class numbers.
    return not (in_fractions or like_yolox or (np.abs(scores - 0.5) > 0.51).any() or (decode is decode_nms_free and (rows[:, 5] % 1).any()))


def decode_v5(rows: np.ndarray, width: int, height: int) -> Candidates:
    """Decodes rows of centre x, centre y, width, height, objectness and class scores."""
    scores = rows[:, 5:] * rows[:, 4:5]
    return _candidates(rows[:, :4], scores, width, height)


def decode_v8(columns: np.ndarray, width: int, height: int) -> Candidates:
    """Decodes columns of centre x, centre y, width, height and class scores."""
    return _candidates(columns[:4].T, columns[4:].T, width, height)


def decode_nms_free(rows: np.ndarray, width: int, height: int) -> Candidates:
    """Decodes the output of an NMS-free model, whose boxes are final: rows of left, top, right, bottom, score and class."""
    return Candidates(rows[:, :4] / (width, height, width, height), rows[:, 4], rows[:, 5].astype(int))


def _candidates(boxes: np.ndarray, scores: np.ndarray, width: int, height: int) -> Candidates:
    middle, half = boxes[:, :2], boxes[:, 2:] / 2
    corners = np.concatenate([middle - half, middle + half], axis=1) / (width, height, width, height)
    return Candidates(corners, scores.max(axis=1), scores.argmax(axis=1))


# The score of v5 is at most the objectness. The factor allows for a class score that rounding has put above 1.
PRESELECTORS: dict[Decode, Callable[[np.ndarray, float], np.ndarray]] = {
    decode_v5: lambda output, score: output[:, output[0, :, 4] >= 0.98 * score],
    decode_v8: lambda output, score: output[:, :, output[0, 4:].astype(np.float32, copy=False).max(axis=0) >= score],
    decode_nms_free: lambda output, _: output,
}


def _export_size(metadata: Mapping[str, str]) -> tuple[int, int]:
    """Returns the height and width for which the model was exported."""
    match _parse_literal(metadata.get("imgsz", "")):
        case [int(height), int(width)] if height > 0 and width > 0:
            return height, width
    return DEFAULT_SIDE, DEFAULT_SIDE


def _class_names(metadata: Mapping[str, str]) -> dict[int, str]:
    given = _parse_literal(metadata.get("names", ""))
    if isinstance(given, Sequence):
        given = dict(enumerate(given))
    return {int(number): str(name) for number, name in given.items()} if isinstance(given, Mapping) else {}


def _parse_literal(value: str) -> object:
    """Parses a Python literal. Returns None if it is invalid."""
    try:
        return ast.literal_eval(value)
    except (ValueError, SyntaxError):
        return None
