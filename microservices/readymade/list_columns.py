"""Finds the columns of a tag list or machine list, by their built-in headers and by the setting `columns`.

That setting maps a column's key to a header, to a column number from 1, or to an empty text for no column. ColumnMapping.java applies the
same rules for `aionctl check`.
"""

import csv
import itertools
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from readymade import numerals
from readymade.csv_file import MAX_ROW_CHARS, SAMPLE_ROWS, CsvFile
from readymade.encoding import UnreadableFileError, encoding_of, lines
from readymade.values import format_for_message

MAX_COLUMNS = 200
MAX_PRINTED_HEADERS = 60
_COLUMN_NUMBER = re.compile(r"[1-9][0-9]?|1[0-9]{2}")

Row = Mapping[str, str]
"""The cells of one row, keyed as in `headers` of settings.json. Columns that the file lacks are absent."""


class ListColumns(NamedTuple):
    """The columns that one kind of list may have."""

    headers: Mapping[str, str]
    """The built-in headers by column key, separated by spaces."""
    address_keys: Sequence[str]
    """The keys of which a list needs one, besides `name`."""
    setting_keys: Mapping[str, str]
    """The key in the setting `columns` by column key, where the two differ."""

    def rows(self, path: Path, setting: Mapping[str, str]) -> Iterator[tuple[int, Row]]:
        """Yields the data rows with their line numbers. Raises UnreadableFileError or OSError.

        The header is the first line with the needed columns, so a title above it is ignored.
        """
        mapping = {key: setting[name] for key in self.headers if (name := self.setting_keys.get(key, key)) in setting}
        # A mapping that numbers the name and names no header needs no header.
        is_headerless = bool(mapping.get("name")) and not _missing_headers([], mapping)
        positions = self._positions([], mapping) if is_headerless else {}
        fullest: list[str] = []
        try:
            delimiter = _likeliest_delimiter(path) if is_headerless else ""
            for line, row in CsvFile(path, delimiter=delimiter, columns=[str(position) for position in range(MAX_COLUMNS)]).rows():
                cells = list(row.values())
                if not positions:
                    positions = {} if is_headerless else self._positions(cells, mapping)
                    fullest = max(fullest, [cell for cell in cells if cell], key=len)
                elif any(cells[position] for position in positions.values()) and (is_headerless or self._positions(cells, mapping) != positions):
                    yield line, {key: cells[at] if key in ("name", "scope") else numerals.plain(cells[at]) for key, at in positions.items()}
        except UnreadableFileError as error:  # replace the hint, which refers to settings of the `folder` connector
            raise UnreadableFileError(f"{str(error).partition('; ')[0]}; save it as CSV in UTF-8") from None
        if not positions:
            missing = _missing_headers(fullest, mapping)
            needed = f"that 'columns' names, such as '{missing[0]}'" if missing else f"Name and {self.address_keys[0].title()}"
            raise UnreadableFileError(
                f"no line has the headers {needed}; it has {', '.join(map(format_for_message, fullest[:MAX_PRINTED_HEADERS])) or 'no text'}; "
                f"add this setting, with a header or a column number for each HEADER: "
                f"columns: {{{self.setting_keys['name']}: HEADER, {self.address_keys[0]}: HEADER}}"
            )

    def _positions(self, cells: list[str], mapping: Mapping[str, str]) -> dict[str, int]:
        """Returns the position of each known column if the cells are a header, or else an empty dict."""
        if _missing_headers(cells, mapping):
            return {}
        mapped = {key: _position(column, cells) for key, column in mapping.items()}
        # A mapped column loses its built-in meaning.
        by_title = {re.sub(r"[\W_]", "", cell.lower()): at for at, cell in reversed(list(enumerate(cells))) if cell and at not in mapped.values()}
        built_in = {key: next((by_title[title] for title in titles.split() if title in by_title), -1) for key, titles in self.headers.items()}
        positions = {key: position for key, position in (built_in | mapped).items() if position >= 0}
        return positions if "name" in positions and any(key in positions for key in self.address_keys) else {}


def _likeliest_delimiter(path: Path) -> str:
    """Returns the delimiter that splits the most lines, as CsvText.java does, or an empty text if the file names its own.

    CsvFile prefers a delimiter that yields a header, which misleads it in a list that has none.
    """
    sample = [line for line in itertools.islice(lines(path, encoding_of(path), MAX_ROW_CHARS), SAMPLE_ROWS) if not line.startswith("#")]
    if sample and sample[0].lower().startswith(("sep=", '"sep=')):
        return ""

    def score(mark: str) -> int:  # a mark that only pads the end of a line counts less
        rows = (next(csv.reader([line], delimiter=mark, skipinitialspace=True)) or [""] for line in sample)
        return sum(min(len(cells), 2) + min(sum(bool(cell.strip()) for cell in cells), 2) for cells in rows)

    return max(";\t|,", key=score)


def _missing_headers(cells: list[str], mapping: Mapping[str, str]) -> list[str]:
    return [column for column in mapping.values() if column and _position(column, cells) < 0]


def _position(column: str, cells: list[str]) -> int:
    """Returns the position of a mapped column, or -1. Case and spaces do not matter, but signs do."""
    if _COLUMN_NUMBER.fullmatch(column):
        return int(column) - 1
    wanted = "".join(column.lower().split())
    return next((position for position, cell in enumerate(cells) if cell and "".join(cell.lower().split()) == wanted), -1)
