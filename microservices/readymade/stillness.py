"""Decides whether a picture has changed, for the camera's setting `skipStill`. Reads no clock and performs no I/O.

The camera repeats its last JPEG while the scene is still, and `model` repeats its result for a JPEG that it knows. Every kanban has a
complete frame, so a restart, a dropped frame or a further receiver needs no coordination between the two.
"""

import numpy as np

STREAM_FIELD = "aion-still"
"""Holds "STREAM/PERIOD". STREAM identifies a run of one camera on any device. When PERIOD changes, the whole picture must be examined."""
MAX_CELLS = 256  # along a thumbnail's longer side; a person whom a detector can find covers several cells
# A cell has changed if a colour differs by more than MIN_DIFFERENCE plus its value divided by TOLERANCE_DIVISOR. The limit is lower in the dark, where
# people have little contrast. Noise then costs time, instead of hiding them.
# Green stands for the brightness. Red and blue get more tolerance, because they jump at each keyframe of a video.
MIN_DIFFERENCE, TOLERANCE_DIVISOR = np.array([25, 5, 25], np.uint8), 12
MIN_CHANGED_CELLS = 3  # a codec makes single cells flicker


def halvings(longer_side: int) -> int:
    """Returns how often to halve a picture to get its thumbnail. Each pixel of the thumbnail is a cell."""
    return ((longer_side - 1) // MAX_CELLS).bit_length()


def has_changed(reference: np.ndarray, current: np.ndarray) -> bool:
    """Compares two thumbnails in RGB or BGR, or the same part of both."""
    if reference.shape != current.shape:
        return True
    darker = np.minimum(reference, current)
    # Repeating the limits for a whole row spares numpy a loop for each pixel.
    exceeds = np.maximum(reference, current) - darker > np.tile(MIN_DIFFERENCE, (current.shape[1], 1)) + darker // TOLERANCE_DIVISOR
    return bool(np.count_nonzero(exceeds[..., 0] | exceeds[..., 1] | exceeds[..., 2]) >= MIN_CHANGED_CELLS)
