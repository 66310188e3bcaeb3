"""The values of a CSV file. A whole column decides whether it has numbers, and the whole file what its decimal mark is."""

import re
from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field

from readymade import numerals
from readymade.csv_file import CsvFile
from readymade.encoding import Unreadable
from readymade.numerals import COMMA, POINT

Value = str | int | float | None
# An identifier: a number would lose its zeros or its plus, or its last digits in a program that has only floats.
_CODE = re.compile(r"[0０]\d+|-?\d{16,}|\+\d{9,}")
_FAILED = re.compile(r"[-+#]*(?:err(?:or)?|over|under|ovf|o\.?l|burn ?out|inf|invalid|\*+|\++|#+|エラー)!?", re.IGNORECASE)  # a reading
TEXTS, WHOLE = "", "?"  # beside the decimal marks, what a column has had so far


@dataclass
class _Column:
    """What the cells of one column say about it. The keys are decimal marks."""

    name: str
    filled: int = 0
    codes: bool = False
    numbers: Counter[str] = field(default_factory=Counter)
    fractions: Counter[str] = field(default_factory=Counter)
    proof: dict[str, str] = field(default_factory=dict)
    """The first cell that is a number only with this mark."""
    doubt: str = ""
    """The first cell that is another number with each mark, such as 1.234."""
    either: int = 0

    def note(self, line: int, text: str) -> None:
        if text.lower() in numerals.NO_VALUE or _FAILED.fullmatch(text):
            return
        self.filled += 1
        self.codes = self.codes or bool(_CODE.fullmatch(text))
        readings = {mark: number for mark in (POINT, COMMA) if (number := numerals.plain(text, mark))}
        self.either += bool(readings)
        for mark, number in readings.items():
            self.numbers[mark] += 1
            self.fractions[mark] += POINT in number
            if len(readings) == 1 and mark not in self.proof:
                self.proof[mark] = f"{text} in line {line}"
        if not self.doubt and len(set(readings.values())) > 1:
            self.doubt = f"{text} in line {line}"

    def has_numbers(self, mark: str) -> bool:
        """A device may write OVER or ERR among its measurements. Among whole numbers, another text is a sign of identifiers."""
        return not self.codes and (self.numbers[mark] == self.filled or (self.fractions[mark] > 0 and 2 * self.numbers[mark] >= self.filled))


def values(
    table: CsvFile, decimal: str = "", texts: Collection[str] = (), known: dict[str, str] | None = None
) -> Iterator[tuple[int, dict[str, Value]]]:
    """The line and the values of each row. Reads the whole file before it returns, and raises Unreadable or OSError then.

    `decimal` is the decimal mark, and the columns `texts` stay texts. An empty cell is None.
    `known` has what earlier rows of a growing file have shown of its columns. That holds for these rows too, and they add to it.
    """
    known = {} if known is None else known
    columns = [_Column(name) for name in table.columns if name not in texts and known.get(name) != TEXTS]
    for line, row in table.rows():
        for column in columns:
            column.note(line, row[column.name])
    marks = _later_marks(columns, decimal, table.delimiter, known) if known else _marks(columns, decimal, table.delimiter)
    for column in columns:
        if column.filled and known.get(column.name, WHOLE) == WHOLE:
            mark = marks.get(column.name, TEXTS)
            known[column.name] = mark if not mark or column.proof or column.doubt else WHOLE
    return ((line, {name: _value(text, marks.get(name)) for name, text in row.items()}) for line, row in table.rows())


def _marks(columns: list[_Column], decimal: str, delimiter: str) -> dict[str, str]:
    """The decimal mark of each column of numbers."""
    columns = [column for column in columns if not column.codes and 2 * column.either >= column.filled]
    proven = {mark for column in columns for mark in column.proof}
    marks = {}
    for column in columns:
        if len(column.proof) > 1 or (decimal and column.proof.keys() - {decimal}):
            found = " and ".join(column.proof.values())
            other = "" if len(column.proof) > 1 else ", against 'decimal'"
            raise Unreadable(f"the column '{column.name}' has {found}{other}; use one decimal mark, or name the column in 'texts'")
        possible = {decimal} if decimal else set(column.proof) or proven
        # A file with decimal commas has another delimiter.
        if len(possible) != 1 and column.doubt and (delimiter != COMMA or COMMA in column.doubt):
            raise Unreadable(f"{column.doubt} may have a decimal mark or a thousands separator; set 'decimal' to point or comma")
        mark = next(iter(possible)) if len(possible) == 1 else POINT
        if column.has_numbers(mark):
            marks[column.name] = mark
    return marks


def _later_marks(columns: list[_Column], decimal: str, delimiter: str, known: dict[str, str]) -> dict[str, str]:
    """One odd cell changes no column, and holds up no row."""
    proven = {*known.values()} & {POINT, COMMA} or {mark for column in columns for mark in column.proof}
    usual = decimal or (min(proven) if len(proven) == 1 else POINT if delimiter == COMMA else WHOLE)
    marks = {column.name: usual for column in columns if column.name in known or column.has_numbers(POINT if usual == WHOLE else usual)}
    return marks | {name: mark for name, mark in known.items() if mark in (POINT, COMMA)}


def _value(text: str, mark: str | None) -> Value:
    if not mark:
        return text or None
    number = numerals.plain(text, POINT if mark == WHOLE else mark)
    if number is None or _CODE.fullmatch(text) or (mark == WHOLE and number != numerals.plain(text, COMMA)):
        return None if text.lower() in numerals.NO_VALUE else text
    return int(number) if number.lstrip("-").isdecimal() else numerals.float_or_text(number)
