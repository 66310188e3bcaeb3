"""Detects line crossings. Points are fractions of the picture: 0,0 is the upper left corner, and 1,1 the lower right."""

from __future__ import annotations

from collections.abc import Sequence

from zones import Point


def crosses(path: tuple[Point, Point], line: Sequence[Point]) -> bool:
    """Returns whether the movement between the two points of ``path`` crosses the line."""
    (before, now), (start, end) = path, line
    # The segments cross if the two ends of each lie on different sides of the other.
    return (_side(start, end, before) > 0) != (_side(start, end, now) > 0) and (_side(before, now, start) > 0) != (_side(before, now, end) > 0)


def _side(start: Point, end: Point, point: Point) -> float:
    """Returns the cross product, whose sign tells on which side of the line from `start` to `end` the point lies."""
    return (end[0] - start[0]) * (point[1] - start[1]) - (end[1] - start[1]) * (point[0] - start[0])
