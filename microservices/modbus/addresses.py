"""Parses a Modbus address into a Point. Performs no I/O."""

import re

from readymade.layouts import BYTE_ORDERS, SCALE_PATTERN, STRUCT_CODES, TYPE_PATTERN, Bit, Number, PaddedText, Point, Scale

TABLES_BY_DIGIT = {"0": "coil", "1": "discrete", "3": "input", "4": "holding"}
WIDTHS = {"coil": 1, "discrete": 1, "input": 2, "holding": 2}
"""The number of bytes that one address occupies in a Point."""
_LOCATION = r"(?:(?P<table>[a-z]+) +(?P<address>\w+)|(?P<digit>\d)(?P<number>\d+))(?:\.(?P<bit>\d+))?"
# Matches, for example, `40003 REAL CDAB * 0.1` and `holding 2.5` (bit 5).
_ADDRESS = re.compile(rf"{_LOCATION}{TYPE_PATTERN}(?: +(?P<order>{'|'.join(BYTE_ORDERS)}))?{SCALE_PATTERN}")


def parse_point(text: str, order: str) -> Point:
    """Parses an address that the schema has validated. `40001` is 1-based and `holding 0` is 0-based. `order` is the default byte order."""
    match = _ADDRESS.fullmatch(text)
    assert match, text
    table = match["table"] or TABLES_BY_DIGIT[match["digit"]]
    address = int(match["address"], 16 if "x" in match["address"] else 10) if match["table"] else int(match["number"]) - 1
    width, type_name, length, order = WIDTHS[table], (match["type"] or "UINT").upper(), int(match["length"] or 0), match["order"] or order
    # Coils and discrete inputs are single bits. The other tables hold 16-bit registers.
    if width == 1:
        return Point(table, address, Bit(), length)
    if match["bit"]:
        return Point(table, address * width, Bit(width, int(match["bit"]), order))
    if type_name == "STRING":
        return Point(table, address * width, PaddedText(length, length + length % 2, order))
    return Point(table, address * width, Number(STRUCT_CODES[type_name], order, Scale.parse(match["factor"], match["offset"])), length)
