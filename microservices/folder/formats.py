"""The rows of a file in CSV or JSON Lines."""

import json
from collections.abc import Iterator, Mapping
from pathlib import Path

import aion
from aion.codec import encode
from aion.payloads import MEMBER
from readymade import csv_values, numerals
from readymade.csv_file import CsvFile
from readymade.encoding import Unreadable, encoding_of, lines
from settings import FolderSettings

MAX_LINE = 200_000  # characters of JSON Lines: in any alphabet, they fit into a kanban
CHARACTERS = {"auto": "", "comma": ",", "semicolon": ";", "tab": "\t", "bar": "|", "space": " ", "point": "."}
_ORIGIN = {"folder": {"name": "", "line": 0}}  # each row gets it, and it counts against the limit of values
Rows = Iterator[tuple[int, Mapping[str, object]]]


def rows(file: Path, settings: FolderSettings) -> Rows:
    """The line and the fields of each. Checks the whole file before it returns, and raises Unreadable or OSError then."""
    return _csv(file, settings) if settings["format"] == "csv" else _json_lines(file, encoding_of(file, settings.get("encoding", "")))


def _csv(file: Path, settings: FolderSettings) -> Rows:
    table = CsvFile(
        file,
        encoding=settings.get("encoding", ""),
        delimiter=CHARACTERS[settings["delimiter"]],
        header_line=settings.get("headerLine", 0),
        columns=settings.get("columns", ()),
    )
    _check(dict.fromkeys(table.columns), "the header")
    return csv_values.values(table, CHARACTERS[settings["decimal"]], settings.get("texts", ()))


def _json_lines(file: Path, encoding: str) -> Rows:
    def read() -> Rows:
        return ((line, _fields(line, text)) for line, text in enumerate(lines(file, encoding, MAX_LINE), 1) if text.strip())

    for line, fields in read():
        _check(fields, f"line {line}")
    return read()


def _fields(line: int, text: str) -> Mapping[str, object]:
    try:
        value = _DECODER.decode(text)
    except (ValueError, RecursionError) as error:
        where = f"{error.msg} at column {error.pos + 1}" if isinstance(error, json.JSONDecodeError) else error
        raise Unreadable(f"line {line} is not one value of JSON: {where}") from None
    return value if isinstance(value, dict) else {"body": value}


def _object(members: list[tuple[str, object]]) -> dict[str, object]:
    fields = dict(members)
    if len(fields) < len(members):
        raise ValueError("an object has a name twice")
    return fields


# Python and many devices write NaN and Infinity, which JSON lacks.
_DECODER = json.JSONDecoder(
    object_pairs_hook=_object, parse_float=numerals.float_or_text, parse_constant=lambda word: None if word == "NaN" else word
)


def _check(fields: Mapping[str, object], place: str) -> None:
    # A file must not name payloads: the next microservice would read and delete them.
    if MEMBER in fields:
        raise Unreadable(f"{place} has the field '{MEMBER}', which is AION's own")
    try:
        encode(aion.Kanban(metadata={**_ORIGIN, **fields}))
    except aion.Refused as refusal:
        raise Unreadable(f"{place} does not fit into a kanban: {refusal}") from None
