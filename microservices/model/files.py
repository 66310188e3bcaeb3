"""Determines which files a model needs, and downloads them from Hugging Face."""

import contextlib
import fcntl
import json
import logging
from collections.abc import Collection
from pathlib import Path
from typing import Any

from readymade.incoming import sync
from readymade.retry import one_line

# The task for each suffix of the architecture name in a model's config.json.
TASKS = {
    "WhisperForConditionalGeneration": "speech to text",
    "VisionEncoderDecoderModel": "reading text",
    "ForImageClassification": "classifying pictures",
    "ForSequenceClassification": "classifying texts",
    "ForObjectDetection": "detecting",
    "BertModel": "embedding texts",
    "RobertaModel": "embedding texts",
    "MPNetModel": "embedding texts",
}
# The file names that Hugging Face's exporter uses for each network of a model, in order of preference.
SINGLE_NETWORK = (("model.onnx",),)
ENCODER_DECODER = (("encoder_model.onnx",), ("decoder_model_merged.onnx", "decoder_model.onnx"))
POOLING_CONFIG = "1_Pooling/config.json"  # where Sentence Transformers specifies how tokens are pooled into one embedding
EXPORTERS = ("Xenova", "onnx-community")  # accounts that publish Hugging Face's ONNX exports under the original name

log = logging.getLogger("model")


class UnusableModelError(Exception):
    """The model can't be obtained or run. The message completes the phrase "the model NAME ..."."""


def config_of(folder: Path) -> dict[str, Any]:
    """Reads the model's config.json."""
    try:
        return dict(json.loads((folder / "config.json").read_bytes()))
    except (OSError, ValueError, TypeError) as error:
        raise UnusableModelError(f"has no readable config.json: {one_line(error)}; use a folder written by microservices/model/export") from None


def task_of(config: dict[str, Any]) -> str:
    """Returns the model's task, which is one of the values of TASKS."""
    architecture = str((config.get("architectures") or ["none"])[0])
    for suffix, task in TASKS.items():
        if architecture.endswith(suffix):
            return task
    raise UnusableModelError(f"has the architecture {architecture}; use a model whose architecture ends in one of {', '.join(TASKS)}")


def network_files(task: str, available: Collection[str]) -> list[str]:
    """Selects the ONNX files that the task needs from a model's files."""
    selected = []
    for names in ENCODER_DECODER if task in ("speech to text", "reading text") else SINGLE_NETWORK:
        paths = [prefix + name for name in names for prefix in ("", "onnx/") if prefix + name in available]
        if not paths:
            raise UnusableModelError(
                f"has no {names[0]}; run 'microservices/model/export MODEL FOLDER' on a larger machine, and set 'folder' to a copy"
            )
        selected.append(paths[0])
    return selected


def with_weights(onnx_files: list[str], available: Collection[str]) -> list[str]:
    """Returns the ONNX files and their external data files, which hold the weights of networks larger than 2 GB."""
    return [path for path in available if path.startswith(tuple(onnx_files))]


def list_files(folder: Path) -> list[str]:
    """Lists a local model's files as relative paths, like Hugging Face does."""
    return [str(file.relative_to(folder)) for file in (*folder.glob("*"), *folder.glob("onnx/*"))]


def ensure_downloaded(name: str, models: Path) -> Path:
    """Returns the model's folder under `models`, and downloads it only if it is missing. An existing folder is always complete."""
    folder = models / name
    if folder.is_dir():
        return folder
    unfinished = folder.with_name(f".{folder.name}.part")
    try:
        unfinished.parent.mkdir(parents=True, exist_ok=True)
        # Take a lock, because several instances may start at the same time.
        with open(folder.with_name(f".{folder.name}.lock"), "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not folder.is_dir():
                log.info("downloads %s into %s", name, folder)
                _download(name, unfinished)
                unfinished.rename(folder)
    except UnusableModelError:
        raise
    except Exception as error:  # noqa: BLE001  The hub's client also passes on the errors of its HTTP library.
        if getattr(getattr(error, "response", None), "status_code", 0) in (401, 403, 404):
            raise UnusableModelError("is not on Hugging Face, or needs a token; check 'name', or set HF_TOKEN in 'env'") from None
        raise UnusableModelError(
            f"can't be downloaded: {one_line(error)}; without internet, copy the model to this device and set 'folder'"
        ) from None
    return folder


def _download(name: str, folder: Path) -> None:
    import huggingface_hub  # Imported late, because it reads its environment variables on import.

    hub = huggingface_hub.HfApi()
    info = hub.model_info(name, timeout=30)
    available = [file.rfilename for file in info.siblings or ()]

    def fetch(path: str) -> None:
        hub.hf_hub_download(name, path, revision=info.sha, local_dir=folder)
        sync(folder / path)

    if "config.json" in available:
        fetch("config.json")
    task = task_of(config_of(folder))
    try:
        model_files = with_weights(network_files(task, available), available)
    except UnusableModelError:
        if export := _export_of(name, task, hub):
            raise UnusableModelError(f"has no ONNX files, but {export} is an ONNX export of it; use that as 'name'") from None
        raise
    for path in [
        path for path in available if path == POOLING_CONFIG or "/" not in path and path.endswith((".json", ".txt", ".model"))
    ] + model_files:
        fetch(path)


def _export_of(name: str, task: str, hub: Any) -> str | None:
    """Finds an ONNX export that claims to be derived from this model. It is only suggested: the user decides whether to trust it."""
    for export in (f"{owner}/{name.partition('/')[2]}" for owner in EXPORTERS):
        with contextlib.suppress(Exception):  # It is only a hint.
            info = hub.model_info(export, timeout=30)
            if f"base_model:{name}" in info.tags and network_files(task, [file.rfilename for file in info.siblings]):
                return export
    return None
