"""Converts CSV cells to values. Whether a cell is numeric is decided per column.

A column's decimal mark comes from the setting `decimal`, else from its own cells, else from the other columns. For example, 1,5 proves a
decimal comma, whereas 1,234 is ambiguous.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field

from readymade import numerals
from readymade.csv_file import CsvFile
from readymade.encoding import UnreadableFileError
from readymade.numerals import COMMA, POINT

Value = str | int | float | None
# Matches identifiers, which stay strings. As numbers they would lose their leading zeros or plus sign. Very long ones would also lose
# digits in programs that have only floats.
_IDENTIFIER = re.compile(r"[0０]\d+|-?\d{16,}|\+\d{9,}")
# Markers of a failed reading.
_FAILURE_MARKER = re.compile(r"[-+#]*(?:err(?:or)?|over|under|ovf|o\.?l|burn ?out|inf|invalid|\*+|\++|#+|エラー)!?", re.IGNORECASE)
# A column's type is POINT or COMMA (numbers with that decimal mark), TEXT, or INTEGERS (only integers so far, so the mark is unknown).
TEXT, INTEGERS = "", "?"


@dataclass
class _Column:
    """Statistics about the cells of one column. The counters and `proof` are keyed by decimal mark."""

    name: str
    # The number of cells that are neither empty nor the marker of a failed reading.
    filled_count: int = 0
    # Whether a cell looks like an identifier, such as 007.
    has_identifiers: bool = False
    # How many cells are numbers with each mark, and how many of those have a fractional part.
    number_counts: Counter[str] = field(default_factory=Counter)
    fraction_counts: Counter[str] = field(default_factory=Counter)
    proof: dict[str, str] = field(default_factory=dict)
    """For each mark, the first cell that is a valid number only with that mark."""
    ambiguous_cell: str = ""
    """The first cell whose value depends on the decimal mark, such as 1.234."""
    # The number of cells that are numeric with at least one decimal mark.
    numeric_count: int = 0

    def add_cell(self, line: int, text: str) -> None:
        if text.lower() in numerals.NO_VALUE or _FAILURE_MARKER.fullmatch(text):
            return
        self.filled_count += 1
        self.has_identifiers = self.has_identifiers or bool(_IDENTIFIER.fullmatch(text))
        parsed = {mark: number for mark in (POINT, COMMA) if (number := numerals.normalize(text, mark))}
        self.numeric_count += bool(parsed)
        for mark, number in parsed.items():
            self.number_counts[mark] += 1
            self.fraction_counts[mark] += POINT in number
            if len(parsed) == 1 and mark not in self.proof:
                self.proof[mark] = f"{text} in line {line}"
        if not self.ambiguous_cell and len(set(parsed.values())) > 1:
            self.ambiguous_cell = f"{text} in line {line}"

    def is_numeric(self, mark: str) -> bool:
        """Returns whether the column is numeric. Among decimals, up to half the cells may be text. Among integers, any text suggests
        identifiers.

        Markers of a failed reading, such as OVER, do not count as text.
        """
        return not self.has_identifiers and (
            self.number_counts[mark] == self.filled_count or (self.fraction_counts[mark] > 0 and 2 * self.number_counts[mark] >= self.filled_count)
        )


def values(
    table: CsvFile, decimal: str = "", texts: Collection[str] = (), column_types: dict[str, str] | None = None
) -> Iterator[tuple[int, dict[str, Value]]]:
    """Returns the line number and values of each row. Scans the whole file before returning, which may raise UnreadableFileError or
    OSError.

    `decimal` is the decimal mark. The columns in `texts` stay strings. An empty cell becomes None. `column_types` holds the column types
    found in earlier rows of a growing file. They also apply to these rows, and `column_types` is updated in place.
    """
    column_types = {} if column_types is None else column_types
    columns = [_Column(name) for name in table.columns if name not in texts and column_types.get(name) != TEXT]
    for line, row in table.rows():
        for column in columns:
            column.add_cell(line, row[column.name])
    # `column_types` is empty for the first rows of a file.
    marks = (
        _appended_decimal_marks(columns, decimal, table.delimiter, column_types)
        if column_types
        else _decimal_marks(columns, decimal, table.delimiter)
    )
    for column in columns:
        if column.filled_count and column_types.get(column.name, INTEGERS) == INTEGERS:
            mark = marks.get(column.name, TEXT)
            column_types[column.name] = mark if not mark or column.proof or column.ambiguous_cell else INTEGERS
    return ((line, {name: _value(text, marks.get(name)) for name, text in row.items()}) for line, row in table.rows())


def _decimal_marks(columns: list[_Column], decimal: str, delimiter: str) -> dict[str, str]:
    """Returns the decimal mark of each numeric column. Raises UnreadableFileError if it is ambiguous."""
    columns = [column for column in columns if not column.has_identifiers and 2 * column.numeric_count >= column.filled_count]
    proven = {mark for column in columns for mark in column.proof}
    marks = {}
    for column in columns:
        if len(column.proof) > 1 or (decimal and column.proof.keys() - {decimal}):
            found = " and ".join(column.proof.values())
            conflict = "" if len(column.proof) > 1 else ", which contradicts 'decimal'"
            raise UnreadableFileError(f"the column '{column.name}' has {found}{conflict}; use one decimal mark, or list the column in 'texts'")
        candidates = {decimal} if decimal else set(column.proof) or proven
        # If the delimiter is a comma and the cell has none, assume a decimal point: files with decimal commas use a different delimiter.
        if len(candidates) != 1 and column.ambiguous_cell and (delimiter != COMMA or COMMA in column.ambiguous_cell):
            raise UnreadableFileError(f"{column.ambiguous_cell} may have a decimal mark or a thousands separator; set 'decimal' to point or comma")
        mark = next(iter(candidates)) if len(candidates) == 1 else POINT
        if column.is_numeric(mark):
            marks[column.name] = mark
    return marks


def _appended_decimal_marks(columns: list[_Column], decimal: str, delimiter: str, column_types: dict[str, str]) -> dict[str, str]:
    """Returns the decimal marks for appended rows. An unusual cell neither changes a column's type nor raises an error."""
    proven = {*column_types.values()} & {POINT, COMMA} or {mark for column in columns for mark in column.proof}
    # The mark for columns that have none yet. In order of precedence: the setting, the only proven mark, a point if the delimiter is a
    # comma, and INTEGERS (unknown).
    default = decimal or (min(proven) if len(proven) == 1 else POINT if delimiter == COMMA else INTEGERS)
    marks = {
        column.name: default for column in columns if column.name in column_types or column.is_numeric(POINT if default == INTEGERS else default)
    }
    return marks | {name: mark for name, mark in column_types.items() if mark in (POINT, COMMA)}


def _value(text: str, mark: str | None) -> Value:
    """Converts a cell. `mark` is None for a text column. While the mark is unknown (INTEGERS), a cell that depends on it stays text."""
    if not mark:
        return text or None
    number = numerals.normalize(text, POINT if mark == INTEGERS else mark)
    if number is None or _IDENTIFIER.fullmatch(text) or (mark == INTEGERS and number != numerals.normalize(text, COMMA)):
        return None if text.lower() in numerals.NO_VALUE else text
    return int(number) if number.lstrip("-").isdecimal() else numerals.float_or_text(number)
