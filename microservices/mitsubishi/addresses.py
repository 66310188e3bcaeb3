"""Parses a PLC device name, such as D100 or Y20, into a Point. Performs no I/O."""

import contextlib
import re
from dataclasses import dataclass

from readymade.layouts import NUMBERS, SCALE, TYPE, Bit, Number, Point, Scale
from readymade.values import ValueRefusedError, fitted

# Device types and their codes in a binary frame. In a Point, a bit device occupies one byte and a word device two.
BITS = {"X": 0x9C, "Y": 0x9D, "M": 0x90, "L": 0x92, "F": 0x93, "V": 0x94, "S": 0x98, "B": 0xA0, "SM": 0x91, "SB": 0xA1}
BITS |= {"TS": 0xC1, "TC": 0xC0, "STS": 0xC7, "STC": 0xC6, "CS": 0xC4, "CC": 0xC3}
WORDS = {"D": 0xA8, "W": 0xB4, "R": 0xAF, "ZR": 0xB0, "Z": 0xCC, "SD": 0xA9, "SW": 0xB5, "TN": 0xC2, "STN": 0xC8, "CN": 0xC5}
HEXADECIMAL = ("X", "Y", "B", "W", "SB", "SW")
OCTAL_SERIES = ("iQ-F", "FX5")
ORDER = "DCBA"  # the low byte and the low word first
_AREAS = "|".join(sorted(BITS | WORDS, key=len, reverse=True))
_ADDRESS = re.compile(rf"(?P<area>{_AREAS})(?P<number>[0-9A-F]+)(?:\.(?P<bit>[0-9A-F]))?{TYPE}{SCALE}")


@dataclass(frozen=True)
class ShiftJisText:
    """A Shift_JIS string of up to `capacity` bytes, padded with zeros to whole words."""

    capacity: int
    high_byte_first: bool
    """Keyence keeps "AB" as 0x4142, and Mitsubishi as 0x4241."""

    @property
    def size(self) -> int:
        return self.capacity + self.capacity % 2

    def decode(self, data: bytes) -> object:
        try:
            return self._ordered(data)[: self.capacity].partition(b"\0")[0].decode("cp932")
        except UnicodeDecodeError:
            raise ValueRefusedError("its bytes are not text in Shift_JIS, or its length cuts a character") from None

    def encode(self, value: object) -> bytes:
        with contextlib.suppress(UnicodeEncodeError):
            data: bytes = fitted(value, "s").encode("cp932")
            if len(data) <= self.capacity and self.decode(words := self._ordered(data.ljust(self.size, b"\0"))) == value:
                return words
        raise ValueRefusedError(f"it takes at most {self.capacity} bytes of Shift_JIS")

    def _ordered(self, data: bytes) -> bytes:
        # `index ^ 1` is the other byte of the same word.
        return bytes(data[at ^ 1] for at in range(len(data))) if self.high_byte_first else data


def point(text: str, series: str) -> Point:
    """Parses an address whose type the schema has validated. Raises ValueRefusedError if this PLC series has no such device."""
    if not (found := _ADDRESS.fullmatch(text)):
        raise ValueRefusedError(f"'{text}' is not a device")
    area, length = found["area"], int(found["length"] or 0)
    base, called = (8, "octal") if area in ("X", "Y") and series in OCTAL_SERIES else (16, "hexadecimal") if area in HEXADECIMAL else (10, "decimal")
    try:
        number = int(found["number"], base)
    except ValueError:
        raise ValueRefusedError(f"there is no {area}{found['number']}, because {area} is {called} on the series {series}") from None
    if area in BITS:
        return Point(area, number, Bit(), length)
    if found["bit"]:
        return Point(area, 2 * number, Bit(2, int(found["bit"], 16), ORDER))
    if (kind := (found["type"] or "INT").upper()) == "STRING":
        return Point(area, 2 * number, ShiftJisText(length, series == "KV"))
    return Point(area, 2 * number, Number(NUMBERS[kind], ORDER, Scale.parse(found["factor"], found["offset"])), length)
