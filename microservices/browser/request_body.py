"""Lets the WebSocket server accept WHIP and WHEP requests, which have a body."""

import re

from websockets.asyncio.server import ServerConnection

MAX_HEAD_BYTES = MAX_BODY_BYTES = 64 * 1024  # a browser's offer is smaller than 10 KiB
FRAMING_HEADERS = re.compile(rb"\r\n(content-length|transfer-encoding):[ \t]*([^\r\n]*)", re.IGNORECASE)


class ConnectionWithBody(ServerConnection):
    """Buffers a request's body and passes only the head to the websockets library, which rejects requests with a body."""

    body: bytes | None = b""
    """The request body, or None if it is too long or chunked."""
    _received = b""
    # None until the request is complete.
    _has_body: bool | None = None

    def data_received(self, data: bytes) -> None:
        if self._has_body is None:
            self._received += data
            self._forward_when_complete()
        elif not self._has_body:
            super().data_received(data)

    def _forward_when_complete(self) -> None:
        """Once the request is complete, stores its body and forwards the head without the framing headers."""
        head, separator, body = self._received.partition(b"\r\n\r\n")
        if not separator and len(head) < MAX_HEAD_BYTES:
            return
        framing = FRAMING_HEADERS.findall(head)
        if len(framing) == 1 and re.fullmatch(rb"\d{1,9}", digits := framing[0][1].strip()) and int(digits) <= MAX_BODY_BYTES:
            if len(body) < int(digits):
                return
            self.body = body[: int(digits)]
        elif framing:
            self.body = None
        self._has_body, self._received = self.body != b"", b""
        super().data_received(FRAMING_HEADERS.sub(b"", head) + separator + (b"" if self._has_body else body))
