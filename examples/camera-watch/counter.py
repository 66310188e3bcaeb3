"""Counts people and cars in an area or over a line, and shows the latest frame in the browser."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Mapping, Sequence
from typing import Any

import aion
from aion.receiver import ATTEMPTS
from watch import frames, hiding, pictures, settings
from watch.boxes import Box, Part, from_fields, to_fields
from watch.counting import Counting
from watch.hiding import Hiding
from watch.page import Page
from watch.tracker import sees_all
from zones import Point, points

log = logging.getLogger("counter")


class Counter:
    """Counts objects in the frames of one camera: the camera with the same instance number."""

    def __init__(self, counting: Counting, hiding: Hiding, page: Page, place: Sequence[Point]) -> None:
        """``place`` is the area or line to draw on the frames."""
        self._counting, self._hiding, self._page, self._place = counting, hiding, page, place

    async def handle(self, work: aion.Work) -> None:
        """Counts the objects in one frame. Sends a kanban only if a new count has lasted as long as the setting MOMENT_SECONDS."""
        frame = work.kanban.metadata
        # Skip a stale frame, except on a retry, which may still have a change to report.
        if work.attempt == 1 and frames.old(frame):
            return
        # The detector may examine crops instead of the whole frame. In the metadata, "parts" are the examined regions, and "cut" are the
        # boxes that a crop's border cut off. "clock" is the frame's monotonic time, and "at" is its wall-clock time.
        boxes, parts = from_fields(frame["boxes"]), frame.get("parts", ())
        seen = self._counting.see(boxes, frame["clock"], parts)
        hidden = self._hiding.see(boxes, frame["clock"], parts, from_fields(frame.get("cut", ())))
        # The result lists the labels that the model produces, if none of them is in the setting COUNT.
        if seen.strangers:
            log.warning("nothing of COUNT was seen so far; the model names: %s", ", ".join(seen.strangers))
        fully_examined = sees_all(parts)
        # Loading the frame is the most expensive step, so skip it if possible. The page shows only frames that the model has examined
        # completely, because unexamined regions must be blurred.
        if not seen.changes and not (fully_examined and self._page.wanted()):
            return
        try:
            data = await work.async_payload("frame")
        except (aion.PayloadGone, aion.CacheError, OSError) as error:
            if seen.changes and isinstance(error, aion.CacheError) and work.attempt < ATTEMPTS:
                raise  # retry, because the cache may be back soon
            work.log.warning("without its picture: %s", error)
            data = b""
        numbers = ", ".join(f"{label}: {number}" for label, number in seen.numbers.items())
        taken = time.strftime("%Y-%m-%d %H:%M:%S %Z", time.localtime(frame["at"]))
        if data and fully_examined:
            self._page.show(lambda: self._render(data, hidden, parts, seen.drawn, f"{taken}  {numbers}"))
        if seen.changes:
            changes = {label: {"before": before, "now": now} for label, (before, now) in seen.changes.items()}
            facts: Mapping[str, Any] = {**frame, "boxes": to_fields(seen.boxes), "changes": changes}
            picture = await asyncio.to_thread(self._render, data, hidden, parts, seen.drawn, f"{taken}  {frames.changed(facts)}")
            # Store a new payload: the camera's frames expire within minutes, and an alert may be queued for longer.
            work.finish(facts, key="changed", payloads={"frame": picture})

    def _render(self, frame: bytes, hidden: Sequence[Box], parts: Sequence[Part], boxes: Sequence[Box], text: str) -> bytes:
        """Returns the frame as JPEG with people blurred and boxes drawn, or empty bytes if it can't be decoded."""
        picture = pictures.read(frame)
        if picture is None:
            return b""
        self._hiding.hide(picture, hidden, parts)
        pictures.draw(picture, boxes, self._place, text)
        return pictures.write(picture)


def by_settings() -> tuple[Counting, Hiding, Sequence[Point]]:
    """Creates the counting logic, the blurring logic, and the area or line from the environment variables."""
    area = points(settings.text("AREA"), "AREA", 3, 100) if settings.text("AREA") else []
    line = points(settings.text("LINE"), "LINE", 2, 2) if settings.text("LINE") else []
    if area and line:
        raise ValueError("AREA and LINE are both set; it counts in an area or over a line, so leave one of them out")
    labels = [label.strip() for label in settings.text("COUNT", "person, car").split(",") if label.strip()]
    counting = Counting(labels, settings.number("MOMENT_SECONDS", 3, 0, 3_600), settings.number("SURE_SCORE", 0.4, 0.01, 0.99), area, line)
    return counting, Hiding(settings.choice("BLUR", hiding.CHOICES)), area or line


def run(here: aion.Environment) -> None:
    """Serves the page and handles kanban until the process is stopped."""
    counting, hidden, place = by_settings()
    page = Page(int(settings.number("PAGE_PORT", 11088, 1, 65_000)) + here.number - 1)
    page.start()
    aion.run(Counter(counting, hidden, page, place).handle)


if __name__ == "__main__":
    settings.start(run)
