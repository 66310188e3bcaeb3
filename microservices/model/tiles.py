"""Splits a large picture into tiles. A detector scales its input down to a few hundred pixels, which loses distant people."""

from collections.abc import Sequence
from math import ceil

import numpy as np
from detection import SAME, Candidates
from zones import Point

TILE_SCALE = 2  # the size of a tile as a multiple of the model's input size
MIN_TILE_PIXELS = 600  # a tiny model is chosen for speed, so it must not get many small tiles
OVERLAP = 0.25  # fraction of a tile; any smaller object lies entirely within at least one tile
MARGIN, HEADROOM = 0.05, 0.2  # fractions of the picture added around and above a zone, because the zone may contain only a person's feet
EDGE_MARGIN = 0.02  # fraction of a tile; a box this close to the border counts as cut off
INSIDE, PART_SPAN = 0.8, 0.4  # a part lies this far inside its object's box, and spans this fraction of that box's width or height

Tile = tuple[int, int, int, int]
"""Left, top, right and bottom in pixels."""


def tiles(size: tuple[int, int], model_size: tuple[int, int], zone: Sequence[Point]) -> list[Tile]:
    """Returns the tiles that cover the zone or, without a zone, the whole picture. Returns none for a small picture."""
    # Four overlapping tiles span 3.25 tile widths, so 3.2 allows at most four per row.
    scale = max(MIN_TILE_PIXELS / max(model_size), TILE_SCALE, *(length / side / 3.2 for length, side in zip(size, model_size, strict=True)))
    tile_width, tile_height = (min(ceil(side * scale), length) for length, side in zip(size, model_size, strict=True))
    if max(size[0] / tile_width, size[1] / tile_height) < 1.5:
        return []
    xs, ys = zip(*(zone or [(0, 0), (1, 1)]), strict=True)
    lefts, tops = (
        _starts(min(xs) - MARGIN, max(xs) + MARGIN, size[0], tile_width),
        _starts(min(ys) - HEADROOM, max(ys) + MARGIN, size[1], tile_height),
    )
    return [(left, top, left + tile_width, top + tile_height) for top in tops for left in lefts]


def _starts(begin: float, end: float, length: int, side: int) -> list[int]:
    """Returns the pixel offsets of the tiles along one axis.

    The picture is `length` pixels long, and a tile is `side` pixels long. The tiles cover `begin` to `end`, as fractions of `length`.
    """
    first, last = max(begin, 0) * length, min(end, 1) * length - side
    if last <= first:
        return [int(np.clip((first + last) / 2, 0, length - side))]
    return [round(start) for start in np.linspace(first, last, ceil((last - first) / (side * (1 - OVERLAP))) + 1)]


def merge_boxes(whole: Candidates, by_tile: dict[Tile, Candidates], size: tuple[int, int]) -> tuple[Candidates, np.ndarray]:
    """Merges all boxes into picture coordinates. Drops boxes cut off by a tile, whose bottom centre would be misplaced.

    Also returns the look that found each box: 0 for the whole picture, and from 1 for the tiles.
    """
    parts = [(whole.corners, whole.scores, whole.classes)]
    for (left, top, right, bottom), found in by_tile.items():
        # Only a tile's inner borders cut boxes off, not those on the picture's edge. Multiplying a tuple by 2 repeats it for both corners.
        touches = np.hstack([found.corners[:, :2] < EDGE_MARGIN, found.corners[:, 2:] > 1 - EDGE_MARGIN])
        kept = ~(touches & (left > 0, top > 0, right < size[0], bottom < size[1])).any(axis=1)
        corners = (found.corners * ((right - left, bottom - top) * 2) + (left, top) * 2) / (size * 2)
        parts.append((corners[kept], found.scores[kept], found.classes[kept]))
    looks = np.repeat(range(len(parts)), [len(scores) for _, scores, _ in parts])
    return Candidates(*map(np.concatenate, zip(*parts, strict=True))), looks


def without_parts(rows: list[int], found: Candidates, looks: np.ndarray, min_score: float) -> list[int]:
    """Returns the rows without each tile's box that shows only a part of another row's object, such as a person's legs.

    A box stays if it is small in both directions, like a distant person behind a near one, or if the larger box's look has found it too.
    """
    corners = np.clip(found.corners, 0, 1)
    sides = corners[:, 2:] - corners[:, :2]
    areas = sides.prod(axis=1)

    def is_part(row: int) -> bool:
        overlap = (np.minimum(corners[:, 2:], corners[row, 2:]) - np.maximum(corners[:, :2], corners[row, :2])).clip(0).prod(axis=1)
        alike = (found.classes == found.classes[row]) & (found.scores >= min_score)
        finders = looks[alike & (overlap > SAME * (areas[row] + areas - overlap))]
        encloses = alike & (areas > areas[row]) & (overlap > INSIDE * areas[row]) & (sides[row] > PART_SPAN * sides).any(axis=1)
        return bool((encloses & ~np.isin(looks, finders))[rows].any())

    return [row for row in rows if not (looks[row] and is_part(row))]
