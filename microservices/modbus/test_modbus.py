"""Tests the Modbus connector against its simulator, a pymodbus server. Also covers the behaviour that `s7` and `opcua` share with it.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, `take_dead`
returns the id and reason of its next dead letter, and `await_outage_report("")` waits until its health alert clears. A kanban with a field that
`write` lists is written to the PLC, unless it is older than `maxAge` seconds. The register 40011 is `holding 10`, which the test's own client calls
address 10.
"""

import struct
import time

import pytest
from aion import ids
from conftest import WAIT_SECONDS, Proxy, simulator, until
from pymodbus.client import ModbusTcpClient
from tests.machine_contract import Machine, MachineContract


@pytest.fixture(scope="module")
def port():
    with simulator("modbus") as port:
        yield port


@pytest.fixture
def plc(port):
    """Yields the test's own connection to the simulator, after zeroing 100 registers from address 10."""
    with ModbusTcpClient("127.0.0.1", port=port, timeout=WAIT_SECONDS) as client:
        client.write_registers(10, [0] * 100)
        yield client


@pytest.fixture
def proxy(port):
    with Proxy(port) as proxy:
        yield proxy


def start(device, proxy, **settings):
    device.start("modbus", {"host": "127.0.0.1", "port": proxy.port, "every": 20, **settings})


def registers(plc, address, count):
    return plc.read_holding_registers(address, count=count).registers


class TestContract(MachineContract):
    @pytest.fixture
    def machine(self, plc, proxy):
        def stored():
            whole, fraction, text = struct.unpack(">qd40s", struct.pack(">28H", *registers(plc, 10, 28)))
            return {"text": text.rstrip(b"\0").decode("latin-1"), "whole": whole, "fraction": fraction}

        addresses = {"text": "holding 18 STRING[40]", "whole": "holding 10 LINT", "fraction": "holding 14 LREAL"}
        return Machine("modbus", {"host": "127.0.0.1", "port": proxy.port}, addresses, proxy, stored, only_latin_1=True)


def test_each_form_of_address_and_type_is_read_in_few_requests(device, plc, proxy):
    # -2, the float 21.3, the integer 65538, the text "ABC", and 213.
    plc.write_registers(10, [0xFFFE, 0x41AA, 0x6666, 0x0001, 0x0002, 0x4142, 0x4300, 213])
    plc.write_coils(0, [False, False, True])
    read = {
        "plain": ("40011", 65534),
        "signed": ("400011 int16", -2),
        "real": ("holding 11 REAL", 21.3),
        "long": ("holding 0x0D UDInt", 65538),
        "text": ("40016 STRING[4]", "ABC"),
        "scaled": ("40018 INT * 0.1", 21.3),
        "bit0": ("40011.0", False),
        "bit15": ("40011.15", True),
        "coil": ("00003", True),
        "other coil": ("coil 1 BOOL", False),
        "discrete": ("10003", False),
        "input": ("30011", 0),
    }
    requests = set()
    # Only records each request without its header. The predicate returns None, so the proxy cuts nothing.
    proxy.cut_after = lambda data: requests.add(data[7:])
    start(device, proxy, read={name: address for name, (address, _) in read.items()})
    metadata = device.take()["metadata"]
    assert metadata.pop("machine")["faults"] == {}
    assert metadata == {name: value for name, (_, value) in read.items()}
    # One distinct request for each of the four Modbus tables.
    assert len(requests) == 4


def test_a_list_of_400_registers_is_read(device, plc, proxy, tmp_path):
    # The list has the registers 101 to 500, counted from 1. Address 499 is its last one.
    plc.write_registers(499, [213])
    (tmp_path / "meter.csv").write_text("Name;Register;Type;Factor\n" + "".join(f"v{n};{101 + n};S16;0,1\n" for n in range(400)))
    start(device, proxy, read=str(tmp_path / "meter.csv"), table="holding", countsFrom=1)
    metadata = device.take()["metadata"]
    assert metadata.pop("machine")["faults"] == {}
    assert metadata == {f"v{n}": 21.3 if n == 399 else 0 for n in range(400)}


@pytest.mark.parametrize(("order", "stored"), [("CDAB", [0x0304, 0x0102]), ("BADC", [0x0201, 0x0403]), ("DCBA", [0x0403, 0x0201])])
def test_byte_order_applies_to_reading_and_writing(device, plc, proxy, order, stored):
    start(device, proxy, order=order, read={"n": "40011 DINT"}, write={"n": "40011 DINT"}, onlyChanges=True)
    device.put({"n": 0x01020304})
    device.take_where(lambda values: values["n"] == 0x01020304)
    assert registers(plc, 10, 2) == stored


def test_missing_register_and_nan_are_logged_once_and_do_not_affect_other_values(device, plc, proxy):
    # The float NaN. The simulator has 1,000 registers.
    plc.write_registers(10, [0x7FC0, 0])
    start(device, proxy, read={"nan": "40011 REAL", "last": "41000", "beyond": "41001", "far": "499999"})
    for _ in range(5):
        metadata = device.take()["metadata"]
    faults = metadata.pop("machine")["faults"]
    assert metadata == {"nan": None, "last": 0, "beyond": None, "far": None}
    assert "NaN" in faults["nan"] and "illegal data address" in faults["beyond"] and "65536" in faults["far"]
    assert device.log.count("'beyond' (41001)") == device.log.count("'nan'") == 1
    # The float 1.0.
    plc.write_registers(10, [0x3F80, 0])
    device.take_where(lambda values: values["nan"] == 1.0)


def test_only_changes_reports_a_value_that_changed_during_an_outage(device, plc, proxy):
    requests = []
    proxy.cut_after = requests.append
    start(device, proxy, read={"a": "40011", "b": "40012"}, onlyChanges=True)
    assert device.take()["metadata"]["a"] == 0
    until(lambda: len(requests) > 3)
    proxy.is_unreachable = True
    proxy.cut()
    device.await_log("retrying with increasing delays")
    device.await_outage_report("can't be reached")
    plc.write_register(10, 7)
    proxy.is_unreachable = False
    metadata = device.take()["metadata"]
    assert (metadata["a"], metadata["b"]) == (7, 0)
    device.await_log("works again")
    device.await_outage_report("")
    device.stop()


@pytest.mark.parametrize("entry", [True, False])
def test_one_offline_kanban_is_sent_only_if_next_service_has_an_offline_entry(device, plc, proxy, monkeypatch, entry):
    # AION sets this variable if `nextService` has an entry `offline`.
    if entry:
        monkeypatch.setenv("AION_SEND_OFFLINE", "true")
    device.channel.queue_bind("out", "after.a", "offline.1")
    start(device, proxy, read={"a": "40011"}, onlyChanges=True)
    assert device.take()["metadata"]["a"] == 0
    proxy.is_unreachable = True
    proxy.cut()
    until(lambda: proxy.refused > 2)
    if not entry:
        plc.write_register(10, 7)
    proxy.is_unreachable = False
    if entry:
        offline = device.take()
        assert offline["connectionKey"] == "offline" and offline["metadata"]["a"] is None
        assert "the Modbus device 127.0.0.1" in offline["metadata"]["machine"]["offline"]
    back = device.take()["metadata"]
    # After an offline kanban, even an unchanged value is sent again. Without one, only the change to 7 causes a reading.
    assert back["a"] == (0 if entry else 7) and "offline" not in back["machine"]


def test_connector_writes_only_what_the_settings_allow(device, plc, proxy):
    write = {"speed": "40011 INT -10..1500", "heat": "40012 INT * 0.1", "gain": "40013 REAL", "name": "40015 STRING[4]", "on": "coil 9"}
    start(device, proxy, read={"kept": "40020"}, write=write | {"absent": "45000"}, maxAge=3600)
    # Each key is a part of the expected dead-letter reason. One invalid field keeps the kanban's other fields from being written.
    refused = {
        "1501 is not within -10..1500": {"speed": 1501, "heat": 1},
        "'NaN' is not a number": {"gain": "NaN"},
        "true is not a number": {"speed": True},
        "1.5 is not a whole number": {"speed": 1.5},
        "0.1, 40000 does not fit": {"speed": 1, "heat": 4000},
        "1e+39 does not fit": {"gain": 1e39},
        "at most 4 Latin-1 characters": {"name": "ABCDE"},
        "neither true nor false": {"on": "yes"},
        "no field that 'write' allows": {"kept": 1},
        "refuses 'absent': illegal data address": {"absent": 1},
    }
    reasons = {device.put(metadata): reason for reason, metadata in refused.items()}
    for _ in refused:
        id, reason = device.take_dead()
        assert reasons[id] in reason
    for cause, metadata in {"invalid-value": {"speed": 1501}, "no-target": {"kept": 1}, "rejected": {"absent": 1}}.items():
        device.put(metadata)
        assert device.take_dead_cause() == cause
    assert registers(plc, 10, 10) == [0] * 10
    device.await_handled(device.put({"speed": -10, "heat": 21.3, "gain": 1, "name": "ABC", "on": True, "kept": 1}))
    # -10, 21.3 / 0.1, the float 1.0 and "ABC". `kept` is read-only, and stays 0.
    assert registers(plc, 10, 10) == [65526, 213, 0x3F80, 0, 0x4142, 0x4300, 0, 0, 0, 0]
    assert plc.read_coils(9).bits[0]


def test_expired_write_is_dead_lettered(device, plc, proxy):
    old = device.put({"a": 1}, ids.first_id((time.time_ns() - 3600 * 10**9) // 1000))
    start(device, proxy, write={"a": "40011"}, maxAge=1)
    id, reason = device.take_dead()
    assert id == old and "'maxAge'" in reason
    # This write expires while the PLC is unreachable.
    proxy.is_unreachable = True
    waiting = device.put({"a": 2})
    id, reason = device.take_dead()
    assert id == waiting and "'maxAge'" in reason
    assert registers(plc, 10, 1) == [0]


def test_write_is_retried_before_it_expires_after_a_long_outage(device, plc, proxy):
    start(device, proxy, write={"a": "40011"}, maxAge=10)
    proxy.is_unreachable = True
    assert device.put({"a": 1}) == device.take_dead()[0]
    # The retry delay has grown meanwhile, and the next delay would exceed `maxAge`.
    refused = proxy.refused
    waiting = device.put({"a": 2})
    until(lambda: proxy.refused > refused)
    proxy.is_unreachable = False
    device.await_handled(waiting)
    assert registers(plc, 10, 1) == [2]


def test_a_write_survives_a_closed_connection_but_is_never_repeated(device, plc, proxy):
    settings = {"write": {"a": "40011", "b": "40012"}, "maxAge": 3600}
    start(device, proxy, **settings)
    device.await_handled(device.put({"a": 1}))
    proxy.cut()
    device.await_handled(device.put({"a": 2}))
    # Loses the response to the write (function 6) of address 11, which is `b`.
    proxy.cut_after = lambda data: data[7:10] == bytes([6, 0, 11])
    unconfirmed = device.put({"b": 3, "a": 3})
    id, reason = device.take_dead()
    assert id == unconfirmed and "'b', which may have been written" in reason and reason.endswith("already written: a")
    assert proxy.cuts == 1
    # This write has not started when the connector is killed, so it is made after the restart.
    proxy.is_unreachable = True
    device.put({"a": 4})
    device.await_outage_report("can't be reached")
    device.kill()
    proxy.is_unreachable, proxy.cut_after = False, None
    device.put({"b": 5}, unconfirmed)  # a sender's duplicate, with another value so that a write would show
    start(device, proxy, **settings)
    id, reason = device.take_dead()
    assert id == unconfirmed and "was redelivered" in reason
    assert registers(plc, 10, 2) == [4, 3]
    # This header marks a kanban that an operator has resent.
    device.await_handled(device.put({"b": 6}, unconfirmed, {"aion-resent": 1}))
    assert registers(plc, 10, 2) == [4, 6]
