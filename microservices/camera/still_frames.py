"""Encodes a stream's frames only if the scene has changed. Reads no clock and performs no I/O."""

import random
from collections.abc import Callable

import cv2
import numpy as np
from readymade.stillness import STREAM_FIELD, halvings, has_changed
from video_source import Frame

AGE_FIELD = "pictureAge"
REFRESH_SECONDS = 2  # the longest time for which a change can go unnoticed; a false box can last twice as long


class StillFrames:
    """Repeats the last JPEG while the scene is still. Frames are compared with that JPEG's picture, so slow movement adds up."""

    def __init__(self, encode: Callable[[Frame], bytes]) -> None:
        # The random phase spreads the refreshes of several cameras over time. It also identifies this stream.
        self._encode, self._phase = encode, random.random()
        self._jpeg, self._reference, self._clock, self._period, self._had_changed = b"", np.zeros(0), 0.0, 0, False

    def next(self, frame: Frame) -> tuple[bytes, dict[str, object]]:
        """Returns the JPEG to send for this frame, and the fields to add to its metadata."""
        thumbnail, period = frame.picture, int(frame.clock / REFRESH_SECONDS + self._phase)
        for _ in range(halvings(max(thumbnail.shape))):  # OpenCV halves several times faster than it scales by another factor.
            thumbnail = cv2.resize(thumbnail, None, fx=0.5, fy=0.5, interpolation=cv2.INTER_AREA)
        changed = has_changed(self._reference, thumbnail)
        # The first still frame is sent too, because a detector needs two pictures of a scene before it repeats its result.
        if changed or self._had_changed or period != self._period:
            self._jpeg, self._reference, self._clock = self._encode(frame), thumbnail, frame.clock
        self._period, self._had_changed = period, changed
        return self._jpeg, {AGE_FIELD: round(frame.clock - self._clock, 3), STREAM_FIELD: f"{self._phase}/{period}"}
