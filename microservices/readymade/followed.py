"""Watches tag lists and machine lists, so that saving one takes effect just like saving services.yml."""

from collections.abc import Callable
from pathlib import Path
from typing import ClassVar, Generic, TypeVar

LOOK_EVERY = 2.0
Content = TypeVar("Content")


class FollowedList(Generic[Content]):
    """A list file that this process has read and now watches for changes."""

    all: ClassVar[list["FollowedList"]] = []

    def __init__(self, path: Path, read: Callable[[], Content]) -> None:
        """`read` raises SystemExit for a file that can't be used."""
        self.path = path
        self.fault = ""
        """Why the saved file is not in effect."""
        self._read = read
        self._seen = self._checked = self._stamp()
        self.content = read()
        FollowedList.all.append(self)

    def changed(self) -> bool:
        """Returns whether the file has new, valid content. To skip half-written files, waits until two calls see the same version."""
        before, self._seen = self._seen, self._stamp()
        if self._seen != before or self._seen == self._checked:
            return False
        self._checked, self.fault = self._seen, ""
        try:
            return self._read() != self.content
        except SystemExit as error:
            self.fault = f"the earlier list stays in effect, because {error}"
            return False

    def _stamp(self) -> object:
        try:
            found = self.path.stat()
        except OSError:
            return None
        return found.st_ino, found.st_ctime_ns, found.st_size
