"""Converts the rows of a TIA Portal tag table or data block to S7 addresses. Performs no I/O."""

import re
from collections.abc import Sequence

import kepware
from readymade.encoding import UnreadableFileError
from readymade.layouts import NUMBERS, Number
from readymade.tags import KEPWARE_TYPES, AddressOf, Row, scaling

WIDTHS = {2: "W", 4: "D"}
DEFAULT_CAPACITY = 254  # of a String that is declared without a length
_ARRAY = re.compile(r"ARRAY\[(-?\d+)\.\.(-?\d+)\]OF(\w+)")
_SIEMENS = re.compile(r"(?:DB\d+\.DB|[IEQAMV])(?:X?\d+\.\d|[BWD]\d+)")
_BYTE_AND_BIT = re.compile(r"(?:P#)?(DB\d+\.DB|[IEQAMV])X?(\d+)\.0")


def dialect(block: int | None, rows: Sequence[Row]) -> AddressOf:
    """Returns the function that converts a row to an address. Offsets refer to the data block `block`. Raises UnreadableFileError."""
    if block is None and any("address" not in row for row in rows):
        raise UnreadableFileError("it has offsets instead of addresses; set 'block' to the number of its data block")
    suffix = scaling(rows)

    def address_of(row: Row) -> str:
        kind = _type(row.get("type", ""))
        if kind == "STRUCT":  # its members follow
            return ""
        if not _SIEMENS.fullmatch(given := row.get("address", "").upper().replace(" ", "")) and (address := kepware.translated(given, kind)):
            return address + suffix(row)
        if not kind and "address" in row:  # may already be in the syntax of `read`, with a type
            return row["address"] + suffix(row)
        byte, _, bit = row.get("offset", "").replace(",", ".").partition(".")  # a spreadsheet turns 4.0 into 4
        place = row.get("address", f"DB{block}.DBX{byte}.{bit or 0}").upper().replace(" ", "").removeprefix("%")
        # TIA Portal addresses a type that has no width letter by its first bit.
        if not kind.startswith("BOOL") and (found := _BYTE_AND_BIT.fullmatch(place)):
            code = NUMBERS.get(kind.partition("[")[0])
            place = f"{found[1]}{WIDTHS.get(Number(code).size, 'B') if code else 'B'}{found[2]}"
        return f"{place} {kind}{suffix(row)}"

    return address_of


def _type(text: str) -> str:
    # Remove Kepware's "Array" and "Default", because its address already gives the array size and the default type.
    kind = text.upper().replace(" ", "").removesuffix("ARRAY").replace("DEFAULT", "")
    if array := _ARRAY.fullmatch(kind):
        # Leave arrays of strings unconverted, because STRING[n] would mean a single string.
        return kind if array[3].endswith("STRING") else f"{array[3]}[{int(array[2]) - int(array[1]) + 1}]"
    return f"{kind}[{DEFAULT_CAPACITY}]" if kind in ("STRING", "WSTRING") else KEPWARE_TYPES.get(kind, kind)
