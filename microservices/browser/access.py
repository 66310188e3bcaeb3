"""Decides who may connect."""

import hmac
from enum import IntEnum
from urllib.parse import parse_qs

from aion.store import Seldom
from readymade.retry import one_line
from readymade.tcp import is_loopback
from settings import BrowserSettings
from websockets.asyncio.server import ServerConnection
from websockets.http11 import Request

MAX_BROWSERS = 32  # concurrent connections; each costs a copy of every frame


class Refusal(IntEnum):
    """The reasons for refusing a connection, as WebSocket close codes. A page can't read the HTTP status of a rejected handshake."""

    TOKEN = 4401
    ORIGIN = 4403
    NO_CAMERA = 4404
    FULL = 4429


class Browsers:
    """The connected pages and programs. A page that uses both a WebSocket and WebRTC counts once."""

    def __init__(self, settings: BrowserSettings) -> None:
        self._settings = settings
        # `Seldom` is a rate-limited logger.
        self._refusal_log = Seldom()
        self.pages: dict[str, ServerConnection] = {}
        """The open WebSockets, keyed by id."""
        self.peers: set[str] = set()
        """The WebRTC sessions that have no WebSocket."""

    def is_full(self) -> bool:
        """Returns whether the connection limit has been reached."""
        return len(self.pages) + len(self.peers) >= MAX_BROWSERS

    def check_access(self, request: Request) -> Refusal | None:
        """Checks the request's token and origin. Returns the reason to refuse it, or None."""
        scheme, _, bearer = header(request, "Authorization").partition(" ")
        token, origin = bearer.strip() if scheme.lower() == "bearer" else parameter(request, "token"), header(request, "Origin")
        refusal = _find_refusal(self._settings, header(request, "Host"), origin, token)
        if refusal is Refusal.ORIGIN:
            self._refusal_log.warning("refused a web page from the origin %s; to allow it, add the origin to 'origins'", one_line(origin))
        return refusal


def header(request: Request, name: str) -> str:
    """Returns the header's values joined by commas, or an empty string."""
    return ",".join(request.headers.get_all(name))


def parameter(request: Request, name: str) -> str:
    """Returns the value of a query parameter, or an empty string."""
    return parse_qs(request.path.partition("?")[2]).get(name, [""])[0]


def _find_refusal(settings: BrowserSettings, host: str, origin: str, token: str) -> Refusal | None:
    """Returns the reason to refuse a caller, or None. `origin` is empty for a client that is not a browser."""
    if "token" in settings:
        if not hmac.compare_digest(token.encode(errors="replace"), settings["token"].encode()):
            return Refusal.TOKEN
    elif not is_loopback(host):
        # Prevents DNS rebinding: any host name that resolves to this machine would otherwise count as the same origin.
        return Refusal.TOKEN
    # Allow both schemes, because a proxy may terminate TLS.
    allowed = [f"http://{host}", f"https://{host}", *settings.get("origins", ())]
    return Refusal.ORIGIN if origin and origin not in map(_normalize_origin, allowed) else None


def _normalize_origin(origin: str) -> str:
    origin = origin.lower().removesuffix("/")
    return origin.removesuffix(":443" if origin.startswith("https:") else ":80")
