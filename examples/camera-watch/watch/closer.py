"""Runs the model again on crops of the picture in which something moves. The setting CLOSER_LOOKS is the number of crops per frame.

A model scales its input down to 300 or 640 pixels, which makes distant people too small to detect in the full frame.

A `Part` is given as left, top, width and height, in fractions of the picture. A box is one detection. A dropped box stays in the result,
marked with the reason.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from math import ceil

import cv2
import numpy as np

from watch.boxes import EDGE, WHOLE, Box, Part, drop_doubles, kept, overlap, within
from watch.models import InspectableModel, Model
from watch.pictures import ENOUGH, scale

CELLS = 32, 18  # columns and rows of the motion grid
LITTLE = 1e-6  # tolerance for rounding errors, in cells
FINE = 4  # width and height of a cell, in pixels
CHANGED = 12  # a brightness change up to this value (of 256) is noise
PART = 0.5  # a crop's shorter side, as a fraction of the picture's shorter side
FAST = 0.35  # if frames are at most this far apart, full frame and crops alternate
LONG_AGO = 30  # a cell's priority stops growing after it was skipped this many times
# SURE is the minimum score at which a box is examined in a crop again. KNOWN is the overlap above which two boxes show the same object.
SURE, KNOWN = 0.4, 0.2
# The model runs with this fraction of the minimum score. Such a weak box in the full frame still confirms an object found in a crop.
FAINT = 0.6
FOUND = 20  # weight of a cell with an object that only crops reveal; a cell with motion weighs 1

CUT, LOW = "cut off in a closer look", "below LEAST_SCORE"  # the reasons for dropping a box


class CroppingModel(InspectableModel):
    """Wraps a model so that it also examines crops. The pictures must come from one camera, in order."""

    def __init__(self, model: Model, looks: int) -> None:
        """``looks`` is the limit for one frame. With 0, only the full frame is examined."""
        self.name = model.name
        self._looks = looks
        # `judge` also returns dropped boxes. A user's own model may implement only `look`, which omits them.
        self._judge = model.judge if isinstance(model, InspectableModel) else model.look
        if isinstance(model, InspectableModel):
            # `side` is the resolution at which frames are decoded. With crops, it must be high enough for a crop to fill the model's input.
            self.side = model.side * ENOUGH / PART if looks else model.side
            self.ratio = model.ratio
        self._before: np.ndarray | None = None
        self._waited = np.full(CELLS[::-1], LONG_AGO)  # for each cell: rounds of crops since it was last examined
        self._large: list[Box] = []  # boxes from the latest full frame
        self._small: list[Box] = []  # boxes from the latest crops
        self._at, self._closer = float("-inf"), False

    def judge(self, picture: np.ndarray, least: float) -> list[Box]:
        """Returns the boxes from the full frame and its crops, including dropped boxes."""
        return self._look(picture, True, self._choose(picture), least)

    def watch(self, picture: np.ndarray, least: float, at: float) -> tuple[list[Box], list[Part]]:
        """Examines the next frame of the video. At high frame rates, full frame and crops alternate, which halves the latency.

        Returns the boxes and the examined regions: the crops, plus WHOLE if the full frame was examined too. An empty list of regions means
        that only the full frame was examined.
        """
        fast, self._at = at - self._at <= FAST, at
        # If it is the crops' turn but no crop is needed, the full frame is examined instead.
        self._closer = fast and not self._closer
        parts = [] if fast and not self._closer else self._choose(picture)
        crops_only = fast and bool(parts)
        return self._look(picture, not crops_only, parts, least), parts if crops_only or not parts else [WHOLE, *parts]

    def _look(self, picture: np.ndarray, whole: bool, parts: list[Part], least: float) -> list[Box]:
        """Runs the model on each crop and, if `whole` is set, on the full frame. Returns boxes in the coordinates of the full frame."""
        boxes: list[Box] = []
        if whole:
            found = self._judge(picture, FAINT * least)
            self._large = kept(found)
            # Keep a weak box if the latest crops found the same object, because an object that stands still triggers no new crop.
            boxes = drop_low(found, least, self._small)
        height, width = picture.shape[:2]
        for part in parts:
            left, top, wide, high = part
            cut = picture[round(top * height) : round((top + high) * height), round(left * width) : round((left + wide) * width)]
            found = []
            for box in self._judge(np.ascontiguousarray(cut), FAINT * least):
                there = Box(box.label, box.score, left + box.left * wide, top + box.top * high, left + box.right * wide, top + box.bottom * high)
                there = replace(there, small=self._only_in_crops(there))
                found.append(there.drop(box.dropped or ("" if within(there, part) else CUT)))
            found = drop_low(found, least)
            self._small = [box for box in self._small if not within(box, part)] + [box for box in kept(found) if box.score >= SURE]
            boxes = boxes + found
        return drop_doubles(boxes) if parts else boxes

    def _choose(self, picture: np.ndarray) -> list[Part]:
        """Chooses the crops: regions with motion, or with objects that only crops reveal. Regions that have waited longer are preferred."""
        if not self._looks:
            return []
        wanted = (self._moving(picture) > 0).astype(float)
        for box in self._small:
            if self._only_in_crops(box):
                # Add a margin, so that the border of the crop does not cut the object off.
                wanted[cells((box.left - EDGE, box.top - EDGE, box.right - box.left + 2 * EDGE, box.bottom - box.top + 2 * EDGE))] = FOUND
        height, width = picture.shape[:2]
        # The waiting time is squared, so that a distant person in one cell can compete with a road of a hundred moving cells.
        found = parts(wanted * self._waited**2, width, height, self._looks, self.ratio)
        self._waited = np.minimum(self._waited + bool(found), LONG_AGO)
        for part in found:
            self._waited[cells(part)] = 1
        return found

    def _only_in_crops(self, box: Box) -> bool:
        """Returns whether the object was missed in the latest full frame."""
        return not known_as(box, self._large)

    def _moving(self, picture: np.ndarray) -> np.ndarray:
        """Returns, for each cell, the number of pixels that have changed since the previous call."""
        across, down = CELLS
        small = cv2.cvtColor(scale(picture, across * FINE, down * FINE), cv2.COLOR_BGR2GRAY)
        before, self._before = self._before, small
        if before is None:
            return np.zeros((down, across))
        # Include the neighbouring pixels, so that the border of the crop does not cut a moving object off.
        changed = cv2.dilate((cv2.absdiff(small, before) > CHANGED).astype(np.uint8), np.ones((3, 3), np.uint8))
        return changed.reshape(down, FINE, across, FINE).sum(axis=(1, 3))


def cut_off(boxes: Iterable[Box]) -> list[Box]:
    """Returns the boxes that were dropped because the border of a crop cut them off."""
    return [box for box in boxes if box.dropped == CUT]


def drop_low(boxes: Iterable[Box], least: float, known: Sequence[Box] = ()) -> list[Box]:
    """Marks boxes with a score below ``least`` as dropped, unless they match a box in ``known``."""
    return [
        box if box.score >= least or known_as(box, known) else box.drop(LOW)
        for box in boxes
        # Omit weak boxes that another rule has already dropped: they are no help in choosing the minimum score.
        if box.score >= least or not box.dropped
    ]


def known_as(box: Box, others: Iterable[Box]) -> bool:
    """Returns whether one of the other boxes shows the same object."""
    return any(one.label == box.label and overlap(one, box) > KNOWN for one in others)


def parts(wanted: np.ndarray, width: int, height: int, most: int, ratio: float = 1) -> list[Part]:
    """Chooses up to ``most`` crops that cover the highest weights in ``wanted``, counting each cell once.

    ``ratio`` is the width of a crop divided by its height, in pixels.
    """
    wanted = wanted.astype(np.float32)
    down, across = wanted.shape
    side = min(width, height) * PART
    wide, high = side * max(ratio, 1), side / min(ratio, 1)
    fits = min(1, width / wide, height / high)
    # Convert the crop's size from pixels to cells, shrinking it if it exceeds the picture.
    wide, high = max(round(across * wide * fits / width), 1), max(round(down * high * fits / height), 1)
    found: list[Part] = []
    for _ in range(most):
        # sums[y, x] is the total weight of the crop whose top left cell is (x, y).
        sums = cv2.boxFilter(wanted, -1, (wide, high), anchor=(0, 0), normalize=False, borderType=cv2.BORDER_CONSTANT)
        sums = sums[: down - high + 1, : across - wide + 1]
        y, x = np.unravel_index(int(sums.argmax()), sums.shape)
        if sums[y, x] < 1:
            break
        wanted[y : y + high, x : x + wide] = 0
        found.append((float(x / across), float(y / down), wide / across, high / down))
    return found


def cells(part: Part) -> tuple[slice, slice]:
    """Returns the rows and columns of the grid cells that the region touches."""
    left, top, wide, high = part
    across, down = CELLS

    def touched(begin: float, end: float) -> slice:
        return slice(int(begin + LITTLE), ceil(end - LITTLE))

    return touched(top * down, (top + high) * down), touched(left * across, (left + wide) * across)
