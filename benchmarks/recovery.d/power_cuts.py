"""Cuts a device's power at seeded random times, and checks that all confirmed kanban survive and produce their rows and alarms."""

import fcntl
import itertools
import json
import os
import random
import struct
import sys
import threading
import time
from functools import partial

from device import (
    DISK,
    HOME,
    PACKAGE,
    call_api,
    first_start,
    kill_device,
    print_duration,
    query_column,
    run,
    send,
    send_and_await_row,
    serial_numbers,
    start,
    wait_until,
)
from master import Master

EXT4_IOC_SHUTDOWN, NO_LOG_FLUSH = 0x8004587D, 2
DISK_IMAGE = PACKAGE / "disk.img"
# The device's activity at each cut, in rotation. "apply" changes services.yml, and "work" is normal operation.
PHASES = ("first-start", "apply", "work", "start", "work")
# The power is cut within this many seconds of the start of a phase. For phases not listed here, the limit is the last restart's duration.
MAX_CUT_DELAY_SECONDS = {"apply": 3, "work": 10, "upgrade": 60}
# Each reading has a serial number `n`. `window` lists the numbers that arrive in each 5 s, and `alarm` changes state every 100 numbers.
SERVICES_YML = """microservices:
  reading: {readyMade: {compute: {set: {high: n % 200 >= 100}}}, nextService: {default: [{name: window}, {name: alarm}]}}
  window: {readyMade: {window: {every: 5s, fields: {n: [list]}}}, nextService: {default: [{name: windows}]}}
  alarm: {readyMade: {alarm: {when: high}}, nextService: {default: [{name: alarms}]}}
  windows: {readyMade: {sql: {url: "URL", table: windows, columns: {start: "{window.start}", list: "{n.list}"}}}}
  alarms: {readyMade: {sql: {url: "URL", table: alarms, columns: {n: "{n}"}}}}
  rows: {readyMade: {sql: {url: "URL", table: seen, columns: {n: "{n}"}}}}
""".replace("URL", f"sqlite:{HOME}/config/rows.db")
confirmed_numbers: set[int] = set()


def cut_power() -> None:
    """Simulates a power cut: the file system discards everything that is not yet on disk, and all processes are killed."""
    assert DISK.is_mount()
    folder = os.open(DISK, os.O_RDONLY)
    fcntl.ioctl(folder, EXT4_IOC_SHUTDOWN, struct.pack("I", NO_LOG_FLUSH))
    os.close(folder)
    kill_device()


def send_reading() -> bool:
    if is_confirmed := send("reading", n := next(serial_numbers)):
        confirmed_numbers.add(n)
    return is_confirmed


def work_until_cut(seconds: float) -> float:
    """Sends readings until the power is cut, restarts the device, and returns the time of the restart."""
    cut_timer = threading.Timer(seconds, cut_power)
    cut_timer.start()
    while cut_timer.is_alive():
        send_reading()
        cut_timer.join(0.02)
    run("umount", DISK)
    run("mount", "-o", "loop", DISK_IMAGE, DISK)
    start()
    return time.monotonic()


def numbers_in_windows() -> list[int]:
    """Returns the serial numbers in all stored windows, including duplicates."""
    return sorted(n for json_list in query_column("SELECT list FROM windows") for n in json.loads(json_list))


def check_rules() -> None:
    """Checks the stored windows and alarms.

    A reading that a power cut left unconfirmed may be lost, but then it must be missing from both the windows and the alarms.
    """
    wait_until("a last reading", send_reading)
    wait_until("each confirmed kanban in a window", lambda: confirmed_numbers <= set(numbers_in_windows()))
    readings = numbers_in_windows()
    if len(set(readings)) < len(readings) or query_column("SELECT start FROM windows GROUP BY start HAVING count(*) > 1"):
        sys.exit("a reading or a window counts twice")
    changes = [n for before, n in itertools.pairwise([0, *readings]) if (before % 200 >= 100) != (n % 200 >= 100)]
    wait_until(f"alarms at exactly {changes}", lambda: query_column("SELECT n FROM alarms ORDER BY rowid") == changes)


def reset_device(services_yml: str, **variables: str) -> None:
    kill_device()
    confirmed_numbers.clear()
    first_start(services_yml, **variables)


def cut_standalone_device(count: int, rng: random.Random) -> None:
    """Cuts the power of a standalone device `count` times, and checks the results after each restart."""
    restart_seconds = 20.0
    for cut, phase in zip(range(count), itertools.cycle(PHASES), strict=False):
        added = [f"step-{cut}-{n}" for n in range(6)] if phase == "apply" else []
        step = "{readyMade: {compute: {set: {x: '1'}}}, nextService: {default: [{name: rows}]}}"
        apply = partial(call_api, "PUT", "/file", SERVICES_YML + "".join(f"  {name}: {step}\n" for name in added), "application/yaml")
        if phase == "first-start":
            reset_device(SERVICES_YML)
        elif phase == "start":
            kill_device()
            start()
        elif phase == "apply":
            threading.Thread(target=apply).start()
        delay = rng.uniform(0, MAX_CUT_DELAY_SECONDS.get(phase, restart_seconds))
        restarted_at = work_until_cut(delay)
        wait_until("the apply", apply)
        for service in ("rows", *added):
            send_and_await_row(service)
        restart_seconds = time.monotonic() - restarted_at
        check_rules()
        print_duration(f"from a cut {delay:.1f} s into the {phase} to all {len(confirmed_numbers)} confirmed kanban", restarted_at)


def proven_version() -> str:
    """Returns the hash of the last upgrade that succeeded, or an empty string."""
    return "".join(file.read_text() for file in HOME.glob("upgrades/proven"))


def cut_during_upgrades(count: int, rng: random.Random, master: Master) -> None:
    """Cuts the power `count` times while the master, the device that manages this one, upgrades it."""
    reset_device("microservices: {}", AION_SEND_ANYTHING_INVITATION=master.invite())
    master.admit()
    check_rules()
    for cut in range(count):
        old_version, delay = proven_version(), rng.uniform(0, MAX_CUT_DELAY_SECONDS["upgrade"])
        master.roll_out_upgrade(f"aion-{cut}")
        restarted_at = work_until_cut(delay)
        wait_until("the new version", partial(lambda old: proven_version() != old, old_version))
        check_rules()
        print_duration(
            f"from a cut {delay:.1f} s into the upgrade to the new version, with all {len(confirmed_numbers)} confirmed kanban", restarted_at
        )


def measure_power_cuts() -> None:
    seed, count = int(os.environ.get("AION_BENCH_SEED", random.randrange(10**6))), int(os.environ.get("AION_BENCH_KILLS", "30"))
    print(f"| seed (AION_BENCH_SEED) | {seed} |")
    rng, upgrades = random.Random(seed), count // (len(PHASES) + 1)
    # Start the master before mounting, or its mount namespace would keep the file system busy.
    with Master(SERVICES_YML) as master:
        run("mkfs.ext4", "-q", DISK_IMAGE, "6G")
        run("mount", "-o", "loop", DISK_IMAGE, DISK)
        cut_during_upgrades(upgrades, rng, master)
    cut_standalone_device(count - upgrades, rng)
