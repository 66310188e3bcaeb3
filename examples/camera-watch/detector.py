"""Detects people, cars and other objects in each frame, and sends their bounding boxes with class and score."""

from __future__ import annotations

import logging
import time
from pathlib import Path

import aion
from watch import frames, pictures, settings, turn
from watch.boxes import to_metadata, without_dropped
from watch.closer import CroppingModel, cut_off_boxes
from watch.models import Model, open_model

log = logging.getLogger("detector")


class Detector:
    """Runs one object detection model on each frame."""

    def __init__(self, model: Model, min_score: float) -> None:
        """Only boxes that reach ``min_score`` are sent on."""
        self._model = model if isinstance(model, CroppingModel) else CroppingModel(model, 0)
        self._min_score = min_score

    def handle(self, work: aion.Work) -> None:
        """Detects the objects in one frame. Skips a stale, missing or corrupt frame, because the next frame is more useful than a retry."""
        if work.kanban.file_list:
            self._detect_in_file(work)
            return
        frame = work.kanban.metadata
        try:
            # The camera waits for this signal before it sends its next frame.
            turn.mark_taken(Path(work.kanban.data_path), work.id)
        except OSError as error:
            log.warning("the camera is not told that its frame was taken, and waits: %s", error)
        if frames.is_stale(frame):
            return
        try:
            picture = pictures.decode(work.payload("frame"), self._model.useful_side_pixels)
        except (aion.PayloadGone, aion.CacheError, OSError) as error:
            work.log.warning("passed over: %s", error)
            return
        if picture is None:
            work.log.warning("passed over: the frame is not a readable picture")
            return
        # The model may examine crops of the frame. "parts" are the examined regions, and "cut" are the boxes that a crop's border cut off.
        boxes, regions = self._model.detect_next(picture, self._min_score, frame["clock"])
        # The incoming metadata contains the payload reference, so copying the metadata forwards the frame.
        work.finish({**frame, "boxes": to_metadata(without_dropped(boxes)), "parts": regions, "cut": to_metadata(cut_off_boxes(boxes))})

    def _detect_in_file(self, work: aion.Work) -> None:
        """Processes a picture from `aionctl send detector --file /path/of/picture.jpg`, and sends it on like a camera frame."""
        path = Path(work.kanban.file_list[0])
        try:
            data = path.read_bytes()
        except OSError as error:
            raise aion.GiveUp(f"the picture can't be read: {error}") from error
        picture = pictures.decode(data, self._model.useful_side_pixels)
        if picture is None:
            raise aion.GiveUp(f"{path} is not a readable picture")
        frame = frames.create_metadata(path.name, time.time(), time.monotonic())
        work.finish({**frame, "boxes": to_metadata(self._model.look(picture, self._min_score))}, payloads={"frame": data})


def from_settings() -> tuple[CroppingModel, float]:
    """Returns the model and the minimum score that the environment variables specify."""
    model = open_model(settings.path("MODEL"), threads=int(settings.number("THREADS", 1, 1, 64)))
    return CroppingModel(model, int(settings.number("CLOSER_LOOKS", 1, 0, 9))), settings.number("LEAST_SCORE", 0.25, 0.01, 0.99)


def run(_: aion.Environment) -> None:
    """Loads the model and handles kanban until the process is stopped."""
    model, min_score = from_settings()
    log.info("looks with %s", model.name)
    aion.run(Detector(model, min_score).handle)


if __name__ == "__main__":
    settings.start(run)
