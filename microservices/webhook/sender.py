"""Sends a kanban as an HTTP request."""

import http.client
import re
from urllib.parse import quote

import aion
import content
from options import Options
from readymade import incoming, template
from readymade.http_client import HttpClient
from readymade.retry import one_line

PRINTABLE_ASCII = "".join(map(chr, range(32, 127)))
GUID = re.compile(r"\{[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}\}")  # a Windows-style GUID, not a placeholder


def url_part(text: str) -> str:
    """Percent-encodes a value, so that it stays one segment of the path or one value of the query."""
    if text in (".", ".."):
        raise aion.GiveUp(f"a URL placeholder has the value '{text}', which would change the path")
    return quote(text, safe="")


def header_value(text: str, work: aion.Work) -> str:
    """Fills in a header's placeholders, and percent-encodes line breaks and non-ASCII characters in their values.

    A text that contains a GUID in braces is returned unchanged.
    """
    return text if GUID.search(text) else template.fill(text, work, lambda field: quote(field, safe=PRINTABLE_ASCII))


class Sender:
    """Sends one request for each kanban."""

    def __init__(self, settings: Options) -> None:
        self._settings = settings
        self._client = HttpClient(settings)

    def send(self, work: aion.Work) -> None:
        """Sends the request, and returns once the server has responded with 2xx."""
        settings = self._settings
        url = quote(template.fill(settings["url"], work, url_part), safe="%/:?#[]@!$&'()*+,;=")
        body = None if settings["method"] in ("GET", "DELETE") else template.json_body(settings.get("json"), work)
        headers = {"Idempotency-Key": template.header_id(work), "Content-Type": "application/json"}
        headers |= {name: header_value(text, work) for name, text in settings.get("headers", {}).items()}
        with self._client.request(settings["method"], url, headers, body) as response:
            if settings["answer"]:
                self._forward_response(work, response)

    def _forward_response(self, work: aion.Work, response: http.client.HTTPResponse) -> None:
        try:
            answer = response.read(content.MAX_BODY_BYTES + 1)
            if len(answer) > content.MAX_BODY_BYTES:
                raise content.RejectedRequestError(f"it has more than {content.MAX_BODY_BYTES} bytes")
            # `length` is the number of announced bytes that have not arrived.
            if response.length:
                raise http.client.IncompleteRead(answer, response.length)
            answer = content.decompress(answer, response.headers)
            work.finish(incoming.from_content(work.here, content.parse(answer, response.headers), answer, {"webhook": {"status": response.status}}))
        except (content.RejectedRequestError, OSError, http.client.HTTPException) as error:
            # Don't retry POST and PATCH, which would take effect twice. The other methods are idempotent.
            if isinstance(error, content.RejectedRequestError) or self._settings["method"] in ("POST", "PATCH"):
                raise aion.GiveUp(f"{self._client.host} accepted the request, but its response can't be forwarded: {one_line(error)}") from None
            raise
