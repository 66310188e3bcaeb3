"""Detects a camera that sends frozen or blank frames, or whose lens is covered. Reads no clock and performs no I/O."""

import contextlib
import zlib
from collections import deque

import cv2
import numpy as np

from readymade.scene_memory import SceneMemory

FROZEN_AFTER = 10.0  # some cameras refresh their snapshot only every few seconds
RECENT = 8  # frames to remember; a hung camera may cycle through its buffers
# A picture is blank if its brightness (0 to 255) varies by at most FLAT. For a picture that is no brighter than DARK, the limit is
# DARK_FLAT, because a camera's higher gain adds noise.
FLAT, DARK_FLAT, DARK = 6, 20, 32
FROZEN = "it repeats the same picture, so it is probably frozen; restart the camera"
BLANK = "its picture is blank; check its lens and the light"
COVERED = "its picture has lost its edges; check whether the lens is covered, or set 'plain: yes' if the scene can look so"


class FrameCheck:
    """Detects blank pictures, and frozen ones by their identical keyframes.

    Sensor noise makes even the frames of a still scene differ, but video codecs preserve that noise only in keyframes.
    """

    def __init__(self, memory: SceneMemory | None = None, triggered: bool = False) -> None:
        """`memory` learns the usual scene in order to detect a covered lens. Without it, that check is off.

        `triggered` means that the camera takes one frame per manufactured part. The scene is then learned only from those frames, in
        `use`, because the view between two parts may look different.
        """
        self._memory, self._triggered, self._covered, self._learn_at = memory, triggered, False, 0.0
        self._keyframes: deque[int] = deque(maxlen=RECENT)
        self._used: deque[int] = deque(maxlen=RECENT)
        # When a new keyframe was last seen. `_repeats` is true if the latest keyframe equals an earlier one.
        self._changed = 0.0
        self._repeats = self._frozen = False
        self.fault = ""
        """Why the latest frame is unusable, or an empty string."""

    def see(self, picture: np.ndarray, keyframe: bool, now: float) -> None:
        """Checks a frame and updates `fault`. `now` is in seconds."""
        if keyframe:
            self._repeats = (digest := _digest(picture)) in self._keyframes
            if not self._repeats:
                self._keyframes.append(digest)
                self._changed = now
            self._frozen = now - self._changed >= FROZEN_AFTER
        small = _small(picture)
        if self._memory and (self._covered or not self._triggered):
            self._covered = self._memory.is_covered(small)
        self.fault = BLANK if _is_blank(small) else COVERED if self._covered else FROZEN if self._frozen else ""
        if self._memory and not (self.fault or self._triggered) and now >= self._learn_at:
            self._learn_at = now + 1
            self._memory.learn(small)

    def is_covered(self, jpeg: bytes, now: float) -> bool:
        """Returns whether a JPEG shows a covered lens. If it can't be decoded, returns the previous result."""
        with contextlib.suppress(cv2.error):
            if (picture := cv2.imdecode(np.frombuffer(jpeg, np.uint8), cv2.IMREAD_REDUCED_COLOR_2)) is not None:
                self.see(picture, False, now)
        return self._covered

    def use(self, picture: np.ndarray, keyframe: bool) -> bool:
        """Claims a frame for inspecting a part. Returns False if it is unusable or was already used for another part."""
        if self.fault or (self._repeats and not keyframe) or (digest := _digest(picture)) in self._used:
            return False
        if self._memory and self._triggered:
            if self._memory.is_covered(small := _small(picture)):
                self._covered, self.fault = True, COVERED
                return False
            self._memory.learn(small)
        self._used.append(digest)
        return True

    def miss(self) -> str:
        """Records that no usable frame was found for a part, and returns why. A repeated keyframe then counts as frozen at once."""
        if self._repeats:
            self._changed, self._frozen, self.fault = -FROZEN_AFTER, True, self.fault or FROZEN
        return self.fault or "its picture has not changed since an earlier kanban"

    def rewind(self) -> None:
        """Forgets all frames. Called when a video file restarts."""
        self._keyframes.clear()
        self._used.clear()


def _scene(picture: np.ndarray) -> np.ndarray:
    """Crops the top and bottom, where cameras overlay a name and a clock that may keep running on a frozen picture."""
    margin = len(picture) // 8
    return picture[margin : len(picture) - margin]


def _digest(picture: np.ndarray) -> int:
    return zlib.crc32(np.ascontiguousarray(_scene(picture)).data)


def _small(picture: np.ndarray) -> np.ndarray:
    # Subsampling first is several times faster. Averaging then removes the noise.
    samples = cv2.resize(_scene(picture), (512, 384), interpolation=cv2.INTER_NEAREST)
    return cv2.resize(samples, (64, 48), interpolation=cv2.INTER_AREA)


def _is_blank(small: np.ndarray) -> bool:
    return bool(np.ptp(small, axis=(0, 1)).max() <= (DARK_FLAT if small.max() <= DARK else FLAT))
