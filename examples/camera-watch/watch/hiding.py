"""Makes people unrecognisable before a frame is shown or kept."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import cv2
import numpy as np

from watch.boxes import Box, Part
from watch.labels import FACE, FACES, THINGS
from watch.tracker import Tracker, sees_all

CHOICES = "faces", "people", "none"
HEAD = 0.25  # height of the head with a margin, as a fraction of the height of a person's box
SHOULDERS = 0.7  # minimum height of the head as a fraction of the box's width, for people visible only from the chest up
ROOM = 0.1  # margin around a blurred region, because boxes jitter and some start below the hair
CELLS = 4  # the number across the shorter side; a head is about two cells wide, so no face is recognisable
NOBODY_NEW = 0.5  # a cut-off box belongs to a known person if that person's box covers more than this fraction of it


class Hiding:
    """Blurs the people in the frames of one camera. A person whom the model misses briefly is blurred at the predicted position."""

    def __init__(self, what: str) -> None:
        """``what`` is one of CHOICES."""
        self._what = what
        # With a minimum score of 0, even an uncertain detection starts a track and stays blurred.
        self._tracker = Tracker(0)
        self._at = float("-inf")

    def see(self, boxes: Iterable[Box], at: float, parts: Sequence[Part] = (), cut: Iterable[Box] = ()) -> list[Box]:
        """Tracks the people of one frame, and returns the boxes to blur.

        ``parts`` are the regions that the model has examined (see ``CroppingModel.watch``). ``cut`` are the boxes that the border of a crop
        cut off.
        """
        if self._what == "none":
            return []
        # THINGS lists the labels that are known not to be people. Any other label is blurred, to be safe.
        people, pieces = ([box for box in some if box.label.casefold() not in THINGS] for some in (boxes, cut))
        if at > self._at:  # a retry must not advance the tracker
            self._at = at
            self._tracker.see(people, at, parts)
        known = {*people, *self._tracker.places(at)}
        # Find the cut-off boxes that belong to no known person. The labels must match, or the box of a forklift (if THINGS lacks that
        # label) would be taken for its partly visible driver.
        new = [piece for piece in pieces if not any(one.label == piece.label and covered(piece, one) > NOBODY_NEW for one in known)]
        return [*known, *map(around, new)]

    def hide(self, picture: np.ndarray, people: Iterable[Box], parts: Sequence[Part] = ()) -> None:
        """Pixelates each person. Also pixelates everything outside the examined ``parts``, because somebody may have entered there."""
        height, width = picture.shape[:2]
        if self._what != "none" and not sees_all(parts):
            seen = [
                (slice(round(y * height), round((y + high) * height)), slice(round(x * width), round((x + wide) * width)))
                for x, y, wide, high in parts
            ]
            clear = [picture[place].copy() for place in seen]
            blur(picture, (0, 0, width, height))
            for place, part in zip(seen, clear, strict=True):
                picture[place] = part
        for box in people:
            left, top, right, bottom = box.left * width, box.top * height, box.right * width, box.bottom * height
            wide, high = right - left, bottom - top
            if self._what == "faces" and box.label.casefold() not in FACES:
                bottom = top + min(max(high * HEAD, wide * SHOULDERS), high)
            room = ROOM * min(wide, high)
            blur(picture, (left - room, top - room, right + room, bottom + room))


def covered(piece: Box, other: Box) -> float:
    """Returns the fraction of ``piece`` that lies inside the other box, from 0 to 1."""
    width = min(piece.right, other.right) - max(piece.left, other.left)
    height = min(piece.bottom, other.bottom) - max(piece.top, other.top)
    area = (piece.right - piece.left) * (piece.bottom - piece.top)
    # Rounding can give a very thin box an area of zero.
    return max(width, 0) * max(height, 0) / area if area > 0 else 1.0


def around(piece: Box) -> Box:
    """Returns the region that may contain the face of a partly visible person: the box, extended upwards by its own height."""
    return Box(FACE, piece.score, piece.left, 2 * piece.top - piece.bottom, piece.right, piece.bottom)


def blur(picture: np.ndarray, part: tuple[float, float, float, float]) -> None:
    """Pixelates a region, given as left, top, right and bottom in pixels. The region is clipped to the picture."""
    height, width = picture.shape[:2]
    left, top, right, bottom = (min(max(round(side), 0), most) for side, most in zip(part, (width, height, width, height), strict=True))
    wide, high = right - left, bottom - top
    if wide < 1 or high < 1:
        return
    cell = max(min(wide, high) / CELLS, 1)
    size = max(round(wide / cell), 1), max(round(high / cell), 1)
    cells = cv2.resize(picture[top:bottom, left:right], size, interpolation=cv2.INTER_AREA)
    picture[top:bottom, left:right] = cv2.resize(cells, (wide, high), interpolation=cv2.INTER_NEAREST)
