"""The measurements of `benchmarks/ready-made modbus-units`, on an AION that runs. Arguments: seconds for each side, the base of AION's ports."""

import itertools
import statistics
import termios
import time
from collections import defaultdict

from modbus.test_counterpart import Wire
from ready_made import HOME, SECONDS, apply, until

UNITS = range(1, 31)
DEAD = 15
BAUD = 19_200
# A request of 8 bytes, an answer of 13, and 5 ms for the meter. A pseudo-terminal itself takes no time.
EXCHANGE = (8 + 13) * 11 / BAUD + 0.005
CYCLES = {1_000: "time to spare", 10: "a full wire"}  # `every`, in milliseconds


class Meters:
    """Notes when each unit is asked."""

    def __init__(self) -> None:
        self.dead = False
        self.asked: dict[int, list[float]] = defaultdict(list)

    def ignores(self, unit: int, *_: int) -> bool:
        self.asked[unit].append(time.monotonic())
        return self.dead and unit == DEAD

    def cycles(self, since: float, before: float) -> list[float]:
        """Seconds between two readings of each unit that stays alive."""
        pairs = (pair for unit in UNITS if unit != DEAD for pair in itertools.pairwise(self.asked[unit][:]))
        return [later - earlier for earlier, later in pairs if since <= earlier and later <= before]


def measure(every: int) -> str:
    meters = Meters()
    with Wire(UNITS) as wire:
        wire.ignores, wire.delay, wire.baud = meters.ignores, lambda *_: EXCHANGE, termios.B19200
        read = {"power": "40011 REAL", "energy": "40013 UDINT"}
        settings = {"serial": wire.plug(HOME.parent / f"tty{every}"), "baud": BAUD, "every": every, "read": read}
        source = {"readyMade": {"modbus": settings | {"units": [{"unit": unit} for unit in UNITS]}}, "nextService": {"default": [{"name": "rows"}]}}
        apply({"meters": source, "rows": {"readyMade": {"sql": {"url": "sqlite:meters.db", "table": "readings"}}}})
        until(lambda: len(meters.asked[DEAD]) > 2, "readings")
        began = time.monotonic()
        time.sleep(SECONDS)
        died, meters.dead = time.monotonic(), True
        until(lambda: sum(at > died for at in meters.asked[DEAD]) > 1, "the time-out")
        noticed = time.monotonic()
        time.sleep(SECONDS)
        alive, dying, dead = meters.cycles(began, died), meters.cycles(began, noticed), meters.cycles(noticed, time.monotonic())
        apply({})
    mean, longest = statistics.mean(alive), max(alive)
    ratios = f"{statistics.mean(dead) / mean:.2f} x | {max(dead) / longest:.2f} x"
    return f"| {every} ms, {CYCLES[every]} | {mean * 1000:.0f}, {longest * 1000:.0f} | {ratios} | 1.2 x | {max(dying) * 1000:.0f} |"


if __name__ == "__main__":
    print(
        f"| `every`, for {len(UNITS)} units at {BAUD} baud | cycle with all alive: mean, longest, ms | with one dead: mean | longest | target", end=""
    )
    print(" | the cycle in which it dies, ms |\n|---|---|---|---|---|---|")
    for milliseconds in CYCLES:
        print(measure(milliseconds), flush=True)
