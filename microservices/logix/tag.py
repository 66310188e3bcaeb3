"""Reads and writes one tag using the controller's type for it. Rejects values that pylogix would truncate, round or misread."""

import re
import struct
from typing import Any

from client import Client
from pylogix.utils import parse_tag_name
from readymade.layouts import SCALE, Number, Scale
from readymade.values import ValueRefusedError, attempted, composed, finite, fitted

# CIP data type codes.
BOOL_ARRAY, LONG_STRING, SHORT_STRING = 0xD3, 0xD0, 0xDA
MAX_TEXT = 82
MAX_ELEMENTS = 9_999
MISSING = "it has no such tag or element (a tag of a program is Program:NAME.TAG, and its External Access must not be None)"
REASONS = {"Path segment error": MISSING, "Path destination unknown": MISSING, "Privilege violation": "its External Access is not Read/Write"}
# A tag such as Motor.Speed, a range such as Flags[0..31], or a bit such as Word.3. A scale factor and an offset may follow.
_ADDRESS = re.compile(rf"(?P<path>[^ *]+?)(?:\[(?P<first>\d+)\.\.(?P<last>\d+)\]|(?P<bit>\.\d+))?{SCALE}")


def answered(response: Any) -> Any:
    """Returns the value of a pylogix response. Raises ValueRefusedError for an error status."""
    if response.Status != "Success":
        raise ValueRefusedError(REASONS.get(response.Status, f"it answers '{response.Status}'"))
    return response.Value


class Tag:
    """A tag that is bound to one connection. All methods may raise ValueRefusedError or OSError."""

    def __init__(self, client: Client, address: str) -> None:
        """Queries the tag's type from the controller. The schema has already validated the address."""
        found = _ADDRESS.fullmatch(address)
        assert found, address
        self._client = client
        self._length = int(found["last"]) - int(found["first"]) + 1 if found["first"] else None
        if self._length is not None and not 0 < self._length <= MAX_ELEMENTS:
            raise ValueRefusedError(f"a range needs 1 to {MAX_ELEMENTS} elements")
        base = found["path"] + (f"[{found['first']}]" if self._length else "")
        self.name = base + (found["bit"] or "")
        sample = self._fetch(base, 1)
        self._type = client.KnownTags[parse_tag_name(base)[1]][0]
        size, type_name, form = client.CIPTypes[self._type]
        self._custom_string = isinstance(sample, bytes)  # a user-defined string type, such as STRING_20
        if self._custom_string and any(client.Read(f"{base}.{member}").Status != "Success" for member in ("LEN", "DATA[0]")):
            raise ValueRefusedError("it is a structure; name its members, such as Motor.Speed")
        if self._type == BOOL_ARRAY and not self.name.endswith("]"):
            raise ValueRefusedError("it is an array of BOOL; name its elements, such as Flags[3] or Flags[0..31]")
        # The `struct` format character: "s" for text, "?" for a boolean, "f" or "d" for a float, and otherwise an integer.
        self._code = "s" if isinstance(sample, str | bytes) else "?" if isinstance(sample, bool) else form[1]
        if found["bit"]:
            if self._code in "s?fd" or int(found["bit"][1:]) >= 8 * size:
                raise ValueRefusedError(f"its type {type_name} has no such bit")
            self._code = "?"
        scale = Scale.parse(found["factor"], found["offset"])
        if scale and self._code in "s?":
            raise ValueRefusedError("it is not a number, so it takes no factor")
        self._scaled = Number(self._code, scale=scale) if scale else None
        self.shares_request = not self._length and not self._custom_string and self._type not in (LONG_STRING, SHORT_STRING)
        """Whether pylogix reads this tag correctly in a multi-tag request."""

    def read(self) -> object:
        """Reads the tag in a separate request."""
        found = self._fetch(self.name, self._length or 1)
        if not self._length:
            return self.decode(found)
        if isinstance(found, bytes):
            size = len(found) // self._length
            found = [found[at : at + size] for at in range(0, len(found), size)]
        elements = found if isinstance(found, list) else [found]
        if len(elements) != self._length:
            raise ValueRefusedError(f"it gives {len(elements)} of {self._length} elements")
        return composed([attempted(self.decode, one) for one in elements])

    def decode(self, raw: Any) -> object:
        """Converts one raw element to its value in a kanban."""
        # pylogix returns a user-defined string as raw bytes: four for its length, and then the text.
        if isinstance(raw, bytes):
            if not self._custom_string or (length := int.from_bytes(raw[:4], "little")) > len(raw) - 4:
                raise ValueRefusedError("it is a structure, or a text whose LEN exceeds its size")
            return raw[4 : 4 + length].decode("latin-1")
        if self._scaled:
            return self._scaled.decode(struct.pack(f">{self._code}", raw))
        return finite(raw, self._code == "f") if isinstance(raw, float) else raw

    def encode(self, value: object) -> object:
        """Validates a value and converts it to the argument for `write`."""
        if self._custom_string or self._type == LONG_STRING:
            raise ValueRefusedError("of all types of texts, AION writes only STRING")
        if self._scaled:
            return struct.unpack(f">{self._code}", self._scaled.encode(value))[0]
        exact = fitted(value, self._code)
        if self._code == "s" and (len(exact) > MAX_TEXT or max(exact, default="") > "\xff"):
            raise ValueRefusedError(f"it takes at most {MAX_TEXT} characters of Latin-1")
        return exact

    def write(self, encoded: object) -> None:
        """Writes the tag in a single request. For a bit, the controller modifies the word itself."""
        answered(self._client.Write(self.name, encoded))

    def _fetch(self, name: str, count: int) -> Any:
        try:
            return answered(self._client.Read(name, count))
        except KeyError:
            raise ValueRefusedError("AION can't read its type") from None
        except (struct.error, TypeError):  # pylogix tries to parse an error response as data
            raise ValueRefusedError(MISSING) from None
