"""Decides who may connect."""

import hmac
from enum import IntEnum
from urllib.parse import urlsplit

from settings import BrowserSettings


class Refusal(IntEnum):
    """Codes with which a WebSocket is closed. A page can read these, but not the status of a refused handshake."""

    TOKEN = 4401
    ORIGIN = 4403
    NO_CAMERA = 4404
    FULL = 4429


def refusal(settings: BrowserSettings, host: str, origin: str, token: str) -> Refusal | None:
    """Why a caller with these headers and this token may not connect. `origin` is empty for a program."""
    if "token" in settings:
        if not hmac.compare_digest(token.encode(), settings["token"].encode()):
            return Refusal.TOKEN
    elif not _is_loopback(host):
        # A stranger's name that resolves to this machine would count as the own origin.
        return Refusal.TOKEN
    # Both schemes: a proxy may end TLS.
    allowed = [f"http://{host}", f"https://{host}", *settings.get("origins", ())]
    return Refusal.ORIGIN if origin and origin not in map(_as_browsers_write, allowed) else None


def _is_loopback(host: str) -> bool:
    try:
        return urlsplit(f"//{host}").hostname in ("localhost", "127.0.0.1", "::1")
    except ValueError:
        return False


def _as_browsers_write(origin: str) -> str:
    origin = origin.lower().removesuffix("/")
    return origin.removesuffix(":443" if origin.startswith("https:") else ":80")
