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
DOUBLE = "overlaps a better one"
EDGE = 0.01  # fraction of a crop's size: a box this close to the border may be cut off

Part = Sequence[float]
"""A region of a picture: left, top, width and height, as fractions of the picture."""
WHOLE: tuple[float, ...] = (0.0, 0.0, 1.0, 1.0)


@dataclass(frozen=True, slots=True)
class Box:
    """A bounding box. Its coordinates are fractions of the picture, so areas and lines stay valid if the resolution changes."""

    label: str
    score: float
    left: float
    top: float
    right: float
    bottom: float
    dropped: str = ""
    """The rule that dropped the box, or empty. The text is drawn next to the box."""
    small: bool = False
    """Whether the object was detected only in a crop, and not in the full frame."""

    @property
    def foot(self) -> tuple[float, float]:
        """The point where the object stands: the middle of the bottom edge."""
        return (self.left + self.right) / 2, self.bottom

    def moved(self, across: float, down: float) -> Box:
        """Returns a copy that is shifted by the given offsets, with ``dropped`` and ``small`` reset."""
        return Box(self.label, self.score, self.left + across, self.top + down, self.right + across, self.bottom + down)

    def drop(self, rule: str) -> Box:
        """Returns a copy that is marked as dropped by the rule."""
        return replace(self, dropped=rule)


def overlap(one: Box, other: Box) -> float:
    """Returns the intersection over union, from 0 to 1."""
    width = min(one.right, other.right) - max(one.left, other.left)
    height = min(one.bottom, other.bottom) - max(one.top, other.top)
    if width <= 0 or height <= 0:
        return 0.0
    both = width * height
    areas = (one.right - one.left) * (one.bottom - one.top) + (other.right - other.left) * (other.bottom - other.top)
    return both / (areas - both)


def within(box: Box, part: Part) -> bool:
    """Returns whether the box is inside the region and clear of its borders. It may touch the border of the picture itself."""
    left, top, wide, high = part
    return (
        (box.left > left + EDGE * wide or left <= 0)
        and (box.top > top + EDGE * high or top <= 0)
        and (box.right < left + (1 - EDGE) * wide or left + wide >= 1)
        and (box.bottom < top + (1 - EDGE) * high or top + high >= 1)
    )


def best(found: Candidates, labels: Sequence[str], least: float) -> list[Box]:
    """Returns up to MOST boxes with a score of at least ``least``. Duplicates come last, and are marked as dropped."""
    staying, doubles = best_rows(found, least)
    rows = (staying + doubles)[:MOST]
    sides = np.clip(found.corners[rows], 0, 1).tolist()
    boxes = [Box(labels[found.classes[row]], float(found.scores[row]), *four) for row, four in zip(rows, sides, strict=True)]
    return boxes[: len(staying)] + [box.drop(DOUBLE) for box in boxes[len(staying) :]]


def drop_doubles(boxes: Iterable[Box]) -> list[Box]:
    """Applies non-maximum suppression: if boxes of one class overlap by more than half, all but the best are marked as dropped."""
    staying: list[Box] = []
    dropped: list[Box] = []
    for box in sorted(boxes, key=lambda box: -box.score):
        if box.dropped:
            dropped.append(box)
        elif any(one.label == box.label and overlap(one, box) > SAME for one in staying):
            dropped.append(box.drop(DOUBLE))
        else:
            staying.append(box)
    return staying + dropped


def kept(boxes: Iterable[Box]) -> list[Box]:
    """Returns the boxes that no rule has dropped."""
    return [box for box in boxes if not box.dropped]


def to_fields(boxes: Iterable[Box]) -> list[dict[str, Any]]:
    """Converts boxes to kanban metadata."""
    return [
        {"label": box.label, "score": round(box.score, 3), "box": [round(side, 4) for side in (box.left, box.top, box.right, box.bottom)]}
        | ({"small": True} if box.small else {})
        for box in boxes
    ]


def from_fields(fields: Iterable[Mapping[str, Any]]) -> list[Box]:
    """Converts kanban metadata to boxes."""
    return [replace(Box(one["label"], one["score"], *one["box"]), small=one.get("small", False)) for one in fields]
