"""Tracks objects from frame to frame, so that each person and car is counted once.

The method is that of ByteTrack (Zhang et al., "ByteTrack: Multi-Object Tracking by Associating Every Detection Box", ECCV 2022): boxes with
a high score ("strong") are matched first, and boxes with a low score ("weak") may only continue existing tracks. A smoothed velocity
replaces the Kalman filter, and greedy matching replaces the Hungarian method. That is enough for a few dozen boxes.

The model examines the full frame, or crops of it, which reveal small objects. The foot of a box is the middle of its bottom edge.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from math import hypot

from zones import Point

from watch.boxes import WHOLE_FRAME, Box, Region, is_inside, overlap
from watch.labels import NON_PERSON_LABELS

MIN_OVERLAP, MIN_WEAK_OVERLAP = 0.2, 0.4  # the overlap with a track's predicted box that a box needs; MIN_WEAK_OVERLAP is for low scores
# How far a new track, which has no velocity yet, may move: MAX_SPEED per second, and MAX_DISTANCE in total. Both are multiples of the size
# of its box, and are enough for a runner or a car at 60 km/h.
MAX_SPEED, MAX_DISTANCE = 4.0, 2.0
MAX_SIZE_FACTOR = 2.0  # a box's size may change by this factor between frames
# A track counts after it was detected in CONFIRM_FRAMES frames. A track that has not moved also needs that many high scores among its last
# SCORE_HISTORY detections, because a stone that resembles a person scores high now and then.
CONFIRM_FRAMES, SCORE_HISTORY = 3, 15
# SURE_SCORE is the counter's setting for the score that a box needs to start a track.
BELOW_SURE_SCORE, TOO_FEW_FRAMES = "new, and below SURE_SCORE", "new, in too few frames"  # the reasons why a box does not count yet
MAX_MISSED_FRAMES = 2  # consecutive frames in which the model may miss an object
MAX_UNSEEN_FRAMES = 12  # consecutive frames for which a small object still counts although no crop has covered it
OCCLUSION_SECONDS = 2.0  # how long an occluded object keeps its track
STATIONARY_FRACTION = 0.25  # an object is stationary if it moves less than this fraction of its size
# A stationary object still counts for a while when it is no longer detected, if it has stood for at least MIN_STANDING_SECONDS. It counts
# for as long as it has stood, up to PERSON_MEMORY_SECONDS. An object other than a person counts for half its standing time if that is
# longer, up to OBJECT_MEMORY_SECONDS, because dusk or a lorry can hide a parked car for minutes.
#
# An object that leaves is normally seen moving, which resets its standing time. At 1 frame per second, however, a person's first step may
# leave the old box. That person gets a new track, and counts twice until the old track expires.
MIN_STANDING_SECONDS, PERSON_MEMORY_SECONDS, OBJECT_MEMORY_SECONDS = 10.0, 60.0, 600.0


@dataclass(slots=True, eq=False)
class Track:
    """One tracked object, such as a person or a car."""

    number: int
    box: Box
    last_seen_at: float
    """The time of the last detection, in seconds."""
    resting_box: Box
    """The position that the object has kept since ``resting_since``, apart from small movements."""
    resting_since: float
    detection_count: int = 1
    high_score_bits: int = 1
    """One bit for each of the last SCORE_HISTORY detections: 1 if the score was high enough to start a track."""
    has_moved: bool = False
    is_confirmed: bool = False
    """Whether the object is counted."""
    missed_frames: int = 0
    """Frames since the last detection in which the model examined the object's position."""
    unseen_frames: int = 0
    """All frames since the last detection."""
    # Whether the model has so far detected the object only in crops. If so, its absence from the full frame is not a miss.
    only_in_crops: bool = False
    velocity: Point = (0.0, 0.0)
    last_step: tuple[Point, Point] = ((0.0, 0.0), (0.0, 0.0))
    """The previous and the current foot point. Until the track is confirmed, the step starts at its first position, so that an early line
    crossing is not lost.
    """

    @property
    def memory_seconds(self) -> float:
        """The number of seconds for which the object still counts while it is undetected."""
        standing_seconds = self.last_seen_at - self.resting_since
        limit = OBJECT_MEMORY_SECONDS if self.box.label.casefold() in NON_PERSON_LABELS else PERSON_MEMORY_SECONDS
        return (
            max(min(standing_seconds, PERSON_MEMORY_SECONDS), min(standing_seconds / 2, limit)) if standing_seconds >= MIN_STANDING_SECONDS else 0.0
        )

    def is_present(self, timestamp: float) -> bool:
        """Returns whether the object is assumed to be present."""
        return (
            self.missed_frames <= MAX_MISSED_FRAMES
            and self.unseen_frames <= MAX_UNSEEN_FRAMES
            or timestamp - self.last_seen_at <= self.memory_seconds
        )

    def should_keep(self, timestamp: float) -> bool:
        """Returns whether the track is kept, so that the object is recognised if it reappears."""
        if self.detection_count < CONFIRM_FRAMES:
            return self.missed_frames <= 1 and self.unseen_frames <= MAX_UNSEEN_FRAMES
        return self.is_present(timestamp) or timestamp - self.last_seen_at <= OCCLUSION_SECONDS

    def predicted_box(self, timestamp: float) -> Box:
        """Returns the box moved by the track's velocity. A stationary object is not moved."""
        elapsed = min(timestamp - self.last_seen_at, OCCLUSION_SECONDS) if self.last_seen_at - self.resting_since < MIN_STANDING_SECONDS else 0.0
        return self.box.shifted(self.velocity[0] * elapsed, self.velocity[1] * elapsed)

    def update(self, box: Box, timestamp: float, has_high_score: bool) -> None:
        """Updates the track with a detection. ``has_high_score`` means that its score is high enough to start a track."""
        (x, y), (old_x, old_y), (rest_x, rest_y) = box.foot, self.box.foot, self.resting_box.foot
        elapsed = max(timestamp - self.last_seen_at, 0.001)
        velocity = (x - old_x) / elapsed, (y - old_y) / elapsed
        # Average with the previous velocity, because boxes jitter by a few pixels between frames.
        self.velocity = velocity if self.detection_count == 1 else ((self.velocity[0] + velocity[0]) / 2, (self.velocity[1] + velocity[1]) / 2)
        self.last_step = (old_x, old_y) if self.is_confirmed else self.last_step[0], (x, y)
        self.box, self.last_seen_at = box, timestamp
        self.detection_count += 1
        self.missed_frames = self.unseen_frames = 0
        if max(abs(x - rest_x), abs(y - rest_y)) > STATIONARY_FRACTION * max(box.right - box.left, box.bottom - box.top):
            self.resting_box, self.resting_since, self.has_moved = box, timestamp, True
        # Shift in the newest bit, and keep only the last SCORE_HISTORY bits.
        self.high_score_bits = (self.high_score_bits << 1 | has_high_score) % (1 << SCORE_HISTORY)
        self.is_confirmed |= self.detection_count >= CONFIRM_FRAMES and (self.has_moved or self.high_score_bits.bit_count() >= CONFIRM_FRAMES)


class Tracker:
    """Tracks all objects in the frames of one camera."""

    def __init__(self, min_start_score: float) -> None:
        """A box needs ``min_start_score`` to start a track. A lower score can continue an existing track."""
        self._min_start_score = min_start_score
        self._tracks: list[Track] = []
        self._last_track_number = 0
        self.dropped: list[Box] = []
        """The boxes of the latest frame that belong to no confirmed track."""

    def update(self, boxes: Iterable[Box], timestamp: float, regions: Sequence[Region] = ()) -> list[Track]:
        """Updates the tracks with the boxes of one frame, and returns the confirmed tracks that are present. ``timestamp`` must increase.

        The model has examined only the given ``regions`` (see ``CroppingModel.detect_next``).
        """
        examined = [tuple(region) for region in regions] or [WHOLE_FRAME]
        crops, has_full_frame = [region for region in examined if region != WHOLE_FRAME], includes_full_frame(regions)
        strong: list[Box] = []
        weak: list[Box] = []
        for box in boxes:
            (strong if box.score >= self._min_start_score else weak).append(box)
        predictions = {track: track.predicted_box(timestamp) for track in self._tracks}
        for track in self._tracks:
            track.unseen_frames += 1
            # Count a miss only if the model could have seen the object. `Track.update` resets the counters of matched tracks.
            track.missed_frames += has_full_frame and not track.only_in_crops or any(is_inside(predictions[track], region) for region in crops)

        def predicted_overlap(track: Track, box: Box) -> float:
            return overlap(predictions[track], box)

        # Match in three rounds: strong boxes by overlap, the remaining strong boxes by distance, and weak boxes by overlap.
        unmatched = self._match(strong, self._tracks, timestamp, predicted_overlap, MIN_OVERLAP)
        without_velocity = [track for track in self._tracks if track.detection_count == 1 and track.unseen_frames]
        unmatched = self._match(unmatched, without_velocity, timestamp, lambda track, box: proximity(track, box, timestamp), 0)
        unmatched_weak = self._match(weak, [track for track in self._tracks if track.unseen_frames], timestamp, predicted_overlap, MIN_WEAK_OVERLAP)
        self._tracks = [track for track in self._tracks if track.should_keep(timestamp)]
        for track in self._tracks:
            # An object no longer depends on crops once the model detects it in the full frame.
            track.only_in_crops = track.only_in_crops and (not has_full_frame or track.box.only_in_crop or track.unseen_frames > 0)
        for box in unmatched:
            self._last_track_number += 1
            self._tracks.append(
                Track(
                    self._last_track_number,
                    box,
                    timestamp,
                    box,
                    timestamp,
                    last_step=(box.foot, box.foot),
                    only_in_crops=box.only_in_crop or not has_full_frame,
                )
            )
        unconfirmed = [track.box for track in self._tracks if not track.is_confirmed and not track.unseen_frames]
        self.dropped = [*(box.drop(BELOW_SURE_SCORE) for box in unmatched_weak), *(box.drop(TOO_FEW_FRAMES) for box in unconfirmed)]
        return [track for track in self._tracks if track.is_confirmed and track.is_present(timestamp)]

    def predicted_boxes(self, timestamp: float) -> list[Box]:
        """Returns the predicted boxes of all tracks, including unconfirmed and currently undetected ones."""
        return [track.predicted_box(timestamp) for track in self._tracks]

    def _match(
        self, boxes: list[Box], tracks: list[Track], timestamp: float, similarity: Callable[[Track, Box], float], min_similarity: float
    ) -> list[Box]:
        """Assigns boxes to tracks, best match first, and returns the unmatched boxes."""
        pairs = [
            # The negated number makes the older track win a tie.
            (similarity(track, box), -track.number, index, track)
            for track in tracks
            for index, box in enumerate(boxes)
            if box.label == track.box.label
        ]
        free_indexes, matched_tracks = set(range(len(boxes))), set()
        for fit, _, index, track in sorted(pairs, key=lambda pair: pair[:3], reverse=True):
            if fit < min_similarity:
                break
            if index in free_indexes and track.number not in matched_tracks:
                free_indexes.remove(index)
                matched_tracks.add(track.number)
                track.update(boxes[index], timestamp, boxes[index].score >= self._min_start_score)
        return [boxes[index] for index in sorted(free_indexes)]


def includes_full_frame(regions: Sequence[Region]) -> bool:
    """Returns whether the examined regions (see ``CroppingModel.detect_next``) include the full frame."""
    return not regions or WHOLE_FRAME in map(tuple, regions)


def proximity(track: Track, box: Box, timestamp: float) -> float:
    """Rates a box for a track that has no velocity yet: 1 at the same position, 0 at the limit of its reach, negative if impossible."""
    size, new_size = (max(compared.right - compared.left, compared.bottom - compared.top) for compared in (track.box, box))
    reach = size * min(MAX_SPEED * (timestamp - track.last_seen_at), MAX_DISTANCE)
    if reach <= 0 or not size / MAX_SIZE_FACTOR <= new_size <= size * MAX_SIZE_FACTOR:
        return -1.0
    return 1 - hypot(box.foot[0] - track.box.foot[0], box.foot[1] - track.box.foot[1]) / reach
