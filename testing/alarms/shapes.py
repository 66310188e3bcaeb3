"""Generates pipelines of many shapes in which two origins send the same fields to one alarm."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal

from hypothesis import strategies as st
from plants import FULL_EVERY, NAN, Json
from readymade.reporting import Reporting
from readymade.values import Reading, Unreadable

SECONDS, SHELVED_FOR = 40, 15
ORIGINS = "pq"
HOT, COLD, BIT = 200, 20, 3  # only HOT has this bit
START: Json = {"heat": COLD, "run": True, "most": 80}

_PLC: Json = {"read": dict.fromkeys(START, "40001")}
_MACHINES = _PLC | {"machines": {name: {"host": name} for name in ORIGINS}}
_FILTERS = {"devices": "plant/{press}/values", "tag topics": "plant/{press}/{tag}", "unclear topics": "plant/+/values"}
SOURCES: dict[str, Json] = {
    "machines": {"in": {"modbus": _MACHINES}},
    "deadband": {"in": {"modbus": _MACHINES | {"deadband": 0, "fullEvery": FULL_EVERY}}},
    "readers": {name: {"modbus": _PLC | {"host": name}} for name in ORIGINS},
    "cameras": {name: {"camera": {"url": "rtsp://camera/"}} for name in ORIGINS},
} | {kind: {"in": {"mqtt": {"url": "mqtt://broker", "subscribe": [topic]}}} for kind, topic in _FILTERS.items()}
STAGES = ("compute", "model", "join", "common join", "window", "common window")
ALARMS = ("when", "limit", "bit", "while", "setpoint")


@dataclass(frozen=True)
class Shape:
    source: str
    stages: tuple[str, ...]
    alarm: str
    delay: int
    clear_delay: int
    changes: list[tuple[int, str, str, object]]
    """Second, origin, tag and its true value from then on."""
    shelvings: list[int]
    """The seconds in which an operator shelves all raised alarms."""
    restart: int

    @property
    def lag(self) -> int:
        return sum("window" in stage for stage in self.stages)

    @property
    def mixes(self) -> bool:
        return self.source == "unclear topics" or "common window" in self.stages

    def truth(self, origin: str) -> list[Json]:
        can_break = self.alarm != "when" and self.source in ("machines", "deadband", "readers")
        values = [START]
        for now in range(SECONDS):
            values.append(
                values[-1] | {tag: value for at, its, tag, value in self.changes if (at, its) == (now, origin) and (can_break or value != NAN)}
            )
        return values[1:]

    def request(self) -> Json:
        """Returns the input of Engine.java."""
        seconds: list[Json] = [
            {"csv": self._csv() if at in (0, self.restart) else None, "readings": [], "shelve": SHELVED_FOR * (at in self.shelvings)}
            for at in range(SECONDS)
        ]
        for origin in ORIGINS:
            for second, metadata in self._readings(origin):
                seconds[second]["readings"].append({"sender": origin if origin in SOURCES[self.source] else "in", "metadata": metadata})
        for number, stage in enumerate(self.stages):
            for second in range(0, SECONDS, 7) if "join" in stage else ():
                order = {"order": second, "mqtt": {"topic": "orders"}} | ({"machine": {"name": "p"}} if stage == "join" else {})
                seconds[second]["readings"].append({"sender": f"orders{number}", "metadata": order})
        return {"services": json.dumps({"microservices": self._services()}), "seconds": seconds}

    def _csv(self) -> str:
        heat, run, most = (tag + ".last" * self.lag for tag in START)
        columns: dict[str, Json] = {
            "bit": {"bit": BIT},
            "while": {"high": 80, "while": run},
            "setpoint": {"high": f"{{{most}}}"},
        }
        row = {"tag": heat, "delay": self.delay, "clear delay": self.clear_delay, **columns.get(self.alarm, {"high": 80})}
        return ",".join(row) + "\n" + ",".join(map(str, row.values())) + "\n"

    def _services(self) -> Json:
        def service(ready_made: Json, number: int) -> Json:
            return {"readyMade": ready_made, "nextService": {"default": [{"name": f"s{number}" if number < len(self.stages) else "limits"}]}}

        services = {name: service(source, 0) for name, source in SOURCES[self.source].items()}
        for number, stage in enumerate(self.stages):
            by = {} if "common" in stage else {"by": "machine.name"}
            kinds: dict[str, Json] = {
                "compute": {"compute": {"set": {"line": "1"}}},
                "model": {"model": {"file": "m.onnx", "fields": ["heat"]}},
                "join": {"compute": by | {"keep": {"order": None}, "where": f"$sender != 'orders{number}'"}},
                "window": {"window": by | {"every": "1s", "wait": "0s", "fields": {tag: ["last"] for tag in START}}},
            }
            services[f"s{number}"] = service(kinds[stage.split()[-1]], number + 1)
            if "join" in stage:
                services[f"orders{number}"] = service({"mqtt": {"url": "mqtt://broker", "subscribe": ["orders"]}}, number)
        when = {"when": "heat" + ".last" * self.lag + " > 80", "for": f"{self.delay}s", "clearAfter": f"{self.clear_delay}s"}
        return services | {"limits": {"readyMade": {"alarm": when if self.alarm == "when" else {"limits": "limits.csv"}}}}

    def _readings(self, origin: str) -> Iterator[tuple[int, Json]]:
        reporting = Reporting(False, dict.fromkeys(START, Decimal(0)) if self.source == "deadband" else {}, FULL_EVERY, minor=True)
        for second, values in enumerate(self.truth(origin)):
            if self.source == "cameras":
                yield second, values | {"camera": f"{origin}-001"}
            elif self.source == "tag topics":
                for tag, value in values.items():
                    yield second, {tag: value, "mqtt": {"topic": f"plant/{origin}/{tag}", "levels": {"press": origin, "tag": tag}}}
            elif self.source in _FILTERS:
                levels = {"levels": {"press": origin}} if self.source == "devices" else {}
                yield second, values | {"mqtt": {"topic": f"plant/{origin}/values", **levels}}
            else:
                reading = Reading({tag: Unreadable(NAN) if value == NAN else value for tag, value in values.items()}, datetime.fromtimestamp(0, UTC))
                if metadata := reporting.metadata(
                    reading, {"source": origin} if self.source == "readers" else {"source": "in", "name": origin}, second
                ):
                    yield second, metadata


_SECOND = st.integers(1, SECONDS - 1)
_VALUES: dict[str, list[object]] = {"heat": [HOT, COLD, NAN] * 2 + [HOT], "run": [True, False, NAN], "most": [80, 10, 300, NAN]}
_EVENTS = st.sampled_from([(origin, tag, value) for origin in ORIGINS for tag, values in _VALUES.items() for value in values])
# At most one change per second, because tags that each have their own topic do not arrive together.
_CHANGES = st.dictionaries(_SECOND, _EVENTS, min_size=3, max_size=14).map(lambda changes: [(second, *event) for second, event in changes.items()])


@st.composite
def shapes(draw: st.DrawFn) -> Shape:
    source = draw(st.sampled_from(list(SOURCES)))
    # A window, like a condition, needs all its fields in each kanban.
    possible = STAGES[:-2] if source == "tag topics" else STAGES
    # PipelinePropertyTest covers the rules that group by topic.
    most = 0 if source == "unclear topics" else 3
    stages = draw(st.lists(st.sampled_from(possible), max_size=most, unique_by=lambda stage: stage.split()[-1]))
    alarm = draw(st.sampled_from(ALARMS[source in ("tag topics", "deadband") :]))
    delay, clear_delay = draw(st.sampled_from([(0, 0), (3, 0), (0, 2), (3, 4)]))
    return Shape(source, tuple(stages), alarm, delay, clear_delay, draw(_CHANGES), draw(st.lists(_SECOND, max_size=2)), draw(_SECOND))
