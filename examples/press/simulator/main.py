"""Simulates a press, a gauge and a mail server. Every minute, the press reaches 200 bar for ten seconds, and a part is measured."""

import asyncio
import math
import random
import time

import mail_server
import modbus_server
from surroundings import SERVICES_DIR

INBOX = SERVICES_DIR / "inbox"
START_TIME = time.monotonic()


def registers() -> list[int]:
    """Returns the stroke count in registers 0 and 1, and the pressure in register 4, where 5,000 to 25,000 means 0 to 250 bar."""
    strokes = int(time.monotonic() - START_TIME)
    bar = (200 if 40 <= strokes % 60 < 50 else 100) + 8 * math.sin(strokes)
    return [strokes >> 16, strokes, 0, 0, round(5_000 + bar * 80), 0]


async def main() -> None:
    await mail_server.start()
    await modbus_server.start(5020, registers)
    INBOX.mkdir(exist_ok=True)
    while True:
        (INBOX / "gauge.csv").write_text(f"part,mm\nP{int(time.time())},{random.gauss(10, 0.02):.2f}\n")
        await asyncio.sleep(60)


if __name__ == "__main__":
    asyncio.run(main())
