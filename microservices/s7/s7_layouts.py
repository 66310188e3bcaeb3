"""Encodes and decodes the bit arrays, strings and timestamps of a Siemens S7 PLC. Performs no I/O."""

import re
import struct
from dataclasses import dataclass
from datetime import datetime

from readymade.values import ValueRefusedError, fit_to_type, format_for_message

_LOCAL_TIME = re.compile(r"(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?", re.ASCII)


@dataclass(frozen=True)
class BitArray:
    """An array of BOOL, which fills each byte from its lowest bit."""

    first_bit: int
    length: int

    @property
    def size(self) -> int:
        return (self.first_bit + self.length + 7) // 8

    def decode(self, data: bytes) -> object:
        return [bool(data[bit // 8] >> bit % 8 & 1) for bit in range(self.first_bit, self.first_bit + self.length)]

    def encode(self, value: object) -> bytes:
        raise ValueRefusedError("an array can only be read")


@dataclass(frozen=True)
class CountedText:
    """A STRING or WSTRING: capacity, length and characters.

    A written text must fit both the capacity in the address and the capacity in the PLC, unless the PLC's is still 0.
    """

    capacity: int
    width: int
    """The size in bytes of a character, and of the capacity and length fields."""

    @property
    def size(self) -> int:
        return (2 + self.capacity) * self.width

    def decode(self, data: bytes) -> object:
        capacity, length = self._header(data)
        if length > self.capacity:
            raise ValueRefusedError(f"the text has {length} characters, more than its address says; write {self._name}[{capacity}]")
        try:
            return data[2 * self.width : (2 + length) * self.width].decode(self._encoding)
        except UnicodeDecodeError:
            raise ValueRefusedError("the text is not UTF-16") from None

    def encode(self, value: object) -> bytes:
        """Encodes a string, without padding after the last character."""
        try:
            characters = fit_to_type(value, "s").encode(self._encoding)
        except UnicodeEncodeError:
            characters = None
        if characters is None or len(characters) > self.capacity * self.width:
            raise ValueRefusedError(f"the address holds at most {self.capacity} characters of {'Latin-1' if self.width == 1 else 'UTF-16'}")
        return self.capacity.to_bytes(self.width) + (len(characters) // self.width).to_bytes(self.width) + characters

    def bytes_to_preserve(self, header: bytes, encoded: bytes) -> int:
        """Returns how many leading bytes a write must preserve, given the PLC's current header.

        Raises ValueRefusedError if the text is too long.
        """
        capacity, length = self._header(header)[0], len(encoded) // self.width - 2
        if capacity and length > capacity:
            raise ValueRefusedError(
                f"the PLC has a {self._name}[{capacity}] there, not a {self._name}[{self.capacity}], and the text has {length} characters"
            )
        # Outside a data block, a string's capacity is 0 until it is first written.
        return self.width if capacity else 0

    @property
    def _name(self) -> str:
        return "STRING" if self.width == 1 else "WSTRING"

    @property
    def _encoding(self) -> str:
        return "latin-1" if self.width == 1 else "utf-16-be"

    def _header(self, data: bytes) -> tuple[int, int]:
        capacity, length = int.from_bytes(data[: self.width]), int.from_bytes(data[self.width : 2 * self.width])
        if length > capacity:
            raise ValueRefusedError(f"no {self._name} begins at this address")
        return capacity, length


class Dtl:
    """DTL: year, month, day, weekday, hour, minute, second and nanoseconds."""

    size = 12

    def decode(self, data: bytes) -> object:
        year, month, day, _, hour, minute, second, nanos = struct.unpack(">H6BI", data)
        return _format_timestamp("DTL", [year, month, day, hour, minute, second], nanos)

    def encode(self, value: object) -> bytes:
        timestamp, nanos = _parse_timestamp(value, range(1970, 2262))
        return struct.pack(
            ">H6BI", timestamp.year, timestamp.month, timestamp.day, _weekday(timestamp), timestamp.hour, timestamp.minute, timestamp.second, nanos
        )


class DateAndTime:
    """DATE_AND_TIME: sixteen BCD digits for the date (1990 to 2089), the time with milliseconds, and the weekday."""

    size = 8

    def decode(self, data: bytes) -> object:
        digits = data.hex()
        if not digits.isdecimal():
            raise ValueRefusedError("its bytes are not a valid DATE_AND_TIME")
        year, *rest = (int(digits[offset : offset + 2]) for offset in range(0, 12, 2))
        return _format_timestamp("DATE_AND_TIME", [year + (1900 if year >= 90 else 2000), *rest], int(digits[12:15]) * 10**6)

    def encode(self, value: object) -> bytes:
        timestamp, nanos = _parse_timestamp(value, range(1990, 2090))
        if nanos % 10**6:
            raise ValueRefusedError(f"{format_for_message(value)} is more precise than DATE_AND_TIME, which stores milliseconds")
        return bytes.fromhex(f"{timestamp:%y%m%d%H%M%S}{nanos // 10**6:03}{_weekday(timestamp)}")


def _format_timestamp(type_name: str, fields: list[int], nanos: int) -> str:
    """Formats a timestamp as ISO 8601 without an offset, because the PLC does not report its time zone."""
    year, month, day, hour, minute, second = fields
    try:
        if nanos < 10**9:
            fraction = f"{nanos:09}".removesuffix("000").removesuffix("000")
            return f"{datetime(year, month, day, hour, minute, second).isoformat()}.{fraction}"
    except ValueError:
        pass
    raise ValueRefusedError(f"its bytes are not a valid {type_name}")


def _parse_timestamp(value: object, years: range) -> tuple[datetime, int]:
    """Parses a local timestamp into whole seconds and nanoseconds."""
    match = _LOCAL_TIME.fullmatch(fit_to_type(value, "s"))
    try:
        if match and (timestamp := datetime.fromisoformat(f"{match[1]}T{match[2]}")).year in years:
            return timestamp, int((match[3] or "").ljust(9, "0"))
    except ValueError:
        pass
    raise ValueRefusedError(
        f"{format_for_message(value)} is not a time from {years[0]} to {years[-1]} in the form 2026-03-02T08:15:00.250, without Z or an offset"
    )


def _weekday(timestamp: datetime) -> int:
    return timestamp.isoweekday() % 7 + 1  # Sunday is 1
