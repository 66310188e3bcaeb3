"""Decides which guest is at the desk, and when to greet them. Does no I/O."""

import math
from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

MIN_FACE_WIDTH = 1 / 10  # as a fraction of the picture's longer side; smaller faces are passers-by
ABSENCE_SECONDS = 3.0  # the greeting ends after this time without seeing the guest
REPEAT_SECONDS = 10.0  # the time between two greetings of a guest who stays

Embedding = Sequence[float]
"""The feature vector of a face."""


class FaceModel(Protocol):
    """Detects faces and computes their embeddings."""

    name: str
    """The model's name, which is stored with each embedding because those of different models can't be compared."""
    limit: float
    """Two embeddings that are closer than this count as the same person."""

    def embeddings(self, jpeg: bytes) -> list[Embedding]:
        """Returns an embedding for each face that is at least MIN_FACE_WIDTH wide."""


class Guest(NamedTuple):
    """Somebody who has agreed to be greeted."""

    name: str
    embedding: Embedding


def recognise(faces: Sequence[Embedding], guests: Iterable[Guest], max_distance: float) -> str | None:
    """Returns the name of the best match within `max_distance`, or None. With several faces it returns None, to keep the name private."""
    if len(faces) != 1:
        return None
    distance, name = min(((math.dist(faces[0], guest.embedding), guest.name) for guest in guests), default=(max_distance, ""))
    return name if distance < max_distance else None


class Greeting:
    """Tracks the name on the screen. A name must be recognised in two consecutive frames, so that one false match greets nobody."""

    def __init__(self) -> None:
        self.name: str | None = None
        self._previous_name: str | None = None
        self._last_seen_at = self._last_notified_at = 0.0

    def update(self, name: str | None, clock: float) -> bool:
        """Records the name recognised in a frame, and returns whether the page must be notified. `clock` is the frame's time in seconds."""
        shown_name = self.name
        if name and name in (self._previous_name, shown_name):
            self.name, self._last_seen_at = name, clock
        elif clock - self._last_seen_at >= ABSENCE_SECONDS:
            self.name = None
        self._previous_name = name
        # Notify when the name changes, and every REPEAT_SECONDS while the guest is still seen.
        if self.name == shown_name and not (shown_name and name == shown_name and clock - self._last_notified_at >= REPEAT_SECONDS):
            return False
        self._last_notified_at = clock
        return True
