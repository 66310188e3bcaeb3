"""outage.py WORK FIRST_PORT PLCS READINGS PG_CTL...: measures how AION copes with a long outage of PostgreSQL.

During the outage, AION compresses the waiting readings into packs, and stores those in the spill, a queue on disk. This script stops
PostgreSQL for READINGS readings, polled at ten times the normal rate, and then pads the spill to the size of three days. It kills
RabbitMQ and AION before and after the padding. Finally it restarts PostgreSQL and checks the rows.
"""

import asyncio
import contextlib
import gzip
import os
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
from disk_cost import process_usage
from files import DATABASE_OFFSET, TAGS
from row import ALARM_EVERY, ALARM_QUEUE, TIMEOUT_SECONDS, Plant, connect, consume_aion_alarms, serve

THREE_DAYS_OF_READINGS = 13_000_000
MAX_ALARM_AGE_SECONDS = 2  # an alarm counts as fresh if its reading is at most this old
COPIES_PER_TRANSACTION = 20  # these copies share one disk sync
# The queue of the packs, and the queue of the readings that wait to be packed.
SPILL_QUEUE, INTAKE_QUEUE = "spill.before.history.001", "before.history.001.next"
MAX_UNPACKED_READINGS = 2_500  # an upper bound of the readings that the service broker buffers before packing them
# The settings in services.yml for the normal and the tenfold polling rate.
NORMAL_POLLING, FAST_POLLING = "deadband: 0", "deadband: 0, every: 100ms"
# Counts missing, repeated and reordered readings. The first tag is a 16-bit counter, so it must grow by 1 or wrap around.
COUNT_SEQUENCE_ERRORS = """SELECT count(*) FROM (SELECT value - lag(value) OVER (PARTITION BY plc ORDER BY arrival) AS step FROM aion WHERE tag = :tag) AS steps
WHERE step NOT IN (1, -65535)"""


class Footprint(NamedTuple):
    memory: float  # MiB
    disk: float  # MB


class OutageRun:
    """A running AION with its simulated PLCs and its database."""

    def __init__(self, aion: AionRun, work: Path, first_port: int, plc_count: int) -> None:
        self.aion, self.disk, self.port = aion, work / "aion", first_port + DATABASE_OFFSET
        self.plant = Plant("AION", plc_count, alarm_every=100)
        threading.Thread(target=asyncio.run, args=(serve([self.plant], first_port),), daemon=True).start()

    def query(self, statement: str, **values: str) -> int:
        """Returns the first value of the result, or 0 if AION has not created its table yet."""
        with pg8000.native.Connection("postgres", host="127.0.0.1", port=self.port) as database, contextlib.suppress(pg8000.native.DatabaseError):
            return int((database.run(statement, **values) or [[0]])[0][0])
        return 0

    def count_stored_readings(self) -> int:
        return self.query("SELECT count(*) FROM aion WHERE tag = :tag", tag=TAGS[0])

    def measure_footprint(self) -> Footprint:
        footprint = Footprint(sum(usage.mebibytes for usage in process_usage(self.disk).values()), shutil.disk_usage(self.disk).used / 1e6)
        print(f"  {sum(self.plant.reading_counts)} readings, {footprint.memory:.0f} MiB, {footprint.disk:.0f} MB", file=sys.stderr)
        return footprint

    def measure_recoveries(self) -> str:
        """Kills RabbitMQ and then AION's all-in-one process, and returns both recovery times as a table cell."""
        return "; ".join(f"{self.seconds_to_alarm(kill):.0f} s" for kill in (self.kill_rabbitmq, self.kill_all_in_one))

    def kill_rabbitmq(self) -> None:
        """Kills RabbitMQ, whose process is the Erlang VM `beam`, and starts it again."""
        self._kill("beam")
        self.aion.start_servers()

    def kill_all_in_one(self) -> None:
        """Kills AION's all-in-one process, and starts it again."""
        self._kill("all-in-one")
        self.aion.stop(signal.SIGKILL)
        self.aion.start()

    def _kill(self, name: str) -> None:
        os.kill(int((self.aion.state / f"run/{name}.pid").read_text().split()[0]), signal.SIGKILL)

    def replace_in_services(self, old: str, new: str) -> None:
        file, aionctl = self.aion.services, self.aion.clone / "scripts/aionctl"
        file.write_text(file.read_text().replace(old, new))
        subprocess.run(["env", f"STATE={self.aion.state}", aionctl, "apply", "-f", file], stdout=sys.stderr, check=True)

    def seconds_to_alarm(self, kill: Callable[[], None]) -> float:
        start = time.monotonic()
        kill()
        # Make some PLC exceed its limit in every polling cycle. Otherwise the result would include the wait for an excessive value.
        self.plant.alarm_every, self.plant.provokes_alarms = ALARM_EVERY, True
        with connect(self.disk.parent) as connection:
            for _, alarm, _ in connection.channel().consume(ALARM_QUEUE, auto_ack=True, inactivity_timeout=TIMEOUT_SECONDS):
                if not alarm:
                    raise SystemExit(f"no alarm came for {TIMEOUT_SECONDS} s after a kill")
                # The correlation id is a UUIDv7, whose top 48 bits are the time of the reading in epoch milliseconds.
                if time.time() - (uuid.UUID(str(alarm.correlation_id)).int >> 80) / 1000 < MAX_ALARM_AGE_SECONDS:
                    break
        self.plant.provokes_alarms = False
        return time.monotonic() - start

    def pad_spill(self, readings: int) -> Iterator[Footprint]:
        """Pads the spill queue with copies of its oldest pack, and yields the footprint at intervals.

        The copies hold about `readings` readings. Producing that many real readings would take seven hours.
        """
        with connect(self.disk.parent) as connection:
            # Closing the channel returns the unacknowledged pack to the queue.
            with connection.channel() as peek_channel:
                _, properties, pack = peek_channel.basic_get(SPILL_QUEUE)
            assert pack, "the outage was too short for a spill"
            channel = connection.channel()
            channel.tx_select()
            # The first four bytes of a pack are its number of readings.
            for number in range(0, readings // int.from_bytes(gzip.decompress(pack)[:4]), COPIES_PER_TRANSACTION):
                for _ in range(COPIES_PER_TRANSACTION):
                    channel.basic_publish("", SPILL_QUEUE, pack, properties)
                channel.tx_commit()
                if number % 5_000 == 0:
                    yield self.measure_footprint()

    def count_messages(self, queue: str) -> int:
        with connect(self.disk.parent) as connection:
            return int(connection.channel().queue_declare(queue, passive=True).method.message_count or 0)

    def wait_until_packed(self, readings: int) -> None:
        """Waits until the first `readings` readings are in the spill, so that the padding does not overtake them.

        After a restart, AION resumes packing only when it has noticed that the database connector is stalled.
        """
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while sum(self.plant.reading_counts) < readings + MAX_UNPACKED_READINGS or self.count_messages(INTAKE_QUEUE):
            if time.monotonic() > deadline:
                raise SystemExit(f"{self.count_messages(INTAKE_QUEUE)} readings are not packed {TIMEOUT_SECONDS} s after a kill")
            time.sleep(1)

    def wait_until_stored(self, readings: int) -> None:
        stored, last_progress_at = 0, time.monotonic()
        while stored < readings:
            time.sleep(5)
            if (count := self.count_stored_readings()) > stored:
                stored, last_progress_at = count, time.monotonic()
            elif time.monotonic() > last_progress_at + TIMEOUT_SECONDS:
                raise SystemExit(f"{stored} of {readings} readings have their rows, and none came for {TIMEOUT_SECONDS} s")


def main(run: OutageRun, readings: int, pg_ctl: list[str]) -> None:
    plant = run.plant
    run.wait_until_stored(1)
    run.query("ALTER TABLE aion ADD arrival BIGSERIAL")
    run.replace_in_services(NORMAL_POLLING, FAST_POLLING)
    run.wait_until_stored(sum(plant.reading_counts) + 15_000)  # warms up the JIT compilers
    threading.Thread(target=consume_aion_alarms, args=(plant, run.disk.parent), daemon=True).start()
    footprints, readings_at_start, start = [run.measure_footprint()], sum(plant.reading_counts), time.monotonic()

    subprocess.run([*pg_ctl, "stop"], cwd="/", stdout=sys.stderr, check=True)
    plant.provokes_alarms = True
    while (readings_so_far := sum(plant.reading_counts)) < readings_at_start + readings:
        time.sleep(10)
        footprints.append(run.measure_footprint())
        if sum(plant.reading_counts) == readings_so_far:
            raise SystemExit(f"the PLCs are not read any more, after {readings_so_far - readings_at_start} readings")
    plant.provokes_alarms = False
    print(
        f"| {readings_so_far - readings_at_start} readings, {(readings_so_far - readings_at_start) / (time.monotonic() - start):.0f} a second, while the database is away | |\n|---|---|"
    )
    time.sleep(MAX_ALARM_AGE_SECONDS)
    print(
        f"| {len(plant.latencies)} alarms, to raised: median; p99; slowest | {'; '.join(f'{plant.latency_percentile(p):.0f}' for p in (0.5, 0.99, 1))} ms |"
    )
    print(f"| most memory and disk, more than before | {format_growth(footprints)} |")
    print(f"| from a kill of RabbitMQ, and of all-in-one, to a fresh alarm | {run.measure_recoveries()} |")
    real_readings = sum(plant.reading_counts)
    run.wait_until_packed(real_readings)
    run.replace_in_services(FAST_POLLING, NORMAL_POLLING)

    footprints += run.pad_spill(THREE_DAYS_OF_READINGS - readings)
    packs = run.count_messages(SPILL_QUEUE)
    print(f"| with the {packs} packs of three days: from each kill to a fresh alarm | {run.measure_recoveries()} |")
    print(f"| packs fewer after the kills | {max(0, packs - run.count_messages(SPILL_QUEUE))} |")
    print(f"| most memory and disk, more than before the outage | {format_growth([*footprints, run.measure_footprint()])} |")

    subprocess.run([*pg_ctl, "start"], cwd="/", stdout=sys.stderr, check=True)
    run.wait_until_stored(run.count_stored_readings() + 1)
    stored, start = run.count_stored_readings(), time.monotonic()
    run.wait_until_stored(real_readings)
    print(f"| readings stored a second afterwards, up to the copies | {(run.count_stored_readings() - stored) / (time.monotonic() - start):.0f} |")
    print(f"| of those missing, repeated or out of order | {run.query(COUNT_SEQUENCE_ERRORS, tag=TAGS[0])} |")


def format_growth(footprints: list[Footprint]) -> str:
    memory, disk = (max(column) - column[0] for column in zip(*footprints, strict=True))
    return f"{memory:.0f} MiB; {disk:.0f} MB"


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # exit cleanly, so that AION is stopped too
    with AionRun(Path(sys.argv[1], "aion/services.yml"), Path(sys.argv[1], "aion/state"), int(sys.argv[2])) as aion:
        main(OutageRun(aion, Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])), int(sys.argv[4]), sys.argv[5:])
