"""Encodes, decodes, scales and annotates pictures."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import cv2
import numpy as np
from zones import Point

from watch.boxes import Box

QUALITY = 85  # gives the same detections as the raw picture, at a tenth of the size
# OpenCV's flags for decoding a JPEG at 1/8, 1/4 or 1/2 of its size, which takes less than half the time.
SMALLER = (8, cv2.IMREAD_REDUCED_COLOR_8), (4, cv2.IMREAD_REDUCED_COLOR_4), (2, cv2.IMREAD_REDUCED_COLOR_2)
ENOUGH = 0.9  # this fraction of a model's input resolution gives as many detections as the full resolution
SIZE = b"\xc0\xc1\xc2"  # the JPEG segments that contain the picture's size
COLOUR, DROPPED, PLACE, INK = (80, 220, 60), (120, 120, 255), (0, 200, 255), (0, 0, 0)  # in BGR order


def write(picture: np.ndarray) -> bytes:
    """Encodes the picture as JPEG."""
    return cv2.imencode(".jpg", picture, [cv2.IMWRITE_JPEG_QUALITY, QUALITY])[1].tobytes()


def read(data: bytes, side: float = 0) -> np.ndarray | None:
    """Decodes a picture, or returns None if the data is invalid.

    A large JPEG may be reduced, as long as its shorter side keeps at least ``side`` pixels. 0 keeps the full size.
    """
    shorter = shorter_side(data) if side else 0
    way = next((way for part, way in SMALLER if shorter >= part * side > 0), cv2.IMREAD_COLOR)
    try:
        return cv2.imdecode(np.frombuffer(data, np.uint8), way)
    except cv2.error:
        return None


def shorter_side(data: bytes) -> int:
    """Returns the shorter side in pixels from the JPEG header, or 0 if the data is not a JPEG."""
    at = 2 if data.startswith(b"\xff\xd8") else len(data)
    # A segment has 0xFF, a marker and a 2-byte length. A start-of-frame segment continues with precision (1 byte), height and width.
    while len(data) > at + 8 and data[at] == 0xFF:
        if data[at + 1] in SIZE:
            return min(int.from_bytes(data[at + 5 : at + 7]), int.from_bytes(data[at + 7 : at + 9]))
        at += 2 + int.from_bytes(data[at + 2 : at + 4])
    return 0


def scale(picture: np.ndarray, width: int, height: int) -> np.ndarray:
    """Resizes the picture. To avoid aliasing, it is first halved as often as the target size allows.

    OpenCV's INTER_AREA is fast only for exact halving. Using it for the whole reduction takes 10 to 20 times as long.
    """
    high, wide = picture.shape[:2]
    while wide >= 2 * ENOUGH * width and high >= 2 * ENOUGH * height and min(wide, high) > 1:
        wide, high = wide // 2, high // 2
        picture = cv2.resize(picture[: high * 2, : wide * 2], (wide, high), interpolation=cv2.INTER_AREA)
    return cv2.resize(picture, (width, height), interpolation=cv2.INTER_LINEAR)


def draw(picture: np.ndarray, boxes: Iterable[Box], place: Sequence[Point] = (), text: str = "") -> None:
    """Draws the counting area or line, a caption, and the boxes. Each box shows its class, its score and any rule that dropped it."""
    height, width = picture.shape[:2]
    thick, size = max(1, height // 300), max(0.35, height / 1500)
    if place:
        corners = np.array([(x * width, y * height) for x, y in place], np.int32)
        cv2.polylines(picture, [corners], len(place) > 2, PLACE, thick)
    for box in boxes:
        start = int(box.left * width), int(box.top * height)
        colour = DROPPED if box.dropped else COLOUR
        cv2.rectangle(picture, start, (int(box.right * width), int(box.bottom * height)), colour, thick)
        _label(picture, f"{box.label} {box.score:.0%} {box.dropped}".rstrip(), start, size, colour)
    if text:
        _label(picture, text, (0, height), size * 1.4, COLOUR)


def _label(picture: np.ndarray, text: str, at: tuple[int, int], size: float, colour: tuple[int, int, int]) -> None:
    (wide, high), below = cv2.getTextSize(text, cv2.FONT_HERSHEY_SIMPLEX, size, 1)
    x, y = max(min(at[0], picture.shape[1] - wide), 0), max(at[1], high + below)
    cv2.rectangle(picture, (x, y - high - below), (x + wide, y), colour, cv2.FILLED)
    cv2.putText(picture, text, (x, y - below // 2 - 1), cv2.FONT_HERSHEY_SIMPLEX, size, INK, 1, cv2.LINE_AA)
