"""Splits a byte stream into complete lines. Performs no I/O."""

import re
from collections.abc import Callable

STX, ETX = b"\2", b"\3"
TRAILERS = b"\0\f\3"  # bytes that scales and printer ports send after a line break
CONTROLS = bytes(range(33))  # control characters and the space
MAX_LINE = 65_536  # the largest QR code has 7,089


class Splitter:
    """Splits the data of one port, and keeps its state across reconnects."""

    def __init__(self, framed: bool, dropped: Callable[[str, bytes], None]) -> None:
        """If `framed` is set, lines are enclosed in STX and ETX. `dropped` receives the reason and the bytes of each malformed line."""
        self._framed = framed
        self._end = re.compile(ETX if framed else rb"[\r\n]")
        self._on_dropped = dropped
        self._pending = b""
        self._skipping = False
        self._ends_lines = False

    @property
    def within_line(self) -> bool:
        return bool(self._pending) or self._skipping

    @property
    def holds_line(self) -> bool:
        """Whether a partial line is buffered. A checksum or line break after a frame does not count."""
        return STX in self._pending or len(self._pending.strip()) > 2 if self._framed else bool(self._pending)

    def restart(self, within_line: bool) -> None:
        """Resets for a new connection. If it may start in the middle of a line (`within_line`), skips to the first line break."""
        self._pending, self._skipping = b"", within_line and not self._framed

    def take(self, data: bytes) -> list[bytes]:
        """Consumes data and returns the non-empty lines that it completes."""
        *ended, self._pending = self._end.split(self._pending + data)
        self._ends_lines |= bool(ended)
        if not self._framed:
            self._pending = self._pending.lstrip(TRAILERS)
        lines = [line for part in ended if (line := self._complete_line(part))]
        if len(self._pending) > MAX_LINE:
            self.give_up(f"has no end within {MAX_LINE} bytes (check 'framing' and 'baud')")
        return lines

    def end_by_pause(self) -> list[bytes]:
        """Ends the buffered line after a pause. If the device has ever sent a line break, pauses are ignored as network delays."""
        if self._ends_lines:
            return []
        line, self._pending = self._complete_line(self._pending), b""
        return [line] if line.strip(CONTROLS) else []

    def give_up(self, reason: str) -> None:
        """Discards the partial line, and also its remainder if that arrives later."""
        if not self._framed and not self._pending.strip(CONTROLS):
            self._pending = b""
        elif self.holds_line:
            self._on_dropped(reason, self._pending)
            self.restart(within_line=True)

    def _complete_line(self, part: bytes) -> bytes:
        """Returns the line without its framing. Reports it and returns empty bytes if its start is missing or it is too long."""
        before, start, line = part.rpartition(STX) if self._framed else (b"", b"", part.lstrip(TRAILERS))
        headless, self._skipping = not start if self._framed else self._skipping, False
        if cut := before.partition(STX)[2].strip():
            self._on_dropped("has no ETX", cut)
        if line and (headless or len(line) > MAX_LINE):
            self._on_dropped("may lack its beginning" if headless else f"has more than {MAX_LINE} bytes", line)
            return b""
        return line
