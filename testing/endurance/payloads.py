"""A Spring program sends pictures as payloads to two receivers, beside an unrelated alarm.

One receiver is on a second device, whose link is down while the first device's parts are killed.
"""

import argparse
import contextlib
import json
import os
import signal
import sys
import time
import zipfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import plant
from clone import Clone
from device import HERE, PROJECT, run, send_signal, until

# Longer than any client or the data-sweeper keeps an orphan.
OUTAGE_SECONDS = 9 * 86_400
# A kill can leave a payload that its receiver has handled. The data-sweeper keeps up to this many bytes of those for a day.
MAX_ORPHAN_BYTES = 16 << 20
MAX_ALARM_SECONDS = 30
# The start of a payload's key from the year 2024. The data-sweeper takes the age of a cached payload from its key.
OLD_KEY_PREFIX = "0191e0a0-0000"


class Alarm:
    """Raises and clears the alarm in turn, and checks that each change reaches its receiver."""

    def __init__(self, device: Clone) -> None:
        self.device, self.delays = device, list[float]()
        self._number = 0

    def change(self, seconds: int = 420) -> None:
        self._number += 1
        state, bar = ("raised", 200) if self._number % 2 else ("cleared", 0)
        reading, line = {"metadata": {"n": self._number, "bar": bar}}, f"{self._number} {state}"
        until("the alarm takes a reading", lambda: self.device.call("POST", "/services/hot/1/kanban", reading) or True, seconds)
        until(f"the alarm is {state}", lambda: line in results(self.device, "bell"), seconds)

    def rings_until(self, what: str, condition: Callable[[], bool]) -> None:
        def attempt() -> bool:
            start = time.monotonic()
            self.change(MAX_ALARM_SECONDS)
            self.delays.append(time.monotonic() - start)
            return condition()

        until(what, attempt, 600)
        print(time.strftime("%X"), what)


def receiver(device: Clone) -> str:
    """Returns the keys that start pictures.py in place of tally.py."""
    return json.dumps(device.handler | {"command": [*device.handler["command"][:-1], (HERE / "pictures.py").read_text()]})


def scanner(folder: Path) -> str:
    """Returns the keys that start Scanner.java, with the Spring libraries of the Java client's conformance program."""
    run(PROJECT / "scripts/build", "--if-needed", "clients/java/conformance")
    with zipfile.ZipFile(PROJECT / "clients/java/conformance/target/scripted-microservice.jar") as jar:
        jar.extractall(folder)
    java = f"{run(PROJECT / 'scripts/jdk').strip()}/bin/java"
    command = [java, "-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", f"{folder}/BOOT-INF/lib/*", str(HERE / "Scanner.java")]
    receivers = [{"name": "archive"}, {"name": "copies", "device": "far"}]
    return json.dumps({"always": True, "startup": True, "command": command, "nextService": {"default": receivers}})


def set_quota(device: Clone, count: int) -> None:
    (file := device.home / "Data/scanner_1/quota.new").parent.mkdir(parents=True, exist_ok=True)
    file.write_text(str(count))
    file.replace(file.with_suffix(""))


def results(device: Clone, service: str) -> set[str]:
    file = device.home / f"Data/{service}_1/results"
    return set(file.read_text().splitlines()) if file.exists() else set()


def has(device: Clone, service: str, result: str, count: int) -> bool:
    """Returns whether the service has noted this result for that many different pictures."""
    return sum(line.endswith(result) for line in results(device, service)) >= count


def payload_keys(device: Clone) -> list[str]:
    return device.redis("KEYS", "aion:payload:*").split()


def payload_files(device: Clone) -> list[Path]:
    return list(device.home.glob("Data/*/payload/*"))


def left_bytes(device: Clone) -> int:
    total = sum(int(device.redis("MEMORY", "USAGE", key).strip() or 0) for key in payload_keys(device))
    for file in payload_files(device):
        with contextlib.suppress(FileNotFoundError):
            total += file.stat().st_size
    return total


def age_files(device: Clone) -> None:
    for file in payload_files(device):
        with contextlib.suppress(FileNotFoundError):
            os.utime(file, (time.time() - OUTAGE_SECONDS,) * 2)


def await_sweep(device: Clone, alarm: Alarm) -> None:
    """Makes all payload files old, and waits until the data-sweeper has looked at each of them."""
    age_files(device)
    # The sweep that deletes the first orphan may have started earlier, or may still be running. It has ended when the second one goes.
    for _ in range(2):
        (orphan := device.home / f"Data/scanner_1/payload/{OLD_KEY_PREFIX}-7000-8000-000000000001").parent.mkdir(exist_ok=True)
        orphan.touch()
        os.utime(orphan, (time.time() - OUTAGE_SECONDS,) * 2)
        alarm.rings_until("the data-sweeper deletes an old orphan", partial(lambda file: not file.exists(), orphan))


def await_nothing_left(device: Clone, alarm: Alarm) -> None:
    """Waits until only the few orphans of the kills are left. Then makes those old, and waits until they are gone too."""
    alarm.rings_until("the payloads are deleted", lambda: left_bytes(device) <= MAX_ORPHAN_BYTES)
    print(f"{left_bytes(device)} bytes of orphans are left on {device.folder.name}")
    age_files(device)
    for key in payload_keys(device):
        prefix, owner, rest = key.removeprefix("aion:").split(":", 2)
        device.redis("RENAME", key, f"aion:{prefix}:{owner}:{OLD_KEY_PREFIX}{rest[len(OLD_KEY_PREFIX) :]}")
    alarm.rings_until("nothing is left", lambda: not payload_files(device) and not payload_keys(device))


def endure(near: Clone, far: Clone, count: int, ports: int) -> None:
    """Raises TimeoutError or AssertionError if a picture is lost or left behind, or if the alarm is late."""
    link = plant.Counterpart(near.host, ports + 4, partial(plant.link, ports + 112))
    head = f"""deviceName: near
devices: {{far: {{addr: {near.host}, aionPort: {ports + 4}}}}}
microservices:
  hot: {{readyMade: {{alarm: {{when: bar > 100}}}}, nextService: {{default: [{{name: bell}}]}}}}
  bell: {receiver(near)}
  archive: {receiver(near)}
"""
    set_quota(near, 0)
    whole = f"{head}  scanner: {scanner(near.folder / 'scanner')}\n"
    near.start(head)
    far.start(f"deviceName: far\nmicroservices:\n  copies: {receiver(far)}\n")
    request = {"allow": ["copies"], "address": f"{near.host}:{ports + 4}"}
    invitation = until("the second device invites", lambda: far.call("POST", "/trust/invitations", request))
    until("the devices join", lambda: near.call("POST", "/trust", invitation))
    link.away(0)
    link.present = False
    until("the scanner is added", lambda: near.apply(whole))
    (alarm := Alarm(near)).change()

    # The data-sweeper deletes nothing while it may have missed a kanban: after its first start, and after a kill before its first checkpoint.
    # The scenario would then not show that it spares waiting payloads.
    await_sweep(near, alarm)
    set_quota(near, count // 4)
    for quarter, part in enumerate(("redis", "rabbitmq", "all-in-one"), 1):
        alarm.rings_until(f"quarter {quarter} is sent", partial(has, near, "scanner", "confirmed", quarter * count // 4))
        if part == "all-in-one":
            alarm.rings_until("the data-sweeper has a checkpoint", (near.home / "Data/.sweeper/waiting").exists)
        set_quota(near, (quarter + 1) * count // 4)
        while not has(near, "scanner", "confirmed", quarter * count // 4 + 5) and near.pids("scanner"):
            time.sleep(0.01)  # `until` polls too slowly to kill in the middle of the quarter.
        send_signal(near.pids(part), "KILL")
        near.revive(part)
        alarm.change()
    alarm.rings_until("the first receiver has all pictures", partial(has, near, "archive", "intact", count))

    assert not has(far, "copies", "intact", 1), "the link was not down"
    assert {near.redis("TTL", key).strip() for key in payload_keys(near)} == {"-1"}, "a waiting payload expires"
    await_sweep(near, alarm)
    link.present = True
    alarm.rings_until("the second receiver has all pictures", partial(has, far, "copies", "intact", count))
    for device in near, far:
        await_nothing_left(device, alarm)
    assert not has(near, "archive", "damaged", 1) and not has(far, "copies", "damaged", 1), "a picture was damaged"
    print(f"{count} pictures arrived twice. The alarm changed {len(alarm.delays)} times, each within {max(alarm.delays):.0f} s.")


def main() -> int:
    parser = argparse.ArgumentParser("testing/endurance/run payloads", description=__doc__)
    parser.add_argument("folder", type=Path, help=argparse.SUPPRESS)
    parser.add_argument("--pictures", type=int, default=2_000, help="of 500 kB each")
    parser.add_argument("--ports", type=int, default=13000, help="the first of 200 free ports")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    near, far = Clone(PROJECT, options.folder / "near", options.ports), Clone(PROJECT, options.folder / "far", options.ports + 100)
    try:
        endure(near, far, options.pictures, options.ports)
    except (TimeoutError, AssertionError) as error:
        print(f"✗ {error}\nLogs are in {options.folder}.")
        return 1
    finally:
        far.stop()
        near.stop()
    return 0


if __name__ == "__main__":
    sys.exit(main())
