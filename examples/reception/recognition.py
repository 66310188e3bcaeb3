"""Decides who stands at the desk, and when to say so. No I/O."""

import math
from collections.abc import Iterable, Sequence
from typing import NamedTuple, Protocol

NEAR = 1 / 10  # of the picture's longer side. A smaller face belongs to somebody who passes behind
GONE = 3.0  # seconds without seeing a guest, until the greeting ends
REPEAT = 10.0  # seconds between two greetings of a guest who stays

Embedding = Sequence[float]
"""The numbers by which a model describes a face."""


class FaceModel(Protocol):
    """Finds and describes faces."""

    name: str
    """Embeddings of different models can't be compared."""
    limit: float
    """Two embeddings that are closer than this count as the same person."""

    def embeddings(self, jpeg: bytes) -> list[Embedding]:
        """One for each face that is at least NEAR wide."""


class Guest(NamedTuple):
    """Somebody who has agreed to be greeted."""

    name: str
    embedding: Embedding


def recognised(faces: Sequence[Embedding], guests: Iterable[Guest], limit: float) -> str | None:
    """The name of the closest guest. None for several faces: the others need not learn a guest's name."""
    if len(faces) != 1:
        return None
    distance, name = min(((math.dist(faces[0], guest.embedding), guest.name) for guest in guests), default=(limit, ""))
    return name if distance < limit else None


class Greeting:
    """The name on the screen. It takes two frames in a row to put one there, so that one bad frame greets nobody."""

    def __init__(self) -> None:
        self.name: str | None = None
        self._before: str | None = None
        self._seen = self._told = 0.0

    def update(self, name: str | None, clock: float) -> bool:
        """Takes who is in the frame of this time, in seconds. Returns whether the page has to be told."""
        shown = self.name
        if name and name in (self._before, shown):
            self.name, self._seen = name, clock
        elif clock - self._seen >= GONE:
            self.name = None
        self._before = name
        if self.name == shown and not (shown and name == shown and clock - self._told >= REPEAT):
            return False
        self._told = clock
        return True
