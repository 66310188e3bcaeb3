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
from measures.device import COOL_DOWN_SECONDS, IDLE_SECONDS, Device, run_with_aion
from measures.inside import SENDING_FLAG, CpuRecorder

CAMERA_COUNT, FRAMES_PER_SECOND, FRAME_BYTES = 4, 10, 200_000
WARM_UP_SECONDS = 120  # the JVMs compile most of their code in this time
PROGRAMS = "sender", "taker"


def measure_payloads(seconds: str) -> int:
    """Starts AION, and prints the CPU load and the number of payloads that were not deleted."""
    lines = ["deviceName: this-machine", "microservices:"]
    for program, extra_settings in zip(PROGRAMS, ("startup: yes, nextService: {default: [{name: taker}]}", "startup: yes"), strict=True):
        command = json.dumps([str(HERE / "run"), "measure", program])
        lines.append(f"  {program}: {{command: {command}, always: yes, scale: {CAMERA_COUNT}, {extra_settings}}}")
    return run_with_aion("\n".join(lines), "payloads-beside", seconds)


def run_sender() -> None:
    """Simulates a camera."""
    environment, recorder, frame = aion.Environment.current(), CpuRecorder(), os.urandom(FRAME_BYTES)
    recorder.start_writing(environment.data_path)
    with aion.SyncClient(environment) as client:
        due = time.monotonic()
        while True:
            if (environment.home / SENDING_FLAG).exists():
                client.send(replace(client.first_kanban(), metadata={"number": recorder.frame_count}), payloads={"frame": frame})
                recorder.frame_count += 1
            now = time.monotonic()
            due = max(due + 1 / FRAMES_PER_SECOND, now)
            time.sleep(due - now)


def run_receiver() -> None:
    """Runs the microservice `taker`, which only reads each frame."""
    recorder = CpuRecorder()
    recorder.start_writing(aion.Environment.current().data_path)

    def handle(work: aion.Work) -> None:
        recorder.frame_count += len(work.payload("frame")) == FRAME_BYTES

    aion.run(handle)


def sample_payloads(seconds: float) -> None:
    """Measures the CPU load with and without frames. ``measure_payloads`` runs this as `measure payloads-beside` once AION has started."""
    device = Device()
    device.wait_until(lambda: all(device.recorded_figures(f"{program}_{number + 1}") for program in PROGRAMS for number in range(CAMERA_COUNT)))
    (device.home / SENDING_FLAG).touch()
    time.sleep(WARM_UP_SECONDS)
    load_start = _cpu_seconds(device)
    time.sleep(seconds)
    load_end = _cpu_seconds(device)
    (device.home / SENDING_FLAG).unlink()
    time.sleep(COOL_DOWN_SECONDS)
    idle_start = _cpu_seconds(device)
    time.sleep(IDLE_SECONDS)
    idle_end = _cpu_seconds(device)

    sent, received = _frame_counts(device)
    print(
        f"{sent:.0f} frames of {FRAME_BYTES / 1000:.0f} KB sent in {WARM_UP_SECONDS + seconds:.0f} s, {received:.0f} taken, {_leftover_payloads(device)} left behind"
    )
    print(f"\n{'% of a core':24} {'idle':>6} {'for the frames':>15}")
    for name in load_end:
        idle_load = (idle_end[name] - idle_start[name]) * 100 / IDLE_SECONDS
        print(f"{name:24} {idle_load:6.1f} {(load_end[name] - load_start[name]) * 100 / seconds - idle_load:15.1f}")


def _cpu_seconds(device: Device) -> dict[str, float]:
    """Returns the CPU seconds so far of all senders, of all receivers, and of each server."""
    programs = {
        f"{CAMERA_COUNT} {program}s": sum(device.instance_usage(f"{program}-{number + 1:03}").cpu_seconds for number in range(CAMERA_COUNT))
        for program in PROGRAMS
    }
    return programs | {name: process.cpu_seconds for name, process in device.server_usage().items()}


def _frame_counts(device: Device) -> list[float]:
    """Returns the numbers of frames sent and received."""
    return [sum(device.recorded_figures(f"{program}_{number + 1}")["frames"] for number in range(CAMERA_COUNT)) for program in PROGRAMS]


def _leftover_payloads(device: Device) -> int:
    """Returns the number of payloads that remain in the cache or on disk."""
    from redis import Redis

    [address] = [line for line in Path(os.environ["AION_PROPERTIES"]).read_text().splitlines() if line.startswith("aion.redis.url=")]
    cache = urlsplit(address.partition("=")[2])
    with Redis(host=cache.hostname or "", port=cache.port or 0) as redis:
        cached = sum(1 for _ in redis.scan_iter("aion:payload:*"))
    return cached + len(list((device.home / "Data").glob("*/payload/*")))
