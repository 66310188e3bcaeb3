"""Measures the cost of payloads alone: four simulated cameras send frames to receivers that only read them."""

from __future__ import annotations

import json
import os
import time
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

import aion

from measures import HERE
from measures.device import IDLE, SETTLE, Device, beside_aion
from measures.inside import SENDING, CpuRecorder

CAMERAS, RATE, BYTES = 4, 10, 200_000
WARM = 120  # the JVMs compile most of their code in this time
PROGRAMS = "sender", "taker"


def payloads(seconds: str) -> int:
    """Starts AION, and prints the CPU load and the number of payloads that were not deleted."""
    lines = ["deviceName: this-machine", "microservices:"]
    for program, more in zip(PROGRAMS, ("startup: yes, nextService: {default: [{name: taker}]}", "startup: yes"), strict=True):
        command = json.dumps([str(HERE / "run"), "measure", program])
        lines.append(f"  {program}: {{command: {command}, always: yes, scale: {CAMERAS}, {more}}}")
    return beside_aion("\n".join(lines), "payloads-beside", seconds)


def sender() -> None:
    """Simulates a camera."""
    here, used, frame = aion.Environment.current(), CpuRecorder(), os.urandom(BYTES)
    used.write(here.data_path)
    with aion.SyncClient(here) as client:
        due = time.monotonic()
        while True:
            if (here.home / SENDING).exists():
                client.send(replace(client.first_kanban(), metadata={"number": used.frames}), payloads={"frame": frame})
                used.frames += 1
            now = time.monotonic()
            due = max(due + 1 / RATE, now)
            time.sleep(due - now)


def taker() -> None:
    """Runs the microservice `taker`, which only reads each frame."""
    used = CpuRecorder()
    used.write(aion.Environment.current().data_path)

    def handle(work: aion.Work) -> None:
        used.frames += len(work.payload("frame")) == BYTES

    aion.run(handle)


def payloads_beside(seconds: float) -> None:
    """Measures the CPU load with and without frames. ``payloads`` runs this as `measure payloads-beside` once AION has started."""
    device = Device()
    device.await_true(lambda: all(device.used(f"{program}_{number + 1}") for program in PROGRAMS for number in range(CAMERAS)))
    (device.home / SENDING).touch()
    time.sleep(WARM)
    begin = _cpu_seconds(device)
    time.sleep(seconds)
    end = _cpu_seconds(device)
    (device.home / SENDING).unlink()
    time.sleep(SETTLE)
    before = _cpu_seconds(device)
    time.sleep(IDLE)
    idle = _cpu_seconds(device)

    sent, taken = _frames(device)
    print(f"{sent:.0f} frames of {BYTES / 1000:.0f} KB sent in {WARM + seconds:.0f} s, {taken:.0f} taken, {_leftover_payloads(device)} left behind")
    print(f"\n{'% of a core':24} {'idle':>6} {'for the frames':>15}")
    for name in end:
        idle_load = (idle[name] - before[name]) * 100 / IDLE
        print(f"{name:24} {idle_load:6.1f} {(end[name] - begin[name]) * 100 / seconds - idle_load:15.1f}")


def _cpu_seconds(device: Device) -> dict[str, float]:
    """Returns the CPU seconds so far of all senders, of all receivers, and of each server."""
    programs = {
        f"{CAMERAS} {program}s": sum(device.instance(f"{program}-{number + 1:03}").seconds for number in range(CAMERAS)) for program in PROGRAMS
    }
    return programs | {name: process.seconds for name, process in device.servers().items()}


def _frames(device: Device) -> list[float]:
    """Returns the numbers of frames sent and received."""
    return [sum(device.used(f"{program}_{number + 1}")["frames"] for number in range(CAMERAS)) for program in PROGRAMS]


def _leftover_payloads(device: Device) -> int:
    """Returns the number of payloads that remain in the cache or on disk."""
    from redis import Redis

    [address] = [line for line in Path(os.environ["AION_PROPERTIES"]).read_text().splitlines() if line.startswith("aion.redis.url=")]
    cache = urlsplit(address.partition("=")[2])
    with Redis(host=cache.hostname or "", port=cache.port or 0) as redis:
        cached = sum(1 for _ in redis.scan_iter("aion:payload:*"))
    return cached + len(list((device.home / "Data").glob("*/payload/*")))
