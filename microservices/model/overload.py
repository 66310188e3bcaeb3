"""Detects that the model is too slow for the cameras whose frames `track` counts. Reads no clock and performs no I/O."""

from collections import Counter

PERIOD_SECONDS = 10
MIN_FPS = 2  # frames a second that `track` needs, as in TrackRule.java
FULL_LOAD = 0.8  # the fraction of the time spent on kanban from which the model limits the cameras' rates


class Overload:
    """Measures the cost of a frame, and each camera's rate."""

    def __init__(self, now: float) -> None:
        self._period_start, self._busy_seconds, self._frames = now, 0.0, Counter[str]()
        self._alert = ""

    def record(self, camera: str, start: float, now: float) -> None:
        """Records that a camera's frame was handled from `start` until `now`."""
        self._frames[camera] += 1
        self._busy_seconds += now - start
        if (seconds := now - self._period_start) >= PERIOD_SECONDS:
            slowest, frames = self._frames.most_common()[-1]
            # AION shows only 200 characters, so the name comes last.
            alert = (
                f"a frame takes {1000 * self._busy_seconds / self._frames.total():.0f} ms, so 'track' gets {frames / seconds:.1f} frames a second "
                f"instead of {MIN_FPS}. Use 'skipStill: yes', fewer 'pixels', smaller streams or more 'threads'. The slowest camera is {slowest}"
            )
            self._alert = alert if frames < MIN_FPS * seconds and self._busy_seconds > FULL_LOAD * seconds else ""
            self._period_start, self._busy_seconds, self._frames = now, 0.0, Counter()

    def alert(self, now: float) -> str:
        """Returns the health alert's text, or an empty string. The alert also ends if the frames stop."""
        return self._alert if now - self._period_start < 3 * PERIOD_SECONDS else ""
