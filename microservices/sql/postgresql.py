"""PostgreSQL, connected directly or through a connection pooler."""

import time
from collections.abc import Sequence
from typing import Any, ClassVar

import pg8000.core
import pg8000.native
from columns import Kind
from database import STATEMENT_TIMEOUT_SECONDS, Cells, DatabaseError, Fault, RowReader
from pg8000.converters import PY_TYPES, make_param
from readymade.retry import TIMEOUT_SECONDS
from server import IDLE_TIMEOUT_SECONDS, DatabaseServer
from settings import SqlSettings

COPY_PAUSE_SECONDS = 60.0  # how long INSERT is used after COPY was not possible
COPY_CHUNK_BYTES = 64 << 10  # the size of one message; a slow link must transfer this much within one timeout
_ESCAPES = str.maketrans({"\\": r"\\", "\t": r"\t", "\n": r"\n", "\r": r"\r"})
# Returns a row if COPY has the same effect as INSERT on this table. COPY ignores a table's rules, overwrites identity columns, and fails
# on row security and on most views.
_ACTS_LIKE_INSERT = (
    "SELECT 1 FROM pg_class WHERE oid = {table}::regclass AND relkind IN ('r', 'p') AND NOT relhasrules AND NOT relrowsecurity"
    " AND NOT EXISTS (SELECT 1 FROM pg_attribute WHERE attrelid = {table}::regclass AND attidentity = 'a' AND attname IN ({columns}))"
)


class _Connection(pg8000.native.Connection):
    """Streams rows to `read`. By default, pg8000 reads the whole result into memory."""

    read: RowReader
    copy_data = b""

    def handle_COPY_IN_RESPONSE(self, data: bytes, context: Any) -> None:
        """Sends `copy_data` as the data of a COPY started by a simple query, which needs half the round trips of pg8000's own COPY."""
        rows, self.copy_data = self.copy_data, b""
        for start in range(0, len(rows), COPY_CHUNK_BYTES):
            self._send_message(pg8000.core.COPY_DATA, rows[start : start + COPY_CHUNK_BYTES])
        self._send_message(pg8000.core.COPY_DONE, b"")
        self._sock.flush()

    def handle_DATA_ROW(self, data: bytes, context: Any) -> None:
        super().handle_DATA_ROW(data, context)
        self.read([column["name"] for column in context.columns], context.rows.pop())


class Postgresql(DatabaseServer):
    types: ClassVar = {Kind.DOUBLE: "DOUBLE PRECISION", Kind.DECIMAL: "BIGINT", Kind.BOOLEAN: "BOOLEAN", Kind.TIME: "TIMESTAMPTZ", Kind.TEXT: "TEXT"}
    retype_clause = "DROP COLUMN {0}, ADD COLUMN {0} {1}"  # ALTER COLUMN would rewrite the whole table, however large it is by then
    kinds: ClassVar = {
        **dict.fromkeys(("smallint", "integer", "bigint", "numeric"), Kind.DECIMAL),
        **dict.fromkeys(("text", "character varying", "character"), Kind.TEXT),
        "real": Kind.SINGLE,
        "double precision": Kind.DOUBLE,
        "boolean": Kind.BOOLEAN,
        "timestamp without time zone": Kind.TIME,
        "time without time zone": Kind.CLOCK,
        "date": Kind.DAY,
    }

    def __init__(self, settings: SqlSettings) -> None:
        super().__init__(settings, 5432)
        self._copy_paused_until = 0.0

    def bulk_load(self, path: Sequence[str], columns: Sequence[str], cells: Cells) -> bool:
        # Uses COPY, unless it is paused or there is only one row. Returning False makes the caller use INSERT instead.
        if time.monotonic() < self._copy_paused_until or sum(cells.counts) == 1:
            return False
        # Assume failure, so that every later return or error pauses COPY. Success resets this below.
        self._copy_paused_until = time.monotonic() + COPY_PAUSE_SECONDS
        table, literal = self.identifier(*path), pg8000.native.literal
        try:
            with self.transaction(), self._translating_errors():
                if not self.run(_ACTS_LIKE_INSERT.format(table=literal(table), columns=", ".join(map(literal, columns)))).rows:
                    return False
                self._connection.copy_data = _copy_text(cells).encode()
                self.run(f"COPY {table} ({', '.join(map(self.identifier, columns))}) FROM STDIN (ENCODING 'UTF8')")
        except DatabaseError as error:
            if error.fault is Fault.OTHER:  # the connection is closed; the next attempt inserts
                raise
            return False
        self._copy_paused_until = 0.0
        return True

    def parameter(self, number: int) -> str:
        return f"${number}"

    def _open(self) -> _Connection:
        return _Connection(**self._login, ssl_context=self._tls or False, timeout=TIMEOUT_SECONDS, application_name="AION")

    def _begin(self) -> None:
        # Without statement_timeout, each attempt that waits for a lock would leave a process on the server. The settings are LOCAL,
        # because a pooler may give this connection to another client next.
        limits = f"SET LOCAL statement_timeout = '{STATEMENT_TIMEOUT_SECONDS:.0f}s'; SET LOCAL idle_in_transaction_session_timeout = '{IDLE_TIMEOUT_SECONDS}s'"
        self.run(f"BEGIN; {limits}")

    def _run(self, statement: str, values: Sequence[object], read: RowReader) -> list[str]:
        self._connection.read = read
        # Avoid pg8000's `run`, which would treat a colon in the user's query as a parameter. Without values, a single round trip is
        # enough.
        context = self._connection.execute_unnamed(statement, values) if values else self._connection.execute_simple(statement)
        return [column["name"] for column in context.columns or ()]

    def _schemas(self) -> list[str]:
        return [row[0] for row in self.run("SELECT unnest(current_schemas(false))").rows]

    def _same_name(self, column: str, parameter: str) -> str:
        return super()._same_name(column, f"{parameter}::name")  # truncates to 63 bytes, like a table name

    def _classify_error(self, error: Exception) -> DatabaseError:
        # In a server's error, "C" is the SQLSTATE and "M" is the message.
        fields = error.args[0] if error.args and isinstance(error.args[0], dict) else {}
        state = fields.get("C", "")
        # SQLSTATE: 21 cardinality, 22 data exception, 23 constraint, 54 program limit, P0001 raised by a trigger.
        fault = Fault.VALUES if state.startswith(("21", "22", "23", "54", "P0001")) else Fault.OTHER
        return DatabaseError({"23502": Fault.NULL, "42P10": Fault.NO_KEY}.get(state, fault), fields.get("M", error))


def _copy_text(cells: Cells) -> str:
    texts = Cells(cells.counts, list(map(_format_values, cells.shared)), list(map(_format_values, cells.per_row)))
    return "\n".join(map("\t".join, texts.rows())) + "\n"


def _format_values(values: Sequence[object]) -> list[str]:
    """Formats each value as pg8000 formats a parameter, so that the server parses the same text as with INSERT."""
    if set(map(type, values)) <= {str, type(None)}:  # tag names repeat, so format each only once
        return list(map({value: _format_value(value) for value in set(values)}.__getitem__, values))
    return [str(value) if type(value) is float else _format_value(value) for value in values]


def _format_value(value: object) -> str:
    return r"\N" if value is None else str(make_param(PY_TYPES, value)).translate(_ESCAPES)
