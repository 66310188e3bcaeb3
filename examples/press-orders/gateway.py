"""A small, strict OData server that behaves like SAP Gateway. The tests of the ready-made `odata` use it too.

It follows OData 2.0 (URI Conventions, JSON Format, Batch Processing), OData 4.0 (Protocol, URL Conventions), and SAP's pages "Cross-Site
Request Forgery Protection" and "$batch Processing". $filter supports only comparisons joined by `and` and `or`.
"""

import base64
import copy
import email
import json
import operator
import re
import secrets
import threading
import zlib
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, quote, unquote, urlencode

PAGE_SIZE = 2  # small, so that every client has to follow the next links
LITERAL_PATTERN = r"\w*'(?:[^']|'')*'|[^\s,']+"
V2_LITERALS = {"Decimal": r"(-?\d+(?:\.\d+)?)[Mm]", "DateTime": r"datetime'([\d:T.-]+)'", "Guid": r"guid'([\w-]{36})'"}
V4_LITERALS = {"Decimal": r"(-?\d+(?:\.\d+)?)", "DateTime": r"([\d:T.-]+Z)", "Guid": r"([\w-]{36})"}
COMMON_LITERALS = {"String": r"'((?:[^']|'')*)'", "Int32": r"(-?\d+)", "Boolean": "(true|false)"}
Row = dict[str, Any]
Reply = tuple[int, dict[str, str], bytes]


class GatewayError(Exception):
    """Rejects a request. The arguments are the HTTP status and the message."""


@dataclass
class EntitySet:
    key: list[str]
    types: dict[str, str]
    """Maps each property to its type: a key of COMMON_LITERALS or V2_LITERALS, or the name of a related entity set. In V4, DateTime stands
    for DateTimeOffset.
    """
    rows: list[Row] = field(default_factory=list)
    on_create: Callable[[Row], None] = lambda row: None
    filters: bool = True
    """Whether $filter is applied. A real Gateway service ignores it unless its developer has implemented it."""


class Gateway(ThreadingHTTPServer):
    """Serves on the loopback interface from its creation until `shutdown`. Any path that ends in _SRV is the service root."""

    def __init__(self, sets: dict[str, EntitySet], credentials: str, v4: bool = False, port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), GatewayHandler)
        self.sets, self.credentials, self.v4 = sets, credentials, v4
        self.tokens: dict[str, str] = {}
        """The CSRF token of each session, by cookie."""
        self.requests: list[str] = []
        self.lock = threading.Lock()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def reply(self, method: str, target: str, headers: Any, body: bytes) -> Reply:
        self.requests.append(f"{method} {target}")
        if headers["Authorization"] != "Basic " + base64.b64encode(self.credentials.encode()).decode():
            return 401, {"Content-Type": "text/html"}, b"<html>Logon failed</html>"
        if method != "GET" and self.tokens.get(headers["Cookie"], "none") != headers["X-CSRF-Token"]:
            return 403, {"x-csrf-token": "Required", "Content-Type": "text/plain"}, b"CSRF token validation failed"
        root, separator, resource = target.partition("_SRV/")
        if not separator:
            return self._error(404, "No service found")
        if resource.startswith("$batch"):
            return self._batch(headers["Content-Type"], body)
        status, response_headers, content = self._handle_request(method, resource, headers, body, root + separator)
        if headers.get("X-CSRF-Token", "").lower() == "fetch":
            cookie, token = f"SAP_SESSIONID={secrets.token_hex()}", secrets.token_urlsafe()
            self.tokens[cookie] = token
            response_headers |= {"Set-Cookie": f"{cookie}; path=/", "x-csrf-token": token}
        return status, response_headers, content

    def _batch(self, content_type: str, body: bytes) -> Reply:
        """Runs one change set atomically. If a request fails, restores all rows and returns only that error."""
        change_set: Any = email.message_from_bytes(f"Content-Type: {content_type}\r\n\r\n".encode() + body).get_payload(0)
        saved_rows, parts = {name: copy.deepcopy(entity_set.rows) for name, entity_set in self.sets.items()}, []
        for part in change_set.get_payload():
            request_line, _, remainder = part.get_payload(decode=True).partition(b"\r\n")
            method, target, _ = request_line.decode().split(" ")
            head, _, content = remainder.partition(b"\r\n\r\n")
            status, _, content = self._handle_request(method, target, email.message_from_bytes(head), content)
            content_id_header = f"Content-ID: {part['Content-ID']}\r\n" if self.v4 else ""
            parts.append(
                f"Content-Type: application/http\r\n{content_id_header}\r\nHTTP/1.1 {status} X\r\nContent-Type: application/json\r\n\r\n{content.decode()}"
            )
            if status >= 400:
                for name, rows in saved_rows.items():
                    self.sets[name].rows[:] = rows
                response = parts[-1]
                break
        else:
            # V4 allows any order, so reverse it to test the client.
            joined_parts = "".join(f"--c\r\n{text}\r\n" for text in (parts[::-1] if self.v4 else parts))
            response = f"Content-Type: multipart/mixed; boundary=c\r\n\r\n{joined_parts}--c--\r\n"
        return 200 if self.v4 else 202, {"Content-Type": "multipart/mixed; boundary=b"}, f"--b\r\n{response}\r\n--b--\r\n".encode()

    def _handle_request(self, method: str, target: str, headers: Any, body: bytes, root: str = "") -> Reply:
        """Handles one request, sent alone or within a batch."""
        path, _, query = target.partition("?")
        name, _, key = unquote(path).partition("(")
        options = dict(parse_qsl(query))
        try:
            if name in ("", "$metadata"):
                return 200, {"Content-Type": "application/xml"}, self._metadata().encode()
            if name not in self.sets or "/" in path:
                raise GatewayError(404, f"Resource not found for segment '{name}'")
            entities = self.sets[name]
            if method == "POST":
                row = self._from_json(entities, json.loads(body))
                entities.on_create(row)
                entities.rows.append(row)
                return self._json(201, self._to_json(entities, row, {}))
            if not key:
                return self._page_reply(entities, options, root + name)
            row = self._find_row(entities, key[:-1])
            etag = f'W/"{zlib.crc32(repr(row).encode())}"'
            if method == "GET":
                return self._json(200, self._to_json(entities, row, options), ETag=etag)
            if headers["If-Match"] != etag:
                raise GatewayError(412 if headers["If-Match"] else 428, "The request must have the current ETag")
            if method == "DELETE":
                entities.rows.remove(row)
            else:
                row.update(self._from_json(entities, json.loads(body)))
            return 204, {}, b""
        except GatewayError as error:
            return self._error(*error.args)

    def _page_reply(self, entities: EntitySet, options: dict[str, str], path: str) -> Reply:
        rows = [row for row in entities.rows if "$filter" not in options or not entities.filters or self._matches(entities, row, options["$filter"])]
        rows, start = rows[: int(options.get("$top", len(rows)))], int(options.get("$skiptoken", 0))
        page: Row = {"value" if self.v4 else "results": [self._to_json(entities, row, options) for row in rows[start : start + PAGE_SIZE]]}
        if start + PAGE_SIZE < len(rows):
            system_options = {name: value for name, value in options.items() if name.startswith("$")}
            link = f"{path}?{urlencode(system_options | {'$skiptoken': start + PAGE_SIZE}, quote_via=quote)}"
            page |= {"@odata.nextLink": link.rpartition("_SRV/")[2]} if self.v4 else {"__next": f"http://127.0.0.1:{self.server_port}{link}"}
        return self._json(200, page)

    def _matches(self, entities: EntitySet, row: Row, text: str) -> bool:
        """Evaluates a $filter. Each entry of `groups` is the result of one run of comparisons joined by `and`."""
        comparison = rf"(\w+) (eq|ne|gt|ge|lt|le) ({LITERAL_PATTERN})(?: (and|or) |$)"
        if not re.fullmatch(f"(?:{comparison})+", text):
            raise GatewayError(400, "Invalid token detected in $filter")
        groups = [True]
        for name, operator_name, literal, conjunction in re.findall(comparison, text):
            operand = self._parse_literal(entities, name, literal)
            groups[-1] &= row.get(name) is not None and getattr(operator, operator_name)(row[name], operand)
            groups += [True] if conjunction == "or" else []
        return any(groups)

    def _find_row(self, entities: EntitySet, key: str) -> Row:
        """Returns the row for a key such as `'4711'` or `Order='4711',Item=1`."""
        parts = {entities.key[0]: key} if len(entities.key) == 1 else dict(re.findall(rf"(\w+)=({LITERAL_PATTERN})(?:,|$)", key))
        for row in entities.rows:
            if all(row[name] == self._parse_literal(entities, name, parts.get(name, "")) for name in entities.key):
                return row
        raise GatewayError(404, "Resource not found for this key")

    def _parse_literal(self, entities: EntitySet, name: str, text: str) -> Any:
        """Parses a URL literal as the property's type. An unknown property gets the pattern `(?!)`, which never matches."""
        type_name = entities.types.get(name, "")
        match = re.fullmatch((COMMON_LITERALS | (V4_LITERALS if self.v4 else V2_LITERALS)).get(type_name, "(?!)"), text)
        if not match:
            raise GatewayError(400, f"Invalid literal for property {name}")
        parsers: Row = {
            "Decimal": Decimal,
            "Int32": int,
            "Boolean": json.loads,
            "DateTime": lambda text: datetime.fromisoformat(text).replace(tzinfo=UTC),
        }
        return parsers.get(type_name, str)(match[1].replace("''", "'"))

    def _from_json(self, entities: EntitySet, fields: Row) -> Row:
        """Converts request JSON to a row. A decimal must be a string with at most three decimal places."""
        row: Row = {}
        for name, value in fields.items():
            type_name = entities.types.get(name)
            if type_name in self.sets and isinstance(value, list):
                row[name] = [self._from_json(self.sets[type_name], item) for item in value]
            # `repr` quotes only strings, so the quotes in the pattern reject a JSON number.
            elif type_name == "Decimal" and re.fullmatch(r"'-?\d+(\.\d{1,3})?'", repr(value)):
                row[name] = Decimal(value)
            elif type_name == "DateTime" and (match := re.fullmatch(V4_LITERALS[type_name] if self.v4 else r"/Date\((\d+)\)/", str(value))):
                row[name] = datetime.fromisoformat(value) if self.v4 else datetime.fromtimestamp(int(match[1]) / 1000, UTC)
            elif (type_name and value is None) or (type_name, type(value)) in (("String", str), ("Guid", str), ("Int32", int), ("Boolean", bool)):
                row[name] = value
            else:
                raise GatewayError(400, f"Conversion error for property '{name}'")
        return row

    def _to_json(self, entities: EntitySet, row: Row, options: dict[str, str]) -> Row:
        """Converts a row to response JSON, applying $select and $expand."""
        fields: Row = {"@odata.id": "x"} if self.v4 else {"__metadata": {"uri": "x"}}
        for name in options["$select"].split(",") if "$select" in options else entities.types:
            type_name, value = entities.types[name], row.get(name)
            if type_name in self.sets:
                related = [self._to_json(self.sets[type_name], item, {}) for item in value or ()]
                if name in options.get("$expand", "").split(","):
                    fields[name] = related if self.v4 else {"results": related}
                elif not self.v4:
                    fields[name] = {"__deferred": {"uri": "x"}}
            elif isinstance(value, datetime):
                fields[name] = value.isoformat().replace("+00:00", "Z") if self.v4 else f"/Date({round(value.timestamp() * 1000)})/"
            else:
                fields[name] = f"{value:.3f}" if type_name == "Decimal" and value is not None else value
        return fields

    def _metadata(self) -> str:
        types, sets = "", ""
        for name, entities in self.sets.items():
            members = "<Key>" + "".join(f'<PropertyRef Name="{key_name}"/>' for key_name in entities.key) + "</Key>"
            for property_name, type_name in entities.types.items():
                if type_name not in self.sets:
                    facets = {"Decimal": 'Decimal" Scale="3', "DateTime": "DateTimeOffset" if self.v4 else type_name}
                    members += f'<Property Name="{property_name}" Type="Edm.{facets.get(type_name, type_name)}"/>'
                elif self.v4:
                    members += f'<NavigationProperty Name="{property_name}" Type="Collection(self.{type_name}Type)"/>'
                else:
                    members += f'<NavigationProperty Name="{property_name}" Relationship="API.assoc_{property_name}" FromRole="From" ToRole="To"/>'
                    ends = f'<End Type="API.{name}Type" Role="From" Multiplicity="1"/><End Type="API.{type_name}Type" Role="To" Multiplicity="*"/>'
                    types += f'<Association Name="assoc_{property_name}">{ends}</Association>'
            types += f'<EntityType Name="{name}Type">{members}</EntityType>'
            sets += f'<EntitySet Name="{name}" EntityType="API.{name}Type"/>'
        oasis, microsoft = "http://docs.oasis-open.org/odata/ns", "http://schemas.microsoft.com/ado"
        version, edmx, edm = ("4.0", oasis, oasis) if self.v4 else ("1.0", f"{microsoft}/2007/06", f"{microsoft}/2008/09")
        schema = f'<Schema xmlns="{edm}/edm" Namespace="API" Alias="self">{types}<EntityContainer Name="All">{sets}</EntityContainer></Schema>'
        return f'<Edmx xmlns="{edmx}/edmx" Version="{version}"><DataServices>{schema}</DataServices></Edmx>'

    def _json(self, status: int, content: Row, **headers: str) -> Reply:
        return (
            status,
            {"Content-Type": "application/json", **headers},
            json.dumps(content if self.v4 else {"d": content}, ensure_ascii=False).encode(),
        )

    def _error(self, status: int, message: str) -> Reply:
        error = {"code": "SY/530", "message": message if self.v4 else {"lang": "en", "value": message}}
        return status, {"Content-Type": "application/json"}, json.dumps({"error": error}).encode()


class GatewayHandler(BaseHTTPRequestHandler):
    server: Gateway

    def do_GET(self) -> None:
        request_body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with self.server.lock:
            status, headers, body = self.server.reply(self.command, self.path, self.headers, request_body)
        self.send_response(status)
        for name, value in (headers | {"Content-Length": str(len(body))}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_PATCH = do_DELETE = do_GET

    def log_message(self, *_: Any) -> None:
        pass
