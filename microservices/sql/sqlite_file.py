"""SQLite, in a file that people copy, move and remove while it is in use."""

import contextlib
import fcntl
import os
import sqlite3
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import ClassVar

from columns import Column, Kind
from database import MAX_ROWS, STATEMENT_LIMIT, Database, DatabaseError, Fault, Layout, Result

# "Determination Of Column Affinity" in SQLite's manual: the first word that the declared type has.
AFFINITIES = {"INT": Kind.INTEGER_OR_DOUBLE, "CHAR": Kind.TEXT, "CLOB": Kind.TEXT, "TEXT": Kind.TEXT, "BLOB": Kind.OTHER}
AFFINITIES |= dict.fromkeys(("REAL", "FLOA", "DOUB"), Kind.DOUBLE)
STEPS = 100_000  # of a statement between two looks at the clock


class Sqlite(Database):
    has_times = False
    # Without the checks, SQLite stores any text in a column of numbers.
    types: ClassVar = {
        Kind.DOUBLE: "REAL CHECK (typeof({}) IN ('real', 'null'))",
        Kind.DECIMAL: "INTEGER CHECK (typeof({}) IN ('integer', 'real', 'null'))",
        Kind.BOOLEAN: "BOOLEAN",
        Kind.TIME: "TEXT",
        Kind.TEXT: "TEXT",
    }

    def __init__(self, file: Path, create: bool) -> None:
        self.name = f"the database {file}"
        self._file = file
        self._create = create
        self._log = file
        self._file_id: tuple[int, int] | None = None
        self._log_id: tuple[int, int] | None = None

    def connect(self) -> bool:
        if self._connection is not None and (_id(self._file), _id(self._log)) != (self._file_id, self._log_id):
            self.close()
        return super().connect()

    def close(self) -> None:
        if self._connection is not None and self._log_id and _id(self._file) != self._file_id:
            self._checkpoint("FULL")  # into the file that has been moved
            # Its log must not get into the next file. The lock keeps a second microservice from removing the log of that one.
            with contextlib.suppress(OSError), _locked(self._log.parent):
                if _id(self._log) == self._log_id:
                    _remove_log(self._log)
        super().close()

    @contextlib.contextmanager
    def transaction(self) -> Iterator[None]:
        with super().transaction():
            yield
        # So the file alone has all rows, also if somebody moves it without its log. A reader's open transaction puts that off.
        self._checkpoint("PASSIVE")
        if _id(self._file) != self._file_id:
            raise DatabaseError(Fault.OTHER, "the file was moved or removed just now")

    def parameter(self, number: int) -> str:
        return "?"

    def layout(self, path: Sequence[str]) -> Layout | None:
        found = self.run("SELECT name, upper(type) FROM pragma_table_info(?, ?)", (path[-1], path[0] if len(path) > 1 else "main")).rows
        return Layout(tuple(path), [Column(name, _kind(declared), declared) for name, declared in found]) if found else None

    def _checkpoint(self, mode: str) -> None:
        """Copies the rows of the write-ahead log into the file."""
        with contextlib.suppress(sqlite3.Error):
            self._connection.execute(f"PRAGMA wal_checkpoint({mode})").fetchall()

    def _open(self) -> sqlite3.Connection:
        file = self._file.resolve()
        self._log = file.with_name(f"{file.name}-wal")
        if self._create and not file.exists():
            _create_readable(file, self._log)
        self._file_id = _id(file)
        connection = sqlite3.connect(f"{file.as_uri()}?mode=rw", uri=True, isolation_level=None, check_same_thread=False)
        if self._create and not file.stat().st_size:
            connection.execute("PRAGMA journal_mode = WAL")  # readers then never hold up a row
        connection.execute("SELECT count(*) FROM sqlite_master").fetchall()  # opens the log
        self._log_id = _id(self._log)
        return connection

    def _begin(self) -> None:
        end = time.monotonic() + STATEMENT_LIMIT
        self._connection.set_progress_handler(lambda: time.monotonic() > end, STEPS)
        self.run("BEGIN")

    def _run(self, statement: str, values: Sequence[object]) -> Result:
        if statement == "ROLLBACK" and not self._connection.in_transaction:  # a trigger has done it
            return Result([], [])
        with contextlib.closing(self._connection.execute(statement, values)) as cursor:
            result = Result([column[0] for column in cursor.description or ()], cursor.fetchmany(MAX_ROWS + 1))
        if len(result.rows) > MAX_ROWS:
            raise self._too_many_rows()
        return result

    def _judge(self, error: Exception) -> DatabaseError:
        code = getattr(error, "sqlite_errorname", "")
        if code == "SQLITE_CONSTRAINT_NOTNULL":
            return DatabaseError(Fault.NULL, error)
        if code.startswith(("SQLITE_CONSTRAINT", "SQLITE_MISMATCH", "SQLITE_TOOBIG")) or isinstance(error, OverflowError):
            return DatabaseError(Fault.VALUES, error)
        return DatabaseError(Fault.NO_KEY if "ON CONFLICT clause does not match" in str(error) else Fault.OTHER, error)


def _kind(declared: str) -> Kind:
    return next((kind for word, kind in AFFINITIES.items() if word in declared), Kind.INTEGER_OR_DOUBLE) if declared else Kind.UNTYPED


def _id(file: Path) -> tuple[int, int] | None:
    try:
        facts = file.stat()
    except OSError:
        return None
    return facts.st_dev, facts.st_ino


def _create_readable(file: Path, log: Path) -> None:
    """Whatever the umask is: the file is there for other programs, such as Grafana. The folders that exist decide who reaches it."""
    for folder in reversed([one for one in file.parents if not one.exists()]):
        folder.mkdir(exist_ok=True)
        folder.chmod(0o755)
    with _locked(file.parent):
        if not file.exists():
            _remove_log(log)
            file.touch()
            file.chmod(0o644)


def _remove_log(log: Path) -> None:
    """With its index. Connections that have them open go on with them."""
    log.with_name(log.name.removesuffix("wal") + "shm").unlink(missing_ok=True)
    log.unlink(missing_ok=True)


@contextlib.contextmanager
def _locked(folder: Path) -> Iterator[None]:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)
