"""Draws a metal plate with four holes on a belt, without any library."""

import math
import random
import struct
import zlib

WIDTH, HEIGHT = 256, 192
FLAWS = "scratch", "stain", "broken corner"


def png(number: int, flaw: str = "") -> bytes:
    """Returns a PNG of a plate. `number` seeds its position and lighting. `flaw` is one of FLAWS, or the subtler "missing hole"."""
    chance = random.Random(number)
    angle, light = chance.uniform(-0.08, 0.08), chance.uniform(0.92, 1.08)
    left, top, flaw_x, flaw_y = (
        WIDTH / 2 + chance.uniform(-8, 8),
        HEIGHT / 2 + chance.uniform(-8, 8),
        chance.uniform(-20, 20),
        chance.uniform(-25, 25),
    )
    cos, sin, rows = math.cos(angle), math.sin(angle), bytearray()

    def shade(x: float, y: float) -> float:
        """Returns the grey level at a point, in pixels from the plate's centre. The belt is 45. Holes have radius 13, at (±58, ±33)."""
        inside = min(90 - abs(x), 62 - abs(y))  # in pixels; negative outside the plate
        if flaw != "missing hole" or x < 0 or y < 0:
            inside = min(inside, math.hypot(abs(x) - 58, abs(y) - 33) - 13)
        if flaw == "broken corner":
            inside = min(inside, 112 + x - y + 4 * math.sin(y / 2))
        scratched = flaw == "scratch" and abs(x - flaw_x) < 28 and abs(y - flaw_y - (x - flaw_x) / 2) < 1.5
        stained = flaw == "stain" and math.hypot(x - flaw_x, y - flaw_y) < 12 + 3 * math.sin(x / 2)
        return 45 + min(max(inside, 0), 1) * (55 if scratched or stained else 140 + x / 6)

    for y in (row - top for row in range(HEIGHT)):
        rows.append(0)  # PNG row without a filter
        rows.extend(int(light * shade(x * cos + y * sin, y * cos - x * sin) + 6 * chance.random()) for x in (at - left for at in range(WIDTH)))
    chunks = b"IHDR" + struct.pack(">IIB4x", WIDTH, HEIGHT, 8), b"IDAT" + zlib.compress(rows, 1), b"IEND"
    return b"\x89PNG\r\n\x1a\n" + b"".join((len(chunk) - 4).to_bytes(4) + chunk + zlib.crc32(chunk).to_bytes(4) for chunk in chunks)
