"""Loads the model's weights, and downloads them from Hugging Face if necessary."""

import logging
import os
from pathlib import Path

from dinov2 import PATCH_PIXELS, Dinov2
from PIL import Image
from readymade.retry import log, one_line

MODEL, FILE = "facebook/dinov2-small", "model.safetensors"


def load(folder: Path | None, models: Path) -> Dinov2:
    """Loads the model from `folder`. If that is None, uses the copy under `models`, downloading it if needed. Exits if the model is
    unusable.
    """
    file = folder / FILE if folder else downloaded(models)
    try:
        model = Dinov2(file)
        # Fail at startup on a wrong model, or every kanban would be dead-lettered.
        model.patches(Image.new("RGB", (PATCH_PIXELS, PATCH_PIXELS)), PATCH_PIXELS)
    except (OSError, KeyError, ValueError) as error:
        raise SystemExit(f"{file} can't be used: {one_line(error)}; replace it with the file from {MODEL}") from None
    return model


def downloaded(models: Path) -> Path:
    """Returns the model's path under `models`, and downloads it only if it is missing. Exits if the download fails."""
    file = models / MODEL / FILE
    if file.exists():
        return file
    log.info("downloads %s into %s", MODEL, file.parent)
    os.environ.update(HF_HOME=str(models), HF_HUB_DISABLE_TELEMETRY="1", HF_HUB_DISABLE_PROGRESS_BARS="1")
    logging.getLogger("httpx2").setLevel(logging.WARNING)  # The library logs every request, including signed URLs.
    import huggingface_hub  # Imported late, because it reads its environment variables on import.

    try:
        with open(partial_file := huggingface_hub.hf_hub_download(MODEL, FILE, local_dir=file.parent / ".part"), "rb") as file_to_sync:
            os.fsync(file_to_sync.fileno())
        os.replace(partial_file, file)
    except Exception as error:  # noqa: BLE001  The hub's client also passes on the errors of its HTTP library.
        if not file.exists():  # another instance may have finished the download first
            raise SystemExit(f"{MODEL} can't be downloaded: {one_line(error)}; without internet, copy its {FILE} here and set 'model'") from None
    return file
