"""Counts people and cars, and reports lasting changes of their number.

A box is one detection by the model, and a track follows one object across frames. A track is "unseen" if it has no box in this frame. The
model may examine only some regions of a frame, so an unseen track is "missed" only if the model has examined its position. `Box.drop` marks
a box with the reason why it does not count, which is shown to the user.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from yolo import COCO
from zones import Point, inside

from watch.boxes import Box, Region
from watch.places import crosses
from watch.settled import DebouncedCount
from watch.tracker import Track, Tracker, includes_full_frame

# The reasons why a box does not count. COUNT (the labels to count), AREA and LINE are the counter's environment variables.
OTHER_LABEL, OUTSIDE_AREA, NOT_CROSSED = "not in COUNT", "outside AREA", "has not crossed LINE"
MISSED = "not seen now"  # marks a missed object, which still counts
LABEL_CHECK_BOXES = 100  # warn if this many boxes have arrived, and none has a label in COUNT
MAX_CROSSED_TRACKS = 10_000  # the number of tracks that are remembered as having crossed the line


@dataclass(frozen=True, slots=True)
class CountResult:
    """The result of counting one frame."""

    boxes: list[Box]
    """The boxes of the tracked objects, except those that the model has just missed."""
    counts: dict[str, int]
    """By label: the number of objects now in the area. With a line, the total number that have crossed it."""
    changes: dict[str, tuple[int, int]]
    """By label: the previous and the new count, for each lasting change."""
    dropped: Sequence[Box] = ()
    """The boxes of this frame that do not count."""
    unsettled_labels: Sequence[str] = ()
    """The labels whose count has changed too recently to be reported."""
    unmatched_labels: Sequence[str] = ()
    """Warns of a wrong COUNT: the model's labels if none of its first LABEL_CHECK_BOXES boxes is in COUNT. Reported only once."""
    boxes_to_draw: Sequence[Box] = ()
    """All tracked objects, including briefly missed ones, which still count. Missed objects and those outside the area are marked."""


class ObjectCounter:
    """Counts the objects in the frames of one camera."""

    def __init__(
        self, labels: Iterable[str], debounce_seconds: float, min_score: float, area: Sequence[Point] = (), line: Sequence[Point] = ()
    ) -> None:
        """Counts objects that have one of the ``labels`` and reach ``min_score``. A new count must last ``debounce_seconds``.

        With a line, it counts crossings. Otherwise it counts objects in the area, or in the whole picture if the area is empty.
        """
        # A line crossing is final, so it is reported at once, with the frame that shows it.
        self._debounced = {label.casefold(): DebouncedCount(0 if line else debounce_seconds) for label in labels}
        # COUNT may give a class by number, because some models have no class names. If COUNT lists "class 0", count the label "person" as
        # that class.
        numbered_labels = {name: f"class {number}" for number, name in enumerate(COCO)}
        self._label_aliases = {name: alias for name, alias in numbered_labels.items() if alias in self._debounced and name not in self._debounced}
        self._area, self._line = area, line
        self._tracker = Tracker(min_score)
        self._crossed_tracks: dict[int, str] = {}
        self._totals = dict.fromkeys(self._debounced, 0)
        self._last_timestamp, self._last_result = float("-inf"), CountResult([], {}, {})
        self._label_histogram: Counter[str] | None = Counter()

    def label_of(self, box: Box) -> str:
        """Returns the box's label in the form in which COUNT would list it."""
        label = box.label.casefold()
        return self._label_aliases.get(label, label)

    def update(self, boxes: Iterable[Box], timestamp: float, regions: Sequence[Region] = ()) -> CountResult:
        """Counts the boxes of one frame. A repeated frame gives the same result, and an older frame is ignored.

        The model has examined only the given ``regions`` (see ``CroppingModel.detect_next``).
        """
        if timestamp < self._last_timestamp:
            return CountResult([], self._last_result.counts, {})
        if timestamp > self._last_timestamp:
            self._last_timestamp, self._last_result = timestamp, self._count_frame(list(boxes), timestamp, regions)
        return self._last_result

    def _count_frame(self, boxes: list[Box], timestamp: float, regions: Sequence[Region]) -> CountResult:
        tracks = self._tracker.update([box for box in boxes if self.label_of(box) in self._debounced], timestamp, regions)
        dropped = [box.drop(OTHER_LABEL) for box in boxes if self.label_of(box) not in self._debounced] + self._tracker.dropped
        counts = dict.fromkeys(self._debounced, 0)
        for track in tracks:
            label = self.label_of(track.box)
            if not self._line:
                is_counted, rule = inside(track.box.foot, self._area), OUTSIDE_AREA
                counts[label] += is_counted
            else:
                is_counted, rule = self._record_crossing(track, label), NOT_CROSSED
            if not is_counted and not track.unseen_frames:
                dropped.append(track.box.drop(rule))
        if self._line:
            counts = dict(self._totals)
            while len(self._crossed_tracks) > MAX_CROSSED_TRACKS:
                del self._crossed_tracks[next(iter(self._crossed_tracks))]
        changes: dict[str, tuple[int, int]] = {}
        # In an area, report changes only for fully examined frames, because unexamined regions are blurred in the alert's picture. A line
        # crossing can't wait for such a frame.
        for label, debounced in self._debounced.items() if self._line or includes_full_frame(regions) else ():
            before = debounced.value
            if debounced.update(counts[label], timestamp):
                changes[label] = before, debounced.value
        unsettled = [label for label, debounced in self._debounced.items() if counts[label] != debounced.value]
        tracked_boxes = [track.predicted_box(timestamp) for track in tracks if not track.missed_frames]
        return CountResult(
            tracked_boxes,
            counts,
            changes,
            dropped,
            unsettled,
            self._unmatched_labels(boxes),
            [self._box_to_draw(track, timestamp) for track in tracks],
        )

    def _box_to_draw(self, track: Track, timestamp: float) -> Box:
        outside = not self._line and not inside(track.box.foot, self._area)
        return track.predicted_box(timestamp).drop(OUTSIDE_AREA if outside else MISSED if track.missed_frames else "")

    def _record_crossing(self, track: Track, label: str) -> bool:
        """Returns whether the track has ever crossed the line, and counts its first crossing."""
        if not track.unseen_frames and track.number not in self._crossed_tracks and crosses(track.last_step, self._line):
            self._crossed_tracks[track.number] = label
            self._totals[label] += 1
        return track.number in self._crossed_tracks

    def _unmatched_labels(self, boxes: Sequence[Box]) -> list[str]:
        """Detects a COUNT that does not fit the model: returns the model's labels if none of the first LABEL_CHECK_BOXES boxes is in COUNT.

        The check is made once. Afterwards, `_label_histogram` is None and the result is empty.
        """
        if self._label_histogram is None:
            return []
        self._label_histogram.update(box.label for box in boxes)
        has_match = any(self.label_of(box) in self._debounced for box in boxes)
        if not has_match and self._label_histogram.total() < LABEL_CHECK_BOXES:
            return []
        histogram, self._label_histogram = self._label_histogram, None
        return [] if has_match else sorted(histogram)
