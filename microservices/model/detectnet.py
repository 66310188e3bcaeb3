"""Decodes the outputs of NVIDIA's PeopleNet and TrafficCamNet.

Both use DetectNet_v2, whose post-processing is in NVIDIA's tao-toolkit-triton-apps repository. Each cell of 16 x 16 pixels has, for each
class, a confidence and the distances to the sides of its box.
"""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
from detection import Candidates, DetectorPlan, Tensor, fixed_length

SUPPORTED_MODELS = (
    "NVIDIA's PeopleNet or TrafficCamNet (input N x 3 x 544 x 960; outputs output_cov/Sigmoid, N x 3 or 4 x 34 x 60, and "
    "output_bbox/BiasAdd, N x 12 or 16 x 34 x 60)"
)
# The class labels, keyed by the number of classes: PeopleNet has three, and TrafficCamNet four.
LABELS = {3: ("Person", "Bag", "Face"), 4: ("Car", "Bicycle", "Person", "Road sign")}
CELL_PIXELS = 16
PIXELS_PER_UNIT = 35.0  # the model gives distances in this unit


def plan(inputs: Sequence[Tensor], outputs: Sequence[Tensor]) -> DetectorPlan | None:
    """Returns the plan for a DetectNet_v2 model, or None for any other model."""
    indexes = {output.name.split("/")[0]: index for index, output in enumerate(outputs)}
    if len(inputs) != 1 or len(inputs[0].shape) != 4 or indexes.keys() != {"output_cov", "output_bbox"}:
        return None
    confidence_index, distance_index = indexes["output_cov"], indexes["output_bbox"]
    classes = outputs[confidence_index].shape[1]
    if classes not in LABELS or outputs[distance_index].shape[1] != 4 * classes:
        return None
    height, width = fixed_length(inputs[0].shape[2], 544), fixed_length(inputs[0].shape[3], 960)
    return DetectorPlan(
        LABELS[classes], width, height, False, lambda outputs: decode(outputs[confidence_index][0], outputs[distance_index][0], width, height)
    )


def decode(confidences: np.ndarray, distances: np.ndarray, width: int, height: int) -> Candidates:
    """Decodes the boxes. `confidences` has the shape classes x rows x columns, and `distances` has classes * 4 x rows x columns."""
    classes, rows, columns = confidences.shape
    middle_y, middle_x = np.meshgrid(np.arange(rows) * CELL_PIXELS + 0.5, np.arange(columns) * CELL_PIXELS + 0.5, indexing="ij")
    left, top, right, bottom = distances.reshape(classes, 4, rows, columns).transpose(1, 0, 2, 3) * PIXELS_PER_UNIT
    corners = np.stack([(middle_x - left) / width, (middle_y - top) / height, (middle_x + right) / width, (middle_y + bottom) / height], axis=-1)
    return Candidates(corners.reshape(-1, 4), confidences.reshape(-1), np.repeat(np.arange(classes), rows * columns))
