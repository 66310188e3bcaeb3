"""The address of a network camera, whose password may have any character."""

from __future__ import annotations

import re
from urllib.parse import quote

HOST = re.compile(r"(?P<name>[\w.-]+|\[[\w:.%]+\])(?P<port>:\d+)?(?P<next>[/?#]|$)")
NUMERIC = re.compile(r"\d+(\.\d+){3}|\[.*")


def encoded(address: str) -> str:
    """The address with those characters of user and password percent-encoded that would end them. What is encoded already stays."""
    scheme, slashes, rest = address.partition("://")
    # Password and path may both have an @. The host is what looks most like one, and of equals the first.
    starts = [0, *(sign.end() for sign in re.finditer("@", rest) if re.match(r"[^/?#:]*:", rest[: sign.start()]))]
    start = max(starts, key=lambda at: _likeness(rest, at))
    if not start:
        return address
    return scheme + slashes + re.sub(r"[/?#@+ ]", lambda sign: quote(sign[0], safe=""), rest[: start - 1]) + rest[start - 1 :]


def _likeness(text: str, at: int) -> int:
    """How much the text at this place looks like a host: 0 not at all, 4 an IP address."""
    host = HOST.match(text, at)
    if not host:
        return 0
    if NUMERIC.fullmatch(host["name"]):
        return 4
    if "." in host["name"] and (host["port"] or host["next"] == "/"):
        return 3
    # At the beginning it may also be a user whose password begins with digits: admin:123/abc@camera/stream.
    return 2 if at and (host["port"] or host["next"] == "/") else 1


def shown(address: str) -> str:
    """As it may stand in a log: without user and password, which some cameras take in the query."""
    return re.sub(r"(?i)(pass\w*|pwd)=[^&]*", r"\1=***", re.sub(r"//(?:[^/]*|[^/:]*:.*)@", "//***@", encoded(address)))
