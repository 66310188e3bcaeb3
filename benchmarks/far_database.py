"""The measurements of `benchmarks/ready-made far-database`, on an AION that runs. Arguments: the number of kanban, the base of AION's ports."""

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import conftest
import pg8000.native
from far_link import ROUND_TRIP, far_port, post
from ready_made import HOST, PORTS, SECONDS, apply, listens, until

KANBAN = int(SECONDS)
BATCH = 250  # rows in a transaction, as `sql` has them
WARM_UP = 500  # rows that are not timed, while the batches grow
PORT = PORTS["unused"]
COLUMNS = "kanban_id VARCHAR(255) PRIMARY KEY, n INTEGER, press TEXT, value DOUBLE PRECISION, arrived TIMESTAMPTZ DEFAULT clock_timestamp()"


@contextlib.contextmanager
def postgresql() -> Iterator[None]:
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin"))
    if not found:
        raise SystemExit("PostgreSQL is missing (sudo apt-get install postgresql)")
    programs = found[-1]
    with tempfile.TemporaryDirectory() as folder:
        options: dict[str, Any] = {"cwd": folder}
        if os.getuid() == 0:  # it does not run as root
            shutil.chown(folder, "nobody")
            options["user"] = "nobody"
        subprocess.run([programs / "initdb", "-D", "data", "-U", "aion", "-A", "trust", "--no-sync"], check=True, capture_output=True, **options)

        def ready() -> bool:
            return subprocess.run([programs / "pg_isready", "-q", "-h", HOST, "-p", str(PORT)], check=False).returncode == 0

        with conftest.server([programs / "postgres", "-D", "data", "-h", HOST, "-p", str(PORT), "-k", folder], ready, signal.SIGQUIT, **options):
            yield


def connect(port: int) -> pg8000.native.Connection:
    return pg8000.native.Connection("aion", HOST, "postgres", port, ssl_context=False)


def rate(near: pg8000.native.Connection, table: str) -> float:
    """Rows a second by the server's clock, once all have arrived. It counts from the end of one transaction to that of the last."""
    until(lambda: near.run(f"SELECT count(*) FROM {table}")[0][0] >= KANBAN, "all rows")
    if [n for (n,) in near.run(f"SELECT n FROM {table} ORDER BY n")] != list(range(KANBAN)):
        raise SystemExit("rows were lost or repeated")
    ends = near.run(f"SELECT max(arrived), sum(count(*)) OVER (ORDER BY max(arrived)) FROM {table} GROUP BY xmin::text ORDER BY 1")
    began, before = next(end for end in ends if end[1] >= WARM_UP)
    return float(KANBAN - before) / float((ends[-1][0] - began).total_seconds())


def bare(far: pg8000.native.Connection) -> None:
    for first in range(0, KANBAN, BATCH):
        rows = [(str(uuid.uuid4()), n, "p7", n / 7) for n in range(first, min(first + BATCH, KANBAN))]
        lists = ", ".join(f"(${4 * n + 1}, ${4 * n + 2}, ${4 * n + 3}, ${4 * n + 4})" for n in range(len(rows)))
        far.run("BEGIN")
        far.execute_unnamed(f"INSERT INTO bare VALUES {lists}", [value for row in rows for value in row])
        far.run("COMMIT")


def measure(port: int) -> None:
    near = connect(PORT)
    for table in ("bare", "readings"):
        near.run(f"CREATE TABLE {table} ({COLUMNS})")
    bare(connect(port))
    with conftest.Proxy(port) as link:
        link.away = True
        columns = {"n": "{n}", "press": "{press}", "value": "{values.0}"}
        history = {"readyMade": {"sql": {"url": f"postgresql://{HOST}:{link.port}/postgres", "table": "readings", "columns": columns}}}
        apply(
            {"press": {"readyMade": {"webhook": {"listen": PORTS["webhook"]}}, "nextService": {"default": [{"name": "history"}]}}, "history": history}
        )
        until(lambda: listens(PORTS["webhook"]), "the webhook")
        with ThreadPoolExecutor(16) as callers:
            list(callers.map(post, range(KANBAN)))
        link.away = False
        ours, library = rate(near, "readings"), rate(near, "bare")
    print(f"| a backlog of {KANBAN}, round trip {ROUND_TRIP * 1000:.0f} ms | rows in a transaction | `sql`, kanban/s | bare pg8000 | ratio |")
    print(f"|---|---|---|---|---|\n| PostgreSQL | {BATCH} | {ours:.0f} | {library:.0f} | {ours / library:.2f} x |")


with postgresql():
    measure(far_port(PORT))
