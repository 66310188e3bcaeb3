"""WHIP (RFC 9725) and WHEP signalling. POSTing an offer starts a WebRTC session, and DELETE on the session's URL ends it."""

import asyncio
import contextlib
import importlib
import logging
import re
import secrets
from collections.abc import Callable, Coroutine, Mapping
from http import HTTPStatus
from typing import TYPE_CHECKING, Any, NamedTuple

from access import Browsers, Refusal, header, parameter
from aion.store import Seldom
from readymade.retry import one_line
from request_body import MAX_BODY_BYTES, ConnectionWithBody
from sockets import SignallingError, race, send_json
from websockets.asyncio.server import ServerConnection
from websockets.datastructures import Headers
from websockets.exceptions import ConnectionClosed
from websockets.http11 import Request, Response

if TYPE_CHECKING:
    from peer import Peer

SDP, TRICKLE = "application/sdp", "application/trickle-ice-sdpfrag"
# Any page may read the responses. Access is controlled by the token and origin checks.
CORS = {
    "Access-Control-Allow-Origin": "*",
    "Access-Control-Allow-Methods": "POST, PATCH, DELETE",
    "Access-Control-Allow-Headers": "Authorization, Content-Type, If-Match",
    "Access-Control-Expose-Headers": "Location",
}

PeerHandler = Callable[["Peer", ServerConnection | None], Coroutine[Any, Any, None]]
"""Serves a peer, with its WebSocket if it uses aion-camera.js. Either raises SignallingError, or answers and runs until cancelled."""
log = logging.getLogger("readymade")


class Session(NamedTuple):
    """A peer, the task that serves it, and its WebSocket if it has one."""

    peer: "Peer"
    task: asyncio.Task[None]
    page: ServerConnection | None


class Signalling:
    """Handles WHIP and WHEP requests and owns the sessions."""

    def __init__(self, browsers: Browsers, handlers: Mapping[str, PeerHandler]) -> None:
        self._browsers = browsers
        self._handlers = handlers
        self._sessions: dict[str, Session] = {}  # keyed by URL path
        self._refusal_log = Seldom()

    async def respond(self, caller: ConnectionWithBody, request: Request) -> Response:
        """Handles a request for /whip, /whep or one of their sessions."""
        if request.method == "OPTIONS":  # a browser's preflight has no token
            return _response(HTTPStatus.OK, {"Accept-Post": SDP})
        path = request.path.partition("?")[0].removesuffix("/")
        try:
            self._authorize(request, path)
            if request.method in ("GET", "HEAD"):
                return _response(HTTPStatus.NO_CONTENT)
            match request.method, self._sessions.get(path):
                case "POST", None:
                    return await self._start_session(path, _body(caller, request, SDP), caller, request)
                case "PATCH", Session(peer):
                    return _trickle(peer, _body(caller, request, TRICKLE))
                case "DELETE", Session(_, task):
                    await _cancel(task)
                    return _response(HTTPStatus.OK)
            raise SignallingError(HTTPStatus.METHOD_NOT_ALLOWED, "POST an offer to /whip or /whep, and DELETE the URL from the Location header.")
        except SignallingError as error:
            # Log the reason, because clients such as OBS show only the status.
            if request.method == "POST" and error.status != HTTPStatus.FORBIDDEN:
                self._refusal_log.warning("refused a WebRTC offer from %s: %s", caller.remote_address[0], error)
            challenge = {"WWW-Authenticate": "Bearer"} if error.status == HTTPStatus.UNAUTHORIZED else {}
            return _response(error.status, {"Content-Type": "text/plain; charset=utf-8"} | challenge, f"{error}\n")

    async def close(self) -> None:
        """Closes all sessions, so that their peers are notified immediately."""
        await asyncio.gather(*(_cancel(session.task) for session in self._sessions.values()))

    def _authorize(self, request: Request, path: str) -> None:
        match self._browsers.check_access(request):
            case Refusal.TOKEN:
                raise SignallingError(HTTPStatus.UNAUTHORIZED, "The token is missing or wrong: send the setting 'token' as a bearer token.")
            case Refusal.ORIGIN:
                raise SignallingError(HTTPStatus.FORBIDDEN, "This page may not connect: its address is missing from the setting 'origins'.")
        if path == "/whip" and path not in self._handlers:
            raise SignallingError(HTTPStatus.NOT_FOUND, "No input is configured: the setting 'camera', 'microphone' or 'messages' is missing.")
        if path not in self._handlers and path not in self._sessions:
            raise SignallingError(HTTPStatus.NOT_FOUND, "There is no such session: POST an offer to /whip or /whep.")

    async def _start_session(self, endpoint: str, offer: str, caller: ServerConnection, request: Request) -> Response:
        try:
            # Import aiortc lazily: it is optional, and loading it takes a second and 50 MB.
            await asyncio.to_thread(importlib.import_module, "peer")
        except ImportError as error:
            hint = "install the packages of optional-requirements.txt"
            raise SignallingError(HTTPStatus.NOT_IMPLEMENTED, f"WebRTC is not available on this device ({one_line(error)}): {hint}.") from None
        from peer import Peer

        page, path = self._page_of(request), f"{endpoint}/{secrets.token_urlsafe(16)}"
        peer = Peer(offer, caller.local_address, header(request, "Host"), caller.remote_address[0])
        if page is None:
            self._browsers.peers.add(path)
        self._sessions[path] = Session(peer, asyncio.create_task(self._run(path, peer, self._handlers[endpoint], page)), page)
        answer = await asyncio.shield(peer.sdp_answer)
        # Repeat the token in the session URL, for clients that can't set headers.
        token = parameter(request, "token")
        location = path + (f"?token={token}" if re.fullmatch(r"[\w-]+", token, re.ASCII) else "")
        return _response(HTTPStatus.CREATED, {"Content-Type": SDP, "Location": location, "Accept-Patch": TRICKLE}, answer)

    def _page_of(self, request: Request) -> ServerConnection | None:
        """Returns the WebSocket of the page that sent the offer, or None for another client, such as OBS.

        Only such a client is checked against the connection limit here, because a page was counted when its WebSocket opened.
        """
        if not (socket_id := parameter(request, "socket")):
            if self._browsers.is_full():
                raise SignallingError(HTTPStatus.SERVICE_UNAVAILABLE, "Too many screens are connected: try again after one has disconnected.")
            return None
        page = self._browsers.pages.get(socket_id)
        if page is None or any(session.page is page for session in self._sessions.values()):
            raise SignallingError(HTTPStatus.CONFLICT, "The WebSocket of this page is closed, or has a session already.")
        return page

    async def _run(self, path: str, peer: "Peer", handler: PeerHandler, page: ServerConnection | None) -> None:
        # The waiting POST request gets this error if the session ends without an SDP answer.
        failure = SignallingError(HTTPStatus.SERVICE_UNAVAILABLE, "The session ended before the SDP answer was ready: try again.")
        try:
            await peer.read_offer()
            await race(handler(peer, page), peer.wait_ended(), *([page.wait_closed()] if page else []))
        except SignallingError as reason:
            failure = reason
        except Exception:
            log.exception("the WebRTC session of %s has failed", peer.address)
        finally:
            del self._sessions[path]
            self._browsers.peers.discard(path)
            await peer.close()
            if not peer.sdp_answer.done():
                peer.sdp_answer.set_exception(failure)
            elif page:
                with contextlib.suppress(ConnectionClosed):
                    await send_json(page, "ended")


async def _cancel(task: asyncio.Task[None]) -> None:
    task.cancel()
    await asyncio.wait([task])


def _trickle(peer: "Peer", fragment: str) -> Response:
    """Accepts trickled ICE candidates but ignores them, because the peer's connectivity checks reveal its address."""
    if any(name not in peer.offer for name in re.findall(r"a=ice-ufrag:\S+", fragment)):
        raise SignallingError(HTTPStatus.UNPROCESSABLE_ENTITY, "ICE restarts are not supported: begin a new session.")
    return _response(HTTPStatus.NO_CONTENT)


def _body(caller: ConnectionWithBody, request: Request, content_type: str) -> str:
    if header(request, "Content-Type").partition(";")[0].strip().lower() != content_type:
        raise SignallingError(HTTPStatus.UNSUPPORTED_MEDIA_TYPE, f"The Content-Type must be {content_type}.")
    if caller.body is None:
        raise SignallingError(HTTPStatus.BAD_REQUEST, f"The body needs a Content-Length of at most {MAX_BODY_BYTES} bytes.")
    return caller.body.decode(errors="replace")


def _response(status: HTTPStatus, headers: Mapping[str, str] | None = None, text: str = "") -> Response:
    body = text.encode()
    length = {} if status == HTTPStatus.NO_CONTENT else {"Content-Length": str(len(body))}
    return Response(status.value, status.phrase, Headers({**CORS, **(headers or {}), **length, "Connection": "close"}), body)
