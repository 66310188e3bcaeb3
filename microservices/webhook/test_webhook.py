"""Against Python's HTTP server and client."""

import http.client
import json
import ssl
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
from conftest import PATIENCE, Proxy, every, free_port, until


@pytest.fixture
def site():
    """Answers with the statuses of `answers`, then with `otherwise`."""
    state = SimpleNamespace(requests=[], answers=[], otherwise=200)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            status = state.answers.pop(0) if state.answers else state.otherwise
            state.requests.append(SimpleNamespace(path=self.path, headers=self.headers, body=body, status=status, at=time.monotonic()))
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.send_header("Retry-After", "1" if status == 429 else "soon")
            self.end_headers()
            self.wfile.write(b'{"said": "so"}')

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server, Proxy(server.server_port) as state.proxy:
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        state.url = f"http://127.0.0.1:{state.proxy.port}"
        yield state
        server.shutdown()


def test_cuts_lose_nothing_and_keep_order_and_ids(device, site):
    site.proxy.cut_after = every(10, b"POST /")
    device.start("webhook", {"url": site.url})
    sent = [(device.put({"n": n}), {"n": n}) for n in range(50)]
    device.handled(sent[-1][0])
    got = [(request.headers["Idempotency-Key"], request.body) for request in site.requests]
    assert [one for n, one in enumerate(got) if one not in got[n - 1 : n]] == sent and len(got) > len(sent)


def test_a_kanban_waits_beyond_five_attempts_with_growing_pauses_and_one_sentence(device, site):
    site.answers = [503] * 5 + [200, 429, 200, 302, 404, 401]
    device.start("webhook", {"url": site.url + "/hidden-path"})
    device.handled([device.put({"n": n}) for n in range(3)][-1])
    requests = site.requests
    assert [request.body["n"] for request in requests if request.status == 200] == [0, 1, 2]
    assert requests[5].at - requests[4].at >= 1.6 and requests[7].at - requests[6].at >= 1
    assert device.log.count("answers 503") == 1 and "works again" in device.log and "hidden-path" not in device.log
    assert device.count("dead") == 0


def test_order_is_kept_when_rabbitmq_takes_back_the_kanban_that_waits(device, site):
    """As it does at its consumer timeout."""
    rabbit = urlsplit(device.url)
    with Proxy(rabbit.port, rabbit.hostname) as proxy:
        device.start("webhook", {"url": site.url}, device.url.replace(f"{rabbit.hostname}:{rabbit.port}", f"127.0.0.1:{proxy.port}"))
        device.handled(device.put({"n": 0}))
        site.otherwise = 503
        last = [device.put({"n": n}) for n in range(1, 10)][-1]
        device.logs("answers 503")
        proxy.cut()
        device.logs("receive: all is well again")
        site.otherwise = 200
        device.handled(last)
    assert [request.body["n"] for request in site.requests if request.status == 200] == list(range(10))


def test_a_field_stays_in_its_place_and_what_is_refused_goes_to_dead(device, site):
    site.answers = [422, 404]
    settings = {"url": site.url + "/ä/{to}?q={to}", "json": {"text": "To {to}", "n": "{n.0?}"}, "token": "sesame", "headers": {"X-Plant": "7"}}
    device.start("webhook", settings | {"answer": True})
    invalid, unknown, climbing = device.put({"to": "a"}), device.put({"to": "b"}), device.put({"to": ".."})
    device.put({"to": 'a/b?c&d=e#"\r\n', "n": [2]}, id="foreign\r\nX-Evil: 1")
    assert device.take()["metadata"] == {"said": "so", "webhook": {"status": 200}}
    request, encoded = site.requests[-1], "a%2Fb%3Fc%26d%3De%23%22%0D%0A"
    assert (request.path, request.body) == (f"/%C3%A4/{encoded}?q={encoded}", {"text": 'To a/b?c&d=e#"\r\n', "n": 2})
    assert (request.headers["Authorization"], request.headers["X-Plant"], request.headers["X-Evil"]) == ("Bearer sesame", "7", None)
    dead = dict(device.dead() for _ in range(3))
    assert "422 Unprocessable" in dead[invalid] and '"said"' in dead[invalid] and "404" in dead[unknown] and "another path" in dead[climbing]


def test_a_secret_that_is_no_url_ends_it_with_a_sentence(device):
    device.start("webhook", {"url": "sesame"})
    assert device.process.wait(PATIENCE) == 1
    assert "'url' is not a URL" in device.log and "sesame" not in device.log


def listening(device, context=None, **settings):
    """Starts it, and returns a function that calls it."""
    port = free_port()
    device.start("webhook", {"listen": port, **settings})
    device.logs("listens on")

    def post(body, path="/", **headers):
        kind, options = (http.client.HTTPSConnection, {"context": context}) if context else (http.client.HTTPConnection, {})
        connection = kind("127.0.0.1", port, timeout=PATIENCE, **options)
        connection.request("POST", path, body, {name.replace("_", "-"): value for name, value in headers.items()})
        with connection.getresponse() as response:
            return response.status

    return post


def test_each_accepted_request_is_in_rabbitmq(device):
    post = listening(device)
    form = {"Content_Type": "application/x-www-form-urlencoded"}
    assert post(b'{"a": "b=c"}', "/press%207?line=1", **form) == post(b"a=1&b=%C3%A4", **form) == post(iter([b'{"a"', b": 2}"])) == 202
    assert post(b"x" * 2_000_000) == 202
    device.kill()
    assert device.take()["metadata"] == {"a": "b=c", "webhook": {"path": "/press 7", "query": {"line": "1"}}}
    assert device.take()["metadata"]["b"] == "ä"
    assert device.take()["metadata"]["a"] == 2
    assert Path(device.take()["fileList"][0]).read_bytes() == b"x" * 2_000_000


def test_a_request_that_is_repeated_with_its_key_begins_no_second_flow(device):
    post = listening(device)
    for key, n in (("a", 1), ("a", 1), ("b", 1), ("a", 2), ("a", 1), ("c", 3)):
        assert post(json.dumps({"n": n}), Idempotency_Key=key) == 202
    assert [device.take()["metadata"]["n"] for _ in range(4)] == [1, 1, 2, 3]


def test_web_pages_and_bad_bodies_begin_no_flow(device):
    post = listening(device)
    assert post(b"{}", Origin="http://example.com") == post(b"{}", Host="example.com") == 403
    assert post(b"x" * 17_000_000) == 413
    assert post(b"", Content_Length="many") == 400
    assert device.count("out") == 0
    device.put({})
    assert "only begins flows" in device.dead()[1]


def test_over_https_only_callers_with_the_token_begin_a_flow(device, certificate):
    context = ssl.create_default_context(cafile=certificate[0])
    post = listening(device, context, token="sesame", certificate=certificate[0].read_text(), privateKey=certificate[1].read_text())
    assert post(b"{}") == post(b"{}", Authorization="Bearer sesam") == 401
    assert post(b"{}", "/?token=sesame") == post(b"{}", Authorization="Bearer sesame") == 202
    assert until(lambda: device.count("out")) == 2 and "sesame" not in json.dumps(device.take()) + device.log
    device.stop()
