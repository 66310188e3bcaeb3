"""Sends a kanban as an HTTP request."""

import base64
import http.client
import io
import re
import urllib.error
import urllib.request
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import quote, urlsplit

import aion
import content
from options import Options
from readymade import incoming, template, tls
from readymade.http_opener import ExpiringRequests
from readymade.retry import MAX_REASON, TIMEOUT, TryLater, one_line

# These client errors are about the settings or the moment, and would meet every kanban alike.
FOR_NOW = (401, 403, 405, 407, 408, 421, 423, 425, 426, 429)
NOT_FOUND = (404, 410)
PRINTABLE_ASCII = "".join(map(chr, range(32, 127)))
GUID = re.compile(r"\{[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}\}")  # as Windows writes it


class _NoRedirects(urllib.request.HTTPRedirectHandler):
    """urllib would follow with a GET, without the body and with the credentials."""

    def redirect_request(self, *_: Any) -> None:
        return None


def url_part(text: str) -> str:
    """Percent-encodes a value, so that it stays one segment of the path or one value of the query."""
    if text in (".", ".."):
        raise aion.GiveUp(f"a field for the URL is '{text}', which would name another path")
    return quote(text, safe="")


def header_value(text: str, work: aion.Work) -> str:
    """Percent-encodes what a header can't carry of a field: line ends, and all that is no ASCII."""
    return text if GUID.search(text) else template.fill(text, work, lambda field: quote(field, safe=PRINTABLE_ASCII))


def asked_pause(retry_after: str) -> float:
    """Seconds of the header Retry-After, which has a number or a date; 0 if it has neither."""
    try:
        return float(retry_after) if retry_after.isdecimal() else (parsedate_to_datetime(retry_after) - datetime.now(UTC)).total_seconds()
    except (ValueError, TypeError):
        return 0


class Sender:
    """One request at a time, each on a new connection."""

    def __init__(self, settings: Options) -> None:
        self._settings = settings
        # Only the host is ever logged: the path of a webhook is often its secret.
        self._host = urlsplit(settings["url"]).netloc
        context = tls.client_context(settings) if settings["url"].startswith("https:") else None
        self._opener = urllib.request.build_opener(_NoRedirects, ExpiringRequests(context))
        self._headers = {"Content-Type": "application/json", "User-Agent": "AION"}
        if "token" in settings:
            self._headers["Authorization"] = f"Bearer {settings['token']}"
        elif "username" in settings:
            self._headers["Authorization"] = "Basic " + base64.b64encode(f"{settings['username']}:{settings.get('password', '')}".encode()).decode()

    def send(self, work: aion.Work) -> None:
        """Returns when the server has answered with 2xx."""
        settings = self._settings
        url = quote(template.fill(settings["url"], work, url_part), safe="%/:?#[]@!$&'()*+,;=")
        body = None if settings["method"] in ("GET", "DELETE") else template.json_body(settings.get("json"), work)
        headers = {"Idempotency-Key": template.header_id(work), **self._headers, **({"Content-Length": str(len(body))} if body else {})}
        headers |= {name: header_value(text, work) for name, text in settings.get("headers", {}).items()}
        # A stream goes in blocks, so TIMEOUT limits each of them and not the whole upload.
        request = urllib.request.Request(url, io.BytesIO(body) if body else None, headers, method=settings["method"])
        try:
            try:
                with self._opener.open(request, timeout=TIMEOUT) as response:
                    if settings["answer"]:
                        self._pass_on(work, response)
            except urllib.error.HTTPError as refusal:
                with refusal:
                    raise self._judged(refusal) from None
        except (OSError, http.client.HTTPException) as error:
            raise TryLater(f"{self._host} can't be reached: {one_line(getattr(error, 'reason', error))}") from None

    def _pass_on(self, work: aion.Work, response: http.client.HTTPResponse) -> None:
        try:
            answer = response.read(content.MAX_BODY + 1)
            if len(answer) > content.MAX_BODY:
                raise content.Rejected(f"it has more than {content.MAX_BODY} bytes")
            if response.length:
                raise http.client.IncompleteRead(answer, response.length)
            answer = content.unpacked(answer, response.headers)
            work.finish(incoming.from_content(work.here, content.read(answer, response.headers), answer, {"webhook": {"status": response.status}}))
        except (content.Rejected, OSError, http.client.HTTPException) as fault:
            # HTTP allows the other methods to be repeated. These two would have their effect twice.
            if isinstance(fault, content.Rejected) or self._settings["method"] in ("POST", "PATCH"):
                raise aion.GiveUp(f"{self._host} took the request, but its answer can't be passed on: {one_line(fault)}") from None
            raise

    def _judged(self, refusal: urllib.error.HTTPError) -> Exception:
        status = refusal.code
        said = f"{self._host} answers {status} {one_line(refusal.reason or 'without a reason')}"
        fixed_url = not template.PLACEHOLDER.search(self._settings["url"])
        if status < 400 or (status in NOT_FOUND and fixed_url):
            return TryLater(f"{said}; check 'url'")
        if status >= 500 or status in FOR_NOW:
            cure = "; check the credentials" if status in (401, 403) else ""
            return TryLater(said + cure, asked_pause(refusal.headers.get("Retry-After", "")))
        words = refusal.read(MAX_REASON)
        return aion.GiveUp(f"{said}: {one_line(words)}" if words else said)
