"""Stores each guest as a file, plus a static kanban that refers to the file. AION retains a static kanban until it is deleted.

The static kanban lets `aionctl erase person` find the file, even after the guest's consent has expired from the kanban log. Nothing is
cached in memory, so recognition stops as soon as the file is deleted.
"""

import contextlib
import json
import uuid
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import aion
from aion.static import StaticKanban
from recognition import Guest

TOPIC = "guests"


class GuestFiles:
    """Stores guests in one folder. The methods raise OSError and StaticError."""

    def __init__(self, folder: Path, static: StaticKanban) -> None:
        self._folder = folder
        self._static = static

    def guests_for_model(self, model: str) -> list[Guest]:
        """Returns the guests whose embeddings were computed by this model."""
        return [Guest(record["guest"], record["embedding"]) for _, record in self._read_files() if record["model"] == model]

    def remember(self, guest: Guest, model: str, consent: str) -> None:
        """Stores a guest, together with the consent text that the guest has agreed to."""
        file = self._folder / f"{uuid.uuid4()}.json"
        # Store the reference first, so that a crash can't leave a file that an erasure would miss.
        self._static.keep(TOPIC, aion.Kanban(metadata={"guest": guest.name}, file_list=(str(file),)))
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        agreed_at = datetime.now(UTC).isoformat(timespec="seconds")
        file.write_text(
            json.dumps({"guest": guest.name, "consent": consent, "agreed": agreed_at, "model": model, "embedding": list(guest.embedding)})
        )

    def forget(self, name: str) -> None:
        """Deletes all guests of this name."""
        for file, record in self._read_files():
            if record["guest"] == name:
                file.unlink(missing_ok=True)
        for entry in self._static.list(TOPIC):
            if entry.kanban.metadata.get("guest") == name:
                self._static.delete(TOPIC, entry.id)

    def _read_files(self) -> Iterator[tuple[Path, dict[str, Any]]]:
        for file in self._folder.glob("*.json"):
            with contextlib.suppress(FileNotFoundError, ValueError):  # erased just now, or cut short by a power failure
                yield file, json.loads(file.read_bytes())
