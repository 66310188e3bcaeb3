"""Converts the global labels or device comments exported by GX Works to addresses. Performs no I/O."""

import re
import unicodedata
from collections.abc import Sequence

from addresses import point
from readymade import tags

# Prefixes of the type names in GX Works, in upper case and without spaces.
TYPES = {
    "BOOL": ("BIT", "ビット"),
    "INT": ("WORD[SIGNED", "ワード[符号付き", "TIMER", "RETENTIVETIMER", "COUNTER", "タイマ", "積算タイマ", "カウンタ"),
    "UINT": ("WORD[UNSIGNED", "ワード[符号なし"),
    "DINT": ("DOUBLEWORD[SIGNED", "ダブルワード[符号付き"),
    "UDINT": ("DOUBLEWORD[UNSIGNED", "ダブルワード[符号なし"),
    "REAL": ("FLOAT[SINGLE", "FLOAT(SINGLE", "単精度実数"),
    "LREAL": ("FLOAT[DOUBLE", "FLOAT(DOUBLE", "倍精度実数"),
}
_ARRAY = re.compile(r"(?P<before>.+)\((-?\d+)\.\.(-?\d+)\)|ARRAY\[(-?\d+)\.\.(-?\d+)\]OF(?P<after>.+)")


def dialect(series: str, rows: Sequence[tags.Row]) -> tags.AddressOf:
    """Returns the function that converts a row to an address. Raises UnreadableFileError if the list can't be used."""
    suffix = tags.scaling(rows)

    def address_of(row: tags.Row) -> str:
        device = row.get("address", "").upper()
        kind = _type(unicodedata.normalize("NFKC", row.get("type", "")).upper().replace(" ", ""))
        # GX Works uses the same name for the contact and the current value of a timer or counter.
        device = re.sub(r"^(S?T|C)(?=\d)", r"\1S" if kind.startswith("BOOL") else r"\1N", device)
        # Only validates the address: raises ValueRefusedError if this series has no such device.
        point(device.partition(" ")[0], series)
        return f"{device} {kind}".rstrip() + suffix(row)

    return address_of


def _type(kind: str) -> str:
    """Converts a GX Works type to AION's, such as `WORD[SIGNED](0..9)` to `INT[10]`."""
    if array := _ARRAY.fullmatch(kind):
        return f"{_type(array['before'] or array['after'])}[{int(array[3] or array[5]) - int(array[2] or array[4]) + 1}]"
    if text := re.fullmatch(r"(?:STRING|文字列)\((\d+)\)", kind):
        return f"STRING[{text[1]}]"
    return next((name for name, starts in TYPES.items() if kind.startswith(starts) and ".." not in kind), tags.KEPWARE_TYPES.get(kind, kind))
