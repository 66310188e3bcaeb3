"""Tests the folder connector, which sends new files or their rows, on a real folder.

The `device` fixture runs the connector as the microservice `a`: `take` returns the next kanban (message) that it sends. A file counts as complete
once it is unchanged for `settle` milliseconds. Each file or row starts a flow: a new chain of kanban.
"""

import json
import os
import sqlite3
import time
from pathlib import Path

import pytest
from conftest import until
from tests.contract import SourceContract


def write(file, content=b"x", modified=None):
    """Writes the file atomically, so that the connector never sees a partial file. `modified` is in epoch seconds."""
    file.parent.mkdir(parents=True, exist_ok=True)
    unfinished = file.with_name("new.part")
    unfinished.write_bytes(content)
    if modified:
        os.utime(unfinished, (modified, modified))
    unfinished.rename(file)


def visible(folder):
    return [name for name in os.listdir(folder) if not name.startswith(".")]


class TestSourceContract(SourceContract):
    @pytest.fixture
    def offer(self, device, tmp_path):
        device.start("folder", {"path": str(tmp_path / "inbox"), "settle": 100, "format": "jsonl"})
        return lambda messages: write(tmp_path / "inbox" / "readings", b"\n".join(messages))


def test_each_file_starts_one_flow_oldest_first_even_across_a_restart(device, tmp_path):
    inbox = tmp_path / "inbox"
    settings = {"path": str(inbox), "settle": 100, "pattern": "*.csv", "subfolders": True}
    write(inbox / "z" / "OLD.CSV", b"old", 1_000_000_000)
    # A name that is not UTF-8 is sent with escapes.
    write(inbox / os.fsdecode(b"\x89\xb7.csv"), b"", 1_000_000_001)
    # Ignored: another extension, hidden files, an Office lock file, a link and a pipe.
    for other in ("a.txt", ".a.csv", "~$a.csv", ".git/a.csv"):
        write(inbox / other)
    (inbox / "link.csv").symlink_to(inbox / "a.txt")
    os.mkfifo(inbox / "pipe.csv")
    device.start("folder", settings)
    first = device.take()
    assert first["metadata"] == {"name": "z/OLD.CSV", "size": 3, "modified": "2001-09-09T01:46:40.000Z"}
    copy = Path(first["fileList"][0])
    assert copy.read_bytes() == b"old" and copy.is_relative_to(device.data)
    assert device.take()["metadata"]["name"] == "\\x89\\xb7.csv"
    device.stop()
    write(inbox / "z" / "OLD.CSV", b"changed", 13_000_000_000)  # this time needs more than 64 bits in nanoseconds
    device.start("folder", settings)
    assert device.take()["metadata"]["size"] == 7
    device.stop()
    assert device.count("out") == 0


def test_files_are_not_resent_after_the_folder_was_unavailable(device, tmp_path):
    share = tmp_path / "share"
    write(share / "a")
    device.start("folder", {"path": str(share), "settle": 100})
    assert device.take()["metadata"]["name"] == "a"
    write(share / "b")
    assert device.take()["metadata"]["name"] == "b"
    # Imitates a network share that is unmounted, and later mounted again over a folder with other content.
    share.rename(tmp_path / "away")
    device.await_log("the folder can't be read")
    write(share / "below the mount point")
    assert device.take()["metadata"]["name"] == "below the mount point"
    (tmp_path / "away" / "a").chmod(0o600)
    share.rename(tmp_path / "covered")
    (tmp_path / "away").rename(share)
    write(share / "c")
    assert device.take()["metadata"]["name"] == "c"


def test_growing_file_does_not_block_others_and_is_sent_complete(device):
    inbox = device.data / "inbox"
    device.start("folder", {"path": "inbox", "settle": 2000, "remove": True})
    until(inbox.exists)
    with open(inbox / "growing", "wb", buffering=0) as growing:
        growing.write(b"x")
        write(inbox / "whole")
        until(lambda: growing.write(b"x") and not (inbox / "whole").exists())
        size = growing.tell()
    assert [device.take()["metadata"]["size"] for _ in range(2)] == [1, size]
    until(lambda: not visible(inbox))


def test_a_file_stays_while_it_cannot_be_copied(device):
    write(device.data / "received")  # a file takes the place of the folder for copies
    write(device.data / "inbox" / "a")
    device.start("folder", {"path": "inbox", "settle": 100, "remove": True})
    device.await_log("'a' can't be copied")
    (device.data / "received").unlink()
    assert device.take()["metadata"]["name"] == "a"


def test_a_file_is_not_removed_while_it_is_empty_or_its_writer_pauses(device):
    inbox = device.data / "inbox"
    write(inbox / "scan.pdf", b"")
    with open(inbox / "lot.csv", "wb", buffering=0) as gauge:
        gauge.write(b"part,mm\n")
        device.start("folder", {"path": "inbox", "settle": 100, "remove": True})
        assert device.take()["metadata"]["name"] == "scan.pdf"
        device.await_log("'lot.csv' is not read yet, because a program has it open for writing")
        gauge.write(b"1,10.01\n")
    assert device.take()["metadata"]["size"] == 16
    # The empty file was sent but not removed, so the scanner can still fill it.
    with open(inbox / "scan.pdf", "r+b") as scanner:
        scanner.write(b"page")
    assert device.take()["metadata"]["size"] == 4
    until(lambda: not visible(inbox))


def test_file_is_sent_whole_although_its_writer_pauses_and_after_a_minute_if_it_stays_open(device):
    inbox = device.data / "inbox"
    inbox.mkdir(parents=True)
    with open(inbox / "kept open", "wb", buffering=0) as kept_open:
        kept_open.write(b"x")
        with open(inbox / "call.wav", "wb", buffering=0) as recorder:
            recorder.write(b"half")
            write(inbox / "later")
            device.start("folder", {"path": "inbox", "settle": 100})
            assert device.take()["metadata"]["name"] == "later"
            recorder.write(b" and the rest")
        assert device.take()["metadata"]["size"] == 17
        assert device.take()["metadata"]["name"] == "kept open"
    assert "not read yet" not in device.log


@pytest.mark.parametrize("remove", [False, True])
def test_steadily_growing_file_is_no_outage(device, remove):
    write(device.data / "inbox" / "first")
    device.start("folder", {"path": "inbox", "settle": 100, "remove": remove})
    device.take()
    with open(device.data / "inbox" / "video", "wb", buffering=0) as recorder:
        end = time.monotonic() + 5  # longer than 30 times `settle`
        until(lambda: recorder.write(b"x") and time.monotonic() > end)
        size = recorder.tell()
    assert device.take()["metadata"]["size"] == size and "not read yet" not in device.log


def test_removed_file_is_sent_again_if_an_unseen_writer_continues_and_is_deleted_later(device):
    inbox, name, settings = device.data / "inbox", "s" * 100 + ".pdf", {"path": "inbox", "settle": 100, "remove": True}
    write(inbox / name, b"page 1")
    write(inbox / ".aion-sent-0123456789ab-of another connector")
    # The second link stands for the open file of a scanner behind a share.
    os.link(inbox / name, scanner := device.home / "scanner")
    device.start("folder", settings)
    assert device.take()["metadata"]["size"] == 6
    until(lambda: not visible(inbox))
    device.stop()
    append(scanner, b", page 2")
    write(inbox / name, b"next")
    device.start("folder", settings)
    sent = [device.take() for _ in range(2)]
    assert {(one["metadata"]["name"], Path(one["fileList"][0]).read_bytes()) for one in sent} == {(name, b"page 1, page 2"), (name, b"next")}
    until(lambda: os.listdir(inbox) == [".aion-sent-0123456789ab-of another connector"])
    assert device.count("out") == 0


def test_removed_file_gives_only_its_new_rows_if_an_unseen_writer_continues(device):
    inbox = device.data / "inbox"
    write(inbox / "lot.csv", b"n,mm\n1,5\n")
    os.link(inbox / "lot.csv", gauge := device.home / "gauge")
    device.start("folder", {"path": "inbox", "pattern": "*.csv", "settle": 100, "format": "csv", "remove": True})
    assert device.take()["metadata"]["n"] == 1
    until(lambda: not visible(inbox))
    append(gauge, b"2,6\n")
    assert device.take()["metadata"] == {"n": 2, "mm": 6, "folder": {"name": "lot.csv", "line": 3}}
    write(inbox / "lot.csv", b"n,mm\n1,5\n3,7\n")  # a new file, which starts like the first one
    assert [device.take()["metadata"]["n"] for _ in range(2)] == [1, 3]


def test_old_database_format_is_read_and_new_content_is_detected_despite_equal_time_and_size(device):
    file = device.data / "inbox" / "result"
    write(file, b"good", 1_000_000_000)
    write(file.with_name("later"))
    # The connector's database, as its first release wrote it, says that `result` was already sent.
    database = sqlite3.connect(device.data / ".sent.db", isolation_level=None)
    database.execute("CREATE TABLE sent (modified INTEGER, name BLOB PRIMARY KEY, size INTEGER)")
    database.execute("INSERT INTO sent VALUES (?, ?, 4)", (10**18, b"result"))
    database.close()
    device.start("folder", {"path": "inbox", "settle": 100})
    assert device.take()["metadata"]["name"] == "later"
    write(file, b"poor", 1_000_000_000)
    assert Path(device.take()["fileList"][0]).read_bytes() == b"poor"


def test_csv_rows_are_sent_from_a_growing_file_and_an_invalid_file_is_rejected(device):
    inbox = device.data / "inbox"
    write(inbox / "bad.csv", b"part;mm\n1;2,5\n2;2,5;3\n", 1_000_000_000)
    write(inbox / "lot.csv", "測定結果\r\n\r\n部品;mm\r\n007;10,5\r\n".encode("shift_jis"))
    device.start("folder", {"path": "inbox", "settle": 100, "format": "csv"})
    assert device.take()["metadata"] == {"部品": "007", "mm": 10.5, "folder": {"name": "lot.csv", "line": 4}}
    device.await_log("the file 'bad.csv' was rejected: line 3 has 3 values for 2 columns")
    with open(inbox / "lot.csv", "ab", buffering=0) as gauge:
        # The unfinished row waits for its line break. Meanwhile, the corrected bad.csv is read.
        gauge.write(b"008;1")
        write(inbox / "bad.csv", b"part;mm\n1;2,5\n")
        assert device.take()["metadata"]["part"] == 1
        gauge.write(b"1,25\r\n")
        assert device.take()["metadata"] == {"部品": "008", "mm": 11.25, "folder": {"name": "lot.csv", "line": 5}}
    device.stop()
    assert device.count("out") == 0


def test_json_lines_keep_their_values(device):
    write(device.data / "inbox" / "bad", b'{"a": 1}\n{"a": \n', 1_000_000_000)
    write(device.data / "inbox" / "good", '{"a": 340123450000000017, "b": NaN, "c": 0.12345678901234567891}\r\n\r\n[1]'.encode("utf-16"))
    device.start("folder", {"path": "inbox", "settle": 100, "format": "jsonl", "remove": True})
    assert device.take()["metadata"] == {"a": 340123450000000017, "b": None, "c": "0.12345678901234567891", "folder": {"name": "good", "line": 1}}
    assert device.take()["metadata"] == {"body": [1], "folder": {"name": "good", "line": 3}}
    device.await_log("the file 'bad' was rejected: line 2 is not a single JSON value")
    until(lambda: visible(device.data / "inbox") == ["bad"])


def test_kill_in_mid_file_loses_no_row_and_repeated_rows_keep_their_ids(device):
    # The full queue stalls the connector in the middle of the file.
    device.channel.queue_declare("narrow", durable=True, arguments={"x-max-length": 300, "x-overflow": "reject-publish"})
    device.channel.queue_bind("narrow", "after.a", "default.1")
    device.channel.queue_unbind("out", "after.a", "default.1")
    file, settings = device.data / "inbox" / "a.csv", {"path": "inbox", "settle": 100, "format": "csv"}
    write(file, "\n".join(["n", *map(str, range(700)), ""]).encode())
    device.start("folder", settings)
    until(lambda: device.count("narrow") == 300)
    device.kill()
    file.unlink()
    device.start("folder", settings)
    seen = []
    while len(set(seen)) < 700:
        _, properties, body = until(lambda: (got := device.channel.basic_get("narrow", auto_ack=True))[0] and got)
        seen.append((properties.message_id, json.loads(body)["metadata"]["n"]))
    # The restart repeats at most 200 rows, with the same ids.
    assert [n for _, n in sorted(set(seen))] == list(range(700)) and 700 < len(seen) <= 900


def append(file, content):
    with open(file, "ab") as logger:
        logger.write(content)


def test_rows_are_sent_while_a_logger_writes_continuously(device):
    file, written = device.data / "inbox" / "day.csv", []
    write(file, b"n,rpm\n")
    device.start("folder", {"path": "inbox", "settle": 1000, "format": "csv"})
    until(lambda: append(file, b"%d,1500\n" % len(written)) or written.append(len(written)) or device.count("out") > 100)
    assert [device.take()["metadata"]["n"] for _ in written] == written


@pytest.mark.parametrize("encoding", ["cp932", "utf-16-le"])
def test_partial_row_waits_and_a_torn_row_is_logged_and_columns_keep_their_types(device, encoding):
    file, settings = device.data / "inbox" / "a.csv", {"path": "inbox", "settle": 500, "format": "csv"}
    write(file, b"")
    device.start("folder", settings)
    # The text to append, and the id, rpm and line number of the next row that is sent.
    for more, row in [
        ("id;rpm\r\n007;1500\r\n2;15", ("007", 1500, 2)),
        ("10\r\n3;15", ("2", 1510, 3)),
        # Line 4 becomes "3;154;1520", and line 5 has an unclosed quote. Both are skipped.
        ('4;1520\r\n"5\r\n6;断線\r\n', ("6", "断線", 6)),
        ("id;rpm\r\n7;1530,5\r\n", ("7", 1530.5, 8)),
    ]:
        append(file, more.encode(encoding))
        found = device.take()["metadata"]
        assert (found["id"], found["rpm"], found["folder"]["line"]) == row
        # Restarts the connector while the file ends in a partial row.
        if row[0] == "2":
            device.stop()
            device.start("folder", settings)
    device.await_log("skipped: line 4 has 3 values for 2 columns")


def test_unterminated_last_line_is_sent_even_if_its_file_is_replaced(device):
    file = device.data / "inbox" / "result.csv"
    write(file, b"n,mm\n1,5\n2,6")
    device.start("folder", {"path": "inbox", "settle": 100, "format": "csv"})
    assert device.take()["metadata"]["n"] == 1
    write(file, b"n,mm\n3,7")
    assert [device.take()["metadata"]["n"] for _ in range(2)] == [2, 3]
    append(file, b"\n4,8\n")
    assert device.take()["metadata"]["n"] == 4


def test_local_times_get_the_plants_utc_offset_even_in_the_repeated_dst_hour(device, monkeypatch):
    monkeypatch.setenv("AION_TIME_ZONE", "Europe/Berlin")
    write(device.data / "inbox" / "a.csv", b"at,n\n2026/10/25 2:45,1\n25.10.2026 02:15:00,2\n2026-10-25 02:50,3\n03/04/2026 10:00,4\n")
    device.start("folder", {"path": "inbox", "settle": 100, "format": "csv"})
    # On this day, 02:00 to 03:00 occurs twice. The step back to 02:15 shows that the offset has changed. The ambiguous date stays text.
    times = ["2026-10-25T02:45:00+02:00", "2026-10-25T02:15:00+01:00", "2026-10-25T02:50:00+01:00", "03/04/2026 10:00"]
    assert [device.take()["metadata"]["at"] for _ in times] == times


def test_repeated_hour_gets_its_offsets_in_hourly_reversed_and_short_files(device, monkeypatch):
    monkeypatch.setenv("AION_TIME_ZONE", "Europe/Berlin")
    hourly = ["01:00:00+02:00", "02:00:00+02:00", "02:00:00+01:00", "03:00:00+01:00"]
    halves = ["01:30:00+02:00", "02:00:00+02:00", "02:30:00+02:00", "02:00:00+01:00", "02:30:00+01:00", "03:00:00+01:00"]
    # Nothing shows to which pass the row of the last file belongs.
    contents = [hourly, hourly[::-1], halves, halves[::-1], *([at] for at in halves), ["02:15:00"]]
    for number, times in enumerate(contents):
        write(device.data / "inbox" / str(number), "".join(["at,kwh\n", *(f"2026-10-25T{at[:8]},5\n" for at in times)]).encode(), 10**9 + number)
    device.start("folder", {"path": "inbox", "settle": 100, "format": "csv"})
    assert [[device.take()["metadata"]["at"][11:] for _ in times] for times in contents] == contents
