"""Recognises and greets guests who have consented. Nothing is stored about other people; the newest frame is held only in memory.

Do not use this for access control: a photo deceives it, and it can mistake one person for another.
"""

import logging
import os
import threading
import time
from collections.abc import Callable
from pathlib import Path

import aion
import topics
from aion.log import to_standard_output
from aion.static import StaticError
from guest_files import GuestFiles
from recognition import FaceModel, Greeting, Guest, recognise

MAX_NAME_CHARS = 60  # as in pages/index.html
MAX_FRAME_GAP_SECONDS = 5.0  # the face is taken from a frame this close to the time of the consent
MODEL_RETRY_SECONDS = 60.0

log = logging.getLogger("guests")


class Guests:
    """Handles camera frames and requests from the page. Until a model is loaded, it recognises nobody, but the desk keeps working."""

    def __init__(self, files: GuestFiles, consent: str) -> None:
        self.model: FaceModel | None = None
        self._files = files
        self._consent = consent
        self._greeting = Greeting()
        self._frame, self._frame_time = b"", 0.0

    def handle(self, work: aion.Work) -> None:
        """Handles a frame, or a request of the form `{"guest": NAME, "consent": TEXT}` or `{"guest": NAME, "forget": true}`."""
        request, name = work.kanban.metadata, work.kanban.metadata.get("guest")
        if "frame" in work.payloads:
            self._handle_frame(work)
        elif not (isinstance(name, str) and name.strip() and len(name) <= MAX_NAME_CHARS):
            work.finish({"refused": "no name"})
        elif request.get("forget"):
            self._files.forget(name)
            self._greeting = Greeting()
            work.finish({"forgotten": True})
        elif request.get("consent") != self._consent:
            work.finish({"refused": "no consent"})
        else:
            refusal = self._remember(name, work)
            work.finish({"refused": refusal} if refusal else {"remembered": True})

    def _handle_frame(self, work: aion.Work) -> None:
        """Keeps the frame for a later consent, and sends a kanban if the guest to greet has changed."""
        try:
            self._frame, self._frame_time = work.payload("frame"), work.kanban.metadata["at"]
        except aion.PayloadGone:
            return
        name = None
        # No face is analysed until at least one guest has consented.
        if self.model and (guests := self._files.guests_for_model(self.model.name)):
            name = recognise(self.model.embeddings(self._frame), guests, self.model.limit)
        if self._greeting.update(name, work.kanban.metadata["clock"]):
            work.finish({"guest": self._greeting.name}, key="greeting")

    def _remember(self, name: str, work: aion.Work) -> str:
        """Stores the face in the newest frame. Returns an empty string, or on failure a key of REFUSALS in pages/guests.js."""
        if not self.model:
            return "unavailable"
        # A delayed or redelivered request must not store the face of another person who is at the desk by now.
        requested_at = int(work.flow.replace("-", "")[:12], 16) / 1000  # a flow id starts with its creation time in milliseconds
        faces = self.model.embeddings(self._frame) if abs(requested_at - self._frame_time) <= MAX_FRAME_GAP_SECONDS else []
        if len(faces) != 1:
            return "several faces" if faces else "no face"
        try:
            self._files.remember(Guest(name, faces[0]), self.model.name, self._consent)
        except (OSError, StaticError) as error:
            work.log.warning("a guest can't be remembered: %s", error)
            return "unavailable"
        return ""


def main(load_model: Callable[[], FaceModel]) -> None:
    """Handles kanban while the model loads in the background. On failure, `load_model` raises OSError with a readable message."""
    environment, consent = aion.Environment.current(), os.environ.get("CONSENT", "")
    to_standard_output(environment.service, environment.number)
    guests = Guests(GuestFiles(environment.data_path / "faces", topics.static), consent)

    def load_with_retries() -> None:
        has_warned = False
        while True:
            try:
                guests.model = guests.model or load_model()
                topics.publish("consent", {"text": consent})
                log.info("compares faces with %s", guests.model.name)
                return
            except (OSError, StaticError) as error:
                if not has_warned:
                    log.warning("the desk greets nobody, and tries again each minute: %s", error)
                has_warned = True
                time.sleep(MODEL_RETRY_SECONDS)

    # Clear the consent text on the page until the model is ready.
    topics.publish("consent", {})
    if consent:
        threading.Thread(target=load_with_retries, daemon=True).start()
    else:
        log.info("looks at no face, because 'env' has no CONSENT")
    aion.run(guests.handle)


if __name__ == "__main__":
    from sface import SFace

    main(lambda: SFace(Path(__file__).parent / os.environ.get("MODELS", "models")))
