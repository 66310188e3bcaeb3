"""Starts one flow for a whole file, or one flow for each of its rows.

Rows are sent from a private copy, so that sending can resume after a restart even if the file has changed. There is only one such copy, so
one file's rows must be finished before the next file's.

A SentFileRecord holds the progress. Its `line` is the number of the last line sent, and its `form` is the detected file format. Its `rest`
is a last line without a line break, which is held back because it may be incomplete. Progress is recorded after sending, so a crash can
cause duplicates but no loss.
"""

import itertools
import json
import logging
import shutil
import time
import uuid
from collections.abc import Callable, Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path

import files
import formats
from aion import ids
from files import MAX_NAME_BYTES, Version
from readymade import incoming, local_time, template
from readymade.encoding import UnreadableFileError
from readymade.service import Service
from sent import DAY_SECONDS, SentFileRecord, SentFileStore
from settings import FolderSettings

CHECKPOINT_ROWS = 200  # rows per checkpoint; a crash repeats at most these, far below the 10,000 ids that a receiver deduplicates
LINE_BITS = 32  # the low bits of a row's id hold its line number

log = logging.getLogger("readymade")


class FlowStarter:
    """Sends files or their rows. The methods raise OSError, or UnreadableFileError for a file that can never be accepted."""

    def __init__(self, service: Service, settings: FolderSettings, store: SentFileStore) -> None:
        self._service = service
        self._settings = settings
        self._store = store
        self._rows_copy = service.here.data_path / ".rows"
        self.unfinished = next(map(store.get, store.names("flow != ''")), None)
        """The record whose rows are partly sent. No other rows can be sent before them."""
        self._zone = local_time.plant_zone()
        self._previous_times: dict[str, float] = {}
        self.held_since = dict.fromkeys(store.names("length(rest)"), time.monotonic())
        """When each file's last line was held back, keyed by file name."""

    def resume(self) -> None:
        """Sends the remaining rows after a shutdown, crash or error. The rows keep their original ids."""
        if record := self.unfinished:
            try:
                self._send_rows(record, self._rows(record))
            except (UnreadableFileError, FileNotFoundError) as error:
                log.warning("%r is treated as new, as its rows after line %d can't be sent: %s", record.version.display_name, record.line, error)
                self._store.forget(record.version.name)
                self.unfinished = None

    def begin_file(self, file: Path, version: Version, is_unchanged: Callable[[], bool]) -> None:
        """Sends a copy of the whole file, if `is_unchanged` still returns True after copying."""
        here = self._service.here
        with files.open_safely(file) as content:
            copy = incoming.store(here, Path(version.display_name).name.encode()[-MAX_NAME_BYTES:].decode(errors="ignore"), content)
        if not is_unchanged():
            shutil.rmtree(copy.parent)
            return
        record = SentFileRecord(version, files.digest(copy, version.size))
        modified = template.as_text(datetime.fromtimestamp(version.mtime_ns / 1e9, UTC))
        self._service.begin(incoming.first_kanban(here, {"name": version.display_name, "size": version.size, "modified": modified}, copy)).result()
        self._store.add(record)

    def send_held_line(self, name: bytes) -> None:
        """Sends the file's held-back last line, even though it has no line break."""
        if self.unfinished:
            return
        if (record := self._store.get(name)) and record.rest:
            self._write_copy([record.rest])
            try:
                self._send_copy(record._replace(rest=b""))
            except UnreadableFileError as error:
                log.warning("the end of %r is skipped: %s", record.version.display_name, error)
                self._store.add(record._replace(rest=b""))
        self.held_since.pop(name, None)

    def begin_rows(self, file: Path, version: Version, identified: Mapping[int, bytes]) -> None:
        """Sends the rows within `version.size`, even if the file has grown. Copies only new bytes, to reduce flash wear.

        `identified` has the file's digests from RotationTracker, if any. No row is sent if the file no longer matches them.
        """
        previous = self._store.get(version.name)
        digests = identified or files.digests(file, {version.size, previous.version.size if previous else 0})
        has_settings = previous and self._format_of(previous).settings == self._settings
        record, start = SentFileRecord(version, digests[version.size]), 0
        if not previous or previous.version.size >= version.size or digests[previous.version.size] != previous.digest:
            # The file is new or rewritten, so a line held back from its old content will never be completed.
            self.send_held_line(version.name)
        elif previous.form and has_settings and (previous.rest or not files.unterminated_line(file, previous.version.size)):
            # The file has grown, its stored format (`form`) still applies, and the unsent bytes start a line. Parse only those bytes.
            record, start = record._replace(line=previous.line, form=previous.form), previous.version.size - len(previous.rest)
        else:
            # The file has grown, but must be parsed from the start. If the last row sent was incomplete, send it again in full.
            is_whole = previous.rest or files.has_line_break_at(file, previous.version.size)
            record = record._replace(line=previous.line if is_whole else max(previous.line - 1, 0))
        if self.unfinished:
            return  # the unfinished rows go first and still need the copy
        tail = self._incomplete_tail(file, version)
        try:
            self._send_part(file, start, record._replace(rest=tail))
        except UnreadableFileError:
            if start or not tail:
                raise
            self._send_part(file, start, record)  # a title and header may be unparsable without the last line

    def _incomplete_tail(self, file: Path, version: Version) -> bytes:
        """Returns the unterminated last line to hold back. Holds nothing back if the file is to be removed or is over a day old."""
        if self._settings["remove"] or time.time() - version.mtime_ns / 1e9 > DAY_SECONDS:
            return b""
        tail = files.unterminated_line(file, version.size)
        return b"" if formats.is_whole_json(tail) else tail

    def _send_part(self, file: Path, start: int, record: SentFileRecord) -> None:
        """Copies the bytes from `start` and sends their rows, unless the file was rewritten while copying."""
        self._write_copy(files.chunks(file, start, record.version.size - len(record.rest)))
        if file.stat().st_size >= record.version.size and files.digest(file, record.version.size) == record.digest:
            self._send_copy(record)

    def _write_copy(self, chunks: Iterable[bytes]) -> None:
        with open(self._rows_copy, "wb") as copy:
            copy.writelines(chunks)
        incoming.sync(self._rows_copy)

    def _send_copy(self, record: SentFileRecord) -> None:
        try:
            rows = self._rows(record)
        except UnreadableFileError:
            self._rows_copy.unlink()
            raise
        if errors := [error for line, error in rows.errors_by_line.items() if line > record.line]:
            more = f" (and {len(errors) - 1} more)" if len(errors) > 1 else ""
            log.warning("a row of %r is skipped: %s%s", record.version.display_name, errors[0], more)
        record = record._replace(flow=ids.first_id(time.time_ns() // 1000))
        self._store.add(record)
        self.unfinished = record
        self._send_rows(record, rows)

    def _format_of(self, record: SentFileRecord) -> formats.DetectedFormat:
        return formats.DetectedFormat(**json.loads(record.form)) if record.form else formats.DetectedFormat(self._settings)

    def _rows(self, record: SentFileRecord) -> formats.FileRows:
        return formats.FileRows(self._rows_copy, self._format_of(record), self._zone, record.version.mtime_ns / 1e9, self._previous_times)

    def _send_rows(self, record: SentFileRecord, all_rows: formats.FileRows) -> None:
        """Sends the rows after `record.line`, with checkpoints. Ids derive from `record.flow`, which is cleared when all rows are sent."""
        service, base_id = self._service, uuid.UUID(record.flow).int >> LINE_BITS << LINE_BITS
        rows = (row for row in all_rows if row[0] > record.line)
        while chunk := list(itertools.islice(rows, CHECKPOINT_ROWS)):
            if service.stopping.is_set():
                return
            flows = []
            for line, fields in chunk:
                kanban = incoming.first_kanban(service.here, {"folder": {"name": record.version.display_name, "line": line}, **fields})
                flows.append(service.begin(kanban, str(uuid.UUID(int=base_id + line))))
            for flow in flows:
                flow.result()
            record = self.unfinished = record._replace(line=chunk[-1][0])
            if len(chunk) == CHECKPOINT_ROWS:
                self._store.add(record)
        if record.line:
            self._previous_times = all_rows.file_format.times
            record = record._replace(form=json.dumps(vars(all_rows.file_format)))
        elif record.rest:  # no row yet: hold back all lines, because the header can be identified only together with a data row
            record = record._replace(rest=self._rows_copy.read_bytes() + record.rest)
        self._store.add(record._replace(flow=""))
        if record.rest:
            self.held_since[record.version.name] = time.monotonic()
        self.unfinished = None
        self._rows_copy.unlink()
