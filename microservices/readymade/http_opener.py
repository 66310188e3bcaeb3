"""Prevents an HTTP request from arriving after its timeout, when it could overwrite what later kanban have written."""

import http.client
import socket
import ssl
import urllib.request

from readymade.tcp import MAX_DELIVERY_SECONDS


class _Connection(http.client.HTTPConnection):
    def connect(self) -> None:
        super().connect()
        # Linux drops the connection if data stays unacknowledged for this long, instead of retransmitting it later.
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, int(MAX_DELIVERY_SECONDS * 1000))


class _TlsConnection(_Connection, http.client.HTTPSConnection):
    pass


class ExpiringRequestHandler(urllib.request.HTTPSHandler, urllib.request.HTTPHandler):
    """Replaces the default HTTP and HTTPS handlers of `build_opener`."""

    def __init__(self, context: ssl.SSLContext | None) -> None:
        super().__init__(context=context)
        self._tls = context

    def http_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(_Connection, req)

    def https_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(_TlsConnection, req, context=self._tls)
