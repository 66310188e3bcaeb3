"""The server: the files of the page over HTTP, and the WebSockets of those who may connect."""

import asyncio
import contextlib
import json
import logging
import threading
from collections.abc import Callable, Coroutine, Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

from access import Refusal, refusal
from aion.store import Seldom
from readymade import tls
from readymade.retry import Backoff, TryLater, one_line
from settings import BrowserSettings
from websockets.asyncio.server import Server, ServerConnection, serve
from websockets.exceptions import ConnectionClosed
from websockets.http11 import Request, Response

MAX_BROWSERS = 32  # at a time; each costs a copy of every frame
MAX_MESSAGE = 4 * 1024 * 1024  # bytes; a JPEG of 1920 x 1920 pixels of noise is smaller
HEARTBEAT = 2.0  # seconds; a page can't see pings, and would take minutes to notice that the network is gone
PING = 10.0  # seconds between two pings, and for the answer
FILES = {"/": "page.html", "/live": "page.html"} | {f"/{name}": name for name in ("page.js", "aion-camera.js", "microphone.js")}
HEADERS = {
    "Cache-Control": "no-cache",
    "Referrer-Policy": "no-referrer",  # the page's address has the token
    "Content-Security-Policy": "script-src 'self'; frame-ancestors 'none'",
    "Access-Control-Allow-Origin": "*",  # a page loads an audio worklet only so. The files hold no secret
}

Handler = Callable[[ServerConnection], Coroutine[Any, Any, None]]
log = logging.getLogger("readymade")


async def tell(browser: ServerConnection, type: str, **fields: Any) -> None:
    """Sends a message to aion-camera.js."""
    await browser.send(json.dumps({"type": type, **fields}))


class WebServer:
    """Hands each WebSocket to the handler of its path, and cancels the handler when the browser has gone."""

    def __init__(self, settings: BrowserSettings, handlers: Mapping[str, Handler]) -> None:
        self._settings = settings
        self._handlers = handlers
        self._tls = tls.server_context(settings) if "certificate" in settings else None
        self._browsers = 0
        self._refused = Seldom()
        library = logging.getLogger("websockets.server")
        library.setLevel(logging.ERROR)
        # Browsers open connections in advance and drop them unused.
        library.addFilter(lambda record: record.msg != "opening handshake failed")

    def run(self, loop: asyncio.AbstractEventLoop, stopping: threading.Event) -> None:
        """Serves on this loop until the process stops."""
        backoff = Backoff("listening", stopping)
        backoff.until_done(lambda: loop.run_until_complete(self._serve(stopping, backoff)))

    async def _serve(self, stopping: threading.Event, backoff: Backoff) -> None:
        async with await self._listen():
            backoff.succeeded()
            while not stopping.is_set():
                await asyncio.sleep(0.2)

    async def _listen(self) -> Server:
        address, port = self._settings["address"], self._settings["listen"]
        limits: dict[str, Any] = {"max_size": MAX_MESSAGE, "max_queue": 4, "ping_interval": PING, "ping_timeout": PING, "close_timeout": 1}
        try:
            # No compression: a JPEG gets no smaller.
            server = await serve(self._connected, address, port, ssl=self._tls, process_request=self._file, compression=None, **limits)
        except OSError as error:
            raise TryLater(f"can't listen on {address}, port {port}: {one_line(error)}") from None
        log.info("listens on %s, port %d, for %s", address, port, "https" if self._tls else "http")
        return server

    def _file(self, browser: ServerConnection, request: Request) -> Response | None:
        if "Upgrade" in request.headers:
            return None
        path = request.path.partition("?")[0]
        if path not in FILES:
            return browser.respond(HTTPStatus.NOT_FOUND, "There is no such page. Open / or /live.\n")
        text = Path(__file__).with_name(FILES[path]).read_text("utf-8")
        if path == "/" and "/send" in self._handlers:
            text = text.replace('<body data-mode="watch"', '<body data-mode="send"')
        response = browser.respond(HTTPStatus.OK, text)
        del response.headers["Content-Type"]
        response.headers.update(HEADERS | {"Content-Type": f"text/{'javascript' if path.endswith('.js') else 'html'}; charset=utf-8"})
        return response

    async def _connected(self, browser: ServerConnection) -> None:
        assert browser.request is not None
        path, _, query = browser.request.path.partition("?")
        host, origin = (",".join(browser.request.headers.get_all(name)) for name in ("Host", "Origin"))
        refused = refusal(self._settings, host, origin, parse_qs(query).get("token", [""])[0])
        if refused is Refusal.ORIGIN:
            self._refused.warning("refused a page of %s; if it is yours, add that to 'origins'", one_line(origin))
        elif not refused and path not in self._handlers:
            refused = Refusal.NO_CAMERA
        elif not refused and self._browsers >= MAX_BROWSERS:
            refused = Refusal.FULL
        if refused:
            await browser.close(refused)
            return
        self._browsers += 1
        try:
            await first_of(self._handlers[path](browser), _heartbeat(browser), browser.wait_closed())
        finally:
            self._browsers -= 1


async def first_of(*coroutines: Coroutine[Any, Any, None]) -> None:
    """Runs them until one ends or finds the connection closed, then cancels the others."""
    tasks = [asyncio.create_task(one) for one in coroutines]
    try:
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
        for task in tasks:
            with contextlib.suppress(ConnectionClosed, asyncio.CancelledError):
                await task


async def _heartbeat(browser: ServerConnection) -> None:
    while True:
        await asyncio.sleep(HEARTBEAT)
        await tell(browser, "alive")
