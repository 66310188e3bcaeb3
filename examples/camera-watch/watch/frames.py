"""The kanban metadata that describes a frame."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any

MAX_AGE_SECONDS = 10.0  # an older frame is skipped, because a newer one is more useful


def create_metadata(camera: str, at: float, clock: float) -> dict[str, Any]:
    """Returns a frame's metadata. ``at`` is the capture time in Unix seconds, and ``clock`` is the same time on the monotonic clock."""
    return {"camera": camera, "at": at, "clock": clock}


def describe_changes(frame: Mapping[str, Any]) -> str:
    """Formats the frame's changed counts as readable text."""
    return f"{frame['camera']}: " + ", ".join(f"{label} {change['before']} -> {change['now']}" for label, change in frame["changes"].items())


def is_stale(frame: Mapping[str, Any]) -> bool:
    """Returns whether the frame is too old to process. A reboot resets the monotonic clock, so a frame from the future is stale too."""
    return abs(time.monotonic() - frame["clock"]) > MAX_AGE_SECONDS
