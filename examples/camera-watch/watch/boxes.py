"""Bounding boxes with class and score, as a model detects them.

A filter rule does not remove a box, but marks it as dropped, so that users can see why an object was not counted.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

import numpy as np
from detection import MOST, SAME, Candidates, best_rows

# The reason for dropping a box that non-maximum suppression removes.
DUPLICATE = "overlaps a better one"
BORDER_MARGIN = 0.01  # fraction of a crop's size: a box this close to the border may be cut off

Region = Sequence[float]
"""A region of a picture: left, top, width and height, as fractions of the picture."""
WHOLE_FRAME: tuple[float, ...] = (0.0, 0.0, 1.0, 1.0)


@dataclass(frozen=True, slots=True)
class Box:
    """A bounding box. Its coordinates are fractions of the picture, so areas and lines stay valid if the resolution changes."""

    label: str
    score: float
    left: float
    top: float
    right: float
    bottom: float
    drop_reason: str = ""
    """The rule that dropped the box, or empty. The text is drawn next to the box."""
    only_in_crop: bool = False
    """Whether the object was detected only in a crop, and not in the full frame."""

    @property
    def foot(self) -> tuple[float, float]:
        """The point where the object stands: the middle of the bottom edge."""
        return (self.left + self.right) / 2, self.bottom

    def shifted(self, dx: float, dy: float) -> Box:
        """Returns a copy that is shifted by the given offsets, with ``drop_reason`` and ``only_in_crop`` reset."""
        return Box(self.label, self.score, self.left + dx, self.top + dy, self.right + dx, self.bottom + dy)

    def drop(self, rule: str) -> Box:
        """Returns a copy that is marked as dropped by the rule."""
        return replace(self, drop_reason=rule)


def overlap(first: Box, second: Box) -> float:
    """Returns the intersection over union, from 0 to 1."""
    width = min(first.right, second.right) - max(first.left, second.left)
    height = min(first.bottom, second.bottom) - max(first.top, second.top)
    if width <= 0 or height <= 0:
        return 0.0
    intersection = width * height
    areas = (first.right - first.left) * (first.bottom - first.top) + (second.right - second.left) * (second.bottom - second.top)
    return intersection / (areas - intersection)


def is_inside(box: Box, region: Region) -> bool:
    """Returns whether the box is inside the region and clear of its borders. It may touch the border of the picture itself."""
    left, top, width, height = region
    return (
        (box.left > left + BORDER_MARGIN * width or left <= 0)
        and (box.top > top + BORDER_MARGIN * height or top <= 0)
        and (box.right < left + (1 - BORDER_MARGIN) * width or left + width >= 1)
        and (box.bottom < top + (1 - BORDER_MARGIN) * height or top + height >= 1)
    )


def best_boxes(candidates: Candidates, labels: Sequence[str], min_score: float) -> list[Box]:
    """Returns up to MOST (300) of the best boxes that reach ``min_score``. Duplicates come last, marked as dropped."""
    kept_rows, duplicate_rows = best_rows(candidates, min_score)
    rows = (kept_rows + duplicate_rows)[:MOST]
    sides = np.clip(candidates.corners[rows], 0, 1).tolist()
    boxes = [Box(labels[candidates.classes[row]], float(candidates.scores[row]), *coordinates) for row, coordinates in zip(rows, sides, strict=True)]
    return boxes[: len(kept_rows)] + [box.drop(DUPLICATE) for box in boxes[len(kept_rows) :]]


def drop_duplicates(boxes: Iterable[Box]) -> list[Box]:
    """Applies non-maximum suppression: if boxes of one class overlap by more than half, all but the best are marked as dropped."""
    survivors: list[Box] = []
    dropped: list[Box] = []
    for box in sorted(boxes, key=lambda box: -box.score):
        if box.drop_reason:
            dropped.append(box)
        # SAME is the overlap above which two boxes show the same object.
        elif any(survivor.label == box.label and overlap(survivor, box) > SAME for survivor in survivors):
            dropped.append(box.drop(DUPLICATE))
        else:
            survivors.append(box)
    return survivors + dropped


def without_dropped(boxes: Iterable[Box]) -> list[Box]:
    """Returns the boxes that no rule has dropped."""
    return [box for box in boxes if not box.drop_reason]


def to_metadata(boxes: Iterable[Box]) -> list[dict[str, Any]]:
    """Converts boxes to kanban metadata, in which the key "small" stands for ``only_in_crop``."""
    return [
        {"label": box.label, "score": round(box.score, 3), "box": [round(side, 4) for side in (box.left, box.top, box.right, box.bottom)]}
        | ({"small": True} if box.only_in_crop else {})
        for box in boxes
    ]


def from_metadata(fields: Iterable[Mapping[str, Any]]) -> list[Box]:
    """Converts kanban metadata to boxes."""
    return [replace(Box(entry["label"], entry["score"], *entry["box"]), only_in_crop=entry.get("small", False)) for entry in fields]
