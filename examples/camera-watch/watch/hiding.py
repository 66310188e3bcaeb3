"""Makes people unrecognisable before a frame is shown or kept."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import cv2
import numpy as np

from watch.boxes import Box, Region
from watch.labels import FACE, FACE_LABELS, NON_PERSON_LABELS
from watch.tracker import Tracker, includes_full_frame

BLUR_MODES = "faces", "people", "none"
HEAD_HEIGHT_FRACTION = 0.25  # height of the head with a margin, as a fraction of the height of a person's box
MIN_HEAD_TO_WIDTH = 0.7  # minimum height of the head as a fraction of the box's width, for people visible only from the chest up
MARGIN_FRACTION = 0.1  # margin around a blurred region, because boxes jitter and some start below the hair
MOSAIC_CELLS = 4  # cells across a blurred region's shorter side; a head is about two cells wide, so no face is recognisable
SAME_PERSON_COVERAGE = 0.5  # a cut-off box belongs to a known person if that person's box covers more than this fraction of it


class PersonBlurrer:
    """Blurs the people in the frames of one camera. A person whom the model misses briefly is blurred at the predicted position."""

    def __init__(self, mode: str) -> None:
        """``mode`` is one of BLUR_MODES."""
        self._mode = mode
        # With a minimum score of 0, even an uncertain detection starts a track and stays blurred.
        self._tracker = Tracker(0)
        self._last_timestamp = float("-inf")

    def update(self, boxes: Iterable[Box], timestamp: float, regions: Sequence[Region] = (), cut_off_boxes: Iterable[Box] = ()) -> list[Box]:
        """Tracks the people of one frame, and returns the boxes to blur.

        The model has examined only the given ``regions`` (see ``CroppingModel.detect_next``). ``cut_off_boxes`` (also called fragments) are
        the boxes that are cut off by the border of such a region.
        """
        if self._mode == "none":
            return []
        # NON_PERSON_LABELS lists the labels that are known not to be people. Any other label is blurred, to be safe.
        people, fragments = ([box for box in group if box.label.casefold() not in NON_PERSON_LABELS] for group in (boxes, cut_off_boxes))
        if timestamp > self._last_timestamp:  # a retry must not advance the tracker
            self._last_timestamp = timestamp
            self._tracker.update(people, timestamp, regions)
        known_people = {*people, *self._tracker.predicted_boxes(timestamp)}
        # Find the cut-off boxes that belong to no known person. A box belongs to a person only if their labels match. Otherwise a partly
        # visible driver could be mistaken for the forklift, which is treated as a person if NON_PERSON_LABELS lacks its label.
        unknown_fragments = [
            fragment
            for fragment in fragments
            if not any(person.label == fragment.label and covered_fraction(fragment, person) > SAME_PERSON_COVERAGE for person in known_people)
        ]
        return [*known_people, *map(possible_face_region, unknown_fragments)]

    def blur(self, picture: np.ndarray, people: Iterable[Box], regions: Sequence[Region] = ()) -> None:
        """Pixelates each person. Also pixelates everything outside the examined ``regions``, because somebody may have entered there."""
        height, width = picture.shape[:2]
        if self._mode != "none" and not includes_full_frame(regions):
            examined_slices = [
                (slice(round(y * height), round((y + region_height) * height)), slice(round(x * width), round((x + region_width) * width)))
                for x, y, region_width, region_height in regions
            ]
            sharp_copies = [picture[area].copy() for area in examined_slices]
            pixelate(picture, (0, 0, width, height))
            for area, pixels in zip(examined_slices, sharp_copies, strict=True):
                picture[area] = pixels
        for box in people:
            left, top, right, bottom = box.left * width, box.top * height, box.right * width, box.bottom * height
            box_width, box_height = right - left, bottom - top
            if self._mode == "faces" and box.label.casefold() not in FACE_LABELS:
                bottom = top + min(max(box_height * HEAD_HEIGHT_FRACTION, box_width * MIN_HEAD_TO_WIDTH), box_height)
            margin = MARGIN_FRACTION * min(box_width, box_height)
            pixelate(picture, (left - margin, top - margin, right + margin, bottom + margin))


def covered_fraction(fragment: Box, other: Box) -> float:
    """Returns the fraction of ``fragment`` that lies inside the other box, from 0 to 1."""
    width = min(fragment.right, other.right) - max(fragment.left, other.left)
    height = min(fragment.bottom, other.bottom) - max(fragment.top, other.top)
    area = (fragment.right - fragment.left) * (fragment.bottom - fragment.top)
    # Rounding can give a very thin box an area of zero.
    return max(width, 0) * max(height, 0) / area if area > 0 else 1.0


def possible_face_region(fragment: Box) -> Box:
    """Returns the region that may contain the face of a partly visible person: the box, extended upwards by its own height."""
    return Box(FACE, fragment.score, fragment.left, 2 * fragment.top - fragment.bottom, fragment.right, fragment.bottom)


def pixelate(picture: np.ndarray, bounds: tuple[float, float, float, float]) -> None:
    """Pixelates a region, given as left, top, right and bottom in pixels. The region is clipped to the picture."""
    height, width = picture.shape[:2]
    left, top, right, bottom = (min(max(round(side), 0), limit) for side, limit in zip(bounds, (width, height, width, height), strict=True))
    region_width, region_height = right - left, bottom - top
    if region_width < 1 or region_height < 1:
        return
    cell = max(min(region_width, region_height) / MOSAIC_CELLS, 1)
    size = max(round(region_width / cell), 1), max(round(region_height / cell), 1)
    cells = cv2.resize(picture[top:bottom, left:right], size, interpolation=cv2.INTER_AREA)
    picture[top:bottom, left:right] = cv2.resize(cells, (region_width, region_height), interpolation=cv2.INTER_NEAREST)
