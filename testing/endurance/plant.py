"""Simulates the device's environment: machines that send readings, a PLC, mail and web servers, and the link to the second device."""

import contextlib
import email
import http.client
import itertools
import json
import select
import socket
import struct
import threading
import time
from collections.abc import Callable

from application import TOKEN
from model import FLAPPING, LOADS, PAIRS, QUIET, STEADY, UNATTENDED, History, Reading

HEADERS = {"Content-Type": "application/json", "Authorization": f"Bearer {TOKEN}"}
METER_NUMBERS = itertools.count()

FEW: dict[str, object] = {"parts": list(range(PAIRS // 2)), "sizes": [0, 1]}
# The additional fields for each shape of reading.
SHAPES: dict[str, dict[str, object]] = {
    "": {},
    "wide": FEW | {"parts": list(range(1000))} | {f"tag{i}": i for i in range(1000)},
    "narrow": FEW,
    "crossed": {"parts": list(range(200)), "sizes": list(range(200))},
    "deep": FEW | {"nested": json.loads('{"in":' * 90 + "1" + "}" * 90)},
    "large": {"samples": "x" * 900_000},
    "load": {"loads": list(range(LOADS)), "samples": "x" * 20_000},
    "ping": {"loads": [-1]},
}


class Machines:
    """Sends numbered readings, one at a time. It never retries, so any duplicate is AION's fault."""

    def __init__(self, port: int, history: History) -> None:
        self.port, self.readings = port, history.readings
        self.turn = threading.Lock()

    def send(self, *, machine: str = "", order: int | None = None, kilobytes: int = 0, shape: str = "") -> bool:
        with self.turn:
            n, now = len(self.readings), time.time()
            machine = machine or (UNATTENDED, FLAPPING, STEADY)[n % 3]
            reading = Reading(n, machine, 1 if machine in (STEADY, QUIET) else int(now / 7), order, command=n % 40 == 0, sent=now, shape=shape)
            self.readings.append(reading)
            hot = reading.phase % 2
            body = {"n": n, "machine": machine, "phase": reading.phase, "raw": 2000 if hot else 500, "state": "run" if hot else "idle"}
            body |= {"command": reading.command, "samples": [(n + i) * 7919 % 9973 / 1e4 for i in range(kilobytes * 145)]} | SHAPES[shape]
            link = http.client.HTTPConnection("127.0.0.1", self.port, timeout=180)
            with contextlib.closing(link), contextlib.suppress(OSError, http.client.HTTPException):
                link.request("POST", "/", json.dumps(body | ({"order": order} if order else {})), HEADERS)
                reading.confirmed = link.getresponse().status == 202
            reading.answered = time.time()
            return reading.confirmed


class Counterpart:
    """A TCP server that can simulate an outage, in which it cuts its connections and closes each new one."""

    def __init__(self, host: str, port: int, serve: Callable[[socket.socket], None]) -> None:
        self.listener, self.serve = socket.create_server((host, port)), serve
        self.connections: set[socket.socket] = set()
        self.present = True
        threading.Thread(target=self._accept, daemon=True).start()

    def away(self, seconds: int) -> None:
        self.present = False
        for connection in list(self.connections):
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)
        time.sleep(seconds)
        self.present = True

    def _accept(self) -> None:
        while True:
            threading.Thread(target=self._serve, args=[self.listener.accept()[0]], daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        self.connections.add(connection)
        with connection, contextlib.suppress(OSError):
            if self.present:
                self.serve(connection)
        self.connections.remove(connection)


def plc(history: History, connection: socket.socket) -> None:
    """Serves Modbus TCP. Accepts function 16, Write Multiple Registers, and rejects others with Illegal Function. Drops some responses."""
    while len(header := connection.recv(7, socket.MSG_WAITALL)) == 7:
        transaction, _, length, unit = struct.unpack(">HHHB", header)
        request = connection.recv(length - 1, socket.MSG_WAITALL)
        if request[0] == 16:
            history.writes.append((int.from_bytes(request[6:10]), time.time()))
            if len(history.writes) % 5 == 2:
                return
        answer = request[:5] if request[0] == 16 else bytes([request[0] | 0x80, 1])
        connection.sendall(struct.pack(">HHHB", transaction, 0, len(answer) + 1, unit) + answer)


def meters(history: History, connection: socket.socket) -> None:
    """Serves Modbus TCP with a new number in each response. AION polls a unit again only after RabbitMQ has confirmed its last reading."""
    last: dict[int, int] = {}
    while len(request := connection.recv(12, socket.MSG_WAITALL)) == 12:
        if (unit := request[6]) in last:
            history.metered.append((last[unit], time.time()))
        last[unit] = next(METER_NUMBERS)
        connection.sendall(request[:4] + struct.pack(">HBBBI", 7, unit, 3, 4, last[unit]))


def mail(history: History, connection: socket.socket) -> None:
    """Serves SMTP without extensions (RFC 5321)."""
    connection.sendall(b"220 example.com\r\n")
    message = None
    with connection.makefile("rb") as lines:
        for line in lines:
            if message is None:
                verb = line[:4].upper()
                message = b"" if verb == b"DATA" else None
                connection.sendall({b"DATA": b"354 Go on\r\n", b"QUIT": b"221 Bye\r\n"}.get(verb, b"250 OK\r\n"))
            elif line == b".\r\n":
                history.subjects.append(email.message_from_bytes(message)["Subject"])
                message = None
                connection.sendall(b"250 OK\r\n")
            else:
                message += line


def lookup(history: History, slow: threading.Event, connection: socket.socket) -> None:
    """Serves HTTP, and echoes the body of each request."""
    with connection.makefile("rb") as requests:
        while requests.readline():
            body = requests.read(int(http.client.parse_headers(requests).get("Content-Length", 0)))
            if not body:
                return
            history.lookups.append(json.loads(body)["tally"])
            if slow.is_set():
                time.sleep(1)
            connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%b" % (len(body), body))


def slow_server(history: History, is_overloaded: threading.Event, connection: socket.socket) -> None:
    """Serves HTTP. While overloaded, it handles one request per second."""
    with connection.makefile("rb") as requests:
        while requests.readline():
            body = json.loads(requests.read(int(http.client.parse_headers(requests)["Content-Length"])))
            history.loads.append((body["n"], body["loads"]))
            if is_overloaded.is_set():
                time.sleep(1)
            connection.sendall(b"HTTP/1.1 204 No Content\r\n\r\n")


def link(port: int, connection: socket.socket, host: str = "127.0.0.1") -> None:
    with socket.create_connection((host, port)) as far:
        while True:
            for side in select.select([connection, far], [], [])[0]:
                if not (data := side.recv(65536)):
                    return
                (far if side is connection else connection).sendall(data)
