"""Sends authenticated requests to the server in the `url` setting, and classifies error responses."""

import base64
import contextlib
import http.client
import io
import urllib.request
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import urlsplit

import aion

from readymade import template, tls
from readymade.http_opener import ExpiringRequestHandler
from readymade.oauth import TokenCache
from readymade.retry import MAX_REASON_CHARS, TIMEOUT_SECONDS, TryLater, one_line

# Client errors that are retried. They are transient or caused by the settings, so they would affect every kanban.
RETRYABLE_STATUSES = (401, 403, 405, 407, 408, 421, 423, 425, 426, 429)
NOT_FOUND_STATUSES = (404, 410)


class RawResponseProcessor(urllib.request.HTTPErrorProcessor):
    """Returns error and redirect responses unchanged. urllib would follow a redirect and send the credentials along."""

    def http_response(self, request: Any, response: Any) -> Any:
        return response

    https_response = http_response


def retry_after_seconds(retry_after: str) -> float:
    """Converts a Retry-After header, which is a number or a date, to seconds. Returns 0 if it is invalid."""
    try:
        return float(retry_after) if retry_after.isdecimal() else (parsedate_to_datetime(retry_after) - datetime.now(UTC)).total_seconds()
    except (ValueError, TypeError):
        return 0


class HttpClient:
    """Sends one request at a time, each on a new connection."""

    def __init__(self, settings: Mapping[str, Any], scheme: str = "Bearer") -> None:
        """`scheme` is the authentication scheme that precedes `token` in the Authorization header."""
        self._settings = settings
        # Only the host is ever logged: the path of a webhook is often its secret.
        self.host = urlsplit(settings["url"]).netloc
        context = tls.client_context(settings) if settings["url"].startswith("https:") else None
        self._opener = urllib.request.build_opener(RawResponseProcessor, ExpiringRequestHandler(context))
        self._oauth = TokenCache(settings["oauth"], context or tls.client_context(settings)) if "oauth" in settings else None
        self._headers = {"User-Agent": "AION"}
        if "token" in settings:
            self._headers["Authorization"] = f"{scheme} {settings['token']}"
        elif "username" in settings:
            self._headers["Authorization"] = "Basic " + base64.b64encode(f"{settings['username']}:{settings.get('password', '')}".encode()).decode()

    @contextlib.contextmanager
    def request(self, method: str, url: str, headers: Mapping[str, str], body: bytes | None) -> Iterator[http.client.HTTPResponse]:
        """Yields a 2xx response. Raises aion.GiveUp for a permanent rejection, and TryLater for other failures or a truncated body."""
        if self._oauth:
            self._headers["Authorization"] = f"Bearer {self._oauth.current()}"
        headers = {**self._headers, **({"Content-Length": str(len(body))} if body else {}), **headers}
        # A stream is sent in blocks, so that TIMEOUT_SECONDS applies to each block and not to the whole upload.
        request = urllib.request.Request(url, io.BytesIO(body) if body else None, headers, method=method)
        try:
            with self._opener.open(request, timeout=TIMEOUT_SECONDS) as response:
                if not 200 <= response.status < 300:
                    raise self._error_for(response)
                yield response
        except (OSError, http.client.HTTPException) as error:
            raise TryLater(f"{self.host} can't be reached: {one_line(getattr(error, 'reason', error))}") from None

    def _error_for(self, response: http.client.HTTPResponse) -> Exception:
        status = response.status
        message = f"{self.host} answers {status} {one_line(response.reason or 'without a reason')}"
        is_fixed_url = not template.PLACEHOLDER.search(self._settings["url"])
        # A redirect, or "not found" for a URL without placeholders, is a configuration error that affects every kanban.
        if status < 400 or (status in NOT_FOUND_STATUSES and is_fixed_url):
            return TryLater(f"{message}; check 'url'")
        if status >= 500 or status in RETRYABLE_STATUSES:
            hint = "; check the credentials" if status in (401, 403) else ""
            if hint and self._oauth:
                self._oauth.invalidate()
            return TryLater(message + hint, retry_after_seconds(response.headers.get("Retry-After", "")))
        detail = response.read(MAX_REASON_CHARS)
        return aion.GiveUp(f"{message}: {one_line(detail)}" if detail else message)
