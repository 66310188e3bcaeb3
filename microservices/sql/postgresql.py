"""PostgreSQL, connected directly or through a connection pooler."""

import time
from collections.abc import Iterator, Sequence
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
COPY_BYTES = 256 << 10  # per statement, whose time limit includes the transfer: 10 s at 200 kbit/s
# The SQLSTATE classes of a row's own errors: 21 cardinality, 22 data, 23 constraint, 38 a function in another language, 44 a view's check
# option, 54 program limit, P0 PL/pgSQL.
_ROW_STATES = ("21", "22", "23", "38", "44", "54", "P0")
# A trigger may raise any SQLSTATE. These classes ask for a retry: connection, rollback, resources, object state, operator, system.
_TRANSIENT_STATES = ("08", "40", "53", "55", "57", "58")
_ESCAPES = str.maketrans({"\\": r"\\", "\t": r"\t", "\n": r"\n", "\r": r"\r"})
# Returns a row if COPY has the same effect as INSERT on this table. COPY ignores a table's rules, overwrites identity columns, and fails
# on row security and on most views.
_ACTS_LIKE_INSERT = (
    "SELECT 1 FROM pg_class WHERE oid = {table}::regclass AND relkind IN ('r', 'p') AND NOT relhasrules AND NOT relrowsecurity"
    " AND NOT EXISTS (SELECT 1 FROM pg_attribute WHERE attrelid = {table}::regclass AND attidentity = 'a' AND attname IN ({columns}))"
)
# Returns a row unless row security is on and no policy lets the user insert. Role 0 is PUBLIC.
_HAS_INSERT_POLICY = (
    "SELECT 1 FROM pg_class c WHERE oid = $1::regclass AND (NOT relrowsecurity OR EXISTS (SELECT 1 FROM pg_policy, unnest(polroles) AS r"
    " WHERE polrelid = c.oid AND polpermissive AND polcmd IN ('a', '*') AND CASE r WHEN 0 THEN true ELSE pg_has_role(r, 'USAGE') END))"
)


class _Connection(pg8000.native.Connection):
    """Streams rows to `read`. By default, pg8000 reads the whole result into memory."""

    read: RowReader
    copy_data = b""

    def handle_COPY_IN_RESPONSE(self, data: bytes, context: Any) -> None:
        """Sends `copy_data` as the data of a COPY started by a simple query, which needs half the round trips of pg8000's own COPY."""
        rows, self.copy_data = self.copy_data, b""
        self._send_message(pg8000.core.COPY_DATA, rows)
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
        self._copy_failed = False
        self._copy_paused_until = 0.0

    def bulk_load(self, path: Sequence[str], columns: Sequence[str], cells: Cells) -> bool:
        # The pause starts with the next attempt, because a failure and the backoff after it can each take longer than the pause.
        if self._copy_failed:
            self._copy_failed, self._copy_paused_until = False, time.monotonic() + COPY_PAUSE_SECONDS
        if time.monotonic() < self._copy_paused_until or sum(cells.counts) == 1:
            return False
        # Assume failure, so that every later return or error pauses COPY. Success resets this below.
        self._copy_failed = True
        table, literal = self.identifier(*path), pg8000.native.literal
        try:
            with self.transaction(), self._translating_errors():
                if not self.run(_ACTS_LIKE_INSERT.format(table=literal(table), columns=", ".join(map(literal, columns)))).rows:
                    return False
                for lines in _split_lines(_copy_text(cells).encode()):
                    self._connection.copy_data = lines
                    self.run(f"COPY {table} ({', '.join(map(self.identifier, columns))}) FROM STDIN")
        except DatabaseError as error:
            if error.fault is Fault.OTHER:  # the connection is closed; the next attempt inserts
                raise
            return False
        self._copy_failed = False
        return True

    def has_insert_policy(self, path: Sequence[str]) -> bool:
        with self.transaction():
            return bool(self.run(_HAS_INSERT_POLICY, [self.identifier(*path)]).rows)

    def is_duplicate(self, error: DatabaseError, column: str, value: str) -> bool:
        if not error.detail:  # the schema and name of the unique index
            return False
        columns = "SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey[0:indnkeyatts - 1])"
        with self.transaction():
            return [column] in self.run(f"{columns} WHERE indexrelid = $1::regclass", [self.identifier(*error.detail)]).rows

    def parameter(self, number: int) -> str:
        return f"${number}"

    def _connect(self, context: Any) -> _Connection:
        # With UTF-8, the server converts each text, and reports a character that its own encoding lacks as an error of that row.
        options = {"application_name": "AION", "startup_params": {"client_encoding": "UTF8"}}
        return _Connection(**self._login, **options, ssl_context=context or False, timeout=TIMEOUT_SECONDS)

    def _begin(self) -> None:
        # Without statement_timeout, each attempt that waits for a lock would leave a process on the server. The settings are LOCAL,
        # because a pooler may give this connection to another client next.
        limits = f"SET LOCAL statement_timeout = '{STATEMENT_TIMEOUT_SECONDS:.0f}s'; SET LOCAL idle_in_transaction_session_timeout = '{IDLE_TIMEOUT_SECONDS}s'"
        # Nothing reads notices while a COPY is sent, so those of a trigger would fill the connection and stall the server.
        self.run(f"BEGIN; {limits}; SET LOCAL client_min_messages = error")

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
        # In a server's error, "C" is the SQLSTATE, "M" the message, "R" the reporting routine, and "s" and "n" name the constraint.
        fields = error.args[0] if error.args and isinstance(error.args[0], dict) else {}
        state, routine = fields.get("C", ""), fields.get("R")
        if routine == "exec_stmt_raise":
            return DatabaseError(Fault.OTHER if state.startswith(_TRANSIENT_STATES) else Fault.VALUES, fields["M"])
        # Row security and a missing privilege share one SQLSTATE, and the message depends on the server's language.
        faults = {"23502": Fault.NULL, "42P10": Fault.NO_KEY, "42501": Fault.POLICY if routine == "ExecWithCheckOptions" else Fault.DENIED}
        fault = faults.get(state, Fault.VALUES if state.startswith(_ROW_STATES) else Fault.OTHER)
        return DatabaseError(fault, fields.get("M", error), (fields["s"], fields["n"]) if state == "23505" and "n" in fields else None)


def _split_lines(text: bytes) -> Iterator[bytes]:
    """Splits a text that ends with a line break into parts of about COPY_BYTES, in whole lines."""
    start = 0
    while start < len(text):
        end = text.find(b"\n", start + COPY_BYTES) + 1 or len(text)
        yield text[start:end]
        start = end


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
