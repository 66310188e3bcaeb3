"""Draws boxes, zones and lines on a picture."""

import functools
import io
import math
from collections.abc import Sequence
from typing import Any

from PIL import Image, ImageDraw, ImageFont
from zones import Point

MAX_SNAPSHOT_SIDE = 1280  # pixels
ARROW_PIXELS = 30

Shape = tuple[str, Sequence[Point]]
"""A name, with the two points of a line or the corners of a zone."""


def snapshot(image: Image.Image, boxes: Sequence[dict[str, Any]], shapes: Sequence[Shape]) -> bytes:
    """Returns a JPEG with the zones in yellow, the lines in cyan and the boxes in red. A line's arrow points to its side "in"."""
    # The double negation rounds the factor up.
    reduced = image.reduce(-(-max(image.size) // MAX_SNAPSHOT_SIDE))
    draw = ImageDraw.Draw(reduced)
    for name, points in shapes:
        pixels = [(x * (reduced.width - 1), y * (reduced.height - 1)) for x, y in points]
        if len(pixels) == 2:
            draw.line(pixels, "cyan", 3)
            draw.line(_arrow(*pixels), "cyan", 3)
        else:
            draw.line([*pixels, *pixels[:1]], "yellow", 3)
        if name:
            _write(reduced, name, *pixels[0])
    for box in boxes:
        corners = [share * side for share, side in zip(box["box"], reduced.size * 2, strict=True)]
        draw.rectangle(corners, outline="red", width=3)
        _write(reduced, f"{box['label']} {box['score']:.0%}", *corners[:2])
    reduced.save(jpeg := io.BytesIO(), "JPEG", quality=80)
    return jpeg.getvalue()


def _arrow(start: Point, end: Point) -> list[Point]:
    """Returns the path of an arrow from the middle of a line to its right-hand side."""
    angle = math.atan2(end[1] - start[1], end[0] - start[0])
    along, right = math.cos(angle) * ARROW_PIXELS, math.sin(angle) * ARROW_PIXELS
    x, y = (start[0] + end[0]) / 2, (start[1] + end[1]) / 2
    return [(x + a * along - b * right, y + a * right + b * along) for a, b in ((0, 0), (0, 1), (-0.3, 0.6), (0, 1), (0.3, 0.6))]


def _write(image: Image.Image, text: str, x: float, y: float) -> None:
    """Writes the text above a point, but inside the picture."""
    label = _render(text)
    image.paste(label, (min(int(x), image.width - label.width), max(int(y) - label.height, 0)), label)


@functools.lru_cache(512)
def _render(text: str) -> Image.Image:
    """Returns white text with a black outline. It is cached, because rendering a few labels takes longer than encoding the picture."""
    font = ImageFont.load_default(14)
    label = Image.new("RGBA", (int(font.getlength(text)) + 6, 21))
    ImageDraw.Draw(label).text((3, 2), text, "white", font, stroke_width=2, stroke_fill="black")
    return label
