"""outage.py WORK FIRST_PORT PLCS READINGS PG_CTL...: measures how AION copes with a long outage of PostgreSQL.

During the outage, AION compresses the waiting readings into packs, and stores those in the spill, a queue on disk. This script stops
PostgreSQL for READINGS readings, polled at ten times the normal rate, and then pads the spill to the size of three days. It kills
RabbitMQ and AION before and after the padding. Finally it restarts PostgreSQL and checks the rows.
"""

import asyncio
import contextlib
import gzip
import shutil
import signal
import subprocess
import sys
import threading
import time
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import pg8000.native
from aion_run import AionRun
from disk_cost import processes
from files import DATABASE, TAGS
from row import ALARM_EVERY, ALARMS, PATIENCE, Plant, connect, hear_aion, serve

THREE_DAYS = 13_000_000
FRESH = 2  # an alarm counts as fresh if its reading is at most this old
AT_ONCE = 20  # these copies share one disk sync
# The queue of the packs, and the queue of the readings that wait to be packed.
SPILL, INTAKE = "spill.before.history.001", "before.history.001.next"
UNPACKED = 2_500  # an upper bound of the readings that the service broker buffers before packing them
# The settings in services.yml for the normal and the tenfold polling rate.
LIVE, RAISED = "deadband: 0", "deadband: 0, every: 100ms"
# Counts missing, repeated and reordered readings. The first tag is a 16-bit counter, so it must grow by 1 or wrap around.
OUT_OF_STEP = """SELECT count(*) FROM (SELECT value - lag(value) OVER (PARTITION BY plc ORDER BY arrival) AS step FROM aion WHERE tag = :tag) AS steps
WHERE step NOT IN (1, -65535)"""


class Size(NamedTuple):
    memory: float  # MiB
    disk: float  # MB


class Run:
    """A running AION with its simulated PLCs and its database."""

    def __init__(self, aion: AionRun, work: Path, first_port: int, plcs: int) -> None:
        self.aion, self.disk, self.port = aion, work / "aion", first_port + DATABASE
        self.plant = Plant("AION", plcs, alarm_every=100)
        threading.Thread(target=asyncio.run, args=(serve([self.plant], first_port),), daemon=True).start()

    def query(self, statement: str, **values: str) -> int:
        """Returns the first value of the result, or 0 if AION has not created its table yet."""
        with pg8000.native.Connection("postgres", host="127.0.0.1", port=self.port) as database, contextlib.suppress(pg8000.native.DatabaseError):
            return int((database.run(statement, **values) or [[0]])[0][0])
        return 0

    def stored(self) -> int:
        return self.query("SELECT count(*) FROM aion WHERE tag = :tag", tag=TAGS[0])

    def size(self) -> Size:
        size = Size(sum(usage.mebibytes for usage in processes(self.disk).values()), shutil.disk_usage(self.disk).used / 1e6)
        print(f"  {sum(self.plant.readings)} readings, {size.memory:.0f} MiB, {size.disk:.0f} MB", file=sys.stderr)
        return size

    def kills(self) -> str:
        """Kills RabbitMQ and then AION's all-in-one process, and returns both recovery times as a table cell."""
        return "; ".join(f"{self.seconds_to_alarm(kill):.0f} s" for kill in (self.aion.kill_rabbitmq, self.aion.kill_all_in_one))

    def seconds_to_alarm(self, kill: Callable[[], None]) -> float:
        began = time.monotonic()
        kill()
        # One PLC must exceed its limit in every cycle, or the result would include the wait for that.
        self.plant.alarm_every, self.plant.alarming = ALARM_EVERY, True
        with connect(self.disk.parent) as connection:
            for _, alarm, _ in connection.channel().consume(ALARMS, auto_ack=True, inactivity_timeout=PATIENCE):
                if not alarm:
                    raise SystemExit(f"no alarm came for {PATIENCE} s after a kill")
                # The flow id is a UUIDv7 that starts with the time of the reading.
                if time.time() - (uuid.UUID(str(alarm.correlation_id)).int >> 80) / 1000 < FRESH:
                    break
        self.plant.alarming = False
        return time.monotonic() - began

    def pad_spill(self, readings: int) -> Iterator[Size]:
        """Pads the spill queue with copies of its oldest pack. Producing that many real readings would take seven hours."""
        with connect(self.disk.parent) as connection:
            # Closing the channel returns the unacknowledged pack to the queue.
            with connection.channel() as lent:
                _, properties, pack = lent.basic_get(SPILL)
            assert pack, "the outage was too short for a spill"
            channel = connection.channel()
            channel.tx_select()
            # The first four bytes of a pack are its number of readings.
            for number in range(0, readings // int.from_bytes(gzip.decompress(pack)[:4]), AT_ONCE):
                for _ in range(AT_ONCE):
                    channel.basic_publish("", SPILL, pack, properties)
                channel.tx_commit()
                if number % 5_000 == 0:
                    yield self.size()

    def messages(self, queue: str) -> int:
        with connect(self.disk.parent) as connection:
            return int(connection.channel().queue_declare(queue, passive=True).method.message_count or 0)

    def until_packed(self, readings: int) -> None:
        """Waits until the first `readings` readings are in the spill, so that the padding does not overtake them.

        After a restart, AION resumes packing only when it has noticed that the database connector is stalled.
        """
        end = time.monotonic() + PATIENCE
        while sum(self.plant.readings) < readings + UNPACKED or self.messages(INTAKE):
            if time.monotonic() > end:
                raise SystemExit(f"{self.messages(INTAKE)} readings are not packed {PATIENCE} s after a kill")
            time.sleep(1)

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
    run.aion.change(LIVE, RAISED)
    run.until_stored(sum(plant.readings) + 15_000)  # warms up the JIT compilers
    threading.Thread(target=hear_aion, args=(plant, run.disk.parent), daemon=True).start()
    sizes, first, began = [run.size()], sum(plant.readings), time.monotonic()

    subprocess.run([*pg_ctl, "stop"], cwd="/", stdout=sys.stderr, check=True)
    plant.alarming = True
    while (before := sum(plant.readings)) < first + readings:
        time.sleep(10)
        sizes.append(run.size())
        if sum(plant.readings) == before:
            raise SystemExit(f"the PLCs are not read any more, after {before - first} readings")
    plant.alarming = False
    print(f"| {before - first} readings, {(before - first) / (time.monotonic() - began):.0f} a second, while the database is away | |\n|---|---|")
    time.sleep(FRESH)
    print(f"| {len(plant.delays)} alarms, to raised: median; p99; slowest | {'; '.join(f'{plant.percentile(p):.0f}' for p in (0.5, 0.99, 1))} ms |")
    print(f"| most memory and disk, more than before | {growth(sizes)} |")
    print(f"| from a kill of RabbitMQ, and of all-in-one, to a fresh alarm | {run.kills()} |")
    last = sum(plant.readings)
    run.until_packed(last)
    run.aion.change(RAISED, LIVE)

    sizes += run.pad_spill(THREE_DAYS - readings)
    packs = run.messages(SPILL)
    print(f"| with the {packs} packs of three days: from each kill to a fresh alarm | {run.kills()} |")
    print(f"| packs fewer after the kills | {max(0, packs - run.messages(SPILL))} |")
    print(f"| most memory and disk, more than before the outage | {growth([*sizes, run.size()])} |")

    subprocess.run([*pg_ctl, "start"], cwd="/", stdout=sys.stderr, check=True)
    run.until_stored(run.stored() + 1)
    stored, began = run.stored(), time.monotonic()
    run.until_stored(last)
    print(f"| readings stored a second afterwards, up to the copies | {(run.stored() - stored) / (time.monotonic() - began):.0f} |")
    print(f"| of those missing, repeated or out of order | {run.query(OUT_OF_STEP, tag=TAGS[0])} |")


def growth(sizes: list[Size]) -> str:
    memory, disk = (max(column) - column[0] for column in zip(*sizes, strict=True))
    return f"{memory:.0f} MiB; {disk:.0f} MB"


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # exit cleanly, so that AION is stopped too
    with contextlib.closing(AionRun(Path(sys.argv[1], "aion"), int(sys.argv[2]))) as started:
        main(Run(started, Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])), int(sys.argv[4]), sys.argv[5:])
