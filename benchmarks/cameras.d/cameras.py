"""cameras.py MODEL VIDEO CASE...: runs the cases of benchmarks/cameras in one AION, and prints their tables."""

import contextlib
import itertools
import json
import math
import os
import re
import shutil
import signal
import statistics
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any

from aion_run import PROJECT, AionRun
from disk_cost import process_usage
from streams import Case, Streams

STATE, CLIPS = PROJECT / ".run/bench-cameras", PROJECT / ".run/bench-cameras-clips"
FIRST_PORT = int(os.environ.get("AION_BENCH_PORTS", "12000"))
RUNS = os.environ.get("AION_BENCH_RUNS", "loop off/4 on").split()
SECONDS = 10 * math.ceil(int(os.environ.get("AION_BENCH_SECONDS", "40")) / 10)
RATE, WARM_UP_SECONDS, START_TIMEOUT_SECONDS, LOG_DELAY_SECONDS = 5, 6, 60, 11
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
TURN_NUMBERS = itertools.count()
# A fixed grid, so that no line is chosen for its result.
LINES = {f"x{n}": f"0.{n},1 0.{n},0" for n in range(2, 9)} | {f"y{n}": f"0,0.{n} 1,0.{n}" for n in (4, 6, 8)}
ZONE = "0.4,0.1 0.9,0.1 0.9,0.9 0.4,0.9"
IDLE = {"idle": {"command": ["true"]}}  # a file needs a microservice
PARTS = {"camera": "`camera`", "model": "`model`", "all-in-one": "AION with the rules", "beam.smp": "RabbitMQ", "other": "Redis, the log store"}


@dataclass
class Run:
    """The measurements of one run. The lists have an element for each camera."""

    name: str
    case: Case
    busy_since: list[float]
    turns: dict[int, tuple[str, float]] = field(default_factory=dict)
    """For each camera, the prefix of its microservices' names, and when its measurement started."""
    ticks_by_part: Counter[str] = field(default_factory=Counter)
    frames: list[float] = field(default_factory=list)
    repeated: int = 0
    crossings: int = 0
    alarm_seconds: dict[int, float] = field(default_factory=dict)
    """The time from the start of a camera's busy part to its alarm."""

    def millis(self, part: str = "") -> float:
        """Returns the processor time for a frame, of one part or of all."""
        return 1000 / TICKS_PER_SECOND * (self.ticks_by_part[part] if part else self.ticks_by_part.total()) / sum(self.frames)


def services(run: Run, prefix: str, model: Path, urls: dict[int, str]) -> dict[str, Any]:
    """Returns the cameras, the model, the counter and the alarm, with the settings of examples/door-counter."""
    mode, _, threads = run.name.partition("/")[0].partition(":")
    every = 1000 // RATE if run.case.fps > RATE else 10  # the latter takes every frame

    def service(following: str, **ready_made: object) -> dict[str, Any]:
        return {"readyMade": ready_made, "nextService": {"default": [{"name": prefix + following}]}}

    found = {f"camera{n}": service("model", camera={"url": url, "every": every, "pixels": 896, "skipStill": mode == "on"}) for n, url in urls.items()}
    found["model"] = service("track", model={"file": str(model), "minScore": 20, "threads": int(threads or 1)}) | {"inMemory": True}
    found["track"] = service("alarm", track={"label": "person", "lines": LINES, "zones": {"press": ZONE}})
    found["alarm"] = {"readyMade": {"alarm": {"when": "press.seconds >= 2", "by": "camera"}}}
    return {prefix + name: settings for name, settings in found.items()}


def call(path: str, method: str = "GET", body: bytes | None = None) -> Any:
    headers = {"Authorization": f"Bearer {(STATE / 'home/token').read_text().strip()}", "Content-Type": "application/yaml"}
    request = urllib.request.Request(f"http://127.0.0.1:{FIRST_PORT + 80}/api/{path}", body, headers, method=method)
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        sys.exit(f"AION refused {method} /api/{path}: {error.read().decode()}")


def apply(microservices: dict[str, Any]) -> None:
    call("file", "PUT", json.dumps({"microservices": IDLE | microservices}).encode())


def wait_for_frames(prefix: str, cameras: int) -> None:
    deadline = time.monotonic() + START_TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        time.sleep(1)
        rows = call("board")["services"]
        if sum(row["out"] > 0 for row in rows if row["service"].startswith((f"{prefix}camera", f"{prefix}track"))) == cameras + 1:
            return
    sys.exit(f"The cameras send no frames. The files {STATE}/home/run/*/output.log say why.")


def processor_ticks(prefix: str) -> Counter[str]:
    """Returns the clock ticks of AION, its servers and the connectors with this prefix, by part.

    Leaves out the connectors of earlier turns, which AION stops with a delay. So it also leaves out the time of exited children.
    """
    services_by_pid = {file.read_text().split()[0]: file.parent.name for file in STATE.glob("home/run/turn*/pid")}
    parts = {pid: usage.name if usage.name in PARTS else "other" for pid, usage in process_usage(STATE).items() if pid not in services_by_pid}
    parts |= {pid: "model" if "model" in name else "camera" for pid, name in services_by_pid.items() if name.startswith(prefix)}
    found: Counter[str] = Counter()
    for pid, part in parts.items():
        with contextlib.suppress(OSError):  # the process has exited
            found[part] += sum(map(int, Path("/proc", pid, "stat").read_text().rpartition(")")[2].split()[11:13]))
    return found


def measure_aion(run: Run, model: Path, streams: Streams) -> None:
    """Measures exactly one cycle, so that each run sees every scene once."""
    at_once = int(run.name.partition("/")[2] or run.case.cameras)
    for first in range(0, run.case.cameras, at_once):
        prefix, urls = f"turn{next(TURN_NUMBERS)}-", dict(list(enumerate(streams.urls))[first : first + at_once])
        apply(services(run, prefix, model, urls))
        wait_for_frames(prefix, len(urls))
        time.sleep(WARM_UP_SECONDS)
        before = processor_ticks(prefix)
        run.turns |= dict.fromkeys(urls, (prefix, time.time()))
        time.sleep(SECONDS)
        run.ticks_by_part += processor_ticks(prefix) - before
        apply({})


def measure_loop(run: Run, model: Path, streams: Streams) -> None:
    command = [sys.executable, Path(__file__).with_name("plain_loop.py"), model, SECONDS, run.case.fps // RATE, *streams.urls]
    frames, seconds = map(float, subprocess.run(list(map(str, command)), stdout=subprocess.PIPE, check=True).stdout.split())
    run.frames, run.ticks_by_part["loop"] = [frames / run.case.cameras] * run.case.cameras, round(seconds * TICKS_PER_SECOND)


def read_log() -> list[dict[str, Any]]:
    time.sleep(LOG_DELAY_SECONDS)
    command = [str(PROJECT / "scripts/aionctl"), "get", "kanban", "--from", "24h", "--save", str(STATE / "log.jsonl")]
    subprocess.run(command, env={**os.environ, "STATE": str(STATE)}, stdout=subprocess.DEVNULL, check=True)
    return [json.loads(line) for line in (STATE / "log.jsonl").read_text().splitlines()]


def count(run: Run, log: list[dict[str, Any]]) -> None:
    """Adds the frames that reached `track`, their crossings, and the alarms."""
    for camera, (prefix, start) in run.turns.items():
        own = [entry for entry in log if (entry.get("metadata") or {}).get("camera") == f"{prefix}camera{camera}-001"]
        own = [entry for entry in own if 0 <= entry["metadata"]["at"] - start < SECONDS]
        frames = [entry["metadata"] for entry in own if entry["service"] == f"{prefix}track"]
        run.frames.append(len(frames))
        run.repeated += sum(frame.get("pictureAge", 0) > 0 for frame in frames)
        run.crossings += sum(frames[-1][line][way] - frames[0][line][way] for line in LINES for way in ("in", "out"))
        if raised := [
            datetime.fromisoformat(entry["at"]).timestamp() for entry in own if entry["metadata"].get("alarm", {}).get("state") == "raised"
        ]:
            run.alarm_seconds[camera] = min((at - run.busy_since[camera]) % SECONDS for at in raised)


def mark(value: str, is_met: bool) -> str:
    return value if is_met else f"{value} **missed**"


def print_row(*cells: object) -> None:
    print("|", " | ".join(map(str, cells)), "|")


def print_tables(runs: list[Run]) -> None:
    print("| case | run | frames a second, slowest camera | repeated | ms a frame |", " | ".join(PARTS.values()), "| crossings | alarms |")
    print("|---" * (7 + len(PARTS)) + "|")
    for run in runs:
        cells = [run.case, run.name, f"{min(run.frames) / SECONDS:.1f}", f"{run.repeated / sum(run.frames):.0%}", f"{run.millis():.1f}"]
        details = [*(f"{run.millis(part):.1f}" for part in PARTS), run.crossings, len(run.alarm_seconds)]
        print_row(*cells, *([""] * len(details) if run.name == "loop" else details))
    print("\n| case | run | frames a second (5) | of the loop's time (50 %) | crossings (within 2 %) | alarm later by (0.5 s) |\n" + "|---" * 6 + "|")
    for run in (run for run in runs if run.name.startswith("on")):
        loop, off = (next((other for other in runs if other.case == run.case and other.name.startswith(name)), None) for name in ("loop", "off"))
        rate, share, counts, delay = min(run.frames) / SECONDS, "", "", ""
        if loop:
            share = mark(f"{run.millis() / loop.millis():.0%}", run.millis() <= loop.millis() / 2)
        if off:
            counts = mark(f"{run.crossings} and {off.crossings}", abs(run.crossings - off.crossings) <= 0.02 * off.crossings)
        if off and (delays := [run.alarm_seconds.get(camera, math.inf) - seconds for camera, seconds in off.alarm_seconds.items()]):
            delay = mark(f"{statistics.median(delays):.2f} s ({min(delays):.2f} to {max(delays):.2f})", max(delays) <= 0.5)
        print_row(run.case, run.name, mark(f"{rate:.1f}", round(rate, 1) >= RATE), share, counts, delay)


def main(model: Path, video: Path, names: list[str]) -> None:
    if not all(re.fullmatch(r"\d+x\d+@\d*[05]", name) for name in names) or not all(
        re.fullmatch(r"loop|(on|off)(:\d+)?(/[1-9]\d*)?", name) for name in RUNS
    ):
        sys.exit("A case or a run is not valid. The head of benchmarks/cameras explains them.")
    all_streams = [Streams(Case(*map(int, re.split("[x@]", name))), video, SECONDS, CLIPS) for name in names]
    shutil.rmtree(STATE, ignore_errors=True)
    (STATE / "home").mkdir(parents=True)
    (STATE / "home/ready-made").symlink_to(os.environ["AION_READY_MADE_HOME"])
    (STATE / "services.yml").write_text(json.dumps({"microservices": IDLE}))
    runs: list[Run] = []
    with AionRun(STATE / "services.yml", STATE, FIRST_PORT):
        for streams, name in ((streams, name) for streams in all_streams for name in RUNS):
            run = Run(name, streams.case, [streams.busy_since(camera) for camera in range(streams.case.cameras)])
            (measure_loop if name == "loop" else measure_aion)(run, model, streams)
            runs.append(run)
            print(
                f"{run.case} {name}:",
                ", ".join(f"{part} {ticks / TICKS_PER_SECOND:.1f} s" for part, ticks in run.ticks_by_part.items()),
                file=sys.stderr,
            )
        log = read_log()
        for run in runs:
            count(run, log)
        print_tables(runs)
        # An orderly exit would first write the JVM's class archive, which takes as long as a run.
        os.kill(int((STATE / "run/all-in-one.pid").read_text().split()[0]), signal.SIGKILL)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3:])
