"""Encodes, decodes, scales and annotates pictures."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import cv2
import numpy as np
from zones import Point

from watch.boxes import Box

JPEG_QUALITY = 85  # gives the same detections as the raw picture, at a tenth of the size
# OpenCV's flags for decoding a JPEG at 1/8, 1/4 or 1/2 of its size, which takes less than half the time.
REDUCED_DECODE_FLAGS = (8, cv2.IMREAD_REDUCED_COLOR_8), (4, cv2.IMREAD_REDUCED_COLOR_4), (2, cv2.IMREAD_REDUCED_COLOR_2)
SUFFICIENT_RESOLUTION = 0.9  # this fraction of a model's input resolution gives as many detections as the full resolution
START_OF_FRAME_MARKERS = b"\xc0\xc1\xc2"  # the JPEG segments that contain the picture's size
BOX_COLOUR, DROPPED_COLOUR, ZONE_COLOUR, TEXT_COLOUR = (80, 220, 60), (120, 120, 255), (0, 200, 255), (0, 0, 0)  # in BGR order


def encode(picture: np.ndarray) -> bytes:
    """Encodes the picture as JPEG."""
    return cv2.imencode(".jpg", picture, [cv2.IMWRITE_JPEG_QUALITY, JPEG_QUALITY])[1].tobytes()


def decode(data: bytes, min_side: float = 0) -> np.ndarray | None:
    """Decodes a picture, or returns None if the data is invalid.

    A large JPEG may be reduced, as long as its shorter side keeps at least ``min_side`` pixels. 0 keeps the full size.
    """
    shorter = shorter_side(data) if min_side else 0
    # Use the strongest reduction that keeps `min_side` pixels, or else decode at full size.
    flag = next((flag for divisor, flag in REDUCED_DECODE_FLAGS if shorter >= divisor * min_side > 0), cv2.IMREAD_COLOR)
    try:
        return cv2.imdecode(np.frombuffer(data, np.uint8), flag)
    except cv2.error:
        return None


def shorter_side(data: bytes) -> int:
    """Returns the shorter side in pixels from the JPEG header, or 0 if the data is not a JPEG."""
    offset = 2 if data.startswith(b"\xff\xd8") else len(data)
    # A segment has 0xFF, a marker and a 2-byte length. A start-of-frame segment continues with precision (1 byte), height and width.
    while len(data) > offset + 8 and data[offset] == 0xFF:
        if data[offset + 1] in START_OF_FRAME_MARKERS:
            return min(int.from_bytes(data[offset + 5 : offset + 7]), int.from_bytes(data[offset + 7 : offset + 9]))
        offset += 2 + int.from_bytes(data[offset + 2 : offset + 4])
    return 0


def scale(picture: np.ndarray, width: int, height: int) -> np.ndarray:
    """Resizes the picture. To avoid aliasing, it is first halved for as long as both sides stay at least SUFFICIENT_RESOLUTION times the
    target size.

    OpenCV's INTER_AREA is fast only for exact halving. Using it for the whole reduction takes 10 to 20 times as long.
    """
    current_height, current_width = picture.shape[:2]
    while (
        current_width >= 2 * SUFFICIENT_RESOLUTION * width
        and current_height >= 2 * SUFFICIENT_RESOLUTION * height
        and min(current_width, current_height) > 1
    ):
        current_width, current_height = current_width // 2, current_height // 2
        picture = cv2.resize(picture[: current_height * 2, : current_width * 2], (current_width, current_height), interpolation=cv2.INTER_AREA)
    return cv2.resize(picture, (width, height), interpolation=cv2.INTER_LINEAR)


def draw(picture: np.ndarray, boxes: Iterable[Box], zone: Sequence[Point] = (), text: str = "") -> None:
    """Draws the counting area or line, a caption, and the boxes. Each box shows its class, its score and any rule that dropped it."""
    height, width = picture.shape[:2]
    thickness, font_scale = max(1, height // 300), max(0.35, height / 1500)
    if zone:
        corners = np.array([(x * width, y * height) for x, y in zone], np.int32)
        cv2.polylines(picture, [corners], len(zone) > 2, ZONE_COLOUR, thickness)
    for box in boxes:
        start = int(box.left * width), int(box.top * height)
        colour = DROPPED_COLOUR if box.drop_reason else BOX_COLOUR
        cv2.rectangle(picture, start, (int(box.right * width), int(box.bottom * height)), colour, thickness)
        _draw_label(picture, f"{box.label} {box.score:.0%} {box.drop_reason}".rstrip(), start, font_scale, colour)
    if text:
        _draw_label(picture, text, (0, height), font_scale * 1.4, BOX_COLOUR)


def _draw_label(picture: np.ndarray, text: str, position: tuple[int, int], font_scale: float, colour: tuple[int, int, int]) -> None:
    (text_width, text_height), baseline = cv2.getTextSize(text, cv2.FONT_HERSHEY_SIMPLEX, font_scale, 1)
    x, y = max(min(position[0], picture.shape[1] - text_width), 0), max(position[1], text_height + baseline)
    cv2.rectangle(picture, (x, y - text_height - baseline), (x + text_width, y), colour, cv2.FILLED)
    cv2.putText(picture, text, (x, y - baseline // 2 - 1), cv2.FONT_HERSHEY_SIMPLEX, font_scale, TEXT_COLOUR, 1, cv2.LINE_AA)
