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
        if text.lower() in numerals.NO_VALUE:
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
        """A device may write OVER or ERR among its measurements. Among whole numbers, a text is a sign of identifiers."""
        return not self.codes and (self.numbers[mark] == self.filled or (self.fractions[mark] > 0 and 2 * self.numbers[mark] >= self.filled))


def values(table: CsvFile, decimal: str = "", texts: Collection[str] = ()) -> Iterator[tuple[int, dict[str, Value]]]:
    """The line and the values of each row. Reads the whole file before it returns, and raises Unreadable or OSError then.

    `decimal` is the decimal mark, and the columns `texts` stay texts. An empty cell is None.
    """
    columns = [_Column(name) for name in table.columns if name not in texts]
    for line, row in table.rows():
        for column in columns:
            column.note(line, row[column.name])
    marks = _marks(columns, decimal, table.delimiter)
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


def _value(text: str, mark: str | None) -> Value:
    if not mark:
        return text or None
    number = numerals.plain(text, mark)
    if number is None:
        return None if text.lower() in numerals.NO_VALUE else text
    return int(number) if number.lstrip("-").isdecimal() else numerals.float_or_text(number)
