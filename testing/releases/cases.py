"""Builds the cases that a recording keeps. A case is the files of a folder, by name."""

import itertools
import json
import random
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

Files = dict[str, str]
Step = Mapping[str, object]

WORD = "zqword"
"""The placeholder that each recognised word replaces in turn. No release recognises it."""

ALL_SPELLINGS = "column-with-a-number"
"""The only case that also gets the many derived spellings of headers."""

SEED = 1
PLANTS = 100
SOURCES = {
    "plc": "{readyMade: {modbus: {host: plc, read: {heat: 40001}}}",
    "program": "{always: yes",
    "button": "{always: yes",
}
PLC = {"source": "plc", "faults": {}, "interval": 1000}
HOT = "alarm: {when: heat > 80}"
LIMITS = "alarm: {limits: limits.csv}"


def pipeline(rules: list[str], steps: list[Step], csv: str = "Tag,High\nheat,80\n", topic: str = "", *, chained: bool = False) -> Files:
    """Returns a case whose senders feed all rules, or only the first of a chain. One second passes after each kanban."""
    sources = SOURCES | {"mqtt": f'{{readyMade: {{mqtt: {{url: "mqtt://broker", subscribe: ["{topic}"]}}}}'}
    names = [f"{'limits' if 'limits:' in rule else rule.split(':')[0]}{number}" for number, rule in enumerate(rules, 1)]

    def sends_to(receivers: list[str], rule: str = "") -> str:
        interim: dict[str, list[object]] = {"soFar": []} if "soFar" in rule else {}
        return f"nextService: {json.dumps({'default': [{'name': name} for name in receivers], **interim})}"

    senders = sorted({str(step["from"]) for step in steps if "from" in step})
    lines = [f"{name}: {sources[name]}, {sends_to(names[:1] if chained else names)}}}" for name in senders]
    lines += [f"{names[i]}: {{readyMade: {{{rule}}}, {sends_to(names[i + 1 : i + 2] if chained else [], rule)}}}" for i, rule in enumerate(rules)]
    given = [part for step in steps for part in ([step] if "wait" in step else [step, {"wait": "1s"}])]
    return {
        "services.yml": "microservices:\n" + "".join(f"  {line}\n" for line in lines),
        "services.test.yml": json.dumps({"case": {"given": [*given, {"wait": "10s"}]}}),
        "limits.csv": csv,
    }


def plc(values: Mapping[str, object], **machine: object) -> Step:
    """Returns a reading of a PLC."""
    return {"from": "plc", "metadata": {"machine": PLC | machine, **values}}


def program(values: Mapping[str, object], sender: str = "program") -> Step:
    """Returns a kanban of a user's program."""
    return {"from": sender, "metadata": values}


def mqtt(values: Mapping[str, object], topic: str, value: str) -> Step:
    """Returns a message whose topic has this value at its only named level."""
    before, level, after = re.split("[{}]", topic)
    return {"from": "mqtt", "metadata": {**values, "mqtt": {"topic": before + value + after, "retained": False, "levels": {level: value}}}}


def listed(header: str, rows: list[str], values: list[object]) -> Files:
    """Returns a list whose tags t1, t2 and so on have each of the values in turn."""
    tags = [f"t{number}" for number in range(1, len(rows) + 1)]
    csv = "".join(f"{line}\n" for line in [header, *(f"{tag},{row}" for tag, row in zip(tags, rows, strict=True))])
    return pipeline([LIMITS], [plc(dict.fromkeys(tags, value) | {"running": True, "stopped": False}) for value in values], csv)


def words_in_lists() -> Iterator[tuple[str, Files]]:
    """Uses a word as a header, as a cell and in the name of a tag."""
    numbers: list[object] = [20, 200, 200, 200, 20]
    bits: list[object] = [False, True, False]
    yield ALL_SPELLINGS, listed(f"Tag,Alarm High,{WORD}", ["80,2"], numbers)
    yield "column-with-a-remark", listed(f"Tag,High,{WORD}", ["80,the line is running", "80,yes", "80,Pump1", "80,T#5s", "80,none"], [200, 20])
    yield "column-with-a-tag", listed(f"Tag,High,{WORD}", ["80,running", "80,stopped"], [200, 20])
    yield "column-of-a-boolean", listed(f"Tag,{WORD},HH", ["0,", "1,"], bits)
    yield "cell-enabled", listed("Tag,High,Enabled", [f"80,{WORD}"], [200])
    yield "cell-priority", listed("Tag,High,Priority", [f"80,{WORD}"], [200])
    yield "alarm-list-column", listed(f"Tag,Description,{WORD}", ["Jam,1"], [0, 1, 2, 0])
    yield "alarm-list-column-with-a-word", listed(f"Tag,Description,{WORD}", ["Jam,Motor"], bits)
    yield "alarm-list-column-with-a-word-and-a-limit", listed(f"Tag,Description,Limit,{WORD}", ["Hot,> 80,Motor"], [20, 200, 20])
    yield "alarm-list-condition", listed("Tag,Description,Condition", [f"Jam,{WORD}"], bits)
    yield "alarm-list-condition-with-a-limit", listed("Tag,Description,Condition,Limit", [f"Hot,{WORD},80"], [20, 80, 200, 20])
    yield "tag", pipeline([LIMITS], [plc({WORD: value, f"p_{WORD}": value}) for value in (200, 20)], f"Tag,High\n{WORD},80\np.{WORD},80\n")
    yield "tag-with-a-number", neighbours(f".{WORD}")


def phrases() -> Iterator[tuple[str, Files]]:
    """Fills the cells of an alarm list as people do. The code need not contain these words."""
    cells = [
        "Rising edge",
        "On rising edge",
        "Falling edge",
        "When true",
        "Active high",
        "Active low",
        "NO",
        "NC",
        "Digital",
        "Bit",
        "WORD",
        "E-Stop",
    ]
    for header, cell in itertools.product(["Condition", "Trigger mode", "Type", "Mode"], cells):
        yield f"phrase/{header}/{cell}".replace(" ", "+"), listed(f"Tag,Description,{header}", [f"Jam,{cell}"], [False, True, False])
    for cell in ["> 80", ">= 80", "< 80", "<= 80", "= 80", "<> 80", "above 80", "> 80 °C", '"> 79,5"']:
        yield f"phrase/Limit/{cell}".replace(" ", "+"), listed("Tag,Description,Limit", [f"Hot,{cell}"], [20, 80, 200, 80, 20])
    yield "phrase/Bit", listed("Tag,Description,Bit", ["Jam,0", "Hot,1", "Open,15"], [0, 1, 2, 32768, 0])


def neighbours(separator: str) -> Files:
    """Returns two tags of which one begins with the other. Only changes arrive."""
    tag = f"B10{separator}1"
    steps = [plc({"B10": 20, re.sub(r"\W+", "_", tag): 200}), *(plc({"B10": value}, partial=True) for value in (21, 200))]
    return pipeline([LIMITS], steps, f"Tag,High\nB10,80\n{tag},80\n")


def words_in_readings() -> Iterator[tuple[str, Files]]:
    """Uses a word as a field or topic level whose value changes while the heat falls."""
    rules = [HOT, LIMITS, "window: {every: 5s, fields: {heat: [max]}}", "compute: {keep: {heat: 0}}"]
    changes = [("a", 200), ("b", 20)]
    yield "field", pipeline(rules, [program({"heat": heat, WORD: value}) for value, heat in changes])
    yield "field-of-a-machine", pipeline([HOT, LIMITS], [plc({"heat": heat}, **{WORD: value}) for value, heat in changes])
    yield "compared-field", pipeline([f"alarm: {{when: \"`{WORD}` = 'a'\"}}"], [program({WORD: value}) for value in "ab"])
    inner, last = f"oven/{{{WORD}}}/values", f"oven/{{{WORD}}}"
    for name, topic in ("inner-level", inner), ("last-level", last):
        yield name, pipeline([HOT, LIMITS], [mqtt({"heat": heat}, topic, value) for value, heat in changes], topic=topic)
    yield "compared-level", pipeline([f"alarm: {{when: \"mqtt.levels.`{WORD}` = 'a'\"}}"], [mqtt({}, inner, value) for value in "ab"], topic=inner)
    selecting = f"alarm: {{when: \"heat > 80 and mqtt.levels.`{WORD}` != 'rig'\"}}"
    yield "selected-level", pipeline([selecting], [mqtt({"heat": heat}, inner, value) for value, heat in changes], topic=inner)
    steps = [program({"heat": heat, WORD: value}) for value, heat in [*changes, ("a", 20)]]
    yield "by", pipeline([f'alarm: {{by: "{WORD}", when: heat > 80}}'], steps)
    yield "by-before-an-alarm", pipeline([f'compute: {{by: "{WORD}", keep: {{heat: 0}}}}', HOT], steps, chained=True)


def origins_in_conditions() -> Iterator[tuple[str, Files]]:
    """Names one origin in a condition, while a hot origin and a cold one send in turn."""
    topic = "plant/{press}/values"
    turns = [("a", 200), ("b", 20)] * 3 + [("a", 20)]
    readings = {
        "mqtt.levels.press": [mqtt({"heat": heat}, topic, name) for name, heat in turns],
        "camera": [program({"heat": heat, "camera": name}) for name, heat in turns],
        "machine.name": [plc({"heat": heat}, name=name) for name, heat in turns],
    }
    conditions = {"other": "{} != 'rig'", "equal": "{} = 'a'", "among": "{} in ['a', 'b']", "contains": "$not($contains({}, 'rig'))"}
    for (path, steps), (name, condition) in itertools.product(readings.items(), conditions.items()):
        yield f"origin/{path}/{name}", pipeline([f'alarm: {{when: "heat > 80 and {condition.format(path)}"}}'], steps, topic=topic)


def bad_values() -> Iterator[tuple[str, Files]]:
    """Breaks the sensor `main` in several ways, while the sensor `spare` falls and rises."""
    breaks: dict[str, tuple[dict[str, int | None], dict[str, str]]] = {
        "unreadable": ({"main": None}, {"main": "NaN"}),
        "doubtful": ({"main": 20}, {"main": "uncertain"}),
        "null": ({"main": None}, {}),
        "missing": ({}, {}),
    }
    expressions = {
        "copy": "main",
        "scaled": "main * 2",
        "other-tag": "spare",
        "unless-null": "main != null ? main : spare",
        "if-null": "main = null ? spare : main",
        "if-number": "$type(main) = 'number' ? main : spare",
    }
    chains = {f"set-{name}": [f'compute: {{set: {{heat: "{text}"}}}}', HOT] for name, text in expressions.items()}
    chains |= {f"when-{name}": [f'alarm: {{when: "({text}) > 80"}}'] for name, text in expressions.items()}
    chains |= {
        "where": ["compute: {where: main != null}", "alarm: {when: spare > 80}"],
        "keep": ["compute: {keep: {main: 0}}", "alarm: {when: main > 80}"],
        "window": ["window: {every: 1s, empty: yes, fields: {main: [max, count]}}", "alarm: {when: main.max > 80}"],
        "limits": [LIMITS],
    }
    for (kind, (main, faults)), (name, rules) in itertools.product(breaks.items(), chains.items()):
        broken = [plc({**main, "spare": spare}, faults=faults) for spare in (20, 200)]
        steps = [plc({"main": 200, "spare": 200}), *broken, plc({"main": 20, "spare": 20})]
        yield f"bad/{kind}/{name}", pipeline(rules, steps, "Tag,High\nmain,80\nspare,80\n", chained=True)


def passing_time() -> Iterator[tuple[str, Files]]:
    """Leaves pauses of growing length between readings, for each setting and column that is a length of time."""
    steps: list[Step] = []
    for pause in ["20s", "40s", "90s", "3h"]:
        for values in {"heat": 200}, {"load": 1}, {"heat": 20}:
            steps += [plc(values, name="p1"), {"wait": pause}]
    by = "by: machine.name"
    rules = {
        "for": "alarm: {when: heat > 80, for: 1m}",
        "clearAfter": "alarm: {when: heat > 80, clearAfter: 30s}",
        "silence": "alarm: {silence: 1m}",
        "silence-of-limits": "alarm: {limits: limits.csv, silence: 1m}",
        "alarm-forgetAfter": f"alarm: {{{by}, when: heat > 80, forgetAfter: 1m}}",
        "compute-forgetAfter": f"compute: {{{by}, keep: {{heat: 0}}, forgetAfter: 1m}}",
        "window-wait": "window: {every: 1m, wait: 10s, fields: {heat: [timeMean, count]}}",
        "window-soFar": "window: {every: 1h, soFar: 10m, fields: {heat: [max]}}",
        "window-empty": "window: {every: 1h, empty: yes, fields: {heat: [sum, last]}}",
        "window-cron": 'window: {cron: "0 */4 * * *", fields: {heat: [increase]}}',
    }
    for name, rule in rules.items():
        yield f"time/{name}", pipeline([rule], steps)
    for column, cell in [("Delay", "30"), ("Delay", "1 min"), ("Delay [ms]", "30000"), ("Off delay", "30s")]:
        yield f"time/{column}/{cell}".replace(" ", "+"), pipeline([LIMITS], steps, f"Tag,High,{column}\nheat,80,{cell}\n")


def combinations() -> Iterator[tuple[str, Files]]:
    """Combines the signs in a tag's name, the ranges of a boolean, and the origins of an alarm and its reset."""
    for separator in [".", "/", "_", "-", ":", " ", ".%X", " bit "]:
        yield f"neighbours/B10{separator.replace(' ', '+')}1", neighbours(separator)
    for header in ["Min,Max", "Low,High"]:
        yield f"boolean/{header}", listed(f"Tag,{header}", ["0,1", ",0"], [False, True, False])
        yield f"boolean/{header},Alarm+High", listed(f"Tag,{header},Alarm High", ["0,1,", ",,0"], [False, True, False])
    topic = "plant/{device}/values"

    def origins(values: Mapping[str, object], name: str) -> dict[str, Step]:
        return {
            "program": program(values, "program" if name == "a" else "button"),
            "camera": program({**values, "camera": name}),
            "device": mqtt(values, topic, name),
            "machine": plc(values, name=name),
        }

    for field in "state", "button":
        rule = f"alarm: {{when: \"$exists(state) and state = 'fault'\", until: \"{field} = 'reset'\"}}"
        for (first, fault), (second, reset) in itertools.product(origins({"state": "fault"}, "a").items(), origins({field: "reset"}, "b").items()):
            yield f"reset/{first}-by-{field}-of-{second}", pipeline([rule], [fault, reset], topic=topic)


def plants() -> Iterator[tuple[str, Files]]:
    """Generates chains of rules with random settings and readings."""
    for number in range(PLANTS):
        pick = random.Random(SEED * PLANTS + number).choice
        machines = pick([["p1"], ["p1", "p2"]])
        by = "by: machine.name, " if len(machines) > 1 else ""
        figure = pick(["min", "max", "mean", "sum", "count", "first", "last", "increase", "rate", "timeMean"])
        before = [
            [],
            [f"compute: {{{by}keep: {{heat: 0}}, set: {{heat: {pick(['heat * 1.1', '$round(heat / 3)', '$abs(heat - 100)'])}}}}}"],
            [
                f"window: {{{by}every: {pick([2, 5])}s, empty: {pick(['yes', 'no'])}, fields: {{heat: [{figure}]}}}}",
                f"compute: {{set: {{heat: heat.{figure}}}}}",
            ],
        ]
        alarms = [
            LIMITS,
            f"alarm: {{{by}when: heat > 80, for: {pick([0, 2])}s, clearAfter: {pick([0, 2])}s{pick(['', ', until: heat < 70'])}}}",
            f"alarm: {{{by}silence: {pick([2, 4])}s}}",
        ]
        csv = f"Tag,Low,High,HH,Hysteresis,Delay\nheat,{pick(['', 10])},80,{pick(['', 95])},{pick(['', 5])},{pick(['', 2])}\n"
        steps = [plc({"heat": pick([0, 20, 77, 80, 80.5, 90, 200])}, name=pick(machines)) for _ in range(14)]
        steps += [plc({"heat": 200}, name="p1")] * 3
        yield f"plant/{number}", pipeline([*pick(before), pick(alarms)], steps, csv, chained=True)


def sweep(text: str) -> str:
    """Returns a test that sends each rule every name in the text as a number that rises and falls, and then nothing."""
    names = sorted(set(re.findall(r"[A-Za-z]\w*", text)) - {"machine", "alarm", "window", "mqtt", "camera"})
    inner = {name: re.findall(rf"\b{name}\.(\w+) *[<>=]", text) for name in names}

    def fields(value: int) -> dict[str, object]:
        boxes = (
            {"boxes": [{"label": "person", "score": 0.9, "box": [0.7, 0.3, 0.8, 0.6]}] if value else []} if {"boxes", "track"} & set(names) else {}
        )
        return {**{name: dict.fromkeys(inner[name], value) or value for name in names}, **boxes}

    given = [{"to": "*", "metadata": fields(value), "every": "20s", "for": "2m"} for value in (0, 1000, -1000, 0)]
    return json.dumps({"case": {"given": [*given, {"wait": "1h"}]}})


def list_for(block: str) -> str:
    """Returns a list of limits with the headers that the alarm in a block of the manual expects."""
    if not (mapping := re.search(r"limits: \S+\s+columns: \{(.*)\}", block)):
        return "Tag,High\nheat,80\n"
    cells = {"tag": "heat", "condition": ">", "limit": "80", "high": "80", "clearAt": "70"}
    columns = {header: cells.get(key, "") for key, header in re.findall(r"(\w+): (\w[^,]*)", mapping[1])}
    return f"{','.join(columns)}\n{','.join(columns.values())}\n"


def published(tree: Path) -> Iterator[tuple[str, Files]]:
    """Returns the examples of a release's source tree, and the blocks of its manual that are a services.yml or a list of limits."""
    for test in sorted(tree.glob("examples/*/services.test.yml")):
        files = [file for file in sorted(test.parent.iterdir()) if file.suffix in {".yml", ".csv"}]
        yield f"examples/{test.parent.name}", {file.name: file.read_text("utf-8") for file in files}
    for page in [tree / "README.md", *sorted(tree.glob("docs/**/*.md"))]:
        for number, block in enumerate(re.findall(r"(?ms)^```\w*\n(.*?)^```", page.read_text("utf-8")), 1):
            name = f"{page.relative_to(tree)}#{number}"
            if re.search(r"(?m)^microservices:", block):
                lists = dict.fromkeys(["limits.csv", *re.findall(r"limits: (\S+\.csv)", block)], list_for(block))
                yield name, {"services.yml": block, "services.test.yml": sweep(f"{block} heat" if "limits:" in block else block), **lists}
            elif re.match(r"(?i)(\w+,)*tag,", block):
                yield name, pipeline([LIMITS], [program({})], block) | {"services.test.yml": sweep(block)}


def of_release(tree: Path) -> dict[str, Files]:
    """Returns all cases by name, for the release in this source tree."""
    groups = [words_in_lists, phrases, words_in_readings, origins_in_conditions, bad_values, passing_time, combinations, plants]
    return dict(itertools.chain(*(group() for group in groups), published(tree)))
