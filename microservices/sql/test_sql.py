"""Against SQLite, PostgreSQL and MariaDB."""

import contextlib
import json
import os
import secrets
import shutil
import signal
import sqlite3
import subprocess
import tempfile
from pathlib import Path
from types import SimpleNamespace

import pg8000.dbapi
import pymysql
import pytest
from aion import ids
from conftest import Proxy, every, free_port, installed, listens, server

PASSWORD = 'sé"same'
# Neither server runs as root.
USER = {"user": "nobody"} if os.getuid() == 0 else {}


@contextlib.contextmanager
def server_folder(certificate):
    with tempfile.TemporaryDirectory() as folder:
        for path in (folder, *(shutil.copy(file, folder) for file in certificate)):
            if USER:
                shutil.chown(path, **USER)
        yield Path(folder)


@pytest.fixture(scope="module")
def postgresql(certificate):
    programs = Path(installed("initdb", "postgresql", *sorted(Path("/usr/lib/postgresql").glob("*/bin"), reverse=True))).parent
    port = free_port()
    with server_folder(certificate) as folder:
        (folder / "password").write_text(PASSWORD)
        (folder / "password").chmod(0o644)
        options = "-D data -U aion -A scram-sha-256 --pwfile password -E UTF8 --no-locale --no-sync"
        subprocess.run([programs / "initdb", *options.split()], cwd=folder, check=True, capture_output=True, **USER)
        command = [programs / "postgres", *f"-D data -F -h 127.0.0.1 -p {port} -k {folder} -l".split()]
        command += [f"--ssl_cert_file={folder}/cert.pem", f"--ssl_key_file={folder}/key.pem"]

        def ready():
            return subprocess.run([programs / "pg_isready", "-q", "-h", "127.0.0.1", "-p", str(port)], check=False).returncode == 0

        with server(command, ready, signal.SIGQUIT, cwd=folder, **USER):
            connection = pg8000.dbapi.connect("aion", "127.0.0.1", "postgres", port, PASSWORD)
            connection.autocommit = True
            yield connection, port, "postgresql://127.0.0.1:{}/postgres"


@pytest.fixture(scope="module")
def mariadb(certificate):
    program, port = installed("mariadbd", "mariadb-server"), free_port()
    with server_folder(certificate) as folder:
        # Not strict, as old servers are.
        options = ["--no-defaults", f"--datadir={folder}/data", "--innodb-log-file-size=4M", "--innodb-flush-log-at-trx-commit=0", "--sql-mode="]
        subprocess.run([installed("mariadb-install-db", "mariadb-server"), *options, "--skip-test-db"], check=True, capture_output=True, **USER)
        (folder / "init").write_text(
            f"SET NAMES utf8mb4;\nCREATE DATABASE plant;\nGRANT ALL ON plant.* TO aion@'127.0.0.1' IDENTIFIED BY '{PASSWORD}';\n"
        )
        (folder / "init").chmod(0o644)
        options += [f"--port={port}", "--bind-address=127.0.0.1", f"--socket={folder}/socket", f"--init-file={folder}/init", "--skip-name-resolve"]
        with server([program, *options, f"--ssl-cert={folder}/cert.pem", f"--ssl-key={folder}/key.pem"], lambda: listens(port), **USER):
            connection = pymysql.connect(host="127.0.0.1", port=port, user="aion", password=PASSWORD.encode(), database="plant", autocommit=True)
            yield connection, port, "mariadb://127.0.0.1:{}/plant"


@pytest.fixture(params=["sqlite", "postgresql", "mariadb"])
def database(request, tmp_path):
    """`run` has $TABLE for a table of this test."""
    table = f"t{secrets.token_hex(4)}"
    with contextlib.ExitStack() as stack:
        if request.param == "sqlite":
            connection, proxy, url = sqlite3.connect(tmp_path / "plant.db", isolation_level=None), None, f"sqlite:{tmp_path}/plant.db"
        else:
            connection, port, url = request.getfixturevalue(request.param)
            proxy = stack.enter_context(Proxy(port))
            url = url.format(proxy.port)

        def run(statement):
            cursor = connection.cursor()
            cursor.execute(statement.replace("$TABLE", table))
            return [tuple(row) for row in cursor.fetchall()] if cursor.description else []

        yield SimpleNamespace(run=run, proxy=proxy, settings={"url": url, "table": table, "password": PASSWORD})


servers = pytest.mark.parametrize("database", ["postgresql", "mariadb"], indirect=True)


def test_it_creates_the_table_text_stays_text_and_a_wrong_value_goes_to_dead(device, database):
    columns = {"温度": "{t}", "note": "{note?}", "ok": "{ok}", "more": "{more}", "at": "{$time}", "order": "{$sender}"}
    device.start("sql", database.settings | {"columns": columns})
    text, rest = "'); DROP TABLE x; -- \\' %s ? 😀", {"ok": True, "more": {"a": [1]}}
    first = device.put({"t": 20, "note": text} | rest, id=ids.first_id(1_000_000_000_123_000))
    wrong = device.put({"t": "warm"} | rest)
    last = device.put({"t": 20.5} | rest)
    device.handled(last)
    rows = database.run("SELECT kanban_id, 温度, note, ok, more, kanban_time, at FROM $TABLE ORDER BY kanban_time")
    assert [row[:5] for row in rows] == [(first, 20, text, True, '{"a":[1]}'), (last, 20.5, None, True, '{"a":[1]}')]
    assert rows[0][5] == rows[0][6] and ":40.123" in str(rows[0][5]) and str(rows[0][5]).startswith("2001-09-0")
    id, reason = device.dead()
    assert id == wrong and "refuses its row" in reason


def test_a_column_that_begins_with_null_gets_the_type_of_its_first_value(device, database):
    settings = database.settings | {"columns": {"n": "{n}", "温度": "{t?}", "note": "{note?}"}}
    device.start("sql", settings)
    device.handled(device.put({"n": 1}))
    device.stop()
    device.start("sql", settings)
    device.handled([device.put({"n": 2, "t": 100, "note": "007"}), device.put({"n": 3, "t": 20.5})][-1])
    assert database.run("SELECT 温度, note FROM $TABLE ORDER BY n") == [(None, None), (100, "007"), (20.5, None)]


def test_kanban_wait_while_the_table_has_other_columns(device, database):
    database.run("CREATE TABLE $TABLE (needed INTEGER NOT NULL, kanban_id VARCHAR(99) UNIQUE)")
    device.start("sql", database.settings | {"columns": {"amount": "{n?}"}})
    first, null, repeated = device.put({"n": 1}), device.put({}), device.put({"n": 2})
    device.logs("amount")
    database.run("ALTER TABLE $TABLE ADD COLUMN amount INTEGER NOT NULL DEFAULT 0")
    device.logs("needed")
    database.run("ALTER TABLE $TABLE DROP COLUMN needed")
    device.handled(repeated)
    device.stop()
    device.start("sql", database.settings | {"columns": {"amount": "{n?}"}})
    device.handled(device.put({"n": 2}, id=repeated))
    assert database.run("SELECT kanban_id, amount FROM $TABLE ORDER BY amount") == [(first, 1), (repeated, 2)]
    assert device.dead()[0] == null and device.count("dead") == 0


@servers
def test_cuts_give_each_kanban_exactly_one_row_in_order(device, database):
    database.run("CREATE TABLE $TABLE (place SERIAL, kanban_id VARCHAR(99) UNIQUE, metadata TEXT)")
    database.proxy.cut_after = every(10, b"marker")
    device.start("sql", database.settings)
    device.handled([device.put({"marker": n}) for n in range(50)][-1])
    assert [json.loads(row[0])["marker"] for row in database.run("SELECT metadata FROM $TABLE ORDER BY place")] == list(range(50))
    assert database.proxy.cuts >= 5 and device.count("dead") == 0


@servers
def test_an_unknown_certificate_and_a_wrong_password_keep_the_kanban(device, database, certificate):
    id, trusting = device.put({}), database.settings | {"ca": certificate[0].read_text()}
    for settings, words in ((database.settings | {"tls": True}, "certificate verify failed"), (trusting | {"password": "x"}, "for user")):
        device.start("sql", settings)
        device.logs(words)
        device.stop()
    device.start("sql", trusting)
    device.handled(id)
    assert database.run("SELECT kanban_id FROM $TABLE") == [(id,)]
