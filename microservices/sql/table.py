"""Writes the rows of a batch of kanban, in one transaction if the table supports that.

A kanban normally becomes one row. With the setting `perTag`, each of its fields (tags) becomes a row.

The layout is the table's structure in the database, and is cached. Fitting a row converts its values to the types of the layout's columns.
A value does not fit if the database would silently change it. A `work` is one received kanban.
"""

import contextlib
import time
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import NamedTuple

import aion
import columns
import per_tag
from columns import Column, Kind, LossyValueError
from database import Cells, Database, DatabaseError, Fault, TableLayout
from definition import ID_COLUMN, TIME_COLUMN, Row, TableDefinition
from readymade import template
from readymade.batches import Batch
from readymade.retry import FIRST_PAUSE_SECONDS, TryLater
from settings import SqlSettings

# The columns to write if the setting `columns` is missing or empty.
WHOLE_METADATA = {"metadata": "{$metadata}"}
MAX_LAYOUT_AGE_SECONDS = 60.0  # after this time, the table's layout is read again, in case it was altered
MAX_PARAMETERS = 30_000  # per statement; SQLite allows 32,766
MAX_CHARACTERS = 500_000  # text per statement, limited for slow links and MariaDB's max_allowed_packet


class _KanbanRows(NamedTuple):
    """The rows of one kanban: the cells that all share, and the additional cells of each row."""

    shared: Row
    per_row: Sequence[tuple[object, ...]]


class TableWriter:
    """Writes kanban to one table. Values are passed only as parameters or COPY data, and names come only from the settings."""

    def __init__(self, database: Database, settings: SqlSettings) -> None:
        self._database = database
        self._name = settings["table"]
        # The columns that `perTag` adds, with sample values that determine their types.
        self._tag_sample = per_tag.SAMPLE_ROW if settings.get("perTag") else {}
        row_key_columns = [per_tag.TAG] if self._tag_sample else []
        self._key = list(dict.fromkeys([*settings["key"], *row_key_columns])) if "key" in settings else []
        self._templates = settings.get("columns") or WHOLE_METADATA
        self._non_tag_fields = per_tag.non_tag_fields(self._templates.values())
        self._definition = TableDefinition(database, self._name, self._key, row_key_columns)
        self._layout = TableLayout((), [])
        self._columns: dict[str, Column] = {}
        """The columns to write, keyed by their names in the settings."""
        self._layout_read_at = 0.0
        # Caches the rows of markers that `_parameters` builds, keyed by the number of columns.
        self._parameter_lists: dict[int, list[str]] = {}

    def create_placeholder(self) -> None:
        """Creates a placeholder table, so that queries work before the first row. Ignores errors, which the first write will report."""
        for _ in range(3):  # several microservices may create one file at the same moment
            with contextlib.suppress(DatabaseError):
                self._database.create_provisional(self._name, list(dict.fromkeys([ID_COLUMN, TIME_COLUMN, *self._templates, *self._tag_sample])))
                break
            time.sleep(FIRST_PAUSE_SECONDS)
        self._database.close()

    def write(self, batch: Batch) -> None:
        """Writes the batch, and returns once the rows are committed."""
        rows = dict(batch.prepared(self._rows))
        # With `perTag`, a kanban without tags has no rows.
        for without_rows in [work for work, kanban_rows in rows.items() if not kanban_rows.per_row]:
            batch.delivered(without_rows)
            del rows[without_rows]
        if not rows:
            return
        try:
            # Use the cached layout, unless it is old or `connect` has opened a new connection.
            cells = (
                None if self._database.connect() or time.monotonic() - self._layout_read_at > MAX_LAYOUT_AGE_SECONDS else self._fit_to_cached(rows)
            )
            if cells is None:
                self._read_layout([{**of_kanban.shared, **self._tag_sample} for of_kanban in rows.values()])
                # Check each kanban separately, and dead-letter those that don't fit.
                rows = {work: rows[work] for work, _ in batch.prepared(lambda work: self._fit({work: rows[work]}))}
            # A table that cannot roll back a failed statement gets one kanban at a time.
            if self._layout.is_atomic:
                self._commit(batch, rows, cells)
            else:
                for work, kanban_rows in rows.items():
                    self._commit(batch, {work: kanban_rows})
        except DatabaseError as error:
            self._database.close()  # makes the next attempt read the layout again, in case the table was fixed
            reason = f"'key' needs a unique index on exactly {', '.join(self._key)}; create one" if error.fault is Fault.NO_KEY else error
            raise TryLater(f"{self._database.name} accepts no rows for '{self._name}': {reason}") from None

    def _rows(self, work: aion.Work) -> _KanbanRows:
        row = {column: template.value(text, work) for column, text in self._templates.items()}
        for column in self._key:
            if column in row and columns.kind_for(row[column]) is Kind.UNTYPED:
                raise aion.GiveUp(f"the row for '{self._name}' has no value for '{column}', which is a part of 'key'")
        return _KanbanRows(row, per_tag.cells(template.value("{$metadata}", work), self._non_tag_fields) if self._tag_sample else [()])

    def _read_layout(self, rows: Sequence[Row]) -> None:
        self._layout, self._layout_read_at = self._definition.layout_for(rows), time.monotonic()
        configured = {name.lower() for name in self._templates}
        built_in = {name: column for name in (ID_COLUMN, TIME_COLUMN) if name not in configured and (column := self._layout.column(name))}
        # Keep a missing column in the statement, so that the database reports it with its own error message.
        self._columns = built_in | {name: self._layout.column(name) or Column(name) for name in (*self._templates, *self._tag_sample)}

    def _fit_to_cached(self, rows: Mapping[aion.Work, _KanbanRows]) -> Cells | None:
        """Fits the rows to the cached layout, or returns None if any does not fit. Only a freshly read layout may dead-letter a kanban."""
        try:
            cells = self._fit(rows)
        except aion.GiveUp:
            return None
        # The first value for an untyped column does not fit either, because the column must get its type first.
        untyped = (values for column, values in zip(self._columns.values(), cells.columns(), strict=True) if column.kind is Kind.UNTYPED)
        return None if self._database.retype_clause and any(value is not None for value in chain.from_iterable(untyped)) else cells

    def _fit(self, rows: Mapping[aion.Work, _KanbanRows]) -> Cells:
        """Returns the checked cells, in the order of the columns."""
        shared = [{ID_COLUMN: work.id, TIME_COLUMN: template.flow_start(work), **kanban_rows.shared} for work, kanban_rows in rows.items()]
        tags = zip(*chain.from_iterable(kanban_rows.per_row for kanban_rows in rows.values()), strict=True)
        try:
            return Cells(
                [len(kanban_rows.per_row) for kanban_rows in rows.values()],
                [columns.fit_values([row[name] for row in shared], column) for name, column in self._columns.items() if name in shared[0]],
                [columns.fit_values(values, self._columns[name]) for name, values in zip(self._tag_sample, tags, strict=True)],
            )
        except LossyValueError as error:
            raise self._refusal(error) from None

    def _commit(self, batch: Batch, rows: dict[aion.Work, _KanbanRows], fitted: Cells | None = None) -> None:
        """Stores the rows, and marks their kanban as delivered.

        A rejection may be a duplicate key, because an earlier attempt stored some of these kanban. In that case, retries without them.
        Otherwise raises GiveUp.
        """
        while rows:
            cells, fitted = fitted or self._fit(rows), None
            try:
                if self._key or not self._database.bulk_load(self._layout.path, [column.name for column in self._columns.values()], cells):
                    self._insert(list(cells.rows()))
                stored = list(rows)
            except DatabaseError as error:
                if not self._is_row_error(error, cells):
                    raise
                if not (stored := self._already_stored(list(rows), error, cells)):
                    raise self._refusal(error) from None
            for work in stored:
                batch.delivered(work)
                del rows[work]

    def _is_row_error(self, error: DatabaseError, cells: Cells) -> bool:
        """Returns False for an error that every row would get, so that kanban wait instead of filling the dead-letter queue."""
        if error.fault is Fault.NULL:  # if no row has a null, the settings lack a required column
            return any(None in values for values in cells.columns())
        return error.fault is Fault.VALUES or (error.fault is Fault.POLICY and self._database.has_insert_policy(self._layout.path))

    def _insert(self, rows: list[tuple[object, ...]]) -> None:
        database = self._database
        names = [database.identifier(column.name) for column in self._columns.values()]
        upsert = ""
        if self._key:
            positions = [list(self._columns).index(name) for name in self._key]
            upsert = database.upsert_clause([names[position] for position in positions], names)
            # Keep only the last row per key, because PostgreSQL can update a row only once per statement.
            rows = list({tuple(row[position] for position in positions): row for row in rows}.values())
        with database.transaction():
            for values in _chunks(list(chain.from_iterable(rows)), len(names)):
                lists = self._parameters(len(values) // len(names), len(names))
                statement = f"INSERT INTO {database.identifier(*self._layout.path)} ({', '.join(names)}) VALUES {lists} {upsert}"
                database.run(statement, values)

    def _parameters(self, rows: int, width: int) -> str:
        """Returns the parameter lists of a VALUES clause, such as `($1, $2), ($3, $4)`."""
        lists = self._parameter_lists.setdefault(width, [])
        for row in range(len(lists), rows):
            lists.append(f"({', '.join(self._database.parameter(row * width + n + 1) for n in range(width))})")
        return ", ".join(lists[:rows])

    def _already_stored(self, works: list[aion.Work], rejection: DatabaseError, cells: Cells) -> list[aion.Work]:
        """Returns the kanban that already have a row, from an earlier attempt whose response was lost."""
        database = self._database
        if ID_COLUMN not in self._columns:
            return []
        # Several rows could also be duplicates of each other.
        if sum(cells.counts) == 1 and database.is_duplicate(rejection, self._columns[ID_COLUMN].name, works[0].id):
            return works
        id, parameters = database.identifier(self._columns[ID_COLUMN].name), ", ".join(database.parameter(n + 1) for n in range(len(works)))
        try:
            with database.transaction():
                statement = f"SELECT DISTINCT {id} FROM {database.identifier(*self._layout.path)} WHERE {id} IN ({parameters})"
                stored_ids = {str(row[0]).rstrip() for row in database.run(statement, [work.id for work in works]).rows}
        except DatabaseError as error:
            if error.fault in (Fault.VALUES, Fault.DENIED):  # the column can't hold such an id, or the user may only insert
                return []
            raise
        return [work for work in works if work.id in stored_ids]

    def _refusal(self, cause: Exception) -> aion.GiveUp:
        return aion.GiveUp(f"{self._database.name} rejected the row for '{self._name}': {cause}")


def _chunks(values: list[object], width: int) -> Iterator[list[object]]:
    """Splits the values into chunks that each fit into one statement, in whole rows of `width` values."""
    half = len(values) // width // 2 * width
    if half and (len(values) > MAX_PARAMETERS or sum(len(value) for value in values if type(value) is str) > MAX_CHARACTERS):
        yield from _chunks(values[:half], width)
        yield from _chunks(values[half:], width)
    else:
        yield values
