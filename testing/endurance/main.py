"""Runs the steps of a seed on a device while readings flow, and lets the model judge the outputs."""

import argparse
import contextlib
import json
import re
import signal
import sys
import threading
import time
from collections import Counter
from dataclasses import asdict
from functools import partial
from pathlib import Path

from application import FAR, Ports
from clone import Clone
from cluster import Cluster
from device import PROJECT, Device, NoAnswerError, until
from model import FLAPPING, QUIET, STEADY, UNATTENDED, History, standing_alarms, violations
from operations import Operations
from steps import Step, steps_of

from package import Package

# Seconds after the last reading during which the pipeline may still add to the backlog of the kanban log.
CATCH_UP = 600


class Run:
    def __init__(self, device: Device, far: Device, base: int, batches: bool) -> None:
        self.batches = batches
        self.device, self.far, self.history = device, far, History()
        self.ports = Ports(device.host, inlet=base + 1, mail=base + 2, plc=base + 3, link=base + 4, lookup=base + 5, meters=base + 6, slow=base + 7)
        self.operations = Operations(device, self.ports, base + 112, self.history)
        self.failed: list[str] = []
        self.over = threading.Event()

    def begin(self) -> None:
        self.far.start(FAR)
        self.device.start(self.operations.file())
        request = {"allow": ["copies"], "address": f"{self.ports.host}:{self.ports.link}"}
        invitation = until("the second device invites", lambda: self.far.call("POST", "/trust/invitations", request))
        until("the devices join", lambda: self.device.call("POST", "/trust", invitation))
        for order, machine in enumerate((UNATTENDED, FLAPPING, STEADY, QUIET), 4711):
            until("the inlet takes a reading", partial(self.operations.machines.send, machine=machine, order=order))
        until("the first alarms are raised", lambda: self.collect() and not any(standing_alarms(self.history)))
        if self.batches:
            until("the meters send batches", self.batched)

    def batched(self) -> int:
        """Returns how many meter readings arrived in batches. The ids of one batch share their random digits."""
        return sum(size for size in Counter(self.device.select("history", "substr(kanban_id, 15, 20)")).values() if size > 1)

    def perform(self, steps: list[Step]) -> None:
        began = time.monotonic()
        lanes = [partial(self.lane, [step for step in steps if step.lane == lane], began) for lane in {step.lane for step in steps}]
        threads = [threading.Thread(target=target, daemon=True) for target in (*lanes, partial(self.send), partial(self.watch))]
        for thread in threads:
            thread.start()
        for thread in threads[: len(lanes)]:
            thread.join()
        self.over.set()
        for thread in threads:
            thread.join()
        # After a failed `overload`, the verdict would otherwise wait an hour for the slow receiver.
        self.operations.overloaded.clear()

    def lane(self, steps: list[Step], began: float) -> None:
        for step in steps:
            if self.over.wait(began + step.at - time.monotonic()):
                return
            print(f"{time.strftime('%X')}  reading {len(self.history.readings):<6} {step.operation} {' '.join(map(str, step.arguments))}\n", end="")
            try:
                getattr(self.operations, step.operation)(*step.arguments)
            except Exception as error:  # noqa: BLE001  Any error must fail the run, and not only end this thread.
                self.failed.append(f"{step.operation} {step.arguments}: {error!r}")
                self.over.set()

    def send(self) -> None:
        while not self.over.wait(0.1):
            self.operations.machines.send()

    def watch(self) -> None:
        while not self.over.wait(5):
            # Ignores dead-lettered PLC writes, which are expected and would keep the health bad for the rest of the run.
            is_healthy = all(trouble.startswith("dead ") for trouble in self.troubles())
            with contextlib.suppress(NoAnswerError):
                self.history.health.append((time.time(), self.device.select("rows", "max(rowid)")[0], is_healthy))

    def troubles(self) -> list[str]:
        try:
            listed = self.device.call("GET", "/health", seconds=10)["troubles"]
        except NoAnswerError as error:
            return [str(error)]
        # An alert with a time is a past event, such as a restart. Disk alerts concern the test machine, not AION.
        return [f"{one['code']} ({one['text']})" for one in listed if not one["at"] and one["code"] not in ("wear", "disk-fills")]

    def collect(self) -> bool:
        self.history.rows = [json.loads(text) for text in self.device.select("rows", "metadata")]
        self.history.copies = [int(n) for n in self.far.select("copies", "metadata")]
        self.history.meter_rows = [int(n) for n in self.device.select("history", "metadata")]
        self.history.meter_sums = [n for text in self.device.select("summed", "metadata") for n in json.loads(text)["n"]["list"]]
        if any(one.shape == "large" for one in self.history.readings):
            self.history.archived = [int(n) for n in self.device.select("archive", "metadata")]
        self.history.alarms = self.device.call("GET", "/board/alarms?all=true")
        # The call lists only the oldest dead letters, so delete them and ask again.
        while dead_letters := self.device.call("GET", "/dead?queue=dead,unrouted"):
            for one in dead_letters:
                self.history.dead.append(one)
                self.device.call("DELETE", f"/dead/{one['id']}")
        return True

    def log_progress(self) -> str:
        """Returns a value that keeps changing while the kanban log works through the run's backlog."""
        with contextlib.suppress(NoAnswerError):
            lag = self.device.call("GET", "/kanban/lag", seconds=10)
            if lag["behind"] and time.time() - lag["seconds"] < self.history.readings[-1].sent + CATCH_UP:
                return str(lag["storedUntil"])
        return ""

    def verdict(self) -> list[str]:
        """Returns the findings once there are none, or once they have been stable for longer than a window and a retry take."""
        until("the inlet takes a last reading", self.operations.machines.send)
        since: dict[str, float] = {}
        while True:
            until("the device answers", self.collect)
            wrong = violations(self.history)
            found = wrong + [f"trouble in the end: {trouble}" for trouble in self.troubles()]
            if not found or time.monotonic() - since.setdefault(f"{wrong} {self.log_progress()}", time.monotonic()) > 150:
                return found
            time.sleep(5)


def seconds(text: str) -> int:
    if not (match := re.fullmatch(r"(\d+)([smh])", text)):
        raise argparse.ArgumentTypeError(f"'{text}' is not a duration such as 90s or 10m")
    return int(match[1]) * {"s": 1, "m": 60, "h": 3600}[match[2]]


def device_under_test(options: argparse.Namespace) -> Device:
    if options.on == "cluster":
        return Cluster(options.folder, options.ports)
    return Package(options.folder) if options.on == "package" else Clone(options.clone, options.folder / "near", options.ports)


def main() -> int:
    parser = argparse.ArgumentParser("testing/endurance/run", description=__doc__)
    parser.add_argument("folder", type=Path, help=argparse.SUPPRESS)
    parser.add_argument("on", choices=["clone", "package", "cluster"])
    parser.add_argument("--seed", type=int, default=int(time.time()) % 100_000)
    parser.add_argument("--for", dest="seconds", type=seconds, default="10m")
    parser.add_argument("--steps", type=Path, help="instead of a seed: the steps.jsonl of a run, or some of its lines")
    parser.add_argument("--clone", type=Path, default=PROJECT, help="another clone to test, such as an earlier release")
    parser.add_argument("--ports", type=int, default=13000, help="the first of 200 free ports")
    options = parser.parse_args()
    folder = options.folder
    device = device_under_test(options)
    far = Clone(options.clone, folder / "far", options.ports + 100)
    if options.steps:
        title, steps = str(options.steps), [Step(*json.loads(line)) for line in options.steps.read_text().splitlines()]
    else:
        title, steps = f"SEED={options.seed} FOR={options.seconds}s", steps_of(options.seed, options.seconds, device.parts)
    (folder / "steps.jsonl").write_text("".join(json.dumps(step) + "\n" for step in steps))
    print(f"{title} ON={options.on}: {len(steps)} operations, in {folder}")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    run = Run(device, far, options.ports, batches=options.clone == PROJECT)
    try:
        run.begin()
        run.perform(steps)
        run.failed += run.verdict()
        print(f"{run.batched()} of {len(run.history.meter_rows)} readings of the meters came in batches")
    except TimeoutError as error:
        run.failed.append(str(error))
    finally:
        (folder / "history.json").write_text(json.dumps(asdict(run.history)))
        far.stop()
        device.stop()
    for violation in run.failed:
        print(f"✗ {violation}")
    confirmed = sum(reading.confirmed for reading in run.history.readings)
    print(f"{title} ON={options.on}: {len(steps)} operations, {confirmed} confirmed readings, {len(run.failed)} violations")
    if run.failed:
        print(f"Logs and history are in {folder}. To repeat: make endurance ON={options.on} STEPS={folder}/steps.jsonl")
    return bool(run.failed)


if __name__ == "__main__":
    sys.exit(main())
