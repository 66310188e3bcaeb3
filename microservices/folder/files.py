"""File system helpers for scanning and reading a folder."""

import contextlib
import fnmatch
import hashlib
import os
import re
import stat
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import IO, NamedTuple

TEMPORARY_NAMES = (".*", "~$*", "*.tmp", "*.part", "*.crdownload", "*.filepart")  # patterns of files that are still being written
CHUNK_SIZE = 1 << 20  # bytes that are read at a time


class Version(NamedTuple):
    """The state of a file at one scan. Versions sort by modification time."""

    mtime_ns: int
    """Nanoseconds since the epoch."""
    name: bytes
    """The path relative to the folder. It is bytes, because machines write names in arbitrary encodings."""
    size: int
    ctime_ns: int
    """A writer can't preserve the ctime. It also changes when only metadata changes, for example with chmod."""

    @property
    def display_name(self) -> str:
        """The name with \\xNN for each byte that is not UTF-8."""
        return self.name.decode(errors="backslashreplace")


def scan_versions(root: Path, pattern: str, subfolders: bool, excluded: Path, errors: list[OSError]) -> Iterator[Version]:
    """Yields the versions of the files that match `pattern`. Appends access failures to `errors`.

    Skips temporary files, hidden files and folders, and the subfolder `excluded`.
    """
    for folder, children, names in os.walk(root, onerror=errors.append):
        children[:] = [name for name in children if subfolders and not name.startswith(".") and Path(folder, name) != excluded]
        for name in names:
            if fnmatch.fnmatchcase(name.lower(), pattern.lower()) and not any(
                fnmatch.fnmatchcase(name.lower(), temporary) for temporary in TEMPORARY_NAMES
            ):
                try:
                    if current := version_of(root, Path(folder, name)):
                        yield current
                except OSError as error:
                    errors.append(error)


def version_of(root: Path, file: Path) -> Version | None:
    """Returns the file's current version, or None if it is missing or not a regular file."""
    try:
        status = file.lstat()
    except FileNotFoundError:
        return None
    name = os.fsencode(file.relative_to(root))
    return Version(_clamp(status.st_mtime_ns), name, status.st_size, _clamp(status.st_ctime_ns)) if stat.S_ISREG(status.st_mode) else None


def _clamp(nanoseconds: int) -> int:
    """Clamps a time to SQLite's 64-bit range, the years 1677 to 2262. Windows shares report 1601 for a missing time."""
    return max(-(2**63), min(nanoseconds, 2**63 - 1))


def open_safely(file: Path) -> IO[bytes]:
    """Opens a file for reading. Does not follow a symlink or block on a pipe that has replaced the file."""
    return open(os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb")


def digest(file: Path, size: int = sys.maxsize) -> bytes:
    """Returns the SHA-256 digest of the file's first `size` bytes."""
    sha = hashlib.sha256()
    for chunk in chunks(file, 0, size):
        sha.update(chunk)
    return sha.digest()


def chunks(file: Path, start: int, end: int) -> Iterator[bytes]:
    """Yields the bytes from `start` to `end` in chunks."""
    with open_safely(file) as content:
        content.seek(start)
        while chunk := content.read(min(max(end - content.tell(), 0), CHUNK_SIZE)):
            yield chunk


def has_line_break_at(file: Path, position: int) -> bool:
    """Returns whether there is a line break directly before or at this byte position."""
    with open_safely(file) as content:
        content.seek(max(position - 2, 0))
        before, after = content.read(min(position, 2)), content.read(2)
    # In UTF-16, a line break has a zero byte next to it.
    return before.rstrip(b"\0").endswith((b"\r", b"\n")) or after.lstrip(b"\0").startswith((b"\r", b"\n"))


def wide_encoding(file: Path) -> str:
    """Detects UTF-16 or UTF-32 and the byte order from the file's first bytes. Returns an empty string for other encodings."""
    with open_safely(file) as content:
        start = content.read(4)
    names = ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
    # In the right encoding, the first character is a byte order mark or ASCII text.
    return next((name for name in names if re.match("[\ufeff\t-~]", start.decode(name, errors="replace"))), "")


def unterminated_line(file: Path, size: int) -> bytes:
    """Returns the bytes after the last line break within the file's first `size` bytes. Empty if they exceed CHUNK_SIZE."""
    encoding, start = wide_encoding(file) or "ascii", max(size - CHUNK_SIZE, 0)
    with open_safely(file) as content:
        content.seek(start)
        tail = content.read(size - start)
    # Search for LF first, because splitting between CR and LF would count a line twice.
    for line_break in ("\n".encode(encoding), "\r".encode(encoding)):
        index = len(tail)
        while (index := tail.rfind(line_break, 0, index + len(line_break) - 1)) >= 0:
            # In UTF-16 and UTF-32, ignore a match that straddles two characters.
            if (start + index) % len(line_break) == 0:
                return tail[index + len(line_break) :]
    return b"" if start else tail


def files_being_written() -> set[Path]:
    """Returns the files that this user's local processes have open for writing. As root, covers all users.

    A lease (F_SETLEASE) would reveal the same, but a network share may refuse a lease even if nobody is writing.
    """
    paths = set()
    for process in filter(str.isdecimal, os.listdir("/proc")):
        with contextlib.suppress(OSError), os.scandir(f"/proc/{process}/fd") as links:
            for link in links:
                with contextlib.suppress(OSError):
                    if (target := os.readlink(link)).startswith("/") and link.stat(follow_symlinks=False).st_mode & stat.S_IWUSR:
                        paths.add(Path(target))
    return paths
