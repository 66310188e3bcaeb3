"""Types and box filtering shared by the decoders of object detectors."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

MOST = 300  # the maximum number of boxes per picture; those with the best scores are kept
SAME = 0.5  # two boxes show the same object if their intersection over union exceeds this

Shape = Sequence[int | str | None]


class Tensor(NamedTuple):
    """A model input or output as ONNX Runtime describes it. A dynamic dimension is a string or None."""

    name: str
    shape: Shape
    type: str


@dataclass(frozen=True, slots=True)
class Candidates:
    """The unfiltered boxes from a model, one per row."""

    corners: np.ndarray
    """N x 4: left, top, right, bottom as fractions of the picture."""
    scores: np.ndarray
    classes: np.ndarray


@dataclass(frozen=True, slots=True)
class DetectorPlan:
    """Describes how to run a detector. Its single input is N x 3 x height x width, with RGB values from 0 to 1."""

    labels: Sequence[str]
    width: int
    height: int
    keeps_aspect_ratio: bool
    """Whether a picture with a different aspect ratio is padded. Otherwise it is stretched."""
    decode: Callable[[Sequence[np.ndarray]], Candidates]
    """Decodes the model's outputs. The corners are fractions of the model's input size."""
    preselect: Callable[[np.ndarray, float], np.ndarray] = lambda output, _: output
    """Removes the boxes that can't reach a score from an output. Converting and decoding all boxes takes milliseconds."""


def fixed_length(length: int | str | None, default: int) -> int:
    """Returns a dimension's length, or `default` if the dimension is dynamic."""
    return length if isinstance(length, int) and length > 0 else default


def best_rows(candidates: Candidates, min_score: float) -> tuple[list[int], list[int]]:
    """Applies non-maximum suppression per class to the rows that score at least `min_score`.

    Returns the indexes of the kept rows and of the suppressed rows, both best first. The constant MOST limits the kept rows.
    """
    corners = np.clip(candidates.corners, 0, 1)
    areas = (corners[:, 2:] - corners[:, :2]).prod(axis=1)
    remaining = np.flatnonzero((candidates.scores >= min_score) & (corners[:, :2] < corners[:, 2:]).all(axis=1))
    remaining = remaining[np.argsort(-candidates.scores[remaining], kind="stable")]
    kept: list[int] = []
    suppressed: list[int] = []
    while len(remaining) and len(kept) < MOST:
        row, remaining = int(remaining[0]), remaining[1:]
        overlap = (np.minimum(corners[remaining, 2:], corners[row, 2:]) - np.maximum(corners[remaining, :2], corners[row, :2])).clip(0).prod(axis=1)
        duplicate = (overlap > SAME * (areas[row] + areas[remaining] - overlap)) & (candidates.classes[remaining] == candidates.classes[row])
        kept.append(row)
        suppressed += remaining[duplicate].tolist()
        remaining = remaining[~duplicate]
    return kept, sorted(suppressed, key=lambda row: -candidates.scores[row])
