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
from watch.boxes import DOUBLE, Box, Part, from_fields, kept, to_fields
from watch.closer import LOW, cut_off
from watch.counting import OTHER

HERE = Path(__file__).resolve().parent
OF_DETECTOR = "MODEL", "CLOSER_LOOKS", "LEAST_SCORE", "THREADS"
SETTINGS = (*OF_DETECTOR, "COUNT", "AREA", "LINE", "MOMENT_SECONDS", "SURE_SCORE", "BLUR", "FRAMES_PER_SECOND")
# Shown instead of a rule for boxes that are counted. UNSETTLED means that the count has changed too recently to cause an alert.
COUNTS, UNSETTLED = "counts", "counts, not settled yet"
# The table's common label for all classes that COUNT does not list. Their boxes are dropped by the rule OTHER.
OTHERS = "others"
Row = tuple[str, str]
"""The key of a table row: label and rule."""


@dataclass(slots=True)
class Sum:
    """The number of boxes in one table row, and their range of scores."""

    boxes: int = 0
    least: float = 1.0
    most: float = 0.0


class ClipRun:
    """A run of detector and counter with one set of settings."""

    def __init__(self) -> None:
        """Reads the settings from the current environment."""
        self.rows: dict[Row, Sum] = {}
        self.changes: list[str] = []
        self.model, self.least = detector.by_settings()
        self.counting, self.hiding, self.place = counter.by_settings()

    def look(self, frame: bytes, at: float) -> tuple[list[Box], list[Part]]:
        """Returns the detector's boxes, including dropped ones, and the regions that it examined (see ``CroppingModel.watch``)."""
        picture = pictures.read(frame, self.model.side)
        return ([], []) if picture is None else self.model.watch(picture, self.least, at)

    def count(self, found: Iterable[Box], at: float, parts: Sequence[Part]) -> list[Box]:
        """Passes the boxes to the counter and adds them to the table. Returns them, marked with the rules that dropped them."""
        found = list(found)
        # Convert to kanban metadata and back, so that the boxes are rounded as in the real pipeline.
        handed_on = from_fields(to_fields(box for box in found if not box.dropped))
        seen = self.counting.see(handed_on, at, parts)
        self.changes += [f"{at:.1f} s: {label} {before} -> {now}" for label, (before, now) in seen.changes.items()]
        # Map each box that the counter dropped to its copy that names the rule. `drop("")` restores the original box.
        rules = {box.drop(""): box for box in seen.dropped}
        judged = [rules.get(box, box.drop(UNSETTLED) if self.counting.name(box) in seen.unsettled else box) for box in handed_on]
        judged += [box if self.counting.name(box) in seen.numbers else box.drop(OTHER) for box in found if box.dropped]
        for box in judged:
            row = self.rows.setdefault((OTHERS if box.dropped == OTHER else box.label, box.dropped or COUNTS), Sum())
            row.boxes, row.least, row.most = row.boxes + 1, min(row.least, box.score), max(row.most, box.score)
        return judged


def frames(clip: Path, rate: float) -> Iterator[tuple[float, bytes]]:
    """Yields the frames that the camera would send, each with its time in seconds. Raises ValueError if the clip has none."""
    video, pace = cv2.VideoCapture(str(clip)), Pace(rate)
    step, number, taken = 1 / (video.get(cv2.CAP_PROP_FPS) or USUAL_RATE), 0, 0
    while video.grab():
        at = number * step
        number += 1
        if pace.due(at):
            good, picture = video.retrieve()
            if good:
                pace.took(at)
                taken += 1
                yield at, pictures.write(picture)
    if not taken:
        raise ValueError(f"{clip} has no picture that can be read")


def run(clip: Path, ways: list[ClipRun], same_boxes: bool, tell: Callable[[float, Box], None], video: Callable[[np.ndarray], None]) -> int:
    """Runs the clip once for each entry of ``ways``, and returns the number of frames.

    For the last entry, ``tell`` receives each box and ``video`` each annotated frame. ``same_boxes`` means that all entries have the same
    detector settings, so the model runs only once per frame.
    """
    number = 0
    for number, (at, frame) in enumerate(frames(clip, settings.number("FRAMES_PER_SECOND", 5, 0.1, 60)), 1):
        found: list[Box] = []
        parts: list[Part] = []
        judged: list[Box] = []
        for index, way in enumerate(ways):
            if index == 0 or not same_boxes:
                found, parts = way.look(frame, at)
            judged = way.count(found, at, parts)
        for box in judged:
            tell(at, box)
        picture = pictures.read(frame)
        if picture is None:
            continue
        last = ways[-1]
        last.hiding.hide(picture, last.hiding.see(kept(found), at, parts, cut_off(found)))
        pictures.draw(picture, shown(judged), last.place, f"{at:.1f} s")
        video(picture)
    return number


def shown(judged: Iterable[Box]) -> list[Box]:
    """Returns the boxes to draw. The best come last, so that they appear on top."""
    boxes = [box for box in judged if box.dropped not in (DOUBLE, OTHER)]
    boxes.sort(key=lambda box: (box.dropped in ("", UNSETTLED), box.dropped != LOW, box.score))
    # An unsettled box counts, so it must not get the colour of dropped boxes.
    return [replace(box, label=f"{box.label}, not settled yet,", dropped="") if box.dropped == UNSETTLED else box for box in boxes]


def table(ways: list[ClipRun]) -> str:
    """Formats a row for each label and rule. If settings were changed, an extra column shows the number of boxes without the changes."""
    rows = sorted({row for way in ways for row in way.rows}, key=lambda row: (row[0] == OTHERS, row[0], row[1] != COUNTS, row[1]))
    wide = max((len(rule) for _, rule in rows), default=0)
    lines = [f"{'label':10} {'rule':{wide}}   boxes   scores" + ("      as in services.yml" if len(ways) > 1 else "")]
    for row in rows:
        now, before = ways[-1].rows.get(row, Sum()), ways[0].rows.get(row, Sum())
        scores = f"{now.least:.0%} to {now.most:.0%}" if now.boxes else ""
        lines.append(f"{row[0]:10} {row[1]:{wide}} {now.boxes:7}   {scores:11}" + (f" {before.boxes:18}" if len(ways) > 1 else ""))
    return "\n".join(line.rstrip() for line in lines)


def of_services(file: Path) -> dict[str, str]:
    """Returns the example's settings from the `env` of all microservices in a services.yml."""
    services = (yaml.safe_load(file.read_text()) or {}).get("microservices") or {}
    given = [(service or {}).get("env") or {} for service in services.values()]
    return {name: str(value) for env in given for name, value in env.items() if name in SETTINGS}


def changed(arguments: Iterable[str]) -> dict[str, str]:
    """Parses SETTING=value arguments. Raises ValueError for an unknown setting."""
    found: dict[str, str] = {}
    for argument in arguments:
        name, equals, value = argument.partition("=")
        name = name.upper()
        if not equals or name not in SETTINGS:
            near = difflib.get_close_matches(name, SETTINGS, 1, 0.5)
            hint = f"did you mean {near[0]}=...?" if near else f"it takes {', '.join(SETTINGS)}"
            raise ValueError(f"'{argument}' is not a setting such as SURE_SCORE=0.3; {hint}")
        # A path on the command line is relative to the working directory, not to services.yml.
        found[name] = str(Path(value).resolve()) if name == "MODEL" and Path(value).is_file() else value
    return found


def ways_of(base: Mapping[str, str], changes: Mapping[str, str]) -> list[ClipRun]:
    """Returns a run with the base settings and, if there are changes, a second run with them."""
    os.environ.update(base)
    ways = [ClipRun()]
    if changes:
        os.environ.update(changes)
        ways.append(ClipRun())
    return ways


def main(arguments: list[str]) -> None:
    """Runs the command. Raises ValueError with a one-line message for invalid input."""
    each = "--each" in arguments
    clip, *rest = [argument for argument in arguments if argument != "--each"] or [""]
    if not clip or clip.startswith("-"):
        sys.exit(__doc__)
    if not Path(clip).is_file():
        raise ValueError(f"there is no clip {clip}")
    changes = changed(rest)
    os.environ["AION_SERVICES_DIR"] = str(HERE)
    ways = ways_of(of_services(HERE / "services.yml"), changes)
    folder = HERE / "files"
    folder.mkdir(exist_ok=True)
    film: list[cv2.VideoWriter] = []

    def video(picture: np.ndarray) -> None:
        if not film:
            size = picture.shape[1], picture.shape[0]
            film.append(cv2.VideoWriter(str(folder / "replay.mp4"), cv2.VideoWriter.fourcc(*"mp4v"), rate, size))
        film[0].write(picture)

    rate = settings.number("FRAMES_PER_SECOND", 5, 0.1, 60)
    next(frames(Path(clip), rate))  # fail early, so that an unreadable clip does not erase the previous results
    with (folder / "replay.csv").open("w", newline="") as file:
        lines = csv.writer(file)
        lines.writerow(["second", "label", "score", "left", "top", "right", "bottom", "rule"])

        def tell(at: float, box: Box) -> None:
            sides = [f"{side:.3f}" for side in (box.left, box.top, box.right, box.bottom)]
            lines.writerow([f"{at:.2f}", box.label, f"{box.score:.2f}", *sides, box.dropped or COUNTS])
            if each:
                print(f"{at:7.1f} s  {box.label:16} {box.score:4.0%}  {box.dropped or COUNTS}")

        number = run(Path(clip), ways, not changes.keys() & set(OF_DETECTOR), tell, video)
    for one in film:
        one.release()
    print(f"{Path(clip).name}: {number} frames\n\n{table(ways)}\n")
    for name, way in zip(("alerts, as in services.yml", "alerts") if len(ways) > 1 else ("alerts",), ways, strict=True):
        print(f"{name}: {'; '.join(way.changes) or 'none'}")
    print(f"\neach box: {folder / 'replay.csv'}\nto look at: {folder / 'replay.mp4'}")


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except ValueError as wrong:
        sys.exit(f"replay: {wrong}")
