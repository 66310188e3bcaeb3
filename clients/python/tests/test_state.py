"""Tests state and timers beyond the conformance cases: journal faults, the simulation, and kills at random moments.

``hand`` passes a kanban (message) to a handler without RabbitMQ, and ``given_up`` is the dead-letter reason. The
example ``peak`` outputs the highest pressure ("bar") of each 10 s window.
"""

from __future__ import annotations

import os
import random
import resource
import subprocess
import sys
import time
from datetime import datetime, timedelta
from pathlib import Path

import aion
import pytest
from aion import ids
from aion.journal import Journal
from aion.stored import MAX_HANDLED_IDS, StoredState
from aion.testing import START, Simulation, hand
from conftest import Rabbit
from example import peak


def test_a_simulation_calls_timers_on_its_clock() -> None:
    run = Simulation(peak.handle)
    assert run.hand({"bar": 240}) == run.advance(timedelta(seconds=9)) == run.hand({"bar": 180}) == []
    assert run.state == {"peak": 240}
    assert [output.metadata for output in run.advance(timedelta(hours=1))] == [{"peak": 240}]
    assert (run.state, run.now) == ({}, START + timedelta(hours=1, seconds=9))


def test_a_change_inside_a_value_is_stored_unless_the_handler_fails() -> None:
    def handle(work: aion.Work) -> None:
        work.state.setdefault("seen", []).append(work.kanban.metadata["n"])
        work.finish({"share": 1 / work.kanban.metadata["n"]})

    run = Simulation(handle)
    run.hand({"n": 1})
    with pytest.raises(ZeroDivisionError):
        run.hand({"n": 0})
    # A number beyond 64 bits must stay exact.
    run.hand({"n": 2**70})
    assert run.state == {"seen": [1, 2**70]}


@pytest.mark.parametrize("value", [{1: "a key that would become a text"}, {2, 3}, float("nan"), START])
def test_value_that_does_not_survive_json_is_refused(value: object) -> None:
    assert "the state's entry 'v'" in hand(lambda work: work.state.update(v=value)).given_up


def test_a_time_without_a_zone_is_refused() -> None:
    assert "time zone" in hand(lambda work: work.set_timer("t", datetime.fromisoformat("2026-01-01T06:00"))).given_up


def test_journal_stays_small_and_keeps_the_current_state(tmp_path: Path) -> None:
    stored = StoredState(Journal(tmp_path))
    # A timer and a record of unsent outputs must survive the compaction.
    stored.commit({"timers": {"t": ids.first_id(5_000)}, "unsent": {"id": "open"}})
    # 2,500 records of 1 kB each force a compaction. Only the last 2,000 handled ids are kept.
    for n in range(MAX_HANDLED_IDS + 500):
        stored.commit({"state": {"n": f'"{n:1000}"'}, "handled": str(n)})
    assert (tmp_path / "journal").stat().st_size < 1_300_000
    again = StoredState(Journal(tmp_path))
    assert (again.entries, again.timers, list(again.unsent)) == (stored.entries, stored.timers, ["open"])
    assert again.knows("500") and not again.knows("499")


def test_a_full_disk_stores_nothing_of_a_record(tmp_path: Path) -> None:
    stored = StoredState(Journal(tmp_path))
    stored.commit({"state": {"n": "1"}})
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    # A file size limit of 30 bytes cuts the next record short.
    resource.setrlimit(resource.RLIMIT_FSIZE, (30, before[1]))
    try:
        with pytest.raises(OSError):
            stored.commit({"state": {"n": "2"}})
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)
    stored.commit({"state": {"m": "3"}})
    assert stored.entries == StoredState(Journal(tmp_path)).entries == {"n": "1", "m": "3"}


def test_a_second_process_cannot_overwrite_the_state(tmp_path: Path) -> None:
    first, second = StoredState(Journal(tmp_path)), StoredState(Journal(tmp_path))
    first.commit({"state": {"n": "1"}})
    with pytest.raises(OSError, match="Only one process"):
        second.commit({"state": {"n": "2"}})
    assert StoredState(Journal(tmp_path)).entries == {"n": "1"}


# A microservice that outputs the sum of each 10 s window. The test's kanban are 1 s apart, so 100 of them yield 10
# sums.
SUMS = """
import aion, datetime
def handle(work):
    if work.timer:
        work.finish({"sum": work.state.pop("sum")})
        return
    if "sum" not in work.state:
        work.set_timer("close", work.time + datetime.timedelta(seconds=10))
    work.state["sum"] = work.state.get("sum", 0) + work.kanban.metadata["n"]
aion.run(handle)
"""


def test_kills_at_random_moments_change_no_sum(rabbit: Rabbit, tmp_path: Path) -> None:
    seed = int(os.environ.get("AION_SEED") or random.randrange(10**9))
    print(f"AION_SEED={seed}")
    rng, kills = random.Random(seed), 5
    environment = os.environ | {"AION_AMQP_URL": rabbit.url, "SERVICE_NAME": "a", "AION_HOME": str(tmp_path), "PYTHONPATH": os.pathsep.join(sys.path)}
    # An id contains its kanban's time, in microseconds. It lies a day ahead, so that only kanban, not the wall clock, fire the
    # timers.
    start = time.time_ns() // 1000 + 86_400_000_000
    sums: dict[str, int] = {}

    def collect(count: int) -> None:
        while len(sums) < count:
            message = rabbit.take()
            assert message is not None, f"only {len(sums)} of {count} sums came"
            key, properties, body = message
            # Only this routing key carries sums. A sum that is sent twice must have the same value.
            if key == "default.1":
                assert sums.setdefault(properties.message_id, body["metadata"]["sum"]) == body["metadata"]["sum"]

    def put(numbers: range) -> None:
        for n in numbers:
            rabbit.put({"metadata": {"n": n}}, ids.first_id(start + n * 1_000_000))

    put(range(1))
    for run in range(kills + 1):
        with subprocess.Popen([sys.executable, "-c", SUMS], env=environment) as process:
            try:
                # Lets the process finish all redelivered kanban first, because another kill would make RabbitMQ reorder them.
                collect(10 * run)
                if run < kills:
                    put(range(100 * run + 1, 100 * run + 101))
                    collect(10 * run + 1)
                    time.sleep(rng.random() / 100)
            finally:
                process.kill()
    assert list(sums.values()) == [sum(range(n, n + 10)) for n in range(0, 100 * kills, 10)]
