"""Simulates a sensor for each row of limits.csv, their MQTT broker, and a mail server.

Once an hour, fridge f07 gets warm, f12 stops sending, and f16 defrosts.
"""

import asyncio
import csv
import itertools
import json
import math
import random

import mail_server
from mqtt_broker import Broker
from surroundings import SERVICES_DIR

LIMITS = SERVICES_DIR / "limits.csv"
PORT = 1884
EVERY = 5


def readings(fridge: str, most: float, minute: float) -> dict[str, float | bool]:
    if fridge == "f12" and 2 < minute < 25:
        return {}
    defrost = fridge == "f16" and minute < 20
    warm = defrost or (fridge == "f07" and minute < 30)
    swing = math.sin(minute * math.tau / 10 + sum(fridge.encode()))
    return {"door": not warm and random.random() < 0.05, "defrost": defrost, "temp": round(most + (4 if warm else -2) + swing, 1)}


async def main() -> None:
    await mail_server.start()
    broker = Broker()
    await broker.start(PORT)
    for second in itertools.count(step=EVERY):
        for row in csv.DictReader(LIMITS.read_text(encoding="utf-8-sig").splitlines()):
            for what, value in readings(row["fridge"], float(row["most"] or 0), second / 60 % 60).items():
                broker.publish(f"shop/{row['fridge']}/{what}", json.dumps(value))
        await asyncio.sleep(EVERY)


if __name__ == "__main__":
    asyncio.run(main())
