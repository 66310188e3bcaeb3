"""Tracks objects from frame to frame, so that each person and car is counted once.

The method is that of ByteTrack (Zhang et al., "ByteTrack: Multi-Object Tracking by Associating Every Detection Box", ECCV 2022): boxes
with a high score are matched first, and boxes with a low score may only continue existing tracks. A smoothed velocity replaces the
Kalman filter, and greedy matching replaces the Hungarian method. That is enough for a few dozen boxes.

The model examines the full frame, or crops of it, which reveal small objects. The foot of a box is the middle of its bottom edge.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from math import hypot

from zones import Point

from watch.boxes import WHOLE, Box, Part, overlap, within
from watch.labels import THINGS

PAIR, WEAK_PAIR = 0.2, 0.4  # a box must overlap the predicted box this much; the second value is for weak boxes
# How far a new track without a velocity may move, per second and in total, in multiples of its size. This covers a runner, or a car at 60
# km/h.
PACE, FARTHEST = 4.0, 2.0
SIMILAR = 2.0  # a box's size may change by this factor between frames
# A track counts after it was detected in CONFIRMED frames. A track that has not moved also needs that many high scores among its last
# LATEST detections, because a stone that resembles a person scores high now and then.
CONFIRMED, LATEST = 3, 15
UNSURE, NEW = "new, and below SURE_SCORE", "new, in too few frames"  # the reasons why a box does not count yet
GAP = 2  # consecutive frames in which the model may miss an object
UNSEEN = 12  # consecutive frames for which a small object still counts although no crop has covered it
PATIENCE = 2.0  # how long an occluded object keeps its track
STANDS = 0.25  # an object is stationary if it moves less than this fraction of its size
# How long a stationary object still counts while it is undetected. It must have stood for at least STOOD, and then counts for as long as it
# has stood, up to MINUTE. An object other than a person counts for half its standing time if that is longer, up to LONGEST, because dusk or
# a lorry can hide a parked car for minutes.
#
# An object that leaves is normally seen moving, which resets its standing time. At 1 frame per second, however, a person's first step may
# leave the old box. That person gets a new track, and counts twice until the old track expires.
STOOD, MINUTE, LONGEST = 10.0, 60.0, 600.0


@dataclass(slots=True, eq=False)
class Track:
    """One tracked object, such as a person or a car."""

    number: int
    box: Box
    seen: float
    """The time of the last detection, in seconds."""
    place: Box
    """The position that the object has kept since ``still``, apart from small movements."""
    still: float
    frames: int = 1
    sure: int = 1
    """One bit for each of the last LATEST detections: 1 if the score was high enough to start a track."""
    moved: bool = False
    confirmed: bool = False
    """Whether the object is counted."""
    missed: int = 0
    """Frames since the last detection in which the model examined the object's position."""
    unseen: int = 0
    """All frames since the last detection."""
    small: bool = False
    speed: Point = (0.0, 0.0)
    step: tuple[Point, Point] = ((0.0, 0.0), (0.0, 0.0))
    """The previous and the current foot point. Until the track is confirmed, the step starts at its first position, so that an early line
    crossing is not lost.
    """

    @property
    def memory(self) -> float:
        """The number of seconds for which the object still counts while it is undetected."""
        stood = self.seen - self.still
        longest = LONGEST if self.box.label.casefold() in THINGS else MINUTE
        return max(min(stood, MINUTE), min(stood / 2, longest)) if stood >= STOOD else 0.0

    def there(self, at: float) -> bool:
        """Returns whether the object is assumed to be present."""
        return self.missed <= GAP and self.unseen <= UNSEEN or at - self.seen <= self.memory

    def known(self, at: float) -> bool:
        """Returns whether the track is kept, so that the object is recognised if it reappears."""
        if self.frames < CONFIRMED:
            return self.missed <= 1 and self.unseen <= UNSEEN
        return self.there(at) or at - self.seen <= PATIENCE

    def expected(self, at: float) -> Box:
        """Returns the box moved by the track's velocity. A stationary object is not moved."""
        past = min(at - self.seen, PATIENCE) if self.seen - self.still < STOOD else 0.0
        return self.box.moved(self.speed[0] * past, self.speed[1] * past)

    def follow(self, box: Box, at: float, sure: bool) -> None:
        """Updates the track with a detection. ``sure`` means that its score is high enough to start a track."""
        (x, y), (old_x, old_y), (place_x, place_y) = box.foot, self.box.foot, self.place.foot
        past = max(at - self.seen, 0.001)
        speed = (x - old_x) / past, (y - old_y) / past
        # Average with the previous velocity, because boxes jitter by a few pixels between frames.
        self.speed = speed if self.frames == 1 else ((self.speed[0] + speed[0]) / 2, (self.speed[1] + speed[1]) / 2)
        self.step = (old_x, old_y) if self.confirmed else self.step[0], (x, y)
        self.box, self.seen = box, at
        self.frames += 1
        self.missed = self.unseen = 0
        if max(abs(x - place_x), abs(y - place_y)) > STANDS * max(box.right - box.left, box.bottom - box.top):
            self.place, self.still, self.moved = box, at, True
        # Shift in the newest bit, and keep only the last LATEST bits.
        self.sure = (self.sure << 1 | sure) % (1 << LATEST)
        self.confirmed |= self.frames >= CONFIRMED and (self.moved or self.sure.bit_count() >= CONFIRMED)


class Tracker:
    """Tracks all objects in the frames of one camera."""

    def __init__(self, sure: float) -> None:
        """A box needs ``sure`` to start a track. A lower score can continue an existing track."""
        self._sure = sure
        self._tracks: list[Track] = []
        self._last = 0
        self.dropped: list[Box] = []
        """The boxes of the latest frame that belong to no confirmed track."""

    def see(self, boxes: Iterable[Box], at: float, parts: Sequence[Part] = ()) -> list[Track]:
        """Updates the tracks with the boxes of one frame, and returns the confirmed tracks that are present. ``at`` must increase.

        ``parts`` are the regions that the model has examined (see ``CroppingModel.watch``).
        """
        looks = [tuple(part) for part in parts] or [WHOLE]
        closer, whole = [part for part in looks if part != WHOLE], sees_all(parts)
        strong: list[Box] = []
        weak: list[Box] = []
        for box in boxes:
            (strong if box.score >= self._sure else weak).append(box)
        places = {track: track.expected(at) for track in self._tracks}
        for track in self._tracks:
            track.unseen += 1
            # Count a miss only if the model could have seen the object. `follow` resets the counters of matched tracks.
            track.missed += whole and not track.small or any(within(places[track], part) for part in closer)

        def fits(track: Track, box: Box) -> float:
            return overlap(places[track], box)

        # Match in three rounds: strong boxes by overlap, the remaining strong boxes by distance, and weak boxes by overlap.
        new = self._match(strong, self._tracks, at, fits, PAIR)
        without_speed = [track for track in self._tracks if track.frames == 1 and track.unseen]
        new = self._match(new, without_speed, at, lambda track, box: near(track, box, at), 0)
        unsure = self._match(weak, [track for track in self._tracks if track.unseen], at, fits, WEAK_PAIR)
        self._tracks = [track for track in self._tracks if track.known(at)]
        for track in self._tracks:
            # An object no longer depends on crops once the model detects it in the full frame.
            track.small = track.small and (not whole or track.box.small or track.unseen > 0)
        for box in new:
            self._last += 1
            self._tracks.append(Track(self._last, box, at, box, at, step=(box.foot, box.foot), small=box.small or not whole))
        unconfirmed = [track.box for track in self._tracks if not track.confirmed and not track.unseen]
        self.dropped = [*(box.drop(UNSURE) for box in unsure), *(box.drop(NEW) for box in unconfirmed)]
        return [track for track in self._tracks if track.confirmed and track.there(at)]

    def places(self, at: float) -> list[Box]:
        """Returns the predicted boxes of all tracks, including unconfirmed and currently undetected ones."""
        return [track.expected(at) for track in self._tracks]

    def _match(self, boxes: list[Box], tracks: list[Track], at: float, fits: Callable[[Track, Box], float], least: float) -> list[Box]:
        """Assigns boxes to tracks, best match first, and returns the unmatched boxes."""
        pairs = [
            (fits(track, box), -track.number, index, track) for track in tracks for index, box in enumerate(boxes) if box.label == track.box.label
        ]
        free, taken = set(range(len(boxes))), set()
        for fit, _, index, track in sorted(pairs, key=lambda pair: pair[:3], reverse=True):
            if fit < least:
                break
            if index in free and track.number not in taken:
                free.remove(index)
                taken.add(track.number)
                track.follow(boxes[index], at, boxes[index].score >= self._sure)
        return [boxes[index] for index in sorted(free)]


def sees_all(parts: Sequence[Part]) -> bool:
    """Returns whether the examined regions (see ``CroppingModel.watch``) include the full frame."""
    return not parts or WHOLE in map(tuple, parts)


def near(track: Track, box: Box, at: float) -> float:
    """Rates a box for a track that has no velocity yet: 1 at the same position, 0 at the limit of its reach, negative if impossible."""
    size, new_size = (max(one.right - one.left, one.bottom - one.top) for one in (track.box, box))
    farthest = size * min(PACE * (at - track.seen), FARTHEST)
    if farthest <= 0 or not size / SIMILAR <= new_size <= size * SIMILAR:
        return -1.0
    return 1 - hypot(box.foot[0] - track.box.foot[0], box.foot[1] - track.box.foot[1]) / farthest
