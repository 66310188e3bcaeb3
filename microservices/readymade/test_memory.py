"""Tests that BlockReader gives correct values although it decodes only the bytes that changed.

A point is a named value in a PLC's memory. The test changes a few random bytes between readings.
"""

import random
import secrets

from readymade.layouts import Bit, Number, Point
from readymade.memory import BlockReader


def test_each_reading_equals_a_full_decode_and_never_changes_afterwards():
    print("seed", seed := secrets.randbits(32))
    rng, memory = random.Random(seed), bytearray(300)
    # Bit takes a size in bytes and a bit position. Number takes a `struct` code and a byte order.
    layouts = [Bit(1, 0), Bit(2, 11), Number("h"), Number("f", "CDAB"), Number("Q")]
    # Point takes an area, a byte offset, a layout and an array length (0 for a single value).
    points = {f"t{n}": Point("", rng.randrange(200), rng.choice(layouts), rng.choice([0, 0, 0, 9])) for n in range(40)}
    # The reader fetches at most 60 bytes per request.
    reader, read, expected = BlockReader(points, 60), [], []
    for _ in range(300):
        read.append(reader.read(lambda _, start, size: bytes(memory[start : start + size])).values)
        expected.append({name: point.decode(bytes(memory[point.start : point.end])) for name, point in points.items()})
        for _ in range(rng.randrange(6)):
            memory[rng.randrange(300)] = rng.choice([0, 1, 0x7F, 0xFF])
    assert read == expected
