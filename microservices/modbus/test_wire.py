"""Tests the Modbus connector against libmodbus: RTU, several units, and faults of wires and devices.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. `Wire` simulates the units (Modbus servers) with the given ids. In each, holding
register 0 contains the unit id, and every other one its own address. `timeout`, `pause` and `every` are in milliseconds.
"""

import contextlib
import math
import subprocess
import termios
import time
from datetime import datetime
from pathlib import Path

import aion
import pytest
from conftest import WAIT_SECONDS, until
from line import Line
from main import ModbusConnection, devices_of
from readymade.machine_connection import InconclusiveTimeoutError, NoResponseError
from readymade.machine_writer import target_unit
from readymade.retry import TryLater
from readymade.schema import schema_of
from readymade.values import ValueRefusedError
from test_counterpart import Wire

DEFAULTS = {name: key["default"] for name, key in schema_of(__file__).items() if "default" in key}


class Master:
    """Drives the connector's connection to its first unit directly, without RabbitMQ."""

    def __init__(self, **settings):
        devices = devices_of(DEFAULTS | settings)
        self.connection, self.unit = ModbusConnection(DEFAULTS | settings, devices), next(iter(devices))
        self.outages = []

    def read(self):
        """Reads once. Returns None if the unit does not respond, and adds any confirmed outage to `outages`."""
        try:
            return self.connection.read(self.unit, math.inf)[0].metadata({})
        except NoResponseError as silence:
            self.outages += [] if isinstance(silence, InconclusiveTimeoutError) else [str(silence)]
            return None

    def reading(self):
        """Reads until the unit responds. Returns the values, and the error of each tag that could not be read."""
        values = until(self.read)
        return values, values.pop("machine")["faults"]

    def write(self, name, value):
        self.connection.prepare(self.unit, name, value)()


def tcp(wire):
    """Starts the wire's TCP gateway, and returns the settings that connect to it."""
    return {"host": "127.0.0.1", "port": wire.listen()}


@pytest.mark.parametrize("way", ["tcp", "rtu over tcp", "serial", "serial with echo"])
def test_each_table_is_read_and_written(tmp_path, way, caplog):
    caplog.set_level("INFO")
    with Wire([7], rtu=way != "tcp") as wire:
        wire.echo, memory = "echo" in way, wire.memory[7]
        memory.discrete[9] = memory.input[3] = 1
        place = {"serial": wire.plug(tmp_path / "tty")} if "serial" in way else tcp(wire) | {"framing": way[:3]}
        write = {"on": "coil 8", "one": "holding 5 INT", "two": "holding 6 REAL CDAB", "absent": "holding 1000", "last": "holding 65535 DINT"}
        read = {"coils": "coil 0 BOOL[10]", "door": "discrete 9", "input": "input 3", "many": "holding 100 UINT[300]"}
        master = Master(**place, unit=7, timeout=60_000, read=read | {name: write[name] for name in ("one", "two", "absent")}, write=write)
        for name, value in {"on": True, "one": -2, "two": 21.3}.items():
            master.write(name, value)
        with pytest.raises(ValueRefusedError, match="illegal data address"):  # an echo must not be mistaken for the confirmation
            master.write("absent", 1)
        with pytest.raises(ValueRefusedError, match="only 65536 addresses"):
            master.write("last", 1)
        # -2 and the float 21.3 with swapped words, between two unchanged registers.
        assert memory.holding[4:9] == [4, 0xFFFE, 0x6666, 0x41AA, 8]
        values, faults = master.reading()
    assert values == {
        "coils": [n == 8 for n in range(10)],
        "door": True,
        "input": 1,
        "many": list(range(100, 400)),
        "one": -2,
        "two": 21.3,
        "absent": None,
    }
    assert faults == {"absent": "illegal data address (exception 2)"}
    assert caplog.text.count("echoes each request") == wire.echo


def test_reads_respect_block_size_and_pause():
    with Wire([1], rtu=False) as wire:
        began = time.monotonic()
        values, _ = Master(**tcp(wire), blockSize=3, pause=30, read={"a": "holding 1", "b": "holding 3", "c": "holding 4 DINT[2]"}).reading()
        # Three requests, each with a pause of 30 ms.
        assert time.monotonic() - began >= 0.09
    assert values == {"a": 1, "b": 3, "c": [0x40005, 0x60007]}
    # Each request is (unit, function, address, count).
    assert wire.requests == [(1, 3, 1, 3), (1, 3, 4, 2), (1, 3, 6, 2)]


@pytest.mark.parametrize(
    ("ignores", "missing"),
    [
        pytest.param(lambda address, count: address <= 101 < address + count, [], id="a gap"),
        pytest.param(lambda address, count: count > 1, [], id="a long block"),
        pytest.param(lambda address, count: address == 0, ["a"], id="the first address"),
        pytest.param(lambda address, count: address + count > 103, ["d"], id="the last address"),
    ],
)
@pytest.mark.parametrize("closes", [False, True])
def test_reader_adapts_to_a_device_that_refuses_requests_by_silence_or_by_closing(ignores, missing, closes):
    with Wire([1], rtu=False) as wire:
        wire.closes_for_silence = closes
        wire.ignores = lambda _unit, _function, address, count: ignores(address, count)
        master = Master(**tcp(wire), timeout=100, read={"a": "holding 0", "b": "holding 100", "c": "holding 102", "d": "holding 103"})
        expected = {"a": 1, "b": 100, "c": 102, "d": 103} | dict.fromkeys(missing)
        until(lambda: master.reading()[0] == expected)
        # Once the device answers everything, no faults remain.
        wire.ignores = lambda *_: False
        until(lambda: not master.reading()[1])


def test_reader_tolerates_an_ignored_first_request_and_a_close_after_each_response():
    with Wire([1], rtu=False) as wire:
        master = Master(**tcp(wire), timeout=500, read={"a": "holding 0", "b": "holding 100"})
        wire.ignores = lambda *_: len(wire.requests) == 1
        assert master.reading()[0] == {"a": 1, "b": 100} and wire.connections == 1
        wire.closes_after_answer = True
        assert master.reading()[0] == master.reading()[0] == {"a": 1, "b": 100}  # no ConnectionError
        assert wire.connections >= 4


def test_gateway_that_closes_for_dead_units_counts_as_failed_only_if_all_units_are_dead():
    with Wire([3], rtu=False) as wire:
        wire.closes_for_silence = True
        settings = DEFAULTS | tcp(wire) | {"units": [{"unit": id} for id in (1, 2, 3)], "read": {"id": "40001"}, "timeout": 60_000}
        *dead, alive = devices = devices_of(settings)
        connection = ModbusConnection(settings, devices)
        # At first, the gateway itself may be at fault. After unit 3 has answered, the other two are known to be dead.
        for expected in (InconclusiveTimeoutError, NoResponseError):
            for unit in dead:
                with pytest.raises(NoResponseError) as raised:
                    connection.read(unit, math.inf)
                assert raised.type is expected
            assert connection.read(alive, math.inf)[0].values == {"id": 3}
        wire.ignores = lambda *_: True
        for unit in devices:
            with pytest.raises(NoResponseError):
                connection.read(unit, math.inf)
        with pytest.raises(ConnectionError):
            connection.read(alive, math.inf)


def test_wait_budget_shortens_the_timeout_for_a_silent_unit():
    with Wire([1]) as wire:
        settings = DEFAULTS | tcp(wire) | {"framing": "rtu", "unit": 2, "read": {"id": "40001"}, "timeout": 60_000}
        began = time.monotonic()
        with pytest.raises(NoResponseError):
            # The 0.1 s that the other units can spare replaces the timeout of 60 s.
            ModbusConnection(settings, devices := devices_of(settings)).read(*devices, 0.1)
        assert 0.1 <= time.monotonic() - began < 30


@pytest.mark.parametrize("framing", ["rtu", "tcp"])
def test_late_response_is_not_mistaken_for_the_next_one(framing):
    with Wire([1], rtu=framing == "rtu") as wire:
        wire.delay = lambda *_: 0.6 if len(wire.requests) == 1 else 0
        master = Master(**tcp(wire), framing=framing, timeout=500, read={"a": "holding 10", "b": "holding 100"})
        assert master.reading()[0] == master.reading()[0] == {"a": 10, "b": 100}


def test_wrong_baud_rate_and_a_port_in_use_are_reported(tmp_path):
    with Wire([1]) as wire:
        wire.baud = termios.B19200
        settings = {"serial": wire.plug(tmp_path / "tty"), "parity": "even", "timeout": 100, "read": {"a": "holding 0"}}
        master = Master(**settings)
        until(lambda: master.read() or any("garbled bytes (check 'baud'" in one for one in master.outages))
        assert master.read() is None
        wire.baud = termios.B9600
        assert master.reading()[0] == {"a": 1}
        # The first master still has the port open.
        with pytest.raises(TryLater, match="another program uses it"):
            Master(**settings)
        master.connection.close()
        assert Master(**settings).reading()[0] == {"a": 1}


def test_units_take_turns_while_one_is_dead_and_the_adapter_is_unplugged(device, tmp_path, monkeypatch):
    monkeypatch.setenv("AION_SEND_OFFLINE", "true")
    device.channel.queue_declare("offline", durable=True)
    device.channel.queue_bind("offline", "after.a", "offline.1")
    with Wire([1, 2, 3]) as wire:
        wire.ignores = lambda unit, *_: unit == 2
        units = [{"unit": 1}, {"unit": 2}, {"unit": 3, "name": "oven", "order": "CDAB", "read": {"heat": "holding 1 UDINT"}}]
        port = wire.plug(tmp_path / "tty")
        device.start("modbus", {"serial": port, "units": units, "read": {"id": "40001"}, "write": {"set": "40011"}, "every": 100, "maxAge": 3600})
        assert device.take_where(lambda values: values["machine"]["unit"] == "1")["id"] == 1
        # Registers 1 and 2 contain 1 and 2, and CDAB swaps the words.
        assert device.take_where(lambda values: values["machine"]["unit"] == "oven")["heat"] == 0x20001
        offline = device.take("offline")["metadata"]
        assert offline["id"] is None and offline["machine"]["unit"] == "2" and offline["machine"]["offline"].startswith("unit 2 of the serial port")
        # The dead unit is asked less often.
        asked = [unit for unit, *_ in wire.requests]
        assert asked.count(1) > asked.count(2)

        # A write must name its unit, and waits until that unit responds.
        device.put({"set": 5})
        assert "must name one of these units: 1, 2, oven" in device.take_dead()[1]
        waiting = device.put({"set": 6, "machine": {"unit": 2}})
        wire.ignores = lambda *_: False
        device.await_handled(waiting)
        assert [memory.holding[10] for memory in wire.memory.values()] == [10, 6, 10]

        wire.unplug()
        assert {device.take("offline")["metadata"]["machine"]["unit"] for _ in units} == {"1", "2", "oven"}
        wire.memory[1].holding[0] = 99
        wire.plug(port)
        device.take_where(lambda values: values.get("id") == 99)
    assert device.log.count("unit 2 of the serial port") == 2  # logged when it fails and when it recovers
    assert device.log.count("can't be opened: No such file") <= 1


def test_units_that_are_due_together_are_sent_together_and_in_turn(device):
    ids = list(range(1, 41))
    with Wire(ids, rtu=False) as wire:
        device.start("modbus", tcp(wire) | {"units": [{"unit": id} for id in ids], "read": {"id": "40001"}, "every": 500, "timeout": 60_000})

        def the_first_waited_for_the_second():
            cycle = [device.take_with_headers() for _ in ids]
            assert [kanban["metadata"]["id"] for kanban, _ in cycle] == ids
            # The first unit's kanban was sent (`aion-sent`, in microseconds) after the second unit was read.
            return cycle[0][1]["aion-sent"] / 1e6 > datetime.fromisoformat(cycle[1][0]["metadata"]["machine"]["time"]).timestamp() + 0.001

        until(the_first_waited_for_the_second)


def test_write_must_match_exactly_one_unit():
    units = list(devices_of(DEFAULTS | {"host": "plc", "units": [{"unit": 1, "write": {"a": "40001"}}, {"unit": 2, "write": {"b": "40001"}}]}))
    assert target_unit(units, {"b": 1, "machine": {"time": ""}}) is units[1]
    for metadata in ({"a": 1, "b": 1}, {"b": 1, "machine": {"unit": "1"}}):
        with pytest.raises(aion.GiveUp, match="must name one of these units"):
            target_unit(units, metadata)


def test_all_invalid_settings_are_reported_together():
    with pytest.raises(SystemExit, match="name '1' more than once.*unit 0 of .* has neither.*names a tag list.*must not be 0"):
        devices_of(DEFAULTS | {"serial": "/dev/a", "units": [{"unit": 0, "countsFrom": 1}, *[{"unit": 1, "read": {"a": "40001"}}] * 2]})


def test_look_command_shows_an_address_in_each_type_and_byte_order(tmp_path):
    def look(*arguments):
        command = [Path(__file__).parent.with_name("run"), "--look", "modbus", "--serial", tmp_path / "tty", "--timeout", "60000", *arguments]
        done = subprocess.run(command, capture_output=True, text=True, timeout=WAIT_SECONDS, check=False)
        return " ".join((done.stdout + done.stderr).split())

    with Wire([1]) as wire:
        wire.plug(tmp_path / "tty")
        wire.memory[1].holding[998], wire.memory[1].holding[999] = 0x6666, 0x41AA
        shown = look("holding", "998")
        assert "real_cdab: holding 998 REAL CDAB # 21.3 " in shown and "uint_abcd: holding 998 UINT ABCD # 26214 " in shown and "LREAL" not in shown
        assert look("41001").endswith("returned no value for that address: illegal data address (exception 2)")
        assert "is not an address without a type" in look("40001 REAL")


def test_each_environment_fault_is_logged_once_and_readings_continue(device, tmp_path):
    def set_and_await(value):
        wire.memory[1].holding[0] = value
        device.take_where(lambda values: values["a"] == value)

    (tmp_path / "list.csv").write_text("Name,Address\na,40001\na,40002\n")
    with Wire([1]) as wire:
        wire.echo, wire.baud = True, termios.B19200
        port = wire.plug(tmp_path / "tty")
        device.start("modbus", {"serial": port, "read": str(tmp_path / "list.csv"), "every": 50})
        device.await_log("check 'baud'")
        wire.baud = termios.B9600
        set_and_await(11)
        assert [device.log.count(words) for words in ("line 2 already has the same name", "check 'baud'", "echoes each request")] == [1, 1, 1]
        wire.unplug()
        device.await_log("can't be opened")
        wire.plug(port)
        set_and_await(12)
        assert device.log.count("can't be opened") == 1


def test_unit_that_listens_for_a_dead_neighbours_response_misses_only_one_request():
    with Wire([1]) as wire:
        settings = DEFAULTS | tcp(wire) | {"framing": "rtu", "timeout": 300}
        # The request reads one holding register, and its response has 4 bytes. After each request to a dead unit, unit 1 is deaf for 0.5 s.
        line, request, answers = Line(settings), bytes([3, 0, 0, 0, 1]), []
        for dead in range(5, 10):
            deaf_until = time.monotonic() + 0.5
            wire.ignores = lambda *_, end=deaf_until: time.monotonic() < end
            for unit, spare in ((dead, 0.05), (1, math.inf)):
                with contextlib.suppress(NoResponseError):
                    answers.append(line.ask(unit, request, 4, spare))
        # Unit 1 misses at most the first of its five requests. After that, the connector pauses before it asks.
        assert len(answers) >= 4
