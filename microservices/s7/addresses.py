"""Parses an S7 address into a Point. Performs no I/O."""

import re

from readymade.layouts import NUMBERS, SCALE, TYPE, Bit, Layout, Number, PaddedText, Point, Scale
from s7_layouts import BitArray, CountedText, DateAndTime, Dtl

# E and A are the German names of I and Q. Siemens's LOGO! and S7-200 offer their V memory as DB1.
SYNONYMS = {"E": "I", "A": "Q", "V": "DB1"}
PLAIN_TYPES = {"B": "BYTE", "W": "WORD", "D": "DWORD"}
TIMES: dict[str, Layout] = {"DTL": Dtl(), "DATE_AND_TIME": DateAndTime(), "DT": DateAndTime()}
# Matches, for example, `DB1.DBD4 REAL`, `%MW10` and `I0.3`.
_ADDRESS = re.compile(rf"%?(?:(?P<block>DB\d+)\.DB|(?P<area>[IEQAMV]))(?P<width>[XBWD]?)(?P<start>\d+)(?:\.(?P<bit>\d))?{TYPE}{SCALE}")


def point(text: str) -> Point:
    """Parses an address that the schema has validated."""
    found = _ADDRESS.fullmatch(text)
    assert found, text
    area, start, length = found["block"] or SYNONYMS.get(found["area"], found["area"]), int(found["start"]), int(found["length"] or 0)
    if found["bit"]:
        return Point(area, start, BitArray(int(found["bit"]), length) if length else Bit(position=int(found["bit"])))
    match (found["type"] or PLAIN_TYPES[found["width"]]).upper():
        case "CHAR":
            return Point(area, start, PaddedText(length or 1, length or 1))
        case "STRING":
            return Point(area, start, CountedText(length, 1))
        case "WSTRING":
            return Point(area, start, CountedText(length, 2))
        case kind:
            return Point(area, start, TIMES.get(kind) or Number(NUMBERS[kind], scale=Scale.parse(found["factor"], found["offset"])), length)
