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
from watch.boxes import Box, Region, from_metadata, to_metadata
from watch.counting import ObjectCounter
from watch.hiding import PersonBlurrer
from watch.page import Page
from watch.tracker import includes_full_frame
from zones import Point, points

log = logging.getLogger("counter")


class Counter:
    """Counts the objects in the frames of one camera. Each counter instance serves the camera with the same instance number."""

    def __init__(self, object_counter: ObjectCounter, blurrer: PersonBlurrer, page: Page, zone: Sequence[Point]) -> None:
        """``zone`` is the area or line to draw on the frames."""
        self._object_counter, self._blurrer, self._page, self._zone = object_counter, blurrer, page, zone

    async def handle(self, work: aion.Work) -> None:
        """Counts the objects in one frame. Sends a kanban only if a new count has lasted as long as the setting MOMENT_SECONDS."""
        frame = work.kanban.metadata
        # Skip a stale frame, except on a retry, which may still have a change to report.
        if work.attempt == 1 and frames.is_stale(frame):
            return
        # The detector may examine crops instead of the whole frame. In the metadata, "parts" are the examined regions, and "cut" are the
        # boxes that a crop's border cut off. "clock" is the frame's monotonic time, and "at" is its wall-clock time.
        boxes, regions = from_metadata(frame["boxes"]), frame.get("parts", ())
        result = self._object_counter.update(boxes, frame["clock"], regions)
        boxes_to_blur = self._blurrer.update(boxes, frame["clock"], regions, from_metadata(frame.get("cut", ())))
        # If the setting COUNT matches none of the labels that the model produces, `unmatched_labels` lists those labels once.
        if result.unmatched_labels:
            log.warning("nothing of COUNT was seen so far; the model names: %s", ", ".join(result.unmatched_labels))
        fully_examined = includes_full_frame(regions)
        # Loading the frame is the most expensive step, so skip it if possible. The page shows only frames that the model has examined
        # completely, because unexamined regions must be blurred.
        if not result.changes and not (fully_examined and self._page.needs_frame()):
            return
        try:
            jpeg = await work.async_payload("frame")
        except (aion.PayloadGone, aion.CacheError, OSError) as error:
            if result.changes and isinstance(error, aion.CacheError) and work.attempt < ATTEMPTS:
                raise  # retry, because the cache may be back soon
            work.log.warning("without its picture: %s", error)
            jpeg = b""
        counts_text = ", ".join(f"{label}: {number}" for label, number in result.counts.items())
        capture_time = time.strftime("%Y-%m-%d %H:%M:%S %Z", time.localtime(frame["at"]))
        if jpeg and fully_examined:
            self._page.show(lambda: self._render(jpeg, boxes_to_blur, regions, result.boxes_to_draw, f"{capture_time}  {counts_text}"))
        if result.changes:
            changes = {label: {"before": before, "now": now} for label, (before, now) in result.changes.items()}
            metadata: Mapping[str, Any] = {**frame, "boxes": to_metadata(result.boxes), "changes": changes}
            picture = await asyncio.to_thread(
                self._render, jpeg, boxes_to_blur, regions, result.boxes_to_draw, f"{capture_time}  {frames.describe_changes(metadata)}"
            )
            # Store a new payload: the camera's frames expire within minutes, and an alert may be queued for longer.
            work.finish(metadata, key="changed", payloads={"frame": picture})

    def _render(self, frame: bytes, boxes_to_blur: Sequence[Box], regions: Sequence[Region], boxes: Sequence[Box], text: str) -> bytes:
        """Returns the frame as JPEG with people blurred and boxes drawn, or empty bytes if it can't be decoded."""
        picture = pictures.decode(frame)
        if picture is None:
            return b""
        self._blurrer.blur(picture, boxes_to_blur, regions)
        pictures.draw(picture, boxes, self._zone, text)
        return pictures.encode(picture)


def from_settings() -> tuple[ObjectCounter, PersonBlurrer, Sequence[Point]]:
    """Creates the counting logic, the blurring logic, and the area or line from the environment variables."""
    area = points(settings.text("AREA"), "AREA", 3, 100) if settings.text("AREA") else []
    line = points(settings.text("LINE"), "LINE", 2, 2) if settings.text("LINE") else []
    if area and line:
        raise ValueError("AREA and LINE are both set; it counts in an area or over a line, so leave one of them out")
    labels = [label.strip() for label in settings.text("COUNT", "person, car").split(",") if label.strip()]
    object_counter = ObjectCounter(labels, settings.number("MOMENT_SECONDS", 3, 0, 3_600), settings.number("SURE_SCORE", 0.4, 0.01, 0.99), area, line)
    return object_counter, PersonBlurrer(settings.choice("BLUR", hiding.BLUR_MODES)), area or line


def run(environment: aion.Environment) -> None:
    """Serves the page and handles kanban until the process is stopped."""
    object_counter, blurrer, zone = from_settings()
    page = Page(int(settings.number("PAGE_PORT", 11088, 1, 65_000)) + environment.number - 1)
    page.start()
    aion.run(Counter(object_counter, blurrer, page, zone).handle)


if __name__ == "__main__":
    settings.start(run)
