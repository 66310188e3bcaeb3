"""Gets access tokens with OAuth's client credentials (RFC 6749, section 4.4)."""

import base64
import http.client
import json
import re
import ssl
import time
import urllib.request
from typing import Any, NotRequired, TypedDict
from urllib.parse import quote_plus, urlencode, urlsplit

from readymade.retry import TIMEOUT_SECONDS, TryLater, one_line

MAX_RESPONSE_BYTES = 65_536
DEFAULT_TTL_SECONDS = 600  # assumed token lifetime, if the server specifies none


class OAuth(TypedDict):
    """The setting `oauth`."""

    url: str
    clientId: str
    clientSecret: str
    scope: NotRequired[str]


class TokenCache:
    """Caches an access token for half of its lifetime."""

    def __init__(self, settings: OAuth, tls: ssl.SSLContext) -> None:
        self._settings = settings
        self._host = urlsplit(settings["url"]).netloc
        # Without urllib's default handlers, the opener follows no redirects and returns error responses like any other.
        self._opener = urllib.request.OpenerDirector()
        self._opener.add_handler(urllib.request.ProxyHandler())
        self._opener.add_handler(urllib.request.HTTPSHandler(context=tls))
        self._token = ""
        self._renew_at = 0.0

    def current(self) -> str:
        """Returns a valid token, and fetches a new one if necessary. Raises TryLater."""
        if time.monotonic() >= self._renew_at:
            status, answer = self._request(basic_auth=False)
            # Some servers expect the client secret in the form and others in a header, so try both.
            if status in (400, 401) and (with_basic_auth := self._request(basic_auth=True))[0] == 200:
                status, answer = with_basic_auth
            if not isinstance(token := answer.get("access_token"), str) or not re.fullmatch("[ -~]+", token):
                # Strip Microsoft's trace ids and timestamp, which would make every failure a new log message.
                detail = str(answer.get("error_description") or answer.get("error") or "without a token").partition("Trace ID")[0]
                raise TryLater(f"{self._host} responded with {status} {one_line(detail)}; check 'oauth'")
            ttl = str(answer.get("expires_in"))
            self._token, self._renew_at = token, time.monotonic() + (int(ttl) if ttl.isdecimal() else DEFAULT_TTL_SECONDS) / 2
        return self._token

    def invalidate(self) -> None:
        """Discards the token after a rejected request, because a newly granted permission appears only in a new token."""
        self._renew_at = 0.0

    def _request(self, basic_auth: bool) -> tuple[int, dict[str, Any]]:
        settings = self._settings
        client = {"client_id": settings["clientId"], "client_secret": settings["clientSecret"]}
        form = {"grant_type": "client_credentials"} | ({} if basic_auth else client) | ({"scope": settings["scope"]} if "scope" in settings else {})
        headers = {"Authorization": "Basic " + base64.b64encode(":".join(map(quote_plus, client.values())).encode()).decode()} if basic_auth else {}
        try:
            with self._opener.open(urllib.request.Request(settings["url"], urlencode(form).encode(), headers), timeout=TIMEOUT_SECONDS) as response:
                status, body = response.status, response.read(MAX_RESPONSE_BYTES)
        except (OSError, http.client.HTTPException) as error:
            raise TryLater(f"{self._host} can't be reached for a token: {one_line(getattr(error, 'reason', error))}") from None
        try:
            answer = json.loads(body)
        except ValueError:
            answer = None
        return status, answer if isinstance(answer, dict) else {}
