"""Detects a camera that sends frozen or blank frames, or whose lens is covered. Reads no clock and performs no I/O."""

import contextlib
import zlib
from collections import deque

import cv2
import numpy as np

from readymade.scene_memory import SceneMemory

FROZEN_AFTER_SECONDS = 10.0  # some cameras refresh their snapshot only every few seconds
RECENT_FRAMES = 8  # frames to remember; a hung camera may cycle through its buffers
# A picture is blank if its brightness (0 to 255) varies by at most MAX_BLANK_RANGE. For a picture that is no brighter than MAX_DARK_LEVEL,
# the limit is MAX_DARK_BLANK_RANGE, because a camera raises its gain in the dark, which adds noise.
MAX_BLANK_RANGE, MAX_DARK_BLANK_RANGE, MAX_DARK_LEVEL = 6, 20, 32
FROZEN_FAULT = "it repeats the same picture, so it is probably frozen; restart the camera"
BLANK_FAULT = "its picture is blank; check its lens and the light"
COVERED_FAULT = "its picture has lost its detail; check whether the lens is covered, or set 'plain: yes' if the scene can be this featureless"


class FrameCheck:
    """Detects blank pictures, and frozen ones by their identical keyframes.

    Sensor noise makes even the frames of a still scene differ, but video codecs preserve that noise only in keyframes.
    """

    def __init__(self, memory: SceneMemory | None = None, triggered: bool = False) -> None:
        """`memory` learns the usual scene in order to detect a covered lens. Without it, that check is off.

        `triggered` means that the camera takes one frame per manufactured part. The scene is then learned only from those frames, in
        `claim`, because the view between two parts may look different.
        """
        self._memory, self._is_triggered, self._is_covered, self._next_learn_at = memory, triggered, False, 0.0
        self._keyframe_digests: deque[int] = deque(maxlen=RECENT_FRAMES)
        self._used_digests: deque[int] = deque(maxlen=RECENT_FRAMES)
        # When a new keyframe was last seen. `_is_repeating` is true if the latest keyframe equals an earlier one.
        self._changed_at = 0.0
        self._is_repeating = self._is_frozen = False
        self.fault = ""
        """Why the latest frame is unusable, or an empty string."""

    def see(self, picture: np.ndarray, keyframe: bool, now: float) -> None:
        """Checks a frame and updates `fault`. `now` is in seconds."""
        if keyframe:
            self._is_repeating = (digest := _digest(picture)) in self._keyframe_digests
            if not self._is_repeating:
                self._keyframe_digests.append(digest)
                self._changed_at = now
            self._is_frozen = now - self._changed_at >= FROZEN_AFTER_SECONDS
        thumbnail = _thumbnail(picture)
        if self._memory and (self._is_covered or not self._is_triggered):
            self._is_covered = self._memory.is_covered(thumbnail)
        self.fault = BLANK_FAULT if _is_blank(thumbnail) else COVERED_FAULT if self._is_covered else FROZEN_FAULT if self._is_frozen else ""
        if self._memory and not (self.fault or self._is_triggered) and now >= self._next_learn_at:
            self._next_learn_at = now + 1
            self._memory.learn(thumbnail)

    def is_covered(self, jpeg: bytes, now: float) -> bool:
        """Returns whether a JPEG shows a covered lens. If it can't be decoded, returns the previous result."""
        with contextlib.suppress(cv2.error):
            if (picture := cv2.imdecode(np.frombuffer(jpeg, np.uint8), cv2.IMREAD_REDUCED_COLOR_2)) is not None:
                self.see(picture, False, now)
        return self._is_covered

    def claim(self, picture: np.ndarray, keyframe: bool) -> bool:
        """Claims a frame for inspecting a part. Returns False if it is unusable or was already used for another part."""
        if self.fault or (self._is_repeating and not keyframe) or (digest := _digest(picture)) in self._used_digests:
            return False
        if self._memory and self._is_triggered:
            if self._memory.is_covered(thumbnail := _thumbnail(picture)):
                self._is_covered, self.fault = True, COVERED_FAULT
                return False
            self._memory.learn(thumbnail)
        self._used_digests.append(digest)
        return True

    def record_miss(self) -> str:
        """Records that no usable frame was found for a part, and returns why. A repeated keyframe then counts as frozen at once."""
        if self._is_repeating:
            self._changed_at, self._is_frozen, self.fault = -FROZEN_AFTER_SECONDS, True, self.fault or FROZEN_FAULT
        return self.fault or "its picture has not changed since an earlier kanban"

    def rewind(self) -> None:
        """Forgets all frames. Called when a video file restarts."""
        self._keyframe_digests.clear()
        self._used_digests.clear()


def _crop_overlays(picture: np.ndarray) -> np.ndarray:
    """Crops the top and bottom, where cameras overlay a name and a clock that may keep running on a frozen picture."""
    margin = len(picture) // 8
    return picture[margin : len(picture) - margin]


def _digest(picture: np.ndarray) -> int:
    return zlib.crc32(np.ascontiguousarray(_crop_overlays(picture)).data)


def _thumbnail(picture: np.ndarray) -> np.ndarray:
    # Subsampling first is several times faster. Averaging then removes the noise.
    samples = cv2.resize(_crop_overlays(picture), (512, 384), interpolation=cv2.INTER_NEAREST)
    return cv2.resize(samples, (64, 48), interpolation=cv2.INTER_AREA)


def _is_blank(thumbnail: np.ndarray) -> bool:
    channels = thumbnail.reshape(-1, thumbnail.shape[-1]).T.copy()  # numpy is ten times faster on long rows
    return bool(np.ptp(channels, axis=1).max() <= (MAX_DARK_BLANK_RANGE if thumbnail.max() <= MAX_DARK_LEVEL else MAX_BLANK_RANGE))
