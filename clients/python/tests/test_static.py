"""Tests subscriptions to static kanban (values retained under a topic) when the server stops or the subscriber leaves.

The server, status-kanban, is faked here. The conformance kit tests against the real service.
"""

from __future__ import annotations

import asyncio
import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from aion.static import AsyncStaticKanban, StaticError, StaticKanban
from conftest import PATIENCE


class Gateway(ThreadingHTTPServer):
    """Answers each request with the next entry of ``answers``: an error status, or an id to send before it disconnects.

    After the last entry it keeps the connection open, and sets ``left`` when the client closes it.
    """

    daemon_threads = True

    def __init__(self, *answers: int | str) -> None:
        super().__init__(("127.0.0.1", 0), Subscription)
        self.answers = list(answers)
        self.left = threading.Event()
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    @property
    def static(self) -> StaticKanban:
        return StaticKanban(f"http://127.0.0.1:{self.server_port}")


class Subscription(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Gateway

    def do_GET(self) -> None:
        answer = self.server.answers.pop(0)
        self.close_connection = True
        if isinstance(answer, int):
            self.send_error(answer)
            return
        self.send_response(200)
        self.send_header("Transfer-Encoding", "chunked")
        self.end_headers()
        self._chunk("data:" + json.dumps({"id": answer, "kanban": {}}) + "\n\n")
        if not self.server.answers:
            self._live()

    def _live(self) -> None:
        try:
            while not self.server.left.wait(0.02):
                self._chunk(":\n\n")
        except OSError:
            self.server.left.set()

    def _chunk(self, text: str) -> None:
        self.wfile.write(f"{len(text):x}\r\n{text}\r\n".encode())

    def log_message(self, format: str, *args: object) -> None:
        pass


@pytest.fixture
def stopping() -> Iterator[Gateway]:
    """A server that sends one value, answers 503 as during a restart, and then sends another value."""
    with Gateway("1-0", 503, "2-0") as gateway:
        yield gateway
        gateway.left.set()
        gateway.shutdown()


def test_a_subscription_outlasts_a_restart(stopping: Gateway) -> None:
    values = stopping.static.subscribe("t")
    assert [next(values).id, next(values).id] == ["1-0", "2-0"]


def test_a_subscription_that_is_refused_ends() -> None:
    with Gateway(409) as gateway:
        with pytest.raises(StaticError, match="409"):
            next(gateway.static.subscribe("t"))
        gateway.shutdown()


def test_leaving_an_async_subscription_closes_its_connection(stopping: Gateway) -> None:
    async def main() -> list[str]:
        ids: list[str] = []
        async for one in AsyncStaticKanban(stopping.static).subscribe("t"):
            ids.append(one.id)
            if len(ids) == 2:
                break
        assert await asyncio.to_thread(stopping.left.wait, PATIENCE)
        return ids

    assert asyncio.run(main()) == ["1-0", "2-0"]
