"""PostgreSQL, also behind a pooler."""

from collections.abc import Sequence
from typing import Any, ClassVar

import pg8000.native
from columns import Kind
from database import STATEMENT_LIMIT, DatabaseError, Fault, RowReader
from readymade.retry import TIMEOUT
from server import IDLE_LIMIT, Server
from settings import SqlSettings


class _Connection(pg8000.native.Connection):
    """pg8000 reads a whole result into memory before it returns."""

    read: RowReader

    def handle_DATA_ROW(self, data: bytes, context: Any) -> None:
        super().handle_DATA_ROW(data, context)
        self.read([column["name"] for column in context.columns], context.rows.pop())


class Postgresql(Server):
    types: ClassVar = {Kind.DOUBLE: "DOUBLE PRECISION", Kind.DECIMAL: "BIGINT", Kind.BOOLEAN: "BOOLEAN", Kind.TIME: "TIMESTAMPTZ", Kind.TEXT: "TEXT"}
    retype = "DROP COLUMN {0}, ADD COLUMN {0} {1}"  # ALTER COLUMN would rewrite the whole table, however large it is by then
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

    def parameter(self, number: int) -> str:
        return f"${number}"

    def _open(self) -> _Connection:
        return _Connection(**self._login, ssl_context=self._tls or False, timeout=TIMEOUT, application_name="AION")

    def _begin(self) -> None:
        # Without the first limit, each attempt that waits for a lock would leave a process on the server. LOCAL, because the next
        # transaction of this connection may be that of another client of a pool.
        limits = f"SET LOCAL statement_timeout = '{STATEMENT_LIMIT:.0f}s'; SET LOCAL idle_in_transaction_session_timeout = '{IDLE_LIMIT}s'"
        self.run(f"BEGIN; {limits}")

    def _run(self, statement: str, values: Sequence[object], read: RowReader) -> list[str]:
        self._connection.read = read
        # Not `run` of pg8000: it would take a colon in a user's query for a parameter. Without values, one round trip is enough.
        context = self._connection.execute_unnamed(statement, values) if values else self._connection.execute_simple(statement)
        return [column["name"] for column in context.columns or ()]

    def _schemas(self) -> list[str]:
        return [row[0] for row in self.run("SELECT unnest(current_schemas(false))").rows]

    def _same_name(self, column: str, parameter: str) -> str:
        return super()._same_name(column, f"{parameter}::name")  # cut to 63 bytes, as a table's name is

    def _judge(self, error: Exception) -> DatabaseError:
        fields = error.args[0] if error.args and isinstance(error.args[0], dict) else {}
        state = fields.get("C", "")
        # SQLSTATE: 21 cardinality, 22 data exception, 23 constraint, 54 program limit, P0001 raised by a trigger.
        fault = Fault.VALUES if state.startswith(("21", "22", "23", "54", "P0001")) else Fault.OTHER
        return DatabaseError({"23502": Fault.NULL, "42P10": Fault.NO_KEY}.get(state, fault), fields.get("M", error))
