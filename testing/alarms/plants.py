"""Generates small plants with their true values, and converts the values into kanban with the connectors' real change filter."""

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any, NamedTuple

from hypothesis import strategies as st
from readymade.reporting import Reporting
from readymade.values import Doubtful, Reading, Unreadable

SECONDS = 70
FULL_EVERY = 10
WINDOW = 2
TAGS = ("heat", "bar")
LOW = 10
NAN, DOUBTFUL, UNREAD = "NaN", "doubtful", "not in the tag list"

Value = float | str
Json = dict[str, Any]


class Machine(NamedTuple):
    name: str
    """As a person expects it in an alarm."""
    reader: str
    facts: dict[str, str]


UNITS = {"host": "plc", "units": [{"unit": 1, "name": "u"}, {"unit": 2}]}
FORMS: dict[str, tuple[Json, list[Machine]]] = {
    "single": ({"host": "plc"}, [Machine("", "a", {})]),
    "machines": ({"machines": {name: {"host": name} for name in "pq"}}, [Machine(name, "a", {"name": name}) for name in "pq"]),
    "units": (UNITS, [Machine(f"a/{unit}", "a", {"unit": unit}) for unit in "u2"]),
    "senders": ({"host": "plc"}, [Machine(name, name, {}) for name in "ab"]),
    "gateways": ({"host": "plc", "units": [{"unit": 1}]}, [Machine(f"{name}/1", name, {"unit": "1"}) for name in "ab"]),
}
BETWEEN: dict[str, Json] = {
    "nothing": {},
    "compute": {"compute": {"set": {"line": "1"}}},
    "keep": {"compute": {"by": "machine.name", "keep": dict.fromkeys(TAGS)}},
    "window": {"window": {"by": "machine.name", "every": f"{WINDOW}s", "wait": "0s", "fields": {tag: ["last"] for tag in TAGS}}},
}


@dataclass(frozen=True)
class Row:
    machine: str
    tag: str
    high: int
    hysteresis: int
    delay: int


@dataclass(frozen=True)
class Plant:
    form: str
    between: str
    deadband: int | None
    only_changes: bool
    sends_offline: bool
    lists: dict[int, list[Row]]
    """By the second at which each is saved. The rules restart with it."""
    changes: list[tuple[int, int, str, Value]]
    """Second, machine, tag and its true value from then on."""
    outages: list[tuple[int, int, int]]
    """Machine, first second and length."""

    def machines(self) -> list[Machine]:
        named = self.between in ("keep", "window")  # these stages have `by: machine.name`
        return [one._replace(name=one.name or one.reader * named) for one in FORMS[self.form][1]]

    def field(self, tag: str) -> str:
        return f"{tag}.last" if self.between == "window" else tag

    def truth(self, machine: int, tag: str) -> list[Value]:
        values: list[Value] = [50.0 if tag in TAGS else UNREAD] * SECONDS
        for second, _, _, value in sorted((one for one in self.changes if one[1:3] == (machine, tag)), key=lambda one: one[0]):
            values[second:] = [value] * (SECONDS - second)
        return values

    def away(self, machine: int) -> set[int]:
        return {second for its, first, length in self.outages if its == machine for second in range(first, first + length)}

    def request(self) -> Json:
        """Returns the input of Engine.java."""
        seconds: list[Json] = [{"csv": self._csv(self.lists[at]) if at in self.lists else None, "readings": []} for at in range(SECONDS)]
        for number, machine in enumerate(self.machines()):
            for second, metadata in self._readings(number, {"source": machine.reader, **machine.facts}):
                seconds[second]["readings"].append({"sender": machine.reader, "metadata": metadata})
        return {"services": json.dumps({"microservices": self._services()}), "seconds": seconds}

    def _csv(self, rows: list[Row]) -> str:
        lines = (f"{row.machine},{self.field(row.tag)},{LOW},{row.high},{row.hysteresis},{row.delay}\n" for row in rows)
        return "machine,tag,low,high,hysteresis,delay\n" + "".join(lines)

    def _services(self) -> Json:
        def service(ready_made: Json, following: str) -> Json:
            return {"readyMade": ready_made, "nextService": {"default": [{"name": following}]}}

        reader = FORMS[self.form][0] | {"read": dict.fromkeys(TAGS, "40001 REAL"), "onlyChanges": self.only_changes}
        reader |= {} if self.deadband is None else {"deadband": self.deadband, "fullEvery": FULL_EVERY}
        between = {"between": service(BETWEEN[self.between], "limits")} if BETWEEN[self.between] else {}
        readers = {one.reader: service({"modbus": reader}, next(iter(between), "limits")) for one in self.machines()}
        return readers | between | {"limits": {"readyMade": {"alarm": {"limits": "limits.csv"}}}}

    def _readings(self, machine: int, facts: Json) -> Iterator[tuple[int, Json]]:
        truth, away, time = {tag: self.truth(machine, tag) for tag in TAGS}, self.away(machine), datetime.fromtimestamp(0, UTC)
        faulty: dict[Value, object] = {NAN: Unreadable(NAN), DOUBTFUL: Doubtful(50.0, DOUBTFUL)}
        read = None
        for second in range(SECONDS):
            values = {tag: faulty.get(its[second], its[second]) for tag, its in truth.items() if its[second] != UNREAD}
            if list(values) != read:  # a changed tag list restarts the reader
                read = list(values)
                deadbands = {} if self.deadband is None else dict.fromkeys(read, Decimal(self.deadband))
                reporting = Reporting(self.only_changes, deadbands, FULL_EVERY, minor=True)
            if second in away:
                reporting.restart()
                if self.sends_offline and second - 1 not in away:
                    yield second, Reading(dict.fromkeys(values), time).metadata({"offline": "no answer", **facts})
            elif metadata := reporting.metadata(Reading(values, time), facts, second):
                yield second, metadata


_SECOND = st.integers(0, SECONDS - 1)
_VALUES: list[Value] = [50.0, 200.0, 79.6, 80.4, 80.0, 78.4, 77.6, 9.6, 10.4, NAN, DOUBTFUL]
# Draws a whole change at once, because drawing takes longer than running the rules. `heat` is always in the tag list.
_EVENTS = [(machine, tag, value) for machine in (0, 1) for tag in TAGS for value in _VALUES] + [(0, "bar", UNREAD), (1, "bar", UNREAD)]
_CHANGES = st.lists(st.tuples(_SECOND, st.sampled_from(_EVENTS)).map(lambda one: (one[0], *one[1])), min_size=4, max_size=24)
_OUTAGES = st.lists(st.tuples(st.integers(0, 1), _SECOND, st.sampled_from([1, 8, 45])), max_size=2)
_LIMIT = st.sampled_from([(high, hysteresis, delay) for high in (80, 60) for hysteresis in (0, 2) for delay in (0, 3, 10)])
_EDITS = st.dictionaries(st.integers(1, SECONDS - 1), st.sampled_from(["original", "cut", "typo", "wider"]), max_size=3)
_FILTERS = st.sampled_from([(None, False), (0, False), (1, False), (5, False), (1, True)])
_SHAPES = st.sampled_from([(form, between) for between in BETWEEN for form in FORMS])


@st.composite
def plants(draw: st.DrawFn) -> Plant:
    (form, between), (deadband, only_changes) = draw(_SHAPES), draw(_FILTERS)
    rows = [Row("", tag, *draw(_LIMIT)) for tag in TAGS]
    if form != "single" and draw(st.booleans()):
        rows.append(Row(FORMS[form][1][0].name, "heat", *draw(_LIMIT)))
    edited = {
        "original": rows,
        "cut": rows[:1],
        "typo": [replace(row, tag=row.tag.replace("bar", "Bar")) for row in rows],
        "wider": [replace(row, high=100) for row in rows],
    }
    lists = {0: rows} | {second: edited[kind] for second, kind in draw(_EDITS).items()}
    return Plant(form, between, deadband, only_changes, draw(st.booleans()), lists, draw(_CHANGES), draw(_OUTAGES))
