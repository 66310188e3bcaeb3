"""Tests the InfluxDB connector against Debian's InfluxDB and VictoriaMetrics.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), and `take_dead` returns the id and reason of
its next dead letter. Every kanban comes from the microservice `sensor`.
"""

import base64
import json
import secrets
import time
import urllib.request
from datetime import UTC, datetime
from types import SimpleNamespace
from urllib.parse import urlencode

import pytest
from conftest import WAIT_SECONDS, Proxy, every_nth, free_port, is_listening, require_program, server, until
from tests import contract
from tests.contract import FIELDS, Counterpart

CREDENTIALS = {"username": "aion", "password": "sesame"}
# Text with the characters that the line protocol must escape.
ODD = 'a b,c=d\\e "温度"'


def post(port, path, **form):
    headers = {"Authorization": "Basic " + base64.b64encode(b"aion:sesame").decode()}
    with urllib.request.urlopen(
        urllib.request.Request(f"http://127.0.0.1:{port}{path}", urlencode(form).encode(), headers), timeout=WAIT_SECONDS
    ) as response:
        return [json.loads(line) for line in response]


@pytest.fixture(scope="module")
def influxd(tmp_path_factory):
    folder, port = tmp_path_factory.mktemp("influxdb"), free_port()
    (folder / "config").write_text(f"""
        reporting-disabled = true
        bind-address = "127.0.0.1:{free_port()}"
        [meta]
        dir = "{folder}/meta"
        [data]
        dir = "{folder}/data"
        wal-dir = "{folder}/wal"
        [http]
        bind-address = "127.0.0.1:{port}"
        auth-enabled = true
    """)
    with server([require_program("influxd", "influxdb"), "-config", folder / "config"], lambda: is_listening(port)):
        post(port, "/query", q="CREATE USER aion WITH PASSWORD 'sesame' WITH ALL PRIVILEGES")
        yield port


@pytest.fixture
def influx(influxd):
    name = f"d{secrets.token_hex(4)}"
    post(influxd, "/query", q=f"CREATE DATABASE {name}")

    def points():
        """Returns all stored points, without their null fields."""
        found = post(influxd, "/query", db=name, epoch="ns", q="SELECT * FROM /./")[0]["results"][0].get("series", [])
        rows = [dict(zip(one["columns"], row, strict=True), measurement=one["name"]) for one in found for row in one["values"]]
        return [{name: value for name, value in row.items() if value is not None} for row in rows]

    with Proxy(influxd) as proxy:
        yield SimpleNamespace(proxy=proxy, points=points, settings={"url": f"http://127.0.0.1:{proxy.port}/write?db={name}", **CREDENTIALS})


def machine(name, second, **entries):
    """Returns the `machine` field of a reading: the machine's name, the measurement time from epoch seconds, and any further entries."""
    return {"machine": {"name": name, "time": datetime.fromtimestamp(second, UTC).isoformat(), "history": False, "faults": {}, **entries}}


class TestContract:
    """Reuses only the contract's outage test. The other two assume that text may contain line breaks, and that a partial batch counts."""

    test_outage = contract.Contract.test_kanban_survive_an_outage_and_a_kill_and_the_outage_is_logged_once

    @pytest.fixture
    def counterpart(self, influx):
        settings = influx.settings | {"fields": list(FIELDS), "integers": ["whole"], "time": "n"}
        return Counterpart("influxdb", settings, influx.proxy, influx.points, exactly_once=True)

    def test_values_arrive_unchanged_and_only_invalid_kanban_are_dead_lettered(self, device, counterpart):
        # These are the readings with extreme values that all connectors are tested with. The one at index 1 has a line break.
        readings = contract.odd_readings()
        bad = {device.put({"text": readings.pop(1)["text"]}): "'text' has a line break", device.put({"none": 1}): "no field"}
        sent = contract.put_all(device, readings[:3])
        odd = [({"whole": 1.5}, "not a 64-bit integer"), ({"fraction": 2**53 + 1}, "add it to 'integers'"), ({"n": "today"}, "neither a time")]
        bad |= {device.put(fields): words for fields, words in [*odd, ({"text": contract.HALF_EMOJI}, "half a character")]}
        sent |= contract.put_all(device, readings[3:])
        device.start(counterpart.name, counterpart.settings)
        contract.assert_delivered(counterpart, sent)
        reasons = dict(device.take_dead() for _ in bad)
        assert all(words in reasons[id] for id, words in bad.items()), reasons


def test_invalid_field_is_dropped_alone_and_reported_once(device, influx):
    device.start("influxdb", influx.settings)
    device.await_handled(device.put({"heat": 0, "温度 <a>": 1, "on": True} | machine("p", 0)))
    # Only `heat` is valid: two fields change their type, `note` has a line break, and `time` is a reserved name.
    sent = [device.put({"heat": n, "温度 <a>": "high", "on": 1, "note": "a\r\nb", "time": 1} | machine("p", n)) for n in range(1, 20)]
    device.await_handled(device.put({"heat": 20, "on": False} | machine("p", 20)))
    id, reason = device.take_dead()
    assert [point["heat"] for point in influx.points()] == list(range(21)) and influx.points()[-1]["on"] is False
    assert id == sent[0] and "line break" in reason and reason.count("type conflict") == 2 and device.count("dead") == 0


def test_machines_keep_separate_tags_after_passing_through_a_rule(device, influx):
    origins = [{"source": "press"}, {"source": "saw"}, {"source": "ovens", "unit": "1"}, {"source": "meters", "unit": "1"}]
    for n, origin in enumerate(origins):
        device.put({"n": n} | machine(None, 1, **origin))
    device.start("influxdb", influx.settings)
    device.put({"n": 5, "machine": {"derivedFaults": {"oil": "it is NaN"}, "failed": ["oil"]}})  # as a compute rule sends it
    device.await_handled(device.put({"n": 4, "machine": {"source": "press", "faults": {"oil": "it is NaN"}}}))  # as a window rule sends it
    found = {point["n"]: [value for name, value in point.items() if name.startswith("machine")] for point in influx.points()}
    # For each `n`, the values of the tags that identify the machine: the unit, if there is one, and the source.
    assert found == {0: ["press"], 1: ["saw"], 2: ["1", "ovens"], 3: ["1", "meters"], 4: ["press"], 5: []}


def test_flows_in_the_same_millisecond_are_all_stored_and_retries_add_no_duplicates(device, influx):
    # Of the first four write requests, the second and fourth lose their response.
    requests, second = [], every_nth(2, b"POST /write")
    influx.proxy.cut_after = lambda data: b"POST /write" in data and (requests.append(1) or (len(requests) < 5 and second(data)))
    # The ids are fixed, because two in a million random ids map to the same nanosecond.
    # Kanban 70 has the wrong type, and is dead-lettered.
    sent = [device.put({"n": "text" if n == 70 else n}, f"019c0000-0000-7000-8000-{n:012}") for n in range(200)]
    device.start("influxdb", influx.settings)
    id, reason = device.take_dead()
    device.await_handled(sent[-1])
    assert sorted(point["n"] for point in influx.points()) == [n for n in range(200) if n != 70]
    assert id == sent[70] and "field type conflict" in reason and device.count("dead") == 0
    # The 200 kanban were still written in batches.
    assert influx.proxy.cuts == 2 and len(requests) < 100


def test_machine_readings_are_stored_and_wrong_settings_lose_none(device, influx):
    device.put({"heat": 20, "zones": [1.5, None], "on": True, "a b,c=d": ODD + "\\"} | machine(ODD, 1))
    device.put({"heat": 20.5} | machine(ODD, 2))
    device.put({"heat": 30} | machine("p2", 2))
    device.put({"heat": None} | machine("p2", 3, offline="no answer"))
    # The line protocol can't express these: a tag with a line break, a tag that ends in a backslash, and a measurement that starts with #.
    odd = [machine("p\nsensor heat=0", 4), machine("p\\", 4), machine("p2", 4) | {"kind": "#"}]
    bad = {device.put({"heat": 1} | fields) for fields in odd}
    # The same machine and time as the heat of 30, which it replaces.
    last = device.put({"heat": 31} | machine("p2", 2))
    settings = influx.settings | {"measurement": "{kind?}my {$sender},=", "tags": {"hall": "A", "none": "{none?}"}}
    url = settings["url"].partition("?")[0]
    for wrong, words in ({"url": url}, "database is required"), ({"url": f"{url}?db=other"}, "404"), ({"password": "x"}, "check the credentials"):
        device.start("influxdb", settings | wrong)
        device.await_log(words)
        device.stop()
    device.start("influxdb", settings)
    device.await_handled(last)
    common = {"measurement": "my sensor,=", "hall": "A"}
    assert sorted(influx.points(), key=lambda point: point["heat"]) == [
        common | {"machine": ODD, "time": 10**9, "heat": 20, "zones.0": 1.5, "on": True, "a b,c=d": ODD + "\\"},
        common | {"machine": ODD, "time": 2 * 10**9, "heat": 20.5},
        common | {"machine": "p2", "time": 2 * 10**9, "heat": 31},
    ]
    assert {device.take_dead()[0] for _ in bad} == bad


def test_readings_are_stored_in_victoria_metrics(device, tmp_path):
    port, now = free_port(), int(time.time())
    command = [require_program("victoria-metrics", "victoria-metrics"), f"-httpListenAddr=127.0.0.1:{port}", f"-storageDataPath={tmp_path}/victoria"]

    def series():
        post(port, "/internal/force_flush")
        found = post(port, "/api/v1/export", **{"match[]": '{machine!=""}'})
        return {(one["metric"]["__name__"], one["metric"]["machine"]): dict(zip(one["timestamps"], one["values"], strict=True)) for one in found}

    with server(command, lambda: is_listening(port)):
        device.start("influxdb", {"url": f"http://127.0.0.1:{port}/api/v2/write", "token": "any", "integers": ["count"]})
        device.put({"oil heat": 20.6, "note": 'a "b", c=1 \\', "count": 7, "on": True} | machine(ODD, now - 1))
        device.await_handled(device.put({"oil heat": 21} | machine(ODD, now)))
        first = (now - 1) * 1000
        # VictoriaMetrics stores only numbers, so a text becomes 0 and true becomes 1. Its times are in milliseconds.
        wanted = {"oil heat": {first: 20.6, now * 1000: 21}, "note": {first: 0}, "count": {first: 7}, "on": {first: 1}}
        until(lambda: sum(map(len, series().values())) >= 5)
        assert series() == {(f"sensor_{name}", ODD): values for name, values in wanted.items()}
