"""Converts the global labels or device comments exported by GX Works to addresses. Performs no I/O."""

import re
import unicodedata
from collections.abc import Sequence

from addresses import parse_point
from readymade import tags

# Prefixes of the type names in GX Works, in upper case and without spaces.
TYPE_PREFIXES = {
    "BOOL": ("BIT", "ビット"),
    "INT": ("WORD[SIGNED", "ワード[符号付き", "TIMER", "RETENTIVETIMER", "COUNTER", "タイマ", "積算タイマ", "カウンタ"),
    "UINT": ("WORD[UNSIGNED", "ワード[符号なし"),
    "DINT": ("DOUBLEWORD[SIGNED", "ダブルワード[符号付き"),
    "UDINT": ("DOUBLEWORD[UNSIGNED", "ダブルワード[符号なし"),
    "REAL": ("FLOAT[SINGLE", "FLOAT(SINGLE", "単精度実数"),
    "LREAL": ("FLOAT[DOUBLE", "FLOAT(DOUBLE", "倍精度実数"),
}
_ARRAY = re.compile(r"(?P<before>.+)\((-?\d+)\.\.(-?\d+)\)|ARRAY\[(-?\d+)\.\.(-?\d+)\]OF(?P<after>.+)")


def address_parser(series: str, rows: Sequence[tags.Row]) -> tags.AddressOf:
    """Returns the function that converts a row to an address. Raises UnreadableFileError if the list can't be used."""
    suffix = tags.scale_formatter(rows)

    def address_of(row: tags.Row) -> str:
        device = row.get("address", "").upper()
        type_name = _convert_type(unicodedata.normalize("NFKC", row.get("type", "")).upper().replace(" ", ""))
        # GX Works uses the same name, such as T0, for the contact (TS0) and the current value (TN0) of a timer or counter. The type tells
        # them apart.
        device = re.sub(r"^(S?T|C)(?=\d)", r"\1S" if type_name.startswith("BOOL") else r"\1N", device)
        # Only validates the address: raises ValueRefusedError if this series has no such device.
        parse_point(device.partition(" ")[0], series)
        return f"{device} {type_name}".rstrip() + suffix(row)

    return address_of


def _convert_type(type_name: str) -> str:
    """Converts a GX Works type to AION's, such as `WORD[SIGNED](0..9)` to `INT[10]`."""
    if array := _ARRAY.fullmatch(type_name):
        return f"{_convert_type(array['before'] or array['after'])}[{int(array[3] or array[5]) - int(array[2] or array[4]) + 1}]"
    if text := re.fullmatch(r"(?:STRING|文字列)\((\d+)\)", type_name):
        return f"STRING[{text[1]}]"
    return next(
        (name for name, prefixes in TYPE_PREFIXES.items() if type_name.startswith(prefixes) and ".." not in type_name),
        tags.KEPWARE_TYPES.get(type_name, type_name),
    )
