"""From bytes in any pieces to whole lines. No I/O."""

import re
from collections.abc import Callable

STX, ETX = b"\2", b"\3"
MAX_LINE = 65_536  # bytes; the largest QR code has 7,089


class Splitter:
    """Of one port, over all its connections."""

    def __init__(self, framed: bool, dropped: Callable[[str, bytes], None]) -> None:
        """`framed` lines stand between STX and ETX. `dropped` gets the reason and the bytes of each broken line."""
        self._framed = framed
        self._end = re.compile(ETX if framed else rb"[\r\n]")
        self._dropped = dropped
        self._pending = b""
        self._skipping = False

    @property
    def within_line(self) -> bool:
        return bool(self._pending) or self._skipping

    def restart(self, within_line: bool) -> None:
        """For a new connection. If that may begin `within_line`, it skips all before the first end."""
        self._pending, self._skipping = b"", within_line and not self._framed

    def take(self, data: bytes) -> list[bytes]:
        """The lines that these bytes complete, without the empty ones."""
        *ended, self._pending = self._end.split(self._pending + data)
        lines = [line for part in ended if (line := self._whole(part))]
        if len(self._pending) > MAX_LINE:
            self.give_up(f"has no end within {MAX_LINE} bytes (check 'framing' and 'baud')")
        return lines

    def give_up(self, reason: str) -> None:
        """Drops the line that has begun, and also its rest if that still comes."""
        # A checksum or a line end may follow a frame.
        if self._pending and (not self._framed or STX in self._pending or len(self._pending.strip()) > 2):
            self._dropped(reason, self._pending)
            self.restart(within_line=True)

    def _whole(self, part: bytes) -> bytes:
        before, start, line = part.rpartition(STX) if self._framed else (b"", b"", part)
        headless, self._skipping = not start if self._framed else self._skipping, False
        if cut := before.partition(STX)[2].strip():
            self._dropped("has no ETX", cut)
        if line and (headless or len(line) > MAX_LINE):
            self._dropped("may lack its beginning" if headless else f"has more than {MAX_LINE} bytes", line)
            return b""
        return line
