"""The reference model for shapes.py, which checks each origin's alarms against its true values. It shares no code with the rules."""

from model import FAULT_DELAY
from plants import NAN, Json
from shapes import BIT, ORIGINS, SHELVED_FOR, Shape


def check(shape: Shape, seen: list[Json]) -> None:
    """Raises AssertionError at the first second in which AION is wrong."""
    for now, second in enumerate(seen):
        assert shape.mixes or not second["mixing"], f"health alert without a cause at {now} s"
        assert not shape.mixes or second["mixing"] or now < shape.lag, f"mixes unnoticed at {now} s"
    if not shape.mixes:
        for origin in ORIGINS:
            _check_origin(shape, origin, seen)
        assert all(_origin(output) in tuple(ORIGINS) for second in seen for output in second["sent"]), "an alarm names no origin"


def _origin(output: Json) -> str:
    return str(output.get("machine", {}).get("name", ""))


def _verdict(alarm: str, values: Json) -> str:
    if alarm == "while" and values["run"] is False:
        return "stopped"
    if values["heat"] == NAN:
        return "broken"
    most = values["most"] if alarm == "setpoint" else 80
    if most == NAN or (alarm == "while" and values["run"] == NAN):
        return "blind"
    return "violated" if (values["heat"] >> BIT & 1 if alarm == "bit" else values["heat"] > most) else "normal"


def _check_origin(shape: Shape, origin: str, seen: list[Json]) -> None:
    verdicts = ["blind"] * shape.lag + [_verdict(shape.alarm, values) for values in shape.truth(origin)]
    raised, shelved, shelved_until = "", "", -1

    def last(seconds: int) -> set[str]:
        return set(verdicts[max(0, now - seconds) : now + 1])

    def before(seconds: int) -> set[str]:
        """Returns the verdicts of the preceding seconds. A delay that ends in this second ends before its reading counts."""
        return set(verdicts[max(0, now - seconds) : now]) if seconds else last(0)

    for now, second in enumerate(seen):
        where = f"'{origin}' at {now} s"
        for output in (one for one in second["sent"] if _origin(one) == origin):
            state, side = output["alarm"]["state"], output.get("side", "high")
            if state == "raised":
                returns = now - shelved_until in (0, 1)  # it may have been raised while shelved, and now be waiting to clear
                span = before(FAULT_DELAY if side == "invalid" else shape.delay)
                assert returns or not (raised or span & {"normal", "stopped"}), f"falsely raised: {where}"
                assert ("broken" if side == "invalid" else "violated") in last(now), f"raised without a cause: {where}"
                assert now >= shelved_until or (shelved, side) == ("invalid", "high"), f"raised while shelved: {where}"
                raised = side
            elif state == "cleared":
                over = verdicts[now] != "broken" if raised == "invalid" else before(shape.clear_delay) == {"normal"}
                assert over or verdicts[now] == "stopped", f"falsely cleared: {where}"
                raised = ""
            elif state == "shelved":
                shelved, shelved_until = side, now + SHELVED_FOR
        muted = now <= shelved_until
        assert raised == "high" or last(shape.delay) != {"violated"} or (muted and shelved == "high"), f"missed violation: {where}"
        assert raised or muted or last(FAULT_DELAY) != {"broken"}, f"broken sensor rings nothing: {where}"
        assert not raised or not (last(shape.clear_delay) == {"normal"} or verdicts[now] == "stopped"), f"not cleared: {where}"
        if shape.alarm != "when":
            blind = any(one["machine"] in ("", origin) for one in second["blind"])
            assert blind == (verdicts[now] in ("blind", "broken")), f"wrong coverage: {where}"
