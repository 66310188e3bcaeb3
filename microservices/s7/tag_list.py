"""Converts the rows of a TIA Portal tag table or data block to S7 addresses. Performs no I/O."""

import re
from collections.abc import Sequence

import kepware
from readymade.encoding import UnreadableFileError
from readymade.layouts import STRUCT_CODES, Number
from readymade.tags import KEPWARE_TYPES, AddressOf, Row, scale_formatter

WIDTH_LETTERS = {2: "W", 4: "D"}
DEFAULT_CAPACITY = 254  # of a String that is declared without a length
_ARRAY = re.compile(r"ARRAY\[(-?\d+)\.\.(-?\d+)\]OF(\w+)")
_SIEMENS_ADDRESS = re.compile(r"(?:DB\d+\.DB|[IEQAMV])(?:X?\d+\.\d|[BWD]\d+)")
_BYTE_AND_BIT = re.compile(r"(?:P#)?(DB\d+\.DB|[IEQAMV])X?(\d+)\.0")


def address_parser(block: int | None, rows: Sequence[Row]) -> AddressOf:
    """Returns the function that converts a row to an address. Offsets refer to the data block `block`. Raises UnreadableFileError."""
    if block is None and any("address" not in row for row in rows):
        raise UnreadableFileError("it has offsets instead of addresses; set 'block' to the number of its data block")
    suffix = scale_formatter(rows)

    def address_of(row: Row) -> str:
        type_name = _convert_type(row.get("type", ""))
        if type_name == "STRUCT":  # its members follow
            return ""
        if not _SIEMENS_ADDRESS.fullmatch(given := row.get("address", "").upper().replace(" ", "")) and (
            address := kepware.translate(given, type_name)
        ):
            return address + suffix(row)
        if not type_name and "address" in row:  # may already be in the syntax of `read`, with a type
            return (given if _SIEMENS_ADDRESS.fullmatch(given.removeprefix("%")) else row["address"]) + suffix(row)
        byte, _, bit = row.get("offset", "").replace(",", ".").partition(".")  # a spreadsheet turns 4.0 into 4
        location = row.get("address", f"DB{block}.DBX{byte}.{bit or 0}").upper().replace(" ", "").removeprefix("%")
        # For a type other than BOOL, TIA Portal may give the address of the first bit, such as DB1.DBX4.0. Convert that to a byte, word or
        # double word address.
        if not type_name.startswith("BOOL") and (match := _BYTE_AND_BIT.fullmatch(location)):
            code = STRUCT_CODES.get(type_name.partition("[")[0])
            location = f"{match[1]}{WIDTH_LETTERS.get(Number(code).size, 'B') if code else 'B'}{match[2]}"
        return f"{location} {type_name}{suffix(row)}"

    return address_of


def _convert_type(text: str) -> str:
    # Remove Kepware's "Array" and "Default", because its address already gives the array size and the default type.
    type_name = text.upper().replace(" ", "").removesuffix("ARRAY").replace("DEFAULT", "")
    if array := _ARRAY.fullmatch(type_name):
        # Leave arrays of strings unconverted, because STRING[n] would mean a single string.
        return type_name if array[3].endswith("STRING") else f"{array[3]}[{int(array[2]) - int(array[1]) + 1}]"
    return f"{type_name}[{DEFAULT_CAPACITY}]" if type_name in ("STRING", "WSTRING") else KEPWARE_TYPES.get(type_name, type_name)
