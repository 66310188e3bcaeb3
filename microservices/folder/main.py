"""Starts a flow for each new file in a folder, or for each of its rows.

The folder is polled, because network shares deliver no file system events. A file counts as complete once it has not changed for the
time in the setting `settle`. With the setting `remove`, it is deleted after sending.

Starting a flow means sending a first kanban (message). A `Version` is a file's name, size and timestamps at one scan. A last line without a
line break may be half written, so `FlowStarter` can hold it back until `_release_last_lines` sends it.
"""

import logging
import os
import time
from collections.abc import Collection
from pathlib import Path

import files
from files import Version
from flows import FlowStarter
from readymade import incoming
from readymade.encoding import UnreadableFileError, codec_of
from readymade.retry import Backoff, TryLater, one_line
from readymade.service import Service
from readymade.settings import load
from sent import SentFileStore
from settings import FolderSettings

MAX_SCAN_INTERVAL = 1.0  # seconds
INCOMPLETE_AFTER_SETTLES = 30  # how long a file may stay incomplete before it is reported, in multiples of `settle`; one minute by default

log = logging.getLogger("readymade")


class FolderWatcher:
    """Watches one folder."""

    def __init__(self, service: Service, settings: FolderSettings) -> None:
        self._service = service
        self._settings = settings
        self._root = service.here.data_path / settings["path"]
        self._settle_seconds = settings["settle"] / 1000
        self._unchanged_since: dict[Version, float] = {}
        self._waiting_since: dict[bytes, tuple[float, int]] = {}  # for each file: when it was first seen unsent, and its size then
        # `_io_errors` holds I/O errors, which are retried. `_refusals` holds invalid files, which are skipped until they change.
        self._io_errors: dict[Version, str] = {}
        self._refusals: dict[Version, str] = {}
        # The last refusal that was logged for each file name.
        self._logged_refusals: dict[bytes, str] = {}
        # The files that processes had open for writing at the time `_writers_scanned_at`.
        self._files_being_written: set[Path] = set()
        self._writers_scanned_at = 0.0
        self._store = SentFileStore(service.here.data_path / ".sent.db")
        self._flows = FlowStarter(service, settings, self._store)
        if not Path(settings["path"]).is_absolute():
            self._root.mkdir(parents=True, exist_ok=True)

    def watch(self) -> None:
        """Polls until the process stops. A failing file is retried with backoff and does not block the others."""
        stopping = self._service.stopping
        backoff, retry_at = Backoff(f"taking files from {self._root}", stopping), 0.0
        while not stopping.wait(min(self._settle_seconds / 2, MAX_SCAN_INTERVAL)):
            is_retry_due = time.monotonic() >= retry_at
            if is_retry_due:
                self._io_errors.clear()
            problems = self._scan()
            if not problems:
                backoff.record_success()
            elif is_retry_due:
                more = f" (and {len(problems) - 1} more)" if len(problems) > 1 else ""
                retry_at = time.monotonic() + backoff.record_failure(TryLater(problems[0] + more))

    def _scan(self) -> list[str]:
        """Processes the files that have stopped changing, oldest first. Returns the error messages."""
        errors: list[OSError] = []
        try:
            self._flows.resume()
        except OSError as error:
            errors.append(error)
        copies = incoming.received_folder(self._service.here)
        present = set(files.scan_versions(self._root, self._settings["pattern"], self._settings["subfolders"], copies, errors))
        now = time.monotonic()
        # Ignore an empty listing, because an unreachable share looks like an empty folder.
        if present and not errors:
            self._store.mark_present({version.name for version in present})
        self._refusals = {version: reason for version, reason in self._refusals.items() if version in present}
        waiting = {version for version in present - self._refusals.keys() if not self._is_sent(version) or self._should_remove(version)}
        self._unchanged_since = {version: self._unchanged_since.get(version, now) for version in waiting}
        self._waiting_since = {version.name: self._waiting_since.get(version.name, (now, version.size)) for version in waiting}
        self._logged_refusals = {
            pending.name: self._logged_refusals[pending.name] for pending in waiting | self._refusals.keys() if pending.name in self._logged_refusals
        }
        try:
            if not errors:
                self._release_last_lines({version.name for version in waiting | self._refusals.keys()}, now)
        except OSError as error:
            errors.append(error)
        problems = [f"the folder can't be read: {one_line(error)}" for error in errors]
        for version in sorted(waiting - self._io_errors.keys()):
            if self._service.stopping.is_set():
                break
            try:
                incomplete_reason = self._incomplete_reason(version, now)
                if not incomplete_reason:
                    self._process_file(version)
                elif now - self._waiting_since[version.name][0] >= INCOMPLETE_AFTER_SETTLES * self._settle_seconds:
                    problems.append(f"the file {version.display_name!r} is not read yet, because {incomplete_reason}")
            except OSError as error:
                self._io_errors[version] = f"the file {version.display_name!r} can't be copied or removed: {error.strerror}"
            except UnreadableFileError as cause:
                self._refusals[version] = f"the file {version.display_name!r} was rejected: {cause}"
                self._waiting_since[version.name] = now, version.size
                if self._logged_refusals.get(version.name) != self._refusals[version]:  # log once, even if the file keeps growing
                    log.warning("%s", self._refusals[version])
                self._logged_refusals[version.name] = self._refusals[version]
        return [*problems, *self._io_errors.values(), *self._logged_refusals.values()]

    def _is_sent(self, version: Version) -> bool:
        record = self._store.get(version.name)
        # `flow` is set as long as some of the file's rows are unsent.
        return record is not None and record.version == version and not record.flow

    def _should_remove(self, version: Version) -> bool:
        # Keep empty files: a scanner creates its file before it has scanned the page.
        return self._settings["remove"] and version.size > 0

    def _incomplete_reason(self, version: Version, now: float) -> str:
        """Returns why the file may be incomplete, or an empty string."""
        since, size = self._waiting_since[version.name]
        # A file that keeps gaining rows never stays unchanged for the `settle` time, so count from when its change was first seen.
        is_growing = self._settings["format"] != "file" and not self._settings["remove"] and version.size > size
        if now - (since if is_growing else self._unchanged_since[version]) < self._settle_seconds:
            return "it keeps changing; it must be unchanged for the 'settle' time"
        # Without `remove`, an open file is safe to read, because the rest is picked up later as a change.
        return "a program has it open for writing" if self._settings["remove"] and self._has_writer(self._root / os.fsdecode(version.name)) else ""

    def _release_last_lines(self, changed: Collection[bytes], now: float) -> None:
        """Sends held-back last lines that have waited so long that no line break is expected any more."""
        for name, since in list(self._flows.held_since.items()):
            if (
                now - since >= INCOMPLETE_AFTER_SETTLES * self._settle_seconds
                and name not in changed
                and not self._has_writer(self._root / os.fsdecode(name))
            ):
                self._flows.send_held_line(name)

    def _has_writer(self, file: Path) -> bool:
        """Returns whether a process is writing the file. Caches the scan of all processes, which is too slow to do per file."""
        if time.monotonic() - self._writers_scanned_at > min(self._settle_seconds / 2, MAX_SCAN_INTERVAL):
            self._files_being_written, self._writers_scanned_at = files.files_being_written(), time.monotonic()
        return file.resolve() in self._files_being_written

    def _process_file(self, version: Version) -> None:
        file, record = self._root / os.fsdecode(version.name), self._store.get(version.name)

        def is_unchanged() -> bool:
            return files.version_of(self._root, file) == version

        # If only the ctime differs, compare the content to distinguish a new file from one that was moved or remounted.
        if record and record.version != version and record.version._replace(ctime_ns=version.ctime_ns) == version:
            digest = files.digest(file)
            # A record has no digest if an earlier release wrote it.
            if record.digest in (digest, b""):
                self._store.add(record._replace(version=version, digest=digest))
        if not self._is_sent(version):
            self._flows.begin(file, version, is_unchanged)
        if self._is_sent(version):
            del self._waiting_since[version.name]
            self._logged_refusals.pop(version.name, None)
            if self._should_remove(version) and not self._has_writer(file) and is_unchanged():
                file.unlink()
                self._store.forget(version.name)


def main() -> None:
    settings = load(__file__, FolderSettings)
    try:
        codec_of(settings.get("encoding", "utf-8"))
    except UnreadableFileError as error:
        raise SystemExit(str(error)) from None
    service = Service()
    service.run(source=FolderWatcher(service, settings).watch)


if __name__ == "__main__":
    main()
