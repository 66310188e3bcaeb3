"""Tests the `machines` setting, which the other PLC connectors share, with machine lists and a plant of small Modbus servers.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. A kanban with a field that `write` lists is written to the machine that it names.
`every` and `timeout` are in milliseconds, and `maxAge` is in seconds.
"""

import asyncio
import contextlib
import json
import os
import socket
import struct
import subprocess
import sys
import threading
from collections import defaultdict
from pathlib import Path
from types import SimpleNamespace

import pytest
from aion import reading_batch
from conftest import simulator, until
from readymade.machine_connection import Unit
from readymade.machine_list import machines_of
from readymade.many_machines import MAX_CONCURRENT_WRITES, MAX_MESSAGES_PER_PERIOD, LogRateLimit
from readymade.retry import log
from readymade.schema import schema_of
from tests.contract import warnings

READ, WRITE = {"unit": "holding 0"}, {"speed": "holding 1"}


@pytest.fixture
def plant():
    """Simulates Modbus servers whose registers all contain the unit id.

    `add` starts a server and returns its `machines` entry. A server withholds its responses while its port is in `silent`.
    """
    loop, servers = asyncio.new_event_loop(), []
    state = SimpleNamespace(silent=set(), written=defaultdict(list), connections=[])

    async def serve(reader, writer):
        state.connections.append(port := writer.get_extra_info("sockname")[1])
        with contextlib.suppress(asyncio.IncompleteReadError, ConnectionError), contextlib.closing(writer):
            while True:
                call, _, size, unit = struct.unpack(">HHHB", await reader.readexactly(7))
                request = await reader.readexactly(size - 1)
                while port in state.silent:
                    await asyncio.sleep(0.02)
                # Function 3 reads holding registers. Any other request is a write.
                if request[0] != 3:
                    state.written[port].append(int.from_bytes(request[-2:]))
                answer = bytes([3, 2, 0, unit]) if request[0] == 3 else request[:5]
                writer.write(struct.pack(">HHHB", call, 0, len(answer) + 1, unit) + answer)

    def add():
        servers.append(asyncio.run_coroutine_threadsafe(asyncio.start_server(serve, "127.0.0.1", 0), loop).result())
        return {"host": "127.0.0.1", "port": servers[-1].sockets[0].getsockname()[1]}

    state.add = add
    threading.Thread(target=loop.run_forever, daemon=True).start()
    yield state
    for server in servers:
        loop.call_soon_threadsafe(server.close)


@pytest.fixture
def refusing():
    """Yields a function that returns the `machines` entry of an unreachable machine."""
    with contextlib.ExitStack() as sockets:

        def add():
            (one := sockets.enter_context(socket.socket())).bind(("127.0.0.1", 0))
            return {"host": "127.0.0.1", "port": one.getsockname()[1]}

        yield add


def put_write(device, name, speed):
    return device.put({"speed": speed, "machine": {"name": name}})


def test_readings_are_batched_only_if_a_queue_is_bound_to_the_batch_exchange(device, plant, monkeypatch):
    monkeypatch.setenv("AION_BATCH_EXCHANGE", "amq.direct")
    device.channel.queue_declare("batches", durable=True)
    machines = {f"press-{number}": plant.add() for number in range(5)}
    # No queue is bound yet, so each reading arrives as its own kanban.
    device.start("modbus", {"machines": machines, "read": READ, "every": 3_600_000})
    assert sorted(device.take()["metadata"]["machine"]["name"] for _ in machines) == list(machines)
    device.stop()

    device.channel.queue_bind("batches", "amq.direct", "a.1")
    device.start("modbus", {"machines": machines, "read": READ})
    batch = until(lambda: len(members := reading_batch.members(*device._next("batches")[1:])) == len(machines) and members)
    assert sorted(json.loads(body)["metadata"]["machine"]["name"] for _, body in batch) == list(machines)
    # After their timestamp, the ids differ only in a counter in the last two digits.
    assert [own.message_id[14:] for own, _ in batch] == [f"{batch[0][0].message_id[14:34]}0{number}" for number in range(5)]
    assert warnings(device) == []


def test_slow_machine_does_not_delay_others_and_gets_its_own_writes_in_order(device, plant):
    slow, fast = plant.add(), plant.add()
    plant.silent.add(slow["port"])
    waiting = [put_write(device, "slow", speed) for speed in range(100)]
    device.start("modbus", {"machines": {"slow": slow, "fast": fast}, "read": READ, "write": WRITE, "every": 20, "timeout": 60_000, "maxAge": 3600})
    device.await_handled(put_write(device, "fast", 7))
    assert {device.take()["metadata"]["machine"]["name"] for _ in range(10)} == {"fast"}
    assert plant.written == {fast["port"]: [7]} and warnings(device) == []
    plant.silent.clear()
    device.await_handled(waiting[-1])
    assert plant.written[slow["port"]] == list(range(100))


def test_machines_that_hang_on_connect_or_flood_the_socket_do_not_delay_others(device, plant):
    def flood():
        with contextlib.suppress(OSError), noisy.accept()[0] as connection:
            while True:
                connection.sendall(struct.pack(">HHHB", 0, 0, 254, 1).ljust(260) * 100)

    # Linux ignores a connect while the listener's backlog is full.
    with (
        socket.create_server(("127.0.0.1", 0), backlog=0) as full,
        socket.create_connection(full.getsockname()),
        socket.create_server(("127.0.0.1", 0)) as noisy,
    ):
        threading.Thread(target=flood, daemon=True).start()
        machines = {name: {"host": "127.0.0.1", "port": one.getsockname()[1]} for name, one in (("hangs", full), ("noisy", noisy))}
        device.start("modbus", {"machines": machines | {"named": plant.add() | {"host": "localhost"}}, "read": READ, "every": 20, "timeout": 60_000})
        assert {device.take()["metadata"]["machine"]["name"] for _ in range(3)} == {"named"} and warnings(device) == []
        device.await_log("can't be reached: no answer in time")
        device.stop()


def test_machines_are_read_on_threads_if_greenlet_is_not_installed(device, plant, tmp_path, monkeypatch):
    (tmp_path / "greenlet.py").write_text("raise ImportError('no greenlet')")
    variables = {"AION_AMQP_URL": device.url, "SERVICE_NAME": "a", "AION_HOME": str(tmp_path)}
    variables["AION_READY_MADE"] = json.dumps({"machines": {"a": plant.add(), "b": plant.add()}, "read": READ})
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    with open(tmp_path / "output", "wb") as output:
        device.process = subprocess.Popen([sys.executable, Path(__file__).with_name("main.py")], env=os.environ | variables, stdout=output)
    device.take_where(lambda values: values["machine"]["name"] == "a")
    device.take_where(lambda values: values["machine"]["name"] == "b")
    assert "one thread per machine" in device.log


def test_writes_for_an_unreachable_machine_do_not_block_other_machines(device, plant, refusing):
    machines = {"away": refusing(), "near": plant.add()}
    device.start("modbus", {"machines": machines, "write": WRITE, "maxAge": 3600})
    channel, device.channel = device.channel, device.channel.connection.channel()  # a channel without publisher confirms
    for _ in range(MAX_CONCURRENT_WRITES + 1):
        put_write(device, "away", 1)
    put_write(device, "near", 2)
    device.channel = channel
    until(lambda: plant.written[machines["near"]["port"]] == [2])
    assert "too many kanban are waiting" in device.take_dead()[1]


def test_edited_machine_list_applies_to_pending_writes_and_an_invalid_list_is_ignored(device, plant, refusing, tmp_path):
    def save(**machines):
        file.write_text("Name,Host,Port\n" + "".join(f"{name},127.0.0.1,{one['port']}\n" for name, one in machines.items()))

    file, near, corrected = tmp_path / "plcs.csv", plant.add(), plant.add()
    save(near=near, typo=refusing())
    device.start("modbus", {"machines": str(file), "read": READ, "write": WRITE, "maxAge": 3600})
    waiting = [put_write(device, "typo", speed) for speed in range(20)]
    device.take()
    # A list without machines is invalid.
    save()
    device.await_outage_report("the earlier list stays in effect")
    device.await_handled(put_write(device, "near", 7))
    save(near=near, typo=corrected, added=plant.add())
    device.take_where(lambda values: values["machine"]["name"] == "added")
    device.await_handled(waiting[-1])
    assert plant.written == {near["port"]: [7], corrected["port"]: list(range(20))} and device.count("dead") == 0
    device.stop()


def test_machines_behind_one_gateway_share_its_connection(device, plant):
    gateway = plant.add()
    device.start("modbus", {"machines": {"hall": gateway | {"unit": 3}, "office": gateway}, "unit": 9, "read": READ})
    readings = [device.take()["metadata"] for _ in range(2)]
    assert {one["machine"]["name"]: one["unit"] for one in readings} == {"hall": 3, "office": 9} and len(plant.connections) == 1
    assert readings[0]["machine"].items() >= {"source": "a", "interval": 1000}.items()


def test_write_may_name_a_unit_as_microservice_slash_unit(device, plant):
    device.start("modbus", plant.add() | {"units": [{"unit": 1, "name": "left"}, {"unit": 2}], "write": WRITE, "maxAge": 3600})
    # This microservice is `a`, so a write for `other` is dead-lettered.
    foreign = put_write(device, "other/left", 1)
    device.await_handled(put_write(device, "a/left", 2))
    assert device.take_dead()[0] == foreign and list(plant.written.values()) == [[2]]


def test_redelivered_writes_for_an_unreachable_machine_do_not_block_others(device, plant, refusing):
    settings = {"machines": {"away": refusing(), "near": plant.add()}, "write": WRITE, "maxAge": 3600}
    for speed in range(2):
        device.start("modbus", settings)
        put_write(device, "away", speed)
        device.await_handled(put_write(device, "near", speed))
        # The write for "away" is still waiting, so the next start gets it again.
        device.kill()
    assert list(plant.written.values()) == [[0, 1]] and device.count("dead") == 0


def test_changes_are_tracked_per_machine_and_deadbands_per_tag(device, tmp_path):
    (tmp_path / "tags.csv").write_text("Name;Address;Deadband\nfine;40011;0\ncoarse;40012;\nstill;40013;")
    with simulator("modbus") as first, simulator("modbus") as second:
        machines = {"a": {"host": "127.0.0.1", "port": first}, "b": {"host": "127.0.0.1", "port": second}}
        writes = {"coarse": "40012", "fine": "40011"}
        device.start("modbus", {"machines": machines, "read": str(tmp_path / "tags.csv"), "write": writes, "deadband": "5", "every": 50})
        # Waits for a reading without changes, which has no tags.
        device.take_where(lambda values: values["machine"]["name"] == "b" and values.keys() == {"machine"})
        # `coarse` stays within the default deadband of 5, and `fine` exceeds its own deadband of 0.
        device.put({"coarse": 5, "fine": 1, "machine": {"name": "b"}})
        moved = device.take_where(lambda values: values["machine"]["partial"] and len(values) > 1)
    assert moved.pop("machine")["name"] == "b" and moved == {"fine": 1}


def test_500_machines_need_little_memory_and_their_outage_logs_few_lines(device, plant, refusing, monkeypatch):
    monkeypatch.setenv("AION_SEND_OFFLINE", "true")
    device.channel.queue_declare("offline", durable=True)
    device.channel.queue_bind("offline", "after.a", "offline.1")
    machines = {f"m{n}": refusing() for n in range(499)} | {"m499": plant.add()}
    device.start("modbus", {"machines": machines, "read": READ})
    assert device.take()["metadata"]["machine"]["name"] == "m499"
    device.await_outage_report("499 of 500 machines are unreachable (m0, m1, m2, m3, m4, ...): unit 1 (m0) of the Modbus device 127.0.0.1:")
    until(lambda: device.count("offline") == 499)
    # Less than 100 MiB, and fewer than 10 threads.
    assert device.resident_mib < 100 and len(list(Path(f"/proc/{device.process.pid}/task").iterdir())) < 10
    assert len([line for line in map(json.loads, device.log.splitlines()) if "can't be reached" in line["message"]]) <= 2 * MAX_MESSAGES_PER_PERIOD
    device.stop()


def test_log_reports_the_number_of_suppressed_messages(caplog):
    limit = LogRateLimit([Unit("", {}, {}, "a", outage="no answer"), Unit("", {}, {}, "b")], period=1)
    log.addFilter(limit)
    try:
        for n in range(MAX_MESSAGES_PER_PERIOD + 3):
            log.warning("%d", n)
        until(lambda: len(caplog.messages) > MAX_MESSAGES_PER_PERIOD)
        log.warning("later")
    finally:
        log.removeFilter(limit)
    assert caplog.messages[MAX_MESSAGES_PER_PERIOD:] == ["suppressed 3 further log messages about machines; currently unreachable: a", "later"]


def read_machine_list(tmp_path, text, encoding="utf-8", **settings):
    """Parses the CSV text, and returns the host, port and unit id of each machine, by name."""
    (tmp_path / "plcs.csv").write_text(text, encoding)
    machines = machines_of({"machines": str(tmp_path / "plcs.csv"), "port": 502, "unit": 1, **settings}, schema_of(__file__))
    return {name: (own["host"], own["port"], own["unit"]) for name, own in machines.items()}


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        ("name,host,port,unit\n007,10.0.0.1,,\nb,plc-2,503.0,7\n", "utf-8"),
        ("Hall 2\r\n\r\nNo.;Slave ID;Machine;IP-Address;Port\r\n1;;007; 10.0.0.1 ;\r\n;;;;\r\n2;7;b;plc-2;503", "utf-16"),
        ("設備名\tIPアドレス\tポート\tUnit\n007\t10.0.0.1\nb\tplc-2\t503\t7\n", "cp932"),
    ],
)
def test_machine_list_is_read_in_common_csv_formats(tmp_path, text, encoding):
    assert read_machine_list(tmp_path, text, encoding) == {"007": ("10.0.0.1", 502, 1), "b": ("plc-2", 503, 7)}


def test_columns_setting_maps_the_columns_of_the_machine_list(tmp_path):
    columns = {"machine": "Line", "host": "Node", "unitId": "Drop", "tag": "Point", "unit": "EU"}
    assert read_machine_list(tmp_path, "Name,Line,Node,Drop\nx,a,10.0.0.1,７", columns=columns) == {"a": ("10.0.0.1", 502, 7)}
    assert read_machine_list(tmp_path, "10.0.0.1;a", columns={"machine": "2", "host": "1"}) == {"a": ("10.0.0.1", 502, 1)}


def test_invalid_row_is_skipped_and_logged_with_its_line_number(tmp_path, caplog):
    rows = ["Name,IP,Port", "a,10.0.0.1", "b,10.0.0.010", "c,10.0.0.3,0", "a,10.0.0.4", "d,10.0.0.1", "e", ",10.0.0.5"]
    assert list(read_machine_list(tmp_path, "\n".join(rows))) == ["a"]
    assert [message.partition(": skipped ")[2] for message in caplog.messages] == [
        "line 3, 'b': the host '10.0.0.010' is not a host name, or an IP address without a port and leading zeros",
        "line 4, 'c': the port '0' is not a whole number from 1 to 65535",
        "line 5, 'a': line 2 already has the same name",
        "line 6, 'd': line 2 already has the same address",
        "line 7, 'e': the machine has no host",
        "line 8, '': the name '' is not a name of up to 63 characters in one line",
    ]
    with pytest.raises(SystemExit, match="no line has the headers Name and Host"):
        read_machine_list(tmp_path, "a,10.0.0.1")
