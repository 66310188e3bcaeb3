"""Runs a statement for each kanban, and forwards the kanban with the resulting rows."""

import base64
import math
import re
from collections.abc import Sequence
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal

import aion
import columns
from database import Database, DatabaseError, Fault, RowReader
from readymade import numerals, template
from readymade.retry import TryLater

_IN_QUOTES = re.compile(r"\{[^\W\d][\w.]*\??\}|\{\$\w+\}")  # finds a placeholder within a quoted string; other braces there are JSON or an array


class Query:
    """A user's SQL statement. Kanban values are passed only as bound parameters."""

    def __init__(self, database: Database, query: str) -> None:
        """Exits if a placeholder is inside quotes."""
        self._database = database
        self._placeholders: list[str] = []
        parts = re.compile(rf"(?P<quoted>{database.quoted_pattern})|--[^\n]*|/\*.*?\*/|(?P<value>{template.PLACEHOLDER.pattern})", re.DOTALL)
        self._statement = parts.sub(self._replace_placeholder, database.escape(query))

    def run(self, work: aion.Work) -> None:
        """Runs the query and forwards the kanban. Commits only if the rows fit into a kanban."""
        database, kanban = self._database, work.kanban
        values = self._values(work)
        try:
            database.connect()
            with database.transaction():
                names, found = database.run(self._statement, values)
                rows = [row_to_fields(names, row) for row in found]
                work.finish({**kanban.metadata, "rows": rows}, success=True, files=kanban.file_list, data_path=kanban.data_path)
        except aion.Refused as refusal:
            raise aion.GiveUp(f"the rows do not fit into a kanban ({refusal}); narrow the query, or give it a LIMIT") from None
        except DatabaseError as error:
            work.outputs.clear()  # the transaction was not committed
            if error.fault in (Fault.VALUES, Fault.NULL, Fault.POLICY):
                raise aion.GiveUp(f"{database.name} refuses its query: {error}") from None
            raise TryLater(f"{database.name} does not run the query: {error}") from None

    def stream(self, work: aion.Work, read: RowReader) -> list[str]:
        """Like `Database.stream`, but closes the connection afterwards, because the server may drop it before the next lookup."""
        database = self._database
        try:
            database.connect()
            with database.transaction():
                return database.stream(self._statement, self._values(work), read)
        finally:
            database.close()

    def _values(self, work: aion.Work) -> list[object]:
        return [self._to_parameter(template.value(placeholder, work)) for placeholder in self._placeholders]

    def _replace_placeholder(self, part: re.Match[str]) -> str:
        """Replaces a placeholder with a parameter marker and records it. Leaves quoted text and comments unchanged."""
        if part["quoted"] and (inner := _IN_QUOTES.search(part["quoted"])):
            raise SystemExit(f"{inner[0]} is in quotes in 'query'; remove the quotes, and join it to other text with || or CONCAT")
        if not part["value"]:
            return part[0]
        # Undo the escaping of % that `Database.escape` has applied to the placeholder too.
        self._placeholders.append(part["value"].replace(self._database.escape("%"), "%"))
        return self._database.parameter(len(self._placeholders))

    def _to_parameter(self, value: object) -> object:
        if value is None or isinstance(value, int | float):
            return value
        text = template.as_text(value)
        # Convert to UTC, because a server drops the offset when comparing with a timestamp that has no zone.
        moment = columns.parse_with_zone(text) if self._database.has_timestamps else None
        return to_json(moment) if moment and moment.utcoffset() else text


def row_to_fields(names: list[str], row: Sequence[object]) -> dict[str, object]:
    """Converts a row to kanban fields. Raises TryLater if two columns have the same name."""
    values = dict(zip(names, map(to_json, row), strict=True))
    if len(values) < len(names):
        raise TryLater(f"two columns of 'query' have the name '{max(names, key=names.count)}'; rename one with AS")
    return values


def to_json(value: object) -> object:
    """Converts a database value to a JSON value."""
    if isinstance(value, Decimal):
        return to_json(float(value)) if not value.is_finite() else int(value) if value == int(value) else numerals.float_or_text(f"{value:f}")
    if isinstance(value, float) and not math.isfinite(value):
        return None if math.isnan(value) else "Infinity" if value > 0 else "-Infinity"
    if isinstance(value, datetime):
        moment = value.astimezone(UTC) if value.tzinfo else value  # AION writes UTC into a column without a zone
        return moment.replace(tzinfo=None).isoformat(timespec="microseconds" if value.microsecond % 1000 else "milliseconds") + "Z"
    if isinstance(value, date | time):
        return value.isoformat()
    if isinstance(value, timedelta):
        return value.total_seconds()
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, list | tuple):
        return [to_json(item) for item in value]
    return value if value is None or isinstance(value, str | int | float | dict) else str(value)
