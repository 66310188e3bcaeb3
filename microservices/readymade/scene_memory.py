"""Recognises a covered lens by comparing a picture with the usual scene. Reads no clock and performs no I/O."""

import cv2
import numpy as np

ROWS, COLUMNS = 6, 8  # a picture is divided into this grid of tiles, each of 8 x 8 pixels
EDGE_THRESHOLD = 1.2  # band-pass filter output that counts as an edge; a step of about 25 grey levels reaches it, but noise and gradients do not
MAX_COLOUR_DIFFERENCE = 12  # largest difference per colour channel (0 to 255) at which a tile counts as unchanged
AVERAGED_PICTURES = 300  # the usual scene is a moving average over about this many pictures


class SceneMemory:
    """The usual scene of a camera, learned from thumbnails of 64 x 48 pixels.

    For each tile, it holds the usual colour (channels 0 to 2), and how often the tile has an edge (channel 3).
    """

    def __init__(self, stored: bytes = b"") -> None:
        """`stored` is an earlier result of `to_bytes`. It is ignored if it is incomplete."""
        self._usual: np.ndarray = np.zeros((ROWS, COLUMNS, 4), np.float32)
        self._count = 0
        if len(stored) == self._usual.nbytes:
            self._usual, self._count = np.frombuffer(stored, np.float32).reshape(self._usual.shape), AVERAGED_PICTURES

    def to_bytes(self) -> bytes:
        """Returns the usual scene for storing, or empty bytes before the first picture."""
        return self._usual.tobytes() if self._count else b""

    def learn(self, thumbnail: np.ndarray) -> None:
        """Adds a picture that shows the scene."""
        self._count = min(self._count + 1, AVERAGED_PICTURES)
        self._usual = self._usual + (_tiles(thumbnail) - self._usual) / self._count

    def is_covered(self, thumbnail: np.ndarray) -> bool:
        """Returns whether nearly all edges are gone, and few tiles still show the usual background (an area without edges).

        Missing edges alone are not enough, because they also vanish when an object is taken away from a plain background.
        """
        current, usually_has_edge = _tiles(thumbnail), self._usual[..., 3] > 0.5
        background = ~usually_has_edge & (np.abs(current - self._usual)[..., :3].max(axis=2) <= MAX_COLOUR_DIFFERENCE)
        return bool(current[..., 3].sum() < usually_has_edge.sum() / 10 and background.mean() < 0.25)


def _tiles(thumbnail: np.ndarray) -> np.ndarray:
    grey = thumbnail.mean(axis=2, dtype=np.float32)
    fine, coarse = (cv2.GaussianBlur(grey, (0, 0), sigma, borderType=cv2.BORDER_REPLICATE) for sigma in (1, 2))
    sharp = fine - coarse - cv2.GaussianBlur(fine - coarse, (0, 0), 1)  # ignores soft edges, such as the folds of a cloth on the lens
    edges = np.abs(sharp).reshape(ROWS, 8, COLUMNS, 8).max(axis=(1, 3)) > EDGE_THRESHOLD
    return np.dstack((cv2.resize(thumbnail, (COLUMNS, ROWS), interpolation=cv2.INTER_AREA), edges)).astype(np.float32)
