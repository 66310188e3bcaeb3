"""Records which files and rows have been sent, across restarts."""

import sqlite3
import time
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import NamedTuple

from files import Version

DAY_SECONDS = 86_400
# An unreachable share looks like an empty folder. Remember its files, so that they are not sent again when it returns.
REMEMBERED_DAYS = 30
# The columns that a database from an earlier release may lack. `touched` is the file's ctime, and `day` is the last day on which the file
# was seen. SentFileRecord describes the others.
ADDED_COLUMNS = {
    "touched": "INTEGER DEFAULT 0",
    "digest": "BLOB DEFAULT x''",
    "line": "INTEGER DEFAULT 0",
    "flow": "TEXT DEFAULT ''",
    "day": "INTEGER",
    "form": "TEXT DEFAULT ''",
    "rest": "BLOB DEFAULT x''",
}
COLUMNS = "modified, name, size, touched, digest, line, flow, form, rest"


class SentFileRecord(NamedTuple):
    """The last version of a file that was sent. The other fields are named after their columns."""

    version: Version
    digest: bytes
    """The digest of the content. Empty if an earlier release wrote the record."""
    line: int = 0
    """The line number of the last row sent."""
    flow: str = ""
    """The base from which the rows' ids are derived. Empty once all rows have been sent."""
    form: str = ""
    """The DetectedFormat for parsing appended lines, as JSON. Empty if the file must be read from the start."""
    rest: bytes = b""
    """The end of the file, which is held back because it may be an incomplete row."""


class SentFileStore:
    """Stores one record per file name in SQLite. Only the records of files that currently exist are cached in memory."""

    def __init__(self, file: Path) -> None:
        file.parent.mkdir(parents=True, exist_ok=True)
        self._database = sqlite3.connect(file, isolation_level=None, check_same_thread=False)
        self._database.execute("CREATE TABLE IF NOT EXISTS sent (modified INTEGER, name BLOB PRIMARY KEY, size INTEGER)")
        for column in ADDED_COLUMNS.keys() - {row[1] for row in self._database.execute("PRAGMA table_info(sent)")}:
            self._database.execute(f"ALTER TABLE sent ADD COLUMN {column} {ADDED_COLUMNS[column]}")
        self._cache: dict[bytes, SentFileRecord | None] = {}
        self._day = 0

    def get(self, name: bytes) -> SentFileRecord | None:
        if name not in self._cache:
            row = self._database.execute(f"SELECT {COLUMNS} FROM sent WHERE name = ?", (name,)).fetchone()
            self._cache[name] = SentFileRecord(Version(*row[:4]), *row[4:]) if row else None
        return self._cache[name]

    def names(self, condition: str, *values: str) -> set[bytes]:
        """Returns the names of the files whose records meet an SQL condition."""
        return {row[0] for row in self._database.execute(f"SELECT name FROM sent WHERE {condition}", values)}

    def move(self, moves: Mapping[SentFileRecord, SentFileRecord]) -> None:
        """Replaces each key by its value, which has another name. Uses one transaction, because a rotation shifts a chain of names."""
        with self._database:
            self._database.execute("BEGIN")
            for old in moves:
                self.forget(old.version.name)
            for new in moves.values():
                self.add(new)

    def add(self, record: SentFileRecord) -> None:
        values = (*record.version, *record[1:], _today())
        self._database.execute(f"REPLACE INTO sent ({COLUMNS}, day) VALUES ({', '.join('?' * len(values))})", values)
        self._cache[record.version.name] = record

    def forget(self, name: bytes) -> None:
        self._database.execute("DELETE FROM sent WHERE name = ?", (name,))
        self._cache.pop(name, None)

    def mark_present(self, names: Collection[bytes]) -> None:
        """Records the folder's current files. Once a day, forgets those that have been missing for REMEMBERED_DAYS."""
        self._cache = {name: record for name, record in self._cache.items() if name in names}
        if self._day != (today := _today()):
            with self._database:
                self._database.execute("BEGIN")
                self._database.executemany("UPDATE sent SET day = ? WHERE name = ?", ((today, name) for name in names))
                self._database.execute("UPDATE sent SET day = ? WHERE day IS NULL", (today,))
                self._database.execute("DELETE FROM sent WHERE day < ?", (today - REMEMBERED_DAYS,))
            self._day = today


def _today() -> int:
    return int(time.time() // DAY_SECONDS)
