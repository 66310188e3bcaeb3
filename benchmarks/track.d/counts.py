"""Compares the line crossings that the rule `track` and ByteTrack count with those of a sequence's ground truth.

The error is the sum of |counted - true| over all lines and both directions, divided by the true count.
"""

import argparse
import configparser
import json
import re
import resource
import subprocess
import tempfile
from collections import defaultdict
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import supervision
import trackers

STRONG_SCORE, WEAK_SCORE, DEAD_BAND = 0.4, 0.2, 0.1  # as in the rule
# A fixed grid, so that no line is chosen for its result. Each line is an axis (0 for x, 1 for y) and a position on it.
LINES = [(0, x / 10) for x in range(2, 9)] + [(1, y) for y in (0.35, 0.45, 0.55)]
COST_FRAMES = 20_000


class Box(NamedTuple):
    """A row of a MOTChallenge file. The corners are left, top, right and bottom in pixels."""

    id: int
    corners: list[float]
    score: float


Frames = dict[int, list[Box]]


def read(path: Path) -> Frames:
    frames: Frames = defaultdict(list)
    for row in path.read_text().splitlines():
        frame, number, x, y, width, height, score = map(float, row.split(",")[:7])
        if score >= WEAK_SCORE:  # In the ground truth, 0 means "ignore".
            frames[int(frame)].append(Box(int(number), [x, y, x + width, y + height], min(score, 1)))
    return frames


def crossings(tracks: Frames, size: list[int]) -> list[int]:
    """Returns two counts for each line: towards greater and towards smaller coordinates."""
    counts = []
    for axis, position in LINES:
        sides: dict[int, bool] = {}
        changes = []
        for number, (left, top, right, bottom), _ in (box for frame in sorted(tracks) for box in tracks[frame]):
            offset = ((left + right) / 2, bottom)[axis] - position * size[axis]
            if abs(offset) > DEAD_BAND * (bottom - top):
                changes += [offset > 0] if sides.get(number, offset > 0) != (offset > 0) else []
                sides[number] = offset > 0
        counts += [changes.count(True), changes.count(False)]
    return counts


def run_bytetrack(frames: Frames, rate: float) -> Frames:
    tracker = trackers.ByteTrackTracker(
        lost_track_buffer=60,
        frame_rate=rate,
        track_activation_threshold=STRONG_SCORE,
        high_conf_det_threshold=STRONG_SCORE,
        minimum_consecutive_frames=1,
    )
    tracks: Frames = {}
    for frame, boxes in frames.items():
        corners, scores = np.array([box.corners for box in boxes]).reshape(-1, 4), np.array([box.score for box in boxes])
        found = tracker.update(supervision.Detections(corners, confidence=scores))
        tracks[frame] = [Box(number, box, 1) for number, box in zip(found.tracker_id if len(found) else [], found.xyxy, strict=True) if number >= 0]
    return tracks


def run_rule(aionctl: str, rule: dict[str, Any], frames: Frames, fps: float, size: list[int]) -> list[int]:
    """Plays the frames through a rule with `aionctl test`, and returns the last frame's totals."""
    totals = "[" + ", ".join(f"line{i}.in ?? 0, line{i}.out ?? 0" for i in range(len(LINES))).replace(".in", ".`in`") + "]"
    services = {
        "eyes": {"nextService": {"default": [{"name": "rule"}]}},
        "rule": {"readyMade": rule, "nextService": {"default": [{"name": "last"}]}},
        "last": {
            "readyMade": {"compute": {"where": "isLast", "set": {"totals": totals}, "drop": ["boxes", *(f"line{i}" for i in range(len(LINES)))]}},
            "nextService": {"default": [{"name": "report"}]},
        },
        "report": {"always": True},
    }
    # The test expects no output, so it fails and prints the output that it got.
    test = {"counts": {"given": [{"recording": "frames.jsonl"}], "expect": {"report": []}}}
    last_frame = max(frames)
    with tempfile.TemporaryDirectory() as folder, Path(folder, "frames.jsonl").open("w") as recording:
        for frame, boxes in frames.items():
            fractions = [{"score": box.score, "box": [round(x / side, 4) for x, side in zip(box.corners, size * 2, strict=True)]} for box in boxes]
            at = (datetime(2026, 1, 1, tzinfo=UTC) + timedelta(seconds=frame / fps)).isoformat()
            entry = {"id": str(frame), "flow": str(frame), "service": "eyes", "number": 1, "key": "default", "at": at}
            print(json.dumps(entry | {"metadata": {"boxes": fractions, "isLast": frame == last_frame}}), file=recording, flush=True)
        Path(folder, "services.yml").write_text(json.dumps({"microservices": services}))
        Path(folder, "services.test.yml").write_text(json.dumps(test))
        result = subprocess.run([aionctl, "test", folder], capture_output=True, text=True, check=False)
    if "dead" in result.stdout or not (match := re.search(r'"totals":(\[[0-9,]*])', result.stdout)):
        raise SystemExit(f"aionctl did not count all frames:\n{result.stdout}{result.stderr}")
    return list(json.loads(match[1]))


def track_rule() -> dict[str, Any]:
    """Returns the rule with all lines. Their direction makes `in` a move towards greater coordinates."""
    return {"track": {"lines": {f"line{i}": f"0,{at} 1,{at}" if axis else f"{at},1 {at},0" for i, (axis, at) in enumerate(LINES)}}}


def millis_per_frame(aionctl: str) -> float:
    """Returns the processor time that `track` takes for 30 moving boxes, beyond a rule that only passes them on."""
    corners = (((i % 10 * 90 + frame * 5) % 900, i // 10 * 250) for frame in range(COST_FRAMES) for i in range(30))
    boxes = [Box(0, [x, y, x + 50, y + 200], 0.9) for x, y in corners]
    frames, seconds = {frame: boxes[frame * 30 : frame * 30 + 30] for frame in range(COST_FRAMES)}, []
    for rule in track_rule(), {"compute": {"drop": ["nothing"]}}:
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        run_rule(aionctl, rule, frames, 5, [1000, 750])
        seconds.append(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)
    return float(seconds[0] - seconds[1]) * 1000 / COST_FRAMES


def main() -> None:
    parser = argparse.ArgumentParser(prog="benchmarks/track", description=__doc__)
    parser.add_argument("aionctl", help=argparse.SUPPRESS)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--fps", type=float, help="frames a second of the sequence")
    parser.add_argument("--size", help="its pixels, as in 768x576")
    parser.add_argument("--cost", action="store_true", help="also measure the rule's processor time")
    options, info = parser.parse_args(), configparser.ConfigParser()
    info.read(options.folder / "seqinfo.ini")
    truth_file = next(options.folder.rglob("gt.txt"), None)
    if not truth_file or not (info.has_section("Sequence") or (options.fps and options.size)):
        parser.error("the folder needs a gt.txt, and a seqinfo.ini unless you give --fps and --size")
    fps = options.fps or info.getfloat("Sequence", "frameRate")
    size = [int(side) for side in (options.size or "{imWidth}x{imHeight}".format_map(info["Sequence"])).split("x")]
    truth = read(truth_file)
    true = crossings(truth, size)
    print(f"{sum(true)} true crossings\n\n| boxes | frames a second | error of `track` | error of ByteTrack |\n|---|---|---|---|")
    for path in sorted(options.folder.rglob("det*.txt")):
        found = read(path)
        for rate in [fps, *(rate for rate in (5, 2, 1) if rate < fps)]:
            numbers = (1 + round(index * fps / rate) for index in range(int((max(truth) - 1) * rate / fps) + 1))
            frames = {number: found[number] for number in numbers}
            results = run_rule(options.aionctl, track_rule(), frames, fps, size), crossings(run_bytetrack(frames, rate), size)
            errors = (f"{100 * np.abs(np.subtract(counted, true)).sum() / max(sum(true), 1):.1f} %" for counted in results)
            print(f"| {path.stem} | {rate:g} | {' | '.join(errors)} |", flush=True)
    if options.cost:
        print(f"\nThe rule takes {millis_per_frame(options.aionctl):.2f} ms for a frame with 30 boxes and {len(LINES)} lines.")


if __name__ == "__main__":
    main()
