"""Reads the rows of a CSV or JSON Lines file."""

import contextlib
import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime, tzinfo
from pathlib import Path

import aion
import files
import repeated_hour
from aion.codec import encode
from aion.payloads import MEMBER
from readymade import csv_values, local_time, numerals
from readymade.csv_file import CsvFile, CsvTail
from readymade.encoding import UnreadableFileError, encoding_of, lines
from settings import FolderSettings

MAX_LINE_CHARS = 200_000  # a JSON line of this length fits into a kanban, even if each character takes several bytes
# The character for each value of the settings `delimiter` and `decimal`. An empty string means that it is detected.
CHARACTERS = {"auto": "", "comma": ",", "semicolon": ";", "tab": "\t", "bar": "|", "space": " ", "point": "."}
# A sample of the fields that are added to each row. They are included when checking that a row fits into a kanban.
_ORIGIN_SAMPLE = {"folder": {"name": "", "line": 0}}
MAX_MALFORMED_ROWS = 1_000  # the most rows that one pass may skip
MIN_VALID_RATIO = 4  # minimum valid rows per malformed row in a new file; with fewer, the settings are probably wrong
Row = tuple[int, Mapping[str, object]]


@dataclass
class DetectedFormat:
    """The format detected in a file so far. It allows appended lines to be parsed without rereading earlier ones.

    It is stored as JSON, under these field names.
    """

    settings: FolderSettings
    # The number of lines parsed so far.
    lines: int = 0
    encoding: str = ""
    """Empty as long as the file contains only ASCII."""
    delimiter: str = ""
    header: list[str] = field(default_factory=list)
    columns: list[str] = field(default_factory=list)
    # The decimal mark (point or comma) of each column.
    marks: dict[str, str] = field(default_factory=dict)
    times: dict[str, float] = field(default_factory=dict)
    """The most recent timestamp in each column, in epoch seconds."""


class FileRows:
    """Iterates over the line number and fields of each row. `file_format` is up to date once the iteration has finished."""

    def __init__(self, file: Path, file_format: DetectedFormat, zone: tzinfo | None, modified: float, previous_times: Mapping[str, float]) -> None:
        """Validates `file`. Raises UnreadableFileError or OSError.

        If `file_format.lines` is 0, `file` holds the watched file from its start. Otherwise it holds only the lines that follow the first
        `file_format.lines` lines. `modified` is the watched file's modification time, and `previous_times` has the `times` of the file that
        was read before it.
        """
        self.file_format = file_format
        self.errors_by_line: dict[int, str] = {}
        """The error of each skipped line, keyed by line number."""
        self._file = file
        self._zone, self._modified, self._previous_times = zone, modified, previous_times
        self._folds: dict[str, Iterator[int | None]] = {}  # for each column, the folds of its times in the repeated hour
        self._lines_before = file_format.lines
        self._encoding = self._find_encoding()
        self._parse = self._csv if file_format.settings["format"] == "csv" else self._json_lines
        self._rows = self._parse()
        for text in lines(file, self._encoding, MAX_LINE_CHARS):
            file_format.lines += 1
            # Appended lines may not match the encoding of the earlier ones. U+FFFD marks bytes that could not be decoded.
            if self._lines_before and "\ufffd" in text:
                self._skip_line(file_format.lines, f"line {file_format.lines} has bytes that are not valid {self._encoding}")
            elif not file_format.encoding and (not text.isascii() or self._encoding != "utf-8"):
                file_format.encoding = files.wide_encoding(file) or self._encoding
        if not self._lines_before and file_format.lines - len(self.errors_by_line) < MIN_VALID_RATIO * len(self.errors_by_line):
            raise UnreadableFileError(self.errors_by_line[min(self.errors_by_line)])

    def __iter__(self) -> Iterator[Row]:
        return (
            (line, {name: self._with_offset(name, value) for name, value in fields.items()})
            for line, fields in self._rows
            if line not in self.errors_by_line
        )

    def _find_encoding(self) -> str:
        configured = self.file_format.settings.get("encoding", "")
        if not self._lines_before:
            return encoding_of(self._file, configured)
        with contextlib.suppress(UnreadableFileError):
            return self.file_format.encoding or encoding_of(self._file, configured)
        return "utf-8"

    def _skip_line(self, line: int, message: str) -> None:
        self.errors_by_line[line] = message
        if len(self.errors_by_line) > MAX_MALFORMED_ROWS:
            raise UnreadableFileError(self.errors_by_line[min(self.errors_by_line)])

    def _csv(self) -> Iterator[Row]:
        file_format, settings = self.file_format, self.file_format.settings
        if self._lines_before:
            table: CsvFile = CsvTail(self._file, self._encoding, file_format.delimiter, file_format.header, file_format.columns, self._lines_before)
        else:
            table = CsvFile(
                self._file,
                encoding=self._encoding,
                delimiter=CHARACTERS[settings["delimiter"]],
                header_line=settings.get("headerLine", 0),
                data_line=settings.get("dataLine", 0),
                columns=settings.get("columns", ()),
            )
            _check_fits_kanban(dict.fromkeys(table.columns), "the header")
            file_format.delimiter, file_format.header, file_format.columns = table.delimiter, table.header, table.columns
        table.on_malformed_row = self._skip_line
        return csv_values.values(table, CHARACTERS[settings["decimal"]], settings.get("texts", ()), file_format.marks)

    def _json_lines(self) -> Iterator[Row]:
        def non_empty() -> Iterator[tuple[int, str]]:
            numbered = enumerate(lines(self._file, self._encoding, MAX_LINE_CHARS), self._lines_before + 1)
            return ((line, text) for line, text in numbered if text.strip())

        for line, text in non_empty():
            try:
                _check_fits_kanban(_parse_line(line, text), f"line {line}")
            except UnreadableFileError as error:
                self._skip_line(line, str(error))
        return ((line, _parse_line(line, text)) for line, text in non_empty() if line not in self.errors_by_line)

    def _with_offset(self, name: str, value: object) -> object:
        """Adds the plant's UTC offset to a local timestamp. Returns other values unchanged, and also a time whose offset is unclear."""
        if name in self.file_format.settings.get("texts", ()) or not (timestamp := self._local_time(value)):
            return value
        if (fold := next(self._folds.setdefault(name, self._read_folds(name))) if repeated_hour.shift_of(timestamp) else 0) is None:
            return value
        self.file_format.times[name] = timestamp.replace(fold=fold).timestamp()
        return timestamp.replace(fold=fold).isoformat()

    def _local_time(self, value: object) -> datetime | None:
        return local_time.parse_local(value, self._zone) if self._zone and isinstance(value, str) else None

    def _read_folds(self, name: str) -> Iterator[int | None]:
        """Reads the column a second time, ahead of the rows, because later rows may decide an offset."""
        column = filter(None, (self._local_time(fields.get(name)) for line, fields in self._parse() if line not in self.errors_by_line))
        yield from repeated_hour.folds(column, self.file_format.times.get(name, 0), self._modified, self._previous_times.get(name, 0))


def is_whole_json(line: bytes) -> bool:
    """Returns whether the line is a complete JSON object or array, and therefore not the start of a longer line."""
    try:
        return isinstance(json.loads(line), dict | list)
    except (ValueError, RecursionError):
        return False


def _parse_line(line: int, text: str) -> Mapping[str, object]:
    try:
        value = _DECODER.decode(text)
    except (ValueError, RecursionError) as error:
        where = f"{error.msg} at column {error.pos + 1}" if isinstance(error, json.JSONDecodeError) else error
        raise UnreadableFileError(f"line {line} is not a single JSON value: {where}") from None
    return value if isinstance(value, dict) else {"body": value}


def _parse_object(members: list[tuple[str, object]]) -> dict[str, object]:
    fields = dict(members)
    if len(fields) < len(members):
        raise ValueError("an object has a duplicate key")
    return fields


# Accept NaN and Infinity, which are not valid JSON but are written by Python and many devices.
_DECODER = json.JSONDecoder(
    object_pairs_hook=_parse_object, parse_float=numerals.float_or_text, parse_constant=lambda word: None if word == "NaN" else word
)


def _check_fits_kanban(fields: Mapping[str, object], place: str) -> None:
    # Reject payload references, because the next microservice would read and delete whatever they point to.
    if MEMBER in fields:
        raise UnreadableFileError(f"{place} has the field '{MEMBER}', which is reserved for AION")
    try:
        encode(aion.Kanban(metadata={**_ORIGIN_SAMPLE, **fields}))
    except aion.Refused as refusal:
        raise UnreadableFileError(f"{place} does not fit into a kanban: {refusal}") from None
