"""Writes a row for each kanban into a table of SQLite, PostgreSQL or MariaDB."""

import contextlib
import zlib
from datetime import UTC, datetime
from typing import Any

import aion
import databases
from databases import Database, Fault
from readymade import template
from readymade.retry import TryLater, one_line
from readymade.service import Service
from readymade.settings import Settings, load

ID, TIME = "kanban_id", "kanban_time"
WHOLE_METADATA = {"metadata": "{$metadata}"}


class Table:
    """Values reach the database only as parameters. Names come from the settings, never from a kanban."""

    def __init__(self, database: Database, settings: Settings) -> None:
        self._database = database
        self._name = settings["table"]
        self._table = ".".join(map(database.identifier, self._name.split(".")))
        self._templates: dict[str, str] = settings.get("columns") or WHOLE_METADATA
        self._connection: Any = None
        self._present: set[str] = set()

    def insert(self, work: aion.Work) -> None:
        """Returns when the row is committed."""
        own = {ID: work.id, TIME: template.flow_start(work)}
        row = {column: template.value(text, work) for column, text in self._templates.items()}
        try:
            if self._connection is None:
                self._connection = self._database.connect()
                self._present = self._columns(row)
            self._insert({column: value for column, value in own.items() if column in self._present} | row, work.id)
        except aion.GiveUp:
            raise
        except Exception as error:  # noqa: BLE001  The drivers have no common class of errors.
            # The next attempt also reads the columns again: somebody may have mended the table.
            with contextlib.suppress(Exception):
                self._connection.close()
            self._connection = None
            raise TryLater(f"{self._database.name} takes no row for '{self._name}': {one_line(self._database.judge(error)[1] or error)}") from None

    def _insert(self, row: dict[str, Any], id: str) -> None:
        database = self._database
        columns, parameters = ", ".join(map(database.identifier, row)), ", ".join([database.parameter] * len(row))
        try:
            self._execute(f"INSERT INTO {self._table} ({columns}) VALUES ({parameters})", *row.values())
        except Exception as error:
            fault, text = database.judge(error)
            for column, value in row.items():
                if fault is Fault.CHECK and self._untyped(column) in text:
                    retype = database.retype.format(database.identifier(column), database.types[kind_of(value)])
                    change = "" if kind_of(value) is str else f", {retype}"  # it is a column of texts already
                    self._execute(f"ALTER TABLE {self._table} DROP CONSTRAINT {self._untyped(column)}{change}")
                    self._insert(row, id)
                    return
            # If the row has no null, then the table needs a column that the settings lack.
            if not (fault in (Fault.ROW, Fault.CHECK) or (fault is Fault.NULL and None in row.values())):
                raise
            # The row of an earlier attempt, whose answer was lost.
            if ID in row and self._execute(f"SELECT 1 FROM {self._table} WHERE {ID} = {database.parameter}", id).fetchall():
                return
            raise aion.GiveUp(f"{database.name} refuses its row for '{self._name}': {one_line(text)}") from None

    def _columns(self, row: dict[str, Any]) -> set[str]:
        """The table's columns in lower case. Creates a table that is missing, with the types of this row."""
        try:
            cursor = self._execute(f"SELECT * FROM {self._table} WHERE 1 = 0")
            return {column[0].lower() for column in cursor.description}
        except Exception as error:
            if self._database.judge(error)[0] is not Fault.NO_TABLE:
                raise
        columns = ", ".join(self._definition(column, value) for column, value in ({TIME: datetime.now(UTC)} | row).items() if column != ID)
        self._execute(f"CREATE TABLE {self._table} ({ID} VARCHAR(255) PRIMARY KEY, {columns})")
        return {ID, TIME}

    def _definition(self, column: str, value: Any) -> str:
        """Null has no type. On a server, a constraint then refuses the column's first value, and `_insert` sets the type."""
        database, name = self._database, self._database.identifier(column)
        if value is not None:
            return f"{name} {database.types[kind_of(value)].format(name)}"
        return f"{name} {database.types[str]}, CONSTRAINT {self._untyped(column)} CHECK ({name} IS NULL)" if database.retype else name

    def _untyped(self, column: str) -> str:
        """The name of that constraint. MySQL needs one that no other table has."""
        return f"aion_untyped_{zlib.crc32(f'{self._name}.{column}'.encode()):08x}"

    def _execute(self, statement: str, *values: Any) -> Any:
        cursor = self._connection.cursor()
        cursor.execute(statement, [self._database.stored(value) for value in values])
        return cursor


def kind_of(value: Any) -> type:
    """The kind of column for a value. A whole number gets a column for fractions too: 20 may be followed by 20.5."""
    if isinstance(value, bool | datetime):
        return type(value)
    return float if isinstance(value, int | float) else str


def main() -> None:
    settings, service = load(__file__), Service()
    service.run(deliver=Table(databases.of(settings, service.here.data_path), settings).insert)


if __name__ == "__main__":
    main()
