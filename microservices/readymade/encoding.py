"""Detects the encoding of a text file from its bytes."""

import codecs
import re
from collections.abc import Iterator
from pathlib import Path

CHUNK_SIZE = 65_536  # characters that are read at a time
# UTF-32 comes first, because its little-endian byte order mark starts with that of UTF-16.
_BOMS = {codecs.BOM_UTF32_LE: "utf-32", codecs.BOM_UTF32_BE: "utf-32", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
# Files labelled with these encodings usually contain Microsoft's extensions, such as ① and €.
_SUPERSETS = {"shift_jis": "cp932", "iso8859-1": "cp1252"}
# When decoded as Windows-1252, other scripts produce long runs of non-ASCII characters, and UTF-8 produces pairs that start with Â or Ã.
_NOT_WESTERN = re.compile(r"[^\x00-\x7f]{4}|[ÂÃ][^\x00-\x7fÀ-ÿ]|[^\x00-\x7fÀ-ÿœŒ°µ±²³€£§©®™«»¿¡ªº´·½‰–—…‘’“”„\xa0]")
_TWO_BEYOND_ASCII = re.compile(r"[^\x00-\x7f]{2}")


class UnreadableFileError(ValueError):
    """A file is malformed or ambiguous. The message says where, why, and how to fix it."""


def encoding_of(file: Path, configured: str = "") -> str:
    """Returns the file's Python codec name. Reads the whole file. Raises UnreadableFileError or OSError.

    A byte order mark takes precedence over `configured`. Without either, detects UTF-8, UTF-16, Shift_JIS and Windows-1252.
    """
    with open(file, "rb") as content:
        start = content.read(CHUNK_SIZE)
    # The signatures of a ZIP archive, such as .xlsx, and of an old .xls workbook.
    if start.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
        raise UnreadableFileError("it is a workbook or an archive, not a text file; save it as CSV")
    declared = "utf-8" if start.startswith(codecs.BOM_UTF8) else next((name for mark, name in _BOMS.items() if start.startswith(mark)), configured)
    # In UTF-16, ASCII characters put zeros at only even or only odd offsets. The zero padding of fixed-width fields occurs at both.
    even_zeros, odd_zeros = start[::2].count(0), start[1::2].count(0)
    if not declared and abs(even_zeros - odd_zeros) > max(len(start) // 10, 1):
        declared = "utf-16-le" if odd_zeros > even_zeros else "utf-16-be"
    if declared:
        if not _can_decode(file, codec_of(declared)):
            raise UnreadableFileError(f"it has bytes that are not valid {declared}; save it again, or correct 'encoding'")
        return codec_of(declared)
    if _can_decode(file, "utf-8"):
        return "utf-8"
    may_be_japanese = _can_decode(file, "cp932") and any(map(_has_common_japanese, _chunks(file, "cp932")))
    may_be_western = _can_decode(file, "cp1252") and not any(map(_NOT_WESTERN.search, _chunks(file, "cp1252")))
    # If both are plausible, two adjacent Japanese characters decide. A single one may be a misread Western character.
    if may_be_japanese and (not may_be_western or any(map(_TWO_BEYOND_ASCII.search, _chunks(file, "cp932")))):
        return "cp932"
    if may_be_western and not may_be_japanese:
        return "cp1252"
    raise UnreadableFileError("it is not UTF-8, and its encoding can't be detected; set 'encoding', such as shift_jis, windows-1252 or gbk")


def codec_of(name: str) -> str:
    """Returns the Python codec name for a user-supplied encoding name. Raises UnreadableFileError if it is unknown."""
    try:
        "".encode(name)
        codec = codecs.lookup(name).name
    except LookupError:
        raise UnreadableFileError(f"there is no encoding '{name}'; write a name such as utf-8, shift_jis or windows-1252") from None
    return _SUPERSETS.get(codec, codec)


def lines(file: Path, encoding: str, max_length: int) -> Iterator[str]:
    """Yields the lines with their CR, LF or CRLF terminators. Raises UnreadableFileError for a line longer than `max_length` characters."""
    with open(file, encoding=encoding, newline="", errors="replace") as text:
        for number, line in enumerate(iter(lambda: text.readline(max_length + 1), ""), 1):
            if len(line) > max_length:
                raise UnreadableFileError(f"line {number} has more than {max_length} characters")
            # Strip the byte order marks of concatenated files, DOS's trailing Ctrl-Z, and the zeros with which devices pad files.
            yield line.lstrip("\ufeff").rstrip("\x1a").replace("\0", "")


def _chunks(file: Path, encoding: str) -> Iterator[str]:
    with open(file, encoding=encoding) as text:
        yield from iter(lambda: text.read(CHUNK_SIZE), "")


def _can_decode(file: Path, encoding: str) -> bool:
    try:
        return all(_chunks(file, encoding))
    except UnicodeError:
        return False


def _has_common_japanese(text: str) -> bool:
    """Returns whether the text has kana, symbols or common kanji, whose lead bytes EUC-JP, GB2312 and EUC-KR never use."""
    return any(0x81 <= character.encode("cp932")[0] <= 0x9F for character in set(text))
