"""Converts values for their columns. Databases silently round numbers and drop offsets, so this module checks first what fits."""

import re
from collections.abc import Sequence
from datetime import UTC, datetime
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple

from readymade import numerals, template
from readymade.retry import one_line

# A double represents every integer up to this value exactly.
MAX_EXACT_INT = 2**53
INT64 = range(-(2**63), 2**63)
_NUMBER = re.compile(r"[-+]?(?:\d{1,999}\.?\d{0,999}|\.\d{1,999})(?:[eE][-+]?\d{1,3})?", re.ASCII)
_ISO_TIME = re.compile(r"\d{4}-\d\d-\d\d[T ]\d")
# The format in which AION itself writes timestamps.
_AION_TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z")
# Finds an offset or a zone name after a time, as in `08:15+09:00` or `08:15 JST`. AM and PM do not count.
_ZONE = re.compile(r":\d\d(?:[.,]\d+)? ?(?:[AP]M ?)?(?![AP]M)[-+A-Z]", re.IGNORECASE)


class Kind(Enum):
    """The category of a column's type."""

    TEXT = auto()
    BOOLEAN = auto()
    DECIMAL = auto()
    """Includes integers, which have a scale of 0."""
    SINGLE = auto()
    DOUBLE = auto()
    INTEGER_OR_DOUBLE = auto()
    """SQLite's affinities INTEGER and NUMERIC."""
    TIME = auto()
    """A date and time without a zone."""
    DAY = auto()
    CLOCK = auto()
    """A time of day without a zone."""
    UNTYPED = auto()
    """AION created the column when it had only null values."""
    OTHER = auto()


class Column(NamedTuple):
    name: str
    kind: Kind = Kind.OTHER
    type: str = ""
    """The database's name for the type."""
    scale: int | None = None
    """The number of decimal places, if it is fixed."""


class LossyValueError(ValueError):
    """The column can't store the value without changing it."""


def kind_for(value: object) -> Kind:
    """Returns the kind for a new column, based on its first value."""
    # JSON has no NaN, so it arrives as a string. A sensor that is not ready yet must not determine the column's type.
    if value is None or value in ("NaN", "nan"):
        return Kind.UNTYPED
    if isinstance(value, bool):
        return Kind.BOOLEAN
    if isinstance(value, int) and abs(value) > MAX_EXACT_INT:
        return Kind.DECIMAL if value in INT64 else Kind.TEXT
    if isinstance(value, int | float) or value in ("Infinity", "-Infinity"):
        return Kind.DOUBLE  # 20 may be followed by 20.5
    return Kind.TIME if isinstance(value, datetime) or (isinstance(value, str) and _AION_TIMESTAMP.fullmatch(value)) else Kind.TEXT


def fit_value(value: object, column: Column) -> object:
    """Converts a value for its column. Raises LossyValueError if the database would silently drop digits or a time zone.

    Floating-point error may be rounded away. The text "NaN" becomes null, except in a TEXT or OTHER column. A DAY column gets only the date
    of a timestamp.
    """
    kind = column.kind
    # Fast path: nearly all of a plant's values are plain text, floats or booleans.
    if value is None or (type(value) is str and kind is Kind.TEXT and value.isascii()):
        return value
    if (type(value) is float and kind is Kind.DOUBLE and column.scale is None) or (isinstance(value, bool) and kind is not Kind.TEXT):
        return value
    if kind not in (Kind.TEXT, Kind.OTHER) and kind_for(value) is Kind.UNTYPED:
        return None
    if kind in (Kind.TEXT, Kind.OTHER, Kind.UNTYPED, Kind.BOOLEAN) and isinstance(value, int | float):
        return template.as_text(value) if kind is Kind.TEXT else value
    text = template.as_text(value)
    if kind in (Kind.SINGLE, Kind.DOUBLE, Kind.INTEGER_OR_DOUBLE) and text in ("Infinity", "-Infinity"):
        return float(text)
    if kind in (Kind.DECIMAL, Kind.SINGLE, Kind.DOUBLE, Kind.INTEGER_OR_DOUBLE) and _NUMBER.fullmatch(text.strip()):
        # The leading zeros of 007 are significant, so it does not fit a numeric column.
        number = None if re.fullmatch(r"0\d+", text.strip()) else _fit_number(Decimal(text), isinstance(value, float), column)
        if number is None:
            raise LossyValueError(f"{one_line(text)} does not fit the column '{column.name}' ({column.type}), which would alter the value")
        return number
    if kind in (Kind.TIME, Kind.DAY) and (moment := parse_with_zone(text)):
        return moment.date() if kind is Kind.DAY else moment.astimezone(UTC).replace(tzinfo=None)
    if kind in (Kind.TIME, Kind.CLOCK) and _ZONE.search(text):
        raise LossyValueError(f"{one_line(text)} does not fit the column '{column.name}' ({column.type}), which would drop the time zone")
    return text


def fit_values(values: Sequence[object], column: Column) -> Sequence[object]:
    """Applies `fit_value` to each value. As a fast path, columns of only floats or only text are checked in bulk."""
    types = set(map(type, values)) - {type(None)}
    if not types or (types == {float} and column.kind is Kind.DOUBLE and column.scale is None):
        return values
    # Text with a lone surrogate (half of a character) takes the slow path, which rejects it.
    if types == {str} and column.kind is Kind.TEXT and not template.lone_surrogate_error("".join(map(str, set(values)))):
        return values
    return [fit_value(value, column) for value in values]


def parse_with_zone(text: str) -> datetime | None:
    """Parses an ISO 8601 timestamp with Z or an offset. Returns None for any other text."""
    try:
        moment = datetime.fromisoformat(text) if _ISO_TIME.match(text) else None
        # `astimezone` is called only to raise OverflowError if the time in UTC is out of range.
        return moment if moment and moment.tzinfo and moment.astimezone(UTC) else None
    except (ValueError, OverflowError):
        return None


def _fit_number(number: Decimal, was_float: bool, column: Column) -> int | float | Decimal | None:
    """Converts a number for the column, or returns None if the column would lose digits."""
    if column.scale is not None:
        if (rounded := numerals.at_scale(number, column.scale, was_float)) is None:
            return None
        number = rounded
    is_whole, nearest = number == int(number), float(number)
    if column.kind is Kind.DECIMAL:
        return int(number) if is_whole else number
    if column.kind is Kind.INTEGER_OR_DOUBLE and is_whole and int(number) in INT64:
        return int(number)
    if column.kind is Kind.SINGLE:
        return numerals.as_float32(number, was_float)
    return nearest if was_float or (numerals.has_same_digits(number, nearest) and abs(number) <= MAX_EXACT_INT) else None
