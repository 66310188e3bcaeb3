"""Stores the pictures that users add as good or bad examples by sending a kanban. A table records each such teaching."""

import contextlib
import json
import sqlite3
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import aion
from picture_files import file_name, save_taught
from products import visible_entries
from readymade.model_input import read_file
from readymade.template import as_text

# `kind` is "good" or "bad". `shown` is the metadata that the user's screen displayed, as JSON. `undone` is the time of the undo, or NULL.
CREATE_TABLE = """CREATE TABLE IF NOT EXISTS teachings (
    number INTEGER PRIMARY KEY AUTOINCREMENT, product TEXT, file TEXT, kind TEXT, time TEXT, user TEXT, score REAL, shown TEXT,
    undone TEXT, undone_by TEXT)"""
MAX_UNDONE = 1_000  # undone teachings to keep in the table
KINDS = "good", "bad"


class Teachings:
    """The history of taught pictures. All methods raise GiveUp on failure.

    The files are the source of truth, because users and earlier releases change them without updating the table.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._file = folder / "teachings.db"

    def add(self, product: str, kind: str, data: bytes, user: str, score: float | None, shown: object) -> None:
        """Stores a picture, and adds a row unless it is already taught as this kind. `shown` is the metadata that a screen displayed."""
        with self._transaction() as database:
            name = file_name(data)
            if _current_kinds(database).get((product, name)) != kind:
                row = product, name, kind, as_text(datetime.now(UTC)), user, score, shown and json.dumps(shown)
                database.execute("INSERT INTO teachings (product, file, kind, time, user, score, shown) VALUES (?, ?, ?, ?, ?, ?, ?)", row)
            save_taught(self.folder / product, kind, name, data)

    def undo(self, number: str, user: str) -> str:
        """Undoes a teaching and returns its product. The picture reverts to its remaining teaching, or is deleted if there is none."""
        with self._transaction() as database:
            if not (row := database.execute("SELECT product, file, kind, undone FROM teachings WHERE number = ?", [number]).fetchone()):
                raise aion.GiveUp(f"there is no teaching with the number {number}; use a number from the list of taught pictures")
            product, name, kind, undone = row
            if not undone:
                database.execute("UPDATE teachings SET undone = ?, undone_by = ? WHERE number = ?", (as_text(datetime.now(UTC)), user, number))
                file = self.folder / product / kind / name
                if not (remaining := _current_kinds(database).get((product, name))):
                    file.unlink(missing_ok=True)
                elif remaining != kind and file.exists():
                    save_taught(self.folder / product, remaining, name, read_file(file))
            return str(product)

    def sync_with_files(self) -> None:
        """Brings the table in line with the files, and deletes the oldest undone teachings beyond MAX_UNDONE. Writes only if something
        changes.
        """
        with self._transaction() as database:
            listed, folders = _current_kinds(database), {"": self.folder} | {entry.name: entry for entry in visible_entries(self.folder)}
            candidates = ((product, file) for product, folder in folders.items() for kind in KINDS for file in visible_entries(folder / kind))
            files = {(product, file.name): file for product, file in candidates if file.is_file()}
            oldest = "SELECT number FROM teachings WHERE undone IS NOT NULL ORDER BY undone DESC LIMIT -1 OFFSET ?"
            database.executemany("DELETE FROM teachings WHERE number = ?", database.execute(oldest, [MAX_UNDONE]).fetchall())
            for deleted in listed.keys() - files.keys():
                now = as_text(datetime.now(UTC))
                database.execute("UPDATE teachings SET undone = ? WHERE product = ? AND file = ? AND undone IS NULL", (now, *deleted))
            for modified_at, key in sorted((file.stat().st_mtime, key) for key, file in files.items() if listed.get(key) != file.parent.name):
                row = *key, files[key].parent.name, as_text(datetime.fromtimestamp(modified_at, UTC))
                database.execute("INSERT INTO teachings (product, file, kind, time) VALUES (?, ?, ?, ?)", row)

    @contextlib.contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        """Opens a transaction, whose lock also guards the files against other threads and instances."""
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with contextlib.closing(sqlite3.connect(self._file)) as database, database:
                database.execute("BEGIN IMMEDIATE")
                database.execute(CREATE_TABLE)
                yield database
        except OSError as error:
            raise aion.GiveUp(f"{self.folder} can't be written: {error.strerror}") from None
        except (sqlite3.Error, UnicodeError) as error:
            raise aion.GiveUp(f"{self._file} can't be used: {error}; if it is damaged, delete it (no pictures are lost)") from None


def _current_kinds(database: sqlite3.Connection) -> dict[tuple[str, str], str]:
    """Returns the kind of the latest teaching that was not undone, keyed by product and file."""
    rows = database.execute("SELECT product, file, kind FROM teachings WHERE undone IS NULL ORDER BY number")
    return {(product, name): kind for product, name, kind in rows}
