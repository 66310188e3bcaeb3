"""Numbers as people write them, and whether a float holds one exactly."""

import re
from decimal import Decimal

POINT, COMMA = ".", ","
NO_VALUE = frozenset({"", "-", "nan", "na", "n/a", "#n/a", "null", "none"})
"""What stands for a missing number, in lower case."""


def _pattern(mark: str, other: str) -> re.Pattern[str]:
    # Four groups between points are an IP address.
    groups = rf"(?!\d+(?:\.\d+){{3}}$)[1-9]\d{{0,2}}(?P<gap>[{other} \xa0\u202f'’])\d{{3}}(?:(?P=gap)\d{{3}})*"
    return re.compile(rf"(?P<sign>[-+]?)(?=[{mark}]?\d)(?P<whole>{groups}|\d*)(?P<fraction>[{mark}]\d+)?(?P<power>[eE][-+]?\d{{1,3}})?", re.ASCII)


_PATTERNS = {POINT: _pattern(POINT, COMMA), COMMA: _pattern(COMMA, POINT)}
_FULL_WIDTH = str.maketrans("０１２３４５６７８９．，＋－−", "0123456789.,+--")


def plain(text: str, mark: str) -> str | None:
    """The number as programs write it, if the text is one with this decimal mark: -1234.5 for `−1.234,5`."""
    text = text if text.isascii() else text.translate(_FULL_WIDTH)
    # SAP writes the minus at the end.
    found = _PATTERNS[mark].fullmatch(f"-{text[:-1]}" if text.endswith("-") else text)
    if not found:
        return None
    sign, whole, gap, fraction, power = found.groups("")
    return sign.lstrip("+") + (whole.replace(gap, "") if gap else whole) + fraction.replace(COMMA, POINT) + power


def same_digits(number: Decimal, nearest: float) -> bool:
    """Whether the float gives the number back, when it is printed with as many digits."""
    digits = "".join(map(str, number.as_tuple().digits)).rstrip("0")
    return Decimal(f"{nearest:.{max(len(digits) - 1, 0)}e}") == number or Decimal(repr(nearest)) == number


def float_or_text(text: str) -> float | str:
    """A number in plain form as a float. It stays a text if it has more digits than a float holds."""
    nearest = float(text)
    return nearest if (len(text) <= 15 and "e" not in text.lower()) or same_digits(Decimal(text), nearest) else text
