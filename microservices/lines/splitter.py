"""Splits a byte stream into complete lines. Performs no I/O."""

import re
from collections.abc import Callable

STX, ETX = b"\2", b"\3"
TRAILERS = b"\0\f\3"  # bytes that scales and printer ports send after a line break
CONTROL_BYTES = bytes(range(33))  # control characters and the space
MAX_LINE_BYTES = 65_536  # ample: the largest QR code holds 7,089 characters


class LineSplitter:
    """Splits the data of one port, and keeps its state across reconnects."""

    def __init__(self, is_framed: bool, on_dropped: Callable[[str, bytes], None]) -> None:
        """Framed lines are enclosed in STX and ETX. `on_dropped` receives the reason and the bytes of each malformed line."""
        self._is_framed = is_framed
        self._terminator = re.compile(ETX if is_framed else rb"[\r\n]")
        self._on_dropped = on_dropped
        self._pending = b""
        self._is_skipping = False
        self._has_seen_terminator = False

    @property
    def is_within_line(self) -> bool:
        return bool(self._pending) or self._is_skipping

    @property
    def has_partial_line(self) -> bool:
        """Whether a partial line is buffered. A checksum or line break after a frame does not count."""
        # With framing, up to two bytes without an STX may be the checksum of the previous frame.
        return STX in self._pending or len(self._pending.strip()) > 2 if self._is_framed else bool(self._pending)

    def restart(self, within_line: bool) -> None:
        """Resets for a new connection. If unframed data may start in the middle of a line (`within_line`), skips to the first line break."""
        self._pending, self._is_skipping = b"", within_line and not self._is_framed

    def feed(self, data: bytes) -> list[bytes]:
        """Consumes data and returns the non-empty lines that it completes."""
        *terminated, self._pending = self._terminator.split(self._pending + data)
        self._has_seen_terminator |= bool(terminated)
        if not self._is_framed:
            self._pending = self._pending.lstrip(TRAILERS)
        lines = [line for part in terminated if (line := self._complete_line(part))]
        if len(self._pending) > MAX_LINE_BYTES:
            self.discard_partial(f"has no terminator within {MAX_LINE_BYTES} bytes (check 'framing' and 'baud')")
        return lines

    def end_by_pause(self) -> list[bytes]:
        """Ends the buffered line after a pause. If the device has ever sent a line break, pauses are ignored as network delays."""
        if self._has_seen_terminator:
            return []
        line, self._pending = self._complete_line(self._pending), b""
        return [line] if line.strip(CONTROL_BYTES) else []

    def discard_partial(self, reason: str) -> None:
        """Discards the partial line, and also its remainder if that arrives later."""
        if not self._is_framed and not self._pending.strip(CONTROL_BYTES):
            self._pending = b""
        elif self.has_partial_line:
            self._on_dropped(reason, self._pending)
            self.restart(within_line=True)

    def _complete_line(self, part: bytes) -> bytes:
        """Returns the line without its framing. Reports it and returns empty bytes if its start is missing or it is too long."""
        before, start, line = part.rpartition(STX) if self._is_framed else (b"", b"", part.lstrip(TRAILERS))
        lacks_start, self._is_skipping = not start if self._is_framed else self._is_skipping, False
        if truncated := before.partition(STX)[2].strip():
            self._on_dropped("has no ETX", truncated)
        if line and (lacks_start or len(line) > MAX_LINE_BYTES):
            self._on_dropped("may be missing its start" if lacks_start else f"has more than {MAX_LINE_BYTES} bytes", line)
            return b""
        return line
