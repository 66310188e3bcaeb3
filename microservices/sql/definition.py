"""Finds the configured table, creates it if it is missing, and adds missing columns to a table that AION created.

A column gets its type from its first value. While it has had only null or NaN, it is "untyped".

On SQLite, a "provisional" table or column is a placeholder without types, which lets queries work before the first row arrives.
"""

import zlib
from collections.abc import Mapping, Sequence

from columns import Kind, kind_for
from database import CREATED_PREFIX, Database, DatabaseError, Fault, TableLayout

ID_COLUMN, TIME_COLUMN = "kanban_id", "kanban_time"
Row = Mapping[str, object]


class TableDefinition:
    """Manages one table's schema. The methods may raise DatabaseError."""

    def __init__(self, database: Database, name: str, key: Sequence[str], row_key_columns: Sequence[str]) -> None:
        """`key` is the primary key. If it is empty, the kanban's id and the `row_key_columns` together identify a row."""
        self._database = database
        self._name = name
        self._key = key
        self._primary_key = key or [ID_COLUMN, *row_key_columns]
        # The name of an always-true constraint that marks the table as created by AION.
        self._created_marker = f"{CREATED_PREFIX}{zlib.crc32(name.rpartition('.')[2].lower().encode()):08x}"

    def layout_for(self, rows: Sequence[Row]) -> TableLayout:
        """Creates or extends the table and returns its layout. An untyped column gets the type of its first value in these rows."""
        kinds = {name: next((kind for row in rows if (kind := kind_for(row[name])) is not Kind.UNTYPED), Kind.UNTYPED) for name in rows[0]}
        database = self._database
        with database.transaction():
            # Replace a provisional table with the real one, and carry its columns over.
            provisional_columns = database.drop_provisional(self._name)
            if (layout := self._read_layout()) is None:
                database.run(self._create_statement(kinds))
                database.add_provisional(self._name, provisional_columns)
            elif self._created_marker in layout.constraints:
                self._add_columns(layout, kinds)
            for statement in self._retype_statements(layout, kinds) if layout else ():
                database.run(statement)
            layout = self._read_layout()
        if layout is None:
            raise DatabaseError(Fault.OTHER, "the database user can't see the table's columns")
        return layout

    def _read_layout(self) -> TableLayout | None:
        layout = self._database.layout(self._name.split("."))
        if layout is None:
            return None
        if self._key and not self._database.can_upsert(layout, [column.name for name in self._key if (column := layout.column(name))]):
            raise DatabaseError(Fault.NO_KEY, "")
        return layout._replace(
            columns=[
                column._replace(kind=Kind.UNTYPED) if self._untyped_constraint(column.name) in layout.constraints else column
                for column in layout.columns
            ]
        )

    def _create_statement(self, kinds: Mapping[str, Kind]) -> str:
        database = self._database
        parts = [
            part
            for name, kind in ({TIME_COLUMN: Kind.TIME} | dict(kinds)).items()
            if name != ID_COLUMN
            for part in self._column_definition(name, kind)
        ]
        parts.append(f"CONSTRAINT {self._created_marker} CHECK (1 = 1)")
        key = ", ".join(map(database.identifier, self._primary_key))
        return f"CREATE TABLE {database.identifier(*self._name.split('.'))} ({ID_COLUMN} VARCHAR(255), {', '.join(parts)}, PRIMARY KEY ({key}))"

    def _add_columns(self, layout: TableLayout, kinds: Mapping[str, Kind]) -> None:
        """Adds missing columns, so that several microservices can fill one row, regardless of which created the table."""
        database = self._database
        for name, kind in kinds.items():
            if not (column := layout.column(name)) or (kind is not Kind.UNTYPED and database.drop_provisional_column(layout, column)):
                database.run(f"{database.alter_table} {database.identifier(*layout.path)} ADD {', ADD '.join(self._column_definition(name, kind))}")

    def _column_definition(self, column: str, kind: Kind) -> list[str]:
        """Returns a column's definition. On a database server, a constraint marks a column as untyped until its first value arrives."""
        database, name = self._database, self._database.identifier(column)
        if kind is Kind.UNTYPED:
            return (
                [f"{name} {database.types[Kind.TEXT]}", f"CONSTRAINT {self._untyped_constraint(column)} CHECK ({name} IS NULL)"]
                if database.retype_clause
                else [name]
            )
        return [f"{name} {database.key_text_type if kind is Kind.TEXT and column in self._primary_key else database.types[kind].format(name)}"]

    def _retype_statements(self, layout: TableLayout, kinds: Mapping[str, Kind]) -> list[str]:
        database, statements = self._database, []
        for name, kind in kinds.items():
            if kind is not Kind.UNTYPED and self._untyped_constraint(name) in layout.constraints:
                # An untyped column is created as text, so a text value needs no type change.
                change = "" if kind is Kind.TEXT else ", " + database.retype_clause.format(database.identifier(name), database.types[kind])
                statements.append(
                    f"{database.alter_table} {database.identifier(*layout.path)} DROP CONSTRAINT {self._untyped_constraint(name)}{change}"
                )
        return statements

    def _untyped_constraint(self, column: str) -> str:
        """Returns the name of the constraint that marks an untyped column. MySQL requires it to be unique across tables."""
        return f"aion_untyped_{zlib.crc32(f'{self._name}.{column}'.encode()):08x}"
