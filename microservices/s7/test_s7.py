"""Tests the S7 connector against its simulator, a python-snap7 server. The tests of `modbus` cover the behaviour that both share.

`device` runs the connector as AION does: `put` sends it a message, and `take` returns its next output. `plc` accesses the simulator's memory
directly. The simulator has only the data block DB1, of 2,000 bytes.
"""

import struct

import pytest
from conftest import Proxy, simulator
from snap7 import Area, Client
from tests.machine_contract import Machine, MachineContract


@pytest.fixture(scope="module")
def port():
    with simulator("s7") as port:
        yield port


@pytest.fixture
def plc(port):
    # Rack 0, slot 1.
    client = Client().connect("127.0.0.1", 0, 1, port)
    yield client
    client.disconnect()


class TestContract(MachineContract):
    """Runs the tests that every machine connector must pass."""

    @pytest.fixture
    def machine(self, plc, port):
        def stored():
            # A LINT, an LREAL, and a WSTRING[40] with its capacity and length.
            whole, fraction, _, length, text = struct.unpack(">qdHH80s", plc.db_read(1, 400, 100))
            return {"text": text[: 2 * length].decode("utf-16-be"), "whole": whole, "fraction": fraction}

        plc.db_write(1, 400, bytearray(struct.pack(">qdHH80s", 0, 0, 40, 0, b"")))
        addresses = {"text": "DB1.DBB416 WSTRING[40]", "whole": "DB1.DBB400 LINT", "fraction": "DB1.DBB408 LREAL"}
        with Proxy(port) as proxy:
            yield Machine("s7", {"host": "127.0.0.1", "port": proxy.port}, addresses, proxy, stored)


def test_each_address_form_and_type_is_read_and_missing_addresses_are_faults(device, plc, port):
    # From byte 100: the INT -2, the REAL 21.3, a REAL NaN, the LREAL 1.5, and the STRING[4] "Aä" with two unused bytes.
    plc.db_write(1, 100, bytearray.fromhex("fffe 41aa6666 7fc00000 3ff8000000000000 0402 41e45858"))
    # 1234 in the flag word MW10, and the input bit I0.1, which is E0.1 in German notation.
    plc.write_area(Area.MK, 0, 10, bytearray([0x04, 0xD2]))
    plc.write_area(Area.PE, 0, 0, bytearray([0x02]))
    # Each name maps to an address and its expected value.
    read = {
        "word": ("DB1.DBW100", 65534),
        "int": ("%DB1.DBW100 Int", -2),
        "byte": ("DB1.DBB101", 254),
        "bit": ("DB1.DBX101.0", False),
        "real": ("DB1.DBD102 REAL", 21.3),
        "long": ("DB1.DBB110 LReal", 1.5),
        "text": ("DB1.DBB118 STRING[4]", "Aä"),
        "flags": ("MW10 INT * 0.01", 12.34),
        "input": ("%I0.1", True),
        "german": ("E0.1", True),
        "output": ("Q0.1", False),
        "last": ("DB1.DBW1998", 0),
        "nan": ("DB1.DBD106 REAL", None),
        "beyond": ("DB1.DBW2000", None),
        "no block": ("DB2.DBW0", None),
    }
    device.start("s7", {"host": "127.0.0.1", "port": port, "read": {name: address for name, (address, _) in read.items()}})
    metadata = device.take()["metadata"]
    faults = metadata.pop("machine")["faults"]
    assert metadata == {name: value for name, (_, value) in read.items()}
    assert "Invalid address" in faults["beyond"] and "does not exist" in faults["no block"]


def test_bit_write_leaves_other_bits_unchanged_and_a_missing_block_is_refused(device, plc, port):
    plc.db_write(1, 200, bytearray([0x81]))
    write = {"on": "DB1.DBX200.3", "off": "DB1.DBX200.0", "speed": "DB1.DBW202 INT 0..1500", "name": "DB1.DBB204 STRING[3]", "absent": "DB2.DBB0"}
    device.start("s7", {"host": "127.0.0.1", "port": port, "write": write, "maxAge": 3600})
    device.put({"absent": 1})
    assert "refuses 'absent'" in device.take_dead()[1]
    device.await_handled(device.put({"on": True, "off": False, "speed": 1500, "name": "AB"}))
    # 0x81 with bit 3 set and bit 0 cleared, an unused byte, 1500, and "AB" after its capacity and length.
    assert plc.db_read(1, 200, 9) == bytes.fromhex("8800 05dc 0302414200")
