"""Reads CSV files from people, spreadsheets and instruments. Detects the encoding, delimiter and header, and yields text rows.

`csv_values` converts the text to numbers. Neither module keeps more than the first rows in memory.
"""

import contextlib
import csv
import itertools
import re
from collections import Counter
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from readymade import numerals
from readymade.encoding import UnreadableFileError, encoding_of, lines

DELIMITERS = {",": "comma", ";": "semicolon", "\t": "tab", "|": "bar"}
SAMPLE_ROWS = 200  # rows used to detect the delimiter and the header
MAX_ROW_CHARS = 80_000  # ensures that a row fits into a kanban with its header
MAX_COLUMNS = 10_000
# The most lines of measurement units between the header and the data.
MAX_UNIT_LINES = 3
_EXCEL_HINT = re.compile(r'"?sep=(.)"?[\r\n]*', re.IGNORECASE)
_EXCEL_TEXT = re.compile(r'="([^"]*)"')  # how exports keep Excel from dropping leading zeros
_UNIT = re.compile(
    r"[nµμumckMh]?(?:m|g|s|N|Nm|Pa|bar|V|A|VA|var|W|Wh|Hz|S|[lL])[23²³]?(?:/\S+)?|[°º] ?[CF]?|[℃℉%KΩ個回秒分]|1/\w+|dB\S*"
    r"|(?i:deg(?:rees)?[ .]?[CF]?|celsius|% ?r\.?[HF]\.?|RH ?%|percent|rpm|pp[mb]|psi|inch|sec|min|pcs|counts?|volts?|lux|ohm)"
)
_NOT_A_NAME = re.compile(r"(?=.*\d)[\d\W]+|nan|#?n/a", re.IGNORECASE)  # cells that can't be column names, such as dates and times
# Cells of a unit line other than plain units: empty, dashes, `[bar]`, `(mm)`, or a format such as `hh:mm:ss`.
_UNIT_LINE_FILLER = re.compile(r"-*|\[.*\]|\(.*\)|(?i:[ymdhs]{2,4}(?:[-/.: ][ymdhs]{2,4})+)")


class Record(NamedTuple):
    """A row that is not empty."""

    line: int
    """The 1-based number of the row's first line."""
    cells: list[str]
    """The cells, stripped of surrounding whitespace."""


class CsvFile:
    """A CSV file. The constructor's arguments override detection. All methods may raise UnreadableFileError or OSError."""

    _lines_before = 0  # added to line numbers, so that a CsvTail reports those of the original file
    on_malformed_row: Callable[[int, str], None] | None = None
    """If set, receives the line number and error of each malformed row, and `rows` skips that row instead of raising."""

    def __init__(
        self, file: Path, *, encoding: str = "", delimiter: str = "", header_line: int = 0, data_line: int = 0, columns: Sequence[str] = ()
    ) -> None:
        """`columns` supplies the names for a file without a header, or replaces the names in `header_line`."""
        self._file = file
        self.encoding = encoding_of(file, encoding)
        first_line = next(self._lines(), "")
        excel_hint = _EXCEL_HINT.fullmatch(first_line)
        if first_line.startswith(('"TOA5",', "TOA5,")):  # Campbell Scientific's loggers put the header in line 2, and the data from line 5
            header_line, data_line = header_line or 2, data_line or 5
        # Skip the lines above the header without parsing them, because a title need not be valid CSV.
        self._lines_to_skip = max(header_line - 1, 1 if excel_hint else 0)
        self.delimiter = delimiter or (excel_hint[1] if excel_hint else self._find_delimiter())
        sample = self._sample(self.delimiter)
        if header_line and sample and sample[0].line != header_line:
            raise UnreadableFileError(f"line {header_line} is empty; correct 'headerLine'")
        # The header is the sample's first row if `header_line` is given, and is otherwise detected. An empty file has no header, and
        # neither has a file for which only `columns` is given. An empty Record with line 0 means "no header".
        self._header = Record(0, []) if not sample or (columns and not header_line) else sample[0] if header_line else _find_header(sample)
        self._last_unit_line = data_line - 1 if data_line else _last_unit_line(self._header, sample, bool(header_line))
        self.columns = _column_names(list(columns) or self._header.cells)
        """The column names in order. An unnamed column is named after its position, as in `column3`."""

    @property
    def header(self) -> list[str]:
        """The header's cells as they appear in the file."""
        return self._header.cells

    def rows(self) -> Iterator[tuple[int, dict[str, str]]]:
        """Yields the line number and cells of each row below the header. Short rows are padded with empty strings."""
        width = len(self.columns)
        for line, cells in self._records(self.delimiter):
            if line <= max(self._header.line, self._last_unit_line) or cells == self._header.cells or (width > 1 and _is_comment(cells)):
                continue
            if len(cells) > width:
                hint = f"put a value with a {DELIMITERS.get(self.delimiter, 'delimiter')} in quotes, or set 'delimiter', 'headerLine' or 'columns'"
                self._report_malformed(line, f"line {line} has {len(cells)} values for {width} columns; {hint}")
            else:
                yield line, dict(itertools.zip_longest(self.columns, cells, fillvalue=""))

    def _report_malformed(self, line: int, message: str) -> None:
        if not self.on_malformed_row:
            raise UnreadableFileError(message) from None
        self.on_malformed_row(line, message)

    def _lines(self) -> Iterator[str]:
        return lines(self._file, self.encoding, MAX_ROW_CHARS)

    def _records(self, delimiter: str) -> Iterator[Record]:
        """Yields the non-empty rows, without the trailing empty cells that spreadsheets add."""
        skipped = self._lines_to_skip
        # After an unclosed quote, report its line and continue below it.
        while skipped := (yield from self._records_after(skipped, delimiter)):
            line = self._lines_before + skipped
            self._report_malformed(line, f"a quote in line {line} is not closed within {MAX_ROW_CHARS} characters; double any quote inside a value")

    def _records_after(self, skipped: int, delimiter: str) -> Generator[Record, None, int]:
        """Yields the rows after `skipped` lines. Returns the line of an unclosed quote, or 0 at the end of the file."""
        # A flag that `source` sets by appending to it.
        reached_end: list[bool] = []

        def source() -> Iterator[str]:
            yield from itertools.islice(self._lines(), skipped, None)
            reached_end.append(True)

        # Strict mode would reject a space after a quote. An unclosed quote is detected by reaching the end of the file instead.
        reader = csv.reader(source(), delimiter=delimiter, skipinitialspace=True)
        line = skipped + 1
        try:
            for raw_cells in reader:
                if reached_end or sum(map(len, raw_cells)) > MAX_ROW_CHARS:
                    raise csv.Error
                cells = [_without_excel_quoting(cell.strip()) for cell in raw_cells]
                while cells and not cells[-1]:
                    cells.pop()
                if cells:
                    yield Record(self._lines_before + line, cells)
                line = skipped + reader.line_num + 1
        except csv.Error:
            return line
        return 0

    def _sample(self, delimiter: str) -> list[Record]:
        return list(itertools.islice(self._records(delimiter), SAMPLE_ROWS))

    def _find_delimiter(self) -> str:
        """Returns the delimiter that splits the most rows consistently. The comma loses ties, because it may be a decimal mark."""
        scores = {}
        for delimiter in DELIMITERS:
            with contextlib.suppress(UnreadableFileError):
                sample = self._sample(delimiter)
                widths = Counter(len(cells) for _, cells in sample)
                split_rows = sum(count for width, count in widths.items() if width > 1)
                # Detect a single column of numbers with decimal commas: its header is the only row that the comma does not split.
                has_decimal_commas = delimiter == "," and all(numerals.normalize(",".join(cells), ",") for _, cells in sample[1:]) and widths[1] > 0
                if split_rows and not (has_decimal_commas and len(sample[0].cells) == 1):
                    has_header = any(len(cells) >= max(widths.most_common(1)[0][0], 2) and _could_be_header(cells) for _, cells in sample)
                    # Compared in order: splits at least half the rows, yields a header, number of split rows, is not the comma.
                    scores[delimiter] = (2 * split_rows >= len(sample), has_header, split_rows, delimiter != ",")
        best = [delimiter for delimiter, score in scores.items() if score == max(scores.values())]
        if len(best) > 1:
            raise UnreadableFileError(f"both a {DELIMITERS[best[0]]} and a {DELIMITERS[best[1]]} could be the delimiter; set 'delimiter'")
        # No delimiter means a single column. A semicolon then leaves decimal commas intact.
        return best[0] if best else ";"


class CsvTail(CsvFile):
    """Reads lines that were appended to a CSV file and then copied to a separate file."""

    def __init__(self, file: Path, encoding: str, delimiter: str, header: list[str], columns: list[str], lines_before: int) -> None:
        self._file, self.encoding, self.delimiter, self.columns = file, encoding, delimiter, columns
        self._header, self._lines_before, self._lines_to_skip, self._last_unit_line = Record(0, header), lines_before, 0, 0


def _find_header(sample: list[Record]) -> Record:
    """Returns the first row of names that is as wide as the table. Narrower rows above it are treated as a title."""
    rows = [record for record in sample if not _is_comment(record.cells)] or sample
    widths = Counter(len(cells) for _, cells in rows)
    # The table's width is the most common one, preferring several columns. The narrower one wins a tie.
    width = max(widths, key=lambda candidate: (candidate > 1, widths[candidate], -candidate))
    wide = [record for record in rows if len(record.cells) >= width]
    # A few lines of "name;value" may outnumber the rows of a short table below them.
    wider = list(itertools.dropwhile(lambda record: len(record.cells) == width, wide))
    if (
        len(wider) > 1
        and _could_be_header(wider[0].cells)
        and len(wider[1].cells) > width
        and (_has_number(wider[1].cells) or _follows_gap(wider[0], sample))
    ):
        wide = wider
    header = next((record for record in wide if _could_be_header(record.cells)), None)
    if header is None and (name_rows := [row for row in rows if row.line < wide[0].line and len(row.cells) > 1 and _could_be_header(row.cells)]):
        return name_rows[-1]  # `rows` then reports the line that has too many values
    # A header below other wide rows is accepted only after a blank line (a gap).
    if header is None or (header is not wide[0] and not _follows_gap(header, sample)):
        raise UnreadableFileError(
            f"line {wide[0].line} has numbers where the header should be; set 'columns' if the file has no header, or else 'headerLine'"
        )
    below = [record for record in wide if record.line > max(header.line, _last_unit_line(header, sample)) and record.cells != header.cells]
    # In a mostly numeric table, a second row of names right below the header or after a blank line makes the header ambiguous.
    if 2 * sum(_has_number(cells) for _, cells in below) >= len(below):
        for record in below:
            if _could_be_header(record.cells) and all(record.cells) and (record is below[0] or _follows_gap(record, sample)):
                raise UnreadableFileError(f"both line {header.line} and line {record.line} could be the header; set 'headerLine'")
    return header


def _last_unit_line(header: Record, sample: list[Record], is_header_given: bool = False) -> int:
    """Returns the last of the unit lines (such as `mm` or `[bar]`) between the header and the data, or 0 if there are none."""
    below = [record for record in sample if record.line > header.line][: MAX_UNIT_LINES + 1]
    first_data_row = next((record for record in below if _has_number(record.cells)), None)
    if not header.line or not below:
        return 0
    if not first_data_row:  # a data logger has only just created the file
        only_units = (
            len(below) == 1 and len(below[0].cells) > 1 and all(_UNIT_LINE_FILLER.fullmatch(cell) or _UNIT.fullmatch(cell) for cell in below[0].cells)
        )
        return below[0].line if only_units else 0
    has_timestamps = any(":" in cell and cell[0].isdigit() for cell in first_data_row.cells)
    last = 0
    for line, cells in below[: below.index(first_data_row)]:
        pairs = itertools.zip_longest(cells, first_data_row.cells, fillvalue="")
        has_known_units = all(_UNIT_LINE_FILLER.fullmatch(unit) or (_UNIT.fullmatch(unit) and _has_number([value])) for unit, value in pairs)
        # If the data rows have timestamps, a line without one counts as a unit line, unless it could be the real header below a title.
        lacks_timestamp = (
            has_timestamps and not any(cell[:1].isdigit() and ":" in cell for cell in cells) and (is_header_given or last or not cells[0])
        )
        if not has_known_units and not lacks_timestamp:
            break
        last = line
    return last


def _follows_gap(record: Record, sample: list[Record]) -> bool:
    return record.line > 1 and all(line != record.line - 1 for line, _ in sample)


def _has_number(cells: Iterable[str]) -> bool:
    return any(numerals.normalize(cell, numerals.POINT) or numerals.normalize(cell, numerals.COMMA) for cell in cells)


def _could_be_header(cells: list[str]) -> bool:
    return not _has_number(cells) and not any(map(_NOT_A_NAME.fullmatch, cells))


def _is_comment(cells: list[str]) -> bool:
    return len(cells) == 1 and cells[0].startswith("#")


def _without_excel_quoting(cell: str) -> str:
    return match[1] if cell.startswith("=") and (match := _EXCEL_TEXT.fullmatch(cell)) else cell


def _column_names(cells: list[str]) -> list[str]:
    names = [" ".join(cell.split()) or f"column{position}" for position, cell in enumerate(cells, 1)]
    if len(names) > MAX_COLUMNS:
        raise UnreadableFileError(f"the file has more than {MAX_COLUMNS} columns")
    if duplicates := [name for name, count in Counter(names).items() if count > 1]:
        raise UnreadableFileError(f"two columns have the name '{duplicates[0]}'; rename the columns with 'columns' and 'headerLine'")
    return names
