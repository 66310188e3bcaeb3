"""rates.py ROUNDS SECONDS [COMMAND...]: reads each detector's frame rate from the live status of a running AION.

The command starts plain_loop.py, which then runs at the same time.
"""

import json
import os
import statistics
import subprocess
import sys
import time
import urllib.request
from itertools import pairwise
from typing import NamedTuple

# Maps the name of each detecting microservice to its label in the table.
DETECTORS = {"eyes": "`model`", "detector": "the example"}
WARM_UP_FRAMES, START_TIMEOUT_SECONDS = 100, 300


class Counters(NamedTuple):
    """The frames that a microservice has received so far, its total time in the handler, and the monotonic time of the reading."""

    frames: int
    handler_micros: int
    read_at: float


def read_counters() -> dict[str, Counters]:
    with urllib.request.urlopen(os.environ["AION_URL"] + "/api/board", timeout=60) as response:
        return {row["service"]: Counters(row["in"], row["workMicros"], time.monotonic()) for row in json.load(response)["services"]}


def warm_up() -> None:
    deadline = time.monotonic() + START_TIMEOUT_SECONDS
    while not all(read_counters().get(name, Counters(0, 0, 0)).frames >= WARM_UP_FRAMES for name in DETECTORS):
        if time.monotonic() > deadline:
            sys.exit(f"The detectors get no frames. The files {os.environ['AION_HOME']}/run/*/output.log say why.")
        time.sleep(1)


def is_alarm_raised() -> bool:
    with urllib.request.urlopen(os.environ["AION_URL"] + "/api/board/alarms", timeout=60) as response:
        return b"A person is in the zone" in response.read()


def format_median_and_range(values: list[float]) -> str:
    return f"{statistics.median(values):.1f} ({min(values):.1f} to {max(values):.1f})"


def main(rounds: int, seconds: int, loop_command: list[str]) -> None:
    warm_up()
    loop = subprocess.Popen([*loop_command, str(rounds), str(seconds)], stdout=subprocess.PIPE) if loop_command else None
    samples, was_raised = [read_counters()], False
    for _ in range(rounds):
        time.sleep(seconds)
        samples.append(read_counters())
        was_raised |= is_alarm_raised()
    print("| detector | frames a second | ms in the handler for a frame |\n|---|---|---|")
    for name, label in DETECTORS.items():
        spans = [(before[name], after[name]) for before, after in pairwise(samples)]
        rates = [(after.frames - before.frames) / (after.read_at - before.read_at) for before, after in spans]
        handler_millis = [(after.handler_micros - before.handler_micros) / 1000 / (after.frames - before.frames) for before, after in spans]
        print(f"| {label} | {format_median_and_range(rates)} | {format_median_and_range(handler_millis)} |")
    if loop:
        print(f"| a plain loop | | {format_median_and_range([float(word) for word in loop.communicate()[0].split()])} |")
    if not was_raised:
        sys.exit("No person raised the alarm.")


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]), sys.argv[3:])
