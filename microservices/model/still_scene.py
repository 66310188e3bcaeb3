"""Remembers what the model has found in a camera's stream, so that it examines only what has changed. Reads no clock and performs no I/O."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

import numpy as np
from detection import Candidates
from PIL import Image
from readymade.stillness import halvings, has_changed
from tiles import Tile


@dataclass(frozen=True, slots=True)
class _Look:
    """The detector's last run on a tile."""

    thumbnail: np.ndarray
    period: str
    results: Sequence[Candidates]
    """The result of this run, followed by that of the run before if the tile has not changed in between."""


class StillScene:
    """The detections in each tile of one camera's picture.

    A detector overlooks an object now and then. If that result were repeated for seconds, a person who stands still would leave the zone.
    So an unchanged tile has the boxes of its last two runs.
    """

    def __init__(self) -> None:
        self._looks: dict[Tile, _Look] = {}
        self.period = ""
        """The current frame's period. Each tile is examined at least once in a period."""

    def find(self, picture: Image.Image, tiles: Sequence[Tile], detect: Callable[[Image.Image], Candidates]) -> list[Candidates]:
        """Returns the boxes in each tile. Calls `detect` only for the tiles that need it."""
        cell = 2 ** halvings(max(picture.size))
        thumbnail, looks = np.asarray(picture.reduce(cell)), {}
        for tile in tiles:
            left, top, right, bottom = (edge // cell for edge in tile)
            part, look = thumbnail[top:bottom, left:right].copy(), self._looks.get(tile)
            earlier = look.results if look and not has_changed(look.thumbnail, part) else ()
            is_current = look and len(earlier) == 2 and look.period == self.period
            looks[tile] = self._looks[tile] if is_current else _Look(part, self.period, (detect(picture.crop(tile)), *earlier[:1]))
        self._looks = looks
        return [_join(looks[tile].results) for tile in tiles]


def _join(results: Sequence[Candidates]) -> Candidates:
    return Candidates(*map(np.concatenate, zip(*((found.corners, found.scores, found.classes) for found in results), strict=True)))
