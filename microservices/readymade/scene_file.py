"""Stores what a camera normally sees (its usual scene). Otherwise a lens that is covered during a restart would be learned as normal."""

import contextlib
import threading
from pathlib import Path

from readymade.scene_memory import SceneMemory

# The time between two saves starts at one second, and doubles up to this limit.
MAX_SAVE_INTERVAL_SECONDS = 3600


def load_and_autosave(file: Path, stopping: threading.Event) -> SceneMemory:
    """Loads the scene, and saves it in the background until the process stops."""
    memory = SceneMemory()
    with contextlib.suppress(OSError):
        memory = SceneMemory(file.read_bytes())

    def save(pause: int = 1) -> None:
        while not stopping.wait(pause):
            if scene := memory.to_bytes():
                pause = min(pause * 2, MAX_SAVE_INTERVAL_SECONDS)
                with contextlib.suppress(OSError):
                    file.parent.mkdir(parents=True, exist_ok=True)
                    (partial_file := file.with_name(".scene")).write_bytes(scene)
                    partial_file.replace(file)

    threading.Thread(target=save, daemon=True).start()
    return memory
