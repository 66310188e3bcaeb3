"""The reference model, which checks AION's alarms for one tag against the tag's true values. It shares no code with the rules."""

from plants import DOUBTFUL, FULL_EVERY, LOW, NAN, SECONDS, UNREAD, WINDOW, Json, Plant, Row, Value

# The times that docs/ready-made/alarm.md promises, in seconds.
FAULT_DELAY, REMOVAL, SPARE = 5, 30, 15


def side_of(value: Value, row: Row | None, hysteresis: bool = False) -> str:
    if row is None or isinstance(value, str):
        return "unknown"
    margin = row.hysteresis * hysteresis
    return "high" if value > row.high - margin else "low" if value < LOW + margin else "ok"


class TagModel:
    def __init__(self, plant: Plant, number: int, tag: str) -> None:
        self.plant, self.machine, self.tag = plant, plant.machines()[number].name, tag
        self.truth, self.outages = plant.truth(number, tag), plant.away(number)
        self.lists = [plant.lists[max(at for at in plant.lists if at <= second)] for second in range(SECONDS)]
        self.rows = [next((row for row in reversed(rows) if row.tag == tag and row.machine in ("", self.machine)), None) for rows in self.lists]
        self.lag = 2 * WINDOW if plant.between == "window" else 0
        # A window refuses a reading that lacks one of its fields.
        self.away = self.outages | {second for second, value in enumerate(plant.truth(number, "bar")) if self.lag and value == UNREAD}
        self.silence = 2 * max(1 + FULL_EVERY * plant.only_changes, self.lag // 2) + SPARE
        self.readable = ["away" if second in self.away else value for second, value in enumerate(self.truth)]
        self.removals: set[int] = set()

    def check(self, seen: list[Json]) -> None:
        """Raises AssertionError at the first second in which AION is wrong."""
        if self.lag and self.tag == "heat" and self.plant.deadband is not None and self.away != self.outages:
            return  # its partial readings pass such a window and its full ones do not, which this model can't follow
        raised, field = "", self.plant.field(self.tag)
        for now, second in enumerate(seen):
            where = f"'{self.machine}' {self.tag} at {now} s"
            for output in second["sent"]:
                if (output.get("machine", {}).get("name", ""), output["tag"]) != (self.machine, field):
                    continue
                if output["alarm"]["state"] == "raised":
                    assert not raised, f"raised twice: {where}"
                    raised = output["side"]
                    assert self._may_raise(now, raised), f"falsely raised: {where}"
                else:
                    assert self._may_end(now, raised, output["alarm"]), f"falsely cleared: {where}"
                    raised = ""
                    if "reason" in output["alarm"]:
                        self.removals.add(now)
            if row := self.rows[now]:
                blind = [one for one in second["blind"] if one["machine"] in ("", self.machine) and one["tag"] in ("", field)]
                fault = self._fault(now, row, raised, blind)
                assert not fault, f"{fault}: {where}"

    def _fault(self, now: int, row: Row, raised: str, blind: list[Json]) -> str:
        def last(seconds: int) -> range:
            return range(now - seconds - self.lag, now + 1)

        def always(seconds: int, *sides: str, hysteresis: bool = False) -> bool:
            return all(at >= 0 and self.rows[at] == row and side_of(self.readable[at], row, hysteresis) in sides for at in last(seconds))

        # After an edit, a delay starts with the next full reading.
        edited = FULL_EVERY if any(at and at in last(FULL_EVERY + row.delay) for at in self.plant.lists) else 0
        settled = all(self.lists[at] == self.lists[now] for at in last(FULL_EVERY + FAULT_DELAY) if at >= 0)
        pause = FULL_EVERY if self.lag and self.plant.only_changes else 0  # a window without a kanban sends nothing
        if not blind and any(raised != side and always(row.delay + edited, side) for side in ("low", "high")):
            return "missed violation"
        if not blind and always(self.silence if self.away.intersection(last(0)) else pause, "unknown"):
            return "unknown looks normal"
        # A tag has one alarm at a time. Its sensor alarm starts only after the alarm of a removed row has ended. Until then the limit is blind.
        starting = blind and self.removals.intersection(last(FULL_EVERY + FAULT_DELAY))
        if not raised and settled and not starting and all(at >= 0 and self.readable[at] in (NAN, DOUBTFUL) for at in last(FAULT_DELAY + pause)):
            return "broken sensor rings nothing"
        if blind and settled and always(FULL_EVERY + pause, "ok", "low", "high"):
            return "blind without a cause"
        if raised and set(self.rows[:now]) == {row} and always(pause, "ok", hysteresis=True):
            return "not cleared"
        return ""

    def _may_raise(self, now: int, side: str) -> bool:
        """Returns whether the alarm may be raised now. A value holds until the next readable one, so a delay continues in an outage."""
        if side == "invalid":
            return any(value in (NAN, DOUBTFUL, UNREAD) for value in self.truth[max(0, now - FAULT_DELAY - self.lag) : now + 1])
        rows = {row for row in self.rows[max(0, now - 1) : now + 1] if row}
        return any(self._holds(start, now, row, side) for row in rows for start in range(now - row.delay + 1))

    def _holds(self, start: int, now: int, row: Row, side: str) -> bool:
        # Only the last value of a window counts.
        later = (at for at in range(start, now - self.lag) if not self.lag or at % WINDOW == WINDOW - 1)
        sides = ({side_of(self.readable[at], its) for its in (row, self.rows[at], self.rows[min(now, at + self.lag // 2)])} for at in (start, *later))
        return side in next(sides) and all(one & {side, "unknown"} for one in sides)

    def _may_end(self, now: int, side: str, alarm: Json) -> bool:
        if "reason" in alarm:
            owners = [row and row.machine for row in self.rows]
            gone = now >= REMOVAL and owners[0] not in owners[now - REMOVAL : now + 1]
            return gone and alarm["text"].startswith("No longer checked") and all(row.tag != "Bar" for row in self.lists[now])
        values = self.readable[max(0, now - self.lag) : now + 1]
        return any(side_of(value, self.rows[now], hysteresis=True) not in (side, "unknown") for value in values)
