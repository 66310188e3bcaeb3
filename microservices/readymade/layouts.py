"""How the bytes of a Modbus device or an S7 stand for values. No I/O."""

import struct
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple, Protocol

from readymade.values import ValueRefused, attempted, composed, finite, fitted, number

# The names of IEC 61131-3, then those of Modbus manuals, with their format characters of `struct`.
NUMBERS = {"SINT": "b", "INT": "h", "DINT": "i", "LINT": "q", "USINT": "B", "UINT": "H", "UDINT": "I", "ULINT": "Q"}
NUMBERS |= {"BYTE": "B", "WORD": "H", "DWORD": "I", "LWORD": "Q", "REAL": "f", "LREAL": "d", "TIME": "i"}
NUMBERS |= {"INT16": "h", "INT32": "i", "INT64": "q", "UINT16": "H", "UINT32": "I", "UINT64": "Q", "FLOAT32": "f", "FLOAT64": "d"}
ORDERS = ("ABCD", "CDAB", "BADC", "DCBA")
"""How a machine stores the bytes of a number, where A is the most significant."""
TYPE = rf"(?: +(?!{'|'.join(ORDERS)})(?P<type>\w+)(?:\[(?P<length>\d+)\])?)?"
SCALE = r"(?: *\* *(?P<factor>-?[\d.]+))?(?: *(?P<offset>[+-] *[\d.]+))?"
"""With TYPE, the part of an address that both protocols share."""


class Layout(Protocol):
    """The type of one value."""

    @property
    def size(self) -> int:
        """In bytes."""

    def decode(self, data: bytes) -> object:
        """Raises ValueRefused for bytes that are no such value."""

    def encode(self, value: object) -> bytes:
        """Raises ValueRefused for a value that does not fit."""


@dataclass(frozen=True)
class Point:
    """Where a value is."""

    area: str
    start: int
    """In bytes."""
    layout: Layout
    length: int = 0
    """Elements of an array, or 0 for a single value."""

    @cached_property
    def end(self) -> int:
        """The first byte after it."""
        return self.start + self.layout.size * (self.length or 1)

    def decode(self, data: bytes) -> object:
        """The value of its bytes, which may be Unreadable or Doubtful."""
        if not self.length:
            return attempted(self.layout.decode, data)
        size = self.layout.size
        return composed([attempted(self.layout.decode, data[at : at + size]) for at in range(0, len(data), size)])


class Scale(NamedTuple):
    """The value is the stored number times `factor`, plus `offset`. Decimal, so that 213 * 0.1 is 21.3."""

    factor: Decimal
    offset: Decimal

    @staticmethod
    def parse(factor: str | None, offset: str | None) -> "Scale | None":
        """Of the groups of SCALE."""
        return Scale(Decimal(factor or 1), Decimal((offset or "0").replace(" ", ""))) if factor or offset else None


@dataclass(frozen=True)
class Number:
    """A whole or floating-point number."""

    code: str
    """A value of NUMBERS."""
    order: str = "ABCD"
    scale: Scale | None = None

    @cached_property
    def size(self) -> int:
        return struct.calcsize(f">{self.code}")

    def decode(self, data: bytes) -> object:
        value = struct.unpack(f">{self.code}", reordered(data, self.order))[0]
        if isinstance(value, float):
            value = finite(value, self.code == "f")
        if not self.scale:
            return value
        scaled = Decimal(str(value)) * self.scale.factor + self.scale.offset
        # A counter of 64 bits has more digits than a float.
        return int(scaled) if self.code in "qQ" and scaled == int(scaled) != float(scaled) else finite(float(scaled), False)

    def encode(self, value: object) -> bytes:
        if not self.scale:
            return self._packed(value)
        factor, offset = self.scale
        stored = (Decimal(str(number(value))) - offset) / factor
        try:
            return self._packed(int(stored) if stored == int(stored) else float(stored))
        except ValueRefused as refusal:
            raise ValueRefused(f"{'without its offset and ' if offset else ''}divided by {factor}, {refusal}") from None

    def _packed(self, value: object) -> bytes:
        return reordered(struct.pack(f">{self.code}", fitted(value, self.code)), self.order)


@dataclass(frozen=True)
class Bit:
    """One bit of a byte or a register, where 0 is the lowest. It is encoded as one byte with 0 or 1."""

    size: int = 1
    position: int = 0
    order: str = "ABCD"

    def decode(self, data: bytes) -> object:
        return bool(int.from_bytes(reordered(data, self.order)) >> self.position & 1)

    def encode(self, value: object) -> bytes:
        return bytes([fitted(value, "?")])


@dataclass(frozen=True)
class PaddedText:
    """Characters of Latin-1, filled up with zeros."""

    capacity: int
    size: int
    """More than `capacity` if the last register is half used."""
    order: str = "ABCD"

    def decode(self, data: bytes) -> object:
        return self._swapped(data)[: self.capacity].partition(b"\0")[0].decode("latin-1")

    def encode(self, value: object) -> bytes:
        text = fitted(value, "s")
        if len(text) > self.capacity or not all("\0" < character <= "\xff" for character in text):
            raise ValueRefused(f"it takes at most {self.capacity} characters of Latin-1")
        return self._swapped(text.encode("latin-1").ljust(self.size, b"\0"))

    def _swapped(self, data: bytes) -> bytes:
        return reordered(data, "BADC" if self.order in ("BADC", "DCBA") else "ABCD")


def reordered(data: bytes, order: str) -> bytes:
    """From the machine's order to ABCD, and back."""
    if order == "ABCD":
        return data
    step = -1 if order in ("BADC", "DCBA") else 1
    words = [data[at : at + 2][::step] for at in range(0, len(data), 2)]
    return b"".join(reversed(words) if order in ("CDAB", "DCBA") else words)
