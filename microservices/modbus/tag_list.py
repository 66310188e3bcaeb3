"""Converts the rows of a vendor's register list to Modbus addresses. Performs no I/O.

The addresses have the syntax of the connector's setting `read`, such as `40003 FLOAT32` or `holding 2 FLOAT32`. A list with plain numbers
needs the setting `countsFrom` (0 or 1), and takes the Modbus table from a column or from the setting `table`.
"""

import re
from collections.abc import Sequence

from addresses import TABLES_BY_DIGIT
from options import ModbusSettings, UnitSettings
from readymade.encoding import UnreadableFileError
from readymade.layouts import STRUCT_CODES, Number
from readymade.tags import KEPWARE_TYPES, AddressOf, Row, scale_formatter
from readymade.values import ValueRefusedError

TABLES_BY_FUNCTION = {1: "coil", 2: "discrete", 3: "holding", 4: "input"}
TYPE_SYNONYMS = KEPWARE_TYPES | {
    "FLOAT": "FLOAT32",
    "F32": "FLOAT32",
    "DOUBLE": "FLOAT64",
    "F64": "FLOAT64",
    "SHORT": "INT16",
    "USHORT": "UINT16",
    "BIT": "BOOL",
}
TYPE_SYNONYMS |= {f"{sign}{bits}": f"INT{bits}" for bits in (16, 32, 64) for sign in ("S", "I", "SINT")}
TYPE_SYNONYMS |= {spelling.format(bits): f"UINT{bits}" for bits in (16, 32, 64) for spelling in ("U{}", "INT{}U")}
STRING_TYPES = ("STRING", "STR", "ASCII")  # the length of these types is in a separate column
# An address such as 40001, whose first digit names the table.
_PREFIXED_ADDRESS = re.compile(r"[0134]\d{4,5}")
_MARKED_HEX = re.compile(r"0x([0-9a-f]+)|([0-9a-f]+)h")


def address_parser(settings: ModbusSettings | UnitSettings, rows: Sequence[Row]) -> AddressOf:
    """Returns the function that converts a row to an address. Raises UnreadableFileError if the list's numbering is ambiguous."""
    suffix, addresses = scale_formatter(rows), [_raw_address(row).partition(".")[0] for row in rows]
    if unmarked := [address for address in addresses if re.fullmatch(r"(?=.*\d)(?=.*[a-f])[0-9a-f]{1,4}", address)]:
        raise UnreadableFileError(f"the address {unmarked[0].upper()} is hexadecimal, so the others may be too; rename the column to 'Address hex'")
    if "countsFrom" not in settings and (
        plain := [address for address in addresses if _parse_number(address) is not None and not _PREFIXED_ADDRESS.fullmatch(address)]
    ):
        raise UnreadableFileError(
            f"the address {plain[0]} does not specify its table, or whether the list counts from 0 or 1; set 'table' and 'countsFrom'"
        )

    def address_of(row: Row) -> str:
        location, dot, bit = _raw_address(row).partition(".")
        if "address" in row and re.match(r"(?:[a-z]+ +)?\d\w* +[a-z*]", location):  # already in the syntax of `read`, with a type
            return row["address"] + suffix(row)
        if "countsFrom" in settings and (number := _parse_number(location)) is not None:
            location = f"{_parse_table(row.get('table') or settings.get('table', ''))} {number - settings['countsFrom']}"
        elif row.get("table") and _PREFIXED_ADDRESS.fullmatch(location) and _parse_table(row["table"]) != TABLES_BY_DIGIT[location[0]]:
            raise ValueRefusedError(f"{location} is not in the table {_parse_table(row['table'])}; set 'countsFrom' if it is a plain address")
        return " ".join(filter(None, (location + dot + bit, _type_of(row, bool(dot)), row.get("order", "").upper()))) + suffix(row)

    return address_of


def _raw_address(row: Row) -> str:
    if "address" not in row and "hex" in row:
        return row["hex"].lower() if _MARKED_HEX.fullmatch(row["hex"].lower()) else f"0x{row['hex'].lower()}"
    return row.get("address", row.get("offset", "")).lower()


def _parse_number(location: str) -> int | None:
    if match := _MARKED_HEX.fullmatch(location):
        return int(match[1] or match[2], 16)
    return int(location) if location.isdecimal() else None


def _parse_table(text: str) -> str:
    """Returns the table identified by its name or by the function code that reads it."""
    if word := next((table for table in TABLES_BY_FUNCTION.values() if table in text.lower()), ""):
        return word
    if code := re.fullmatch(r"(?:fc ?|0x)?0?([1-4])h?(?: *[/,].*)?", text.lower()):
        return TABLES_BY_FUNCTION[int(code[1])]
    raise ValueRefusedError(f"'{text}' is not a table, such as holding, or a function code from 1 to 4" if text else "no table given; set 'table'")


def _type_of(row: Row, is_bit: bool) -> str:
    """Returns the row's type as `read` spells it, and checks it against the row's length, which counts registers of two bytes."""
    listed_type = row.get("type", "").upper().replace(" ", "").removesuffix("_T")
    type_name = TYPE_SYNONYMS.get(listed_type, listed_type)
    length = row.get("length", "")
    if type_name in STRING_TYPES and length.isdecimal():
        return f"STRING[{2 * int(length)}]"
    if length.isdecimal() and not is_bit and (code := STRUCT_CODES.get(type_name or "UINT")) and int(length) != Number(code).size // 2:
        raise ValueRefusedError(f"the tag has a length of {length} registers, which does not fit the type {type_name or 'UINT'}")
    return type_name
