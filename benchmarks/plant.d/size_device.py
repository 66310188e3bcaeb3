"""The AION of one case of benchmarks/size, with the programs around it: senders, receivers, screens and an emergency stop."""

import contextlib
import functools
import json
import math
import os
import resource
import signal
import subprocess
import threading
import time
import urllib.request
import uuid
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pika
import pika.exceptions
import websockets.exceptions
import websockets.sync.client
from aion_run import PROJECT, AionRun
from disk_cost import process_usage
from row import connect

FIRST_PORT = int(os.environ.get("AION_BENCH_PORTS", "12000"))
CLONE = Path(os.environ.get("AION_BENCH_CLONE", PROJECT))
PATIENCE_SECONDS = 120
# The benchmark sends in the name of `source` and `button`, and reads the queues of `bell` and `sink`.
SERVICES_YML = """\
microservices:
  button: {command: [sleep, infinity], nextService: {default: [{name: stop}]}}
  stop: {readyMade: {alarm: {when: pressed > 0}}, nextService: {raised: [{name: bell}], cleared: []}}
  bell: {command: [sleep, infinity], always: yes}
  sink: {command: [sleep, infinity], always: yes}
"""

Metadata = dict[str, Any]
Rows = list[tuple[object, ...]]


def seconds_until(what: str, condition: Callable[[], object], every: float = 0.2) -> float:
    """Waits for a condition, and returns the seconds that took. A failed HTTP call counts as false. Raises TimeoutError."""
    start = time.monotonic()
    while time.monotonic() - start < PATIENCE_SECONDS:
        with contextlib.suppress(OSError):
            if condition():
                return time.monotonic() - start
        time.sleep(every)
    raise TimeoutError(f"waited {PATIENCE_SECONDS} s for {what}")


class Sender:
    """Publishes with confirms, as the given microservice would. Use it from one thread."""

    def __init__(self, work: Path, service: str) -> None:
        self._work, self._service = work, service
        self._channel: Any = None

    def send(self, metadata: Metadata, key: str = "default") -> str:
        """Sends a kanban, and returns its id. Retries while RabbitMQ is unreachable or refuses the kanban."""
        millis = time.time_ns() // 1_000_000
        kanban_id = str(uuid.UUID(int=millis << 80 | 7 << 76 | 2 << 62 | uuid.uuid4().int >> 66))  # version 7 holds the event time
        properties = pika.BasicProperties(content_type="application/json", message_id=kanban_id, correlation_id=kanban_id, app_id=self._service)
        properties.delivery_mode, properties.headers = 2, {"aion-number": 1, "aion-sent": 1000 * millis}
        body = json.dumps({"connectionKey": key, "processNumber": 1, "metadata": metadata})
        seconds_until(f"RabbitMQ to take a kanban of {self._service}", lambda: self._publish(key, body, properties))
        return kanban_id

    def _publish(self, key: str, body: str, properties: pika.BasicProperties) -> bool:
        try:
            if not self._channel or not self._channel.is_open:
                self._channel = connect(self._work).channel()
                self._channel.confirm_delivery()
            self._channel.basic_publish(f"after.{self._service}", f"{key}.1", body, properties, mandatory=True)
        except pika.exceptions.AMQPError:
            return False
        return True


class Device:
    """An AION in a folder of its own."""

    def __init__(self, work: Path) -> None:
        self.folder = work / "aion"
        self.source = Sender(work, "source")
        self.received: list[Metadata] = []
        self.updated_screens: set[int] = set()
        self.peak_mebibytes = 0.0
        self._work, self._state = work, self.folder / "state"
        self._run = AionRun(self.folder / "services.yml", self._state, FIRST_PORT, CLONE, log=work / "run.log")
        self._run.variables = {"JDK_JAVA_OPTIONS": "-XX:MaxRAM=2g"}
        self._closed, self._is_pressing = threading.Event(), False
        self._pressed_at: list[float] = []
        self._delays: dict[int, float] = {}
        self._reported_presses = 0
        (self._state / "home").mkdir(parents=True)
        (self._state / "home/ready-made").symlink_to(os.environ["AION_READY_MADE_HOME"])

    def write(self, services: str, tables: Mapping[str, Rows] | None = None) -> None:
        """Writes services.yml with these further microservices, and the CSV files."""
        (self.folder / "services.yml").write_text(SERVICES_YML + services)
        for name, rows in (tables or {}).items():
            (self.folder / name).write_text("".join(",".join(map(str, row)) + "\n" for row in rows))

    def check(self) -> tuple[subprocess.CompletedProcess[str], float, float]:
        """Runs `aionctl check`, and returns its result, its seconds and its processor seconds."""
        before, start = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic()
        command = [str(CLONE / "scripts/aionctl"), "check", str(self.folder / "services.yml")]
        result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, timeout=PATIENCE_SECONDS)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        return result, time.monotonic() - start, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime

    def start(self) -> None:
        """Starts AION, and returns once the emergency stop has rung."""
        self._run.start()
        self._repeat(lambda: self._consume("bell", self._record_ring))
        self._repeat(lambda: self._consume("sink", self.received.append))
        self._repeat(self._sample_memory, 3)
        button = Sender(self._work, "button")
        self._press(button)
        seconds_until("the first alarm of the emergency stop", lambda: self._delays)
        self._reported_presses, self._is_pressing = 1, True
        self._repeat(lambda: self._press(button) if self._is_pressing else None)

    def restart(self) -> float:
        """Kills all-in-one, and restarts it with its servers. Returns the seconds from the start until AION is ready."""
        self._is_pressing = False
        self.slowest_alarm()
        self._stop()
        start = time.monotonic()
        self._run.start()
        self._reported_presses, self._is_pressing = len(self._pressed_at), True
        return time.monotonic() - start

    def close(self) -> None:
        """Stops AION and the programs around it."""
        self._closed.set()
        self._stop()

    def slowest_alarm(self) -> float:
        """Returns the longest delay of the emergency stop since the last call, in seconds. A missing alarm is infinitely late."""
        presses = range(self._reported_presses, len(self._pressed_at) + self._is_pressing)
        self._reported_presses = presses.stop
        with contextlib.suppress(TimeoutError):
            seconds_until("the emergency stop", lambda: presses.stop - 1 in self._delays)
        return max((self._delays.get(press, math.inf) for press in presses), default=0)

    def processor_seconds(self) -> tuple[float, float]:
        """Returns the processor time of all-in-one and of RabbitMQ since their start."""
        usages = process_usage(self._state).values()
        return sum(one.cpu_seconds for one in usages if one.name == "all-in-one"), sum(one.cpu_seconds for one in usages if one.name == "beam.smp")

    def log(self) -> str:
        """Returns the logs of AION and its servers."""
        return "".join(file.read_text(errors="replace") for file in self._state.glob("log/*.log"))

    def call(self, path: str, method: str = "GET", yaml: bytes | None = None) -> Any:
        """Calls AION's API. Raises OSError."""
        headers = {"Authorization": f"Bearer {(self._state / 'home/token').read_text().strip()}", "Content-Type": "application/yaml"}
        request = urllib.request.Request(f"http://127.0.0.1:{FIRST_PORT + 80}/api/{path}", yaml, headers, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
            return json.loads(response.read() or "null")

    def open_screens(self, ports: list[int]) -> None:
        """Opens a tab on each port, and returns once all have had an update."""
        for tab, port in enumerate(ports):
            self._repeat(functools.partial(self._watch_screen, tab, port), 2)
        seconds_until("an update on each screen", lambda: len(self.updated_screens) == len(ports))

    def _stop(self) -> None:
        # An orderly exit would first write the JVM's class archive, which takes longer than some cases.
        with contextlib.suppress(OSError):
            os.kill(int((self._state / "run/all-in-one.pid").read_text().split()[0]), signal.SIGKILL)
        self._run.stop()

    def _repeat(self, task: Callable[[], None], pause: float = 0.5) -> None:
        def run() -> None:
            while not self._closed.is_set():
                with contextlib.suppress(OSError, pika.exceptions.AMQPError, websockets.exceptions.WebSocketException):  # AION restarts
                    task()
                self._closed.wait(pause)

        threading.Thread(target=run, daemon=True).start()

    def _press(self, button: Sender) -> None:
        self._pressed_at.append(time.monotonic())
        button.send({"pressed": len(self._pressed_at)})
        button.send({"pressed": 0})

    def _record_ring(self, alarm: Metadata) -> None:
        press = alarm["pressed"] - 1
        self._delays.setdefault(press, time.monotonic() - self._pressed_at[press])

    def _consume(self, service: str, handle: Callable[[Metadata], None]) -> None:
        with connect(self._work) as connection:
            for _, _, body in connection.channel().consume(f"before.{service}.001", auto_ack=True):
                handle(json.loads(body or "")["metadata"])

    def _sample_memory(self) -> None:
        self.peak_mebibytes = max(self.peak_mebibytes, sum(usage.mebibytes for usage in process_usage(self._state).values()))

    def _watch_screen(self, tab: int, port: int) -> None:
        headers = {"Origin": f"http://localhost:{port}"}
        with websockets.sync.client.connect(f"ws://localhost:{port}/aion/socket", additional_headers=headers, proxy=None, max_size=None) as socket:
            socket.send(json.dumps({"session": "", "position": 0, "round": 0, "show": True}))
            for message in socket:
                if '"show"' in str(message):
                    self.updated_screens.add(tab)
