"""Sends pictures as payloads to two receivers. One is on a second device, whose link is down while the first device's parts are killed."""

import argparse
import json
import os
import signal
import sys
import time
from functools import partial
from pathlib import Path

import plant
from clone import Clone
from device import HERE, PROJECT, send_signal, until

# Longer than any client or the data-sweeper keeps an orphan.
OUTAGE_SECONDS = 9 * 86_400
# A kill can leave a payload that its receiver has handled. The data-sweeper keeps up to this many bytes of those for a day.
MAX_ORPHAN_BYTES = 16 << 20


def program(device: Clone, **env: str) -> dict[str, object]:
    """Returns the keys that start pictures.py in place of tally.py."""
    command = [*device.handler["command"][:-1], (HERE / "pictures.py").read_text()]
    return device.handler | {"command": command, "env": env}


def has(device: Clone, service: str, result: str, count: int) -> bool:
    """Returns whether the service has noted this result for that many different pictures."""
    file = device.home / f"Data/{service}_1/results"
    return file.exists() and len({line for line in file.read_text().splitlines() if line.endswith(result)}) >= count


def payload_files(device: Clone) -> list[Path]:
    return list(device.home.glob("Data/*/payload/*"))


def left_bytes(device: Clone) -> int:
    cached = sum(int(device.redis("MEMORY", "USAGE", key).strip() or 0) for key in device.redis("KEYS", "aion:payload:*").split())
    return cached + sum(file.stat().st_size for file in payload_files(device) if file.exists())


def endure(near: Clone, far: Clone, count: int, ports: int) -> None:
    """Raises TimeoutError or AssertionError if a picture is lost or left behind."""
    link = plant.Counterpart(near.host, ports + 4, partial(plant.link, ports + 112))
    head = f"deviceName: near\ndevices: {{far: {{addr: {near.host}, aionPort: {ports + 4}}}}}\n"
    head += f"microservices:\n  archive: {json.dumps(program(near))}\n"
    far.start(f"deviceName: far\nmicroservices:\n  copies: {json.dumps(program(far))}\n")
    near.start(head)
    request = {"allow": ["copies"], "address": f"{near.host}:{ports + 4}"}
    invitation = until("the second device invites", lambda: far.call("POST", "/trust/invitations", request))
    until("the devices join", lambda: near.call("POST", "/trust", invitation))
    link.away(0)
    link.present = False

    receivers = {"nextService": {"default": [{"name": "archive"}, {"name": "copies", "device": "far"}]}}
    until("the scanner is added", lambda: near.apply(head + f"  scanner: {json.dumps(program(near, PICTURES=str(count)) | receivers)}\n"))
    for quarter, part in enumerate(("redis", "rabbitmq", "all-in-one"), 1):
        until(f"quarter {quarter} is sent", partial(has, near, "scanner", "confirmed", quarter * count // 4))
        send_signal(near.pids(part), "KILL")
        near.revive(part)
    until("the first receiver has all pictures", partial(has, near, "archive", "intact", count))

    assert not has(far, "copies", "intact", 1), "the link was not down"
    assert {near.redis("TTL", key).strip() for key in near.redis("KEYS", "aion:payload:*").split()} == {"-1"}, "a waiting payload expires"
    for file in payload_files(near):
        os.utime(file, (time.time() - OUTAGE_SECONDS,) * 2)
    time.sleep(70)  # The data-sweeper looks at the aged files twice.
    link.present = True
    until("the second receiver has all pictures", partial(has, far, "copies", "intact", count))
    for device in near, far:
        until("the payloads are deleted", partial(lambda one: left_bytes(one) <= MAX_ORPHAN_BYTES, device))
    print(f"{count} pictures arrived twice. Bytes left: {left_bytes(near)} on the first device, {left_bytes(far)} on the second")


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
