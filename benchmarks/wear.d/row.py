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

BARE_MESSAGES_PER_SECOND = 10
WARM_UP_SECONDS = 180  # skips a one-time write of RabbitMQ's tables, which is not part of steady operation
FULL_RUN_SECONDS = 120  # shorter rows are quick checks and skip the long warm-up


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


def make_reading(number: int) -> tuple[str, pika.BasicProperties]:
    """Returns a message that resembles a reading of the press, with a UUIDv7 as its id."""
    micros = time.time_ns() // 1000
    message_id = str(uuid.UUID(f"{micros // 1000:012x}7{uuid.uuid4().hex[13:]}"))
    properties = pika.BasicProperties(
        "application/json", headers={"aion-sent": micros}, delivery_mode=2, message_id=message_id, correlation_id=message_id
    )
    return json.dumps({"connectionKey": "default", "metadata": {"raw": number % 20_000, "strokes": number}}), properties


def send_bare(disk: Path, queue_types: list[str], send_times: list[float]) -> None:
    """Publishes with confirms to one queue of each of the `queue_types`, indefinitely, and appends the send times to `send_times`."""
    connection = connect(disk)
    channel = connection.channel()
    channel.confirm_delivery()
    for queue_type in queue_types:
        channel.queue_declare(queue_type, durable=True, arguments={"x-queue-type": queue_type})
        channel.queue_bind(queue_type, "amq.fanout")
    # Consume the quorum queue, and acknowledge every 5 s.
    if "quorum" in queue_types:
        channel.basic_consume(
            "quorum",
            lambda _, delivery, *__: (
                None if delivery.delivery_tag % (5 * BARE_MESSAGES_PER_SECOND) else channel.basic_ack(delivery.delivery_tag, multiple=True)
            ),
        )
    start = time.monotonic()
    for number in itertools.count(1):
        channel.basic_publish("amq.fanout", "", *make_reading(number))
        send_times.append(time.time())
        connection.sleep(max(0, start + number / BARE_MESSAGES_PER_SECOND - time.monotonic()))


def get_json(path: str) -> dict[str, Any]:
    with urllib.request.urlopen(os.environ["AION_URL"] + path, timeout=60) as response:
        return json.load(response)


def wait_until(condition: Callable[[], object], description: str) -> None:
    for _ in range(300):
        with suppress(urllib.error.HTTPError):
            if condition():
                return
        time.sleep(1)
    raise SystemExit(f"waited 5 minutes for {description}")


def fill_log(disk: Path, count: int) -> None:
    """Fills the kanban log, and waits until AION has started removing the oldest kanban."""
    oldest = get_json("/api/kanban?limit=1")["oldest"]
    with connect(disk) as connection:
        channel = connection.channel()
        for number in range(count):
            channel.basic_publish("", "kanban.log", *make_reading(number))
    wait_until(lambda: get_json("/api/kanban?limit=1")["oldest"] != oldest and not get_json("/api/kanban/lag")["behind"], "a full log")


def count_logged_kanban(service: str, seconds: int) -> int:
    """Returns how many kanban the microservice sent in a period of `seconds` that ended 5 s ago.

    The count reveals a run that wrote less only because it handled fewer kanban.
    """
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - seconds - 5))
    to = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 5))
    path = f"/api/kanban?service={service}&receipts=false&limit=1000&from={since}&to={to}"
    pages = [get_json(path)]
    while not pages[-1]["complete"]:
        pages.append(get_json(f"{path}&next={pages[-1]['next']}"))
    return sum(len(page["kanban"]) for page in pages)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--disk", type=Path, required=True)
    for option in ("--seconds", "--smtp", "--full"):
        parser.add_argument(option, type=int, required=True)
    parser.add_argument("row")
    parser.add_argument("label")
    args = parser.parse_args()
    is_bare = args.row.startswith("bare-")
    send_times: list[float] = []
    if is_bare:
        queue_types = ["stream", "quorum"] if args.row == "bare-queue" else ["stream"]
        threading.Thread(target=send_bare, args=(args.disk, queue_types, send_times), daemon=True).start()
        wait_until(lambda: send_times, "the first message")
    elif args.row == "pictures":
        wait_until(lambda: get_json("/api/kanban?service=drop&limit=1")["kanban"], "the first frame")
    elif args.row != "idle":
        socketserver.ThreadingTCPServer.allow_reuse_address = socketserver.ThreadingTCPServer.daemon_threads = True
        threading.Thread(target=socketserver.ThreadingTCPServer(("127.0.0.1", args.smtp), MailSink).serve_forever, daemon=True).start()
        wait_until(lambda: get_json("/api/kanban?service=history&limit=1")["kanban"], "the first row in the press's table")
    if args.row == "full-log":
        fill_log(args.disk, args.full)
    time.sleep(WARM_UP_SECONDS if args.seconds >= FULL_RUN_SECONDS else args.seconds / 4)
    cells = measure(args.disk, args.seconds)
    counted_service = "camera" if args.row == "pictures" else "to-bar"
    readings = sum(sent_at > time.time() - args.seconds for sent_at in send_times) if is_bare else count_logged_kanban(counted_service, args.seconds)
    print(f"| {args.label} | {readings / args.seconds:.1f} | {cells} |")


if __name__ == "__main__":
    main()
