"""Runs a recorded clip through detector and counter, and shows for each box its score and the rule that drops it.

usage: examples/camera-watch/replay CLIP [SETTING=value]... [--each]

The given settings override those of services.yml. --each also prints a line for each box.
"""

from __future__ import annotations

import csv
import difflib
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import counter
import cv2
import detector
import numpy as np
import yaml
from video_source import USUAL_RATE, Pace
from watch import pictures, settings
from watch.boxes import DUPLICATE, Box, Region, from_metadata, to_metadata, without_dropped
from watch.closer import LOW_SCORE, cut_off_boxes
from watch.counting import OTHER_LABEL

HERE = Path(__file__).resolve().parent
DETECTOR_SETTINGS = "MODEL", "CLOSER_LOOKS", "LEAST_SCORE", "THREADS"
SETTINGS = (*DETECTOR_SETTINGS, "COUNT", "AREA", "LINE", "MOMENT_SECONDS", "SURE_SCORE", "BLUR", "FRAMES_PER_SECOND")
# The table's `rule` column names the rule that dropped a box. For a box that is counted, it shows one of these texts. UNSETTLED means that
# the count has changed too recently to cause an alert.
COUNTED, UNSETTLED = "counts", "counts, not settled yet"
# The table's common label for all classes that COUNT does not list. Their boxes are dropped by the rule OTHER_LABEL.
OTHER_LABELS = "others"
RowKey = tuple[str, str]
"""The key of a table row: label and rule."""


@dataclass(slots=True)
class RowTotals:
    """The number of boxes in one table row, and their range of scores."""

    box_count: int = 0
    min_score: float = 1.0
    max_score: float = 0.0


class ClipRun:
    """A run of detector and counter with one set of settings."""

    def __init__(self) -> None:
        """Reads the settings from the current environment."""
        self.rows: dict[RowKey, RowTotals] = {}
        self.changes: list[str] = []
        self.model, self.min_score = detector.from_settings()
        self.object_counter, self.blurrer, self.zone = counter.from_settings()

    def detect(self, frame: bytes, timestamp: float) -> tuple[list[Box], list[Region]]:
        """Returns the detector's boxes, including dropped ones, and the regions that it examined (see ``CroppingModel.detect_next``)."""
        picture = pictures.decode(frame, self.model.useful_side_pixels)
        return ([], []) if picture is None else self.model.detect_next(picture, self.min_score, timestamp)

    def count(self, detections: Iterable[Box], timestamp: float, regions: Sequence[Region]) -> list[Box]:
        """Passes the boxes to the counter and adds them to the table. Returns them, marked with the rules that dropped them."""
        detections = list(detections)
        # Convert to kanban metadata and back, so that the boxes are rounded as in the real pipeline.
        forwarded = from_metadata(to_metadata(box for box in detections if not box.drop_reason))
        result = self.object_counter.update(forwarded, timestamp, regions)
        self.changes += [f"{timestamp:.1f} s: {label} {before} -> {now}" for label, (before, now) in result.changes.items()]
        # The counter returns each dropped box as a copy that names the rule. Look those copies up by the original, which `drop("")`
        # restores.
        dropped_copies = {box.drop(""): box for box in result.dropped}
        marked_boxes = [
            dropped_copies.get(box, box.drop(UNSETTLED) if self.object_counter.label_of(box) in result.unsettled_labels else box) for box in forwarded
        ]
        # Add the boxes that the detector itself has dropped.
        marked_boxes += [
            box if self.object_counter.label_of(box) in result.counts else box.drop(OTHER_LABEL) for box in detections if box.drop_reason
        ]
        for box in marked_boxes:
            row = self.rows.setdefault((OTHER_LABELS if box.drop_reason == OTHER_LABEL else box.label, box.drop_reason or COUNTED), RowTotals())
            row.box_count, row.min_score, row.max_score = row.box_count + 1, min(row.min_score, box.score), max(row.max_score, box.score)
        return marked_boxes


def read_frames(clip: Path, rate: float) -> Iterator[tuple[float, bytes]]:
    """Yields the frames that the camera would send, each with its time in seconds. Raises ValueError if the clip has none."""
    video, pace = cv2.VideoCapture(str(clip)), Pace(rate)
    frame_seconds, number, yielded_count = 1 / (video.get(cv2.CAP_PROP_FPS) or USUAL_RATE), 0, 0
    while video.grab():
        timestamp = number * frame_seconds
        number += 1
        if pace.due(timestamp):
            is_valid, picture = video.retrieve()
            if is_valid:
                pace.took(timestamp)
                yielded_count += 1
                yield timestamp, pictures.encode(picture)
    if not yielded_count:
        raise ValueError(f"{clip} has no picture that can be read")


def run(clip: Path, runs: list[ClipRun], share_detections: bool, on_box: Callable[[float, Box], None], on_frame: Callable[[np.ndarray], None]) -> int:
    """Runs the clip once for each entry of ``runs``, and returns the number of frames.

    For the last entry, ``on_box`` receives each box and ``on_frame`` each annotated frame. ``share_detections`` means that all entries have
    the same detector settings, so the model runs only once per frame.
    """
    number = 0
    for number, (timestamp, frame) in enumerate(read_frames(clip, settings.number("FRAMES_PER_SECOND", 5, 0.1, 60)), 1):
        detections: list[Box] = []
        regions: list[Region] = []
        marked_boxes: list[Box] = []
        for index, clip_run in enumerate(runs):
            if index == 0 or not share_detections:
                detections, regions = clip_run.detect(frame, timestamp)
            marked_boxes = clip_run.count(detections, timestamp, regions)
        for box in marked_boxes:
            on_box(timestamp, box)
        picture = pictures.decode(frame)
        if picture is None:
            continue
        last = runs[-1]
        last.blurrer.blur(picture, last.blurrer.update(without_dropped(detections), timestamp, regions, cut_off_boxes(detections)))
        pictures.draw(picture, boxes_to_draw(marked_boxes), last.zone, f"{timestamp:.1f} s")
        on_frame(picture)
    return number


def boxes_to_draw(marked_boxes: Iterable[Box]) -> list[Box]:
    """Returns the boxes to draw. The best come last, so that they appear on top."""
    boxes = [box for box in marked_boxes if box.drop_reason not in (DUPLICATE, OTHER_LABEL)]
    boxes.sort(key=lambda box: (box.drop_reason in ("", UNSETTLED), box.drop_reason != LOW_SCORE, box.score))
    # An UNSETTLED box is counted, so clear its drop reason. Otherwise it would be drawn in the colour of dropped boxes.
    return [replace(box, label=f"{box.label}, not settled yet,", drop_reason="") if box.drop_reason == UNSETTLED else box for box in boxes]


def format_table(runs: list[ClipRun]) -> str:
    """Formats a row for each label and rule. If settings were changed, an extra column shows the number of boxes without the changes."""
    rows = sorted({row for clip_run in runs for row in clip_run.rows}, key=lambda row: (row[0] == OTHER_LABELS, row[0], row[1] != COUNTED, row[1]))
    rule_width = max((len(rule) for _, rule in rows), default=0)
    lines = [f"{'label':10} {'rule':{rule_width}}   boxes   scores" + ("      as in services.yml" if len(runs) > 1 else "")]
    for row in rows:
        now, before = runs[-1].rows.get(row, RowTotals()), runs[0].rows.get(row, RowTotals())
        scores = f"{now.min_score:.0%} to {now.max_score:.0%}" if now.box_count else ""
        lines.append(f"{row[0]:10} {row[1]:{rule_width}} {now.box_count:7}   {scores:11}" + (f" {before.box_count:18}" if len(runs) > 1 else ""))
    return "\n".join(line.rstrip() for line in lines)


def read_settings(file: Path) -> dict[str, str]:
    """Returns the example's settings from the `env` of all microservices in a services.yml."""
    services = (yaml.safe_load(file.read_text()) or {}).get("microservices") or {}
    environments = [(service or {}).get("env") or {} for service in services.values()]
    return {name: str(value) for env in environments for name, value in env.items() if name in SETTINGS}


def parse_overrides(arguments: Iterable[str]) -> dict[str, str]:
    """Parses SETTING=value arguments. Raises ValueError for an unknown setting."""
    found: dict[str, str] = {}
    for argument in arguments:
        name, equals, value = argument.partition("=")
        name = name.upper()
        if not equals or name not in SETTINGS:
            suggestions = difflib.get_close_matches(name, SETTINGS, 1, 0.5)
            hint = f"did you mean {suggestions[0]}=...?" if suggestions else f"it takes {', '.join(SETTINGS)}"
            raise ValueError(f"'{argument}' is not a setting such as SURE_SCORE=0.3; {hint}")
        # A path on the command line is relative to the working directory, not to services.yml.
        found[name] = str(Path(value).resolve()) if name == "MODEL" and Path(value).is_file() else value
    return found


def create_runs(base: Mapping[str, str], overrides: Mapping[str, str]) -> list[ClipRun]:
    """Returns a run with the base settings and, if there are changes, a second run with them."""
    os.environ.update(base)
    runs = [ClipRun()]
    if overrides:
        os.environ.update(overrides)
        runs.append(ClipRun())
    return runs


def main(arguments: list[str]) -> None:
    """Runs the command. Raises ValueError with a one-line message for invalid input."""
    print_each_box = "--each" in arguments
    clip, *assignments = [argument for argument in arguments if argument != "--each"] or [""]
    if not clip or clip.startswith("-"):
        sys.exit(__doc__)
    if not Path(clip).is_file():
        raise ValueError(f"there is no clip {clip}")
    overrides = parse_overrides(assignments)
    os.environ["AION_SERVICES_DIR"] = str(HERE)
    runs = create_runs(read_settings(HERE / "services.yml"), overrides)
    folder = HERE / "files"
    folder.mkdir(exist_ok=True)
    writers: list[cv2.VideoWriter] = []

    def write_frame(picture: np.ndarray) -> None:
        if not writers:
            size = picture.shape[1], picture.shape[0]
            writers.append(cv2.VideoWriter(str(folder / "replay.mp4"), cv2.VideoWriter.fourcc(*"mp4v"), rate, size))
        writers[0].write(picture)

    rate = settings.number("FRAMES_PER_SECOND", 5, 0.1, 60)
    next(read_frames(Path(clip), rate))  # fail early, so that an unreadable clip does not erase the previous results
    with (folder / "replay.csv").open("w", newline="") as file:
        csv_writer = csv.writer(file)
        csv_writer.writerow(["second", "label", "score", "left", "top", "right", "bottom", "rule"])

        def write_box(timestamp: float, box: Box) -> None:
            sides = [f"{side:.3f}" for side in (box.left, box.top, box.right, box.bottom)]
            csv_writer.writerow([f"{timestamp:.2f}", box.label, f"{box.score:.2f}", *sides, box.drop_reason or COUNTED])
            if print_each_box:
                print(f"{timestamp:7.1f} s  {box.label:16} {box.score:4.0%}  {box.drop_reason or COUNTED}")

        frame_count = run(Path(clip), runs, not overrides.keys() & set(DETECTOR_SETTINGS), write_box, write_frame)
    for writer in writers:
        writer.release()
    print(f"{Path(clip).name}: {frame_count} frames\n\n{format_table(runs)}\n")
    for name, clip_run in zip(("alerts, as in services.yml", "alerts") if len(runs) > 1 else ("alerts",), runs, strict=True):
        print(f"{name}: {'; '.join(clip_run.changes) or 'none'}")
    print(f"\neach box: {folder / 'replay.csv'}\nto look at: {folder / 'replay.mp4'}")


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except ValueError as error:
        sys.exit(f"replay: {error}")
