"""Combines several changes into one $batch change set, in the multipart format that OData V2 and V4 share."""

import email
import http.client
import io
import uuid
from collections.abc import Sequence
from typing import NamedTuple

from session import Response


class Change(NamedTuple):
    """One modifying request."""

    method: str
    path: str
    headers: dict[str, str]
    body: bytes | None


def encode(changes: Sequence[Change]) -> tuple[str, bytes]:
    """Returns the content type and body of a batch. The boundaries are random, so that no value can terminate a part."""
    outer, inner = f"batch_{uuid.uuid4()}", f"changeset_{uuid.uuid4()}"
    lines = [f"--{outer}", f"Content-Type: multipart/mixed; boundary={inner}", ""]
    for number, change in enumerate(changes, 1):
        body = change.body or b""
        lines += [f"--{inner}", "Content-Type: application/http", "Content-Transfer-Encoding: binary", f"Content-ID: {number}", ""]
        lines += [f"{change.method} {change.path} HTTP/1.1", *(f"{name}: {value}" for name, value in change.headers.items())]
        lines += [f"Content-Length: {len(body)}", "", body.decode()]
    lines += [f"--{inner}--", "", f"--{outer}--", ""]
    return f"multipart/mixed; boundary={outer}", "\r\n".join(lines).encode()


def decode(response: Response) -> list[Response]:
    """Returns the responses in the order of the changes, or a single response if the change set failed. Raises ValueError."""
    message = email.message_from_bytes(f"Content-Type: {response.headers.get('Content-Type')}\r\n\r\n".encode() + response.body)
    numbered = []
    for part in message.walk():
        if part.get_content_type() == "application/http":
            stream = io.BytesIO(part.get_payload(decode=True))  # type: ignore[arg-type]
            _, status, *_ = stream.readline().split()
            headers = http.client.parse_headers(stream)
            # V4 may answer in any order.
            numbered.append((int(part.get("Content-ID") or headers.get("Content-ID") or 0), Response(int(status), headers, stream.read().strip())))
    if not numbered:
        raise ValueError("no parts")
    return [part_response for _, part_response in sorted(numbered, key=lambda pair: pair[0])]
