"""Reads and writes one tag using the controller's type for it. Rejects values that pylogix would truncate, round or misread."""

import re
import struct
from typing import Any

from client import Client
from pylogix.utils import parse_tag_name
from readymade.layouts import SCALE_PATTERN, Number, Scale
from readymade.values import ValueRefusedError, compose, finite_float, fit_to_type, value_or_unreadable

# CIP data type codes.
BOOL_ARRAY, LONG_STRING, SHORT_STRING = 0xD3, 0xD0, 0xDA
MAX_STRING_CHARS = 82
MAX_ELEMENTS = 9_999
MISSING_TAG_REASON = "it has no such tag or element (a tag of a program is Program:NAME.TAG, and its External Access must not be None)"
REASONS = {
    "Path segment error": MISSING_TAG_REASON,
    "Path destination unknown": MISSING_TAG_REASON,
    "Privilege violation": "its External Access is not Read/Write",
}
# A tag such as Motor.Speed, a range such as Flags[0..31], or a bit such as Word.3. A scale factor and an offset may follow.
_ADDRESS = re.compile(rf"(?P<path>[^ *]+?)(?:\[(?P<first>\d+)\.\.(?P<last>\d+)\]|(?P<bit>\.\d+))?{SCALE_PATTERN}")


def value_of(response: Any) -> Any:
    """Returns the value of a pylogix response. Raises ValueRefusedError for an error status."""
    if response.Status != "Success":
        raise ValueRefusedError(REASONS.get(response.Status, f"it answers '{response.Status}'"))
    return response.Value


class Tag:
    """A tag that is bound to one connection. All methods may raise ValueRefusedError or OSError."""

    def __init__(self, client: Client, address: str) -> None:
        """Queries the tag's type from the controller. The schema has already validated the address."""
        match = _ADDRESS.fullmatch(address)
        assert match, address
        self._client = client
        self._length = int(match["last"]) - int(match["first"]) + 1 if match["first"] else None
        if self._length is not None and not 0 < self._length <= MAX_ELEMENTS:
            raise ValueRefusedError(f"a range needs 1 to {MAX_ELEMENTS} elements")
        base = match["path"] + (f"[{match['first']}]" if self._length else "")
        self.name = base + (match["bit"] or "")
        sample = self._fetch(base, 1)
        self._type = client.KnownTags[parse_tag_name(base)[1]][0]
        size, type_name, struct_format = client.CIPTypes[self._type]
        self._is_custom_string = isinstance(sample, bytes)  # a user-defined string type, such as STRING_20
        if self._is_custom_string and any(client.Read(f"{base}.{member}").Status != "Success" for member in ("LEN", "DATA[0]")):
            raise ValueRefusedError("it is a structure; name its members, such as Motor.Speed")
        if self._type == BOOL_ARRAY and not self.name.endswith("]"):
            raise ValueRefusedError("it is an array of BOOL; name its elements, such as Flags[3] or Flags[0..31]")
        # The `struct` format character: "s" for text, "?" for a boolean, "f" or "d" for a float, and otherwise an integer.
        self._code = "s" if isinstance(sample, str | bytes) else "?" if isinstance(sample, bool) else struct_format[1]
        if match["bit"]:
            if self._code in "s?fd" or int(match["bit"][1:]) >= 8 * size:
                raise ValueRefusedError(f"its type {type_name} has no such bit")
            self._code = "?"
        scale = Scale.parse(match["factor"], match["offset"])
        if scale and self._code in "s?":
            raise ValueRefusedError("it is not a number, so it can't have a factor")
        self._scaled_layout = Number(self._code, scale=scale) if scale else None
        self.can_batch = not self._length and not self._is_custom_string and self._type not in (LONG_STRING, SHORT_STRING)
        """Whether pylogix reads this tag correctly in a multi-tag request."""

    def read(self) -> object:
        """Reads the tag in a separate request."""
        raw = self._fetch(self.name, self._length or 1)
        if not self._length:
            return self.decode(raw)
        if isinstance(raw, bytes):
            size = len(raw) // self._length
            raw = [raw[offset : offset + size] for offset in range(0, len(raw), size)]
        elements = raw if isinstance(raw, list) else [raw]
        if len(elements) != self._length:
            raise ValueRefusedError(f"it gives {len(elements)} of {self._length} elements")
        return compose([value_or_unreadable(self.decode, element) for element in elements])

    def decode(self, raw: Any) -> object:
        """Converts one raw element to its value in a kanban."""
        # pylogix returns a user-defined string as raw bytes: four for its length, and then the text.
        if isinstance(raw, bytes):
            if not self._is_custom_string or (length := int.from_bytes(raw[:4], "little")) > len(raw) - 4:
                raise ValueRefusedError("it is a structure, or a text whose LEN exceeds its size")
            return raw[4 : 4 + length].decode("latin-1")
        if self._scaled_layout:
            return self._scaled_layout.decode(struct.pack(f">{self._code}", raw))
        return finite_float(raw, self._code == "f") if isinstance(raw, float) else raw

    def encode(self, value: object) -> object:
        """Validates a value and converts it to the argument for `write`."""
        if self._is_custom_string or self._type == LONG_STRING:
            raise ValueRefusedError("STRING is the only string type that AION can write")
        if self._scaled_layout:
            return struct.unpack(f">{self._code}", self._scaled_layout.encode(value))[0]
        converted = fit_to_type(value, self._code)
        if self._code == "s" and (len(converted) > MAX_STRING_CHARS or max(converted, default="") > "\xff"):
            raise ValueRefusedError(f"the tag holds at most {MAX_STRING_CHARS} Latin-1 characters")
        return converted

    def write(self, encoded: object) -> None:
        """Writes the tag in a single request. For a bit, the controller modifies the word itself."""
        value_of(self._client.Write(self.name, encoded))

    def _fetch(self, name: str, count: int) -> Any:
        try:
            return value_of(self._client.Read(name, count))
        except KeyError:
            raise ValueRefusedError("AION can't read its type") from None
        except (struct.error, TypeError):  # pylogix tries to parse an error response as data
            raise ValueRefusedError(MISSING_TAG_REASON) from None
