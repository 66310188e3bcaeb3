"""The HTTP session with one OData service: credentials, cookies, the CSRF token, paging and error handling."""

import base64
import contextlib
import http.client
import json
import urllib.request
import zlib
from collections.abc import Iterator, Mapping
from email.message import Message
from typing import Any, NamedTuple
from urllib.parse import quote, urljoin, urlsplit
from zoneinfo import ZoneInfo

import aion
from edm import Schema
from readymade import numerals, tls
from readymade.http_client import RawResponseProcessor
from readymade.http_opener import ExpiringRequestHandler
from readymade.oauth import TokenCache
from readymade.retry import TryLater, one_line
from settings import ODataSettings

TIMEOUT_SECONDS = 120.0  # long, because SAP posts a document before it responds
MAX_RESPONSE_BYTES = 64 * 1024 * 1024  # applies to one page, or to $metadata
SIGN_IN_PAUSE_SECONDS = 900.0  # the wait after a rejected password; SAP locks a user after a few attempts
# Client errors that are retried, because they are transient or caused by the settings. 412 means that the entity changed after its ETag
# was read.
RETRYABLE_STATUSES = (401, 403, 405, 406, 407, 408, 412, 415, 421, 423, 425, 426, 428, 429)
CSRF_HEADER = "X-CSRF-Token"
_IO_ERRORS = (OSError, http.client.HTTPException, zlib.error)


class Response(NamedTuple):
    status: int
    headers: Message
    body: bytes


class Session:
    """Sends one request at a time. Raises TryLater, or GiveUp if the service rejects the request permanently."""

    def __init__(self, settings: ODataSettings) -> None:
        url = urlsplit(settings["url"])
        self.host = url.netloc
        self._origin, self._root = f"{url.scheme}://{url.netloc}", url.path.rstrip("/") + "/"
        self._options = [option for option in url.query.split("&") if option]
        context = tls.client_context(settings) if url.scheme == "https" else None
        self._opener = urllib.request.build_opener(RawResponseProcessor, urllib.request.HTTPCookieProcessor, ExpiringRequestHandler(context))
        self._headers = {"User-Agent": "AION", "Accept-Encoding": "gzip"}
        if "username" in settings:
            self._headers["Authorization"] = "Basic " + base64.b64encode(f"{settings['username']}:{settings.get('password', '')}".encode()).decode()
        self._headers |= settings.get("headers", {})
        self._oauth = TokenCache(settings["oauth"], context or tls.client_context(settings)) if "oauth" in settings else None
        self._zone = ZoneInfo(settings["timeZone"]) if "timeZone" in settings else None
        self._schema: Schema | None = None
        # The CSRF token. None if it must be fetched, and empty if the service uses none.
        self._csrf_token: str | None = None

    @property
    def schema(self) -> Schema:
        """The service's schema, loaded on first use and again after `forget_schema`."""
        if self._schema is None:
            try:
                self._schema = Schema(self.require_success(self._exchange("GET", "$metadata", {"Accept": "application/xml"})).body, self._zone)
            except aion.GiveUp as refusal:
                raise TryLater(f"{refusal}; check 'url', which must be the root of the service") from None
        return self._schema

    def forget_schema(self) -> None:
        self._schema = None

    def json_headers(self) -> dict[str, str]:
        """Returns the JSON headers. IEEE754Compatible makes V4 write long numbers as strings, like V2, which preserves all digits."""
        media_type = "application/json;IEEE754Compatible=true" if self.schema.is_v4 else "application/json"
        return {"Accept": media_type, "Content-Type": media_type}

    def get(self, path: str) -> Response:
        """Sends a GET and returns the response, whatever its status. `path` is percent-encoded and relative to the service root."""
        return self._exchange("GET", path, {"Accept": self.json_headers()["Accept"]})

    def send_change(self, method: str, path: str, headers: Mapping[str, str], body: bytes | None) -> Response:
        """Sends a modifying request and returns the response. Renews the CSRF token, which expires with the cookie session."""
        headers = {**headers, **({"OData-Version": "4.0"} if self.schema.is_v4 else {"DataServiceVersion": "2.0"})}
        for _ in range(2):
            if self._csrf_token is None:
                # A service without CSRF protection sends no token, and may have no document at its root.
                fetched = self._exchange("GET", "", {CSRF_HEADER: "Fetch", "Accept": "application/json"})
                self._csrf_token = (fetched if fetched.status == 404 else self.require_success(fetched)).headers.get(CSRF_HEADER, "")
            answer = self._exchange(method, path, {**headers, **({CSRF_HEADER: self._csrf_token} if self._csrf_token else {})}, body)
            if answer.status != 403 or answer.headers.get(CSRF_HEADER, "").lower() != "required":
                break
            self._csrf_token = None
        if answer.status == 303:  # ambiguous: either the change succeeded, or this redirects to a login page
            raise aion.GiveUp(f"{self.host} responded with 303 See Other; check on the server whether it has made the change")
        return answer

    def entities(self, entity_set: str, options: Mapping[str, str]) -> Iterator[dict[str, Any]]:
        """Yields the entities of all pages."""
        link, visited = with_options(entity_set, options), set()
        while link not in visited:
            visited.add(link)
            page: Any = self.parse_json(self.require_success(self.get(link)))
            entities = page.get("value" if self.schema.is_v4 else "results") if isinstance(page, dict) else page
            if not isinstance(entities, list):
                raise TryLater(f"{self.host} did not return a list of entities; check 'url'")
            yield from entities
            next_link = isinstance(page, dict) and (page.get("@odata.nextLink") or page.get("@nextLink") or page.get("__next"))
            if not next_link:
                return
            link = urljoin(urljoin(self._root, link), quote(next_link, safe="%/:?@!$&'()*+,;=[]"))
        raise TryLater(f"paging through {entity_set} on {self.host} does not end")

    def parse_json(self, answer: Response) -> Any:
        """Parses a response's JSON and removes the V2 wrapper."""
        try:
            content = json.loads(answer.body, parse_constant=str, parse_float=numerals.float_or_text)
            return content if self.schema.is_v4 else content["d"]
        except (ValueError, LookupError, TypeError, RecursionError):
            raise TryLater(f"{self.host} did not respond with OData JSON; check 'url' and the credentials") from None

    def require_success(self, answer: Response) -> Response:
        """Returns the response if its status is 2xx. Otherwise raises TryLater or GiveUp."""
        status = answer.status
        if 200 <= status < 300:
            return answer
        message = f"{self.host} responded with {status} {_reason(answer)}"
        if self._oauth and status in (401, 403):
            self._oauth.invalidate()
        if status == 401:
            raise TryLater(f"{message}; check the credentials", 0 if self._oauth else SIGN_IN_PAUSE_SECONDS)
        if status < 400:
            raise TryLater(f"{message}; check 'url' and the credentials")
        if status >= 500 or status in RETRYABLE_STATUSES:
            retry_after = answer.headers.get("Retry-After", "")
            raise TryLater(message, float(retry_after) if retry_after.isdecimal() else 0)
        raise aion.GiveUp(message)

    def _exchange(self, method: str, link: str, headers: Mapping[str, str], body: bytes | None = None) -> Response:
        # Ignore the host in a link, so that credentials go only to the configured host. Behind a proxy, links often name an internal host.
        parts = urlsplit(link if link.startswith(("/", "http://", "https://")) else self._root + link)
        options = [option for option in parts.query.split("&") if option]
        option_names = {option.partition("=")[0] for option in options}
        query = "&".join(options + [option for option in self._options if option.partition("=")[0] not in option_names])
        url = f"{self._origin}/{parts.path.lstrip('/')}{'?' if query else ''}{query}"
        if self._oauth:
            self._headers["Authorization"] = f"Bearer {self._oauth.current()}"
        try:
            with self._opener.open(
                urllib.request.Request(url, body, {**headers, **self._headers}, method=method), timeout=TIMEOUT_SECONDS
            ) as response:
                # A 2xx status means that the change was made (`applied`). An error while reading the body must then not cause a retry.
                applied, content = method != "GET" and 200 <= response.status < 300, b""
                with contextlib.suppress(*(_IO_ERRORS if applied else ())):
                    content = _body(response)
        except _IO_ERRORS as error:
            raise TryLater(f"{self.host} can't be reached: {one_line(getattr(error, 'reason', error))}") from None
        if len(content) > MAX_RESPONSE_BYTES and not applied:
            raise aion.GiveUp(f"a response from {self.host} has more than {MAX_RESPONSE_BYTES} bytes; narrow 'filter' or 'select'")
        return Response(response.status, response.headers, content)


def with_options(path: str, options: Mapping[str, str]) -> str:
    """Appends the non-empty query options to a path."""
    query = "&".join(f"{name}={quote(value, safe='/,')}" for name, value in options.items() if value)
    return f"{path}?{query}" if query else path


def _body(response: http.client.HTTPResponse) -> bytes:
    """Reads and decompresses a body, up to MAX_RESPONSE_BYTES + 1 bytes so that the caller can detect an oversized one."""
    content = response.read(MAX_RESPONSE_BYTES + 1)
    # `length` is the number of announced bytes that have not been read.
    if response.length and len(content) <= MAX_RESPONSE_BYTES:
        raise http.client.IncompleteRead(b"", response.length)
    if content and response.headers.get("Content-Encoding") == "gzip":
        return zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(content, MAX_RESPONSE_BYTES + 1)
    return content


def _reason(answer: Response) -> str:
    """Extracts the service's error messages, including the details, where SAP often puts the relevant one."""
    with contextlib.suppress(ValueError, LookupError, TypeError, AttributeError):
        error = json.loads(answer.body)["error"]
        details = error.get("details") or error.get("innererror", {}).get("errordetails") or []
        messages = [entry["message"] for entry in (error, *details)]
        return one_line("; ".join(dict.fromkeys(message["value"] if isinstance(message, dict) else message for message in messages)))
    plain = answer.headers.get_content_type() == "text/plain" and answer.body
    return one_line(plain or http.client.responses.get(answer.status, "without a reason"))
