"""still.py prepare|measure MODEL VIDEO...: prints a services.yml with two door counters for each video, or measures them in a running AION."""

import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import cv2

SKIP_STILL = {"off": False, "on": True}
# A fixed grid, so that no line is chosen for its result.
LINES = {f"x{n}": f"0.{n},1 0.{n},0" for n in range(2, 9)} | {f"y{n}": f"0,0.{n} 1,0.{n}" for n in (4, 6, 8)}
AIONCTL = Path(__file__).parents[2] / "scripts/aionctl"
WARM_UP_SECONDS, START_TIMEOUT_SECONDS = 10, 300


def services(model: str, videos: list[str]) -> dict[str, Any]:
    """Returns the microservices, with the settings of examples/door-counter. The alarm makes `model` draw snapshots."""
    found = {}
    for number, video in enumerate(videos):
        for mode, skips in SKIP_STILL.items():
            chain: dict[str, dict[str, Any]] = {
                "camera": {"url": video, "every": 200, "pixels": 896, "skipStill": skips},
                "model": {"file": model, "minScore": 20},
                "track": {"label": "person", "lines": LINES, "zones": {"all": "0,0 1,0 1,1 0,1"}},
                "alarm": {"when": "all.seconds >= 5"},
            }
            for kind, following in zip(chain, [*list(chain)[1:], None], strict=True):
                receivers = {"nextService": {"default": [{"name": f"{following}-{mode}{number}"}]}} if following else {}
                found[f"{kind}-{mode}{number}"] = {"readyMade": {kind: chain[kind]}, **receivers, **({"inMemory": True} if kind == "model" else {})}
    return found


def processor_seconds(service: str) -> float:
    pid = Path(os.environ["AION_HOME"], "run", f"{service}-001", "pid").read_text().split()[0]
    return sum(map(int, Path("/proc", pid, "stat").read_text().rpartition(")")[2].split()[11:13])) / os.sysconf("SC_CLK_TCK")


def logged_frames(service: str) -> list[dict[str, Any]]:
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(
            [AIONCTL, "get", "kanban", "--service", service, "--save", file := Path(folder, "frames.jsonl")], capture_output=True, check=False
        )
        return [json.loads(line)["metadata"] for line in file.read_text().splitlines()] if file.exists() else []


def measure(videos: list[str]) -> None:
    """Measures each video for exactly one loop, so that both counters see every scene once."""
    deadline = time.monotonic() + START_TIMEOUT_SECONDS
    for service in (f"track-{mode}{number}" for number in range(len(videos)) for mode in SKIP_STILL):
        while not logged_frames(service):
            if time.monotonic() > deadline:
                sys.exit(f"{service} gets no frames. The files {os.environ['AION_HOME']}/run/*/output.log say why.")
            time.sleep(3)
    time.sleep(WARM_UP_SECONDS)
    captures = [cv2.VideoCapture(video) for video in videos]
    lengths = [capture.get(cv2.CAP_PROP_FRAME_COUNT) / capture.get(cv2.CAP_PROP_FPS) for capture in captures]
    names = [[f"{kind}-{mode}{number}" for kind in ("camera", "model") for mode in SKIP_STILL] for number in range(len(videos))]
    start, used = time.time(), {name: processor_seconds(name) for group in names for name in group}
    for length, group in sorted(zip(lengths, names, strict=True)):
        time.sleep(max(0, start + length - time.time()))
        used |= {name: processor_seconds(name) - used[name] for name in group}
    time.sleep(WARM_UP_SECONDS)  # the log is written with a delay
    print(
        "| video | `skipStill` | frames | repeated | `camera`, ms a frame | `model`, ms a frame | crossings | frames with a person |\n"
        + "|---" * 8
        + "|"
    )
    for number, (video, length) in enumerate(zip(videos, lengths, strict=True)):
        for mode in SKIP_STILL:
            frames = [frame for frame in logged_frames(f"track-{mode}{number}") if start <= frame["at"] < start + length]
            millis = (f"{1000 * used[f'{kind}-{mode}{number}'] / len(frames):.1f}" for kind in ("camera", "model"))
            crossings = sum(frames[-1][line][way] - frames[0][line][way] for line in LINES for way in ("in", "out"))
            repeated, occupied = sum(frame.get("pictureAge", 0) > 0 for frame in frames), sum(frame["all"]["count"] > 0 for frame in frames)
            print(f"| {Path(video).name}", mode, len(frames), repeated, *millis, crossings, f"{occupied} |", sep=" | ")


if __name__ == "__main__":
    paths = [str(Path(argument).resolve()) for argument in sys.argv[2:]]
    if sys.argv[1] == "prepare":
        print(json.dumps({"microservices": services(paths[0], paths[1:])}))
    else:
        measure(paths[1:])
