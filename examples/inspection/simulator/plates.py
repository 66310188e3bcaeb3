"""Draws a metal plate with four holes on a belt, without any library."""

import math
import random
import struct
import zlib

WIDTH, HEIGHT = 256, 192
FLAWS = "scratch", "stain", "broken corner"


def png(number: int, flaw: str = "") -> bytes:
    """Returns a PNG of a plate. `number` seeds its position and lighting. `flaw` is one of FLAWS, or the subtler "missing hole"."""
    rng = random.Random(number)
    angle, brightness = rng.uniform(-0.08, 0.08), rng.uniform(0.92, 1.08)
    centre_x, centre_y, flaw_x, flaw_y = (
        WIDTH / 2 + rng.uniform(-8, 8),
        HEIGHT / 2 + rng.uniform(-8, 8),
        rng.uniform(-20, 20),
        rng.uniform(-25, 25),
    )
    cos, sin, rows = math.cos(angle), math.sin(angle), bytearray()

    def shade(x: float, y: float) -> float:
        """Returns the grey level at (x, y), in pixels from the plate's centre.

        The belt has level 45. The holes have radius 13, and are at (±58, ±33).
        """
        edge_distance = min(90 - abs(x), 62 - abs(y))  # in pixels; negative outside the plate
        if flaw != "missing hole" or x < 0 or y < 0:
            edge_distance = min(edge_distance, math.hypot(abs(x) - 58, abs(y) - 33) - 13)
        if flaw == "broken corner":
            edge_distance = min(edge_distance, 112 + x - y + 4 * math.sin(y / 2))
        scratched = flaw == "scratch" and abs(x - flaw_x) < 28 and abs(y - flaw_y - (x - flaw_x) / 2) < 1.5
        stained = flaw == "stain" and math.hypot(x - flaw_x, y - flaw_y) < 12 + 3 * math.sin(x / 2)
        return 45 + min(max(edge_distance, 0), 1) * (55 if scratched or stained else 140 + x / 6)

    for y in (row - centre_y for row in range(HEIGHT)):
        rows.append(0)  # PNG row without a filter
        rows.extend(
            int(brightness * shade(x * cos + y * sin, y * cos - x * sin) + 6 * rng.random()) for x in (column - centre_x for column in range(WIDTH))
        )
    chunks = b"IHDR" + struct.pack(">IIB4x", WIDTH, HEIGHT, 8), b"IDAT" + zlib.compress(rows, 1), b"IEND"
    return b"\x89PNG\r\n\x1a\n" + b"".join((len(chunk) - 4).to_bytes(4) + chunk + zlib.crc32(chunk).to_bytes(4) for chunk in chunks)
