"""Counts people and cars, and reports lasting changes of their number.

A box is one detection by the model, and a track follows one object across frames. The model may examine only some regions of a frame. A
track is unseen if it has no box in this frame. It is also missed if the model has examined its position since its last box. `Box.drop`
marks a box with a reason, which is shown to the user.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from yolo import COCO
from zones import Point, inside

from watch.boxes import Box, Part
from watch.places import crosses
from watch.settled import DebouncedCount
from watch.tracker import Track, Tracker, sees_all

# The reasons why a box does not count. COUNT (the labels to count), AREA and LINE are the counter's environment variables.
OTHER, OUTSIDE, NOT_OVER = "not in COUNT", "outside AREA", "has not crossed LINE"
REMEMBERED = "not seen now"  # marks a missed object, which still counts
MANY = 100  # warn if this many boxes have arrived, and none has a label in COUNT
MOST_COUNTED = 10_000  # the number of tracks that are remembered as having crossed the line


@dataclass(frozen=True, slots=True)
class CountResult:
    """The result of counting one frame."""

    boxes: list[Box]
    """The boxes of the tracked objects, except those that the model has just missed."""
    numbers: dict[str, int]
    """By label: the number of objects in this frame, or the total that have crossed the line."""
    changes: dict[str, tuple[int, int]]
    """By label: the previous and the new count, for each lasting change."""
    dropped: Sequence[Box] = ()
    """The boxes of this frame that do not count."""
    unsettled: Sequence[str] = ()
    """The labels whose count has changed too recently to be reported."""
    strangers: Sequence[str] = ()
    """The labels that the model produces, if none of its first MANY boxes had a label in COUNT. Reported only once."""
    drawn: Sequence[Box] = ()
    """All tracked objects, including briefly missed ones, which still count. Missed objects and those outside the area are marked."""


class Counting:
    """Counts the objects in the frames of one camera."""

    def __init__(self, labels: Iterable[str], moment: float, sure: float, area: Sequence[Point] = (), line: Sequence[Point] = ()) -> None:
        """Counts objects that have one of the ``labels`` and reach ``sure``. A changed count is reported once it has lasted ``moment``.

        With a line, it counts crossings. Otherwise it counts objects in the area, or in the whole picture if the area is empty.
        """
        # A line crossing is final, so it is reported at once, with the frame that shows it.
        self._settled = {label.casefold(): DebouncedCount(0 if line else moment) for label in labels}
        # COUNT may give a class by number, because some models have no class names. If it lists "class 0", map "person" to that.
        numbers = {name: f"class {number}" for number, name in enumerate(COCO)}
        self._numbers = {name: number for name, number in numbers.items() if number in self._settled and name not in self._settled}
        self._area, self._line = area, line
        self._tracker = Tracker(sure)
        self._crossed: dict[int, str] = {}
        self._totals = dict.fromkeys(self._settled, 0)
        self._at, self._seen = float("-inf"), CountResult([], {}, {})
        self._others: Counter[str] | None = Counter()

    def name(self, box: Box) -> str:
        """Returns the box's label in the form in which COUNT would list it."""
        label = box.label.casefold()
        return self._numbers.get(label, label)

    def see(self, boxes: Iterable[Box], at: float, parts: Sequence[Part] = ()) -> CountResult:
        """Counts the boxes of one frame. A repeated frame gives the same result, and an older frame is ignored.

        ``parts`` are the regions that the model has examined (see ``CroppingModel.watch``).
        """
        if at < self._at:
            return CountResult([], self._seen.numbers, {})
        if at > self._at:
            self._at, self._seen = at, self._see(list(boxes), at, parts)
        return self._seen

    def _see(self, boxes: list[Box], at: float, parts: Sequence[Part]) -> CountResult:
        tracks = self._tracker.see([box for box in boxes if self.name(box) in self._settled], at, parts)
        dropped = [box.drop(OTHER) for box in boxes if self.name(box) not in self._settled] + self._tracker.dropped
        numbers = dict.fromkeys(self._settled, 0)
        for track in tracks:
            label = self.name(track.box)
            if not self._line:
                counts, rule = inside(track.box.foot, self._area), OUTSIDE
                numbers[label] += counts
            else:
                counts, rule = self._crosses(track, label), NOT_OVER
            if not counts and not track.unseen:
                dropped.append(track.box.drop(rule))
        if self._line:
            numbers = dict(self._totals)
            while len(self._crossed) > MOST_COUNTED:
                del self._crossed[next(iter(self._crossed))]
        changes: dict[str, tuple[int, int]] = {}
        # In an area, report changes only for fully examined frames, because unexamined regions are blurred in the alert's picture. A line
        # crossing can't wait for such a frame.
        for label, settled in self._settled.items() if self._line or sees_all(parts) else ():
            before = settled.value
            if settled.see(numbers[label], at):
                changes[label] = before, settled.value
        unsettled = [label for label, settled in self._settled.items() if numbers[label] != settled.value]
        found = [track.expected(at) for track in tracks if not track.missed]
        return CountResult(found, numbers, changes, dropped, unsettled, self._unmatched_labels(boxes), [self._marked(track, at) for track in tracks])

    def _marked(self, track: Track, at: float) -> Box:
        outside = not self._line and not inside(track.box.foot, self._area)
        return track.expected(at).drop(OUTSIDE if outside else REMEMBERED if track.missed else "")

    def _crosses(self, track: Track, label: str) -> bool:
        """Returns whether the track has ever crossed the line, and counts its first crossing."""
        if not track.unseen and track.number not in self._crossed and crosses(track.step, self._line):
            self._crossed[track.number] = label
            self._totals[label] += 1
        return track.number in self._crossed

    def _unmatched_labels(self, boxes: Sequence[Box]) -> list[str]:
        """Detects a COUNT that does not fit the model: returns the model's labels if none of the first MANY boxes is in COUNT.

        The check is made once. Afterwards, `_others` is None and the result is empty.
        """
        if self._others is None:
            return []
        self._others.update(box.label for box in boxes)
        known = any(self.name(box) in self._settled for box in boxes)
        if not known and self._others.total() < MANY:
            return []
        others, self._others = self._others, None
        return [] if known else sorted(others)
