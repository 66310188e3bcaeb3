"""The last microservice of camera-watch: logs each change of a count or of a camera's state, and saves the frame of a changed count."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import aion
from aion.receiver import ATTEMPTS
from watch import frames, settings

MAX_PICTURES = 200  # the oldest are deleted first
WORKING = "there"  # the value of "state" for a camera that sends pictures


class Alert:
    """Reports changed counts and camera states. A camera outage is reported once when it starts and once when it ends."""

    def __init__(self, folder: Path) -> None:
        """Stores each camera's state in ``folder``, and the pictures in its subfolder ``alerts``. AION deletes old pictures after some
        days.
        """
        self._folder, self._picture_folder = folder, folder / "alerts"
        # Each camera's state and the id of the kanban that reported it. Also kept in memory, because the disk may be full.
        self._camera_states: dict[str, tuple[str, str]] = {}

    def handle(self, work: aion.Work) -> None:
        """Handles a kanban that carries either a changed count or a camera state."""
        metadata = work.kanban.metadata
        if "state" in metadata:
            self._report_state(work, metadata["camera"], metadata["state"])
            return
        files: list[str] = []
        try:
            if frame := work.payload("frame"):
                files = [str(self._save_picture(frame, metadata))]
        except (aion.PayloadGone, aion.CacheError, OSError) as error:
            if isinstance(error, aion.CacheError) and work.attempt < ATTEMPTS:
                raise  # retry, because the cache may be back soon
            work.log.warning("without a picture: %s", error)
        self._report(work, frames.describe_changes(metadata), files)

    def _report_state(self, work: aion.Work, camera: str, state: str) -> None:
        """Reports the camera's state if it has changed. A retry of the same kanban reports it again."""
        file = self._folder / f"{camera}.state"
        previous_state, reported_by = self._camera_states.get(camera) or read_state(file)
        if state == previous_state and work.id != reported_by:
            return
        self._camera_states[camera] = state, work.id
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            temp_file = file.with_suffix(".new")  # if the disk is full, the old file stays intact
            temp_file.write_text(f"{state} {work.id}")
            temp_file.replace(file)
        except OSError as error:
            work.log.warning("this state of %s is not known after a new start: %s", camera, error)
        self._report(work, f"{camera} {'sends pictures again' if state == WORKING else 'sends no pictures'}", [])

    @staticmethod
    def _report(work: aion.Work, text: str, files: list[str]) -> None:
        work.log.warning("%s", " ".join([text, *files]))
        # This example has no next microservice. In your pipeline, the alert could go to another device.
        work.finish({"alert": text, "at": work.kanban.metadata["at"]}, files=files)

    def _save_picture(self, frame: bytes, metadata: Mapping[str, Any]) -> Path:
        """Saves the annotated frame and deletes the oldest pictures. A retry overwrites the same file."""
        self._picture_folder.mkdir(parents=True, exist_ok=True)
        taken = datetime.fromtimestamp(metadata["at"], UTC)
        path = self._picture_folder / f"{taken:%Y-%m-%dT%H-%M-%S.%f}Z-{metadata['camera']}.jpg"
        path.write_bytes(frame)
        for old_picture in sorted(self._picture_folder.glob("*.jpg"))[:-MAX_PICTURES]:
            old_picture.unlink(missing_ok=True)
        return path


def read_state(file: Path) -> tuple[str, str]:
    """Returns the saved camera state and the id of the kanban that reported it. Without a valid file, assumes that the camera works."""
    words = file.read_text(errors="replace").split() if file.exists() else []
    return (words[0], words[1]) if len(words) == 2 else (WORKING, "")


def run(environment: aion.Environment) -> None:
    """Handles kanban until the process is stopped."""
    aion.run(Alert(environment.data_path).handle)


if __name__ == "__main__":
    settings.start(run)
