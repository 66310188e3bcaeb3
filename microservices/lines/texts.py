"""Parses lines into fields, and builds commands from kanban. Performs no I/O."""

import contextlib
import re
from typing import Any

import aion
from options import LinesSettings
from readymade import incoming, numerals, template
from readymade.commands import CommandError
from readymade.encoding import codec_of

FRAME_FORMATS = {"crlf": "{}\r\n", "cr": "{}\r", "lf": "{}\n", "none": "{}", "stx-etx": "\2{}\3"}
_NUMBER = re.compile(r"[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d{1,3})?", re.ASCII)


class LineCodec:
    """The text protocol of one device."""

    def __init__(self, settings: LinesSettings) -> None:
        """Exits if the settings are invalid."""
        self._settings = settings
        try:
            self._encoding = codec_of(settings["encoding"])
            # Also accept the common syntax for named groups, which lacks Python's P.
            self._pattern = re.compile(re.sub(r"(?<!\\)\(\?<(?=\w)", "(?P<", settings.get("pattern", ".*")), re.DOTALL)
            # The command that polls the device, or empty if the device sends without being asked.
            self.poll_command = self._frame(settings["ask"]) if "ask" in settings else b""
        except re.error as error:
            raise SystemExit(f"'pattern' is not a regular expression: {error}") from None
        except ValueError as error:
            raise SystemExit(str(error)) from None
        if "\n".encode(self._encoding) != b"\n":
            raise SystemExit("'encoding' must encode a line break as one byte, as utf-8 and shift_jis do")
        if unknown := [name for name in settings.get("numbers", ()) if name not in self._pattern.groupindex]:
            raise SystemExit(f"'numbers' lists names that are not named groups in 'pattern': {', '.join(unknown)}")

    def fields(self, line: bytes) -> dict[str, Any]:
        """Parses a line. Raises ValueError with a message that completes the phrase "a line that ..."."""
        try:
            text = line.decode(self._encoding)
        except UnicodeDecodeError:
            raise ValueError(f"is not valid {self._settings['encoding']} (check 'encoding', 'baud', 'dataBits' and 'parity')") from None
        if "pattern" not in self._settings and text.startswith("{"):
            with contextlib.suppress(ValueError):
                return {"line": text} | incoming.as_fields(incoming.parse_json(text))
        if not (match := self._pattern.fullmatch(text)):
            raise ValueError("does not match 'pattern'")
        return {"line": text, **match.groupdict(), **{name: _parse_number(name, match[name]) for name in self._settings.get("numbers", ())}}

    def command(self, work: aion.Work) -> bytes:
        """Builds the framed command for a kanban. Raises aion.GiveUp if a value can't be sent safely."""
        if name := template.unreadable_field(self._settings["send"], work):
            raise CommandError("invalid-value", f"nothing was sent: '{name}' has no valid value; check its sensor")
        try:
            return self._frame(template.fill(self._settings["send"], work, self._require_safe))
        except UnicodeEncodeError as error:
            message = f"nothing was sent: {self._settings['encoding']} can't encode {error.object[error.start]!r}"
            raise CommandError("invalid-value", message) from None

    def _frame(self, text: str) -> bytes:
        return FRAME_FORMATS[self._settings["framing"]].format(text).encode(self._encoding)

    def _require_safe(self, value: str) -> str:
        """Rejects characters that could inject a command: line breaks, but also a semicolon in SCPI or a caret in ZPL."""
        for char in value:
            if not char.isprintable() or not (char.isalnum() or char in f" {self._settings['signs']}"):
                hint = "; if this character is safe for the device, add it to 'signs'" if char.isprintable() else ""
                raise CommandError("invalid-value", f"nothing was sent: a value contains {char!r}, which could start another command{hint}")
        return value


def _parse_number(name: str, text: str | None) -> object:
    # Weighing scales put spaces between the sign and the digits.
    if not (digits := re.sub(r"^([-+]) +", r"\1", (text or "").strip()).replace(",", ".")):
        return None
    if not _NUMBER.fullmatch(digits):
        raise ValueError(f"has no number for '{name}'")
    return int(digits) if digits.lstrip("+-").isdecimal() else numerals.float_or_text(digits)
