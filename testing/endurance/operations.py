"""Performs the steps of a run. Like a person, each operation retries while the device does not respond."""

import contextlib
import json
import os
import shutil
import tempfile
import threading
import time
from functools import partial
from pathlib import Path

import plant
from application import Ports, Version, changed, name, services_yml
from device import Device, send_signal, until
from model import FLAPPING, History


class Operations:
    def __init__(self, device: Device, ports: Ports, far_port: int, history: History) -> None:
        self.device, self.ports, self.history = device, ports, history
        self.versions: list[Version] = [{}]
        self.extras: Version = {}
        self.editing = threading.Lock()
        self.machines = plant.Machines(ports.inlet, history)
        self.slow = threading.Event()
        self.overloaded = threading.Event()
        self.counterparts = {
            "slow": plant.Counterpart(ports.host, ports.slow, partial(plant.slow_server, history, self.overloaded)),
            "mail": plant.Counterpart(ports.host, ports.mail, partial(plant.mail, history)),
            "plc": plant.Counterpart(ports.host, ports.plc, partial(plant.plc, history)),
            "lookup": plant.Counterpart(ports.host, ports.lookup, partial(plant.lookup, history, self.slow)),
            "meters": plant.Counterpart(ports.host, ports.meters, partial(plant.meters, history)),
            "link": plant.Counterpart(ports.host, ports.link, partial(plant.link, far_port)),
        }

    def file(self) -> str:
        return services_yml(self.versions[-1] | self.extras, self.ports, self.device.handler)

    def change(self, key: str, value: object) -> None:
        with self.editing:
            self.versions.append(changed(self.versions[-1], key, value))
            self._apply(rollback=False)

    def rollback(self) -> None:
        with self.editing:
            self.versions.pop()
            self._apply(rollback=True)

    def extra(self, key: str, wanted: object) -> None:
        with self.editing:
            self.extras[key] = wanted
            self._apply(rollback=not wanted)

    def rename(self, role: str) -> None:
        with self.editing:
            earlier = name(self.versions[-1] | self.extras, role)
            self.extras |= {f"{role}.name": f"{role}-at{len(self.history.readings)}", f"{role}.renamedFrom": earlier}
            self._apply(rollback=False)

    def recast(self, kind: str, backlog_seconds: int) -> None:
        """Changes the probe's kind, settings and receiver at once. Before that, the probe may sleep and collect a backlog."""
        if backlog_seconds:
            self.extra("probe.kind", "asleep")
            time.sleep(backlog_seconds)
        with self.editing:
            self.extras |= {"probe.kind": kind, "probe.edit": self.extras.get("probe.edit", 0) + 1}
            self._apply(rollback=False)

    def attend(self, action: str, machine: str) -> None:
        def attempt() -> bool:
            for alarm in self.device.call("GET", "/board/alarms?all=true"):
                if alarm["service"] == name(self.versions[-1], "hot") and alarm["by"] == {"machine": machine}:
                    if action == "unshelve" and not alarm["shelved"]:
                        return True
                    request = {key: alarm[key] for key in ("service", "by", "since")}
                    self.device.call(
                        "POST", f"/board/alarms/{action}", request | ({"duration": "7d", "reason": "Repair"} if action == "shelve" else {})
                    )
                    self.history.actions.append((action, machine))
                    return True
            return machine == FLAPPING

        until(f"the alarm of {machine} is listed", attempt)

    def kill(self, part: str, seconds: int) -> None:
        self._end(part, "KILL", seconds)

    def restart(self, part: str, seconds: int) -> None:
        self._end(part, "TERM", seconds)

    def freeze(self, part: str, seconds: int) -> None:
        pids = self._signal(part, "STOP")
        time.sleep(seconds)
        send_signal(pids, "CONT")

    def reboot(self) -> None:
        self.device.reboot()

    def reinstall(self) -> None:
        self.device.reinstall()

    def away(self, counterpart: str, seconds: int) -> None:
        self.counterparts[counterpart].away(seconds)

    def restart_lookup(self, times: int) -> None:
        """Restarts the lookup while its server is slow, so that each restart after the first interrupts redelivered kanban."""

        def has_passed(count: int) -> bool:
            return len(self.history.lookups) > count

        self.slow.set()
        for _ in range(times):
            until("the lookup works", partial(has_passed, len(self.history.lookups) + 1))
            self.restart("lookup", 0)
        self.slow.clear()

    def bypass(self, seconds: int) -> None:
        """Reroutes the pipeline around the lookup, or back, after the lookup's server has been unreachable for `seconds`."""
        outage = threading.Thread(target=self.away, args=["lookup", seconds + 15])
        outage.start()
        time.sleep(seconds)
        self.extra("ledger.direct", not self.extras.get("ledger.direct"))
        outage.join()

    def burst(self, count: int, kilobytes: int) -> None:
        for _ in range(count):
            until("the inlet takes a reading", lambda: self.machines.send(kilobytes=kilobytes))

    def odd(self) -> None:
        for shape in ("wide", "narrow", "crossed", "deep"):
            until("the inlet takes a reading", partial(self.machines.send, shape=shape))

    def fill(self, seconds: int) -> None:
        """Renames `convert` while a full queue refuses its outputs. After a minute, the archive gets a spill."""
        self.extra("convert.archive", wanted=True)
        pids = self._signal("archive", "STOP")
        # Sends more than the 64 MB that a queue holds.
        for _ in range(85):
            until("the inlet takes a reading", partial(self.machines.send, shape="large"))
        time.sleep(seconds / 2)
        self.rename("convert")
        time.sleep(seconds / 2)
        send_signal(pids, "CONT")

    def overload(self) -> None:
        """Renames a slow receiver whose queue is full, and changes its sender. The edit must take effect before the backlog is gone."""
        self._edit_spread({})
        self.overloaded.set()
        # Sends 90 MB, so that the sender refills the old queue while its 64 MB move to the new one.
        for _ in range(45):
            until("the inlet takes a reading", partial(self.machines.send, shape="load"))
        # Another lane may have stalled the receiver, which then has a spill instead.
        with contextlib.suppress(TimeoutError):
            until("the queue is full", lambda: "is full" in json.dumps(self.device.call("GET", "/services")), 60)
        self._edit_spread({"slow.name": f"slow-at{len(self.history.readings)}", "slow.renamedFrom": name(self.extras, "slow")})
        self.overloaded.clear()

    def _edit_spread(self, changes: Version) -> None:
        """Waits until a reading has passed both the new sender and its new witness."""
        with self.editing:
            edit = self.extras.get("spread.edit", 0) + 1
            self.extras |= changes | {"spread.edit": edit}
            self._apply(rollback=False)

        def has_taken_effect() -> bool:
            self.machines.send(shape="ping")
            rows = map(json.loads, self.device.select("rows", "metadata"))
            return any(row.get("spread") == row.get("witness") == edit for row in rows)

        until(f"edit {edit} of the slow receiver's sender takes effect", has_taken_effect)

    def fill_disk(self, seconds: int) -> None:
        """Fills the disk until 500 MB are free, which is half of what RabbitMQ requires."""
        disk = next(folder for folder in self.device.home.parents if folder.is_mount())
        if not disk.name.startswith("aion-endurance."):
            print("left out: only root gets a disk of its own to fill")
            return
        with tempfile.TemporaryFile(dir=disk) as ballast:
            os.posix_fallocate(ballast.fileno(), 0, shutil.disk_usage(disk).free - 500_000_000)
            time.sleep(seconds)

    def write_cache(self) -> None:
        until("the cache takes a value", lambda: self.device.redis("SET", "endurance", "1", "EX", "600"))

    def rewrite_redis(self) -> None:
        until("Redis rewrites its file", lambda: self.device.redis("BGREWRITEAOF", admin=True))

    def backup(self) -> None:
        until("a backup is written", lambda: self.device.aionctl("backup", self.device.backups, typed="a passphrase for this test\n"))

    def _apply(self, *, rollback: bool) -> None:
        until("the file is applied", lambda: self.device.apply(self.file(), rollback=rollback))

    def _end(self, part: str, signal: str, seconds: int) -> None:
        pids = self._signal(part, signal)
        time.sleep(seconds)
        until(f"{part} ends", lambda: not any(Path(f"/proc/{pid}/exe").exists() for pid in pids))
        self.device.revive(part)

    def _signal(self, part: str, signal: str) -> list[int]:
        pids = until(f"{part} runs", lambda: self.device.pids(name(self.versions[-1], part)))
        send_signal(pids, signal)
        return pids
