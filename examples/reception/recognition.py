"""Decides which guest is at the desk, and when to greet them. Does no I/O."""

import math
from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

NEAR = 1 / 10  # as a fraction of the picture's longer side; smaller faces are passers-by
GONE = 3.0  # the greeting ends after this time without seeing the guest
REPEAT = 10.0  # the time between two greetings of a guest who stays

Embedding = Sequence[float]
"""The feature vector of a face."""


class FaceModel(Protocol):
    """Detects faces and computes their embeddings."""

    name: str
    """The model's name, which is stored with each embedding because those of different models can't be compared."""
    limit: float
    """Two embeddings that are closer than this count as the same person."""

    def embeddings(self, jpeg: bytes) -> list[Embedding]:
        """Returns an embedding for each face that is at least NEAR wide."""


class Guest(NamedTuple):
    """Somebody who has agreed to be greeted."""

    name: str
    embedding: Embedding


def recognised(faces: Sequence[Embedding], guests: Iterable[Guest], limit: float) -> str | None:
    """Returns the name of the best match within `limit`, or None. With several faces it returns None, to keep the name private."""
    if len(faces) != 1:
        return None
    distance, name = min(((math.dist(faces[0], guest.embedding), guest.name) for guest in guests), default=(limit, ""))
    return name if distance < limit else None


class Greeting:
    """Tracks the name on the screen. A name must be recognised in two consecutive frames, so that one false match greets nobody."""

    def __init__(self) -> None:
        self.name: str | None = None
        self._before: str | None = None
        self._seen = self._told = 0.0

    def update(self, name: str | None, clock: float) -> bool:
        """Records the name recognised in the frame at `clock` seconds, and returns whether the page must be notified."""
        shown = self.name
        if name and name in (self._before, shown):
            self.name, self._seen = name, clock
        elif clock - self._seen >= GONE:
            self.name = None
        self._before = name
        # Notify when the name changes, and every REPEAT while the guest is still seen.
        if self.name == shown and not (shown and name == shown and clock - self._told >= REPEAT):
            return False
        self._told = clock
        return True
