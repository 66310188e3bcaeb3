"""CSV files as people, spreadsheets and measuring devices save them: the encoding, the delimiter, the header, and the rows as texts.

`csv_values` turns the texts into numbers. Neither holds more than the first rows in memory.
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
from readymade.encoding import Unreadable, encoding_of, lines

DELIMITERS = {",": "comma", ";": "semicolon", "\t": "tab", "|": "bar"}
SAMPLE = 200  # rows that show the delimiter and the header
MAX_ROW = 80_000  # characters, so that a row fits into a kanban with its header
MAX_COLUMNS = 10_000
MAX_UNIT_LINES = 3
_EXCEL_HINT = re.compile(r'"?sep=(.)"?[\r\n]*', re.IGNORECASE)
_EXCEL_TEXT = re.compile(r'="([^"]*)"')  # how exports keep Excel from dropping leading zeros
_UNIT = re.compile(
    r"[nµμumckMh]?(?:m|g|s|N|Nm|Pa|bar|V|A|VA|var|W|Wh|Hz|S|[lL])[23²³]?(?:/\S+)?|[°º] ?[CF]?|[℃℉%KΩ個回秒分]|1/\w+|dB\S*"
    r"|(?i:deg(?:rees)?[ .]?[CF]?|celsius|% ?r\.?[HF]\.?|RH ?%|percent|rpm|pp[mb]|psi|inch|sec|min|pcs|counts?|volts?|lux|ohm)"
)
_NO_NAME = re.compile(r"(?=.*\d)[\d\W]+|nan|#?n/a", re.IGNORECASE)  # such as a date or a time
_NO_DATA = re.compile(r"-*|\[.*\]|\(.*\)|(?i:[ymdhs]{2,4}(?:[-/.: ][ymdhs]{2,4})+)")


class Record(NamedTuple):
    """A row that is not empty."""

    line: int
    """Where it begins, from 1."""
    cells: list[str]
    """Without spaces around them."""


class CsvFile:
    """One file. All methods raise Unreadable and OSError. The arguments settle what the file leaves open."""

    _lines_before = 0
    pass_over: Callable[[int, str], None] | None = None
    """If set, it gets the line and the fault of each broken row, and `rows` goes on."""

    def __init__(
        self, file: Path, *, encoding: str = "", delimiter: str = "", header_line: int = 0, data_line: int = 0, columns: Sequence[str] = ()
    ) -> None:
        """`columns` names those of a file without a header, or replaces the names in `header_line`."""
        self._file = file
        self.encoding = encoding_of(file, encoding)
        first = next(self._lines(), "")
        hint = _EXCEL_HINT.fullmatch(first)
        if first.startswith(('"TOA5",', "TOA5,")):  # Campbell Scientific's loggers
            header_line, data_line = header_line or 2, data_line or 5
        # A title need not be CSV.
        self._skipped = max(header_line - 1, 1 if hint else 0)
        self.delimiter = delimiter or (hint[1] if hint else self._find_delimiter())
        sample = self._sample(self.delimiter)
        if header_line and sample and sample[0].line != header_line:
            raise Unreadable(f"line {header_line} is empty; correct 'headerLine'")
        self._header = Record(0, []) if not sample or (columns and not header_line) else sample[0] if header_line else _find_header(sample)
        self._units = data_line - 1 if data_line else _units_line(self._header, sample, bool(header_line))
        self.columns = _names(list(columns) or self._header.cells)
        """Their names, in order. One without a name is `column3` by its place."""

    @property
    def header(self) -> list[str]:
        """The names as the file has them."""
        return self._header.cells

    def rows(self) -> Iterator[tuple[int, dict[str, str]]]:
        """The line and the texts of each row below the header. A row that ends early has empty texts."""
        width = len(self.columns)
        for line, cells in self._records(self.delimiter):
            if line <= max(self._header.line, self._units) or cells == self._header.cells or (width > 1 and _is_comment(cells)):
                continue
            if len(cells) > width:
                cure = f"put a value with a {DELIMITERS.get(self.delimiter, 'delimiter')} in quotes, or set 'delimiter', 'headerLine' or 'columns'"
                self._broken(line, f"line {line} has {len(cells)} values for {width} columns; {cure}")
            else:
                yield line, dict(itertools.zip_longest(self.columns, cells, fillvalue=""))

    def _broken(self, line: int, fault: str) -> None:
        if not self.pass_over:
            raise Unreadable(fault) from None
        self.pass_over(line, fault)

    def _lines(self) -> Iterator[str]:
        return lines(self._file, self.encoding, MAX_ROW)

    def _records(self, delimiter: str) -> Iterator[Record]:
        """Without the empty cells at their ends, which a spreadsheet adds."""
        skipped = self._skipped
        while skipped := (yield from self._records_after(skipped, delimiter)):
            line = self._lines_before + skipped
            self._broken(line, f"a quote in line {line} is not closed within {MAX_ROW} characters; write a quote in a value twice")

    def _records_after(self, skipped: int, delimiter: str) -> Generator[Record, None, int]:
        """Returns the line in which a quote stays open, or 0 at the end of the file."""
        ended: list[bool] = []

        def source() -> Iterator[str]:
            yield from itertools.islice(self._lines(), skipped, None)
            ended.append(True)

        # Not strict, which would refuse a space after a quote. A quote that stays open shows at the end of the file.
        reader = csv.reader(source(), delimiter=delimiter, skipinitialspace=True)
        line = skipped + 1
        try:
            for found in reader:
                if ended or sum(map(len, found)) > MAX_ROW:
                    raise csv.Error
                cells = [_unwrapped(cell.strip()) for cell in found]
                while cells and not cells[-1]:
                    cells.pop()
                if cells:
                    yield Record(self._lines_before + line, cells)
                line = skipped + reader.line_num + 1
        except csv.Error:
            return line
        return 0

    def _sample(self, delimiter: str) -> list[Record]:
        return list(itertools.islice(self._records(delimiter), SAMPLE))

    def _find_delimiter(self) -> str:
        """That which divides most rows evenly. A comma must not win by the decimal commas, so it comes last among equals."""
        scores = {}
        for delimiter in DELIMITERS:
            with contextlib.suppress(Unreadable):
                sample = self._sample(delimiter)
                widths = Counter(len(cells) for _, cells in sample)
                divided = sum(count for width, count in widths.items() if width > 1)
                # In one column of numbers with decimal commas, the header is the only row that the comma does not divide.
                numbers = delimiter == "," and all(numerals.plain(",".join(cells), ",") for _, cells in sample[1:]) and widths[1] > 0
                if divided and not (numbers and len(sample[0].cells) == 1):
                    names = any(len(cells) >= max(widths.most_common(1)[0][0], 2) and _could_name(cells) for _, cells in sample)
                    scores[delimiter] = (2 * divided >= len(sample), names, divided, delimiter != ",")
        best = [delimiter for delimiter, score in scores.items() if score == max(scores.values())]
        if len(best) > 1:
            raise Unreadable(f"both a {DELIMITERS[best[0]]} and a {DELIMITERS[best[1]]} divide its rows; set 'delimiter'")
        return best[0] if best else ";"


class CsvTail(CsvFile):
    """The lines that were appended to a file, in a file of their own."""

    def __init__(self, file: Path, encoding: str, delimiter: str, header: list[str], columns: list[str], lines_before: int) -> None:
        self._file, self.encoding, self.delimiter, self.columns = file, encoding, delimiter, columns
        self._header, self._lines_before, self._skipped, self._units = Record(0, header), lines_before, 0, 0


def _find_header(sample: list[Record]) -> Record:
    """The first row of names that is as wide as the table. Narrower rows above it are a title."""
    rows = [record for record in sample if not _is_comment(record.cells)] or sample
    widths = Counter(len(cells) for _, cells in rows)
    width = max(widths, key=lambda one: (one > 1, widths[one], -one))
    wide = [record for record in rows if len(record.cells) >= width]
    # A few lines of "name;value" may outnumber the rows of a short table below them.
    wider = list(itertools.dropwhile(lambda record: len(record.cells) == width, wide))
    if (
        len(wider) > 1
        and _could_name(wider[0].cells)
        and len(wider[1].cells) > width
        and (_has_number(wider[1].cells) or _follows_gap(wider[0], sample))
    ):
        wide = wider
    header = next((record for record in wide if _could_name(record.cells)), None)
    if header is None and (names := [one for one in rows if one.line < wide[0].line and len(one.cells) > 1 and _could_name(one.cells)]):
        return names[-1]  # `rows` then tells which line has too many values
    if header is None or (header is not wide[0] and not _follows_gap(header, sample)):
        raise Unreadable(f"line {wide[0].line} has numbers where the header should be; set 'columns' if the file has no header, or else 'headerLine'")
    below = [record for record in wide if record.line > max(header.line, _units_line(header, sample)) and record.cells != header.cells]
    if 2 * sum(_has_number(cells) for _, cells in below) >= len(below):
        for record in below:
            if _could_name(record.cells) and all(record.cells) and (record is below[0] or _follows_gap(record, sample)):
                raise Unreadable(f"both line {header.line} and line {record.line} could be the header; set 'headerLine'")
    return header


def _units_line(header: Record, sample: list[Record], header_is_sure: bool = False) -> int:
    """The last of the lines between the header and the numbers that only describe them, as `mm` or `[bar]` do. Else 0."""
    below = [record for record in sample if record.line > header.line][: MAX_UNIT_LINES + 1]
    data = next((record for record in below if _has_number(record.cells)), None)
    if not header.line or not below:
        return 0
    if not data:  # a logger has just begun it
        only_units = len(below) == 1 and len(below[0].cells) > 1 and all(_NO_DATA.fullmatch(one) or _UNIT.fullmatch(one) for one in below[0].cells)
        return below[0].line if only_units else 0
    timed = any(":" in cell and cell[0].isdigit() for cell in data.cells)
    last = 0
    for line, cells in below[: below.index(data)]:
        pairs = itertools.zip_longest(cells, data.cells, fillvalue="")
        known = all(_NO_DATA.fullmatch(unit) or (_UNIT.fullmatch(unit) and _has_number([value])) for unit, value in pairs)
        # Where readings have a time, a line without one is no reading. But it may be the true header below a title.
        untimed = timed and not any(cell[:1].isdigit() and ":" in cell for cell in cells) and (header_is_sure or last or not cells[0])
        if not known and not untimed:
            break
        last = line
    return last


def _follows_gap(record: Record, sample: list[Record]) -> bool:
    return record.line > 1 and all(line != record.line - 1 for line, _ in sample)


def _has_number(cells: Iterable[str]) -> bool:
    return any(numerals.plain(cell, numerals.POINT) or numerals.plain(cell, numerals.COMMA) for cell in cells)


def _could_name(cells: list[str]) -> bool:
    return not _has_number(cells) and not any(map(_NO_NAME.fullmatch, cells))


def _is_comment(cells: list[str]) -> bool:
    return len(cells) == 1 and cells[0].startswith("#")


def _unwrapped(cell: str) -> str:
    return found[1] if cell.startswith("=") and (found := _EXCEL_TEXT.fullmatch(cell)) else cell


def _names(cells: list[str]) -> list[str]:
    names = [" ".join(cell.split()) or f"column{place}" for place, cell in enumerate(cells, 1)]
    if len(names) > MAX_COLUMNS:
        raise Unreadable(f"it has more than {MAX_COLUMNS} columns")
    if twice := [name for name, count in Counter(names).items() if count > 1]:
        raise Unreadable(f"two columns have the name '{twice[0]}'; name all of them with 'columns' and 'headerLine'")
    return names
