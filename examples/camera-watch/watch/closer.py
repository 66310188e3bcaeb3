"""Runs the model again on crops of the picture in which something moves. The setting CLOSER_LOOKS is the maximum number of crops per frame.

A model scales its input down to 300 or 640 pixels, which makes distant people too small to detect in the full frame.

A `Region` is given as left, top, width and height, in fractions of the picture. A box is one detection. A dropped box stays in the result,
marked with the reason, unless its score is also too low. To find motion, the picture is divided into a grid of cells.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from math import ceil

import cv2
import numpy as np

from watch.boxes import BORDER_MARGIN, WHOLE_FRAME, Box, Region, drop_duplicates, is_inside, overlap, without_dropped
from watch.models import InspectableModel, Model
from watch.pictures import SUFFICIENT_RESOLUTION, scale

GRID_SIZE = 32, 18  # columns and rows of the motion grid
EPSILON = 1e-6  # tolerance for rounding errors, in cells
CELL_PIXELS = 4  # width and height of a cell, in pixels of the scaled-down picture
NOISE_THRESHOLD = 12  # a brightness change up to this value (of 256) is noise
CROP_FRACTION = 0.5  # a crop's shorter side, as a fraction of the picture's shorter side
FAST_FRAME_SECONDS = 0.35  # if frames are at most this far apart, full frame and crops alternate
MAX_WAIT_ROUNDS = 30  # a cell's priority stops growing after it was skipped this many times
# REVISIT_MIN_SCORE is the minimum score at which a box is examined in a crop again. SAME_OBJECT_OVERLAP is the overlap above which two
# boxes show the same object.
REVISIT_MIN_SCORE, SAME_OBJECT_OVERLAP = 0.4, 0.2
# The model runs with this fraction of the minimum score, and so also finds weak boxes. A weak box in the full frame is kept if a crop has
# shown the same object.
WEAK_SCORE_FACTOR = 0.6
SMALL_OBJECT_WEIGHT = 20  # weight of a cell with an object that only crops reveal; a cell with motion weighs 1

CUT_OFF, LOW_SCORE = "cut off in a closer look", "below LEAST_SCORE"  # the reasons for dropping a box


class CroppingModel(InspectableModel):
    """Wraps a model so that it also examines crops. The pictures must come from one camera, in order."""

    def __init__(self, model: Model, max_crops: int) -> None:
        """``max_crops`` is the limit for one frame. With 0, only the full frame is examined."""
        self.name = model.name
        self._max_crops = max_crops
        # `detect_all` also returns dropped boxes. A user's own model may implement only `look`, which omits them.
        self._detect = model.detect_all if isinstance(model, InspectableModel) else model.look
        if isinstance(model, InspectableModel):
            # Frames are decoded at this resolution. With crops, it must be high enough for a crop to fill the model's input.
            self.useful_side_pixels = model.useful_side_pixels * SUFFICIENT_RESOLUTION / CROP_FRACTION if max_crops else model.useful_side_pixels
            self.aspect_ratio = model.aspect_ratio
        self._previous_grey: np.ndarray | None = None
        self._wait_rounds = np.full(GRID_SIZE[::-1], MAX_WAIT_ROUNDS)  # for each cell: rounds of crops since it was last examined
        self._full_frame_boxes: list[Box] = []  # boxes from the latest full frame
        self._crop_boxes: list[Box] = []  # boxes from the latest crops
        self._last_timestamp, self._is_crops_turn = float("-inf"), False

    def detect_all(self, picture: np.ndarray, min_score: float) -> list[Box]:
        """Returns the boxes from the full frame and its crops, including dropped boxes."""
        return self._examine(picture, True, self._choose_crops(picture), min_score)

    def detect_next(self, picture: np.ndarray, min_score: float, timestamp: float) -> tuple[list[Box], list[Region]]:
        """Examines the next frame of the video. At high frame rates, full frame and crops alternate, which lowers the latency.

        Returns the boxes and the examined regions: the crops, plus WHOLE_FRAME if the full frame was examined too. An empty list of regions
        means that only the full frame was examined.
        """
        is_fast, self._last_timestamp = timestamp - self._last_timestamp <= FAST_FRAME_SECONDS, timestamp
        # If it is the crops' turn but no crop is needed, the full frame is examined instead.
        self._is_crops_turn = is_fast and not self._is_crops_turn
        crops = [] if is_fast and not self._is_crops_turn else self._choose_crops(picture)
        crops_only = is_fast and bool(crops)
        # The regions are the crops, preceded by WHOLE_FRAME if both the crops and the full frame were examined.
        return self._examine(picture, not crops_only, crops, min_score), crops if crops_only or not crops else [WHOLE_FRAME, *crops]

    def _examine(self, picture: np.ndarray, include_full_frame: bool, crops: list[Region], min_score: float) -> list[Box]:
        """Runs the model on each crop, and optionally on the full frame. Returns boxes in the coordinates of the full frame."""
        boxes: list[Box] = []
        if include_full_frame:
            found = self._detect(picture, WEAK_SCORE_FACTOR * min_score)
            self._full_frame_boxes = without_dropped(found)
            # Keep a weak box if the latest crops found the same object, because an object that stands still triggers no new crop.
            boxes = drop_low_scores(found, min_score, self._crop_boxes)
        height, width = picture.shape[:2]
        for region in crops:
            left, top, crop_width, crop_height = region
            crop_pixels = picture[round(top * height) : round((top + crop_height) * height), round(left * width) : round((left + crop_width) * width)]
            found = []
            for box in self._detect(np.ascontiguousarray(crop_pixels), WEAK_SCORE_FACTOR * min_score):
                in_frame = Box(
                    box.label,
                    box.score,
                    left + box.left * crop_width,
                    top + box.top * crop_height,
                    left + box.right * crop_width,
                    top + box.bottom * crop_height,
                )
                in_frame = replace(in_frame, only_in_crop=self._is_only_in_crops(in_frame))
                found.append(in_frame.drop(box.drop_reason or ("" if is_inside(in_frame, region) else CUT_OFF)))
            found = drop_low_scores(found, min_score)
            self._crop_boxes = [box for box in self._crop_boxes if not is_inside(box, region)] + [
                box for box in without_dropped(found) if box.score >= REVISIT_MIN_SCORE
            ]
            boxes = boxes + found
        return drop_duplicates(boxes) if crops else boxes

    def _choose_crops(self, picture: np.ndarray) -> list[Region]:
        """Chooses the crops: regions with motion, or with objects that only crops reveal. Regions that have waited longer are preferred."""
        if not self._max_crops:
            return []
        weights = (self._motion_per_cell(picture) > 0).astype(float)
        for box in self._crop_boxes:
            if self._is_only_in_crops(box):
                # Add a margin, so that the border of the crop does not cut the object off.
                size = box.right - box.left + 2 * BORDER_MARGIN, box.bottom - box.top + 2 * BORDER_MARGIN
                weights[cells_of((box.left - BORDER_MARGIN, box.top - BORDER_MARGIN, *size))] = SMALL_OBJECT_WEIGHT
        height, width = picture.shape[:2]
        # The waiting time is squared, so that a distant person in one cell can compete with a road of a hundred moving cells.
        crops = best_crops(weights * self._wait_rounds**2, width, height, self._max_crops, self.aspect_ratio)
        self._wait_rounds = np.minimum(self._wait_rounds + bool(crops), MAX_WAIT_ROUNDS)
        for region in crops:
            self._wait_rounds[cells_of(region)] = 1
        return crops

    def _is_only_in_crops(self, box: Box) -> bool:
        """Returns whether the object was missed in the latest full frame."""
        return not matches_any(box, self._full_frame_boxes)

    def _motion_per_cell(self, picture: np.ndarray) -> np.ndarray:
        """Returns, for each cell, the number of pixels that have changed since the previous call."""
        columns, rows = GRID_SIZE
        grey = cv2.cvtColor(scale(picture, columns * CELL_PIXELS, rows * CELL_PIXELS), cv2.COLOR_BGR2GRAY)
        previous, self._previous_grey = self._previous_grey, grey
        if previous is None:
            return np.zeros((rows, columns))
        # Include the neighbouring pixels, so that the border of the crop does not cut a moving object off.
        changed = cv2.dilate((cv2.absdiff(grey, previous) > NOISE_THRESHOLD).astype(np.uint8), np.ones((3, 3), np.uint8))
        return changed.reshape(rows, CELL_PIXELS, columns, CELL_PIXELS).sum(axis=(1, 3))


def cut_off_boxes(boxes: Iterable[Box]) -> list[Box]:
    """Returns the boxes that were dropped because the border of a crop cut them off."""
    return [box for box in boxes if box.drop_reason == CUT_OFF]


def drop_low_scores(boxes: Iterable[Box], min_score: float, confirmed: Sequence[Box] = ()) -> list[Box]:
    """Marks boxes with a score below ``min_score`` as dropped, unless they match a box in ``confirmed``."""
    return [
        box if box.score >= min_score or matches_any(box, confirmed) else box.drop(LOW_SCORE)
        for box in boxes
        # Omit low-scoring boxes that were already dropped for another reason: they would not help the user to tune `min_score`.
        if box.score >= min_score or not box.drop_reason
    ]


def matches_any(box: Box, others: Iterable[Box]) -> bool:
    """Returns whether one of the other boxes shows the same object."""
    return any(other.label == box.label and overlap(other, box) > SAME_OBJECT_OVERLAP for other in others)


def best_crops(weights: np.ndarray, width: int, height: int, max_crops: int, aspect_ratio: float = 1) -> list[Region]:
    """Chooses up to ``max_crops`` crops that cover the highest weights in ``weights``, counting each cell once.

    ``aspect_ratio`` is the width of a crop divided by its height, in pixels.
    """
    weights = weights.astype(np.float32)
    rows, columns = weights.shape
    side = min(width, height) * CROP_FRACTION
    crop_width, crop_height = side * max(aspect_ratio, 1), side / min(aspect_ratio, 1)
    shrink_factor = min(1, width / crop_width, height / crop_height)
    # Convert the crop's size from pixels to cells, shrinking it if it exceeds the picture.
    crop_width, crop_height = max(round(columns * crop_width * shrink_factor / width), 1), max(round(rows * crop_height * shrink_factor / height), 1)
    crops: list[Region] = []
    for _ in range(max_crops):
        # sums[y, x] is the total weight of the crop whose top left cell is (x, y).
        sums = cv2.boxFilter(weights, -1, (crop_width, crop_height), anchor=(0, 0), normalize=False, borderType=cv2.BORDER_CONSTANT)
        sums = sums[: rows - crop_height + 1, : columns - crop_width + 1]
        y, x = np.unravel_index(int(sums.argmax()), sums.shape)
        if sums[y, x] < 1:
            break
        weights[y : y + crop_height, x : x + crop_width] = 0
        crops.append((float(x / columns), float(y / rows), crop_width / columns, crop_height / rows))
    return crops


def cells_of(region: Region) -> tuple[slice, slice]:
    """Returns the rows and columns of the grid cells that the region touches."""
    left, top, crop_width, crop_height = region
    columns, rows = GRID_SIZE

    def touched_range(begin: float, end: float) -> slice:
        return slice(int(begin + EPSILON), ceil(end - EPSILON))

    return touched_range(top * rows, (top + crop_height) * rows), touched_range(left * columns, (left + crop_width) * columns)
