"""MariaDB and MySQL."""

import math
from collections.abc import Sequence
from typing import Any, ClassVar

import pymysql
from columns import Kind
from database import STATEMENT_TIMEOUT_SECONDS, DatabaseError, Fault, RowReader, TableLayout
from readymade.retry import TIMEOUT_SECONDS
from server import IDLE_TIMEOUT_SECONDS, DatabaseServer
from settings import SqlSettings

# Use strict mode, or the server truncates strings and stores 0 for invalid numbers. Use UTC, like the stored times. Only MariaDB executes
# the part in the `M!` comment.
INIT_SESSION = (
    "SET sql_mode = CONCAT(@@sql_mode, ',STRICT_ALL_TABLES'), time_zone = '+00:00'"
    f" /*M!100300 , idle_transaction_timeout = {IDLE_TIMEOUT_SECONDS}, max_statement_time = {STATEMENT_TIMEOUT_SECONDS} */"
)
DUPLICATE_KEY = 1062  # error code
SEVERAL_ROWS = 1242  # error code: a scalar subquery returned several rows
# The error codes of a row's own errors that their SQLSTATE does not reveal: 1118 row too large, 1172 SELECT INTO with several rows, 1265
# data truncated, 1366 incorrect value, 1369 a view's check option, 1643 and 1644 signalled by a trigger, 3819 CHECK failed.
ROW_ERRORS = (1118, 1172, 1265, 1366, 1369, 1643, 1644, 3819)
FAULTS = {1048: Fault.NULL, 1142: Fault.DENIED, 1143: Fault.DENIED}


class Mariadb(DatabaseServer):
    quote = "`"
    types: ClassVar = {
        Kind.DOUBLE: "DOUBLE",
        Kind.DECIMAL: "BIGINT",
        Kind.BOOLEAN: "BOOLEAN",
        Kind.TIME: "DATETIME(3)",
        Kind.TEXT: "MEDIUMTEXT CHARACTER SET utf8mb4",
    }
    # The length lets four such columns fit into one index. The collation is binary, so that a1 and A1 are different keys.
    key_text_type = "VARCHAR(191) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
    quoted_pattern = r"""'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`"""
    alter_table = "/*M!100300 SET STATEMENT max_statement_time = 0 FOR */ ALTER TABLE"  # ALTER rewrites the table, which may take long
    retype_clause = "MODIFY {} {}"
    kinds: ClassVar = {
        **dict.fromkeys(("tinyint", "smallint", "mediumint", "int", "bigint", "decimal"), Kind.DECIMAL),
        **dict.fromkeys(("char", "varchar", "tinytext", "text", "mediumtext", "longtext", "enum", "set"), Kind.TEXT),
        **dict.fromkeys(("datetime", "timestamp"), Kind.TIME),
        "float": Kind.SINGLE,
        "double": Kind.DOUBLE,
        "time": Kind.CLOCK,
        "date": Kind.DAY,
    }

    def __init__(self, settings: SqlSettings) -> None:
        super().__init__(settings, 3306)

    def parameter(self, number: int) -> str:
        return "%s"

    def escape(self, text: str) -> str:
        return text.replace("%", "%%")

    def layout(self, path: Sequence[str]) -> TableLayout | None:
        layout = super().layout(path)
        engines = "SELECT transactions FROM information_schema.tables JOIN information_schema.engines USING (engine)"
        # MyISAM and Aria keep the first rows of a statement that fails.
        return layout and layout._replace(is_atomic=("YES",) in self.run(f"{engines} WHERE table_schema = %s AND table_name = %s", layout.path).rows)

    def upsert_clause(self, key: Sequence[str], columns: Sequence[str]) -> str:
        # ON DUPLICATE KEY also matches a row through any other unique index. In that case, the guard runs a subquery that returns two
        # rows, which fails with SEVERAL_ROWS instead of overwriting the wrong row.
        same_key = " AND ".join(f"{name} <=> VALUES({name})" for name in key)
        guard = f"{key[0]} = IF({same_key}, {key[0]}, (SELECT {key[0]} UNION ALL SELECT {key[0]}))"
        return f"ON DUPLICATE KEY UPDATE {', '.join([guard, *(f'{name} = VALUES({name})' for name in columns if name not in key)])}"

    def can_upsert(self, layout: TableLayout, key: Sequence[str]) -> bool:
        query = "SELECT index_name, column_name FROM information_schema.statistics WHERE table_schema = %s AND table_name = %s AND non_unique = 0"
        parts = self.run(query, layout.path).rows
        return any({column for index, column in parts if index == index_name} == set(key) for index_name, _ in parts)

    def is_duplicate(self, error: DatabaseError, column: str, value: str) -> bool:
        return error.detail == DUPLICATE_KEY and value in str(error)  # the message quotes the key

    def limited_delete(self, path: Sequence[str], condition: str, rows: int) -> str:
        return f"{super().limited_delete(path, condition, rows)} LIMIT {rows}"

    def _connect(self, context: Any) -> Any:
        limits = {"connect_timeout": TIMEOUT_SECONDS, "read_timeout": TIMEOUT_SECONDS, "write_timeout": TIMEOUT_SECONDS}
        return pymysql.connect(**self._login, **limits, ssl=context, ssl_disabled=not context, autocommit=False, init_command=INIT_SESSION)

    def _begin(self) -> None:
        """Does nothing, because without autocommit the first statement starts a transaction."""

    def _run(self, statement: str, values: Sequence[object], read: RowReader) -> list[str]:
        if math.inf in values or -math.inf in values:
            raise DatabaseError(Fault.VALUES, "MariaDB and MySQL can't store Infinity")
        cursor = self._connection.cursor(pymysql.cursors.SSCursor)  # the default cursor reads the whole result into memory
        cursor.execute(statement, tuple(values))
        names = [column[0] for column in cursor.description or ()]
        unread = self._connection._result
        try:
            for row in cursor:
                read(names, row)
        finally:
            unread.unbuffered_active = False  # otherwise the driver reads the remaining rows when it frees the cursor
        cursor.close()
        return names

    def _schemas(self) -> list[str]:
        return [str(self._login["database"])]

    def _classify_error(self, error: Exception) -> DatabaseError:
        code, text = error.args if len(error.args) == 2 else (0, "")
        if code == SEVERAL_ROWS:
            return DatabaseError(Fault.VALUES, "a row with another key has the same value in a unique column, or a subquery gives several rows")
        # SQLSTATE classes: 22 data, 23 constraint, 45 signalled by a trigger.
        is_row_error = (getattr(error, "sqlstate", None) or "").startswith(("22", "23", "45")) or code in ROW_ERRORS
        return DatabaseError(FAULTS.get(code, Fault.VALUES if is_row_error else Fault.OTHER), text or error, code)
