"""File system helpers for scanning and reading a folder."""

import contextlib
import fnmatch
import functools
import hashlib
import os
import re
import stat
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import IO, NamedTuple

TEMPORARY_NAMES = (".*", "~$*", "*.tmp", "*.part", "*.crdownload", "*.filepart")  # patterns of files that are still being written
MAX_NAME_BYTES = 255  # Linux's limit for a file name
_HIDDEN_PREFIX = re.compile(rb"(?<![^/])\.aion-sent-[0-9a-f]{12}-(?=[^/]+$)")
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
        """The name that the writer gave the file, with \\xNN for each byte that is not UTF-8."""
        return original_name(self.name).decode(errors="backslashreplace")

    @property
    def hidden_name(self) -> bytes:
        """The name under which this version waits for its deletion. It is unique, because a writer may use the same name again."""
        folder, name = os.path.split(self.name)
        prefix = f".aion-sent-{hashlib.sha256(repr(self).encode()).hexdigest()[:12]}-"
        return os.path.join(folder, (prefix.encode() + name)[:MAX_NAME_BYTES])


def original_name(name: bytes) -> bytes:
    """Reverses `Version.hidden_name`. Returns any other name unchanged."""
    return _HIDDEN_PREFIX.sub(b"", name)


def matches(name: bytes, pattern: str) -> bool:
    """Returns whether the file's name matches the pattern, and is neither hidden nor temporary."""
    text = os.fsdecode(os.path.basename(name)).lower()
    return fnmatch.fnmatchcase(text, pattern.lower()) and not any(fnmatch.fnmatchcase(text, temporary) for temporary in TEMPORARY_NAMES)


class Folder(NamedTuple):
    """The watched folder. Hidden subfolders and the subfolder `excluded` are skipped."""

    root: Path
    subfolders: bool
    excluded: Path

    def scan(self, is_wanted: Callable[[bytes], bool], errors: list[OSError]) -> Iterator[Version]:
        """Yields the versions of the files whose names are wanted. Appends access failures to `errors`."""
        for folder, children, names in os.walk(self.root, onerror=errors.append):
            children[:] = [name for name in children if self.subfolders and not name.startswith(".") and Path(folder, name) != self.excluded]
            prefix = os.path.join(folder, "").removeprefix(os.path.join(self.root, ""))
            for name in filter(is_wanted, (os.fsencode(prefix + name) for name in names)):
                try:
                    if current := self.version_of(name):
                        yield current
                except OSError as error:
                    errors.append(error)

    def path(self, name: bytes) -> Path:
        return self.root / os.fsdecode(name)

    def version_of(self, name: bytes) -> Version | None:
        """Returns the file's current version, or None if it is missing or not a regular file."""
        with contextlib.suppress(FileNotFoundError):
            if stat.S_ISREG((status := self.path(name).lstat()).st_mode):
                return Version(_clamp(status.st_mtime_ns), name, status.st_size, _clamp(status.st_ctime_ns))
        return None


def _clamp(nanoseconds: int) -> int:
    """Clamps a time to SQLite's 64-bit range, the years 1677 to 2262. Windows shares report 1601 for a missing time."""
    return max(-(2**63), min(nanoseconds, 2**63 - 1))


def open_safely(file: Path) -> IO[bytes]:
    """Opens a file for reading. Does not follow a symlink or block on a pipe that has replaced the file."""
    return open(os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb")


def digest(file: Path, size: int) -> bytes:
    """Returns the SHA-256 digest of the file's first `size` bytes."""
    return digests(file, [size])[size]


def digests(file: Path, sizes: Iterable[int]) -> dict[int, bytes]:
    """Returns the `digest` for each size. Opens the file only once, so that a rotation can't mix two files."""
    sha, found = hashlib.sha256(), {}
    with open_safely(file) as content:
        for size in sorted(sizes):
            while chunk := content.read(min(size - content.tell(), CHUNK_SIZE)):
                sha.update(chunk)
            found[size] = sha.digest()
    return found


def chunks(file: Path, start: int, end: int) -> Iterator[bytes]:
    """Yields the bytes from `start` to `end` in chunks."""
    with open_safely(file) as content:
        content.seek(start)
        while chunk := content.read(min(max(end - content.tell(), 0), CHUNK_SIZE)):
            yield chunk


def has_line_break_at(file: Path, position: int) -> bool:
    """Returns whether there is a line break directly before or at this byte position."""
    before, after = b"".join(chunks(file, max(position - 2, 0), position)), b"".join(chunks(file, position, position + 2))
    # In UTF-16, a line break has a zero byte next to it.
    return before.rstrip(b"\0").endswith((b"\r", b"\n")) or after.lstrip(b"\0").startswith((b"\r", b"\n"))


def wide_encoding(file: Path) -> str:
    """Detects UTF-16 or UTF-32 and the byte order from the file's first bytes. Returns an empty string for other encodings."""
    start = b"".join(chunks(file, 0, 4))
    names = ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
    # In the right encoding, the first character is a byte order mark or ASCII text.
    return next((name for name in names if re.match("[\ufeff\t-~]", start.decode(name, errors="replace"))), "")


def unterminated_line(file: Path, size: int) -> bytes:
    """Returns the bytes after the last line break within the file's first `size` bytes. Empty if they exceed CHUNK_SIZE."""
    encoding, start = wide_encoding(file) or "ascii", max(size - CHUNK_SIZE, 0)
    tail = b"".join(chunks(file, start, size))
    # Search for LF first, because splitting between CR and LF would count a line twice.
    for line_break in ("\n".encode(encoding), "\r".encode(encoding)):
        index = len(tail)
        while (index := tail.rfind(line_break, 0, index + len(line_break) - 1)) >= 0:
            # In UTF-16 and UTF-32, ignore a match that straddles two characters.
            if (start + index) % len(line_break) == 0:
                return tail[index + len(line_break) :]
    return b"" if start else tail


@functools.lru_cache(maxsize=1)
def files_being_written(_period: int) -> set[Path]:
    """Returns the files that this user's local processes have open for writing. As root, covers all users.

    Scanning all processes is too slow to do for each file, so calls with the same `_period` share one result.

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
