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

LIMITS_FILE = SERVICES_DIR / "limits.csv"
PORT = 1884
INTERVAL_SECONDS = 5


def readings(fridge: str, max_temperature: float, minute: float) -> dict[str, float | bool]:
    if fridge == "f12" and 2 < minute < 25:
        return {}
    defrost = fridge == "f16" and minute < 20
    warm = defrost or (fridge == "f07" and minute < 30)
    oscillation = math.sin(minute * math.tau / 10 + sum(fridge.encode()))
    return {"door": not warm and random.random() < 0.05, "defrost": defrost, "temp": round(max_temperature + (4 if warm else -2) + oscillation, 1)}


async def main() -> None:
    await mail_server.start()
    broker = Broker()
    await broker.start(PORT)
    for second in itertools.count(step=INTERVAL_SECONDS):
        for row in csv.DictReader(LIMITS_FILE.read_text(encoding="utf-8-sig").splitlines()):
            # The column "most" is the fridge's maximum temperature.
            for sensor, value in readings(row["fridge"], float(row["most"] or 0), second / 60 % 60).items():
                broker.publish(f"shop/{row['fridge']}/{sensor}", json.dumps(value))
        await asyncio.sleep(INTERVAL_SECONDS)


if __name__ == "__main__":
    asyncio.run(main())
