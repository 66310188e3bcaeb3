"""outage.py WORK FIRST_PORT PLCS READINGS PG_CTL...: reads the PLCs ten times as fast while PostgreSQL is away, then sees the rows arrive."""

import asyncio
import contextlib
import shutil
import subprocess
import sys
import threading
import time
from pathlib import Path

import pg8000.native
from disk_cost import processes
from files import DATABASE, TAGS
from row import PATIENCE, Plant, hear_aion, serve

AIONCTL = Path(__file__).parents[2] / "scripts/aionctl"
LIVE, RAISED = "deadband: 0", "deadband: 0, every: 100ms"
# The first tag counts the readings of its PLC, in 16 bits.
OUT_OF_STEP = """SELECT count(*) FROM (SELECT value - lag(value) OVER (PARTITION BY plc ORDER BY arrival) AS step FROM aion WHERE tag = :tag) AS steps
WHERE step NOT IN (1, -65535)"""


class Run:
    """An AION that runs, with its PLCs and its database."""

    def __init__(self, work: Path, first_port: int, plcs: int) -> None:
        self.disk, self.port = work / "aion", first_port + DATABASE
        self.plant = Plant("AION", plcs, alarm_every=100)
        threading.Thread(target=asyncio.run, args=(serve([self.plant], first_port),), daemon=True).start()
        threading.Thread(target=hear_aion, args=(self.plant, work), daemon=True).start()

    def query(self, statement: str, **values: str) -> int:
        """The first value of the answer; 0 while AION has not created its table."""
        with pg8000.native.Connection("postgres", host="127.0.0.1", port=self.port) as database, contextlib.suppress(pg8000.native.DatabaseError):
            return int((database.run(statement, **values) or [[0]])[0][0])
        return 0

    def stored(self) -> int:
        return self.query("SELECT count(*) FROM aion WHERE tag = :tag", tag=TAGS[0])

    def change(self, old: str, new: str) -> None:
        file = self.disk / "services.yml"
        file.write_text(file.read_text().replace(old, new))
        subprocess.run(["env", f"STATE={self.disk}/state", AIONCTL, "apply", "-f", file], stdout=sys.stderr, check=True)

    def mebibytes(self) -> float:
        return sum(usage.mebibytes for usage in processes(self.disk).values())

    def until_stored(self, readings: int) -> None:
        stored, moved = 0, time.monotonic()
        while stored < readings:
            time.sleep(5)
            if (now := self.stored()) > stored:
                stored, moved = now, time.monotonic()
            elif time.monotonic() > moved + PATIENCE:
                raise SystemExit(f"{stored} of {readings} readings have their rows, and none came for {PATIENCE} s")


def main(run: Run, readings: int, pg_ctl: list[str]) -> None:
    plant = run.plant
    run.until_stored(1)
    run.query("ALTER TABLE aion ADD arrival BIGSERIAL")
    run.change(LIVE, RAISED)
    run.until_stored(sum(plant.readings) + 15_000)  # for the compilers
    memory, used, first, began = run.mebibytes(), shutil.disk_usage(run.disk).used, sum(plant.readings), time.monotonic()

    subprocess.run([*pg_ctl, "stop"], cwd="/", stdout=sys.stderr, check=True)
    plant.alarming, most_memory, most_used = True, memory, used
    while sum(plant.readings) < first + readings:
        before = sum(plant.readings)
        time.sleep(10)
        most_memory, most_used = max(most_memory, run.mebibytes()), max(most_used, shutil.disk_usage(run.disk).used)
        print(f"  {before - first} readings, {run.mebibytes():.0f} MiB, {(shutil.disk_usage(run.disk).used - used) / 1e6:.0f} MB", file=sys.stderr)
        if sum(plant.readings) == before:
            raise SystemExit(f"the PLCs are not read any more, after {before - first} readings")
    plant.alarming, last, away = False, sum(plant.readings), time.monotonic() - began
    run.change(RAISED, LIVE)

    subprocess.run([*pg_ctl, "start"], cwd="/", stdout=sys.stderr, check=True)
    run.until_stored(run.stored() + 1)
    stored, began = run.stored(), time.monotonic()
    run.until_stored(last)
    rate = (run.stored() - stored) / (time.monotonic() - began)

    print(f"| {last - first} readings, {(last - first) / away:.0f} a second, while the database is away | |\n|---|---|")
    print(f"| {len(plant.delays)} alarms, to raised: median; p99; slowest | {'; '.join(f'{plant.percentile(p):.0f}' for p in (0.5, 0.99, 1))} ms |")
    print(f"| most disk, more than before | {(most_used - used) / 1e6:.0f} MB |")
    print(f"| most memory, more than before | {most_memory - memory:.0f} MiB |")
    print(f"| readings stored a second afterwards | {rate:.0f} |")
    print(f"| readings missing, repeated or out of order | {run.query(OUT_OF_STEP, tag=TAGS[0])} |")


if __name__ == "__main__":
    main(Run(Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])), int(sys.argv[4]), sys.argv[5:])
