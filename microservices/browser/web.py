"""The web server for the page's static files, WHIP and WHEP requests, and authorized WebSockets.

The page lets a browser send its camera and microphone to the pipeline, or watch live video. WHIP and WHEP are the HTTP protocols that start
a WebRTC session for sending and for watching.
"""

import asyncio
import logging
import threading
from collections.abc import Callable, Coroutine, Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Any

from access import Browsers, Refusal
from readymade import tls
from readymade.retry import Backoff, TryLater, one_line
from request_body import ConnectionWithBody
from settings import BrowserSettings
from sockets import MAX_MESSAGE_BYTES, race, send_json
from websockets.asyncio.server import Server, ServerConnection, serve
from websockets.http11 import Request, Response
from whip import Signalling

REQUEST_TIMEOUT_SECONDS = 30.0  # covers a request and its response; the first offer has to wait for aiortc to load
HEARTBEAT_SECONDS = 2.0  # a page can't see WebSocket pings, and would take minutes to notice a lost network
PING_SECONDS = 10.0  # both the ping interval and the ping timeout
FILES = {"/": "page.html", "/live": "page.html"} | {f"/{name}": name for name in ("page.js", "aion-camera.js", "microphone.js")}
HEADERS = {
    "Cache-Control": "no-cache",
    "Referrer-Policy": "no-referrer",  # the page's URL contains the token
    "Content-Security-Policy": "script-src 'self'; frame-ancestors 'none'",
    "Access-Control-Allow-Origin": "*",  # required to load the audio worklet from another origin. The files are not secret
}

Handler = Callable[[ServerConnection], Coroutine[Any, Any, None]]
log = logging.getLogger("readymade")


class WebServer:
    """Passes each WebSocket to the handler for its path, and cancels the handler when the browser disconnects."""

    def __init__(self, settings: BrowserSettings, browsers: Browsers, handlers: Mapping[str, Handler], signalling: Signalling) -> None:
        self._settings = settings
        self._handlers = handlers
        self._tls = tls.server_context(settings) if "certificate" in settings else None
        self._browsers = browsers
        self._signalling = signalling
        library_log = logging.getLogger("websockets.server")
        library_log.setLevel(logging.ERROR)
        # Don't log the connections that browsers open in advance and close unused.
        library_log.addFilter(lambda record: record.msg != "opening handshake failed")

    def run(self, loop: asyncio.AbstractEventLoop, stopping: threading.Event) -> None:
        """Serves on this loop until the process stops."""
        backoff = Backoff("listening", stopping)
        backoff.retry(lambda: loop.run_until_complete(self._serve(stopping, backoff)))

    async def _serve(self, stopping: threading.Event, backoff: Backoff) -> None:
        async with await self._listen():
            backoff.record_success()
            while not stopping.is_set():
                await asyncio.sleep(0.2)
            await self._signalling.close()

    async def _listen(self) -> Server:
        address, port = self._settings["address"], self._settings["listen"]
        limits: dict[str, Any] = {
            "max_size": MAX_MESSAGE_BYTES,
            "max_queue": 4,
            "ping_interval": PING_SECONDS,
            "ping_timeout": PING_SECONDS,
            "close_timeout": 1,
        }
        requests: dict[str, Any] = {
            "create_connection": ConnectionWithBody,
            "process_request": self._on_request,
            "open_timeout": REQUEST_TIMEOUT_SECONDS,
        }
        try:
            # Disable compression, because JPEGs don't compress further.
            server = await serve(self._on_connected, address, port, ssl=self._tls, compression=None, **requests, **limits)
        except OSError as error:
            raise TryLater(f"can't listen on {address}, port {port}: {one_line(error)}") from None
        log.info("listening on %s, port %d, for %s", address, port, "https" if self._tls else "http")
        return server

    async def _on_request(self, browser: ConnectionWithBody, request: Request) -> Response | None:
        path = request.path.partition("?")[0]
        if path.startswith(("/whip", "/whep")):
            return await self._signalling.respond(browser, request)
        # None lets the WebSocket handshake continue.
        return None if "Upgrade" in request.headers else self._file_response(browser, path)

    def _file_response(self, browser: ServerConnection, path: str) -> Response:
        if path not in FILES:
            return browser.respond(HTTPStatus.NOT_FOUND, "There is no such page. Open / or /live.\n")
        text = Path(__file__).with_name(FILES[path]).read_text("utf-8")
        if path == "/" and (self._settings["camera"] != "none" or self._settings["microphone"]):
            text = text.replace('<body data-mode="watch"', '<body data-mode="send"')
        response = browser.respond(HTTPStatus.OK, text)
        del response.headers["Content-Type"]
        response.headers.update(HEADERS | {"Content-Type": f"text/{'javascript' if path.endswith('.js') else 'html'}; charset=utf-8"})
        return response

    async def _on_connected(self, browser: ServerConnection) -> None:
        assert browser.request is not None
        path = browser.request.path.partition("?")[0]
        refusal = self._browsers.check_access(browser.request)
        # The path for sending has no handler if the settings accept no input from browsers.
        if not refusal and path not in self._handlers:
            refusal = Refusal.NO_CAMERA
        elif not refusal and self._browsers.is_full():
            refusal = Refusal.FULL
        if refusal:
            await browser.close(refusal)
            return
        self._browsers.pages[str(browser.id)] = browser
        try:
            await race(self._handlers[path](browser), _heartbeat(browser), browser.wait_closed())
        finally:
            del self._browsers.pages[str(browser.id)]


async def _heartbeat(browser: ServerConnection) -> None:
    while True:
        await asyncio.sleep(HEARTBEAT_SECONDS)
        await send_json(browser, "alive")
