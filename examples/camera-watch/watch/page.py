"""Serves the latest frame to a browser on this machine."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

ALLOWED_HOSTS = ("127.0.0.1", "localhost")  # checked against the Host header, so that other websites can't read the camera by DNS rebinding
HTML = b"""<!doctype html><meta charset="utf-8"><title>camera-watch</title>
<style>body{margin:0;background:#111}img{display:block;margin:auto;max-width:100vw;max-height:100vh;min-height:60vh}</style>
<img id="frame" alt="The latest frame" src="frame.jpg">
<script>
const frame = document.getElementById('frame');
const next = wait => setTimeout(() => { frame.src = 'frame.jpg?' + Date.now(); }, wait);
frame.onload = () => next(200);
frame.onerror = () => next(1000);
</script>
"""
log = logging.getLogger("page")
OPEN_SECONDS = 2.0  # the page counts as open for this long after a request
IDLE_REFRESH_SECONDS = 10.0  # the time between updates while the page is closed, so that the next visitor sees a recent frame


class Page:
    """A web server on the loopback interface."""

    def __init__(self, port: int) -> None:
        """The port is not opened until ``start`` is called."""
        self._port = port
        self._render_latest: Callable[[], bytes] | None = None
        self._last_request_at = self._last_update_at = float("-inf")

    def needs_frame(self) -> bool:
        """Returns whether the page needs a new frame."""
        now = time.monotonic()
        return now - self._last_request_at < OPEN_SECONDS or now - self._last_update_at >= IDLE_REFRESH_SECONDS

    def show(self, render: Callable[[], bytes]) -> None:
        """Sets the latest frame. ``render`` returns it as JPEG, and is called only when a browser requests it."""
        self._render_latest, self._last_update_at = render, time.monotonic()

    def start(self) -> None:
        """Starts serving in the background. If the port is in use, logs a warning and continues without the page."""
        try:
            server = ThreadingHTTPServer(("127.0.0.1", self._port), self._handler_class())
        except OSError as error:
            log.warning("no page in the browser: port %d is not free (%s); set PAGE_PORT to another", self._port, error)
            return
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, name="page", daemon=True).start()
        log.info("the latest frame with its boxes: http://127.0.0.1:%d/", self._port)

    def picture(self) -> bytes:
        """Returns the latest frame with its boxes, or empty bytes if there is none."""
        self._last_request_at = time.monotonic()
        return self._render_latest() if self._render_latest else b""

    def _handler_class(self) -> type[BaseHTTPRequestHandler]:
        page = self

        class Handler(BaseHTTPRequestHandler):
            timeout = 10  # seconds to wait for a browser's request

            def do_GET(self) -> None:
                if self.headers.get("Host", "").rsplit(":", 1)[0] not in ALLOWED_HOSTS:
                    self.send_error(403, "Only for this machine", "Open it as http://127.0.0.1")
                elif self.path == "/":
                    self._respond("text/html", HTML)
                elif self.path.split("?")[0] == "/frame.jpg" and (picture := page.picture()):
                    self._respond("image/jpeg", picture)
                else:
                    self.send_error(404, "There is no frame yet")

            def _respond(self, content_type: str, body: bytes) -> None:
                self.send_response(200)
                self.send_header("Content-Type", content_type)
                self.send_header("Content-Length", str(len(body)))
                self.send_header("Cache-Control", "no-store")
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, format: str, *args: object) -> None:
                """Suppresses the access log, which would have a line for every frame."""

        return Handler
