"""Starts a flow for each new file in a folder, or for each of its rows.

The folder is polled, because network shares deliver no file system events. A file counts as complete once it has not changed for the
time in the setting `settle`. With the setting `remove`, a sent file is moved to a hidden name and deleted later. A writer that AION
can't see may still have it open, so the hidden file is watched like any other until then.

Starting a flow means sending a first kanban (message). A `Version` is a file's name, size and timestamps at one scan. A last line without a
line break may be half written, so `FlowStarter` can hold it back until `_release_last_lines` sends it.
"""

import logging
import time
from pathlib import Path

import files
from files import Folder, Version
from flows import FlowStarter
from readymade import incoming
from readymade.encoding import UnreadableFileError, codec_of
from readymade.retry import Backoff, TryLater, one_line
from readymade.service import Service
from readymade.settings import load
from rotation import RotationTracker
from sent import DAY_SECONDS, SentFileRecord, SentFileStore
from settings import FolderSettings

MAX_SCAN_INTERVAL = 1.0  # seconds
INCOMPLETE_AFTER_SETTLES = 30  # how long a file may stay incomplete before it is reported, in multiples of `settle`; one minute by default
DELETE_AFTER_SETTLES = 300  # how long a hidden file must stay unchanged before it is deleted; ten minutes by default
OPEN_FILE_SECONDS = 60.0  # without `remove`, a whole file that stays open is sent once it has been unchanged for this time

log = logging.getLogger("readymade")


class FolderWatcher:
    """Watches one folder."""

    def __init__(self, service: Service, settings: FolderSettings) -> None:
        self._service = service
        self._settings = settings
        self._folder = Folder(service.here.data_path / settings["path"], settings["subfolders"], incoming.received_folder(service.here))
        self._settle_seconds = settings["settle"] / 1000
        self._scan_interval = min(self._settle_seconds / 2, MAX_SCAN_INTERVAL)
        self._unchanged_since: dict[Version, float] = {}
        self._waiting_since: dict[bytes, tuple[float, int]] = {}  # for each file: the start of its wait, and its size then
        # `_io_errors` holds I/O errors, which are retried. `_refusals` holds invalid files, which are skipped until they change.
        self._io_errors: dict[Version, str] = {}
        self._refusals: dict[Version, str] = {}
        # The last refusal that was logged for each file name.
        self._logged_refusals: dict[bytes, str] = {}
        self._store = SentFileStore(service.here.data_path / ".sent.db")
        self._flows = FlowStarter(service, settings, self._store)
        self._follows_logs = settings["format"] != "file" and not settings["remove"]
        self._rotation = RotationTracker(self._folder, settings, self._store)
        if not Path(settings["path"]).is_absolute():
            self._folder.root.mkdir(parents=True, exist_ok=True)

    def watch(self) -> None:
        """Polls until the process stops. A failing file is retried with backoff and does not block the others."""
        stopping = self._service.stopping
        backoff, retry_at = Backoff(f"taking files from {self._folder.root}", stopping), 0.0
        while not stopping.wait(self._scan_interval):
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
        present = set(self._folder.scan(self._is_watched, errors))
        now = time.monotonic()
        # Ignore an empty listing, because an unreachable share looks like an empty folder.
        if present and not errors:
            self._store.mark_present({version.name for version in present})
        self._refusals = {version: reason for version, reason in self._refusals.items() if version in present}
        waiting = {version for version in present - self._refusals.keys() if not self._is_sent(version) or self._should_remove(version)}
        self._unchanged_since = {version: self._unchanged_since.get(version, now) for version in waiting}
        self._waiting_since = {version.name: self._start_of_wait(version, now) for version in waiting}
        pending = {version.name for version in waiting | self._refusals.keys()}
        self._logged_refusals = {name: reason for name, reason in self._logged_refusals.items() if name in pending}
        try:
            if self._follows_logs and (present or not errors) and not self._flows.unfinished:
                waiting = self._follow_rotation(present, waiting, now)
                if self._rotation.retries:
                    return self._scan()
            if not errors:
                self._release_last_lines(pending, now)
        except OSError as error:
            errors.append(error)
        problems = [f"the folder can't be read: {one_line(error)}" for error in errors]
        for version in sorted(waiting - self._io_errors.keys()):
            if self._service.stopping.is_set():
                break
            try:
                if not (incomplete_reason := self._incomplete_reason(version, now)):
                    self._process_file(version, now)
                elif now - self._waiting_since[version.name][0] >= INCOMPLETE_AFTER_SETTLES * self._settle_seconds:
                    problems.append(f"the file {version.display_name!r} is not read yet, because {incomplete_reason}")
            except OSError as error:
                if not isinstance(error, FileNotFoundError) or self._is_unchanged(version):  # a rotation since the scan is no error
                    self._io_errors[version] = f"the file {version.display_name!r} can't be copied or removed: {error.strerror}"
            except UnreadableFileError as cause:
                self._refusals[version] = f"the file {version.display_name!r} was rejected: {cause}"
                self._waiting_since[version.name] = now, version.size
                if self._logged_refusals.get(version.name) != self._refusals[version]:  # log once, even if the file keeps growing
                    log.warning("%s", self._refusals[version])
                self._logged_refusals[version.name] = self._refusals[version]
        return [*problems, *self._io_errors.values(), *self._logged_refusals.values()]

    def _is_watched(self, name: bytes) -> bool:
        return files.matches(name, self._settings["pattern"]) or (self._follows_logs and name in self._rotation.names) or self._is_hidden(name)

    def _is_hidden(self, name: bytes) -> bool:
        """Returns whether this connector has hidden the file. Another connector may use the same folder."""
        return files.original_name(name) != name and self._store.get(name) is not None

    def _start_of_wait(self, version: Version, now: float) -> tuple[float, int]:
        """Restarts the wait if a log has started again, or if a file that is sent as a whole has grown, which is no trouble."""
        since, size = self._waiting_since.get(version.name, (now, version.size))
        return (now, version.size) if (version.size < size if self._follows_logs else version.size > size) else (since, size)

    def _follow_rotation(self, present: set[Version], waiting: set[Version], now: float) -> set[Version]:
        """Moves the records of rotated logs. Returns the files that are still waiting."""
        is_due = any(not self._incomplete_reason(version, now) for version in waiting - self._io_errors.keys())
        self._flows.held_since |= {record.version.name: now for record in self._rotation.follow(present, waiting, is_due) if record.rest}
        return {version for version in waiting if self._is_watched(version.name)}

    def _is_sent(self, version: Version) -> bool:
        record = self._store.get(version.name)
        # `flow` is set as long as some of the file's rows are unsent.
        return record is not None and record.version == version and not record.flow

    def _should_remove(self, version: Version) -> bool:
        # Keep empty files: a scanner creates its file before it has scanned the page.
        return (self._settings["remove"] and version.size > 0) or self._is_hidden(version.name)

    def _incomplete_reason(self, version: Version, now: float) -> str:
        """Returns why the file may be incomplete, or an empty string."""
        since, size = self._waiting_since[version.name]
        # A file that keeps gaining rows never stays unchanged for the `settle` time, so count from when its change was first seen.
        if now - (since if self._follows_logs and version.size > size else self._unchanged_since[version]) < self._settle_seconds:
            return "it keeps changing; it must be unchanged for the 'settle' time"
        is_open = self._settings["remove"] and not self._is_sent(version) and self._has_writer(version.name)
        return "a program has it open for writing" if is_open else ""

    def _release_last_lines(self, changed: set[bytes], now: float) -> None:
        """Sends held-back last lines that have waited so long that no line break is expected any more."""
        for name, since in list(self._flows.held_since.items()):
            if now - since >= INCOMPLETE_AFTER_SETTLES * self._settle_seconds and name not in changed and not self._has_writer(name):
                self._flows.send_held_line(name)

    def _has_writer(self, name: bytes) -> bool:
        return self._folder.path(name).resolve() in files.files_being_written(int(time.monotonic() / self._scan_interval))

    def _is_unchanged(self, version: Version) -> bool:
        return self._folder.version_of(version.name) == version

    def _process_file(self, version: Version, now: float) -> None:
        file, record, quiet_seconds = self._folder.path(version.name), self._store.get(version.name), now - self._unchanged_since[version]
        # If only the ctime differs, compare the content to distinguish a new file from one that was moved or remounted.
        has_new_ctime = record and record.version != version and record.version._replace(ctime_ns=version.ctime_ns) == version
        # A record has no digest if an earlier release wrote it.
        if record and has_new_ctime and record.digest in (digest := files.digest(file, version.size), b""):
            self._store.add(record._replace(version=version, digest=digest))
        if not self._is_sent(version):
            self._send(file, version, quiet_seconds)
        if self._is_sent(version):
            del self._waiting_since[version.name]
            self._logged_refusals.pop(version.name, None)
            if self._should_remove(version) and (record := self._store.get(version.name)):
                self._remove(file, record, quiet_seconds)

    def _send(self, file: Path, version: Version, quiet_seconds: float) -> None:
        may_be_copy = quiet_seconds < INCOMPLETE_AFTER_SETTLES * self._settle_seconds and self._rotation.is_copy_in_progress(version)
        if self._settings["format"] == "file":
            if quiet_seconds >= OPEN_FILE_SECONDS or not self._has_writer(version.name):
                self._flows.begin_file(file, version, lambda: self._is_unchanged(version))
        # A file that had settled and has changed since the scan may be another file now.
        elif (quiet_seconds < self._settle_seconds or self._is_unchanged(version)) and not may_be_copy:
            self._flows.begin_rows(file, version, self._rotation.digests.get(version, {}))

    def _remove(self, file: Path, record: SentFileRecord, quiet_seconds: float) -> None:
        """Hides a sent file, or deletes a hidden file that has stayed unchanged."""
        version = record.version
        if (original := self._store.get(files.original_name(version.name))) and original.version.hidden_name == version.name:
            self._store.forget(original.version.name)  # the previous process ended directly after the rename
        is_hidden, keep_seconds = self._is_hidden(version.name), min(DELETE_AFTER_SETTLES * self._settle_seconds, DAY_SECONDS)
        if (is_hidden and quiet_seconds < keep_seconds) or self._has_writer(version.name) or not self._is_unchanged(version):
            return
        if is_hidden:
            file.unlink()
        else:
            # The record comes first, because a hidden file without a record would be neither watched nor deleted.
            self._store.add(record._replace(version=version._replace(name=version.hidden_name)))
            file.rename(self._folder.path(version.hidden_name))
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
