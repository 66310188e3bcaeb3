"""Parses the body of a request or response according to its headers. Performs no I/O."""

import codecs
import gzip
import io
import re
import zlib
from collections.abc import Iterable
from email.message import Message
from email.parser import HeaderParser
from email.utils import collapse_rfc2231_value
from http import HTTPStatus
from typing import Any
from urllib.parse import unquote_to_bytes

from readymade import incoming
from readymade.incoming import Content
from readymade.retry import one_line

MAX_BODY_BYTES = 16 * 1024 * 1024  # applies both before and after decompression
MAX_FIELDS = 50_000  # per form; a kanban can't hold more values
MAX_FILES = 100  # per form; each file is synced to disk
MAX_PART_HEADER_BYTES = 8_192
MAX_FILE_NAME_BYTES = 255  # the limit on Linux
BYTE_ORDER_MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF32_LE: "utf-32", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
# Windows and browsers use these charset names for a superset of the charset (WHATWG Encoding Standard). For example, they send ① as
# Shift_JIS.
SUPERSETS = dict.fromkeys(("shift_jis", "windows-31j", "x-sjis"), "cp932") | dict.fromkeys(("gb2312", "gbk"), "gb18030")
SUPERSETS |= {"euc_kr": "cp949", "iso8859-1": "cp1252"}
NON_CHARSET_CODECS = ("idna", "punycode", "raw-unicode-escape", "undefined", "unicode-escape")
FORM_START = re.compile(rb'(?!\s*[\["])[^\x00-\x1f<>{}"=]*=')  # the first field name of a form


class RejectedRequestError(Exception):
    """A request is rejected, and starts no flow."""

    def __init__(self, reason: str, status: HTTPStatus = HTTPStatus.BAD_REQUEST) -> None:
        super().__init__(reason)
        self.status = status


def decompress(body: bytes, headers: Message) -> bytes:
    """Decompresses a body according to its Content-Encoding. Raises RejectedRequestError."""
    coding = ", ".join(headers.get_all("Content-Encoding", [])).strip().lower()
    if coding in ("", "identity"):
        return body
    if coding not in ("gzip", "x-gzip"):
        raise RejectedRequestError(f"the Content-Encoding '{one_line(coding)}' is unknown; use gzip or none", HTTPStatus.UNSUPPORTED_MEDIA_TYPE)
    try:
        body = gzip.GzipFile(fileobj=io.BytesIO(body)).read(MAX_BODY_BYTES + 1)
    except (OSError, EOFError, zlib.error) as error:
        raise RejectedRequestError(f"the body is not valid gzip, although Content-Encoding is gzip: {one_line(error)}") from None
    if len(body) > MAX_BODY_BYTES:
        raise RejectedRequestError(f"the unpacked body may have at most {MAX_BODY_BYTES} bytes", HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
    return body


def parse(body: bytes, headers: Message) -> Content:
    """Parses a body. Raises RejectedRequestError if it does not match its Content-Type."""
    media_type, charset = headers.get_content_type(), headers.get_content_charset()
    if not body:
        return Content({"body": ""})
    if media_type == "multipart/form-data":
        return _parse_multipart(body, headers)
    if media_type == "application/x-www-form-urlencoded":
        # curl labels every body as a form by default, even JSON and files.
        bare = body.removeprefix(codecs.BOM_UTF8)
        if bare.lstrip().startswith(b"{"):
            return Content(incoming.as_fields(_parse_json(body, charset)))
        if FORM_START.match(bare):
            return Content(parse_form(bare.rstrip(b"\r\n"), charset))
    if _is_json(media_type):
        return Content(incoming.as_fields(_parse_json(body, charset)))
    # Apply the charset only to text types, because some frameworks add one to every type.
    if charset not in (None, "binary") and (media_type.startswith("text/") or media_type.endswith(("xml", "json", "urlencoded"))):
        body = _decode_with_bom(body, charset).encode(errors="surrogatepass")
    return Content(incoming.fields_of(body))


def parse_form(encoded: bytes, charset: str | None, subject: str = "the form") -> dict[str, Any]:
    """Parses a URL-encoded form or query. A repeated name yields a list. Raises RejectedRequestError."""
    if encoded.count(b"&") >= MAX_FIELDS:
        raise RejectedRequestError(f"{subject} may have at most {MAX_FIELDS} fields", HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
    split = (pair.replace(b"+", b" ").partition(b"=") for pair in encoded.split(b"&") if pair)
    pairs = [(unquote_to_bytes(name), unquote_to_bytes(value)) for name, _, value in split]
    charset = charset or dict(pairs).get(b"_charset_", b"").decode("latin-1")  # the field in which browsers declare the charset
    return _group_by_name((decode_text(name, charset, subject), decode_text(value, charset, subject)) for name, value in pairs)


def decode_text(data: bytes, charset: str | None, subject: str) -> str:
    """Decodes text in the given charset, or UTF-8 by default. Raises RejectedRequestError."""
    try:
        codec = codecs.lookup(SUPERSETS.get(charset or "", charset or "utf-8")).name
        if codec in NON_CHARSET_CODECS:
            raise LookupError
        return data.decode(SUPERSETS.get(codec, codec))
    except UnicodeDecodeError:
        raise RejectedRequestError(f"{subject} is not in {charset or 'UTF-8'}; specify the charset or the media type in Content-Type") from None
    except (LookupError, ValueError):
        raise RejectedRequestError(f"the charset '{one_line(charset)}' is unknown; use UTF-8", HTTPStatus.UNSUPPORTED_MEDIA_TYPE) from None


def _decode_with_bom(body: bytes, charset: str | None, subject: str = "the body") -> str:
    return decode_text(body, next((codec for mark, codec in BYTE_ORDER_MARKS.items() if body.startswith(mark)), charset), subject)


def _is_json(media_type: str) -> bool:
    return media_type in ("application/json", "text/json") or media_type.endswith("+json")


def _parse_json(body: bytes, charset: str | None, subject: str = "the body") -> Any:
    try:
        # Python's JSON parser detects UTF-16 from its zero bytes.
        return incoming.parse_json(body if b"\0" in body[:4] else _decode_with_bom(body, charset, subject))
    except ValueError as error:
        raise RejectedRequestError(f"{subject} is not valid JSON: {one_line(error)}") from None


def _group_by_name(pairs: Iterable[tuple[str, Any]]) -> dict[str, Any]:
    values: dict[str, list[Any]] = {}
    for name, value in pairs:
        values.setdefault(name, []).append(value)
    return {name: group[0] if len(group) == 1 else group for name, group in values.items()}


def _parse_multipart(body: bytes, headers: Message) -> Content:
    """Parses multipart/form-data (RFC 7578). The value of a file field is the file's name."""
    parts = _parts(body, headers)
    charset_field = next((data.decode("latin-1") for head, data in parts if b'name="_charset_"' in head), None)
    charset = headers.get_content_charset() or charset_field
    pairs: list[tuple[str, Any]] = []
    files = []
    for head, data in parts:
        part = HeaderParser().parsestr(decode_text(head, charset, "a header in the form"))
        name = collapse_rfc2231_value(part.get_param("name", "", "Content-Disposition"))
        if not name:
            raise RejectedRequestError("a part of the form has no name in its Content-Disposition")
        if part.get("Content-Transfer-Encoding", "binary").strip().lower() not in ("binary", "7bit", "8bit"):
            raise RejectedRequestError("send the parts of a form without Content-Transfer-Encoding", HTTPStatus.UNSUPPORTED_MEDIA_TYPE)
        file, media_type, subject = part.get_filename(), part.get_content_type(), f"the field '{one_line(name)}'"
        if not file and _is_json(media_type):
            pairs.append((name, _parse_json(data, part.get_content_charset(charset), subject)))
        elif not file and (not data or media_type.startswith("text/") or media_type.endswith("xml")):
            pairs.append((name, _decode_with_bom(data, part.get_content_charset(charset), subject)))
        else:
            files.append((_file_name(file or name), data))
            pairs.append((name, files[-1][0]))
    if len(files) > MAX_FILES:
        raise RejectedRequestError(f"the form may have at most {MAX_FILES} files", HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
    return Content(_group_by_name(pairs), tuple(files))


def _parts(body: bytes, headers: Message) -> list[tuple[bytes, bytes]]:
    """Returns the headers and data of each part. Python's email parser ignores a missing final boundary, and is slow on large files."""
    if not (boundary := headers.get_boundary()):
        raise RejectedRequestError("the Content-Type of the form has no boundary")
    delimiter = b"\r\n--" + re.escape(boundary.encode(errors="replace"))
    content, *epilogue = re.split(delimiter + rb"--[ \t]*(?:\r?\n|\Z)", b"\r\n" + body, maxsplit=1)
    if not epilogue:
        raise RejectedRequestError("the form does not end with its boundary")
    parts = [part.partition(b"\r\n\r\n") for part in re.split(delimiter + rb"[ \t]*\r\n", content, maxsplit=MAX_FIELDS + 1)[1:]]
    if len(parts) > MAX_FIELDS:
        raise RejectedRequestError(f"the form may have at most {MAX_FIELDS} fields", HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
    if any(not (separator or head.endswith(b"\r\n")) or len(head) > MAX_PART_HEADER_BYTES for head, separator, _ in parts):
        raise RejectedRequestError("the headers of a form part are not terminated")
    return [(head, data) for head, _, data in parts]


def _file_name(given: str) -> str:
    """Sanitizes a file name, and removes the folders that some senders include."""
    name = "".join(filter(str.isprintable, re.split(r"[/\\]", given)[-1]))
    return name.encode()[-MAX_FILE_NAME_BYTES:].decode(errors="ignore") if name.strip(".") else "file"
