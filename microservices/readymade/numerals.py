"""Parses numbers in human formats, and checks whether a type represents a number exactly."""

import math
import re
import struct
from decimal import Context, Decimal

POINT, COMMA = ".", ","
NO_VALUE = frozenset({"", "-", "nan", "na", "n/a", "#n/a", "null", "none"})
"""The markers for a missing number, in lower case."""
_HIGH_PRECISION = Context(prec=20_000)  # digits; more than any column has


def _pattern(mark: str, other: str) -> re.Pattern[str]:
    """Returns the pattern for numbers with this decimal mark. Thousands may be separated by `other`, a space or an apostrophe."""
    # Exclude four dot-separated groups, which are an IP address.
    groups = rf"(?!\d+(?:\.\d+){{3}}$)[1-9]\d{{0,2}}(?P<gap>[{other} \xa0\u202f'’])\d{{3}}(?:(?P=gap)\d{{3}})*"
    return re.compile(rf"(?P<sign>[-+]?)(?=[{mark}]?\d)(?P<whole>{groups}|\d*)(?P<fraction>[{mark}]\d+)?(?P<power>[eE][-+]?\d{{1,3}})?", re.ASCII)


_PATTERNS = {POINT: _pattern(POINT, COMMA), COMMA: _pattern(COMMA, POINT)}
_FULL_WIDTH = str.maketrans("０１２３４５６７８９．，＋－−", "0123456789.,+--")
_NUMBER_START = re.compile("[-+－＋−]?[0-9０-９]")
_TO_ASCII = {code: code - 0xFEE0 for code in range(0xFF01, 0xFF5F)} | {ord("−"): ord("-")}
_SPACED_THOUSANDS = re.compile(r"^[-+]?[1-9]\d{0,2}(?:[^\S\r\n]\d{3})+(?!\d)")


def plain(cell: str) -> str:
    """Converts full-width characters to ASCII, and `1 200` to `1200`. Returns a cell that does not start with a number unchanged."""
    return _SPACED_THOUSANDS.sub(lambda number: "".join(number[0].split()), cell.translate(_TO_ASCII)) if _NUMBER_START.match(cell) else cell


def normalize(text: str, mark: str) -> str | None:
    """Normalizes a number with this decimal mark, such as `−1.234,5` to `-1234.5`. Returns None if the text is not a number."""
    text = text if text.isascii() else text.translate(_FULL_WIDTH)
    # SAP writes the minus at the end.
    match = _PATTERNS[mark].fullmatch(f"-{text[:-1]}" if text.endswith("-") else text)
    if not match:
        return None
    sign, whole, gap, fraction, power = match.groups("")
    return sign.lstrip("+") + (whole.replace(gap, "") if gap else whole) + fraction.replace(COMMA, POINT) + power


def has_same_digits(number: Decimal, nearest: float) -> bool:
    """Returns whether the float reproduces the number when printed with the same number of digits."""
    digits = "".join(map(str, number.as_tuple().digits)).rstrip("0")
    return Decimal(f"{nearest:.{max(len(digits) - 1, 0)}e}") == number or Decimal(repr(nearest)) == number


def float_or_text(text: str) -> float | str:
    """Converts a normalized number to a float, or returns the text if a float would lose digits."""
    nearest = float(text)
    return nearest if (len(text) <= 15 and "e" not in text.lower()) or has_same_digits(Decimal(text), nearest) else text


def at_scale(number: Decimal, scale: int, was_float: bool) -> Decimal | None:
    """Rounds a number to `scale` decimal places. Returns None if that changes it by more than floating-point error."""
    rounded = number.quantize(Decimal(1).scaleb(-scale), context=_HIGH_PRECISION)
    return rounded if rounded == number or (was_float and is_float_error(float(number), float(rounded))) else None


def as_float32(number: Decimal, was_float: bool) -> float | None:
    """Converts a number to a 32-bit float. Returns None if that would lose digits."""
    single = _round_to_float32(float(number))
    return single if has_same_digits(number, single) or (was_float and is_float_error(float(number), single)) else None


def is_float_error(value: float, intended: float) -> bool:
    """Returns whether the difference is floating-point error, as in 12.300000190734863 for a 32-bit 12.3, or in 0.1 + 0.2."""
    return math.isclose(value, intended, rel_tol=1e-15) or (value == _round_to_float32(intended) and len(repr(value)) > 15)


def _round_to_float32(value: float) -> float:
    try:
        return float(struct.unpack("f", struct.pack("f", value))[0])
    except OverflowError:
        return math.inf
