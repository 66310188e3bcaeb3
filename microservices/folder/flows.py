"""From a complete file to its flows. Each step sends first and notes then: a crash between the two can repeat, but never lose."""

import itertools
import logging
import os
import shutil
import time
import uuid
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

import files
import formats
from aion import ids
from files import Version
from readymade import incoming, template
from readymade.encoding import Unreadable
from readymade.service import Service
from sent import Note, Sent
from settings import FolderSettings

MAX_NAME = 255  # bytes of a file's name
ROWS_AT_ONCE = 200  # between two notes; a crash repeats these at most, far fewer than the 10,000 ids that a receiver remembers
LINE_BITS = 32  # the last of a row's id

log = logging.getLogger("readymade")


class Flows:
    """Its methods raise OSError, and Unreadable for a file that it will never take."""

    def __init__(self, service: Service, settings: FolderSettings, sent: Sent) -> None:
        self._service = service
        self._settings = settings
        self._sent = sent
        self._rows_copy = service.here.data_path / ".rows"
        self._unfinished = sent.unfinished()

    def begin(self, file: Path, version: Version, unchanged: Callable[[], bool]) -> None:
        """Sends a copy of the file, if that is still `unchanged` when the copy is complete."""
        if self._settings["format"] == "file":
            self._begin_file(file, version, unchanged)
        else:
            self._begin_rows(file, version, unchanged)

    def resume(self) -> None:
        """Sends the rest of the rows that a stop, a crash or an error has interrupted. They have the ids that they had."""
        if note := self._unfinished:
            try:
                self._send_rows(note, formats.rows(self._rows_copy, self._settings))
            except (Unreadable, FileNotFoundError) as fault:
                log.warning("the rows of %r after line %d can't be sent, so the file counts as new: %s", note.version.readable, note.line, fault)
                self._sent.forget(note.version.name)
                self._unfinished = None

    def _begin_file(self, file: Path, version: Version, unchanged: Callable[[], bool]) -> None:
        here = self._service.here
        with files.opened(file) as content:
            copy = incoming.store(here, Path(version.readable).name.encode()[-MAX_NAME:].decode(errors="ignore"), content)
        if not unchanged():
            shutil.rmtree(copy.parent)
            return
        note = Note(version, files.digest(copy))
        modified = template.as_text(datetime.fromtimestamp(version.modified / 1e9, UTC))
        self._service.begin(incoming.first_kanban(here, {"name": version.readable, "size": version.size, "modified": modified}, copy)).result()
        self._sent.add(note)

    def _begin_rows(self, file: Path, version: Version, unchanged: Callable[[], bool]) -> None:
        if self._unfinished:
            return  # its rows go first, and need the copy
        try:
            with files.opened(file) as content, open(self._rows_copy, "wb") as copy:
                shutil.copyfileobj(content, copy)
                copy.flush()
                os.fsync(copy.fileno())
            if unchanged():
                rows = formats.rows(self._rows_copy, self._settings)
                note = Note(version, files.digest(self._rows_copy), self._last_line_sent(version), ids.first_id(time.time_ns() // 1000))
                self._sent.add(note)
                self._unfinished = note
                self._send_rows(note, rows)
        finally:
            if not self._unfinished:
                self._rows_copy.unlink(missing_ok=True)

    def _last_line_sent(self, version: Version) -> int:
        """A file that has only grown goes on where it ended. If its writer has paused within a row, that row is sent again."""
        before = self._sent.of(version.name)
        if not before or before.version.size >= version.size or files.digest(self._rows_copy, before.version.size) != before.digest:
            return 0
        return before.line if files.breaks_line(self._rows_copy, before.version.size) else before.line - 1

    def _send_rows(self, note: Note, rows: formats.Rows) -> None:
        service, first = self._service, uuid.UUID(note.flow).int >> LINE_BITS << LINE_BITS
        rows = (row for row in rows if row[0] > note.line)
        while some := list(itertools.islice(rows, ROWS_AT_ONCE)):
            if service.stopping.is_set():
                return
            flows = []
            for line, fields in some:
                kanban = incoming.first_kanban(service.here, {"folder": {"name": note.version.readable, "line": line}, **fields})
                flows.append(service.begin(kanban, str(uuid.UUID(int=first + line))))
            for flow in flows:
                flow.result()
            note = self._unfinished = note._replace(line=some[-1][0])
            self._sent.add(note)
        self._sent.add(note._replace(flow=""))
        self._unfinished = None
        self._rows_copy.unlink()
