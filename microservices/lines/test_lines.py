"""Tests the lines connector, which exchanges lines of text with scanners, scales and printers, on real sockets and pseudo-terminals.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. A kanban expires `maxAge` seconds after the time in its id.
"""

import contextlib
import os
import random
import socket
import time
import tty

import pytest
from aion import ids
from conftest import WAIT_SECONDS, free_port, unplug, until
from splitter import MAX_LINE_BYTES, LineSplitter
from tests.contract import SourceContract, warnings


@pytest.fixture
def connected(device):
    """Yields a function that starts the connector with the given settings, if it is not running, and accepts its next connection."""

    def accept(**settings):
        if not device.process:
            device.start("lines", {"host": "127.0.0.1", "port": port} | settings)
        connection = stack.enter_context(listener.accept()[0])
        connection.settimeout(WAIT_SECONDS)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection

    with socket.create_server(("127.0.0.1", port := free_port())) as listener, contextlib.ExitStack() as stack:
        listener.settimeout(WAIT_SECONDS)
        yield accept


class TestSourceContract(SourceContract):
    @pytest.fixture
    def offer(self, connected):
        return lambda messages: connected().sendall(b"\n".join([*messages, b""]))


def random_chunks(lines, forms):
    """Formats each line with a random one of the `forms`, and yields the bytes in chunks of random size."""
    print("seed", seed := int(os.environ.get("AION_SEED") or random.getrandbits(32)))
    rng, at = random.Random(seed), 0
    data = "".join(rng.choice(forms).format(line) for line in lines).encode()
    while at < len(data):
        yield data[at : (at := at + rng.randint(1, 40))]


LINES = [f"{n:05}品\x1d" for n in range(10_000)]


# Lines either end with a line break, or are framed by STX (\2) and ETX (\3).
@pytest.mark.parametrize("forms", [("{}\r", "{}\n", "{}\r\n"), ("\2{}\3", "\2{}\3\r\n", "\2{}\3\2", "\2{}\3\3")])
def test_splitter_returns_the_same_lines_for_any_chunking(forms):
    splitter = LineSplitter("\2" in forms[0], lambda reason, _: pytest.fail(reason))
    assert [line.decode() for piece in random_chunks(LINES, forms) for line in splitter.feed(piece)] == LINES


def test_ten_thousand_lines_arrive_once_complete_and_in_order(device, connected):
    reader = connected()
    for piece in random_chunks(LINES, ["{}\r\n"]):
        reader.sendall(piece)
    assert [device.take()["metadata"]["line"] for _ in LINES] == LINES
    device.stop()
    assert device.count("out") == 0


def test_partial_lines_are_discarded(device, connected):
    reader = connected()
    # Discarded: an overlong line, "1234" with a pause in its middle, a line that is not UTF-8, and "56" before the disconnect.
    reader.sendall(b"x" * 3 * MAX_LINE_BYTES + b"\n007\n12")
    device.await_log("has no terminator after 5 s")
    reader.sendall(b"34\n\xff\n008\n56")
    reader.close()
    connected().sendall(b"\n009\n")
    assert [device.take()["metadata"] for _ in range(3)] == [{"line": code} for code in ("007", "008", "009")]
    assert sum("no terminator within" in one for one in warnings(device)) == 1


def test_values_cannot_inject_commands_and_expired_kanban_are_not_sent(device, connected):
    printer = connected(send="LOT {lot};GO", framing="stx-etx", encoding="shift_jis", maxAge=3600)
    # Four values could inject a command, and one is not in Shift JIS. The last kanban is dated 2001.
    refused = [device.put({"lot": lot}) for lot in ("1\r\nRST", "1\3\2RST", "1;RST", "1^XZ", "한")] + [device.put({"lot": 1}, ids.first_id(10**15))]
    device.await_handled(device.put({"lot": "007-品"}))
    assert printer.recv(99) == "\2LOT 007-品;GO\3".encode("shift_jis")
    assert [device.take_dead()[0] for _ in refused] == refused


def test_null_from_a_faulty_sensor_is_not_sent(device, connected):
    valve = connected(send="SET {bar},{note?}", maxAge=3600)
    refused = [device.put({"bar": None, "machine": {key: {"bar": "it is NaN"}}}) for key in ("faults", "derivedFaults")]
    # The connector accepts an uncertain number, an ordinary null, and a faulty tag that the command does not use.
    device.await_handled(device.put({"bar": 5, "note": None, "oil": None, "machine": {"faults": {"bar": "uncertain", "oil": "it is NaN"}}}))
    assert valve.recv(99) == b"SET 5,\r\n"
    assert [device.take_dead()[0] for _ in refused] == refused


def test_scale_is_polled_again_after_its_adapter_was_unplugged(device, tmp_path):
    pattern = r"ST,(?<lot>\d+),(?<grams>[-+ \d.]+) g"
    device.start("lines", {"serial": str(tmp_path / "tty"), "dataBits": 7, "ask": "Q", "every": 50, "pattern": pattern, "numbers": ["grams"]})
    for outages, (shown, grams) in enumerate((("+0012.50", 12.5), ("-   7", -7)), 1):
        until(lambda count=outages: device.log.count("No such file") == count)
        scale, port = os.openpty()
        tty.setraw(port)
        (tmp_path / "tty").symlink_to(os.ttyname(port))
        # The scale first reports an unstable weight, which does not match the pattern, and then a stable one.
        for state in ("US", "ST"):
            assert os.read(scale, 99) == b"Q\r\n"
            os.write(scale, f"{state},007,{shown} g\r\n".encode())
        assert device.take()["metadata"] == {"line": f"ST,007,{shown} g", "lot": "007", "grams": grams}
        (tmp_path / "tty").unlink()
        os.close(port)
        os.close(scale)
    device.await_log("does not match 'pattern'")


def test_command_sent_into_an_unplugged_cable_is_dead_lettered_and_never_arrives_later(device, connected):
    marker = connected(send="MARK {n}", maxAge=3600)
    device.await_handled(device.put({"n": 1}))
    is_retransmitting = unplug(marker)
    # This kanban expires in three seconds.
    device.put({"n": 2}, ids.first_id(int((time.time() - 3597) * 1e6)))
    assert "none of the command" in device.take_dead()[1]
    marker = connected()
    assert not is_retransmitting()
    device.put({"n": 3})
    assert marker.recv(99) == b"MARK 3\r\n"


@pytest.mark.parametrize("byte", [b"\f", b"\0", b"\3", b"\6"])
def test_lone_control_byte_loses_no_line(byte):
    splitter = LineSplitter(False, lambda reason, _: pytest.fail(reason))
    assert splitter.feed(b"A\r\n" + byte) == [b"A"]
    splitter.discard_partial("has paused")
    # D stays buffered, because a pause ends no line of a device that sends line breaks.
    assert splitter.feed(b"B\r\n\fC\r\nD") + splitter.end_by_pause() == [b"B", b"C"]


def test_a_pause_ends_a_scan_without_framing(device, connected):
    reader = connected(framing="none")
    for code in ("004", "005"):
        reader.sendall(code.encode())
        assert device.take()["metadata"] == {"line": code}
