"""Recognizes a log that was renamed or copied away, and moves its record to the new name.

A file is identified by the digest of all bytes that were read from it. Inodes change on network shares and FAT, and `copytruncate`
creates a new one. A fingerprint of the first bytes would confuse daily files that have the same header.

A record is *displaced* when the file under its name is missing or has started again. Different files can have equal content, so a record
moves only in the scan that finds it displaced. A scan that overlaps a rotation sees a mix of two states, and is repeated.
"""

import contextlib
import json
from collections.abc import Collection

import files
from files import Folder, Version
from sent import SentFileRecord, SentFileStore
from settings import FolderSettings

MAX_RETRIES = 3  # a busy folder changes during every scan, and must be read all the same
LAST_LINE_BYTES = 4096  # how much of a file's end is compared
Moves = dict[SentFileRecord, SentFileRecord]


class RotationTracker:
    """Keeps each record with its content. Call `follow` before reading rows, because reading a file overwrites the record of its name."""

    def __init__(self, folder: Folder, settings: FolderSettings, store: SentFileStore) -> None:
        self._folder, self._store, self._pattern = folder, store, settings["pattern"]
        self.retries = 0
        """If not 0, the last scan overlapped a change. The caller must scan again before it reads any file."""
        self._before_growth: dict[bytes, SentFileRecord] = {}
        # After a change of the settings, `pattern` alone decides which files are watched.
        self.names = store.names("flow != '' OR (day = (SELECT max(day) FROM sent) AND instr(form, ?))", json.dumps(settings))
        """The files that are watched. One outside `pattern` is a rotated log, which is only continued and never read from its start."""
        self.digests: dict[Version, dict[int, bytes]] = {}
        """The digests of each unsent file's first bytes, by length. Other content must not be read, as a rotation may have put it there."""

    def follow(self, present: Collection[Version], unsent: Collection[Version], is_due: bool) -> Collection[SentFileRecord]:
        """Moves displaced records, and returns them under their new names. `is_due` says that a file is about to be read."""
        names, retries, self.retries = {version.name for version in present}, self.retries, 0
        missing, self.names = self.names - names, names
        if not (is_due or missing):
            return ()
        # Maps each displaced record to whether its name now has other content, as after `copytruncate`.
        displaced = {record: False for name in missing if (record := self._store.get(name))}
        unclaimed, self.digests = [], {}
        # A rename into or out of `pattern` may have replaced a grown file, by one of which more was read.
        read_sizes: dict[Version, int] = {}
        may_be_back = not all(files.matches(name, self._pattern) for name in missing)
        for version in unsent:
            has_content = self._starts_with(version, [record] if (record := self._store.get(version.name)) else [])
            is_continued = record and has_content and (version.size > record.version.size or version.mtime_ns == record.version.mtime_ns)
            # Any log continues an empty file or a header, so such a record does not show which file has the name now.
            if record and record.line and is_continued:
                self._before_growth[version.name] = record
                read_sizes |= {version: record.version.size} if may_be_back or not files.matches(version.name, self._pattern) else {}
            elif version in self.digests:
                displaced |= {record: not has_content} if record and not is_continued else {}
                unclaimed.append(version)
        if displaced := {record: is_replaced for record, is_replaced in displaced.items() if record.line or record.rest}:
            oldest, others = min(displaced).version.mtime_ns, self._folder.scan(lambda name: name not in names and files.matches(name, "*"), [])
            unclaimed += [version for version in others if version.mtime_ns >= oldest]
        moves = self._match(displaced, [*unclaimed, *read_sizes], read_sizes)
        if displaced and retries < MAX_RETRIES and not self._has_only_grown(present):
            self.names, self.retries = names | missing, retries + 1
            return ()
        self._store.move(moves)
        # An export may be set aside as a backup, and then be written again with more rows. So its name keeps the position too.
        for old, new in moves.items():
            if old.version.name in missing and files.matches(old.version.name, self._pattern) and not files.matches(new.version.name, self._pattern):
                self._store.add(old._replace(rest=b""))
        unclaimed_names = {version.name for version in unclaimed}
        self._before_growth = {name: record for name, record in self._before_growth.items() if name in names and name not in unclaimed_names}
        self.names = {name for name in names if name not in unclaimed_names or files.matches(name, self._pattern)}
        self.names |= {record.version.name for record in moves.values()}
        return moves.values()

    def is_copy_in_progress(self, version: Version) -> bool:
        """Returns whether the file only repeats the start of the log that it is named after, as it does until `copytruncate` truncates."""
        logs = self.names & {version.name[:length] for length in range(len(version.name))} if version in self.digests else ()
        return any(files.digest(self._folder.path(log), version.size) == self.digests[version].get(version.size) for log in logs)

    def _has_only_grown(self, listing: Collection[Version]) -> bool:
        current = {version.name: version for version in self._folder.scan(lambda name: name in self.names or files.matches(name, self._pattern), [])}
        return current.keys() == self.names and all(current[old.name] == old or current[old.name].size > old.size for old in listing)

    def _match(self, displaced: dict[SentFileRecord, bool], unclaimed: list[Version], read_sizes: dict[Version, int]) -> Moves:
        """Returns the new record for each displaced record whose content is found in another file."""
        earlier = {record: self._before_growth.get(record.version.name, record) for record in displaced}
        unclaimed = sorted(version for version in unclaimed if displaced and self._starts_with(version, [*displaced, *earlier.values()]))
        moves: Moves = {}
        # Oldest first, so that app.log.1 has left its name before the copy of app.log takes that name. Records without a row match
        # many files, so they come last.
        for record in sorted(displaced, key=lambda record: (not record.line, record)):
            for new in unclaimed:
                # AION may have read rows that were written between the copy and the truncation. The copy then has only the earlier content.
                old, known = record.version, record if new.size >= record.version.size else earlier[record]
                if new.name == old.name or self.digests[new].get(known.version.size) != known.digest or known.version.size <= read_sizes.get(new, -1):
                    continue
                is_renamed = new.size > old.size or (new.size, new.mtime_ns) == (old.size, old.mtime_ns)
                # Status files are rewritten with equal content all the time, so equal content alone does not prove a copy.
                is_copied = displaced[record] and (self._store.get(new.name) in (None, *moves) or new.name.startswith(old.name))
                # A header alone could be that of any file.
                is_wanted = files.matches(new.name, self._pattern) or (known.line and not self._is_history(new.name, old.name))
                if (is_renamed or is_copied) and is_wanted:
                    version = new if new.size == known.version.size else known.version._replace(name=new.name)
                    moves[record] = known._replace(version=version, line=record.line)
                    unclaimed.remove(new)
                    break
        return moves

    def _is_history(self, name: bytes, latest: bytes) -> bool:
        """Returns whether a file collects the rows with which `latest` is overwritten. Unlike a rotated log, it has the newest row too."""
        return not name.startswith(latest) and self._last_line(name) == self._last_line(latest)

    def _last_line(self, name: bytes) -> bytes:
        size = version.size if (version := self._folder.version_of(name)) else 0
        end = b"".join(files.chunks(self._folder.path(name), max(size - LAST_LINE_BYTES, 0), size)) if size else b""
        return end.rstrip(b"\r\n\0").rpartition(b"\n")[2]

    def _starts_with(self, version: Version, records: Collection[SentFileRecord]) -> bool:
        """Returns whether the file starts with the content of one of the records, and updates the file's `digests`."""
        sizes = {record.version.size for record in records if record.version.size <= version.size} | self.digests.get(version, {}).keys()
        with contextlib.suppress(OSError):  # reading the rows reports the error
            # An unrelated file outside `pattern` may be huge, so it is not read to its end.
            self.digests[version] = files.digests(self._folder.path(version.name), sizes | {version.size} if version.name in self.names else sizes)
        return any(self.digests.get(version, {}).get(record.version.size) == record.digest for record in records)
