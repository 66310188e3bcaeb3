"""Breaks one tag, or unplugs the machine, and compares the alarms on another tag with a healthy run. This needs no reference model."""

import json
from dataclasses import dataclass
from datetime import UTC, datetime

from hypothesis import strategies as st
from plants import NAN, Json
from readymade.values import Doubtful, Reading, Unreadable

SECONDS, WINDOW = 30, 2
HOT, COLD = 200, 20

# `raw` is the tag that breaks. RAW stands for its path, or the path of a field computed from it. HEAT stands for the other tag's path.
STAGES: dict[str, Json] = {
    "scale": {"set": {"bar": "RAW * 0.5"}},
    "round": {"set": {"bar": "$round(RAW)", "warm": "HEAT + 0"}},
    "guard": {"set": {"bar": "RAW != null ? RAW : 0"}},
    "total": {"by": "machine.name", "keep": {"total": 0}, "set": {"total": "total + RAW"}},
    "step": {"by": "machine.name", "keep": {"before": 0}, "set": {"step": "RAW - before", "before": "RAW"}},
    "filter": {"where": "RAW != null"},
    "threshold": {"where": "RAW > 0"},
    "tolerant filter": {"where": "RAW = null or RAW > 0"},
    "exists": {"where": "$exists(RAW)"},
    "key": {"key": "RAW > 1000 ? 'high' : 'default'"},
    "tolerant key": {"key": "RAW = null ? 'default' : RAW > 1000 ? 'high' : 'default'"},
}
WINDOWS = [f"{kind} {function}" for kind in ("window", "empty") for function in ("max", "sum")]
ALARMS = ("limits", "HEAT > 80", "HEAT != null and HEAT > 80", "$not(HEAT <= 80)")


@dataclass(frozen=True)
class Line:
    stages: tuple[str, ...]
    alarm: str
    delay: int
    is_named: bool
    is_doubtful: bool
    toggles: frozenset[int]
    """The seconds in which `heat` changes between cold and hot."""
    start: int
    length: int
    """The first second of the failure, and its length."""

    def request(self, failure: str) -> Json:
        """Returns the input of Engine.java for the failure `none`, `broken` or `unplugged`."""
        services, heat = self._services()
        seconds: list[Json] = [{"csv": None if at else f"tag,high,delay\n{heat},80,{self.delay}\n", "readings": []} for at in range(SECONDS)]
        for at, second in enumerate(seconds):
            failing = failure if self.start <= at < self.start + self.length else "none"
            raw = 5 if failing == "none" else Doubtful(5, "doubtful") if self.is_doubtful else Unreadable(NAN)
            values: dict[str, object] = {"raw": raw, "heat": HOT if sum(toggle <= at for toggle in self.toggles) % 2 else COLD}
            metadata = Reading(values, datetime.fromtimestamp(0, UTC)).metadata({"source": "in"} | ({"name": "p"} if self.is_named else {}))
            second["readings"] = [] if failing == "unplugged" else [{"sender": "in", "metadata": metadata}]
        return {"services": json.dumps({"microservices": services}), "seconds": seconds}

    def _services(self) -> tuple[Json, str]:
        """Returns the pipeline, and the path of `heat` at its end."""
        machine = {"machines": {"p": {"host": "p"}}} if self.is_named else {"host": "p"}
        chain: list[Json] = [{"modbus": machine | {"read": {"raw": "40001", "heat": "40002"}}}]
        raw, heat = "raw", "heat"
        for stage in self.stages:
            if stage in STAGES:
                chain.append({"compute": json.loads(json.dumps(STAGES[stage]).replace("RAW", raw).replace("HEAT", heat))})
                computed = STAGES[stage].get("set", {})
                raw, heat = "bar" if "bar" in computed else raw, "warm" if "warm" in computed else heat
            else:
                kind, function = stage.split()
                window = {"every": f"{WINDOW}s", "wait": "0s", "empty": kind == "empty", "fields": {raw: ["max"], heat: [function]}}
                # After a rule with `by`, a window needs `by` too, or its output lacks the name that a later rule needs.
                is_grouped = self.is_named or any("by" in rule.get("compute", {}) for rule in chain)
                chain.append({"window": window | ({"by": "machine.name"} if is_grouped else {})})
                raw, heat = f"{raw}.max", f"{heat}.{function}"
        when = {"when": self.alarm.replace("HEAT", heat), "for": f"{self.delay}s"}
        names = ["in", *(f"s{number}" for number in range(len(self.stages))), "limits"]
        services: Json = {
            name: {"readyMade": ready_made, "nextService": {"default": [{"name": following}]}}
            for name, ready_made, following in zip(names[:-1], chain, names[1:], strict=True)
        }
        return services | {"limits": {"readyMade": {"alarm": {"limits": "limits.csv"} if self.alarm == "limits" else when}}}, heat


def check(line: Line, healthy: list[Json], broken: list[Json], unplugged: list[Json]) -> None:
    """Raises AssertionError if a failure changes an unrelated alarm, unless `aionctl check` has warned about the pipeline."""
    if healthy[0]["warned"]:
        return
    assert _events(broken) == _events(healthy), "a broken tag changes the alarm on another"
    assert not any(second["lacking"] for second in [*healthy, broken[-1]]), "a field counts as blind without a cause"
    # The window in which the cable is pulled still has valid values.
    blind = range(line.start + WINDOW + 1, line.start + line.length)
    assert not [at for at, state in _events(unplugged) if state == "cleared" and at in blind], "an unplugged machine clears an alarm"


def _events(seen: list[Json]) -> list[tuple[int, str]]:
    return [(at, output["alarm"]["state"]) for at, second in enumerate(seen) for output in second["sent"]]


@st.composite
def lines(draw: st.DrawFn) -> Line:
    stages = draw(st.lists(st.sampled_from([*STAGES, *WINDOWS]), max_size=4, unique_by=lambda stage: stage if stage in STAGES else "window"))
    return Line(
        tuple(stages),
        draw(st.sampled_from(ALARMS)),
        draw(st.sampled_from([0, 3])),
        draw(st.booleans()),
        draw(st.sampled_from([False, False, True])),
        draw(st.frozensets(st.integers(0, SECONDS - 1), min_size=1, max_size=4)),
        draw(st.integers(1, 12)),
        draw(st.sampled_from([1, 5, 12])),
    )
