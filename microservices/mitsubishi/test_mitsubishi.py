"""Tests the Mitsubishi connector against virtual-plc and the aslmp simulator. plc-comm-slmp serves as an independent client.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. In addresses, D and W are word registers, and M, X and Y are bits. The protocol
(SLMP) calls them devices, and 0x1401 is its write command.
"""

import contextlib
import functools
import itertools
import struct
import subprocess
import sys
from pathlib import Path

import pytest
import slmp
from conftest import Proxy, free_port, is_listening, server, simulator
from main import MitsubishiConnection
from readymade.layouts import STRUCT_CODES
from readymade.machine_connection import Unit
from readymade.retry import TryLater
from readymade.schema import schema_of
from readymade.tags import addresses_to_read
from readymade.values import ValueRefusedError, parse_writables
from tag_list import address_parser
from tests.address_contract import assert_reads_only_valid_addresses
from tests.contract import warnings
from tests.machine_contract import EXTREMES, Machine, MachineContract
from virtual_plc import FaultPlan, Server


def settings_for(port, series="Q"):
    return {"host": "127.0.0.1", "port": port, "series": series}


def independent_client(port, profile="melsec:qnu"):
    return slmp.SlmpClient("127.0.0.1", port, transport="tcp", default_target=slmp.SlmpTarget(0, 255, 0x3FF, 0), plc_profile=profile, timeout=60)


def read_words(port, device, count):
    with independent_client(port) as client:
        return struct.pack(f"<{count}H", *client.read_devices(device, count, bit_unit=False))


def exchange(port, address, *written, series="Q"):
    """Writes the value, if there is one, and reads the address."""
    unit = Unit("", {"v": address}, parse_writables({"v": address}))
    with contextlib.closing(MitsubishiConnection(settings_for(port, series), unit)) as connection:
        for value in written:
            connection.prepare(unit, "v", value)()
        return connection.read(unit, 0)[0].values["v"]


@contextlib.contextmanager
def virtual_plc_port(*faults):
    """Runs virtual-plc with these injected faults, and yields its port."""
    with Server(port=free_port(), fault_plan=FaultPlan(list(faults))) as plc:
        yield plc.address[1]


@pytest.fixture(scope="module", params=["virtual-plc", "aslmp", "ours"])
def port(request):
    if request.param == "aslmp":
        port = free_port()
        with server([Path(sys.executable).with_name("aslmp"), "serve", "--healthy", "--port", str(port)], lambda: is_listening(port)):
            yield port
    else:
        with simulator("mitsubishi") if request.param == "ours" else virtual_plc_port() as port:
            yield port


class TestContract(MachineContract):
    @pytest.fixture
    def machine(self):
        def stored():
            text, whole, fraction = struct.unpack("<40sqd", read_words(port, "D100", 28))
            return {"text": text.rstrip(b"\0").decode("cp932"), "whole": whole, "fraction": fraction}

        with virtual_plc_port() as port, Proxy(port) as proxy:
            addresses = {"text": "D100 STRING[40]", "whole": "D120 LINT", "fraction": "D124 LREAL"}
            yield Machine("mitsubishi", settings_for(proxy.port), addresses, proxy, stored, only_latin_1=True)


def test_each_type_round_trips_its_limits_without_changing_neighbouring_words(port):
    cases = [(kind, value, struct.pack(f"<{STRUCT_CODES[kind]}", value)) for kind, ends in EXTREMES.items() for value in ends]
    for kind, value, data in [*cases, ("STRING[7]", "表ｱ①07", b"\x95\x5c\xb1\x87\x4007\0"), ("INT * 0.1", 21.3, b"\xd5\0")]:
        with independent_client(port) as client:
            # Fills the value's words and their neighbours with "UU".
            client.write_devices("W1F", [0x5555] * 6, bit_unit=False)
        assert exchange(port, f"W20 {kind}", value) == value
        assert read_words(port, "W1F", 6) == (b"UU" + data).ljust(12, b"U")
    # W20 still holds 0xD5 from the last case.
    assert [exchange(port, f"W20.{bit}") for bit in "017F"] == [True, False, True, False]
    # An array that is too long for one request.
    assert exchange(port, "D2500", -7) == -7 and exchange(port, "D1000 INT[1501]") == [0] * 1500 + [-7]
    # Neither value fits: each 表 takes two bytes.
    for kind, value in (("INT", 32768), ("STRING[3]", "表表")):
        with pytest.raises(ValueRefusedError):
            exchange(port, f"W20 {kind}", value)


def test_series_determines_whether_y20_is_octal_or_hexadecimal(port):
    for series, place in (("FX5", 16), ("Q", 32)):
        assert exchange(port, "Y20", True, series=series) is True
        with independent_client(port) as client:
            assert client.read_devices("Y0", 41, bit_unit=True) == [n == place for n in range(41)]
        assert exchange(port, "Y1 BOOL[39]") == [n == place for n in range(1, 40)]
        assert exchange(port, "Y20", False, series=series) is False
    with pytest.raises(ValueRefusedError, match="Y is octal"):
        exchange(port, "Y18", series="iQ-F")


def test_connection_handles_fragmented_responses_closed_connections_and_silence(monkeypatch):
    with virtual_plc_port({"times": 9, "action": {"type": "partial_send", "chunks": [1, 9, 2], "pause": 0.01}}) as port:
        assert exchange(port, "D0 DINT", 0x11223344) == 0x11223344
    with virtual_plc_port({"match": {"command": 0x1401}, "action": {"type": "close_after_response"}}) as port:
        assert exchange(port, "D0", 7) == 7
    monkeypatch.setattr("plc.RESPONSE_TIMEOUT_SECONDS", 0.5)
    with virtual_plc_port({"action": {"type": "drop"}}) as port, pytest.raises(TryLater, match="binary, not ASCII"):
        exchange(port, "D0")


def test_ascii_mode_and_a_refused_write_are_each_reported_once_and_the_connector_continues(device):
    # The end code 0x55 refuses a write in RUN mode, here once. 0xC050 says that the PLC expects ASCII.
    running = {"match": {"command": 0x1401}, "action": {"type": "bad_end_code", "code": 0x55}}
    with virtual_plc_port({"times": 3, "action": {"type": "bad_end_code", "code": 0xC050}}, running) as port:
        device.start("mitsubishi", settings_for(port) | {"read": {"n": "D0"}, "write": {"n": "D0"}, "every": 50})
        device.take()
        device.put({"n": 1})
        assert "accepts no writes in RUN mode" in device.take_dead()[1]
        device.put({"n": 2})
        device.take_where(lambda values: values["n"] == 2)
        assert sum("is set to ASCII" in one for one in warnings(device)) == 1


def test_missing_device_does_not_affect_others_and_look_shows_a_value(device):
    with simulator("mitsubishi") as port:
        device.start("mitsubishi", settings_for(port) | {"read": {"last": "D8191", "beyond": "D8192"}})
        # The simulator ends at D8191. C056 is the PLC's error for an address out of range.
        found = device.take()["metadata"]
        assert (found["last"], found["beyond"]) == (0, None) and "C056" in found["machine"]["faults"]["beyond"]
        exchange(port, "D10 REAL", 21.3)
        look = [sys.executable, Path(__file__).with_name("look.py"), *(f"--{key}={value}" for key, value in settings_for(port).items()), "D10"]
        assert "real: D10 REAL # 21.3" in " ".join(subprocess.check_output(look, text=True).split())


@pytest.mark.parametrize(
    "content",
    [
        "Press\nClass\tLabel Name\tData Type\tAssign (Device/Label)\nG\ta\tWord [Signed](0..2)\tD0\nG\tb\tString(8)\tD4\nG\tc\tBit\tX8\nG\td\tBit\t\n",
        "ラベル名\tデータ型\tデバイス\na\tARRAY [1..3] OF INT\tD0\nb\t文字列(8)\tD4\nc\tビット\tX8\n",
    ],
)
def test_label_list_is_read_as_addresses(tmp_path, caplog, content):
    (tmp_path / "a.csv").write_text(content, "utf-16")
    found = addresses_to_read(str(tmp_path / "a.csv"), schema_of(__file__), functools.partial(address_parser, "FX5"))
    # X is octal on the FX5, so the label at X8 is skipped.
    assert found == {"a": "D0 INT[3]", "b": "D4 STRING[8]"} and "there is no X8" in caplog.text


def test_device_comment_list_handles_timers_counters_and_duplicate_comments(tmp_path):
    (tmp_path / "a.csv").write_text("Oven\nDevice Name\tComment\nT0\ttime\nST2\ttime\nC1\ttrays\n")
    found = addresses_to_read(str(tmp_path / "a.csv"), schema_of(__file__), functools.partial(address_parser, "Q"))
    # TN, STN and CN are the current values. A duplicate comment gets its device as a prefix, and the first also keeps the plain name.
    assert found == {"time": "TN0", "T0_time": "TN0", "ST2_time": "STN2", "trays": "CN1"}


def test_keyence_has_the_first_character_in_the_high_byte(port):
    assert exchange(port, "D50 STRING[3]", "ABC", series="KV") == "ABC"
    assert struct.unpack("<2H", read_words(port, "D50", 2)) == (0x4142, 0x4300)


def test_each_workpiece_is_reported_once_with_its_own_number(device):
    answers = itertools.count()

    def scan(_):
        """Advances the PLC before each response. A workpiece stays for 19 responses, and is ready during the first 9."""
        part, step = divmod(next(answers), 19)
        plc.write_devices("D0", [part], bit_unit=False)
        plc.write_devices("M0", [step < 9], bit_unit=True)

    with virtual_plc_port() as port, independent_client(port) as plc, Proxy(port) as proxy:
        proxy.before_answer = scan
        device.start("mitsubishi", settings_for(proxy.port) | {"read": {"ready": "M0", "part": "D0"}, "every": 10, "onlyChanges": True})
        assert [device.take_where(lambda values: values["ready"])["part"] for _ in range(6)] == list(range(6))
        device.stop()


def test_the_connector_and_check_agree_on_addresses(tmp_path):
    """`aionctl check` is tested against the same list of valid and invalid addresses."""
    assert_reads_only_valid_addresses(__file__, functools.partial(address_parser, "Q"), tmp_path)
