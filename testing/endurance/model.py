"""Checks a run by comparing its inputs and outputs. Relies only on the manual's guarantees, not on AION's code or the steps."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from itertools import accumulate, groupby, pairwise
from typing import Any

# The machines. UNATTENDED and FLAPPING alternate between hot and cool, and no operator acts on the alarms of UNATTENDED. STEADY is always hot. QUIET
# sends a single hot reading.
UNATTENDED, FLAPPING, STEADY, QUIET = "a", "b", "c", "d"
# In seconds. MAX_AGE is the maximum age of a PLC write. DECIDED is the longest `for` or `clearAfter` plus a margin. NOTICED is the time within which
# the health check must notice a stalled flow.
MAX_AGE, DECIDED, NOTICED = 5, 3, 90
# COSTLY names the shapes of readings that are too costly for the two splits. A reading with a shape in SPLIT gives PAIRS rows.
COSTLY, SPLIT, PAIRS = ("wide", "crossed"), ("narrow", "deep"), 6
# The number of requests that the slow receiver makes for a reading of the shape "load".
LOADS = 100

Row = dict[str, Any]


@dataclass
class Reading:
    """A reading sent to the inlet. An unconfirmed one may or may not arrive. Odd phases are hot. Times are seconds since 1970."""

    n: int
    machine: str
    phase: int
    order: int | None = None
    command: bool = False
    confirmed: bool = False
    sent: float = 0
    answered: float = 0
    shape: str = ""


@dataclass
class History:
    """Records the inputs and outputs of a run. Each list is in the order of arrival."""

    readings: list[Reading] = field(default_factory=list)
    # The action and the machine of each operator action that AION has accepted.
    actions: list[tuple[str, str]] = field(default_factory=list)
    rows: list[Row] = field(default_factory=list)
    copies: list[int] = field(default_factory=list)
    archived: list[int] = field(default_factory=list)
    # The number and time of each confirmed meter reading. The next two lists have the numbers in the meters' table and windows.
    metered: list[tuple[int, float]] = field(default_factory=list)
    meter_rows: list[int] = field(default_factory=list)
    meter_sums: list[int] = field(default_factory=list)
    subjects: list[str] = field(default_factory=list)
    # The handler's count in each request of the lookup.
    lookups: list[int] = field(default_factory=list)
    # The reading's number and the part in each request of the slow receiver.
    loads: list[tuple[int, int]] = field(default_factory=list)
    # The reading's number and the time of each PLC write.
    writes: list[tuple[int, float]] = field(default_factory=list)
    # The time, the number of rows, and whether AION reported good health, for each poll.
    health: list[tuple[float, int, bool]] = field(default_factory=list)
    # The alarms and dead letters that AION lists at the end of the run.
    alarms: list[Row] = field(default_factory=list)
    dead: list[Row] = field(default_factory=list)


def violations(history: History) -> list[str]:
    checks = (counts, meters, lookups, edits, loads, seconds, orders, splits, alarms, standing_alarms, writes, dead, health)
    return [found for check in checks for found in check(history)]


def some(what: str, found: Iterable[object]) -> Iterator[str]:
    if listed := list(found):
        yield f"{what} ({len(listed)}): {', '.join(map(str, listed[:8]))}"


def windows(history: History, *, short: bool) -> list[Row]:
    return [row for row in history.rows if "window" in row and ("state" in row) == short]


def counts(history: History) -> Iterator[str]:
    tallied = [row for row in history.rows if "tally" in row and "booked" not in row and "edit" not in row]
    outputs = {
        "the short windows": [n for row in windows(history, short=True) for n in row["n"]["list"]],
        "the long windows": [n for row in windows(history, short=False) for inner in row["n"]["list"] for n in inner["list"]],
        "the rows with orders": [row["n"] for row in history.rows if "joined" in row],
        "the handler": [row["n"] for row in tallied],
        "the second device": history.copies,
    }
    for output, numbers in outputs.items():
        times = Counter(numbers)
        yield from some(f"readings missing in {output}", (one.n for one in history.readings if one.confirmed and not times[one.n]))
        yield from some(f"readings counted twice in {output}", (n for n in times if times[n] > 1))
    large = (one.n for one in history.readings if one.confirmed and one.shape == "large")
    yield from some("readings missing in the archive", sorted(set(large) - set(history.archived)))
    tallies = sorted(row["tally"] for row in tallied)
    yield from some("the handler's count repeats or jumps", (after for before, after in pairwise([0, *tallies]) if after != before + 1))


def meters(history: History) -> Iterator[str]:
    """Checks the meters' readings. The meters never stop, so only readings up to the inlet's last one must have arrived."""
    due = [n for n, at in history.metered if at <= history.readings[-1].sent]
    for output, numbers in {"table": history.meter_rows, "windows": history.meter_sums}.items():
        times = Counter(numbers)
        yield from some(f"readings missing in the meters' {output}", (n for n in due if not times[n]))
        yield from some(f"readings counted twice in the meters' {output}", (n for n in times if times[n] > 1))


def is_bypassed(parked: Row) -> bool:
    return parked["service"] == "lookup" and "rerouted the pipeline" in parked["reason"]


def lookups(history: History) -> Iterator[str]:
    """Checks that requests keep their order, and that each reading reaches the ledger once, unless a moved edge dead-lettered it.

    A request may be repeated.
    """
    yield from some("lookups out of order", (after for before, after in pairwise(dict.fromkeys(history.lookups)) if after < before))
    times = Counter(row["n"] for row in history.rows if "booked" in row)
    known = set(times) | {one["kanban"]["metadata"]["n"] for one in history.dead if is_bypassed(one)}
    yield from some("neither in the ledger nor parked", (one.n for one in history.readings if one.confirmed and one.n not in known))
    yield from some("readings counted twice in the ledger", (n for n in times if times[n] > 1))


def edits(history: History) -> Iterator[str]:
    """Checks that an edit's settings never run on the routes of an earlier edit. Changing the probe's kind may repeat a reading."""
    rows = [row for row in history.rows if "sink" in row]
    yield from some("readings on the routes before their edit", (row["n"] for row in rows if row["edit"] > row["sink"]))
    arrived = {row["n"] for row in rows}
    yield from some("readings missing after the probe", (one.n for one in history.readings if one.confirmed and one.n not in arrived))


def loads(history: History) -> Iterator[str]:
    """Checks that the slow receiver gets each part of each reading at least once."""
    parts = Counter(n for n, _ in set(history.loads))
    due = (one.n for one in history.readings if one.confirmed and one.shape == "load")
    yield from some("readings incomplete at the slow receiver", (n for n in due if parts[n] != LOADS))


def seconds(history: History) -> Iterator[str]:
    """Checks that windows, which may overlap after a change, together count no more seconds than they cover."""
    spans = defaultdict(list)
    for row in windows(history, short=True):
        start, end = (datetime.fromisoformat(row["window"][edge]).timestamp() for edge in ("start", "end"))
        spans[row["machine"]].append((start, end, sum(row["state"]["seconds"].values()), row["window"]["start"]))
    twice = []
    for machine, group in spans.items():
        first = last = booked = 0.0
        for start, end, length, label in sorted(group):
            if start >= last:
                first, booked = start, 0
            last, booked = max(last, end), booked + length
            if booked > last - first + 0.01:
                twice.append(f"{machine} at {label}")
    yield from some("seconds counted twice", twice)


def orders(history: History) -> Iterator[str]:
    """Checks that the rule never forgets a machine's order, which the machine sends only once."""
    named = {one.machine: one.order for one in history.readings if one.order is not None}
    yield from some("readings without their order", (row["n"] for row in history.rows if "joined" in row and row["order"] != named[row["machine"]]))


def splits(history: History) -> Iterator[str]:
    """Checks that each reading is either split completely or dead-lettered completely."""
    rows = Counter(row["n"] for row in history.rows if isinstance(row.get("parts"), int))
    parked = {one["kanban"]["metadata"]["n"] for one in history.dead if one["service"] == "each"}
    for one in history.readings:
        due = (PAIRS if one.shape in SPLIT else 0, one.shape in COSTLY)
        found = (rows[one.n], one.n in parked)
        if found != due and (one.confirmed or any(found)):
            yield f"the {one.shape} reading {one.n} should have (rows, parked) = {due}, and has {found}"


def events(history: History, rule: str, machine: str) -> list[Row]:
    return [row for row in history.rows if "alarm" in row and row["alarm"]["text"].startswith(rule) and row["machine"] == machine]


def alarms(history: History) -> Iterator[str]:
    for machine in (UNATTENDED, FLAPPING, STEADY, QUIET):
        for rule in ("hot", "spare"):
            yield from some(f"alarm {rule} of {machine} is out of turn", out_of_turn(events(history, rule, machine)))
        transitions = [row["alarm"] for row in events(history, "hot", machine) if row["alarm"]["state"] in ("raised", "cleared")]
        yield from some("mails missing", sorted({f"{machine} {alarm['state']} {alarm['since']}" for alarm in transitions} - set(history.subjects)))
    confirmed = [one for one in history.readings if one.machine == UNATTENDED and one.confirmed]
    phases = [list(group) for _, group in groupby(confirmed, lambda one: one.phase)]
    lasting = {group[0].phase for group in phases if group[-1].sent - group[0].answered > DECIDED}
    decided = {row["phase"] for row in events(history, "hot", UNATTENDED)}
    yield from some("phases without their raised or cleared", (phase for phase in sorted(lasting - decided) if phase - 1 in lasting))


def out_of_turn(rows: list[Row]) -> Iterator[str]:
    allowed, shelved = {"raised"}, False
    for row in rows:
        state = row["alarm"]["state"]
        if state in ("raised", "cleared"):
            if state not in allowed or (state == "raised" and shelved) or (state == "raised") != (row["phase"] % 2 == 1):
                yield f"{state} by reading {row['n']}"
            allowed = {"raised", "cleared"} - {state}
        elif state != "seen":
            shelved = state == "shelved"
            # An alarm whose condition still holds when its shelving ends is raised again.
            allowed.add("raised")


def standing_alarms(history: History) -> Iterator[str]:
    for machine in (STEADY, QUIET):
        listed = {alarm["text"].split()[0]: alarm for alarm in history.alarms if alarm["by"] == {"machine": machine}}
        yield from some(f"alarms of {machine} are gone", (rule for rule in ("hot", "spare") if rule not in listed))
        seen = shelved = False
        for action in (action for action, group in history.actions if group == machine):
            seen = action != "unshelve" or (seen and not shelved)
            shelved = action == "shelve" or (shelved and action == "seen")
        if "hot" in listed and (seen, shelved) != (bool(listed["hot"]["seen"]), bool(listed["hot"]["shelved"])):
            yield f"the alarm of {machine} should have seen={seen} and shelved={shelved}: {listed['hot']}"


def writes(history: History) -> Iterator[str]:
    commands = {one.n: one for one in history.readings if one.command and one.confirmed}
    times = Counter(n for n, _ in history.writes)
    refused = {one["kanban"]["metadata"]["n"] for one in history.dead if one["service"] == "plc"}
    yield from some("written to the PLC twice", (n for n in times if times[n] > 1))
    # The extra second allows for the delay to the PLC on a busy machine.
    yield from some("written to the PLC late", (n for n, at in history.writes if n in commands and at > commands[n].answered + MAX_AGE + 1))
    yield from some("neither written to the PLC nor dead", (n for n in commands if not times[n] and n not in refused))


def dead(history: History) -> Iterator[str]:
    """Checks for unexpected dead letters. The manual allows an expired or uncertain write, a too costly split, and a bypassed backlog."""
    others = (one for one in history.dead if one["service"] not in ("plc", "each") and not is_bypassed(one))
    yield from some("parked", (f"{one['queue']} of {one['service']}: {one['reason']}" for one in others))


def health(history: History) -> Iterator[str]:
    for rows, group in groupby(history.health, lambda look: look[1]):
        looks = list(group)
        if looks[-1][0] - looks[0][0] > NOTICED and all(is_healthy for _, _, is_healthy in looks):
            yield f"health was good while the flow stood for {looks[-1][0] - looks[0][0]:.0f} s after row {rows}"
    yield from unnoticed(history, "the short windows stood", lambda row: "window" in row and "state" in row)
    yield from unnoticed(history, "the alarm hot was blind", lambda row: "alarm" in row and row["alarm"]["text"].startswith("hot"))


def unnoticed(history: History, what: str, is_output: Callable[[Row], bool]) -> Iterator[str]:
    """Checks that the health does not stay good for long while outputs are missing. Two whole phases of a machine must give an output."""
    outputs = list(accumulate(map(is_output, history.rows), initial=0))
    for (count, is_healthy), group in groupby(history.health, lambda look: (outputs[min(look[1], len(history.rows))], look[2])):
        times = [time for time, _, _ in group]
        due = (one for one in history.readings if one.confirmed and times[0] < one.sent and one.answered < times[-1] - NOTICED)
        if is_healthy and len({one.phase for one in due if one.machine == UNATTENDED}) > 3:
            yield f"health was good while {what} for {times[-1] - times[0]:.0f} s after its row {count}"
