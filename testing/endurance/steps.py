"""Turns a seed into the steps of a run. Steps of one lane follow each other, and the lanes run at the same time."""

import random
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from application import CHANGES, EXTRAS, Version
from model import FLAPPING, QUIET, STEADY


class Step(NamedTuple):
    """`operation` is a method of Operations. It begins `at` seconds into the run, or when its lane is free."""

    at: int
    lane: str
    operation: str
    arguments: list[Any]


# The seconds that it is given, the operation, and its arguments.
Draws = Iterator[tuple[int, str, list[Any]]]


def steps_of(seed: int, seconds: int, parts: Sequence[str]) -> list[Step]:
    """`parts` are AION's own processes or pods."""
    dice = random.Random(seed)
    lanes = {"people": changes(dice), "device": failures(dice, parts), "plant": outages(dice), "load": bursts(dice), "care": care(dice)}
    # A further lane comes last, so that each seed keeps its other steps.
    lanes |= {"extras": extras(dice), "shapes": shapes(dice), "queues": fills(dice), "disk": full_disks(dice), "lookup": lookups(dice)}
    lanes |= {"meters": meters(dice), "combined": combined(dice), "slow": overloads(dice)}
    steps = []
    for lane, draws in lanes.items():
        # A short run has no time for a full queue or disk.
        at = dice.randint(1, 20) + {"queues": 45, "disk": 100, "slow": 100}.get(lane, 0)
        while at < seconds:
            length, operation, arguments = next(draws)
            steps.append(Step(at, lane, operation, arguments))
            at += length
            if at >= seconds and arguments == ["spare.removed", True]:
                # The model looks for its alarms in the end.
                steps.append(Step(at, lane, "rollback", []))
    return sorted(steps)


def changes(dice: random.Random) -> Draws:
    version: Version = {}
    while True:
        key, values = dice.choice(list(dice.choice(list(CHANGES.values())).items()))
        value = dice.choice([value for value in values if value != version.get(key, values[0])])
        yield dice.randint(1, 20), "change", [key, value]
        if key == "spare.removed" or dice.random() < 0.5:
            yield dice.randint(1, 20), "rollback", []
        else:
            version[key] = value
        if dice.random() < 0.3:
            yield 2, "attend", [dice.choice(["seen", "shelve", "unshelve"]), dice.choice([FLAPPING, STEADY, QUIET])]


def extras(dice: random.Random) -> Draws:
    while True:
        key = dice.choice(list(EXTRAS))
        yield dice.randint(1, 20), "extra", [key, True]
        yield dice.randint(1, 20), "extra", [key, False]


def failures(dice: random.Random, parts: Sequence[str]) -> Draws:
    while True:
        if dice.random() < 0.15:
            yield 70, dice.choice(["reboot", "reinstall"]), []
        else:
            part = dice.choice(dice.choice([parts, ("inlet", "tally", "rows", "mail", "plc")]))
            seconds = dice.choice([1, 5, 5, 15, 15, 30, 100])
            yield seconds + dice.randint(5, 25), dice.choice(["kill", "freeze", "restart"]), [part, seconds]


def outages(dice: random.Random) -> Draws:
    while True:
        seconds = dice.choice([3, 10, 30])
        yield seconds + dice.randint(10, 90), "away", [dice.choice(["mail", "plc", "link"]), seconds]


def bursts(dice: random.Random) -> Draws:
    while True:
        yield dice.randint(40, 120), "burst", [dice.choice([30, 400]), dice.choice([0, 20, 200])]


def shapes(dice: random.Random) -> Draws:
    while True:
        yield dice.randint(40, 120), "odd", []


def fills(dice: random.Random) -> Draws:
    while True:
        seconds = dice.choice([20, 100])
        yield seconds + dice.randint(120, 300), "fill", [seconds]


def overloads(dice: random.Random) -> Draws:
    while True:
        yield dice.randint(300, 600), "overload", []


def full_disks(dice: random.Random) -> Draws:
    while True:
        seconds = dice.choice([20, 110])
        yield seconds + dice.randint(120, 300), "fill_disk", [seconds]


def lookups(dice: random.Random) -> Draws:
    while True:
        yield 15, "restart_lookup", [dice.choice([2, 3])]
        yield dice.randint(120, 300), "bypass", [dice.choice([5, 30, 30])]


def meters(dice: random.Random) -> Draws:
    while True:
        yield dice.randint(15, 40), dice.choice(["kill", "restart"]), [dice.choice(["meters", "history"]), 1]
        yield dice.randint(15, 40), "rename", ["sums"]
        key = dice.choice(["sums.behind", "history.behind", "history.fast"])
        yield dice.randint(15, 40), "extra", [key, True]
        yield dice.randint(15, 40), "extra", [key, False]


def combined(dice: random.Random) -> Draws:
    while True:
        backlog_seconds = dice.choice([0, 5, 15])
        yield backlog_seconds + dice.randint(5, 30), "recast", [dice.choice(["rule", "program"]), backlog_seconds]


def care(dice: random.Random) -> Draws:
    while True:
        yield dice.randint(20, 90), dice.choice(["write_cache", "rewrite_redis", "backup"]), []
