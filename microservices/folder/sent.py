"""What has been sent, kept across restarts."""

import sqlite3
import time
from collections.abc import Collection
from pathlib import Path
from typing import NamedTuple

from files import Version

DAY = 86_400  # seconds
# A share that is away looks like a folder without its files. They must not be new when it is back.
REMEMBERED_DAYS = 30
# Beside the three of the first release.
LATER_COLUMNS = {
    "touched": "INTEGER DEFAULT 0",
    "digest": "BLOB DEFAULT x''",
    "line": "INTEGER DEFAULT 0",
    "flow": "TEXT DEFAULT ''",
    "day": "INTEGER",
    "form": "TEXT DEFAULT ''",
    "rest": "BLOB DEFAULT x''",
}
NOTED = "modified, name, size, touched, digest, line, flow, form, rest"


class Note(NamedTuple):
    """The last version of a file that was sent."""

    version: Version
    digest: bytes
    """Of its content. Empty if the first release has sent it."""
    line: int = 0
    """Of the last row that was sent."""
    flow: str = ""
    """While rows remain to be sent: the id from which theirs are counted."""
    form: str = ""
    """JSON of the Form with which the next lines are read. Empty if the file has to be read from its beginning."""
    rest: bytes = b""
    """The end of the file that is held back, because it may be half a row."""


class Sent:
    """A note for each name. Only those of the files that are there are in memory."""

    def __init__(self, file: Path) -> None:
        file.parent.mkdir(parents=True, exist_ok=True)
        self._database = sqlite3.connect(file, isolation_level=None, check_same_thread=False)
        self._database.execute("CREATE TABLE IF NOT EXISTS sent (modified INTEGER, name BLOB PRIMARY KEY, size INTEGER)")
        for column in LATER_COLUMNS.keys() - {row[1] for row in self._database.execute("PRAGMA table_info(sent)")}:
            self._database.execute(f"ALTER TABLE sent ADD COLUMN {column} {LATER_COLUMNS[column]}")
        self._known: dict[bytes, Note | None] = {}
        self._day = 0

    def of(self, name: bytes) -> Note | None:
        if name not in self._known:
            self._known[name] = self._find("name = ?", name)
        return self._known[name]

    def unfinished(self) -> Note | None:
        """That of the file whose rows were under way when the last process ended."""
        return self._find("flow != ?", "")

    def holding(self) -> list[bytes]:
        """The names whose notes have a `rest`."""
        return [row[0] for row in self._database.execute("SELECT name FROM sent WHERE length(rest)")]

    def add(self, note: Note) -> None:
        values = (*note.version, *note[1:], _today())
        self._database.execute(f"REPLACE INTO sent ({NOTED}, day) VALUES ({', '.join('?' * len(values))})", values)
        self._known[note.version.name] = note

    def forget(self, name: bytes) -> None:
        self._database.execute("DELETE FROM sent WHERE name = ?", (name,))
        self._known.pop(name, None)

    def saw(self, names: Collection[bytes]) -> None:
        """These are all files of the folder now. Once a day, it forgets those that have been missing for long."""
        self._known = {name: note for name, note in self._known.items() if name in names}
        if self._day != (today := _today()):
            with self._database:
                self._database.execute("BEGIN")
                self._database.executemany("UPDATE sent SET day = ? WHERE name = ?", ((today, name) for name in names))
                self._database.execute("UPDATE sent SET day = ? WHERE day IS NULL", (today,))
                self._database.execute("DELETE FROM sent WHERE day < ?", (today - REMEMBERED_DAYS,))
            self._day = today

    def _find(self, condition: str, value: bytes | str) -> Note | None:
        row = self._database.execute(f"SELECT {NOTED} FROM sent WHERE {condition}", (value,)).fetchone()
        return Note(Version(*row[:4]), *row[4:]) if row else None


def _today() -> int:
    return int(time.time() // DAY)
