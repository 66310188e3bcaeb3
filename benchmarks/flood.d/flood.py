"""Measures the time from a reading to its alarm, while a sender floods the queue `cloud`, which nobody reads.

benchmarks/flood starts AION and then runs this script, which prints the results as a table.
"""

import itertools
import json
import os
import statistics
import time
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import pika

PROPERTIES = dict(line.split("=", 1) for line in Path(os.environ["AION_PROPERTIES"]).read_text().splitlines() if "=" in line)
RABBITMQ = pika.URLParameters(PROPERTIES["aion.rabbitmq.url"])
PERSISTENT = pika.BasicProperties(content_type="application/json", delivery_mode=2)


def flood(count: int, size: int) -> int:
    """Publishes `count` messages of `size` bytes without confirms, and returns how many the queue accepted."""
    with pika.BlockingConnection(RABBITMQ) as connection:
        channel = connection.channel()
        before = channel.queue_declare("cloud", passive=True).method.message_count or 0
        for _ in range(count):
            channel.basic_publish("", "cloud", b"x" * size, PERSISTENT)
        connection.sleep(2)
        return (channel.queue_declare("cloud", passive=True).method.message_count or 0) - before


def main() -> None:
    """Alternately raises and clears an alarm during each flood, with a pause of 0.2 s before each change."""
    time.sleep(30)  # AION creates the queues, and its start-up work ends
    channel = pika.BlockingConnection(RABBITMQ).channel()
    events = channel.consume("before.bell.001", auto_ack=True, inactivity_timeout=60)
    pressures = itertools.cycle([200, 0])

    def measure_alarm_millis() -> float:
        time.sleep(0.2)
        start = time.monotonic()
        channel.basic_publish("after.sensor", "default.1", json.dumps({"bar": next(pressures)}), PERSISTENT)
        if next(events)[0] is None:
            raise SystemExit("No alarm arrived within a minute.")
        return (time.monotonic() - start) * 1000

    for _ in range(50):  # warm-up
        measure_alarm_millis()
    print("| sent | the queue took | alarm events | median, ms | slowest, ms |\n|---|---|---|---|---|")
    with ProcessPoolExecutor(1) as sender:
        for count, size in (0, 0), (10_000, 100_000), (2_000_000, 200):
            accepted, latencies = sender.submit(flood, count, size), [measure_alarm_millis()]
            while not accepted.done():
                latencies.append(measure_alarm_millis())
            print(
                f"| {count:,} of {size:,} bytes | {accepted.result():,} | {len(latencies)} | {statistics.median(latencies):.0f} | {max(latencies):.0f} |"
            )


if __name__ == "__main__":
    main()
