"""Converts the rows of a vendor's register list to Modbus addresses. Performs no I/O.

The addresses have the syntax of the connector's setting `read`, such as `40003 FLOAT32` or `holding 2 FLOAT32`. A list with plain numbers
needs the setting `countsFrom` (0 or 1), and takes the Modbus table from a column or from the setting `table`.
"""

import re
from collections.abc import Sequence

from addresses import TABLES
from options import ModbusSettings, UnitSettings
from readymade.encoding import UnreadableFileError
from readymade.layouts import NUMBERS, Number
from readymade.tags import KEPWARE_TYPES, AddressOf, Row, scaling
from readymade.values import ValueRefusedError

FUNCTIONS = {1: "coil", 2: "discrete", 3: "holding", 4: "input"}
SYNONYMS = KEPWARE_TYPES | {
    "FLOAT": "FLOAT32",
    "F32": "FLOAT32",
    "DOUBLE": "FLOAT64",
    "F64": "FLOAT64",
    "SHORT": "INT16",
    "USHORT": "UINT16",
    "BIT": "BOOL",
}
SYNONYMS |= {f"{sign}{bits}": f"INT{bits}" for bits in (16, 32, 64) for sign in ("S", "I", "SINT")}
SYNONYMS |= {spelling.format(bits): f"UINT{bits}" for bits in (16, 32, 64) for spelling in ("U{}", "INT{}U")}
TEXTS = ("STRING", "STR", "ASCII")  # the length of these types is in a separate column
# An address such as 40001, whose first digit names the table.
_NUMBERED = re.compile(r"[0134]\d{4,5}")
_MARKED_HEX = re.compile(r"0x([0-9a-f]+)|([0-9a-f]+)h")


def dialect(keys: ModbusSettings | UnitSettings, rows: Sequence[Row]) -> AddressOf:
    """Returns the function that converts a row to an address. Raises UnreadableFileError if the list's numbering is ambiguous."""
    suffix, addresses = scaling(rows), [_raw_address(row).partition(".")[0] for row in rows]
    if unmarked := [one for one in addresses if re.fullmatch(r"(?=.*\d)(?=.*[a-f])[0-9a-f]{1,4}", one)]:
        raise UnreadableFileError(f"the address {unmarked[0].upper()} is hexadecimal, so the others may be too; call that column Address hex")
    if "countsFrom" not in keys and (plain := [one for one in addresses if _number(one) is not None and not _NUMBERED.fullmatch(one)]):
        raise UnreadableFileError(
            f"the address {plain[0]} does not say its table, and whether the list counts from 0 or 1; set 'table' and 'countsFrom'"
        )

    def address_of(row: Row) -> str:
        place, dot, bit = _raw_address(row).partition(".")
        if "address" in row and re.match(r"(?:[a-z]+ +)?\d\w* +[a-z*]", place):  # already in the syntax of `read`, with a type
            return row["address"] + suffix(row)
        if "countsFrom" in keys and (number := _number(place)) is not None:
            place = f"{_table(row.get('table') or keys.get('table', ''))} {number - keys['countsFrom']}"
        elif row.get("table") and _NUMBERED.fullmatch(place) and _table(row["table"]) != TABLES[place[0]]:
            raise ValueRefusedError(f"{place} is not in the table {_table(row['table'])}; set 'countsFrom' if it is a plain address")
        return " ".join(filter(None, (place + dot + bit, _type(row, bool(dot)), row.get("order", "").upper()))) + suffix(row)

    return address_of


def _raw_address(row: Row) -> str:
    if "address" not in row and "hex" in row:
        return row["hex"].lower() if _MARKED_HEX.fullmatch(row["hex"].lower()) else f"0x{row['hex'].lower()}"
    return row.get("address", row.get("offset", "")).lower()


def _number(place: str) -> int | None:
    if found := _MARKED_HEX.fullmatch(place):
        return int(found[1] or found[2], 16)
    return int(place) if place.isdecimal() else None


def _table(text: str) -> str:
    """Returns the table identified by its name or by the function code that reads it."""
    if word := next((table for table in FUNCTIONS.values() if table in text.lower()), ""):
        return word
    if code := re.fullmatch(r"(?:fc ?|0x)?0?([1-4])h?(?: *[/,].*)?", text.lower()):
        return FUNCTIONS[int(code[1])]
    raise ValueRefusedError(f"'{text}' is not a table, such as holding, or a function code from 1 to 4" if text else "it has no table; set 'table'")


def _type(row: Row, is_bit: bool) -> str:
    """Returns the row's type as `read` spells it, and checks it against the row's length, which counts registers of two bytes."""
    written = row.get("type", "").upper().replace(" ", "").removesuffix("_T")
    kind = SYNONYMS.get(written, written)
    length = row.get("length", "")
    if kind in TEXTS and length.isdecimal():
        return f"STRING[{2 * int(length)}]"
    if length.isdecimal() and not is_bit and (code := NUMBERS.get(kind or "UINT")) and int(length) != Number(code).size // 2:
        raise ValueRefusedError(f"it has a length of {length} registers, which does not fit the type {kind or 'UINT'}")
    return kind
