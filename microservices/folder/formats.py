"""Reads the rows of a CSV or JSON Lines file."""

import contextlib
import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import tzinfo
from pathlib import Path

import aion
import files
from aion.codec import encode
from aion.payloads import MEMBER
from readymade import csv_values, local_time, numerals
from readymade.csv_file import CsvFile, CsvTail
from readymade.encoding import UnreadableFileError, encoding_of, lines
from settings import FolderSettings

MAX_LINE = 200_000  # this many characters of a JSON line fit into a kanban, even if each takes several bytes
# The character for each value of the settings `delimiter` and `decimal`. An empty string means that it is detected.
CHARACTERS = {"auto": "", "comma": ",", "semicolon": ";", "tab": "\t", "bar": "|", "space": " ", "point": "."}
# A sample of the fields that are added to each row. They count toward a kanban's value limit.
_ORIGIN = {"folder": {"name": "", "line": 0}}
MAX_BROKEN = 1_000  # the most rows that one pass may skip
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
    # The decimal separator of each column.
    marks: dict[str, str] = field(default_factory=dict)
    times: dict[str, float] = field(default_factory=dict)
    """The most recent timestamp in each column, in epoch seconds."""


class Rows:
    """Iterates over the line number and fields of each row. `form` is up to date once the iteration has finished."""

    def __init__(self, file: Path, form: DetectedFormat, zone: tzinfo | None) -> None:
        """Validates `file`. Raises UnreadableFileError or OSError.

        If `form.lines` is 0, `file` holds the watched file from its start. Otherwise it holds only the lines appended after that many.
        """
        self.form = form
        self.broken: dict[int, str] = {}
        """The error of each skipped line, keyed by line number."""
        self._file = file
        self._zone = zone
        self._lines_before = form.lines
        self._encoding = self._find_encoding()
        self._rows = self._csv() if form.settings["format"] == "csv" else self._json_lines()
        for text in lines(file, self._encoding, MAX_LINE):
            form.lines += 1
            # Appended lines may not match the encoding of the earlier ones. U+FFFD marks bytes that could not be decoded.
            if self._lines_before and "\ufffd" in text:
                self._skip_line(form.lines, f"line {form.lines} has bytes that are not {self._encoding}")
            elif not form.encoding and (not text.isascii() or self._encoding != "utf-8"):
                form.encoding = files.wide_encoding(file) or self._encoding
        if self.broken and not self._lines_before and form.lines - len(self.broken) < MIN_VALID_RATIO * len(self.broken):
            raise UnreadableFileError(self.broken[min(self.broken)])

    def __iter__(self) -> Iterator[Row]:
        return ((line, {name: self._zoned(name, value) for name, value in fields.items()}) for line, fields in self._rows if line not in self.broken)

    def _find_encoding(self) -> str:
        configured = self.form.settings.get("encoding", "")
        if not self._lines_before:
            return encoding_of(self._file, configured)
        with contextlib.suppress(UnreadableFileError):
            return self.form.encoding or encoding_of(self._file, configured)
        return "utf-8"

    def _skip_line(self, line: int, fault: str) -> None:
        self.broken[line] = fault
        if len(self.broken) > MAX_BROKEN:
            raise UnreadableFileError(self.broken[min(self.broken)])

    def _csv(self) -> Iterator[Row]:
        form, settings = self.form, self.form.settings
        if self._lines_before:
            table: CsvFile = CsvTail(self._file, self._encoding, form.delimiter, form.header, form.columns, self._lines_before)
        else:
            table = CsvFile(
                self._file,
                encoding=self._encoding,
                delimiter=CHARACTERS[settings["delimiter"]],
                header_line=settings.get("headerLine", 0),
                data_line=settings.get("dataLine", 0),
                columns=settings.get("columns", ()),
            )
            _check(dict.fromkeys(table.columns), "the header")
            form.delimiter, form.header, form.columns = table.delimiter, table.header, table.columns
        table.pass_over = self._skip_line
        return csv_values.values(table, CHARACTERS[settings["decimal"]], settings.get("texts", ()), form.marks)

    def _json_lines(self) -> Iterator[Row]:
        def non_empty() -> Iterator[tuple[int, str]]:
            return (one for one in enumerate(lines(self._file, self._encoding, MAX_LINE), self._lines_before + 1) if one[1].strip())

        for line, text in non_empty():
            try:
                _check(_fields(line, text), f"line {line}")
            except UnreadableFileError as fault:
                self._skip_line(line, str(fault))
        return ((line, _fields(line, text)) for line, text in non_empty() if line not in self.broken)

    def _zoned(self, name: str, value: object) -> object:
        """Adds the plant's UTC offset to a local timestamp. Returns other values unchanged."""
        if not self._zone or not isinstance(value, str) or name in self.form.settings.get("texts", ()):
            return value
        if not (moment := local_time.of_logger(value, self._zone, self.form.times.get(name, 0))):
            return value
        self.form.times[name] = moment.timestamp()
        return moment.isoformat()


def is_whole_json(line: bytes) -> bool:
    """Returns whether the line is a complete JSON object or array, and therefore not the start of a longer line."""
    try:
        return isinstance(json.loads(line), dict | list)
    except (ValueError, RecursionError):
        return False


def _fields(line: int, text: str) -> Mapping[str, object]:
    try:
        value = _DECODER.decode(text)
    except (ValueError, RecursionError) as error:
        where = f"{error.msg} at column {error.pos + 1}" if isinstance(error, json.JSONDecodeError) else error
        raise UnreadableFileError(f"line {line} is not one value of JSON: {where}") from None
    return value if isinstance(value, dict) else {"body": value}


def _object(members: list[tuple[str, object]]) -> dict[str, object]:
    fields = dict(members)
    if len(fields) < len(members):
        raise ValueError("an object has a name twice")
    return fields


# Accept NaN and Infinity, which are not valid JSON but are written by Python and many devices.
_DECODER = json.JSONDecoder(
    object_pairs_hook=_object, parse_float=numerals.float_or_text, parse_constant=lambda word: None if word == "NaN" else word
)


def _check(fields: Mapping[str, object], place: str) -> None:
    # Reject payload references, because the next microservice would read and delete whatever they point to.
    if MEMBER in fields:
        raise UnreadableFileError(f"{place} has the field '{MEMBER}', which is AION's own")
    try:
        encode(aion.Kanban(metadata={**_ORIGIN, **fields}))
    except aion.Refused as refusal:
        raise UnreadableFileError(f"{place} does not fit into a kanban: {refusal}") from None
