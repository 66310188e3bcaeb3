"""Builds the cases that follow a reading to its effect: a machine write, a route, a total or a count."""

import itertools
import json
from collections.abc import Iterator, Mapping, Sequence

from cases import Files, Step, pipeline, plc, program

Service = tuple[str, Mapping[str, str]]
"""The content of a `readyMade`, or nothing for a user's program, and the receiver of each connection key."""

PROGRAM: Service = ("", {})
SECOND: Step = {"wait": "1s"}


def folder(services: Mapping[str, Service], steps: Sequence[Step], settings: str = "") -> Files:
    """Returns a case with these services. `settings` has further lines for the top of services.yml."""
    lines = []
    for name, (ready_made, receivers) in services.items():
        kind = f"readyMade: {{{ready_made}}}" if ready_made else "always: yes"
        lines.append(f"  {name}: {{{kind}, nextService: {json.dumps({key: [{'name': to}] for key, to in receivers.items()})}}}\n")
    return {"services.yml": f"{settings}microservices:\n{''.join(lines)}", "services.test.yml": json.dumps({"case": {"given": steps}})}


def broken_sensors() -> Iterator[tuple[str, Files]]:
    """Breaks the sensor `heat` once in a cold oven and once in a hot one. One rule judges it, and the same rule or the next one decides."""
    breaks: dict[str, tuple[dict[str, int | None], dict[str, str]]] = {
        "unreadable": ({"heat": None}, {"heat": "NaN"}),
        "doubtful": ({"heat": 150}, {"heat": "uncertain"}),
        "null": ({"heat": None}, {}),
        "missing": ({}, {}),
    }
    hot, ok = "hot: heat > 200", "ok: heat < 200"
    # Each has the judged field, the decided fields, and further settings of the rule that decides.
    controls = {
        "heater": (hot, "heater: $not(hot)", ""),
        "heater-by-choice": (hot, 'power: "hot ? 0 : 100"', ""),
        "heater-and-lamp": (hot, "heater: $not(hot), lamp: bar > 5", ""),
        "heater-with-a-test": (hot, "heater: hot != null and $not(hot)", ""),
        "heater-with-a-default": (ok, 'heater: "ok ?: false"', ""),
        "interlock": (ok, "run: start and ok", ""),
        "latch": (ok, "tripped: tripped or $not(ok) or bar > 5, run: $not(tripped)", "keep: {tripped: false}, "),
        "gauge": (hot, "checked: true", "key: \"hot ? 'reject' : 'good'\", "),
        "mean": ("kg: heat / 10", "parts: parts + 1, sum: sum + kg, mean: sum / parts", "keep: {parts: 0, sum: 0}, "),
    }
    machine = "modbus: {host: plc, read: {heat: 40001 REAL, bar: 40003, start: coil 9}"
    machine += ", write: {heater: coil 0, run: coil 1, lamp: coil 2, power: 40010}}"
    plants: dict[str, dict[str, Service]] = {}
    for name, (judged, decided, settings) in controls.items():
        receivers = {"good": "store", "reject": "store"} if "key" in settings else {"default": "store" if name == "mean" else "plc"}
        plants[f"{name}/one-rule"] = {"decide": (f"compute: {{{settings}set: {{{judged}, {decided}}}}}", receivers)}
        plants[f"{name}/two-rules"] = {
            "judge": (f"compute: {{set: {{{judged}}}}}", {"default": "decide"}),
            "decide": (f"compute: {{{settings}set: {{{decided}}}}}", receivers),
        }
    for name, rule in {"filter": "compute: {where: $not(hot)}", "alarm": "alarm: {when: hot}", "other-alarm": "alarm: {when: bar > 5}"}.items():
        plants[name] = {"judge": (f"compute: {{set: {{{hot}}}}}", {"default": "decide"}), "decide": (rule, {})}
    for (kind, (heat, faults)), (name, rules) in itertools.product(breaks.items(), plants.items()):
        good = [plc({"heat": value, "bar": 1, "start": True}) for value in (150, 150, 250, 150)]
        broken = [plc({**heat, "bar": bar, "start": start}, faults=faults) for bar, start in [(1, True), (9, False)]]
        steps = [part for step in [good[0], broken[0], good[1], good[2], broken[1], good[3]] for part in (step, SECOND)]
        yield f"control/{kind}/{name}", folder({"plc": (machine, {"default": next(iter(rules))}), **rules, "store": PROGRAM}, steps)


def commands() -> Iterator[tuple[str, Files]]:
    """Commands a machine while a boolean tag is unreadable, while a failed field is kept, and while another tag trips a latch."""
    machine = "modbus: {host: plc, read: {heat: 40001 REAL, guard: coil 8, start: coil 9}, write: {run: coil 0}}"
    good = plc({"heat": 150, "guard": True, "start": True})
    broken = plc({"heat": None, "guard": None, "start": True}, faults={"heat": "NaN", "guard": "timeout"})
    services: dict[str, Service] = {
        "plc": (machine, {"default": "decide"}),
        "decide": ("compute: {set: {run: guard and start}}", {"default": "plc"}),
    }
    yield "control/unreadable/guard", folder(services, [good, SECOND, broken, SECOND, good])
    services = {
        "plc": (machine, {"default": "judge"}),
        "button": ("", {"default": "decide"}),
        "judge": ("compute: {set: {hot: heat > 200}}", {"default": "decide"}),
        "decide": ("compute: {keep: {hot: null}, where: $exists(pressed), set: {run: pressed and $not(hot)}}", {"default": "plc"}),
    }
    button = program({"pressed": True}, "button")
    yield "control/unreadable/kept-field", folder(services, [step for reading in (good, broken, good) for step in (reading, SECOND, button, SECOND)])
    latch = "compute: {keep: {tripped: false}, set: {ok: heat < 200, tripped: tripped or $not(ok) or $not(guard), run: $not(tripped)}}"
    services = {"plc": (machine, {"default": "decide"}), "decide": (latch, {"default": "plc"})}
    opened = plc({"heat": None, "guard": False, "start": True}, faults={"heat": "NaN"})
    yield "control/unreadable/latch-of-another-tag", folder(services, [good, SECOND, opened, SECOND, good])


def empty_windows() -> Iterator[tuple[str, Files]]:
    """Empties the window before a raised alarm, with and without an absent machine."""

    def case(key: str, window: str, alarm: str, steps: Sequence[Step]) -> Files:
        services: dict[str, Service] = {
            "plc": ("modbus: {host: plc, read: {rejects: 40001, product: 40002}}", {key: "count"}),
            "count": (f"window: {{every: 1m, empty: yes, {window}}}", {"default": "alarm"}),
            "alarm": (f"alarm: {{{alarm}}}", {}),
        }
        return folder(services, steps)

    def running(rejects: int, product: int, length: str) -> Step:
        return {**plc({"rejects": rejects, "product": product}), "every": "1s", "for": length}

    by_product = "by: product, fields: {rejects: [increase]}", "by: product, when: rejects.increase > 2"
    rejects = [running(0, 1, "10s"), running(5, 1, "50s")]
    yield "empty/finished-product", case("default", *by_product, [*rejects, running(5, 2, "130s")])
    yield "empty/absent-machine", case("default", *by_product, [*rejects, {"wait": "2m"}, running(5, 1, "70s")])
    outage = {**plc({"rejects": None, "product": None}, offline="timeout"), "key": "offline", "every": "10s", "for": "40s"}
    steps = [outage, running(0, 1, "140s"), outage, running(0, 1, "30s")]
    yield "empty/offline-route", case("offline", "fields: {machine.offline: [count]}", "when: machine.offline.count > 2", steps)


def totals() -> Iterator[tuple[str, Files]]:
    """Adds up two machines' counters, sums up days in a time zone, and judges the elements of a list."""
    counters = {"rising": [(5000, 70), (5001, 71), (5003, 73)], "reset": [(5000, 70), (5002, 0), (5003, 3)]}
    for (name, pairs), figures in itertools.product(counters.items(), ["increase,rate", "sum,max"]):
        steps = [plc({"heat": count}, name=press) for pair in pairs for press, count in zip(["p1", "p2"], pair, strict=True)]
        yield f"combine/{name}/{figures}", pipeline([f"window: {{every: 10s, combine: yes, fields: {{heat: [{figures}]}}}}"], steps)
    # The readings begin on 28 March, the day before the clocks change in Berlin.
    hours: list[Step] = [{"wait": "86d"}, {**program({"parts": 1}), "every": "1h", "for": "48h"}, {"wait": "3d"}]
    lengths = {"1d": "every: 1d", "12h": "every: 12h", "2d": "every: 2d", "cron": 'cron: "0 0 * * *"'}
    for zone, (name, length) in itertools.product(["", "Asia/Tokyo", "Europe/Berlin"], lengths.items()):
        services: dict[str, Service] = {"program": ("", {"default": "count"}), "count": (f"window: {{{length}, fields: {{parts: [sum]}}}}", {})}
        yield f"day/{zone or 'no-zone'}/{name}", folder(services, hours, zone and f"timeZone: {zone}\n")
    sensors = [program({"sensors": [{"id": "a", "heat": heat}, {"id": "b", "heat": 20}]}) for heat in (200, 200, 20)]
    for name, by in ("shared", ""), ("by-id", "by: sensors.id, "):
        yield f"split/{name}", pipeline(["compute: {split: sensors}", f"alarm: {{{by}when: sensors.heat > 80}}"], sensors, chained=True)


def mapped_columns() -> Iterator[tuple[str, Files]]:
    """Reads lists whose columns only `columns` explains, or whose built-in headers it overrides."""
    lists = {
        "limits": ("tag: Point, low: Floor, high: Roof, tripHigh: Sky, hysteresis: Gap", "Point,Floor,Roof,Sky,Gap\nheat,30,80,150,5"),
        "delays": ("delay: Patience, clearDelay: Rest", "Tag,High,Patience,Rest\nheat,80,1,2"),
        "texts": ("text: Says, priority: Rank, machine: Where", "Where,Tag,High,Says,Rank\np1,heat,80,Too hot,High\np2,heat,10,Too warm,Low"),
        "switches": ("enabled: Used, while: During", "Tag,High,Used,During\nheat,80,yes,running\nload,10,no,\nspare,10,yes,stopped"),
        "numbers": ("text: 1, tag: 2, high: 3", "Too hot,heat,80"),
        "case-and-spaces": ("tag: measuring point, high: UPPERBOUND", "MeasuringPoint,Upper Bound\nheat,80"),
        "signs": ("low: Limit -, high: Limit +", "Tag,Limit +,Limit -\nheat,80,30"),
        "ignored": ('enabled: "", delay: ""', "Tag,High,Enabled,Delay\nheat,80,no,60"),
        "overridden": ("high: Max", "Tag,High,Max\nheat,500,80"),
        "claimed": ("high: Low", "Tag,Low\nheat,80"),
        "alarm-list": ("tag: Point, condition: Sense, limit: Mark, clearAt: Back, text: Says", "Point,Sense,Mark,Back,Says\nheat,>,80,70,Too hot"),
        "condition-with-a-tag": ("tag: Rule, condition: Rule, text: Says", "Rule,Says\nheat > 80,Too hot"),
        "bits": ("tag: Point, bit: Place, text: Says", "Point,Place,Says\nheat,3,Jam"),
    }
    steps = [plc({"heat": heat, "load": 50, "spare": 50, "running": True, "stopped": False}, name="p1") for heat in (50, 90, 200, 200, 77, 20, 50)]
    for name, (columns, csv) in lists.items():
        yield f"columns/{name}", pipeline([f"alarm: {{limits: limits.csv, columns: {{{columns}}}}}"], steps, f"{csv}\n")


def tracks() -> Iterator[tuple[str, Files]]:
    """Moves objects past a door and through a zone, at two frames a second."""

    def box(foot: float, left: float = 0.45, score: float = 0.9, label: str = "person") -> dict[str, object]:
        return {"label": label, "score": score, "box": [left, round(foot - 0.3, 2), round(left + 0.1, 2), foot]}

    def frames(*boxes: list[dict[str, object]], camera: str = "front") -> list[Step]:
        return [step for frame in boxes for step in (program({"camera": camera, "boxes": frame}), {"wait": "500ms"})]

    path = [0.45, 0.55, 0.65, 0.75, 0.85]
    walk, stand = [[box(foot)] for foot in path], [[box(0.85)]] * 3
    scenes = {
        "in-and-out": frames(*walk, *reversed(walk)),
        "beside-the-line": frames(*([box(foot, left=0.8)] for foot in path)),
        "on-the-line": frames(*([box(foot)] for foot in (0.55, 0.59, 0.62, 0.58, 0.62, 0.55))),
        "passing-each-other": frames(*([box(down, left=0.32), box(up, left=0.58)] for down, up in zip(path, reversed(path), strict=True))),
        "other-label": frames(*([box(foot, label="dog"), box(foot, left=0.3, label="Person")] for foot in path)),
        "weak-boxes": frames(*([box(foot, score=score)] for foot, score in zip(path, [0.45, 0.9, 0.25, 0.25, 0.1], strict=True))),
        "stay": frames(*stand, [], *stand, [], [], [], []),
        "gap": [*frames(*stand, *stand), {"wait": "3s"}, *frames([], [], [], [])],
        "two-cameras": [step for frame in walk for step in (program({"camera": "back", "boxes": []}), *frames(frame))],
        "pixels": frames([{"label": "person", "box": [100, 50, 160, 300]}], *walk),
    }
    services: dict[str, Service] = {
        "program": ("", {"default": "shop"}),
        "shop": ('track: {label: person, lines: {door: "0.3,0.6 0.7,0.6"}, zones: {till: "0.3,0.7 0.7,0.7 0.7,0.9 0.3,0.9"}}', {"default": "queue"}),
        "queue": ("alarm: {by: camera, when: till.seconds >= 2}", {}),
    }
    for name, steps in scenes.items():
        yield f"track/{name}", folder(services, steps)
    services = {
        "program": services["program"],
        "shop": (services["shop"][0], {"default": "visitors"}),
        "visitors": ("window: {every: 1m, combine: yes, fields: {door.in: [increase]}}", {}),
    }
    yield "combine/two-doors", folder(services, [*scenes["two-cameras"], {"wait": "2m"}])


def all_cases() -> dict[str, Files]:
    """Returns the cases by name."""
    return dict(itertools.chain(broken_sensors(), commands(), empty_windows(), totals(), mapped_columns(), tracks()))
