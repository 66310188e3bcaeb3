"""Parses an S7 address into a Point. Performs no I/O."""

import re

from readymade.layouts import SCALE_PATTERN, STRUCT_CODES, TYPE_PATTERN, Bit, Layout, Number, PaddedText, Point, Scale
from s7_layouts import BitArray, CountedText, DateAndTime, Dtl

# E and A are the German names of I and Q. Siemens's LOGO! and S7-200 offer their V memory as DB1.
AREA_SYNONYMS = {"E": "I", "A": "Q", "V": "DB1"}
# The data type of an address that names none, by its width letter.
DEFAULT_TYPES = {"B": "BYTE", "W": "WORD", "D": "DWORD"}
TIME_LAYOUTS: dict[str, Layout] = {"DTL": Dtl(), "DATE_AND_TIME": DateAndTime(), "DT": DateAndTime()}
# Matches, for example, `DB1.DBD4 REAL`, `%MW10` and `I0.3`.
_ADDRESS = re.compile(
    rf"%?(?:(?P<block>DB\d+)\.DB|(?P<area>[IEQAMV]))(?P<width>[XBWD]?)(?P<start>\d+)(?:\.(?P<bit>\d))?{TYPE_PATTERN}{SCALE_PATTERN}"
)


def parse_point(text: str) -> Point:
    """Parses an address that the schema has validated."""
    match = _ADDRESS.fullmatch(text)
    assert match, text
    area, start, length = match["block"] or AREA_SYNONYMS.get(match["area"], match["area"]), int(match["start"]), int(match["length"] or 0)
    if match["bit"]:
        return Point(area, start, BitArray(int(match["bit"]), length) if length else Bit(position=int(match["bit"])))
    match (match["type"] or DEFAULT_TYPES[match["width"]]).upper():
        case "CHAR":
            return Point(area, start, PaddedText(length or 1, length or 1))
        case "STRING":
            return Point(area, start, CountedText(length, 1))
        case "WSTRING":
            return Point(area, start, CountedText(length, 2))
        case type_name:
            return Point(
                area,
                start,
                TIME_LAYOUTS.get(type_name) or Number(STRUCT_CODES[type_name], scale=Scale.parse(match["factor"], match["offset"])),
                length,
            )
