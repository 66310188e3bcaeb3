"""Receives HTTP requests, and responds to each once RabbitMQ has confirmed its kanban."""

import hmac
import json
import logging
import socket
import socketserver
import threading
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import parse_qsl, unquote_to_bytes

import content
from content import MAX_BODY_BYTES, RejectedRequestError
from options import Options
from readymade import incoming, tcp, tls
from readymade.repeats import Deduplicator
from readymade.retry import TIMEOUT_SECONDS, Backoff, TryLater, one_line
from readymade.service import Service
from signature import is_signed

MAX_CALLERS = 32  # concurrent requests, each with a thread and a body in memory; further connections wait
MAX_CHUNK_LINE_BYTES = 1024  # applies to the line that gives a chunk's size
ID_HEADERS = ("Idempotency-Key", "X-Shopify-Webhook-Id", "Webhook-Id")  # headers that stay the same when a request is retried

log = logging.getLogger("readymade")


class Listener(socketserver.ThreadingTCPServer):
    """The HTTP server that receives webhooks."""

    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128
    timeout = 0.2  # seconds between checks of `stopping`

    def __init__(self, service: Service, settings: Options) -> None:
        self.service = service
        self.token = settings.get("token", "")
        self.signature = settings.get("signature")
        self.passed_headers = settings.get("passHeaders", [])
        self.status = HTTPStatus(settings["status"])
        self._tls = tls.server_context(settings) if "certificate" in settings else None
        self.deduplicator = Deduplicator()
        self._caller_permits = threading.BoundedSemaphore(MAX_CALLERS)
        self._address = (settings["address"], settings["listen"])
        self.address_family = socket.AF_INET6 if ":" in settings["address"] else socket.AF_INET
        super().__init__(self._address, RequestHandler, bind_and_activate=False)

    def serve(self) -> None:
        """Serves until the process stops, and then finishes the requests in progress."""
        Backoff("listening", self.service.stopping).retry(self._listen)
        log.info("listening on %s, port %d", *self._address)
        while not self.service.stopping.is_set():
            self.handle_request()
        self.socket.close()
        # Each request in progress holds a permit, so taking all permits waits for them.
        for _ in range(MAX_CALLERS):
            self._caller_permits.acquire()

    def _listen(self) -> None:
        try:
            self.server_bind()
            self.server_activate()
        except OSError as error:
            raise TryLater(f"can't listen on {self._address[0]}, port {self._address[1]}: {one_line(error)}") from None

    def process_request(self, request: Any, client_address: Any) -> None:
        self._caller_permits.acquire()
        super().process_request(request, client_address)

    def finish_request(self, request: Any, client_address: Any) -> None:
        try:
            request.settimeout(TIMEOUT_SECONDS)
            with self._tls.wrap_socket(request, server_side=True) if self._tls else request.dup() as connection:
                super().finish_request(connection, client_address)
        except OSError:
            pass  # the caller disconnected or does not speak TLS; without a success status, it knows that the request failed
        finally:
            self._caller_permits.release()


class RequestHandler(BaseHTTPRequestHandler):
    """Handles one request and then closes the connection, so that an idle caller does not hold a thread."""

    server: Listener
    protocol_version = "HTTP/1.1"  # for Expect: 100-continue

    def do_POST(self) -> None:
        try:
            self._respond(self.server.status, {"id": self._begin_flow()})
        except RejectedRequestError as rejected:
            self._respond(rejected.status, {"error": str(rejected)})
            self._discard_rest()

    do_PUT = do_POST

    def _begin_flow(self) -> str:
        path, _, parameters = self.path.partition("?")
        self._check_caller(dict(parse_qsl(parameters)).get("token", ""))
        body = self._body()
        if (signature := self.server.signature) and not is_signed(body, self.headers, signature):
            hint = f"the header {signature['header']} must have the HMAC-{signature['algorithm'].upper()} of the body, in hex or Base64"
            raise RejectedRequestError(hint, HTTPStatus.UNAUTHORIZED)
        body = content.decompress(body, self.headers)
        parsed = content.parse(body, self.headers)
        service, origin = self.server.service, {"webhook": self._path_and_query(path, parameters)}
        if names := self.server.passed_headers:
            origin["webhook"]["headers"] = {name: ", ".join(self.headers.get_all(name, [])) or None for name in names}
        id = next((f"{key} {self.path}" for name in ID_HEADERS if (key := self.headers.get(name))), "")
        try:
            confirmed = self.server.deduplicator.begin_once(
                id, body, lambda: service.begin(incoming.from_content(service.here, parsed, body, origin))
            )
        except OSError as error:
            raise RejectedRequestError(f"the body can't be stored: {error.strerror}", HTTPStatus.INSUFFICIENT_STORAGE) from None
        # Wait without a timeout, because the kanban can't be withdrawn. MAX_CALLERS limits how many requests wait for RabbitMQ.
        if confirmed.exception() is not None:
            raise RejectedRequestError(f"no flow was started: {confirmed.exception()}", HTTPStatus.SERVICE_UNAVAILABLE)
        return confirmed.result()

    def _path_and_query(self, path: str, parameters: str) -> dict[str, Any]:
        """Decodes the path and query as UTF-8, and falls back to the body's charset, which old devices also use for the URL."""

        def decode(charset: str | None) -> dict[str, Any]:
            # The server has read the bytes of the URL as Latin-1.
            query = content.parse_form(parameters.encode("latin-1"), charset, "the query")
            query.pop("token", None)
            return {"path": content.decode_text(unquote_to_bytes(path.encode("latin-1")), charset, "the path"), "query": query}

        try:
            return decode(None)
        except RejectedRequestError:
            return decode(self.headers.get_content_charset())

    def _check_caller(self, query_token: str) -> None:
        if token := self.server.token:
            scheme, _, header_token = self.headers.get("Authorization", "").partition(" ")
            presented = header_token.strip() if scheme.lower() == "bearer" else query_token
            if not hmac.compare_digest(presented.encode(), token.encode()):
                raise RejectedRequestError("send the token as 'Authorization: Bearer TOKEN', or as ?token=TOKEN", HTTPStatus.UNAUTHORIZED)
        elif not self.server.signature and ("Origin" in self.headers or not tcp.is_loopback(self.headers.get("Host", "localhost"))):
            # Any web page can make a browser on this machine send a request to a local port.
            raise RejectedRequestError("without a 'token' in its settings, this webhook accepts only requests to localhost", HTTPStatus.FORBIDDEN)

    def _body(self) -> bytes:
        transfer = ", ".join(self.headers.get_all("Transfer-Encoding", [])).strip().lower()
        if transfer in ("", "identity"):
            lengths = set(self.headers.get_all("Content-Length", []))
            if not lengths and self.request_version == "HTTP/1.0":  # without a length, a complete body looks the same as a truncated one
                raise RejectedRequestError("send the header Content-Length", HTTPStatus.LENGTH_REQUIRED)
            return self._read(",".join(lengths) or "0", 10, MAX_BODY_BYTES)
        if transfer != "chunked":
            raise RejectedRequestError("Transfer-Encoding must be chunked; specify gzip in Content-Encoding", HTTPStatus.NOT_IMPLEMENTED)
        body = bytearray()
        while chunk := self._read(self.rfile.readline(MAX_CHUNK_LINE_BYTES).partition(b";")[0], 16, MAX_BODY_BYTES - len(body)):
            body += chunk
            self.rfile.readline(MAX_CHUNK_LINE_BYTES)
        return bytes(body)

    def _read(self, length: str | bytes, base: int, max_size: int) -> bytes:
        try:
            size = int(length, base)
        except ValueError:
            size = -1
        if size > max_size:
            raise RejectedRequestError(f"the body may have at most {MAX_BODY_BYTES} bytes", HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
        data = self.rfile.read(max(size, 0))
        if len(data) != size:
            raise RejectedRequestError("the body does not have the length that the request declares")
        return data

    def _respond(self, status: HTTPStatus, body: dict[str, str]) -> None:
        text = json.dumps(body).encode() + b"\n"
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.send_header("Connection", "close")
        if status == HTTPStatus.UNAUTHORIZED and self.server.token:
            self.send_header("WWW-Authenticate", "Bearer")
        self.end_headers()
        self.wfile.write(text)

    def _discard_rest(self) -> None:
        """Discards the rest of the request, up to a limit. Closing with unread data would reset the connection before the caller sees the
        response.
        """
        self.connection.settimeout(1)
        remaining = 4 * MAX_BODY_BYTES
        while remaining > 0 and (data := self.connection.recv(65_536)):
            remaining -= len(data)

    def log_message(self, format: str, *args: Any) -> None:
        """Disables request logging, because the URL may contain the token."""
