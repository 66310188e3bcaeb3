"""Generates the steps of a run from a seed. The steps of one lane run in sequence, and the lanes run concurrently."""

import random
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from application import CHANGES, EXTRAS, Version
from model import FLAPPING, QUIET, STEADY


class Step(NamedTuple):
    """A call of the method `operation` of Operations. It starts `at` seconds into the run, or later if its lane is still busy."""

    at: int
    lane: str
    operation: str
    arguments: list[Any]


# Each draw has the seconds allotted to the operation, the operation, and its arguments.
Draws = Iterator[tuple[int, str, list[Any]]]


def steps_of(seed: int, seconds: int, parts: Sequence[str]) -> list[Step]:
    """Returns the steps for a seed. `parts` are AION's own processes or pods."""
    rng = random.Random(seed)
    lanes = {"people": changes(rng), "device": failures(rng, parts), "plant": outages(rng), "load": bursts(rng), "care": care(rng)}
    # Add new lanes at the end, so that each seed keeps its existing steps.
    lanes |= {"extras": extras(rng), "shapes": shapes(rng), "queues": fills(rng), "disk": full_disks(rng), "lookup": lookups(rng)}
    lanes |= {"meters": meters(rng), "combined": combined(rng), "slow": overloads(rng)}
    steps = []
    for lane, draws in lanes.items():
        # A short run has no time for a full queue or disk.
        at = rng.randint(1, 20) + {"queues": 45, "disk": 100, "slow": 100}.get(lane, 0)
        while at < seconds:
            length, operation, arguments = next(draws)
            steps.append(Step(at, lane, operation, arguments))
            at += length
            if at >= seconds and arguments == ["spare.removed", True]:
                # Restores `spare`, because the model checks its alarms at the end.
                steps.append(Step(at, lane, "rollback", []))
    return sorted(steps)


def changes(rng: random.Random) -> Draws:
    version: Version = {}
    while True:
        key, values = rng.choice(list(rng.choice(list(CHANGES.values())).items()))
        value = rng.choice([value for value in values if value != version.get(key, values[0])])
        yield rng.randint(1, 20), "change", [key, value]
        if key == "spare.removed" or rng.random() < 0.5:
            yield rng.randint(1, 20), "rollback", []
        else:
            version[key] = value
        if rng.random() < 0.3:
            yield 2, "attend", [rng.choice(["seen", "shelve", "unshelve"]), rng.choice([FLAPPING, STEADY, QUIET])]


def extras(rng: random.Random) -> Draws:
    while True:
        key = rng.choice(list(EXTRAS))
        yield rng.randint(1, 20), "extra", [key, True]
        yield rng.randint(1, 20), "extra", [key, False]


def failures(rng: random.Random, parts: Sequence[str]) -> Draws:
    while True:
        if rng.random() < 0.15:
            yield 70, rng.choice(["reboot", "reinstall"]), []
        else:
            part = rng.choice(rng.choice([parts, ("inlet", "tally", "rows", "mail", "plc")]))
            seconds = rng.choice([1, 5, 5, 15, 15, 30, 100])
            yield seconds + rng.randint(5, 25), rng.choice(["kill", "freeze", "restart"]), [part, seconds]


def outages(rng: random.Random) -> Draws:
    while True:
        seconds = rng.choice([3, 10, 30])
        yield seconds + rng.randint(10, 90), "away", [rng.choice(["mail", "plc", "link"]), seconds]


def bursts(rng: random.Random) -> Draws:
    while True:
        yield rng.randint(40, 120), "burst", [rng.choice([30, 400]), rng.choice([0, 20, 200])]


def shapes(rng: random.Random) -> Draws:
    while True:
        yield rng.randint(40, 120), "odd", []


def fills(rng: random.Random) -> Draws:
    while True:
        seconds = rng.choice([20, 100])
        yield seconds + rng.randint(120, 300), "fill", [seconds]


def overloads(rng: random.Random) -> Draws:
    while True:
        yield rng.randint(300, 600), "overload", []


def full_disks(rng: random.Random) -> Draws:
    while True:
        seconds = rng.choice([20, 110])
        yield seconds + rng.randint(120, 300), "fill_disk", [seconds]


def lookups(rng: random.Random) -> Draws:
    while True:
        yield 15, "restart_lookup", [rng.choice([2, 3])]
        yield rng.randint(120, 300), "bypass", [rng.choice([5, 30, 30])]


def meters(rng: random.Random) -> Draws:
    while True:
        yield rng.randint(15, 40), rng.choice(["kill", "restart"]), [rng.choice(["meters", "history"]), 1]
        yield rng.randint(15, 40), "rename", ["sums"]
        key = rng.choice(["sums.behind", "history.behind", "history.fast"])
        yield rng.randint(15, 40), "extra", [key, True]
        yield rng.randint(15, 40), "extra", [key, False]


def combined(rng: random.Random) -> Draws:
    while True:
        backlog_seconds = rng.choice([0, 5, 15])
        yield backlog_seconds + rng.randint(5, 30), "recast", [rng.choice(["rule", "program"]), backlog_seconds]


def care(rng: random.Random) -> Draws:
    while True:
        yield rng.randint(20, 90), rng.choice(["write_cache", "rewrite_redis", "backup"]), []
