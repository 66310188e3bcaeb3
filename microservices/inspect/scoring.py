"""Computes a picture's anomaly score relative to good pictures, and the limit for that score. Performs no I/O.

A picture is divided into a grid of small squares, its patches. The neural network DINOv2 describes each patch by one feature vector from
each of two layers. An anomaly map has one distance per patch, and its *peak* is the mean of its highest values. The score is a weighted sum
of the peaks of two maps: that of the new patches, and that of the missing ones.

A patch is *new* if no good picture has a similar patch at any position. A patch of the most similar good picture is *missing* if this
picture has no similar patch. The constants were tuned with `benchmarks/inspection`. Use it to measure any change here.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
from PIL import Image

MIN_GOOD = 5  # pictures; fewer don't show how good parts vary
TOP_PATCHES = 4  # top patches to average; one alone is mostly noise, and more would dilute a pore or a short crack
LAYER_WEIGHTS = np.array([1, 1.4])  # the last layer is less sensitive to lighting
MISSING_WEIGHT = 0.37  # weight of missing patches in the score; without it, a plate that lacks a hole would pass
MEDIAN_SHARE = 0.55  # fraction of the median patch to subtract; lighting affects all patches, a defect only a few
# The typical spread (standard deviation) of good scores. `limit_for` weights it twice as much as the measured spread, which is based on few
# pictures.
USUAL_SPREAD = 0.11
LIMIT_SPREADS = 2.5  # distance from the median good score to the limit, in spreads
FAR_FACTOR = 1.5  # `Judge.far_limit` is this many times as far from the median good score as the limit is
MIN_LIMIT_SPREADS = 1.5  # lower bound for LIMIT_SPREADS when bad pictures lower the limit
BAD_SCORE_SHARE = 0.95  # the limit as a fraction of a bad picture's score; the same defect may score a little lower next time
MAD_TO_SPREAD = 1.4826  # converts the median absolute deviation to a standard deviation
MINORITY_DIVISOR = 5  # similar good pictures still count as outliers if they make up at most 1/MINORITY_DIVISOR of all
OUTLIER_FACTOR = 2.0  # outlier threshold, as a multiple of the median distance from the other pictures
MIN_DISTANCE = 1e-3  # the smallest distance that 16-bit vectors can resolve
THUMBNAIL_SIZE = 64, 64  # pixels; averaging down to this size removes sensor noise
BLANK_RANGE = 6  # maximum brightness range of a blank thumbnail, out of 255
ALIKE_TOLERANCE = 2  # maximum difference per pixel between two thumbnails of the same picture


@dataclass(frozen=True)
class GoodPictures:
    """The patches of the good pictures, from `Dinov2.patches`, and the distances between them.

    `distances[a][b]` holds the distance from each patch of picture `a` to the most similar patch of picture `b`.
    """

    patches: tuple[np.ndarray, ...] = ()
    distances: tuple[dict[int, np.ndarray], ...] = ()

    def adding(self, new: np.ndarray) -> "GoodPictures":
        """Returns a copy that includes one more picture."""
        forward, backward = _distances(new, self.patches)
        extended = (others | {len(self.patches): to_new} for others, to_new in zip(self.distances, backward, strict=True))
        return GoodPictures((*self.patches, new), (*extended, dict(enumerate(forward))))


class Judge:
    """Scores the pictures of one product. Scores are normalized so that the median good picture scores 1."""

    def __init__(self, good: GoodPictures, bad: Sequence[np.ndarray] = (), tolerance: float = 1) -> None:
        """Needs MIN_GOOD good pictures. `tolerance` multiplies the limit."""
        self._good = good.patches
        # For each good picture, the distance from each patch to the most similar patch of any other good picture.
        nearest = [np.min(list(others.values()), axis=0) for others in good.distances]
        self._weights = LAYER_WEIGHTS / np.mean([distances.mean(axis=(1, 2)) for distances in nearest], axis=0)
        # A missing patch counts less if other good pictures lack it too.
        typical = [self._merge_layers(np.mean(list(others.values()), axis=0)) for others in good.distances]
        overall = np.mean([patch_map.mean() for patch_map in typical])
        self._typical_distances = [patch_map + overall for patch_map in typical]
        # Score each good picture against the others, and scale the weights of new and missing patches so that the median is 1.
        maps = (self._maps(nearest[a], {b: good.distances[b][a] for b in others}) for a, others in enumerate(good.distances))
        peaks = np.array([list(map(_peak, pair)) for pair in maps])
        self._median_peaks = np.median(peaks, axis=0)
        peak_weights = np.array([1 - MISSING_WEIGHT, MISSING_WEIGHT]) / self._median_peaks
        self._peak_weights = peak_weights / np.median(peaks @ peak_weights)
        scores, bad_scores = peaks @ self._peak_weights, [self.score(bad_patches)[0] for bad_patches in bad]
        self.limit = round(tolerance * limit_for(scores, bad_scores), 2)
        """The highest score that passes."""
        self.usual_limit = min(self.limit, round(limit_for(scores, ()), 2))
        """A picture with a higher score may show a flaw, even if the tolerance lets it pass."""
        self.far_limit = round(1 + FAR_FACTOR * (limit_for(scores, ()) - 1), 2)
        """A picture with a higher score is far from all good pictures, regardless of the tolerance."""
        self.scores: list[float] = scores.round(2).tolist()
        """The leave-one-out score of each good picture."""
        self.false_rejects = (int(np.sum(scores > self.limit)) + 0.5) / (len(scores) + 1)
        """The expected fraction of good parts that are rejected, estimated from the leave-one-out scores."""
        self.missed_count = sum(score <= self.limit for score in bad_scores)
        """How many of the bad pictures would pass."""
        # Two pictures with the same defect are each other's nearest neighbours, so skip the nearest few.
        further_maps = (
            self._merge_layers(np.sort(list(others.values()), axis=0)[max(len(scores) // MINORITY_DIVISOR - 1, 1)]) for others in good.distances
        )
        separation = np.array([_peak(patch_map - MEDIAN_SHARE * np.median(patch_map)) for patch_map in further_maps])
        self.outliers: list[int] = np.flatnonzero(separation > OUTLIER_FACTOR * np.median(separation)).tolist()
        """The indexes of the good pictures that show something that nearly all others lack."""

    def score(self, patches: np.ndarray) -> tuple[float, np.ndarray]:
        """Returns the picture's score and an anomaly map: that of the new patches or that of the missing ones, whichever has the more
        unusual peak.
        """
        forward, backward = _distances(patches, self._good)
        maps = self._maps(np.min(forward, axis=0), dict(enumerate(backward)))
        peaks = np.array(list(map(_peak, maps)))
        return round(float(peaks @ self._peak_weights), 2), maps[int(np.argmax(peaks / self._median_peaks))]

    def _maps(self, nearest: np.ndarray, backward: Mapping[int, np.ndarray]) -> tuple[np.ndarray, np.ndarray]:
        """Returns the anomaly maps of the new patches and of the missing patches.

        `nearest` holds the distance from each patch to the most similar good patch. `backward` holds, for each good picture, the distances
        from its patches to this picture.
        """
        new = self._merge_layers(nearest)
        return new - MEDIAN_SHARE * np.median(new), min(
            (self._merge_layers(distances) / self._typical_distances[b] for b, distances in backward.items()), key=_peak
        )

    def _merge_layers(self, layers: np.ndarray) -> np.ndarray:
        return np.tensordot(self._weights, layers, 1)


def limit_for(good: np.ndarray, bad: Sequence[float]) -> float:
    """Computes the limit from the scores. It uses medians, so that one outlier among the good pictures can't let bad parts pass.

    Bad pictures can only lower the limit, because severe defects say nothing about subtle ones.
    """
    spread = (2 * USUAL_SPREAD + MAD_TO_SPREAD * float(np.median(np.abs(good - 1)))) / 3
    lowest = 1 + MIN_LIMIT_SPREADS * spread
    return min([1 + LIMIT_SPREADS * spread, *(max(BAD_SCORE_SHARE * score, lowest) for score in bad if score > lowest)])


def thumbnail(picture: Image.Image) -> np.ndarray:
    """Returns a downscaled copy for `is_blank` and `are_alike`."""
    return np.asarray(picture.resize(THUMBNAIL_SIZE, Image.Resampling.BOX), np.int16)


def is_blank(preview: np.ndarray) -> bool:
    """Returns whether a thumbnail has one uniform colour."""
    return bool(np.ptp(preview, axis=(0, 1)).max() <= BLANK_RANGE)


def are_alike(preview: np.ndarray, other: np.ndarray) -> bool:
    """Returns whether two thumbnails show the same picture, for example from a frozen camera or in two file formats."""
    return bool(np.abs(preview - other).max() <= ALIKE_TOLERANCE)


def _distances(patches: np.ndarray, others: Sequence[np.ndarray]) -> tuple[list[np.ndarray], list[np.ndarray]]:
    """Returns the cosine distances from each patch to its nearest neighbour, for each picture in `others`.

    The first list (forward) measures from `patches` to that picture, and the second (backward) from that picture to `patches`.
    """
    own, forward, backward = _flatten(patches), [], []
    for other in others:
        similarity = own @ _flatten(other).mT
        forward.append(np.maximum(1 - similarity.max(axis=2), MIN_DISTANCE).reshape(patches.shape[:3]))
        backward.append(np.maximum(1 - similarity.max(axis=1), MIN_DISTANCE).reshape(other.shape[:3]))
    return forward, backward


def _flatten(patches: np.ndarray) -> np.ndarray:
    return patches.reshape(len(patches), -1, patches.shape[-1]).astype(np.float32)


def _peak(anomaly: np.ndarray) -> float:
    return float(np.sort(anomaly, axis=None)[-TOP_PATCHES:].mean())
