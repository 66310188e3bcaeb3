"""Decodes the outputs of NVIDIA's PeopleNet and TrafficCamNet.

Both use DetectNet_v2, whose post-processing is in NVIDIA's tao-toolkit-triton-apps repository. Each cell of 16 x 16 pixels has, for each
class, a confidence and the distances to the sides of its box.
"""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
from detection import Candidates, Plan, Tensor, side

EXPECTED = (
    "NVIDIA's PeopleNet or TrafficCamNet (input N x 3 x 544 x 960; outputs output_cov/Sigmoid, N x 3 or 4 x 34 x 60, and "
    "output_bbox/BiasAdd, N x 12 or 16 x 34 x 60)"
)
LABELS = {3: ("Person", "Bag", "Face"), 4: ("Car", "Bicycle", "Person", "Road sign")}
CELL = 16
UNIT = 35.0  # the model gives distances in this unit


def plan(inputs: Sequence[Tensor], outputs: Sequence[Tensor]) -> Plan | None:
    """Returns the plan for a DetectNet_v2 model, or None for any other model."""
    indexes = {output.name.split("/")[0]: index for index, output in enumerate(outputs)}
    if len(inputs) != 1 or len(inputs[0].shape) != 4 or indexes.keys() != {"output_cov", "output_bbox"}:
        return None
    sure, sides = indexes["output_cov"], indexes["output_bbox"]
    classes = outputs[sure].shape[1]
    if classes not in LABELS or outputs[sides].shape[1] != 4 * classes:
        return None
    height, width = side(inputs[0].shape[2], 544), side(inputs[0].shape[3], 960)
    return Plan(LABELS[classes], width, height, False, lambda outputs: decode(outputs[sure][0], outputs[sides][0], width, height))


def decode(sure: np.ndarray, sides: np.ndarray, width: int, height: int) -> Candidates:
    """Decodes the boxes. `sure` has the shape classes x rows x columns, and `sides` has classes * 4 x rows x columns."""
    classes, rows, columns = sure.shape
    middle_y, middle_x = np.meshgrid(np.arange(rows) * CELL + 0.5, np.arange(columns) * CELL + 0.5, indexing="ij")
    left, top, right, bottom = sides.reshape(classes, 4, rows, columns).transpose(1, 0, 2, 3) * UNIT
    corners = np.stack([(middle_x - left) / width, (middle_y - top) / height, (middle_x + right) / width, (middle_y + bottom) / height], axis=-1)
    return Candidates(corners.reshape(-1, 4), sure.reshape(-1), np.repeat(np.arange(classes), rows * columns))
