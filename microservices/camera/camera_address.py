"""Handles network camera URLs, whose passwords may contain any character."""

from __future__ import annotations

import re
from urllib.parse import quote

HOST = re.compile(r"(?P<name>[\w.-]+|\[[\w:.%]+\])(?P<port>:\d+)?(?P<next>[/?#]|$)")
IP_ADDRESS = re.compile(r"\d+(\.\d+){3}|\[.*")


def encode_credentials(address: str) -> str:
    """Percent-encodes the URL delimiters in the user name and password. Existing escapes are left unchanged."""
    scheme, slashes, remainder = address.partition("://")
    # Both the password and the path may contain an @. Choose the candidate that looks most like a host, or the first on a tie.
    starts = [0, *(sign.end() for sign in re.finditer("@", remainder) if re.match(r"[^/?#:]*:", remainder[: sign.start()]))]
    start = max(starts, key=lambda position: _host_score(remainder, position))
    if not start:
        return address
    return scheme + slashes + re.sub(r"[/?#@+ ]", lambda sign: quote(sign[0], safe=""), remainder[: start - 1]) + remainder[start - 1 :]


def _host_score(text: str, position: int) -> int:
    """Scores how much the text at this position looks like a host, from 0 (not at all) to 4 (an IP address)."""
    host = HOST.match(text, position)
    if not host:
        return 0
    if IP_ADDRESS.fullmatch(host["name"]):
        return 4
    if "." in host["name"] and (host["port"] or host["next"] == "/"):
        return 3
    # At position 0, the match may also be a user name and a password that begins with digits: admin:123/abc@camera/stream.
    return 2 if position and (host["port"] or host["next"] == "/") else 1


def shown(address: str) -> str:
    """Returns the URL as it is shown in logs: with its credentials masked, including a password in the query."""
    return re.sub(r"(?i)(pass\w*|pwd)=[^&]*", r"\1=***", re.sub(r"//(?:[^/]*|[^/:]*:.*)@", "//***@", encode_credentials(address)))
