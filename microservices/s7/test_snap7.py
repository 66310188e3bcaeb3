"""Tests the S7 connector against a second implementation: the original Snap7 server in C++, which python-snap7 2 includes."""

import contextlib
import ctypes
import math
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from conftest import WAIT_SECONDS, Proxy, free_port
from main import S7Connection
from readymade.machine_connection import Unit
from readymade.schema import accepts, schema_of
from readymade.values import ValueRefusedError, parse_writables

KEYS = schema_of(__file__)
LOCAL_PORT, DATA_BLOCK = 1, 5  # constants of snap7.h


@pytest.fixture(scope="module")
def plc():
    """Starts a server whose only data block is DB1, of 2,000 bytes. Yields its `port` and the block's memory, `db`."""
    folder = Path(sys.prefix, "python-snap7-2.0.2")  # separate from the version that the connector imports
    library = folder / "snap7/lib/libsnap7.so"
    if not library.exists():
        subprocess.run([sys.executable, "-m", "pip", "install", "-q", "--no-deps", "--target", folder, "python-snap7==2.0.2"], check=False)
    if not library.exists():
        pytest.skip("left out: pip can't install python-snap7 2.0.2 with its library")
    snap7, port, block = ctypes.CDLL(str(library)), free_port(), ctypes.create_string_buffer(2_000)
    snap7.Srv_Create.restype = ctypes.c_void_p
    server = ctypes.c_void_p(snap7.Srv_Create())
    snap7.Srv_SetParam(server, LOCAL_PORT, ctypes.byref(ctypes.c_uint16(port)))
    snap7.Srv_RegisterArea(server, DATA_BLOCK, 1, block, len(block))
    assert snap7.Srv_StartTo(server, b"127.0.0.1") == 0
    yield SimpleNamespace(port=port, db=memoryview(block).cast("B"))
    snap7.Srv_Stop(server)


@contextlib.contextmanager
def connected(port, read=None, write=None, **settings):
    """Yields functions that read and write through the connector's connection."""
    for key, addresses in (("read", read), ("write", write)):
        assert all(accepts(KEYS[key]["additionalProperties"], one) for one in (addresses or {}).values())
    unit = Unit("the PLC", read or {}, parse_writables(write or {}))
    with contextlib.closing(S7Connection({"host": "127.0.0.1", "port": port, "rack": 0, "slot": 1, **settings}, unit)) as connection:
        yield lambda: connection.read(unit, math.inf)[0].metadata({}), lambda name, value: connection.prepare(unit, name, value)()


def test_missing_block_does_not_affect_other_values(plc):
    plc.db[0:2] = b"\x12\x34"
    with connected(plc.port, {"good": "DB1.DBW0", "missing": "DB2.DBW0", "beyond": "DB1.DBW1999", "long": "DB1.DBD1000 REAL[250]"}) as (read, _):
        values = read()
    assert values.pop("machine")["faults"].keys() == {"missing", "beyond"}
    assert values == {"good": 0x1234, "missing": None, "beyond": None, "long": [0] * 250}


@pytest.mark.parametrize(
    ("kind", "before", "after"), [("STRING", "0302 585858", "0302 414258"), ("WSTRING", "0003 0000 005800580058", "0003 0002 004100420058")]
)
def test_string_write_respects_the_length_declared_in_the_plc(plc, kind, before, after):
    """`before` and `after` are the PLC's bytes in hex: the capacity of 3, the current length, and the characters."""
    before, after = (bytes.fromhex(one) + b"the next variable" for one in (before, after))
    plc.db[10 : 10 + len(before)] = before
    # "no text" points into the middle of the next variable, where there is no string header.
    write = {"text": f"DB1.DBB10 {kind}[20]", "no text": f"DB1.DBB{10 + before.index(b'ext')} {kind}[20]"}
    with connected(plc.port, {"text": write["text"], "short": f"DB1.DBB10 {kind}[1]"}, write) as (read, write):
        with pytest.raises(ValueRefusedError, match=rf"has a {kind}\[3\] there, not a {kind}\[20\], and the text has 4"):
            write("text", "ABCD")
        with pytest.raises(ValueRefusedError, match=f"no {kind} begins"):
            write("no text", "A")
        write("text", "AB")
        values = read()
    assert plc.db[10 : 10 + len(after)] == after
    assert (values["text"], values["short"]) == ("AB", None) and f"write {kind}[3]" in values["machine"]["faults"]["short"]


@pytest.mark.parametrize(
    ("address", "data", "value"),
    [
        ("DB1.DBB100 Char", "e4", "ä"),
        ("DB1.DBB100 CHAR[3]", "414200", "AB"),
        ("DB1.DBB100 WString[2]", "0002 0002 6e29 5ea6", "温度"),
        ("DB1.DBB100 DTL", "07ea 03 02 02 08 0f 00 0ee6b281", "2026-03-02T08:15:00.250000001"),
        ("DB1.DBB100 Date_And_Time", "99 12 31 23 59 58 1236", "1999-12-31T23:59:58.123"),
        ("VW100 INT * -0.1 + 5", "00d5", -16.3),
        ("V100.3", "08", True),
    ],
)
def test_each_type_round_trips(plc, address, data, value):
    """`data` is the value as the PLC stores it, in hex. V addresses refer to DB1."""
    plc.db[100:120] = bytes(20)
    with connected(plc.port, {"it": address}, {"it": address}) as (read, write):
        write("it", value)
        assert plc.db[100:120] == bytes.fromhex(data).ljust(20, b"\0")
        assert read()["it"] == value


def test_unrepresentable_time_is_refused_and_an_invalid_stored_time_is_a_fault(plc):
    plc.db[200:212] = bytes(12)
    times = {"long": "DB1.DBB200 DTL", "short": "DB1.DBB200 DT"}
    with connected(plc.port, times, times) as (read, write):
        # A DT has no time zone, needs a real date up to 2089, and has only milliseconds.
        for value in ("2026-03-02T08:15:00Z", "2026-02-30T08:15:00", "2090-01-01T00:00:00", "2026-03-02T08:15:00.0001"):
            with pytest.raises(ValueRefusedError):
                write("short", value)
        assert read()["machine"]["faults"] == {"long": "its bytes are not a valid DTL", "short": "its bytes are not a valid DATE_AND_TIME"}


def test_tsaps_are_sent_and_a_closed_connection_is_reopened(plc):
    sent = []
    with Proxy(plc.port) as proxy:
        proxy.cut_after = sent.append
        with connected(proxy.port, {"n": "VB1999"}, localTsap="10.00", remoteTsap="0x2001") as (read, _):
            assert read()["n"] == 0
            proxy.cut()
            assert read()["n"] == 0
    # Both connection requests have the parameters c1 (local TSAP) and c2 (remote TSAP), of 2 bytes each.
    assert sum(bytes.fromhex("c1021000 c2022001") in one for one in sent) == 2


def test_look_shows_an_address_in_each_type(plc):
    """`run --look` reads an address once, and prints its value in each type that fits."""
    plc.db[1996:2000] = bytes.fromhex("41aa6666")
    command = [Path(__file__).parent.with_name("run"), "--look", "s7", "--host", "127.0.0.1", "--port", str(plc.port), "DB1.DBD1996"]
    shown = " ".join(subprocess.check_output(command, text=True, timeout=WAIT_SECONDS).split())
    plc.db[1996:2000] = bytes(4)
    assert "real: DB1.DBD1996 REAL # 21.3" in shown and "bit0: DB1.DBX1996.0 # true" in shown and "LREAL" not in shown


def test_schema_refuses_malformed_addresses_and_types_that_do_not_fit_their_address():
    wrong = [
        "DB1.DBW0 REAL",
        "DB1.DBD0 INT",
        "DB1.DBX0.8",
        "DB1.DBX0",
        "M0",
        "MW0.1",
        "DB1.DBB0 STRING[255]",
        "DB1.0",
        "DB1.DBW0 DTL",
        "VB0 STRING[4]",
    ]
    assert [one for one in wrong if accepts(KEYS["read"]["additionalProperties"], one)] == []
