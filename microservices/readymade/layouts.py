"""Converts between values and the bytes of a machine's memory, as in a Modbus device or an S7. Performs no I/O."""

import struct
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple, Protocol

from readymade.values import ValueRefusedError, compose, finite_float, fit_to_type, require_number, value_or_unreadable, whole_steps

# The `struct` format character for each type name: first those of IEC 61131-3, then those used in Modbus manuals.
STRUCT_CODES = {"SINT": "b", "INT": "h", "DINT": "i", "LINT": "q", "USINT": "B", "UINT": "H", "UDINT": "I", "ULINT": "Q"}
STRUCT_CODES |= {"BYTE": "B", "WORD": "H", "DWORD": "I", "LWORD": "Q", "REAL": "f", "LREAL": "d", "TIME": "i"}
STRUCT_CODES |= {"INT16": "h", "INT32": "i", "INT64": "q", "UINT16": "H", "UINT32": "I", "UINT64": "Q", "FLOAT32": "f", "FLOAT64": "d"}
BYTE_ORDERS = ("ABCD", "CDAB", "BADC", "DCBA")
"""The byte orders in which a machine may store a number. A is the most significant byte."""
TYPE_PATTERN = rf"(?: +(?!{'|'.join(BYTE_ORDERS)})(?P<type>\w+)(?:\[(?P<length>\d+)\])?)?"
SCALE_PATTERN = r"(?: *\* *(?P<factor>-?[\d.]+))?(?: *(?P<offset>[+-] *[\d.]+))?"
"""TYPE_PATTERN and SCALE_PATTERN match the suffix of an address, such as ` INT[4] * 0.1 + 5`."""


class Layout(Protocol):
    """The binary layout of one value."""

    @property
    def size(self) -> int:
        """The size in bytes."""

    def decode(self, data: bytes) -> object:
        """Decodes a value. Raises ValueRefusedError if the bytes are invalid for this type."""

    def encode(self, value: object) -> bytes:
        """Encodes a value. Raises ValueRefusedError if it does not fit this type."""


@dataclass(frozen=True)
class Point:
    """The location and type of a value in a machine's memory."""

    area: str
    start: int
    """The offset in bytes."""
    layout: Layout
    length: int = 0
    """The number of array elements, or 0 for a single value."""

    @cached_property
    def end(self) -> int:
        """The offset of the first byte after the value."""
        return self.start + self.layout.size * (self.length or 1)

    def decode(self, data: bytes) -> object:
        """Decodes the point's bytes. The result may be Unreadable or Doubtful."""
        if not self.length:
            return value_or_unreadable(self.layout.decode, data)
        size = self.layout.size
        return compose([value_or_unreadable(self.layout.decode, data[offset : offset + size]) for offset in range(0, len(data), size)])


class Scale(NamedTuple):
    """Scales a stored number by `factor` and adds `offset`. Uses Decimal, so that 213 * 0.1 is exactly 21.3."""

    factor: Decimal
    offset: Decimal

    @staticmethod
    def parse(factor: str | None, offset: str | None) -> "Scale | None":
        """Creates a Scale from the groups that SCALE_PATTERN matched, or returns None if both are absent."""
        return Scale(Decimal(factor or 1), Decimal((offset or "0").replace(" ", ""))) if factor or offset else None


@dataclass(frozen=True)
class Number:
    """An integer or floating-point number."""

    code: str
    """A `struct` format character from STRUCT_CODES."""
    order: str = "ABCD"
    scale: Scale | None = None

    @cached_property
    def size(self) -> int:
        return struct.calcsize(f">{self.code}")

    def decode(self, data: bytes) -> object:
        value = struct.unpack(f">{self.code}", reordered(data, self.order))[0]
        if isinstance(value, float):
            value = finite_float(value, self.code == "f")
        if not self.scale:
            return value
        scaled = Decimal(str(value)) * self.scale.factor + self.scale.offset
        # Keep a 64-bit counter as an integer if a float would lose digits.
        return int(scaled) if self.code in "qQ" and scaled == int(scaled) != float(scaled) else finite_float(float(scaled), False)

    def encode(self, value: object) -> bytes:
        if not self.scale:
            return self._packed(value)
        factor, offset = self.scale
        number = require_number(value)
        try:
            if self.code not in "fd":
                return self._packed(whole_steps(number, factor, offset))
            unscaled = (Decimal(str(number)) - offset) / factor
            return self._packed(int(unscaled) if unscaled == int(unscaled) else float(unscaled))
        except ValueRefusedError as refusal:
            raise ValueRefusedError(f"{'without its offset and ' if offset else ''}divided by {factor}, {refusal}") from None

    def _packed(self, value: object) -> bytes:
        return reordered(struct.pack(f">{self.code}", fit_to_type(value, self.code)), self.order)


@dataclass(frozen=True)
class Bit:
    """One bit of a byte or register. Position 0 is the least significant. For writing, it is encoded as one byte, 0 or 1."""

    size: int = 1
    position: int = 0
    order: str = "ABCD"

    def decode(self, data: bytes) -> object:
        return bool(int.from_bytes(reordered(data, self.order)) >> self.position & 1)

    def encode(self, value: object) -> bytes:
        return bytes([fit_to_type(value, "?")])


@dataclass(frozen=True)
class PaddedText:
    """A Latin-1 string padded with zeros."""

    capacity: int
    size: int
    """The size in bytes. It exceeds `capacity` if the last register is only half used."""
    order: str = "ABCD"

    def decode(self, data: bytes) -> object:
        return self._swapped(data)[: self.capacity].partition(b"\0")[0].decode("latin-1")

    def encode(self, value: object) -> bytes:
        text = fit_to_type(value, "s")
        if len(text) > self.capacity or not all("\0" < character <= "\xff" for character in text):
            raise ValueRefusedError(f"the address holds at most {self.capacity} Latin-1 characters")
        return self._swapped(text.encode("latin-1").ljust(self.size, b"\0"))

    def _swapped(self, data: bytes) -> bytes:
        return reordered(data, "BADC" if self.order in ("BADC", "DCBA") else "ABCD")


def reordered(data: bytes, order: str) -> bytes:
    """Converts between the machine's byte order and ABCD, in either direction."""
    if order == "ABCD":
        return data
    step = -1 if order in ("BADC", "DCBA") else 1
    words = [data[offset : offset + 2][::step] for offset in range(0, len(data), 2)]
    return b"".join(reversed(words) if order in ("CDAB", "DCBA") else words)
