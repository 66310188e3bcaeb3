"""Sends numbered readings through a running total and an alarm while server nodes fail. Start it with ./run."""

import contextlib
import http.server
import itertools
import json
import os
import signal
import sys
import time
import urllib.parse
from pathlib import Path

from aion_run import AionRun
from servers import AMQP, BALANCER, MANAGEMENT, MONGODB, NODES, SENTINEL, Servers, await_true, call, in_background, manage

INLET, OUTLET, AION_PORTS = 18001, 18002, 18100
LONGEST_PAUSE = 30  # seconds without an alarm
BALANCER_DELAY = 5  # seconds until the load balancer's health check notices a silent node

confirmed: set[int] = set()
totals: set[tuple[int, int]] = set()  # a reading's number, and the total that the rule gave it
alarm_times: list[float] = []


class Outlet(http.server.BaseHTTPRequestHandler):
    """Records what the pipeline delivers."""

    def do_POST(self) -> None:
        """Records one kanban."""
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/pager":
            alarm_times.append(time.monotonic())
        else:
            totals.add((body["n"], body["total"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Suppresses the request log."""


def send_readings() -> None:
    """Sends two readings a second, which raise or clear the alarm every second."""

    def send(number: int) -> None:
        with contextlib.suppress(OSError):
            call(f"http://127.0.0.1:{INLET}/", {"n": number, "heat": 90 if number // 2 % 2 else 20}, timeout=120)
            confirmed.add(number)

    for number in itertools.count():
        in_background(send, number)
        time.sleep(0.5)


def aion_on_the_nodes(folder: Path) -> AionRun:
    """Returns an AION that uses the team's user, the load balancer, Sentinel and the replica set."""
    (folder / "state/home").mkdir(parents=True)
    (folder / "state/home/ready-made").symlink_to(os.environ["AION_READY_MADE_HOME"])
    sentinels = ",".join(f"127.0.0.1:{SENTINEL + node}" for node in NODES)
    members = ",".join(f"127.0.0.1:{MONGODB + node}" for node in NODES)
    addresses = {
        "AION_RABBITMQ_URL": f"amqp://team:team@127.0.0.1:{AMQP + BALANCER}/plant",
        "AION_RABBITMQ_MANAGEMENT_URL": f"http://team:team@127.0.0.1:{MANAGEMENT + BALANCER}",
        "AION_REDIS_URL": f"redis-sentinel://{sentinels}/1#plant",
        "AION_MONGODB_URL": f"mongodb://{members}/aion?replicaSet=plant",
    }
    services = Path(__file__).with_name("services.yml")
    return AionRun(services, folder / "state", AION_PORTS, provider="environment", variables=addresses, log=folder / "aion.log")


def is_current() -> bool:
    """Returns whether alarms arrive, and all but the latest readings have passed the pipeline."""
    is_ringing = bool(alarm_times) and time.monotonic() - alarm_times[-1] < 3
    return is_ringing and len(confirmed - {number for number, _ in totals.copy()}) < 4


def logged_readings() -> set[int]:
    """Returns the numbers of the readings in the kanban log."""
    url = f"http://127.0.0.1:{AION_PORTS + 80}/api/kanban?service=inlet&limit=1000"
    pages = [call(url)]
    while pages[-1]["next"]:
        pages.append(call(f"{url}&next={urllib.parse.quote(pages[-1]['next'])}"))
    return {kanban["metadata"]["n"] for page in pages for kanban in page["kanban"]}


def fail_node(servers: Servers, node: int, number: signal.Signals) -> float:
    """Signals a node, and returns the longest time in seconds without an alarm until the pipeline has caught up."""
    role = "the primary" if servers.primary() == node else "a replica"
    start = time.monotonic()
    servers.signal(node, number)
    time.sleep(BALANCER_DELAY)
    servers.in_service.remove(node)
    # Some failures show only after a timeout, so observe for longer than the longest one.
    time.sleep(LONGEST_PAUSE)
    await_true("the pipeline catches up", is_current)
    times = [start, *(moment for moment in alarm_times if moment > start)]
    pause = max(later - earlier for earlier, later in itertools.pairwise(times))
    print(f"{number.name} of node {node}, with {role} of Redis: at most {pause:.0f} s between two alarms")
    return pause


def main(folder: Path) -> None:
    """Runs the test, and exits with a message if it fails."""
    servers = Servers(folder)
    print("RabbitMQ", manage("/overview")["rabbitmq_version"])
    aion = aion_on_the_nodes(folder)
    aion.start()
    in_background(http.server.ThreadingHTTPServer(("127.0.0.1", OUTLET), Outlet).serve_forever)
    in_background(send_readings)
    await_true("readings flow", lambda: len(alarm_times) > 10 and is_current())
    queues = manage("/queues/plant")
    # The rules' probe has the only exclusive queue. It holds no kanban, and RabbitMQ can't replicate it.
    probe = next((queue for queue in queues if queue["exclusive"] and queue["name"].startswith("amq.gen-")), None)
    classic = [queue["name"] for queue in queues if queue["type"] == "classic" and queue is not probe]

    pauses = []
    for node in NODES:
        pauses.append(fail_node(servers, node, signal.SIGSTOP))
        servers.signal(node, signal.SIGCONT)
        servers.await_complete()
        servers.in_service.add(node)
        await_true("the pipeline catches up", is_current)
    pauses.append(fail_node(servers, servers.primary(), signal.SIGKILL))

    expected = confirmed.copy()
    await_true("each confirmed reading arrives", lambda: expected <= {number for number, _ in totals.copy()}, 60)
    await_true("each confirmed reading is in the log", lambda: expected <= logged_readings(), 120)
    results = totals.copy()
    count, total = len({number for number, _ in results}), max(total for _, total in results)
    print(f"{len(expected)} readings were confirmed, {count} arrived, and the total is {total}")
    if classic:
        raise SystemExit(f"FAILED: these queues are classic: {classic}")
    if not count == total == len(results):
        raise SystemExit("FAILED: the total is not exact")
    if max(pauses) > LONGEST_PAUSE:
        raise SystemExit(f"FAILED: alarms paused for more than {LONGEST_PAUSE} s")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
