"""Parses a PLC device name, such as D100 or Y20, into a Point. Performs no I/O."""

import contextlib
import re
from dataclasses import dataclass

from readymade.layouts import SCALE_PATTERN, STRUCT_CODES, TYPE_PATTERN, Bit, Number, Point, Scale
from readymade.values import ValueRefusedError, fit_to_type

# Device types and their codes in a binary frame. In a Point, a bit device occupies one byte and a word device two.
BIT_DEVICES = {"X": 0x9C, "Y": 0x9D, "M": 0x90, "L": 0x92, "F": 0x93, "V": 0x94, "S": 0x98, "B": 0xA0, "SM": 0x91, "SB": 0xA1}
BIT_DEVICES |= {"TS": 0xC1, "TC": 0xC0, "STS": 0xC7, "STC": 0xC6, "CS": 0xC4, "CC": 0xC3}
WORD_DEVICES = {"D": 0xA8, "W": 0xB4, "R": 0xAF, "ZR": 0xB0, "Z": 0xCC, "SD": 0xA9, "SW": 0xB5, "TN": 0xC2, "STN": 0xC8, "CN": 0xC5}
HEXADECIMAL_DEVICES = ("X", "Y", "B", "W", "SB", "SW")
# The PLC series that number their X and Y devices in octal.
OCTAL_SERIES = ("iQ-F", "FX5")
BYTE_ORDER = "DCBA"  # the low byte and the low word first
_AREAS = "|".join(sorted(BIT_DEVICES | WORD_DEVICES, key=len, reverse=True))
_ADDRESS = re.compile(rf"(?P<area>{_AREAS})(?P<number>[0-9A-F]+)(?:\.(?P<bit>[0-9A-F]))?{TYPE_PATTERN}{SCALE_PATTERN}")


@dataclass(frozen=True)
class ShiftJisText:
    """A Shift_JIS string of up to `capacity` bytes, padded with zeros to whole words."""

    capacity: int
    high_byte_first: bool
    """Whether the first character is in a word's high byte. Keyence stores "AB" as 0x4142, and Mitsubishi as 0x4241."""

    @property
    def size(self) -> int:
        return self.capacity + self.capacity % 2

    def decode(self, data: bytes) -> object:
        try:
            return self._swap_if_needed(data)[: self.capacity].partition(b"\0")[0].decode("cp932")
        except UnicodeDecodeError:
            raise ValueRefusedError("its bytes are not text in Shift_JIS, or its length cuts a character") from None

    def encode(self, value: object) -> bytes:
        with contextlib.suppress(UnicodeEncodeError):
            data: bytes = fit_to_type(value, "s").encode("cp932")
            if len(data) <= self.capacity and self.decode(words := self._swap_if_needed(data.ljust(self.size, b"\0"))) == value:
                return words
        raise ValueRefusedError(f"the address holds at most {self.capacity} bytes of Shift_JIS")

    def _swap_if_needed(self, data: bytes) -> bytes:
        # `index ^ 1` is the other byte of the same word.
        return bytes(data[index ^ 1] for index in range(len(data))) if self.high_byte_first else data


def parse_point(text: str, series: str) -> Point:
    """Parses an address whose type the schema has validated. Raises ValueRefusedError if this PLC series has no such device."""
    if not (match := _ADDRESS.fullmatch(text)):
        raise ValueRefusedError(f"'{text}' is not a PLC device address")
    area, length = match["area"], int(match["length"] or 0)
    base, base_name = (
        (8, "octal") if area in ("X", "Y") and series in OCTAL_SERIES else (16, "hexadecimal") if area in HEXADECIMAL_DEVICES else (10, "decimal")
    )
    try:
        number = int(match["number"], base)
    except ValueError:
        raise ValueRefusedError(f"there is no {area}{match['number']}, because {area} is {base_name} on the series {series}") from None
    if area in BIT_DEVICES:
        return Point(area, number, Bit(), length)
    if match["bit"]:
        return Point(area, 2 * number, Bit(2, int(match["bit"], 16), BYTE_ORDER))
    if (type_name := (match["type"] or "INT").upper()) == "STRING":
        return Point(area, 2 * number, ShiftJisText(length, series == "KV"))
    return Point(area, 2 * number, Number(STRUCT_CODES[type_name], BYTE_ORDER, Scale.parse(match["factor"], match["offset"])), length)
