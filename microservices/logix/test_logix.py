"""Tests the connector for Allen-Bradley Logix PLCs against two simulators: cm-ethernetip and cpppo.

The `device` fixture runs the connector as the microservice `a`: `take` returns the next kanban (message) that it sends. A tag is a named PLC
variable.
"""

import asyncio
import contextlib
import socket
import struct
import subprocess
import sys
import threading
from pathlib import Path
from types import SimpleNamespace

import pytest
from client import Client
from conftest import Proxy, free_port, is_listening, server, simulator
from ethernetip.logix import data_types
from ethernetip.logix.tag_database import TagDatabase
from main import LogixConnection
from readymade.machine_connection import Unit
from readymade.schema import schema_of
from readymade.tags import addresses_to_read
from readymade.values import ValueRefusedError, parse_writables
from simulator import add_structure, listen
from tag_list import address_parser
from tests.contract import warnings
from tests.machine_contract import EXTREMES, Machine, MachineContract

# The two extreme values of each type, and the code of each type in the CIP protocol.
LIMITS = EXTREMES | {"SINT": (-128, 127), "USINT": (0, 255), "BOOL": (True, False)}
CODES = dict(zip(("BOOL", "SINT", "INT", "DINT", "LINT", "USINT", "UINT", "UDINT", "ULINT", "REAL", "LREAL"), range(0xC1, 0xCC), strict=True))


def settings_for(port):
    return {"host": "127.0.0.1", "port": port, "slot": 0}


def exchange(port, read, write=()):
    """Writes the pairs of address and value, and then reads the addresses."""
    unit = Unit("", {one: one for one in read}, parse_writables({one: one for one, _ in write}))
    with contextlib.closing(LogixConnection(settings_for(port))) as connection:
        for address, value in write:
            connection.prepare(unit, address, value)()
        return list(connection.read(unit, 0)[0].values.values())


@pytest.fixture
def plc():
    tags, port, loop = TagDatabase(), free_port(), asyncio.new_event_loop()
    adapter = loop.run_until_complete(listen(tags, port))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    yield SimpleNamespace(tags=tags, port=port)
    asyncio.run_coroutine_threadsafe(adapter.close(), loop)


@pytest.fixture(params=["cm-ethernetip", "cpppo"])
def port(request, plc):
    if request.param == "cpppo":
        port, tags = free_port(), [*(f"A_{kind}={kind}[3]" for kind in LIMITS), "Motor.Speed=INT", "Text=SSTRING"]
        with server([Path(sys.executable).with_name("enip_server"), "--no-udp", "--address", f"127.0.0.1:{port}", *tags], lambda: is_listening(port)):
            yield port
    else:
        for kind, code in CODES.items():
            plc.tags.add_tag(f"A_{kind}", CODES[kind.removeprefix("U")], 3).tag_type = code
        plc.tags.add_tag("Motor.Speed", data_types.INT)
        add_structure(plc.tags, "Text")
        yield plc.port


class TestContract(MachineContract):
    @pytest.fixture
    def machine(self, plc):
        tags = add_structure(plc.tags, "text"), plc.tags.add_tag("whole", data_types.LINT), plc.tags.add_tag("fraction", data_types.LREAL)

        def stored():
            length, text, whole, fraction = struct.unpack("<i84sqd", b"".join(tag.get_data() for tag in tags))
            return {"text": text[:length].decode("latin-1"), "whole": whole, "fraction": fraction}

        with Proxy(plc.port) as proxy:
            yield Machine("logix", settings_for(proxy.port), {tag.name: tag.name for tag in tags}, proxy, stored, only_latin_1=True)


def test_each_type_round_trips_its_limits_without_changing_neighbouring_elements(port):
    exchange(port, [], [(f"A_{kind}[{place}]", 1) for kind in LIMITS for place in (0, 2)])
    for end, text in enumerate(("", "é" * 82)):
        values = {f"A_{kind}[1]": ends[end] for kind, ends in LIMITS.items()} | {"Text": text, "Motor.Speed * 0.1": 21.3}
        assert exchange(port, values, values.items()) == list(values.values())
        assert exchange(port, ["Motor.Speed", *(f"A_{kind}[0..2]" for kind in LIMITS)]) == [213, *([1, ends[end], 1] for ends in LIMITS.values())]
    # Refused: out of range, a fraction, more than 82 characters, a bit beyond the INT, and an index beyond the array.
    for wrong in (("A_SINT[1]", 128), ("A_DINT[1]", 1.5), ("Text", "x" * 83), ("A_INT[1].16", True), ("A_INT[3]", 1)):
        with pytest.raises(ValueRefusedError):
            exchange(port, [], [wrong])
    # A missing tag does not affect the other one.
    missing, speed = exchange(port, ["Nothing", "Motor.Speed"])
    assert "no such tag" in missing.reason and speed == 213


def test_connector_handles_bits_long_arrays_and_structures(plc):
    word, flags = plc.tags.add_tag("Word", data_types.DINT), plc.tags.add_tag("Flags", data_types.DWORD, 2)
    word.tag_type = CODES["UDINT"]
    word.set_data(b"\3\0\0\0")
    flags.set_data(b"\0\0\0\0\2\0\0\0")
    # Initially, bits 0 and 1 of Word and bit 33 of Flags are set.
    written = [("Word.31", True), ("Word.0", False), ("Flags[31]", True)]
    assert exchange(plc.port, ["Word", "Word.31", "Flags[33]", "Flags[30..33]"], written) == [2**31 + 2, True, True, [False, True, False, True]]
    plc.tags.add_tag("Program:Main.Long", data_types.DINT, 999).set_data(struct.pack("<999i", *range(999)))
    # The numbers are a structure's type handle and its size in bytes. Without them, `add_structure` adds a STRING.
    add_structure(plc.tags, "Timer", 0x0F83, 12)
    add_structure(plc.tags, "Names", count=2)
    # A custom string type with the length 3, whose buffer still holds the end of an older text.
    add_structure(plc.tags, "Lot", 0x1234, 12).set_data(b"\3\0\0\x00007old")
    for member in ("LEN", "DATA"):
        plc.tags.add_tag(f"Lot.{member}", data_types.DINT)
    *good, timer, beyond = exchange(plc.port, ["Program:Main.Long[0..998]", "Lot", "Names[0..1]", "Timer", "Names[0..2]"], [("Names[1]", "b")])
    assert good == [list(range(999)), "007", ["", "b"]] and "name its members" in timer.reason and beyond.reason


def test_missing_tag_is_logged_once_and_read_when_it_appears(device, plc):
    plc.tags.add_tag("Good", data_types.DINT)
    device.start("logix", settings_for(plc.port) | {"read": {"good": "Good", "late": "Late"}, "every": 20})
    assert {(one["good"], one["late"]) for one in (device.take()["metadata"] for _ in range(3))} == {(0, None)}
    plc.tags.add_tag("Late", data_types.DINT)
    device.take_where(lambda values: values["late"] == 0)
    assert len(warnings(device)) == 1


def test_connection_closed_in_mid_response_raises_an_error():
    def answer_half():
        with listener.accept()[0] as connection:
            connection.sendall(connection.recv(99)[:10])

    with socket.create_server(("127.0.0.1", port := free_port())) as listener, pytest.raises(ConnectionError):
        threading.Thread(target=answer_half).start()
        Client(settings_for(port))


def test_look_command_lists_the_tags_of_the_simulator():
    """The command prints each tag as `name: address # value`."""
    with simulator("logix") as port:
        output = subprocess.check_output([sys.executable, Path(__file__).with_name("look.py"), "--host=127.0.0.1", f"--port={port}"], text=True)
    assert 'Running: Running # false Values[0]: Values[0] # 0.0 Order: Order # ""' in " ".join(output.split())


def test_studio_5000_export_is_read_as_a_tag_list(tmp_path):
    header = "TYPE,SCOPE,NAME,DESCRIPTION,DATATYPE,SPECIFIER,ATTRIBUTES\n"
    rows = (
        f'TAG,,Zones,"","REAL[4]","","(RADIX := Float, Constant := false)"\nCOMMENT,,Zones,"top",,"Zones[0]"\n{header}TAG,Main,Step,"","DINT","",""\n'
    )
    (tmp_path / "a.csv").write_text(f'remark,"CSV-Import-Export"\n0.3\n{header}{rows}')
    assert addresses_to_read(str(tmp_path / "a.csv"), schema_of(__file__), address_parser) == {"Zones": "Zones[0..3]", "Step": "Program:Main.Step"}


def test_export_qualifies_shared_tag_names_and_skips_comments_and_add_on_instructions(tmp_path, caplog):
    rows = "TAG,Valve:AOI,Open,BOOL\nTAG,Filler,Step,DINT\nTAG,Filler,Open,BOOL\nTAG,Capper,Step,DINT\n" + "COMMENT,,Step,\n" * 5_001
    (tmp_path / "a.csv").write_text(f"TYPE,SCOPE,NAME,DATATYPE\n{rows}")
    found = addresses_to_read(str(tmp_path / "a.csv"), schema_of(__file__), address_parser)
    # Both programs have a tag Step. Each gets its program as a prefix, and the first also keeps the plain name.
    steps = {"Step": "Program:Filler.Step", "Filler_Step": "Program:Filler.Step", "Capper_Step": "Program:Capper.Step"}
    assert found == steps | {"Open": "Program:Filler.Open"} and not caplog.text
