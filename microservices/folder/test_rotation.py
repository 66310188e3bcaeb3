"""Tests that the folder connector gives each row once while logs start again and are rotated."""

import contextlib
import hashlib
import itertools
import json
import os
import random
import shutil
import sqlite3
import subprocess
import time
from collections import Counter

import pytest
from conftest import require_program, until


class Log:
    """A program that appends numbered rows to app.log, and the rows that the connector has sent."""

    def __init__(self, device, pattern="app.log*", format="jsonl", settle=100):
        self.device, self.format = device, format
        self.settings = {"path": "logs", "pattern": pattern, "format": format, "settle": settle}
        self.file = device.data / "logs" / "app.log"
        self.file.parent.mkdir(parents=True)
        self.written, self.received = 0, {}

    def start(self):
        self.device.start("folder", self.settings)

    def row(self):
        self.written += 1
        return b"%d,1500\n" % self.written if self.format == "csv" else b'{"n": %d}\n' % self.written

    def append(self, rows, file=None):
        with open(file or self.file, "ab") as output:
            output.write((b"n,rpm\n" if self.format == "csv" and not output.tell() else b"") + b"".join(self.row() for _ in range(rows)))

    def rotate(self, copytruncate=False):
        for number in range(len(os.listdir(self.file.parent)), 0, -1):
            with contextlib.suppress(FileNotFoundError):
                os.rename(f"{self.file}.{number}", f"{self.file}.{number + 1}")
        (shutil.copyfile if copytruncate else os.rename)(self.file, f"{self.file}.1")
        self.file.write_bytes(b"")

    def numbers(self):
        """Returns the rows so far. Like a receiver, ignores a kanban whose id has arrived before."""
        while (message := self.device.channel.basic_get("out", auto_ack=True))[0]:
            self.received[message[1].message_id] = json.loads(message[2])["metadata"]
        return sorted(row["n"] for row in self.received.values())

    def await_each_row_once(self):
        until(lambda: len(set(self.numbers())) >= self.written, f"{self.written} rows")
        self.append(1)  # files are read oldest first, so repeated rows would arrive before this one
        until(lambda: self.written in self.numbers())
        counts = Counter(self.numbers())
        assert not [row for row in self.received.values() if counts[row["n"]] > 1]
        assert list(counts) == list(range(1, self.written + 1))


@pytest.mark.parametrize("pattern", ["app.log*", "*.log"])
@pytest.mark.parametrize("options", ["create, rotate 2", "nocreate, rotate 5", "copytruncate, rotate 1", "copytruncate, rotate 3"])
def test_logrotate_gives_each_row_once(device, pattern, options):
    log = Log(device, pattern, "csv")
    if pattern == "*.log":
        options += ", compress, delaycompress"
    (config := device.home / "logrotate.conf").write_text(f"{log.file} {{\n{options.replace(', ', chr(10))}\n}}\n")
    config.chmod(0o644)
    log.file.parent.chmod(0o755)
    log.start()
    for is_stopped in (False, False, True, False):
        log.append(3)
        log.await_each_row_once()
        if is_stopped:
            device.stop()
        log.append(2 if is_stopped or log.written > 5 else 0)
        subprocess.run([require_program("logrotate", "logrotate"), "--force", "--state", device.home / "status", config], check=True)
        log.append(1)
        if is_stopped:
            log.start()
    log.await_each_row_once()
    assert "WARN" not in device.log


@pytest.mark.parametrize("pattern", ["app.log*", "app.log"])
def test_writer_finishes_its_row_in_the_renamed_file(device, pattern):
    log = Log(device, pattern, "csv")
    log.append(2)
    with open(log.file, "ab", buffering=0) as writer:
        row = log.row()
        writer.write(row[:-3])
        log.start()
        until(lambda: log.numbers() == [1, 2])
        log.rotate()
        log.append(1)
        until(lambda: log.numbers() == [1, 2, 4])
        device.stop()
        writer.write(row[-3:] + log.row())
    log.start()
    log.await_each_row_once()


def test_log_continues_under_the_name_of_an_empty_file(device):
    log = Log(device)
    log.file.with_name("app.log.1").touch()
    log.append(2)
    log.start()
    log.await_each_row_once()
    log.rotate()
    log.append(1)
    log.await_each_row_once()


def test_log_that_starts_again_is_read_while_it_is_smaller_than_before(device):
    log = Log(device, "app.log", "csv", settle=1000)
    log.append(2000)
    log.start()
    until(lambda: len(log.numbers()) == 2000)
    log.append(1)
    time.sleep(0.7)  # a scan sees this row, which is not due yet
    log.file.write_bytes(b"")
    until(lambda: log.append(1) or log.numbers()[-1] > 2001)
    assert log.written < 2500


def test_slow_copytruncate_repeats_no_row_although_the_copy_lacks_the_last_ones(device):
    log = Log(device, settle=300)
    log.append(3)
    log.start()
    log.await_each_row_once()
    shutil.copyfile(log.file, f"{log.file}.1")
    time.sleep(1)  # longer than `settle`
    log.append(1)
    until(lambda: log.written in log.numbers())
    log.file.write_bytes(b"")
    log.append(1)
    log.await_each_row_once()


def test_files_with_equal_content_stay_different_files(device):
    logs = Log(device, "*", "csv").file.parent

    def save(**contents):
        for name, rows in contents.items():
            (logs / name).write_text("".join(f"{row},0\n" for row in ["n", *rows]).replace("n,0", "n,rpm"))
        kanban = [device.take()["metadata"] for rows in contents.values() for _ in rows]
        assert {name: [one["n"] for one in kanban if one["folder"]["name"] == name] for name in contents} == contents

    device.start("folder", {"path": "logs", "format": "csv", "settle": 200})
    save(monday=[1])
    save(tuesday=[1], wednesday=[1, 2])
    (logs / "monday").unlink()
    save(thursday=[1])
    # Status files exchange their contents, and are then written again without a change.
    save(left=[7], right=[8])
    save(left=[8], right=[7])
    save(left=[8], right=[7])


def test_history_outside_the_pattern_is_no_rotation_of_a_file_with_the_latest_row(device):
    log = Log(device, "app.log", "csv")
    log.start()
    for _ in range(3):
        log.append(1, history := log.file.with_name("app-history.log"))
        log.file.write_bytes(b"n,rpm\n" + history.read_bytes().splitlines(keepends=True)[-1])
        until(lambda: log.written in log.numbers())
    log.await_each_row_once()


def test_export_that_is_set_aside_and_written_again_gives_only_its_new_rows(device):
    log = Log(device, "*.log", "csv")
    log.append(2)
    log.start()
    for is_restarted in (False, True, False):
        log.await_each_row_once()
        backup = log.file.replace(log.file.with_suffix(".bak"))
        log.append(1, log.file.with_name("other.log"))
        until(lambda: log.written in log.numbers())  # so the connector has seen the rename
        if is_restarted:
            device.stop()
            log.start()
        log.file.write_bytes(backup.read_bytes() + log.row())
    log.await_each_row_once()


def test_log_that_grows_under_another_name_continues_when_it_is_renamed_back(device):
    log = Log(device, "*.log")
    log.append(2)
    log.start()
    log.await_each_row_once()
    log.append(1, locked := log.file.rename(log.file.with_suffix(".lock")))
    until(lambda: log.written in log.numbers())
    locked.rename(log.file)
    log.await_each_row_once()


def test_position_of_release_0_2_0_continues_after_a_rotation_during_the_upgrade(device):
    log = Log(device)
    log.append(2)
    status, settings = log.file.stat(), log.settings | {"subfolders": False, "remove": False, "delimiter": "auto", "decimal": "auto"}
    form = {"settings": settings, "lines": 2, "encoding": "", "delimiter": "", "header": [], "columns": [], "marks": {}, "times": {}}
    record = (status.st_mtime_ns, b"app.log", status.st_size, status.st_ctime_ns, hashlib.sha256(log.file.read_bytes()).digest(), json.dumps(form))
    with contextlib.closing(sqlite3.connect(device.data / ".sent.db", isolation_level=None)) as database:
        database.execute("CREATE TABLE sent (modified, name PRIMARY KEY, size, touched, digest, form, line, flow, rest, day)")
        database.execute("INSERT INTO sent VALUES (?, ?, ?, ?, ?, ?, 2, '', x'', ?)", (*record, int(time.time() // 86_400)))
    log.received = {n: {"n": n} for n in (1, 2)}  # sent by 0.2.0
    log.append(1)
    log.rotate()
    log.append(1)
    log.start()
    log.await_each_row_once()


@pytest.mark.parametrize("format", ["jsonl", "csv"])
def test_random_writes_rotations_and_restarts_give_each_row_once(device, format):
    print("seed", seed := int(os.environ.get("AION_SEED") or random.getrandbits(32)))
    rng, log = random.Random(seed), Log(device, "*.log*", format)
    days = (log.file.with_name(f"day-{number}.log") for number in itertools.count())
    day = next(days)
    log.append(1)
    log.start()
    for _ in range(120):
        log.append(rng.choice([1, 1, 3, 250]), rng.choice([log.file, log.file, day]))
        match rng.choices(["pause", "torn row", "rotate", "late row", "next day", "remount", "kill"], [8, 2, 4, 1, 1, 1, 1])[0]:
            case "torn row" if log.file.stat().st_size:
                with open(log.file, "ab", buffering=0) as writer:
                    writer.write((row := log.row())[: (cut := rng.randrange(1, len(row)))])
                    time.sleep(rng.uniform(0, 0.3))
                    writer.write(row[cut:])
            case "rotate":
                log.rotate(copytruncate=rng.random() < 0.5)
            case "late row":  # the writer has not reopened its log yet
                log.rotate()
                time.sleep(rng.uniform(0, 0.3))
                log.append(1, f"{log.file}.1")
            case "next day":
                day = next(days)
            case "remount":  # every file gets another inode and ctime, as on FAT or a share
                for file in list(log.file.parent.iterdir()):
                    shutil.copy2(file, file.with_name(".copy")).replace(file)
            case "kill":
                device.kill()
                for _ in range(rng.randrange(3)):
                    log.append(2)
                    log.rotate(copytruncate=rng.random() < 0.5)
                log.start()
                log.append(1)
                until(lambda: rng.random() < 0.01 or log.written in log.numbers())
        time.sleep(rng.uniform(0, 0.25))
    log.await_each_row_once()
