"""Watches tag lists and machine lists, so that saving one takes effect just like saving services.yml."""

from collections.abc import Callable
from pathlib import Path
from typing import ClassVar, Generic, TypeVar

CHECK_INTERVAL_SECONDS = 2.0
Content = TypeVar("Content")


class WatchedList(Generic[Content]):
    """A list file that this process has read and now watches for changes."""

    instances: ClassVar[list["WatchedList"]] = []

    def __init__(self, path: Path, read: Callable[[], Content]) -> None:
        """`read` raises SystemExit for a file that can't be used."""
        self.path = path
        self.error = ""
        """Why the saved file is not in effect."""
        self._read = read
        # The file's version at the last call of `has_changed`, and the last version that was read.
        self._seen_version = self._checked_version = self._file_version()
        self.content = read()
        WatchedList.instances.append(self)

    def has_changed(self) -> bool:
        """Returns whether the file has new, valid content. To skip half-written files, waits until two calls see the same version."""
        previous_version, self._seen_version = self._seen_version, self._file_version()
        if self._seen_version != previous_version or self._seen_version == self._checked_version:
            return False
        self._checked_version, self.error = self._seen_version, ""
        try:
            return self._read() != self.content
        except SystemExit as error:
            self.error = f"the earlier list stays in effect, because {error}"
            return False

    def _file_version(self) -> object:
        try:
            stat = self.path.stat()
        except OSError:
            return None
        return stat.st_ino, stat.st_ctime_ns, stat.st_size
