"""rates.py ROUNDS SECONDS: reads each detector's frame rate from the live status of a running AION."""

import json
import os
import statistics
import sys
import time
import urllib.request
from itertools import pairwise
from typing import NamedTuple

DETECTORS = {"eyes": "`model`", "detector": "the example"}
WARM_FRAMES, READY_SECONDS = 100, 300


class Handled(NamedTuple):
    """The frames that a microservice has received so far, its total time in the handler, and the monotonic time of the reading."""

    frames: int
    micros: int
    at: float


def board() -> dict[str, Handled]:
    with urllib.request.urlopen(os.environ["AION_URL"] + "/api/board", timeout=60) as answer:
        return {row["service"]: Handled(row["in"], row["workMicros"], time.monotonic()) for row in json.load(answer)["services"]}


def warm_up() -> None:
    end = time.monotonic() + READY_SECONDS
    while not all(board().get(name, Handled(0, 0, 0)).frames >= WARM_FRAMES for name in DETECTORS):
        if time.monotonic() > end:
            sys.exit(f"The detectors get no frames. The files {os.environ['AION_HOME']}/run/*/output.log say why.")
        time.sleep(1)


def has_raised() -> bool:
    with urllib.request.urlopen(os.environ["AION_URL"] + "/api/board/alarms", timeout=60) as answer:
        return b"A person is in the zone" in answer.read()


def spread(values: list[float]) -> str:
    return f"{statistics.median(values):.1f} ({min(values):.1f} to {max(values):.1f})"


def main(rounds: int, seconds: int) -> None:
    warm_up()
    boards, raised = [board()], False
    for _ in range(rounds):
        time.sleep(seconds)
        boards.append(board())
        raised |= has_raised()
    print("| detector | frames a second | ms in the handler for a frame |\n|---|---|---|")
    for name, label in DETECTORS.items():
        spans = [(before[name], after[name]) for before, after in pairwise(boards)]
        rates = [(after.frames - before.frames) / (after.at - before.at) for before, after in spans]
        times = [(after.micros - before.micros) / 1000 / (after.frames - before.frames) for before, after in spans]
        print(f"| {label} | {spread(rates)} | {spread(times)} |")
    if not raised:
        sys.exit("No person raised the alarm.")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
