"""The encoding of a text file, as far as its bytes tell it."""

import codecs
import re
from collections.abc import Iterator
from pathlib import Path

PIECE = 65_536  # characters that are read at a time
# That of UTF-32 begins with that of UTF-16.
_MARKS = {codecs.BOM_UTF32_LE: "utf-32", codecs.BOM_UTF32_BE: "utf-32", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
# Files that go by these names have Microsoft's additions, such as ① and €.
_SUPERSETS = {"shift_jis": "cp932", "iso8859-1": "cp1252"}
# Other alphabets give long runs when they are read as Windows-1252, and UTF-8 gives pairs that begin with Â or Ã.
_NOT_WESTERN = re.compile(r"[^\x00-\x7f]{4}|[ÂÃ][^\x00-\x7fÀ-ÿ]|[^\x00-\x7fÀ-ÿœŒ°µ±²³€£§©®™«»¿¡ªº´·½‰–—…‘’“”„\xa0]")
_TWO_BEYOND_ASCII = re.compile(r"[^\x00-\x7f]{2}")


class Unreadable(ValueError):
    """A file that is broken or ambiguous. The text says where and why, and what to do."""


def encoding_of(file: Path, named: str = "") -> str:
    """Python's name for it. A byte order mark counts first, then `named`. Reads the whole file. Raises Unreadable and OSError.

    Without either, it knows UTF-8, UTF-16, Shift_JIS and Windows-1252.
    """
    with open(file, "rb") as content:
        start = content.read(PIECE)
    if start.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
        raise Unreadable("it is a workbook or an archive, not a text; save it as CSV")
    told = "utf-8" if start.startswith(codecs.BOM_UTF8) else next((name for mark, name in _MARKS.items() if start.startswith(mark)), named)
    # In UTF-16, each character of ASCII has a zero on the same side. Zeros that fill a field of fixed width are on both.
    even, odd = start[::2].count(0), start[1::2].count(0)
    if not told and abs(even - odd) > max(len(start) // 10, 1):
        told = "utf-16-le" if odd > even else "utf-16-be"
    if told:
        if not _decodes(file, codec_of(told)):
            raise Unreadable(f"it has bytes that are not {told}; save it again, or correct 'encoding'")
        return codec_of(told)
    if _decodes(file, "utf-8"):
        return "utf-8"
    japanese = _decodes(file, "cp932") and any(map(_has_common_japanese, _pieces(file, "cp932")))
    western = _decodes(file, "cp1252") and not any(map(_NOT_WESTERN.search, _pieces(file, "cp1252")))
    if japanese and (not western or any(map(_TWO_BEYOND_ASCII.search, _pieces(file, "cp932")))):
        return "cp932"
    if western and not japanese:
        return "cp1252"
    raise Unreadable("it is not UTF-8, and its bytes do not tell its encoding; set 'encoding', such as shift_jis, windows-1252 or gbk")


def codec_of(name: str) -> str:
    """Python's name for the encoding that a user names. Raises Unreadable."""
    try:
        "".encode(name)
        codec = codecs.lookup(name).name
    except LookupError:
        raise Unreadable(f"there is no encoding '{name}'; write a name such as utf-8, shift_jis or windows-1252") from None
    return _SUPERSETS.get(codec, codec)


def lines(file: Path, encoding: str, longest: int) -> Iterator[str]:
    """With their ends, whichever system has written them. Raises Unreadable for one of more than `longest` characters."""
    with open(file, encoding=encoding, newline="", errors="replace") as text:
        for number, line in enumerate(iter(lambda: text.readline(longest + 1), ""), 1):
            if len(line) > longest:
                raise Unreadable(f"line {number} has more than {longest} characters")
            # Files that were joined have a byte order mark in the middle. DOS ends a file with Ctrl-Z, and devices fill it with zeros.
            yield line.lstrip("\ufeff").rstrip("\x1a").replace("\0", "")


def _pieces(file: Path, encoding: str) -> Iterator[str]:
    with open(file, encoding=encoding) as text:
        yield from iter(lambda: text.read(PIECE), "")


def _decodes(file: Path, encoding: str) -> bool:
    try:
        return all(_pieces(file, encoding))
    except UnicodeError:
        return False


def _has_common_japanese(text: str) -> bool:
    """Kana, signs and the common kanji begin with these bytes, which EUC-JP, GB2312 and EUC-KR never use."""
    return any(0x81 <= character.encode("cp932")[0] <= 0x9F for character in set(text))
