"""Simulates a PLC with 100 registers for each row of plcs.csv.

A tenth of the registers change every second. Three registers exceed their limits for part of every ten-minute period.
"""

import asyncio
import csv
import functools
import math
import time

import modbus_server
from surroundings import SERVICES_DIR

# The start time of the simulation.
BEGAN = time.monotonic()
# Maps PLC and register to the range of minutes in which the value is too high. The tags are temperature1, pressure1 and level3.
FAULTS = {(7, 0): (0, 6), (23, 20): (0.5, 3), (41, 82): (2, 8)}


def registers(plc: int) -> list[int]:
    seconds = time.monotonic() - BEGAN
    values = [300 + (plc * 37 + register * 11) % 200 for register in range(100)]
    for register in range(0, 100, 10):
        values[register] += round(60 * math.sin(seconds / 8 + plc + register))
    for (faulty_plc, register), (start_minute, end_minute) in FAULTS.items():
        if faulty_plc == plc and start_minute <= seconds / 60 % 10 < end_minute:
            values[register] += 600
    return values


async def main() -> None:
    for plc, row in enumerate(csv.DictReader((SERVICES_DIR / "plcs.csv").read_text(encoding="utf-8-sig").splitlines()), 1):
        await modbus_server.start(int(row["Port"]), functools.partial(registers, plc))
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
