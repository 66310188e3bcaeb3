"""Tests the SQL connector against SQLite, PostgreSQL and MariaDB.

`device` runs the connector as AION does: `put` sends it a kanban (message) and returns the id, and `take_dead` returns the id and reason of the next
dead-lettered kanban. In settings, "{n}" is the kanban's field `n`, "{n?}" an optional field, and "{$time}" a built-in value. TryLater means that the
connector retries, and GiveUp that it dead-letters the kanban.
"""

import contextlib
import csv
import functools
import json
import os
import secrets
import shutil
import sqlite3
import threading
import time
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from types import SimpleNamespace

import aion
import lookup
import main
import pg8000.dbapi
import pg8000.native
import pytest
from aion import ids
from aion.testing import hand
from conftest import Proxy, every_nth, free_port, is_listening, require_program, server, until
from database import DatabaseError
from query import Query
from readymade.batches import Batch
from readymade.retry import TryLater
from retention import Retention
from table import TableWriter
from tests import databases
from tests.contract import FIELDS, Contract, Counterpart
from tests.databases import PASSWORD, USER, server_folder

postgresql, mariadb = databases.postgresql, databases.mariadb


@pytest.fixture(params=["sqlite", "postgresql", "mariadb"])
def database(request, tmp_path):
    """Yields each kind of database. Its `run` executes a statement in which $TABLE stands for this test's table."""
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

        yield SimpleNamespace(kind=request.param, run=run, proxy=proxy, settings={"url": url, "table": table, "password": PASSWORD})


# Limits a test to the databases that run as servers.
servers_only = pytest.mark.parametrize("database", ["postgresql", "mariadb"], indirect=True)


def test_connector_creates_the_table_stores_text_verbatim_and_dead_letters_a_wrong_value(device, database):
    columns = {"温度": "{t}", "note": "{note?}", "ok": "{ok}", "more": "{more}", "at": "{$time}", "order": "{$sender}"}
    device.start("sql", database.settings | {"columns": columns})
    text, rest = "'); DROP TABLE x; -- \\' %s ? 😀", {"ok": True, "more": {"a": [1]}}
    first = device.put({"t": 20, "note": text} | rest, id=ids.first_id(1_000_000_000_123_000))
    wrong = device.put({"t": "warm"} | rest)
    last = device.put({"t": 20.5} | rest)
    device.await_handled(last)
    rows = database.run("SELECT kanban_id, 温度, note, ok, more, kanban_time, at FROM $TABLE ORDER BY kanban_time")
    assert [row[:5] for row in rows] == [(first, 20, text, True, '{"a":[1]}'), (last, 20.5, None, True, '{"a":[1]}')]
    # The first id encodes the epoch time 1,000,000,000.123 s, which is 2001-09-09 01:46:40.123 UTC.
    assert rows[0][5] == rows[0][6] and ":40.123" in str(rows[0][5]) and str(rows[0][5]).startswith("2001-09-0")
    id, reason = device.take_dead()
    assert id == wrong and "rejected the row" in reason


def test_a_column_that_begins_with_null_gets_the_type_of_its_first_value(device, database):
    settings = database.settings | {"columns": {"n": "{n}", "温度": "{t?}", "note": "{note?}"}}
    device.start("sql", settings)
    device.await_handled(device.put({"n": 1}))
    device.stop()
    device.start("sql", settings)
    device.await_handled([device.put({"n": 2, "t": 100, "note": "007"}), device.put({"n": 3, "t": 20.5})][-1])
    assert database.run("SELECT 温度, note FROM $TABLE ORDER BY n") == [(None, None), (100, "007"), (20.5, None)]


def test_kanban_wait_until_the_table_has_matching_columns(device, database):
    # The table lacks `amount`, and requires `needed`, which the connector does not fill.
    database.run("CREATE TABLE $TABLE (needed INTEGER NOT NULL, kanban_id VARCHAR(99) UNIQUE)")
    device.start("sql", database.settings | {"columns": {"amount": "{n?}"}})
    first, null, repeated = device.put({"n": 1}), device.put({}), device.put({"n": 2})
    device.await_log("amount")
    database.run("ALTER TABLE $TABLE ADD COLUMN amount INTEGER NOT NULL DEFAULT 0")
    device.await_log("needed")
    database.run("ALTER TABLE $TABLE DROP COLUMN needed")
    device.await_handled(repeated)
    device.stop()
    device.start("sql", database.settings | {"columns": {"amount": "{n?}"}})
    # A duplicate adds no row. Only the kanban with a null amount is dead-lettered.
    device.await_handled(device.put({"n": 2}, id=repeated))
    assert database.run("SELECT kanban_id, amount FROM $TABLE ORDER BY amount") == [(first, 1), (repeated, 2)]
    assert device.take_dead()[0] == null and device.count("dead") == 0


@servers_only
class TestContract(Contract):
    """Runs the tests that every connector that delivers to a remote system must pass."""

    @pytest.fixture
    def counterpart(self, database):
        def arrived():
            rows = database.run("SELECT kanban_id, n, text, whole, fraction FROM $TABLE ORDER BY place")
            return [dict(zip(("id", *FIELDS), row, strict=True)) for row in rows]

        columns = "place SERIAL, kanban_id VARCHAR(99) UNIQUE, n INTEGER, text TEXT, whole BIGINT, fraction DOUBLE PRECISION"
        database.run(f"CREATE TABLE $TABLE ({columns})" + (" CHARSET utf8mb4" if database.kind == "mariadb" else ""))
        return Counterpart("sql", database.settings | {"columns": FIELDS}, database.proxy, arrived, exactly_once=True, sends_json=False)


@servers_only
def test_lost_commit_response_duplicates_no_row(device, database):
    database.run("CREATE TABLE $TABLE (place SERIAL, kanban_id VARCHAR(99) UNIQUE, metadata TEXT)")
    # The proxy drops the response to every second COMMIT that follows an insert.
    commit, seen = every_nth(2, b"COMMIT"), []
    database.proxy.cut_after = lambda data: seen.append(data) or (b"marker" in b"".join(seen[-3:]) and commit(data))
    device.start("sql", database.settings | {"tls": False})
    for first in range(0, 20, 10):
        device.await_handled([device.put({"marker": n}) for n in range(first, first + 10)][-1])
    assert [json.loads(row[0])["marker"] for row in database.run("SELECT metadata FROM $TABLE ORDER BY place")] == list(range(20))
    assert database.proxy.cuts and device.count("dead") == 0


def is_encrypted(database, folder, **more):
    """Connects as the connector does, and asks the server about that connection."""
    queries = {"postgresql": "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()", "mariadb": "SHOW SESSION STATUS LIKE 'Ssl_cipher'"}
    with contextlib.closing(main.database_of({"username": "aion"} | database.settings | more, folder)) as client:
        client.connect()
        return bool(client.run(queries[database.kind]).rows[0][-1])


def is_tls_handshake(data):
    return b"\x16\x03\x01" in data


@servers_only
def test_without_tls_the_connection_is_encrypted_unless_only_plain_text_works(database, tmp_path, certificate, caplog):
    caplog.set_level("INFO")
    assert is_encrypted(database, tmp_path) and not is_encrypted(database, tmp_path, tls=False)
    # A single failure does not turn encryption off.
    database.proxy.drop_when = lambda data: is_tls_handshake(data) and not database.proxy.cuts
    assert is_encrypted(database, tmp_path) and database.proxy.cuts == 1 and "TLS failed" not in caplog.text
    database.proxy.drop_when = is_tls_handshake
    assert not is_encrypted(database, tmp_path) and "TLS failed" in caplog.text
    for required in ({"tls": True}, {"ca": certificate[0].read_text()}):
        with pytest.raises(DatabaseError):
            is_encrypted(database, tmp_path, **required)
    with pytest.raises(DatabaseError, match="without TLS: .*for user"):
        is_encrypted(database, tmp_path, password="x")


@servers_only
def test_an_unknown_certificate_and_a_wrong_password_keep_the_kanban(device, database, certificate):
    id, trusting = device.put({}), database.settings | {"ca": certificate[0].read_text()}
    for settings, words in ((database.settings | {"tls": True}, "certificate verify failed"), (trusting | {"password": "x"}, "for user")):
        device.start("sql", settings)
        device.await_log(words)
        device.stop()
    device.start("sql", trusting)
    device.await_handled(id)
    assert database.run("SELECT kanban_id FROM $TABLE") == [(id,)]


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_backlog_is_written_in_few_transactions_and_only_the_bad_kanban_is_dead_lettered(device, database):
    database.run("CREATE TABLE $TABLE (place SERIAL, kanban_id TEXT, n INTEGER CHECK (n != 77), made BIGINT DEFAULT txid_current())")
    sent = [device.put({"n": n}) for n in range(200)]
    device.start("sql", database.settings | {"columns": {"n": "{n}"}})
    device.await_handled(sent[-1])
    rows = database.run("SELECT kanban_id, made FROM $TABLE ORDER BY place")
    assert [row[0] for row in rows] == sent[:77] + sent[78:]
    # `made` is the id of the row's transaction.
    assert len({row[1] for row in rows}) < 100
    assert device.take_dead()[0] == sent[77] and device.count("dead") == 0


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_a_stop_during_a_transaction_neither_loses_nor_repeats_a_row(device, database):
    database.run("CREATE TABLE $TABLE (place SERIAL, n INTEGER)")
    settings = database.settings | {"columns": {"n": "{n}"}}
    device.start("sql", settings)
    device.await_handled(device.put({"n": 0}))
    database.run("BEGIN; LOCK TABLE $TABLE")
    for n in range(1, 20):
        device.put({"n": n})
    until(lambda: database.run("SELECT 1 FROM pg_locks WHERE NOT granted"))
    device.process.terminate()
    database.run("COMMIT")
    assert device.process.wait() == 0
    device.start("sql", settings)
    device.await_handled(device.put({"n": 20}))
    assert database.run("SELECT n FROM $TABLE ORDER BY place") == [(n,) for n in range(21)]


# The tests below call the connector's classes directly, which is faster than starting it.


@pytest.fixture
def opened(database, tmp_path):
    """Yields a function that creates a TableWriter or a Query with additional settings."""
    created = []

    def make(**more):
        settings = {"username": "aion", "tls": False} | database.settings | more
        created.append(main.database_of(settings, tmp_path))
        return Query(created[-1], more["query"].replace("$TABLE", settings["table"])) if "query" in more else TableWriter(created[-1], settings)

    yield make
    for one in created:
        one.close()


def write(table, *metadata):
    """Writes one batch. Returns the dead-letter reason of each kanban, or "" if it was written."""
    works, outcomes = [], {}
    for one in metadata:
        hand(works.append, one)
    try:
        table.write(Batch({work: functools.partial(outcomes.__setitem__, work) for work in works}))
    except aion.GiveUp as refusal:
        return [str(refusal)] * len(metadata)
    return [str(outcomes[work] or "") for work in works]


def test_long_numbers_keep_their_digits_and_nan_does_not_determine_the_column_type(database, opened):
    table = opened(columns={name: f"{{{name}}}" for name in ("code", "longer", "a", "note")})
    first = {"code": 340123450000000017, "longer": 10**20 + 1, "a": "NaN", "note": "x"}
    assert write(table, first) == [""]
    reasons = write(table, *(first | {"a": a, "note": 0.1 + 0.2} for a in (9.5, 11, "NaN")))
    assert reasons == ["", "", ""]
    assert set(database.run("SELECT code, longer, a, note FROM $TABLE WHERE note != 'x'")) == {
        (340123450000000017, "100000000000000000001", a, "0.30000000000000004") for a in (9.5, 11, None)
    }
    # In SQLite, that column has no type and keeps any number.
    assert ("does not fit the column 'a'" in write(table, first | {"a": 2**53 + 1})[0]) == (database.kind != "sqlite")


def test_each_tag_gets_a_row_and_keeps_its_value(database, opened):
    table = opened(perTag=True, columns={"plc": "{machine.name}"})
    machine, time = {"machine": {"name": "p1"}}, "2026-03-04T00:30:00.000Z"
    assert write(table, machine) == [""]
    assert write(table, machine | {"at": time, "on": True}, machine, machine | {"On": 0.1, "gone": None}) == ["", "", ""]
    assert write(table, machine | {"id": 2**53 + 1, "code": "007", "zones": [1, 2], "n": 7}) == [""]
    numbers = {("p1", tag, value, None) for tag, value in {"on": 1, "On": 0.1, "gone": None, "n": 7}.items()}
    texts = {("p1", tag, None, text) for tag, text in {"at": time, "id": str(2**53 + 1), "code": "007", "zones": "[1,2]"}.items()}
    assert set(database.run("SELECT plc, tag, value, text FROM $TABLE")) == numbers | texts


def test_rows_that_exceed_one_statement_are_all_written(database, opened):
    # With 3 or more parameters per row, these exceed the limit of 30,000 parameters per statement.
    tags = {f"t{number}": number for number in range(11_001)}
    table = opened(perTag=True, columns={"plc": "{plc}"})
    assert write(table, {"plc": "p1", **tags}) == write(table, {"plc": "p1", "last": -1}) == [""]
    assert dict(database.run("SELECT tag, value FROM $TABLE")) == tags | {"last": -1}


def test_with_a_key_each_tag_keeps_its_latest_row(database, opened):
    table = opened(perTag=True, columns={"fridge": "{fridge}"}, key=["fridge"])
    write(table, {"fridge": "f1", "temp": 3, "door": False}, {"fridge": "f2", "temp": 5}, {"fridge": "f1", "temp": 4})
    write(table, {"fridge": "f2", "temp": 6})
    assert set(database.run("SELECT fridge, tag, value FROM $TABLE")) == {("f1", "temp", 4), ("f1", "door", 0), ("f2", "temp", 6)}


def test_rows_of_a_duplicate_kanban_are_written_once(device, database):
    settings = database.settings | {"perTag": True, "columns": {"plc": "{plc}"}}
    device.start("sql", settings)
    device.await_handled(first := device.put({"plc": "p1", "a": 1, "b": 2}))
    device.stop()
    device.put({"plc": "p1", "a": 1, "b": 2}, id=first)
    last = device.put({"plc": "p1", "a": 3})
    device.start("sql", settings)
    device.await_handled(last)
    assert database.run("SELECT tag, value FROM $TABLE ORDER BY value") == [("a", 1), ("b", 2), ("a", 3)] and device.count("dead") == 0


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_copy_stores_what_insert_stores(database, opened):
    types = {"t": "TEXT", "f": "FLOAT8", "n": "NUMERIC(30, 2)", "b": "BOOLEAN", "j": "JSONB", "at": "TIMESTAMP", "day": "DATE"}
    columns = ", ".join(f"{name} {type}" for name, type in types.items())
    database.run(f"CREATE TABLE $TABLE (place SERIAL, how TEXT DEFAULT split_part(current_query(), ' ', 1), {columns})")
    table, texts = opened(columns={name: f"{{{name}?}}" for name in types}), ["", "\\N", "\\.", "a\tb\r\n\\.\n\\", "温度 😀", "x" * 100_000, None]
    kanban = [{"t": text, "j": {"text": text}} for text in texts] + [{"f": f} for f in (-0.0, 0.0, 5e-324, 0.1 + 0.2, "-Infinity")]
    kanban += [{"n": 10**25 + 1, "b": True, "at": "2026-03-04T09:30:00.123+09:00"}, {"n": 0.1, "b": 0, "day": "2026-03-04T00:30:00Z"}]
    # A batch uses COPY, and a single kanban INSERT. The extra 0.125 does not fit its column, and must not disturb the batch.
    assert set(write(table, *kanban, {"n": 0.125})[:-1] + [write(table, one)[0] for one in kanban]) == {""}
    copied, inserted = (
        database.run(f"SELECT t, ({', '.join(types)})::text FROM $TABLE WHERE how = '{how}' ORDER BY place") for how in ("COPY", "INSERT")
    )
    assert copied == inserted and [row[0] for row in copied[: len(texts)]] == texts


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
@pytest.mark.parametrize(
    "definition",
    [
        "CREATE VIEW $TABLE AS SELECT * FROM $TABLE_real",
        "CREATE TABLE $TABLE (n INTEGER); CREATE RULE moved AS ON INSERT TO $TABLE DO INSTEAD INSERT INTO $TABLE_real VALUES (NEW.n)",
    ],
)
def test_views_and_rules_apply_to_a_batch(database, opened, definition):
    database.run(f"CREATE TABLE $TABLE_real (n INTEGER); {definition}")
    assert write(opened(columns={"n": "{n}"}), {"n": 1}, {"n": 2}) == ["", ""]
    assert database.run("SELECT n FROM $TABLE_real") == [(1,), (2,)]


REFUSED = object()
MOMENT = datetime(2026, 3, 4, 0, 30, tzinfo=UTC).replace(tzinfo=None)
# For each column type, pairs of a written value and the expected stored value. 12.300000190734863 is 12.3 as a 32-bit float.
COMMON_CASES = {
    "VARCHAR(9)": [(True, "true"), (20.5, "20.5"), ("007", "007")],
    "DOUBLE PRECISION": [(340123450000000017, REFUSED), ("340123450000000017", REFUSED), ("007", REFUSED), ("20.5", 20.5), (1e300, 1e300)],
    "BIGINT": [(340123450000000017, 340123450000000017), ("340123450000000017", 340123450000000017), (3.0, 3), (10**20 + 1, REFUSED)],
}
SERVER_CASES = {
    "INTEGER": [(20.6, REFUSED), (" 20.6", REFUSED), (3.0, 3), ("NaN", None)],
    "DECIMAL(25, 1)": [(20.66, REFUSED), (12.300000190734863, Decimal("12.3")), (0.1 + 0.2, Decimal("0.3")), (1048576.25, REFUSED)],
    "DECIMAL(25, 3)": [("12345678901234567.125", Decimal("12345678901234567.125"))],
    "FLOAT4": [(16777217, REFUSED), (20.123456789, REFUSED), (20.6, 20.6), (12.300000190734863, 12.3)],
    "$TIME": [
        ("2026-03-04T00:30:00.000Z", MOMENT),
        ("2026-03-04T09:30:00+09:00", MOMENT),
        ("2026-03-04 00:30", MOMENT),
        ("2026-03-04 09:30 JST", REFUSED),
    ],
    "TIME": [("09:30:00+09:00", REFUSED)],
    "DATE": [("2026-03-04T08:00:00+09:00", MOMENT.date())],
}


def test_existing_table_stores_each_value_exactly_or_the_value_is_refused(database, opened):
    for kind, cases in (COMMON_CASES if database.kind == "sqlite" else COMMON_CASES | SERVER_CASES).items():
        database.run("DROP TABLE IF EXISTS $TABLE")
        database.run(f"CREATE TABLE $TABLE (n INTEGER, v {kind.replace('$TIME', 'DATETIME(3)' if database.kind == 'mariadb' else 'TIMESTAMP')})")
        table = opened(columns={"n": "{n}", "v": "{v}"})
        reasons = [write(table, {"n": n, "v": value})[0] for n, (value, _) in enumerate(cases)]
        stored = dict(database.run("SELECT n, v FROM $TABLE"))
        assert [REFUSED if reason else stored[n] for n, reason in enumerate(reasons)] == [expected for _, expected in cases], (kind, reasons)


@servers_only
def test_names_are_case_insensitive_and_a_widened_column_takes_effect_immediately(database, opened):
    database.run("CREATE TABLE $TABLE (amount INTEGER)")
    table = opened(table=database.settings["table"].upper(), columns={"Amount": "{n}"})
    assert write(table, {"n": 1}) == [""]
    database.run(f"ALTER TABLE $TABLE {'MODIFY amount' if database.kind == 'mariadb' else 'ALTER amount TYPE'} DOUBLE PRECISION")
    assert write(table, {"n": 1.5}) == [""]
    assert database.run("SELECT amount FROM $TABLE ORDER BY 1") == [(1,), (1.5,)]


@pytest.mark.parametrize("database", ["mariadb"], indirect=True)
def test_a_table_without_transactions_gets_no_row_twice(device, database):
    database.run("CREATE TABLE $TABLE (n TINYINT) ENGINE = MyISAM")
    # 999 does not fit a TINYINT, and MyISAM can't roll back the rows before it.
    last = [device.put({"n": n}) for n in (1, 2, 3, 4, 999, 5)][-1]
    device.start("sql", database.settings | {"columns": {"n": "{n}"}})
    device.await_handled(last)
    assert database.run("SELECT n FROM $TABLE") == [(1,), (2,), (3,), (4,), (5,)]


def test_row_with_the_same_key_replaces_the_earlier_row_and_a_query_reads_the_result(database, opened):
    table = opened(key=["time", "press"], columns={"time": "{start}", "press": "{press?}", "most": "{most}"})
    early, late = "2026-03-04T00:30:00.000Z", "2026-03-04T00:30:10.000Z"
    assert write(table, {"start": early, "press": "p", "most": 9}, {"start": late, "press": "p", "most": 1}) == ["", ""]
    # Keys are case-sensitive, and a null key is refused.
    rows = [{"start": late, "press": press, "most": most} for press, most in (("p", 2), ("P", 4.5), ("p", 3), (None, 7))]
    assert [bool(reason) for reason in write(table, *rows)] == [False, False, False, True]
    # The braces in the string literal and in the comment are not placeholders.
    query = opened(
        query="select time, press, most from $TABLE where time >= {schedule.previous} and press not like '%''{}' order by most -- it's {x}"
    )
    for since in (late, late if database.kind == "sqlite" else "2026-03-04T09:30:10+09:00"):
        expected = [{"time": late, "press": "p", "most": 3}, {"time": late, "press": "P", "most": 4.5}]
        assert hand(query.run, {"schedule": {"previous": since}}).outputs[0].metadata == {"schedule": {"previous": since}, "rows": expected}


def test_several_microservices_fill_their_columns_of_one_row(database, opened):
    """`create_placeholder` prepares the table at startup, before any value has determined the column types."""
    press, gauge, packer = (
        opened(key=["serial"], columns={name: f"{{{name}?}}" for name in ("serial", *own)}) for own in (["kn"], ["mm", "fault"], ["box"])
    )
    press.create_placeholder()
    gauge.create_placeholder()
    assert write(press, {"serial": "001", "kn": 12.5}) == [""]
    packer.create_placeholder()
    if database.kind == "sqlite":
        assert database.run("SELECT kn, mm, box FROM $TABLE") == [(12.5, None, None)]
        database.run("CREATE INDEX boxes ON $TABLE (box)")
    assert write(gauge, {"serial": "001", "mm": 9}) + write(gauge, {"serial": "002", "mm": 9.9, "fault": 7}) == ["", ""]
    assert write(press, {"serial": "002", "kn": 13}) + write(packer, {"serial": "001", "box": "007"}) == ["", ""]
    assert database.run("SELECT serial, kn, mm, fault, box FROM $TABLE ORDER BY 1") == [("001", 12.5, 9, None, "007"), ("002", 13, 9.9, 7, None)]
    assert "rejected the row" in write(gauge, {"serial": "001", "mm": "wide"})[0]


def test_a_key_needs_its_unique_index_and_replaces_no_other_row(database, opened):
    database.run("CREATE TABLE $TABLE (id INTEGER, code INTEGER UNIQUE, n INTEGER)")
    table = opened(key=["id"], columns={name: f"{{{name}}}" for name in ("id", "code", "n")})
    with pytest.raises(TryLater, match="'key' needs a unique index on exactly id"):
        write(table, {"id": 1, "code": 7, "n": 1})
    database.run("CREATE UNIQUE INDEX i$TABLE ON $TABLE (id)")
    # The second row replaces the first. The third has another key but the same unique `code`, so it is refused.
    reasons = [write(table, {"id": id, "code": 7, "n": n})[0] for id, n in ((1, 1), (1, 2), (2, 3))]
    assert [bool(reason) for reason in reasons] == [False, False, True]
    assert database.run("SELECT * FROM $TABLE") == [(1, 7, 2)]


def test_a_query_binds_its_values_and_its_rows_have_a_limit(database, opened):
    hostile = "x' OR '1' = '1' -- \\ %s ? $1 :a"
    database.run("CREATE TABLE $TABLE (name TEXT, n BIGINT, price DECIMAL(9, 2))")
    assert (
        hand(opened(query="insert into $TABLE values ({name}, {n}, 1.25)").run, {"name": hostile, "n": 2**60 + 1}).outputs[0].metadata["rows"] == []
    )
    query = opened(query="select * from $TABLE where name = {name}")
    assert hand(query.run, {"name": hostile}).outputs[0].metadata["rows"] == [{"name": hostile, "n": 2**60 + 1, "price": 1.25}]
    assert hand(query.run, {"name": "' OR ''='"}).outputs[0].metadata["rows"] == []
    # This query returns n * n rows.
    many = opened(query="with recursive c (n) as (select 1 union all select n + 1 from c where n < {n}) select a.n from c a, c b")
    assert "more than 10000 rows" in hand(many.run, {"n": 101}).given_up
    assert len(hand(many.run, {"n": 100}).outputs[0].metadata["rows"]) == 10_000
    # An unknown column is retried, and a placeholder within quotes stops the connector.
    assert isinstance(hand(opened(query="select nothing_such from $TABLE").run).failure, TryLater)
    with pytest.raises(SystemExit, match="{name} is in quotes"):
        opened(query="select * from $TABLE where name like '%{name}%'")


def look_up(query, folder, form, **fields):
    """Runs the query as for a web page. Returns the response's metadata, or the rows of its file if `form` is "csv"."""
    [answer] = hand(lookup.Lookup(query, folder).run, fields | {"aionPage": {"lookup": form}}).outputs
    if not answer.file_list:
        return answer.metadata
    with open(answer.file_list[0], encoding="utf-8-sig", newline="") as file:
        return list(csv.reader(file))


def test_lookup_returns_matching_rows_or_the_error_and_escapes_formulas_in_csv(database, opened, tmp_path, monkeypatch):
    monkeypatch.setenv("AION_TIME_ZONE", "Asia/Tokyo")
    query = opened(query="select serial, mm, note, at from $TABLE where serial = {serial}")
    # The table does not exist yet.
    assert database.settings["table"] in look_up(query, tmp_path, "table", serial="1")["error"]
    part = {"serial": "001002", "mm": -3, "note": '=1+1,"北";@x', "at": "2026-03-04T00:30:00.000Z"}
    write(opened(columns={name: f"{{{name}}}" for name in part}), part)
    assert look_up(query, tmp_path, "table", serial="001002") == {"columns": list(part), "rows": [part], "more": False}
    assert look_up(query, tmp_path, "table", serial="1002")["rows"] == []
    assert look_up(query, tmp_path, "csv", serial="001002") == [list(part), ["001002", "-3", "'=1+1,\"北\";'@x", "2026-03-04 09:30:00.000+09:00"]]
    # Each download writes a file, and only the most recent files are kept.
    assert [look_up(query, tmp_path, "csv", serial="") for _ in range(5)] == [[list(part)]] * 5
    assert len(list(tmp_path.glob("received/*"))) == lookup.FILES_KEPT


def test_a_lookup_shows_the_first_rows_and_downloads_all_or_none(opened, tmp_path, monkeypatch):
    # This query returns 320 * 320 = 102,400 rows.
    query = opened(query="with recursive c (n) as (select 0 union all select n + 1 from c where n < 319) select 320 * a.n + b.n as n from c a, c b")
    table = look_up(query, tmp_path, "table")
    assert (len(table["rows"]), table["more"]) == (200, True)
    assert sorted(int(n) for [n] in look_up(query, tmp_path, "csv")[1:]) == list(range(102_400))
    monkeypatch.setattr(lookup, "MAX_FILE_BYTES", 10_000)
    assert "ask for fewer rows" in look_up(query, tmp_path, "csv")["error"]
    # The failed download has left no file.
    assert len(list(tmp_path.glob("received/*"))) == 1


@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
@pytest.mark.parametrize("gone", ["all removed", "file removed", "file moved", "file replaced"])
def test_writer_reopens_a_sqlite_file_that_was_removed_moved_or_replaced(opened, tmp_path, gone):
    file, old = tmp_path / "new" / "kept.db", tmp_path / "old.db"

    def rows(path):
        with contextlib.closing(sqlite3.connect(path)) as reader:
            return [n for (n,) in reader.execute("SELECT n FROM kept")]

    table, umask = opened(url=f"sqlite:{file}", table="kept", columns={"n": "{n}"}), os.umask(0o077)
    try:
        write(table, {"n": 1})
    finally:
        os.umask(umask)
    # Despite the umask, other users such as Grafana can read the files.
    assert {path.stat().st_mode & 0o777 for path in (file.parent, *file.parent.iterdir())} == {0o755, 0o644}
    shutil.copy(file, old)
    # While Grafana reads, the next row stays in the write-ahead log.
    with contextlib.closing(sqlite3.connect(file, isolation_level=None)) as grafana:
        grafana.executescript("BEGIN; SELECT * FROM kept")
        write(table, {"n": 2})
    if gone == "file moved":
        file.rename(old)
    elif gone == "file replaced":
        old.rename(file)
    else:
        for path in file.parent.glob("*" if gone == "all removed" else "*.db"):
            path.unlink()
    write(table, {"n": 3})
    assert rows(file) == ([1, 3] if gone == "file replaced" else [3])
    assert gone != "file moved" or rows(old) == [1, 2]


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_rows_reach_their_table_through_pgbouncer_and_no_session_setting_leaks(postgresql, certificate, database, opened):
    port = free_port()
    with server_folder(certificate) as folder:
        password = PASSWORD.replace('"', '""')
        (folder / "users").write_text(f'"aion" "{password}"\n')
        # With round robin, the next transaction gets the other connection to the server.
        pool = f"listen_addr=127.0.0.1 listen_port={port} unix_socket_dir= auth_type=trust auth_file=users pool_mode=transaction server_round_robin=1"
        (folder / "pool.ini").write_text("\n".join(["[databases]", f"postgres = host=127.0.0.1 port={postgresql[1]}", "[pgbouncer]", *pool.split()]))
        for file in ("users", "pool.ini"):
            (folder / file).chmod(0o644)
        with server([require_program("pgbouncer", "pgbouncer"), "pool.ini"], lambda: is_listening(port), cwd=folder, **USER):
            others = [pg8000.native.Connection("aion", "127.0.0.1", "postgres", port, ssl_context=False) for _ in range(2)]

            def timeouts():
                found = [other.run("BEGIN; SHOW statement_timeout")[0][0] for other in others]
                for other in others:
                    other.run("COMMIT")
                return found

            # The connector sets a statement timeout, which other clients of the pool must not inherit.
            assert timeouts() == ["0", "0"]
            names = {"good": 100, "scrap": 1}
            tables = {name: opened(url=f"postgresql://127.0.0.1:{port}/postgres", table=name, columns={"n": f"{{{name}}}"}) for name in names}
            assert not any(reason for _ in range(10) for table in tables.values() for reason in write(table, names))
            assert [database.run(f"SELECT n, count(*) FROM {name} GROUP BY n") for name in names] == [[(100, 10)], [(1, 10)]]
            assert timeouts() == ["0", "0"]


def test_rows_are_deleted_after_the_retention_period(device, database):
    device.start("sql", database.settings | {"columns": {"n": "{n}"}, "keep": "10s"})
    # Only kanban 1, which is dated an hour ahead, is within the retention period.
    for n, hours in enumerate((-48, 1, -1)):
        device.await_handled(device.put({"n": n}, id=ids.first_id(int((time.time() + hours * 3600) * 1e6))))
    until(lambda: database.run("SELECT n FROM $TABLE") == [(1,)])


def delete_before(database, folder, cutoff):
    """Runs one round of the retention setting `keep`, and returns the number of rows that were left after each of its steps."""
    left, settings = [], {"username": "aion", "tls": False} | database.settings

    class BetweenSteps(threading.Event):
        def wait(self, timeout=None):
            left.append(database.run("SELECT count(*) FROM $TABLE")[0][0])

    Retention(main.database_of(settings, folder, create=False), settings["table"], "1d", BetweenSteps()).delete_before(cutoff)
    return [*left, database.run("SELECT count(*) FROM $TABLE")[0][0]]


def insert_times(database, times):
    database.run("INSERT INTO $TABLE VALUES " + ", ".join(f"('{time}')" for time in times))


def test_keep_compares_texts_as_times_and_leaves_what_is_not_a_time(database, tmp_path):
    old = ["2026-03-04T19:59:59.999Z", "2026-03-04 19:59:59", "2026-03-05T04:59:00+09:00", "2026-03-05T04:59:00+0900", "2026-03-03"]
    fresh = ["2026-03-04T20:00:00.000Z", "2026-03-04 20:00:01", "2026-03-04T15:01:00-05:00", "2026-03-04"]
    no_times = ["20.01.2027 08:00", "2025", "20250101", "2025-13-01T00:00:00.000Z", "2025-01-01 or so", "08:00", ""]
    database.run("CREATE TABLE $TABLE (kanban_time TEXT)")
    # The non-times sort before the old rows, and there are more of them than one deletion step covers.
    insert_times(database, old + fresh + no_times * 1500)
    delete_before(database, tmp_path, datetime(2026, 3, 4, 20, tzinfo=UTC))
    assert {row[0] for row in database.run("SELECT kanban_time FROM $TABLE")} == {*fresh, *no_times}


@pytest.mark.parametrize("seconds_apart", [1, 0])
def test_keep_deletes_in_bounded_steps_in_any_order_of_the_table(database, tmp_path, seconds_apart):
    database.run("CREATE TABLE $TABLE (kanban_time TIMESTAMP)")
    insert_times(database, [MOMENT + timedelta(hours=1), *(MOMENT - timedelta(seconds=1 + n * seconds_apart) for n in range(12_000))])
    # Each step deletes 5,000 of the 12,000 old rows, and the one newer row stays.
    # A long DELETE does not block writers in PostgreSQL, so rows with the same time are deleted in one step there.
    expected = [1, 1] if database.kind == "postgresql" and not seconds_apart else [7_001, 2_001, 1]
    assert delete_before(database, tmp_path, MOMENT.replace(tzinfo=UTC)) == expected


@pytest.fixture
def inserter(database):
    """Returns the settings of a new user, and a function that grants this user INSERT on the table."""
    name = f"u{secrets.token_hex(4)}"
    user, login = (name, "LOGIN PASSWORD") if database.kind == "postgresql" else (f"{name}@'127.0.0.1'", "IDENTIFIED BY")
    database.run(f"CREATE USER {user} {login} '{PASSWORD}'")
    return {"username": name}, lambda privilege="INSERT": database.run(f"GRANT {privilege} ON $TABLE TO {user}")


@servers_only
def test_insert_only_user_continues_after_a_bad_row_and_a_duplicate_kanban(device, database, inserter):
    login, grant = inserter
    database.run("CREATE TABLE $TABLE (kanban_id VARCHAR(99) PRIMARY KEY, n INTEGER UNIQUE, CONSTRAINT plausible CHECK (n < 2000))")
    grant()
    settings = database.settings | login | {"columns": {"n": "{n}"}}
    device.start("sql", settings)
    device.await_handled(first := device.put({"n": 1}))
    device.stop()
    device.put({"n": 1}, id=first)
    # The first violates the check, and the second the unique `n`.
    bad, taken, last = device.put({"n": 3276}), device.put({"n": 1}), device.put({"n": 2})
    device.start("sql", settings)
    device.await_handled(last)
    dead = dict([device.take_dead(), device.take_dead()])
    assert set(dead) == {bad, taken} and "plausible" in dead[bad] and device.count("dead") == 0
    assert database.run("SELECT n FROM $TABLE ORDER BY n") == [(1,), (2,)]


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_missing_table_privilege_is_retried_and_a_policy_refuses_only_its_row(database, opened, inserter):
    login, grant = inserter
    database.run("CREATE TABLE $TABLE (n INTEGER); ALTER TABLE $TABLE ENABLE ROW LEVEL SECURITY")
    table = opened(columns={"n": "{n}"}, **login)
    grant("SELECT")
    with pytest.raises(TryLater, match="permission denied"):
        write(table, {"n": 1})
    grant()
    # Without any policy, every row is refused, so the kanban waits.
    with pytest.raises(TryLater, match="row-level security"):
        write(table, {"n": 1})
    database.run("CREATE POLICY small ON $TABLE FOR INSERT WITH CHECK (n < 5)")
    assert "row-level security" in write(table, {"n": 9})[0] and write(table, {"n": 1}) == [""]


def with_trigger(body):
    """Returns PostgreSQL statements that create the table with a trigger, which runs `body` for each row whose `n` is not '1'."""
    return f"""CREATE TABLE $TABLE (n TEXT);
        CREATE FUNCTION $TABLE() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF NEW.n != '1' THEN {body}; END IF; RETURN NEW; END $$;
        CREATE TRIGGER t BEFORE INSERT ON $TABLE FOR EACH ROW EXECUTE FUNCTION $TABLE()"""


CHECKED_VIEW = ["CREATE TABLE $TABLE_real (n TEXT)", "CREATE VIEW $TABLE AS SELECT * FROM $TABLE_real WHERE n = '1' WITH CHECK OPTION"]
SIGNAL = "CREATE TRIGGER $TABLE BEFORE INSERT ON $TABLE FOR EACH ROW IF NEW.n != '1' THEN SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 30001; END IF"


@pytest.mark.parametrize(
    ("database", "statements"),
    [
        ("postgresql", CHECKED_VIEW),
        ("postgresql", [with_trigger("RAISE 'no' USING ERRCODE = 'AB123'")]),
        ("postgresql", [with_trigger("ASSERT false")]),
        ("postgresql", [with_trigger("SELECT 1 INTO STRICT NEW.n WHERE false")]),
        ("mariadb", CHECKED_VIEW),
        ("mariadb", ["CREATE TABLE $TABLE (n TEXT)", SIGNAL]),
        ("sqlite", ["CREATE TABLE $TABLE (n TEXT CHECK (json(n) IS NOT NULL))"]),
    ],
    indirect=["database"],
)
def test_row_level_error_refuses_only_that_row(database, opened, statements):
    for statement in statements:
        database.run(statement)
    table = opened(columns={"n": "{n}"})
    assert "rejected the row" in write(table, {"n": "bad"})[0] and write(table, {"n": "1"}) == [""]


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
@pytest.mark.parametrize(("encoding", "text", "fits"), [("WIN1252", "4.7 kΩ", False), ("EUC_JP", "①号機", True), ("SQL_ASCII", "20 °C", True)])
def test_a_database_in_another_encoding_stores_a_text_or_refuses_its_row(database, opened, encoding, text, fits):
    database.run(f"CREATE DATABASE $TABLE ENCODING '{encoding}' TEMPLATE template0")
    url = database.settings["url"].removesuffix("postgres") + database.settings["table"]
    table = opened(url=url, columns={"note": "{note}"})
    assert (write(table, {"note": text}) == [""]) == fits and write(table, {"note": "ok"}) == [""]
    rows = hand(opened(url=url, query="SELECT note FROM $TABLE").run).outputs[0].metadata["rows"]
    assert [row["note"] for row in rows] == [text] * fits + ["ok"]


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_a_large_copy_is_split_and_a_triggers_notices_do_not_stall_it(database, opened):
    database.run(with_trigger("RAISE WARNING '%', repeat(NEW.n, 20)"))
    database.run("ALTER TABLE $TABLE ADD how TEXT DEFAULT split_part(current_query(), ' ', 1), ADD at TIMESTAMP DEFAULT statement_timestamp()")
    assert set(write(opened(columns={"n": "{n}"}), *[{"n": "x" * 50_000}] * 200)) == {""}
    statements = database.run("SELECT how, count(*) FROM $TABLE GROUP BY how, at")
    # A COPY ends once it exceeds 256 KiB, which takes 6 rows. 200 rows leave a remainder of 2.
    assert set(statements) == {("COPY", 6), ("COPY", 2)} and sum(rows for _, rows in statements) == 200


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
def test_retry_after_a_failed_copy_uses_insert_regardless_of_the_delay(database, opened, monkeypatch):
    database.run("CREATE TABLE $TABLE (n INTEGER, how TEXT DEFAULT split_part(current_query(), ' ', 1))")
    table, database.proxy.drop_when = opened(columns={"n": "{n}"}), lambda data: b"COPY" in data
    with pytest.raises(TryLater):
        write(table, {"n": 1}, {"n": 2})
    monkeypatch.setattr(time, "monotonic", lambda now=time.monotonic: now() + 3600)
    assert write(table, {"n": 1}, {"n": 2}) == ["", ""] and database.run("SELECT how FROM $TABLE") == [("INSERT",)] * 2


def test_infinity_is_stored_or_refused_with_a_clear_reason(database, opened):
    [reason] = write(opened(columns={"n": "{n}"}), {"n": "-Infinity"})
    if database.kind == "mariadb":
        assert "can't store Infinity" in reason
    else:
        assert database.run("SELECT n FROM $TABLE") == [(float("-inf"),)]


def test_foreign_key_is_enforced(database, opened):
    database.run("CREATE TABLE $TABLE (n INTEGER PRIMARY KEY, parent INTEGER, FOREIGN KEY (parent) REFERENCES $TABLE (n))")
    table = opened(columns={"n": "{n}", "parent": "{parent?}"})
    assert [bool(write(table, row)[0]) for row in ({"n": 1}, {"n": 2, "parent": 9}, {"n": 3, "parent": 1})] == [False, True, False]


@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
def test_placeholder_table_can_be_queried_and_the_first_row_still_determines_the_types(opened):
    table, query = opened(columns={"n": "{n}"}, key=["n"]), opened(query="select count(n) as n from $TABLE")
    table.create_placeholder()
    assert hand(query.run).outputs[0].metadata["rows"] == [{"n": 0}]
    assert write(table, {"n": 1}) == [""] and "the column 'n' takes only numbers" in write(table, {"n": "warm"})[0]
    table.create_placeholder()
    assert hand(query.run).outputs[0].metadata["rows"] == [{"n": 1}]


def test_checkpoint_locks_out_writers_and_a_read_triggers_no_checkpoint(tmp_path):
    database, others = main.database_of({"url": "sqlite:a.db", "table": "t"}, tmp_path), []

    def try_concurrent_write(statement):
        if "wal_checkpoint" in statement:
            with contextlib.closing(sqlite3.connect(tmp_path / "a.db", timeout=0)) as other:
                try:
                    others.append(other.execute("BEGIN IMMEDIATE"))
                except sqlite3.OperationalError as error:
                    others.append(str(error))

    database.connect()
    database._connection.set_trace_callback(try_concurrent_write)
    for statement in ("CREATE TABLE t (n)", "INSERT INTO t VALUES (1)", "SELECT * FROM t"):
        with database.transaction():
            database.run(statement)
    # Only the INSERT causes a checkpoint.
    assert others == ["database is locked"]
