"""What differs between SQLite, PostgreSQL and MariaDB. Each imports its driver only when it is used, which saves memory."""

from abc import ABC, abstractmethod
from datetime import datetime
from enum import Enum, auto
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from readymade import template, tls
from readymade.retry import TIMEOUT
from readymade.settings import Settings


class Fault(Enum):
    """What an error of a database is about."""

    NO_TABLE = auto()
    NULL = auto()
    """A column that needs a value has none."""
    CHECK = auto()
    """The row breaks a CHECK constraint, which the text names."""
    ROW = auto()
    """The table will never take this row."""
    OTHER = auto()


class Database(ABC):
    """One database, by the DB-API of Python."""

    name: str
    parameter = "%s"
    quote = '"'
    types: dict[type, str]
    """Column types of a table that AION creates."""
    retype = ""
    """The clause of ALTER TABLE that gives a column of nulls another type. Empty if a column needs no type."""

    @abstractmethod
    def connect(self) -> Any:
        """A connection that commits each statement."""

    @abstractmethod
    def judge(self, error: Exception) -> tuple[Fault, str]:
        """What the error is about, and its text."""

    def identifier(self, name: str) -> str:
        """The name in quotes."""
        return self.quote + name.replace(self.quote, self.quote * 2) + self.quote

    def stored(self, value: Any) -> Any:
        """The value as the driver takes it. Lists and objects become JSON."""
        return template.as_text(value) if isinstance(value, str | list | dict) else value


class Sqlite(Database):
    parameter = "?"

    def __init__(self, file: Path) -> None:
        self._file = file
        self.name = f"the database {file}"
        # Without the check, SQLite stores any text in a column of numbers.
        self.types = {float: "REAL CHECK (typeof({}) IN ('real', 'null'))", bool: "BOOLEAN", datetime: "TEXT", str: "TEXT"}

    def connect(self) -> Any:
        import sqlite3

        self._file.parent.mkdir(parents=True, exist_ok=True)
        new = not self._file.exists()
        connection = sqlite3.connect(self._file, isolation_level=None)
        if new:
            connection.execute("PRAGMA journal_mode = WAL")  # readers then never hold up a row
        return connection

    def judge(self, error: Exception) -> tuple[Fault, str]:
        code = getattr(error, "sqlite_errorname", "")
        if code == "SQLITE_CONSTRAINT_NOTNULL":
            return Fault.NULL, str(error)
        if code.startswith(("SQLITE_CONSTRAINT", "SQLITE_MISMATCH", "SQLITE_TOOBIG")) or isinstance(error, OverflowError):
            return Fault.ROW, str(error)
        return Fault.NO_TABLE if str(error).startswith("no such table") else Fault.OTHER, str(error)

    def stored(self, value: Any) -> Any:
        return template.as_text(value) if isinstance(value, datetime) else super().stored(value)


class Server(Database):
    """A database that is reached over the network."""

    def __init__(self, settings: Settings, port: int) -> None:
        url = urlsplit(settings["url"])
        self.name = f"the database {url.netloc}{url.path}"
        self._tls = tls.client_context(settings) if settings["tls"] or "ca" in settings else None
        self._login = {
            "host": url.hostname,
            "port": url.port or port,
            "database": unquote(url.path[1:]),
            "user": settings.get("username", "aion"),
            "password": settings.get("password", "").encode(),
        }


class Postgresql(Server):
    retype = "DROP COLUMN {0}, ADD COLUMN {0} {1}"  # ALTER COLUMN would rewrite the whole table, however large it is by then

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings, 5432)
        self.types = {float: "DOUBLE PRECISION", bool: "BOOLEAN", datetime: "TIMESTAMPTZ", str: "TEXT"}

    def connect(self) -> Any:
        import pg8000.dbapi

        connection = pg8000.dbapi.connect(**self._login, ssl_context=self._tls or False, timeout=TIMEOUT, application_name="AION")
        connection.autocommit = True
        # Else each attempt that waits for a lock would leave a process on the server.
        connection.cursor().execute(f"SET statement_timeout = '{TIMEOUT - 5:.0f}s'")
        return connection

    def judge(self, error: Exception) -> tuple[Fault, str]:
        fields = error.args[0] if error.args and isinstance(error.args[0], dict) else {}
        state, text = fields.get("C", ""), fields.get("M", str(error))
        # SQLSTATE: 22 data exception, 23 constraint, 54 program limit, P0001 raised by a trigger.
        row = state.startswith(("22", "23", "54", "P0001"))
        return {"42P01": Fault.NO_TABLE, "23502": Fault.NULL, "23514": Fault.CHECK}.get(state, Fault.ROW if row else Fault.OTHER), text


class Mariadb(Server):
    quote = "`"
    retype = "MODIFY {} {}"

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings, 3306)
        self.types = {float: "DOUBLE", bool: "BOOLEAN", datetime: "DATETIME(3)", str: "MEDIUMTEXT CHARACTER SET utf8mb4"}

    def connect(self) -> Any:
        import pymysql

        # Strict, or the server cuts texts and stores 0 for what is no number. In UTC, as the times are.
        session = "SET sql_mode = CONCAT(@@sql_mode, ',STRICT_ALL_TABLES'), time_zone = '+00:00'"
        limits = {"connect_timeout": TIMEOUT, "read_timeout": TIMEOUT, "write_timeout": TIMEOUT}
        return pymysql.connect(**self._login, **limits, ssl=self._tls, ssl_disabled=not self._tls, autocommit=True, init_command=session)

    def judge(self, error: Exception) -> tuple[Fault, str]:
        code, text = error.args if len(error.args) == 2 else (0, str(error))
        # Beside the states of all SQL: 1265 data truncated, 1644 signalled by a trigger. 3819 is MySQL's 4025.
        row = (getattr(error, "sqlstate", None) or "").startswith(("22", "23")) or code in (1265, 1644)
        return {1146: Fault.NO_TABLE, 1048: Fault.NULL, 4025: Fault.CHECK, 3819: Fault.CHECK}.get(code, Fault.ROW if row else Fault.OTHER), text


def of(settings: Settings, data_path: Path) -> Database:
    """The database that `url` names. A relative file of SQLite is below `data_path`."""
    scheme, _, rest = settings["url"].partition(":")
    if scheme == "sqlite":
        return Sqlite(data_path / rest.removeprefix("//"))
    return Postgresql(settings) if scheme.startswith("postgres") else Mariadb(settings)
