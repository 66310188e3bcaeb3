"""An HTTP client whose requests do not arrive after it has given up. A late one would overwrite what later kanban have written."""

import http.client
import socket
import ssl
import urllib.request

from readymade.tcp import LONGEST_DELIVERY


class _Connection(http.client.HTTPConnection):
    def connect(self) -> None:
        super().connect()
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, int(LONGEST_DELIVERY * 1000))


class _TlsConnection(_Connection, http.client.HTTPSConnection):
    pass


class ExpiringRequests(urllib.request.HTTPSHandler, urllib.request.HTTPHandler):
    """For `build_opener`, in place of its handlers for http and https."""

    def __init__(self, context: ssl.SSLContext | None) -> None:
        super().__init__(context=context)
        self._tls = context

    def http_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(_Connection, req)

    def https_open(self, req: urllib.request.Request) -> http.client.HTTPResponse:
        return self.do_open(_TlsConnection, req, context=self._tls)
