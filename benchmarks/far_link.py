"""What `far-broker` and `far-database` share: a link with a long round trip, and readings for a backlog."""

import contextlib
import http.client
import json
import queue
import socket
import threading
import time

from ready_made import HOST, PATIENCE, PORTS

ROUND_TRIP = 0.05  # seconds


def far_port(target: int) -> int:
    """A port that leads to the target, with half of the round trip in each direction."""
    listener = socket.create_server((HOST, 0))

    def read(source: socket.socket, link: queue.SimpleQueue[tuple[float, bytes]]) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65_536):
                link.put((time.monotonic() + ROUND_TRIP / 2, data))
        link.put((0, b""))

    def write(sink: socket.socket, link: queue.SimpleQueue[tuple[float, bytes]]) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for due, data in iter(link.get, (0, b"")):
                time.sleep(max(due - time.monotonic(), 0))
                sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)

    def accept() -> None:
        while True:
            client, server = listener.accept()[0], socket.create_connection((HOST, target))
            for source, sink in ((client, server), (server, client)):
                link: queue.SimpleQueue[tuple[float, bytes]] = queue.SimpleQueue()
                threading.Thread(target=read, args=(source, link), daemon=True).start()
                threading.Thread(target=write, args=(sink, link), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
    port: int = listener.getsockname()[1]
    return port


def reading(n: int) -> str:
    return json.dumps({"n": n, "press": "p7", "values": [n / 7] * 16})


def post(n: int) -> None:
    with contextlib.closing(http.client.HTTPConnection(HOST, PORTS["webhook"], timeout=PATIENCE)) as webhook:
        webhook.request("POST", "/", reading(n))
        webhook.getresponse().read()
