"""Tests a device without internet, with hung processes, or with power cuts. `recovery` starts this in separate namespaces."""

import os
import shutil
import signal
import subprocess
import sys
import time
from functools import partial
from pathlib import Path

from device import (
    DISK,
    HOME,
    LOG,
    PACKAGE,
    SERVICES_YML,
    call_api,
    first_start,
    kill_device,
    print_duration,
    query_column,
    run,
    send_and_await_row,
    start,
    wait_until,
)
from master import Master
from power_cuts import measure_power_cuts

# An addition to services.yml that mails AION's health alerts.
ON_CALL_YML = """  on-call:
    readyMade: {mail: {host: 127.0.0.1, port: 2525, security: none, from: a@example.com, to: [b@example.com], subject: "{alarm.state}: {alarm.text}"}}
trouble: {to: on-call}
"""
MAIL_LOG = PACKAGE / "mails"


def measure_offline_start() -> None:
    """Times the first start of examples/press without internet, and then the replacement of a device."""
    shutil.copytree(PACKAGE / "examples/press", HOME / "config")
    start_time = time.monotonic()
    start()
    wait_until("a row of the press", lambda: query_column("SELECT 1 FROM pressure", "press.db"))
    print_duration("from the first start to the press's first row", start_time)
    kill_device()
    with Master(SERVICES_YML) as master:
        replace_worker(master)


def replace_worker(master: Master) -> None:
    """Times the restore of an erased worker from its backup. A worker is a device that another device, the master, manages."""
    first_start("microservices: {}", AION_SEND_ANYTHING_INVITATION=master.invite())
    master.admit()
    send_and_await_row("alarm", 200)
    run(PACKAGE / "bin/aionctl", "backup", PACKAGE / "backup", "--with-log", stdin="passphrase")
    kill_device()
    wait_until("the master to miss it", lambda: not master.lists_alarm())
    shutil.rmtree(HOME)
    start_time = time.monotonic()
    run(PACKAGE / "bin/aion", "restore", PACKAGE / "backup", stdin="passphrase")
    start()
    wait_until("its alarm on the master", master.lists_alarm)
    send_and_await_row("alarm", 0)  # a pressure of 0 clears the earlier alarm, so a new row proves that the alarm was restored
    print_duration("from a backup to a worker that has its master again, and clears its raised alarm", start_time)


def mail_subjects() -> list[str]:
    return [line.partition(": ")[2] for line in MAIL_LOG.read_text().splitlines() if line.startswith("Mail to")]


def measure_hangs() -> None:
    """Freezes each process in turn, times its automatic restart, and lists the mails about it. `beam` is RabbitMQ."""
    first_start(SERVICES_YML + ON_CALL_YML)
    with MAIL_LOG.open("w") as mails:
        # The press simulator provides the mail server.
        subprocess.Popen([sys.executable, "-u", PACKAGE / "examples/press/simulator/main.py"], stdout=mails)
    send_and_await_row("rows")
    for name in ("redis", "beam", "store", "all-in-one", "rows-001"):
        wait_until("its start", lambda: call_api("GET", "/kanban?limit=1", "", "text/plain"))
        pid = int((HOME / (f"run/{name}/pid" if name == "rows-001" else f"servers/run/{name}.pid")).read_text().split()[0])
        os.kill(pid, signal.SIGSTOP)
        start_time, mails_before = time.monotonic(), len(mail_subjects())
        wait_until(f"the end of {name}", partial(lambda process: not process.exists(), Path(f"/proc/{pid}/exe")))
        send_and_await_row("alarm", 200)
        print_duration(f"from SIGSTOP of {name} to an alarm after its restart", start_time)
        send_and_await_row("alarm", 0)
        wait_until("a mail", partial(lambda count: mail_subjects()[count:], mails_before))
        time.sleep(70)  # any extra mail, such as one that clears a health alert, arrives within a minute
        print(f"| its mails | {'; '.join(mail_subjects()[mails_before:])} |")


if __name__ == "__main__":
    assert os.getpid() == 1, "start it with benchmarks/recovery"
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # PID 1 would otherwise ignore SIGTERM
    run("ip", "link", "set", "lo", "up")
    DISK.mkdir()
    print("| what | result |\n|---|---|")
    {"offline": measure_offline_start, "hangs": measure_hangs, "power-cuts": measure_power_cuts}[sys.argv[1]]()
    print(*(line for line in LOG.read_text().splitlines() if line.startswith(("  ", "✗"))), sep="\n", file=sys.stderr)
