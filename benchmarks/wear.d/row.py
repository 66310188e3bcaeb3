"""Measures one row of `benchmarks/wear`. The servers must already be running."""

# A row is one scenario in that benchmark's table of disk writes, CPU and memory use. Most rows run examples/press, a pipeline that monitors
# a press, with the microservices `to-bar` and `history`. The "bare" rows use RabbitMQ without AION.

import argparse
import itertools
import json
import os
import socketserver
import threading
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import pika
from disk_cost import measure

BARE_RATE = 10
WARM_UP = 180  # skips a one-time write of RabbitMQ's tables, which is not part of steady operation
FULL_LENGTH = 120  # shorter rows are quick checks and skip the long warm-up


class MailSink(socketserver.StreamRequestHandler):
    """A minimal SMTP server that accepts the press's alarm mails, which would otherwise be retried indefinitely."""

    def handle(self) -> None:
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            if line.upper().startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                while self.rfile.readline() not in (b".\r\n", b""):
                    pass
            self.wfile.write(b"221 bye\r\n" if line.upper().startswith(b"QUIT") else b"250 ok\r\n")


def connect(disk: Path) -> pika.BlockingConnection:
    settings = dict(line.split("=", 1) for line in (disk / "state/aion.properties").read_text().splitlines() if "=" in line)
    return pika.BlockingConnection(pika.URLParameters(settings["aion.rabbitmq.url"]))


def reading(number: int) -> tuple[str, pika.BasicProperties]:
    """Returns a message that resembles a reading of the press, with a UUIDv7 as its id."""
    micros = time.time_ns() // 1000
    name = str(uuid.UUID(f"{micros // 1000:012x}7{uuid.uuid4().hex[13:]}"))
    properties = pika.BasicProperties("application/json", headers={"aion-sent": micros}, delivery_mode=2, message_id=name, correlation_id=name)
    return json.dumps({"connectionKey": "default", "metadata": {"raw": number % 20_000, "strokes": number}}), properties


def send_bare(disk: Path, kinds: list[str], sent: list[float]) -> None:
    """Publishes with confirms to one queue of each kind, indefinitely, and appends the send times to `sent`."""
    connection = connect(disk)
    channel = connection.channel()
    channel.confirm_delivery()
    for kind in kinds:
        channel.queue_declare(kind, durable=True, arguments={"x-queue-type": kind})
        channel.queue_bind(kind, "amq.fanout")
    # Consume the quorum queue, and acknowledge every 5 s.
    if "quorum" in kinds:
        channel.basic_consume(
            "quorum", lambda _, got, *__: None if got.delivery_tag % (5 * BARE_RATE) else channel.basic_ack(got.delivery_tag, multiple=True)
        )
    began = time.monotonic()
    for number in itertools.count(1):
        channel.basic_publish("amq.fanout", "", *reading(number))
        sent.append(time.time())
        connection.sleep(max(0, began + number / BARE_RATE - time.monotonic()))


def ask(path: str) -> dict[str, Any]:
    with urllib.request.urlopen(os.environ["AION_URL"] + path, timeout=60) as answer:
        return json.load(answer)


def until(condition: Callable[[], object], what: str) -> None:
    for _ in range(300):
        with suppress(urllib.error.HTTPError):
            if condition():
                return
        time.sleep(1)
    raise SystemExit(f"waited 5 minutes for {what}")


def fill_log(disk: Path, count: int) -> None:
    """Fills the kanban log, and waits until AION has started removing the oldest kanban."""
    oldest = ask("/api/kanban?limit=1")["oldest"]
    with connect(disk) as connection:
        channel = connection.channel()
        for number in range(count):
            channel.basic_publish("", "kanban.log", *reading(number))
    until(lambda: ask("/api/kanban?limit=1")["oldest"] != oldest and not ask("/api/kanban/lag")["behind"], "a full log")


def logged_readings(service: str, seconds: int) -> int:
    """Returns how many kanban the microservice sent in a period of `seconds` that ended 5 s ago.

    The count reveals a run that wrote less only because it handled fewer kanban.
    """
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - seconds - 5))
    to = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 5))
    path = f"/api/kanban?service={service}&receipts=false&limit=1000&from={since}&to={to}"
    pages = [ask(path)]
    while not pages[-1]["complete"]:
        pages.append(ask(f"{path}&next={pages[-1]['next']}"))
    return sum(len(page["kanban"]) for page in pages)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--disk", type=Path, required=True)
    for option in ("--seconds", "--smtp", "--full"):
        parser.add_argument(option, type=int, required=True)
    parser.add_argument("row")
    parser.add_argument("label")
    given = parser.parse_args()
    bare = given.row.startswith("bare-")
    sent: list[float] = []
    if bare:
        kinds = ["stream", "quorum"] if given.row == "bare-queue" else ["stream"]
        threading.Thread(target=send_bare, args=(given.disk, kinds, sent), daemon=True).start()
        until(lambda: sent, "the first message")
    elif given.row == "pictures":
        until(lambda: ask("/api/kanban?service=drop&limit=1")["kanban"], "the first frame")
    elif given.row != "idle":
        socketserver.ThreadingTCPServer.allow_reuse_address = socketserver.ThreadingTCPServer.daemon_threads = True
        threading.Thread(target=socketserver.ThreadingTCPServer(("127.0.0.1", given.smtp), MailSink).serve_forever, daemon=True).start()
        until(lambda: ask("/api/kanban?service=history&limit=1")["kanban"], "the first row in the press's table")
    if given.row == "full-log":
        fill_log(given.disk, given.full)
    time.sleep(WARM_UP if given.seconds >= FULL_LENGTH else given.seconds / 4)
    cells = measure(given.disk, given.seconds)
    counted = "camera" if given.row == "pictures" else "to-bar"
    readings = sum(at > time.time() - given.seconds for at in sent) if bare else logged_readings(counted, given.seconds)
    print(f"| {given.label} | {readings / given.seconds:.1f} | {cells} |")


if __name__ == "__main__":
    main()
