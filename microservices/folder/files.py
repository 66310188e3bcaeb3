"""What the system tells about the files of a folder."""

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

UNFINISHED = (".*", "~$*", "*.tmp", "*.part", "*.crdownload", "*.filepart")  # names under which programs write
PIECE = 1 << 20  # bytes that are read at a time


class Version(NamedTuple):
    """A file as it was at one look. Sorts by age."""

    modified: int
    """Nanoseconds since the epoch."""
    name: bytes
    """Below the folder. Bytes, because a machine may write names in any encoding."""
    size: int
    touched: int
    """Its ctime, which no writer can keep as it was. It also changes without the content, as by chmod."""

    @property
    def readable(self) -> str:
        """The name with \\xNN for each byte that is not UTF-8."""
        return self.name.decode(errors="backslashreplace")


def versions(root: Path, pattern: str, subfolders: bool, left_out: Path, errors: list[OSError]) -> Iterator[Version]:
    """Of the files with these names. Adds to `errors` what it can't look at."""
    for folder, inner, names in os.walk(root, onerror=errors.append):
        inner[:] = [name for name in inner if subfolders and not name.startswith(".") and Path(folder, name) != left_out]
        for name in names:
            if fnmatch.fnmatchcase(name.lower(), pattern.lower()) and not any(fnmatch.fnmatchcase(name.lower(), one) for one in UNFINISHED):
                try:
                    if found := version(root, Path(folder, name)):
                        yield found
                except OSError as error:
                    errors.append(error)


def version(root: Path, file: Path) -> Version | None:
    """None if the file is gone, or is a link, a pipe or a device."""
    try:
        facts = file.lstat()
    except FileNotFoundError:
        return None
    name = os.fsencode(file.relative_to(root))
    return Version(_storable(facts.st_mtime_ns), name, facts.st_size, _storable(facts.st_ctime_ns)) if stat.S_ISREG(facts.st_mode) else None


def _storable(nanoseconds: int) -> int:
    """Within SQLite's 64 bits, the years 1677 to 2262. A share of Windows gives 1601 for a file without a time."""
    return max(-(2**63), min(nanoseconds, 2**63 - 1))


def opened(file: Path) -> IO[bytes]:
    """For reading. Neither follows a link nor waits for a pipe that has taken the file's place."""
    return open(os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb")


def digest(file: Path, size: int = sys.maxsize) -> bytes:
    """Of its first `size` bytes."""
    summed = hashlib.sha256()
    for piece in pieces(file, 0, size):
        summed.update(piece)
    return summed.digest()


def pieces(file: Path, start: int, end: int) -> Iterator[bytes]:
    """Its bytes between the two."""
    with opened(file) as content:
        content.seek(start)
        while piece := content.read(min(max(end - content.tell(), 0), PIECE)):
            yield piece


def breaks_line(file: Path, position: int) -> bool:
    """Whether a line ends just before this byte, or with it."""
    with opened(file) as content:
        content.seek(max(position - 2, 0))
        before, after = content.read(min(position, 2)), content.read(2)
    # In UTF-16, a line's end has a zero beside it.
    return before.rstrip(b"\0").endswith((b"\r", b"\n")) or after.lstrip(b"\0").startswith((b"\r", b"\n"))


def wide_encoding(file: Path) -> str:
    """UTF-16 or UTF-32 with its byte order, if the file begins so. Else an empty text."""
    with opened(file) as content:
        start = content.read(4)
    names = ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be")
    return next((name for name in names if re.match("[\ufeff\t-~]", start.decode(name, errors="replace"))), "")


def unended_line(file: Path, size: int) -> bytes:
    """What follows the last line end in its first `size` bytes."""
    encoding, start = wide_encoding(file) or "ascii", max(size - PIECE, 0)
    with opened(file) as content:
        content.seek(start)
        last = content.read(size - start)
    # LF first: a cut between CR and LF would count a line twice.
    for end in ("\n".encode(encoding), "\r".encode(encoding)):
        at = len(last)
        while (at := last.rfind(end, 0, at + len(end) - 1)) >= 0:
            if (start + at) % len(end) == 0:
                return last[at + len(end) :]
    return b"" if start else last


def open_for_writing() -> set[Path]:
    """The files that programs of this user on this machine are writing. Root sees those of all users.

    A lease (F_SETLEASE) would tell the same, but a network share may refuse it also for a file that nobody writes.
    """
    found = set()
    for process in filter(str.isdecimal, os.listdir("/proc")):
        with contextlib.suppress(OSError), os.scandir(f"/proc/{process}/fd") as links:
            for link in links:
                with contextlib.suppress(OSError):
                    if (target := os.readlink(link)).startswith("/") and link.stat(follow_symlinks=False).st_mode & stat.S_IWUSR:
                        found.add(Path(target))
    return found
