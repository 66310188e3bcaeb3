"""Polygonal zones in a picture. Coordinates are fractions: 0,0 is the top left corner and 1,1 the bottom right."""

from collections.abc import Sequence

Point = tuple[float, float]


def points(text: str, name: str, min_count: int, max_count: int) -> list[Point]:
    """Parses points such as `0.1,0.9 0.5,0.2`. Raises ValueError with a message about the setting called `name`."""
    parsed: list[Point] = []
    for part in text.split():
        try:
            x, y = (float(number) for number in part.split(","))
        except ValueError:
            x = y = -1.0
        if not (0 <= x <= 1 and 0 <= y <= 1):
            raise ValueError(f"{name} has the invalid point '{part}'; write x,y from 0 to 1, as in 0.5,0.25 for the middle of the upper half")
        parsed.append((x, y))
    if not min_count <= len(parsed) <= max_count:
        raise ValueError(
            f"{name} has {len(parsed)} points; it needs {min_count if min_count == max_count else f'{min_count} to {max_count}'}, such as "
            f"'{' '.join(['0.1,0.9', '0.5,0.2', '0.9,0.9'][:min_count])}'"
        )
    return parsed


def inside(point: Point, area: Sequence[Point]) -> bool:
    """Returns whether the point is inside the polygon. An empty polygon means the whole picture."""
    x, y = point
    within = not area
    for (x1, y1), (x2, y2) in zip(area, [*area[1:], *area[:1]], strict=True):
        # Ray casting: a ray from an inside point crosses the polygon's edges an odd number of times.
        if (y1 > y) != (y2 > y) and x < x1 + (y - y1) / (y2 - y1) * (x2 - x1):
            within = not within
    return within
