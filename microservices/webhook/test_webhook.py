"""Tests the webhook connector against Python's HTTP server and client.

With `url`, the connector posts each kanban (message) that it receives. With `listen`, it turns each request into a kanban, which starts a flow.
`device` runs the connector as AION does: `put` sends it a kanban, and `take` returns its next output. In settings, "{to}" is the kanban's field
`to`, and "?" makes a field optional.
"""

import asyncio
import base64
import gzip
import hmac
import http.client
import json
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urlsplit

import aion
import pytest
from aion.testing import hand_over
from conftest import WAIT_SECONDS, Proxy, free_port, require_program, until
from readymade import incoming, template
from tests.contract import FIELDS, Contract, Counterpart, SourceContract
from tests.token_endpoint import token_endpoint


@pytest.fixture
def site():
    """Starts a server that responds with the statuses in `answers`, then with `otherwise`. `bodies` holds the next headers and bodies."""
    state = SimpleNamespace(requests=[], answers=[], otherwise=200, bodies=[])

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            status = state.answers.pop(0) if state.answers else state.otherwise
            state.requests.append(SimpleNamespace(path=self.path, headers=self.headers, body=body, status=status, at=time.monotonic()))
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.send_header("Retry-After", "1" if status == 429 else "soon")
            headers, answer = state.bodies.pop(0) if state.bodies else ({}, b'{"said": "so"}')
            for header in headers.items():
                self.send_header(*header)
            self.end_headers()
            self.wfile.write(answer)

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server, Proxy(server.server_port) as state.proxy:
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        state.url = f"http://127.0.0.1:{state.proxy.port}"
        yield state
        server.shutdown()


class TestContract(Contract):
    """Runs the tests that every connector that delivers to a remote system must pass."""

    @pytest.fixture
    def counterpart(self, site):
        def arrived():
            return [request.body | {"id": request.headers["Idempotency-Key"]} for request in site.requests]

        return Counterpart("webhook", {"url": site.url, "json": FIELDS}, site.proxy, arrived)


def test_kanban_is_retried_beyond_five_attempts_with_backoff_and_one_warning(device, site):
    # Every status here but 200 is retried.
    site.answers = [503] * 5 + [200, 429, 200, 302, 404, 401]
    device.start("webhook", {"url": site.url + "/hidden-path"})
    device.await_handled([device.put({"n": n}) for n in range(3)][-1])
    requests = site.requests
    assert [request.body["n"] for request in requests if request.status == 200] == [0, 1, 2]
    # The delay doubles from 0.1 s, so the fifth is 1.6 s. The 429 response has "Retry-After: 1".
    assert requests[5].at - requests[4].at >= 1.6 and requests[7].at - requests[6].at >= 1
    assert device.log.count("answers 503") == 1 and "works again" in device.log and "hidden-path" not in device.log
    assert device.count("dead") == 0


def test_order_is_kept_when_rabbitmq_requeues_a_waiting_kanban(device, site):
    """RabbitMQ also requeues the kanban at its consumer timeout."""
    rabbit = urlsplit(device.url)
    with Proxy(rabbit.port, rabbit.hostname) as proxy:
        device.start("webhook", {"url": site.url}, device.url.replace(f"{rabbit.hostname}:{rabbit.port}", f"127.0.0.1:{proxy.port}"))
        device.await_handled(device.put({"n": 0}))
        site.otherwise = 503
        last = [device.put({"n": n}) for n in range(1, 10)][-1]
        device.await_log("answers 503")
        proxy.cut()
        device.await_log("receive: connection restored")
        site.otherwise = 200
        device.await_handled(last)
    assert [request.body["n"] for request in site.requests if request.status == 200] == list(range(10))


def test_fields_cannot_inject_into_url_or_headers_and_refused_requests_are_dead_lettered(device, site):
    # The 404 is dead-lettered too, because the URL depends on the kanban.
    site.answers = [422, 404]
    settings = {"url": site.url + "/ä/{to}?q={to}", "json": {"text": "To {to}", "n": "{n.0?}"}, "token": "sesame", "answer": True}
    guid = "{6B29FC40-CA47-1067-B31D-00DD010662DA}"
    device.start("webhook", settings | {"headers": {"X-Plant": guid, "X-To": "<{to}>"}})
    invalid, unknown, dot_dot = device.put({"to": "a"}), device.put({"to": "b"}), device.put({"to": ".."})
    device.put({"to": 'a/b?c&d=e#"\r\n', "n": [2]}, id="foreign\r\nX-Evil: 1")
    assert device.take()["metadata"] == {"said": "so", "webhook": {"status": 200}}
    request, encoded = site.requests[-1], "a%2Fb%3Fc%26d%3De%23%22%0D%0A"
    assert (request.path, request.body) == (f"/%C3%A4/{encoded}?q={encoded}", {"text": 'To a/b?c&d=e#"\r\n', "n": 2})
    assert (request.headers["Authorization"], request.headers["X-Plant"], request.headers["X-Evil"]) == ("Bearer sesame", guid, None)
    assert request.headers["X-To"] == '<a/b?c&d=e#"%0D%0A>'
    dead = dict(device.take_dead() for _ in range(3))
    assert "422 Unprocessable" in dead[invalid] and '"said"' in dead[invalid] and "404" in dead[unknown] and "change the path" in dead[dot_dot]


def test_response_is_parsed_by_its_headers_and_an_invalid_one_repeats_no_request(device, site):
    japanese = {"Content-Type": "application/json; charset=Shift_JIS", "Content-Encoding": "gzip"}
    # A truncated response, one that is not gzip as it claims, and a valid one.
    site.bodies = [({"Content-Length": "99"}, b"cut"), (japanese, b"plain"), (japanese, gzip.compress('{"part": "部品"}'.encode("cp932")))]
    device.start("webhook", {"url": site.url, "answer": True})
    sent = [device.put({"n": n}) for n in range(3)]
    assert device.take()["metadata"] == {"part": "部品", "webhook": {"status": 200}}
    dead = dict(device.take_dead() for _ in range(2))
    assert "accepted the request" in dead[sent[0]] and "is not valid gzip" in dead[sent[1]] and len(site.requests) == 3


@pytest.mark.parametrize("fields", [None, {"all": "{$metadata}"}, {"press": "{press?}"}])
def test_message_stored_in_a_file_is_dead_lettered_instead_of_sent_without_its_fields(fields, tmp_path):
    here = aion.Environment(url="", service="a", home=tmp_path)
    # The message is too large for a kanban, so it is stored in a file.
    kanban = incoming.from_message(here, json.dumps({"press": 7, "wave": [0] * 60_000}).encode(), {"webhook": {"path": "/"}})
    outcome = asyncio.run(hand_over(lambda work: template.json_body(fields, work), kanban))
    assert outcome.given_up.endswith(f"in {kanban.file_list[0]}")


@pytest.mark.parametrize("basic", [False, True])
def test_oauth_token_is_reused_until_the_server_refuses_it(device, site, certificate, basic):
    site.answers = [200, 200, 401]
    with token_endpoint(certificate, ["first", "second"], basic) as endpoint:
        device.start("webhook", {"url": site.url} | endpoint.settings)
        device.await_handled([device.put({"n": n}) for n in range(3)][-1])
    assert [request.headers["Authorization"] for request in site.requests] == ["Bearer first"] * 3 + ["Bearer second"]
    assert not any("scope" in form for form in endpoint.granted)


def test_invalid_url_exits_with_an_error_that_does_not_reveal_it(device):
    device.start("webhook", {"url": "sesame"})
    assert device.process.wait(WAIT_SECONDS) == 1
    assert "the setting 'url'" in device.log and "sesame" not in device.log


def listening(device, context=None, **settings):
    """Starts the connector as a listener. Returns a function that posts to it and returns the status."""
    port = free_port()
    device.start("webhook", {"listen": port, **settings})
    device.await_log("listening on")

    def post(body, path="/", **headers):
        kind, options = (http.client.HTTPSConnection, {"context": context}) if context else (http.client.HTTPConnection, {})
        connection = kind("127.0.0.1", port, timeout=WAIT_SECONDS, **options)
        connection.request("POST", path, body, {name.replace("_", "-"): value for name, value in headers.items()})
        with connection.getresponse() as response:
            return response.status

    return post


class TestSourceContract(SourceContract):
    """Runs the tests that every connector that receives messages must pass."""

    @pytest.fixture
    def offer(self, device):
        post = listening(device)
        return lambda messages: [post(one, Content_Type="application/json") for one in messages]


def test_each_accepted_request_is_in_rabbitmq(device):
    post = listening(device)
    form = {"Content_Type": "application/x-www-form-urlencoded"}
    assert post(b'{"a": "b=c"}', "/press%207?line=1", **form) == post(b"a=1&b=%C3%A4", **form) == post(iter([b'{"a"', b": 2}"])) == 202
    assert post(b"x" * 2_000_000) == 202
    # The status 202 means that RabbitMQ has the kanban, so a kill loses none.
    device.kill()
    assert device.take()["metadata"] == {"a": "b=c", "webhook": {"path": "/press 7", "query": {"line": "1"}}}
    assert device.take()["metadata"]["b"] == "ä"
    assert device.take()["metadata"]["a"] == 2
    assert Path(device.take()["fileList"][0]).read_bytes() == b"x" * 2_000_000


def test_requests_from_curl_arrive_intact(device, tmp_path):
    port, picture = free_port(), bytes(range(256)) * 9 + b"\r\n--\r\n"
    device.start("webhook", {"listen": port})
    device.await_log("listening on")
    (tmp_path / "写真.jpg").write_bytes(picture)

    def curl(path, *arguments, body=None):
        command = [require_program("curl", "curl"), "--noproxy", "*", "-so/dev/null", "-w%{http_code}", f"127.0.0.1:{port}{path}", *arguments]
        return int(subprocess.run(command, input=body, cwd=tmp_path, capture_output=True, check=True).stdout)

    # Refused: invalid JSON, a query that is not UTF-8, HTTP/1.0 without a length, and an unsupported transfer encoding.
    assert curl("/", "-d", '{"press": "p7",}') == curl("/?unit=%B0C", "-d", "a=1") == 400
    assert curl("/", "-0", "-XPOST") == 411 and curl("/", "-HTransfer-Encoding: gzip, chunked", "-d", "a=1") == 501
    assert curl("/工場?a=1&a=2", "-F", "press=p7", "-F", "tag=a", "-F", "tag=傷", "-F", "photo=@写真.jpg") == 202
    kanban = device.take()
    assert kanban["metadata"] == {"press": "p7", "tag": ["a", "傷"], "photo": "写真.jpg", "webhook": {"path": "/工場", "query": {"a": ["1", "2"]}}}
    assert [(Path(file).name, Path(file).read_bytes()) for file in kanban["fileList"]] == [("写真.jpg", picture)]
    packed = ("-HContent-Encoding: gzip", "-HContent-Type: application/json; charset=latin1", "--data-binary", "@-")
    assert curl("/?unit=%B0C", *packed, body=gzip.compress(b'{"webhook": "\xb0"}')) == 202
    # The body's charset also applies to the query. The body's own field `webhook` moves to `webhook.original`.
    assert device.take()["metadata"] == {"webhook": {"path": "/", "query": {"unit": "°C"}, "original": "°"}}


def test_only_a_signed_body_begins_a_flow(device):
    # The values are the example from GitHub's page "Validating webhook deliveries".
    secret, signed = "It's a Secret to Everybody", "757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17"
    post = listening(device, signature={"secret": secret})
    assert post(b"Hello, World!") == post(b"Hello, World?", X_Hub_Signature_256=signed) == post(b"", X_Hub_Signature_256="\xe4") == 401
    # The signature may have a prefix, or be in upper case or Base64. It covers the body as sent, before decompression.
    for shown in (f"sha256={signed}", signed.upper(), base64.b64encode(bytes.fromhex(signed))):
        assert post(b"Hello, World!", X_Hub_Signature_256=shown, Host="example.com") == 202
    packed = gzip.compress(b"packed")
    assert post(packed, Content_Encoding="gzip", X_Hub_Signature_256=hmac.digest(secret.encode(), packed, "sha256").hex()) == 202
    assert [device.take()["metadata"]["body"] for _ in range(4)] == ["Hello, World!"] * 3 + ["packed"]


def test_request_repeated_with_its_idempotency_key_starts_no_second_flow(device):
    post = listening(device)
    # A request is a repeat only if both its key and its body are the same.
    for key, n in (("a", 1), ("a", 1), ("b", 1), ("a", 2), ("a", 1), ("c", 3)):
        assert post(json.dumps({"n": n}), Idempotency_Key=key) == 202
    assert [device.take()["metadata"]["n"] for _ in range(4)] == [1, 1, 2, 3]


def test_web_pages_and_bad_bodies_begin_no_flow(device):
    post = listening(device)
    # Without a token, requests from web pages (with an Origin) or for a host other than localhost are refused.
    assert post(b"{}", Origin="http://example.com") == post(b"{}", Host="example.com") == 403
    assert post(b"x" * 17_000_000) == 413
    assert post(b"", Content_Length="many") == 400
    assert device.count("out") == 0
    # A listener accepts no kanban as input.
    device.put({})
    assert "only starts flows" in device.take_dead()[1]


def test_over_https_only_callers_with_the_token_begin_a_flow(device, certificate):
    context = ssl.create_default_context(cafile=certificate[0])
    post = listening(device, context, token="sesame", certificate=certificate[0].read_text(), privateKey=certificate[1].read_text())
    assert post(b"{}") == post(b"{}", Authorization="Bearer sesam") == 401
    assert post(b"{}", "/?token=sesame") == post(b"{}", Authorization="Bearer sesame") == 202
    assert until(lambda: device.count("out")) == 2 and "sesame" not in json.dumps(device.take()) + device.log
    device.stop()


def test_listed_headers_are_passed_on_and_a_repeated_shopify_webhook_starts_no_flow(device):
    post = listening(device, passHeaders=["X-GitHub-Event", "X-Other"], status=200)
    for id in "aab":
        assert post(b"{}", X_Shopify_Webhook_Id=id, x_github_event=id, Cookie="secret") == 200
    assert [device.take()["metadata"]["webhook"]["headers"] for _ in "ab"] == [{"X-GitHub-Event": id, "X-Other": None} for id in "ab"]
