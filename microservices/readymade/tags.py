"""Reads tag lists: CSV files with a row for each value (tag) to read from a machine, as vendors and TIA Portal export them.

A connector's setting `read` either maps names to addresses, or names such a file. The connector's settings.json is the schema of its
settings. There, `headers` gives each column a key and lists the titles that vendors use for it. A deadband is the amount by which a value
must change before the change counts.
"""

import itertools
import os
import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Context, Decimal
from pathlib import Path
from typing import Any

from readymade.encoding import UnreadableFileError
from readymade.followed import WatchedList
from readymade.list_columns import ListColumns
from readymade.list_columns import Row as Row  # noqa: PLC0414 - the dialects import it from here
from readymade.retry import log, one_line
from readymade.schema import accepts
from readymade.values import ValueRefusedError, field_name, format_for_message

MAX_TAGS = 20_000  # all values of a reading have to fit into one kanban
MAX_NAME_CHARS = 63  # the longest name that the setting `read` allows
MAX_LOGGED_ROWS = 20  # skipped rows that are logged individually
KEPWARE_TYPES = {"BOOLEAN": "BOOL", "SHORT": "INT", "LONG": "DINT", "LLONG": "LINT", "QWORD": "LWORD", "FLOAT": "REAL", "DOUBLE": "LREAL"}
RANGE_COLUMNS = ("rawLow", "rawHigh", "scaledLow", "scaledHigh")
FILLER_NAME = re.compile(r"(?:reserved?|reserviert|spare|not used|unused|予約|予備)[\W\d]*", re.IGNORECASE)
DEADBAND_PATTERN = re.compile(r"(?![1-9]\d{0,2}[.,]\d{3}$)\d*[.,]?\d+(?:[Ee][+-]?\d\d?)?")  # rejects 1,000, which may mean one or a thousand
ADDRESS_COLUMNS = ("address", "hex", "offset")

AddressOf = Callable[[Row], str]
"""Returns a row's address in the syntax of `read`, or an empty string if the row is not a value. Raises ValueRefusedError."""


class TagList(dict[str, str]):
    """Maps tag names to addresses."""

    def __init__(self) -> None:
        self.deadbands: dict[str, Decimal] = {}
        """The deadbands of the tags that specify their own."""


def addresses_to_read(
    read: dict[str, str] | str, schema: Mapping[str, Any], dialect: Callable[[Sequence[Row]], AddressOf], columns: Mapping[str, str] | None = None
) -> dict[str, str]:
    """Returns the addresses by name: either the `read` setting itself, or the tags of the file that it names.

    Invalid rows are logged and skipped. Exits if the whole file is unusable. `schema` holds the properties of settings.json.

    `dialect` takes all rows, and returns the function that converts a row to the protocol's address. `dialect` raises UnreadableFileError
    if the rows are ambiguous. `columns` is the setting of that name.
    """
    if not isinstance(read, str):
        return read
    path = Path(os.environ.get("AION_SERVICES_DIR", ""), read)
    # WatchedList detects changes by comparing this result. Include the deadbands, because TagList's equality ignores them.
    return WatchedList(path, lambda: (tags := _tag_list(path, schema, dialect, columns or {}), tags.deadbands)).content[0]


def _tag_list(path: Path, schema: Mapping[str, Any], dialect: Callable[[Sequence[Row]], AddressOf], columns: Mapping[str, str]) -> TagList:
    try:
        rows = _rows(path, schema["read"]["headers"], columns)
        addresses, errors = _addresses(rows, dialect(list(rows.values())), schema["read"]["additionalProperties"])
    except (OSError, UnreadableFileError) as error:
        raise SystemExit(f"the tag list {path} can't be used: {getattr(error, 'strerror', error)}") from None
    log_skipped_rows(f"the tag list {path}", errors)
    if not addresses:
        raise SystemExit(f"the tag list {path} has no value that can be read")
    return addresses


def log_skipped_rows(subject: str, errors: Sequence[str]) -> None:
    """Logs the first skipped rows of a list, and the number of further ones."""
    for error in errors[:MAX_LOGGED_ROWS]:
        log.warning("%s: skipped %s", subject, one_line(error))
    if len(errors) > MAX_LOGGED_ROWS:
        log.warning("%s: skipped %d more lines", subject, len(errors) - MAX_LOGGED_ROWS)


def scale_formatter(rows: Sequence[Row]) -> Callable[[Row], str]:
    """Returns a function that formats a row's factor and offset as an address suffix.

    Raises UnreadableFileError for an ambiguous list. The returned function raises ValueRefusedError for an invalid row.
    """
    if any(re.search("[1-9]", row.get("offset", "")) and ("address" in row or "hex" in row) for row in rows):
        raise UnreadableFileError(
            "its column Offset may belong to the address or to the value; rename it to 'Value offset' if it is added to the value, or remove it"
        )
    cells = [row.get(column, "") for row in rows for column in ("factor", "divisor", "scale", "valueOffset", *RANGE_COLUMNS)]
    # A cell such as 0,5 proves the list's decimal mark. Without such proof, 1,000 is ambiguous and is rejected.
    proven_marks = {match[1] for cell in cells if (match := re.fullmatch(r"-?0([.,])\d+", cell))}

    def number(row: Row, column: str, default: int) -> Decimal:
        # A cell of only dashes counts as empty.
        text = row.get(column, "").strip("-") and row[column]
        ambiguous = re.fullmatch(r"[+-]?[1-9]\d{0,2}([.,])\d{3}", text)
        if text and not re.fullmatch(r"[+-]?\d+(?:[.,]\d+)?(?:[Ee][+-]?\d\d?)?", text) or (ambiguous and ambiguous[1] not in proven_marks):
            raise ValueRefusedError(f"'{text}' is not a plain number")
        return Decimal(text.replace(",", ".") or default)

    def suffix(row: Row) -> str:
        scale_cell = row.get("scale", "").lower()
        if scale_cell == "linear":
            return _linear_suffix(row, *(number(row, column, 0) for column in RANGE_COLUMNS))
        scale = Decimal(1) if scale_cell == "none" else number(row, "scale", 1)
        divisor, offset = number(row, "divisor", 1), number(row, "valueOffset", 0)
        if abs(scale) > 1:
            raise UnreadableFileError(
                f"a scale or gain of {scale} is ambiguous: some vendors multiply, others divide; rename the column to Factor or Divisor"
            )
        if not divisor:
            raise ValueRefusedError("its divisor is 0")
        factor = (number(row, "factor", 1) * scale / divisor).normalize()
        return (f" * {factor:f}" if factor != 1 else "") + (f" {'-' if offset < 0 else '+'} {abs(offset):f}" if offset else "")

    return suffix


def _linear_suffix(row: Row, raw_low: Decimal, raw_high: Decimal, low: Decimal, high: Decimal) -> str:
    """Converts Kepware's linear scaling to a suffix. Does not clamp, which would make a broken wire look like a normal value."""
    if raw_low == raw_high or low == high or not all(map(row.get, RANGE_COLUMNS)):
        raise ValueRefusedError("linear scaling needs two ranges, in Raw Low, Raw High, Scaled Low and Scaled High")
    sign = -1 if row.get("negate", "").lower() in ("1", "true", "yes") else 1
    factor = Context(prec=20).divide(sign * (high - low), raw_high - raw_low)
    # Derive the offset from the rounded factor, so that zero is exact. For other values, the error is below a float's precision.
    offset = factor * (low * (raw_high - raw_low) / (high - low) - raw_low)
    return f" * {factor.normalize():f} {offset.normalize():+f}"


def _rows(path: Path, headers: Mapping[str, str], columns: Mapping[str, str]) -> dict[int, Row]:
    """Returns the rows that describe tags, keyed by line number."""
    all_rows = ListColumns(headers, ADDRESS_COLUMNS, {"name": "tag"}).rows(path, columns)
    tags = ((line, row) for line, row in all_rows if any(map(row.get, ADDRESS_COLUMNS)) and _is_tag(row))
    rows = dict(itertools.islice(tags, MAX_TAGS + 1))
    if len(rows) > MAX_TAGS:
        raise UnreadableFileError(f"it has more than {MAX_TAGS} tags; remove those that you don't need")
    return rows


def _is_tag(row: Row) -> bool:
    """Filters out the comments and add-on instruction parameters in a Studio 5000 export, which have no address of their own."""
    return "scope" not in row or (row.get("record", "TAG").upper() in ("TAG", "ALIAS") and not row["scope"].upper().endswith(":AOI"))


def _with_qualified_names(rows: Mapping[int, Row]) -> Iterator[tuple[int, Row]]:
    """Prefixes a name that occurs several times with its structure or program, as in Motor1.Speed.

    The first occurrence is also yielded under its plain name.
    """
    counts, seen = Counter(row["name"] for row in rows.values()), set()
    path: list[str] = []
    # `path` holds the enclosing structures, and `new_structures` those that have started since the last plain member.
    new_structures: list[str] = []
    for (line, row), following in itertools.zip_longest(rows.items(), list(rows.values())[1:]):
        # The list does not show nesting, but a structure or an array of structures has the same offset as its first member.
        if following and "address" not in row and row.get("offset") and row["offset"] == following["offset"]:
            new_structures = [*(structure for structure in new_structures if not row["name"].startswith(f"{structure}[")), row["name"]]
        elif new_structures:
            path, new_structures = path[: -len(new_structures)] + new_structures, []
        if "scope" in row:
            path = [row["scope"]] if row["scope"] else []
        needs_prefix = path and not new_structures and counts[row["name"]] > 1
        if not needs_prefix or row["name"] not in seen:
            yield line, row
        if needs_prefix:
            yield line, {**row, "name": ".".join([*path, row["name"]])}
        seen.add(row["name"])


def _addresses(rows: Mapping[int, Row], address_of: AddressOf, address_schema: Mapping[str, Any]) -> tuple[TagList, list[str]]:
    """Returns the valid tags, and a message for each invalid row or deadband. `address_schema` is the schema of an address."""
    addresses = TagList()
    first_lines: dict[str, int] = {}
    errors = []
    for line, row in _with_qualified_names(rows):
        name = field_name(row["name"])
        try:
            if FILLER_NAME.fullmatch(row["name"]) or not (address := address_of(row)):
                continue
            if not row["name"] or len(name) > MAX_NAME_CHARS + len(row.get("scope", "")):
                raise ValueRefusedError(f"a name needs 1 to {MAX_NAME_CHARS} characters")
            if (first := first_lines.setdefault(name, line)) != line:
                raise ValueRefusedError(f"line {first} already has the same name; rename one of the tags")
            if not accepts(address_schema, re.sub(r"(\.\d{9})\d+", r"\1", address)):  # a computed factor has more decimals than a typed one
                raise ValueRefusedError(f"'{address}' is not {address_schema['title']}")
            addresses[name] = address
            if cell := row.get("deadband", "").strip("-") and row["deadband"]:
                is_plain = DEADBAND_PATTERN.fullmatch(cell)
                addresses.deadbands[name] = Decimal(cell.replace(",", ".") if is_plain else 0)
                if not is_plain:
                    errors.append(f"the deadband of line {line}, '{name}': {format_for_message(cell)} is not a plain number, so every change is sent")
        except ValueRefusedError as refusal:
            errors.append(f"line {line}, '{row['name'][:MAX_NAME_CHARS]}': {refusal}")
    return addresses, errors
