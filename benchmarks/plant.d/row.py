"""row.py WORK FIRST_PORT PLCS NODE_RED SECONDS: starts AION and Node-RED, simulates their PLCs, and prints a table row for each.

Both systems poll their PLCs, store the tags (named register values) in PostgreSQL, and raise an alarm when a value exceeds its limit.
With several PLCs, there is also a "silent" one, which accepts connections but never answers.
"""

import asyncio
import contextlib
import functools
import json
import math
import random
import resource
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from collections import deque
from multiprocessing.pool import ThreadPool
from pathlib import Path
from typing import cast

import pg8000.native
import pika
import pika.exceptions
from aion_run import AionRun
from disk_cost import measure
from files import ALARM_OFFSET, DATABASE_OFFSET, FIRST_PLC_OFFSET, SILENT_PLC_OFFSET, TAGS

MAX_NODE_RED_PLCS = 100  # two cores can't run both systems with 500 PLCs
ALARMING_PLCS, ALARM_EVERY, ALARM_SECONDS = 50, 5, 20  # for 20 s, 50 PLCs exceed a limit at every fifth reading: 200 alarms
RESPONSE_SECONDS = (0.002, 0.050)  # a PLC responds at the end of its scan
TIMEOUT_SECONDS = 300
WARM_UP_SECONDS = 300  # long enough for the JIT compilers to settle, and for data-sweeper to finish checking the queues
# The queue to which AION sends its alarms.
ALARM_QUEUE = "before.staff.001"


class Plant:
    """The simulated PLCs for one system under test, and the alarm latencies measured for it."""

    def __init__(self, name: str, plc_count: int, alarm_every: int = ALARM_EVERY) -> None:
        self.name = name
        self.alarm_every = alarm_every
        self.table = name.lower().replace("-", "_")
        self.reading_counts = [0] * plc_count
        self.provokes_alarms = False
        # For each PLC, the times of the excessive values whose alarms have not arrived yet.
        self.pending_alarm_times: list[deque[float]] = [deque() for _ in range(plc_count)]
        self.latencies: list[float] = []

    def next_registers(self, plc: int) -> list[int]:
        """Returns a PLC's next register values. The first counts the readings, and nine others change with each reading."""
        count = self.reading_counts[plc] = self.reading_counts[plc] + 1
        values = [count, *range(301, 400)]
        values[10::10] = [400 + (count * 7 + plc * 13 + register) % 200 for register in range(9)]
        if self.provokes_alarms and plc < ALARMING_PLCS and (count + plc) % self.alarm_every == 0:
            values[10] = 999
            self.pending_alarm_times[plc].append(time.monotonic())
        return values

    def record_alarm(self, plc: int) -> None:
        """Records the latency of an alarm that has just arrived."""
        self.latencies.append(time.monotonic() - self.pending_alarm_times[plc].popleft())

    def latency_percentile(self, fraction: float) -> float:
        """Returns a percentile of the alarm latency in milliseconds. A missing alarm counts as infinitely late."""
        latencies = sorted(self.latencies) + [math.inf] * sum(map(len, self.pending_alarm_times))
        return 1000 * latencies[math.ceil(fraction * len(latencies)) - 1]


class Plc(asyncio.Protocol):
    """A Modbus TCP server that answers each request for registers after a random delay."""

    def __init__(self, plant: Plant, number: int) -> None:
        self._plant, self._number = plant, number

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        asyncio.get_running_loop().call_later(random.uniform(*RESPONSE_SECONDS), self._respond, data)

    def _respond(self, request: bytes) -> None:
        if not self._transport.is_closing():
            # A request holds the transaction and protocol ids, a length (skipped), the unit and function, and the range of registers.
            transaction, unit_and_function, first, count = struct.unpack_from(">4s2x2sHH", request)
            values = (value & 0xFFFF for value in self._plant.next_registers(self._number)[first : first + count])
            self._transport.write(struct.pack(f">4sH2sB{count}H", transaction, 2 * count + 3, unit_and_function, 2 * count, *values))


async def serve(plants: list[Plant], first_port: int) -> None:
    listen = asyncio.get_running_loop().create_server
    await listen(asyncio.Protocol, "127.0.0.1", first_port + SILENT_PLC_OFFSET)
    for index, plant in enumerate(plants):
        for plc in range(len(plant.reading_counts)):
            await listen(functools.partial(Plc, plant, plc), "127.0.0.1", first_port + FIRST_PLC_OFFSET + index * len(plant.reading_counts) + plc)
    await asyncio.Event().wait()


def connect(work: Path) -> pika.BlockingConnection:
    settings = dict(line.split("=", 1) for line in (work / "aion/state/aion.properties").read_text().splitlines() if "=" in line)
    return pika.BlockingConnection(pika.URLParameters(settings["aion.rabbitmq.url"]))


def consume_aion_alarms(plant: Plant, work: Path) -> None:
    """Consumes AION's alarms until RabbitMQ stops. The queue must already exist, which may not be so right after AION starts."""
    with contextlib.suppress(pika.exceptions.AMQPConnectionError):
        for _, _, body in connect(work).channel().consume(ALARM_QUEUE, auto_ack=True):
            if (name := json.loads(body or "")["metadata"]["machine"]["name"]).isdecimal():  # not the silent PLC
                plant.record_alarm(int(name))


def receive_node_red_alarms(plant: Plant, port: int) -> None:
    with socket.socket(type=socket.SOCK_DGRAM) as listener:
        listener.bind(("127.0.0.1", port))
        while True:
            plant.record_alarm(int(listener.recv(100)))


def count_stored_readings(database: pg8000.native.Connection, plant: Plant, until: list[int]) -> int:
    """Returns how many readings are in the table, among the first `until[plc]` of each PLC. The first tag numbers the readings."""
    with contextlib.suppress(pg8000.native.DatabaseError):  # AION creates its table with the first row
        query = f"SELECT count(DISTINCT (plc, value)) FROM {plant.table} WHERE tag = :tag AND value <= (CAST(:until AS int[]))[plc::int + 1]"
        return int(database.run(query, tag=TAGS[0], until=until)[0][0])
    return 0


def run(plants: list[Plant], work: Path, database: pg8000.native.Connection, seconds: int) -> None:
    """Waits for each PLC's first row, warms up, measures the resource use, provokes alarms, and prints the results."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not all(
        min(plant.reading_counts) and count_stored_readings(database, plant, [1] * len(plant.reading_counts)) == len(plant.reading_counts)
        for plant in plants
    ):
        if time.monotonic() > deadline:
            raise SystemExit(f"not each PLC has a row after {TIMEOUT_SECONDS} s; Node-RED has said: {(work / 'node-red.log').read_text()[-2000:]}")
        time.sleep(1)
    time.sleep(min(2 * seconds, WARM_UP_SECONDS))
    threading.Thread(target=consume_aion_alarms, args=(plants[0], work), daemon=True).start()
    before, start = [list(plant.reading_counts) for plant in plants], time.monotonic()
    with ThreadPool(len(plants)) as pool:  # unlike an executor, a ThreadPool does not delay the exit on SIGTERM
        costs = pool.map(lambda plant: measure(work / plant.name.lower(), seconds), plants)
    after, elapsed = [list(plant.reading_counts) for plant in plants], time.monotonic() - start
    for alarming, duration in ((True, ALARM_SECONDS), (False, 5)):
        for plant in plants:
            plant.provokes_alarms = alarming
        time.sleep(duration)
    for plant, first, last, cost in zip(plants, before, after, costs, strict=True):
        counts = f"{(sum(last) - sum(first)) / elapsed:.1f} | {sum(last) - count_stored_readings(database, plant, last)}"
        print(
            f"| {len(last)} | {plant.name} | {counts} | {plant.latency_percentile(0.5):.0f} | {plant.latency_percentile(0.99):.0f} | {cost} |",
            flush=True,
        )


def main(work: Path, first_port: int, plc_count: int, node_red: Path, seconds: int) -> None:
    plants = [Plant("AION", plc_count), Plant("Node-RED", plc_count)][: 2 if plc_count <= MAX_NODE_RED_PLCS else 1]
    database = pg8000.native.Connection("postgres", host="127.0.0.1", port=first_port + DATABASE_OFFSET)
    database.run("CREATE TABLE node_red (time TIMESTAMPTZ, plc TEXT, tag TEXT, value DOUBLE PRECISION)")
    threading.Thread(target=asyncio.run, args=(serve(plants, first_port),), daemon=True).start()
    with contextlib.ExitStack() as stack:
        log = stack.enter_context(open(work / "node-red.log", "w"))
        for plant in plants[1:]:
            threading.Thread(target=receive_node_red_alarms, args=(plant, first_port + ALARM_OFFSET), daemon=True).start()
            command = ["node", str(node_red / "node_modules/node-red/red.js"), "--userDir", str(work / "node-red")]
            stack.callback(stack.enter_context(subprocess.Popen(command, cwd=work / "node-red", stdout=log, stderr=log)).kill)
        run(plants, work, database, seconds)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # exit cleanly, so that AION and Node-RED are stopped too
    resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))  # each PLC needs two file descriptors
    with AionRun(Path(sys.argv[1], "aion/services.yml"), Path(sys.argv[1], "aion/state"), int(sys.argv[2])):
        main(Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]), Path(sys.argv[4]), int(sys.argv[5]))
