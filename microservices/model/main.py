"""Runs an ONNX model on the picture, audio, text or readings of each kanban, and forwards the kanban with the result."""

import contextlib
import functools
import logging
import os
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import aion
import files
import media
import memory
import zones
from aion.payloads import MEMBER
from aion.store import Seldom
from estimator import Estimator
from expectations import Expectations
from file_detector import FileDetector
from files import UnusableModelError
from frames import Examined, LivePicture, OutgoingPayloads, is_streamed
from network import Network
from overload import Overload
from providers import Runtime
from readings import ReadingsTask
from readymade import template
from readymade.bit_depth import SourceDepths
from readymade.model_input import inputs, picture
from readymade.retry import TryLater, one_line
from readymade.service import Service
from readymade.settings import load
from readymade.stillness import STREAM_FIELD
from settings import ModelSettings
from still_scene import StillScene

LIBRARY_MIB = 200  # MiB that the libraries use without a model
BLANK_FAULT = "the picture is blank, so the model gives no result; check the camera's lens and the light"
MAX_CORNERS = 100  # per zone, as in settings.json
FORGET_STREAM_SECONDS = 10  # a stream without a new picture for so long has ended, because cameras refresh theirs sooner

log = logging.getLogger("model")


class Inference:
    """Loads and tests a model, and applies it to kanban. The constructor raises UnusableModelError."""

    def __init__(self, service: Service, settings: ModelSettings, path: Path) -> None:
        self._service = service
        self._settings = settings
        self._has_logged_skipping, self._skip_log = False, Seldom()
        self._zone = zones.points(settings.get("zone", ""), "zone", 0, MAX_CORNERS)
        expectations = Expectations()
        self._shapes = [("", self._zone), *expectations.shapes]
        self._streams: dict[str, tuple[StillScene, Examined, float]] = {}  # with `skipStill`: the last picture, and when it was examined
        self._payloads = OutgoingPayloads(service.here)
        self._live = LivePicture(service.here) if expectations.is_tracked else None
        self._is_tracked, self._overload = expectations.is_tracked, Overload(time.monotonic())
        self._blank_sources: set[str] = set()  # the senders whose latest picture was blank
        self._depths = SourceDepths(service.here.data_path / ".bit-depths", settings.get("bits", 0))
        self.runtime = Runtime(settings["provider"], settings["threads"], service.here.data_path / "engines")
        self.task = "readings" if "fields" in settings else "detecting" if "file" in settings else files.task_of(files.config_of(path))
        if self._zone and self.task != "detecting":
            raise UnusableModelError(f"is for {self.task}; remove 'zone', or use a detector")
        if "file" in settings and not path.is_file():
            raise UnusableModelError(f"is missing; copy it to {path}")
        self._run: Any = self._from_file(path) if "file" in settings else self._from_folder(path)
        self._label_fault = ""
        if self.task == "detecting":
            labels = self._run.labels if isinstance(self._run, FileDetector) else list(files.config_of(path).get("id2label", {}).values())
            log.info("the model's labels are: %s", ", ".join(filter(None, labels)))
            self._label_fault = expectations.missing_label(labels) if labels else ""

    def _from_file(self, file: Path) -> FileDetector | ReadingsTask:
        if not (fields := self._settings.get("fields")):
            return FileDetector(file, self.runtime, self._settings, self._zone)
        try:
            session = self.runtime.open(file)
        except Exception as error:  # noqa: BLE001  The library has no common class of errors.
            raise UnusableModelError(f"can't be opened: {one_line(error)}; export it with skl2onnx") from None
        return ReadingsTask(Estimator(session, fields), fields)

    def _from_folder(self, folder: Path) -> Any:
        onnx_files = files.network_files(self.task, present := files.list_files(folder))
        needed = LIBRARY_MIB + sum((folder / path).stat().st_size for path in files.with_weights(onnx_files, present)) // 2**20
        if needed > (free := memory.available_mib()):
            raise UnusableModelError(f"needs more than {needed} MiB of memory, and {free} MiB are available; use a smaller model")
        log.info("loading %s, which needs more than %d MiB of memory; %d MiB are available", folder, needed, free)
        import tasks  # Imported late, because it takes seconds and reads environment variables on import.

        try:
            networks = [Network(self.runtime.open(folder / path)) for path in onnx_files]
            run = tasks.TASKS_BY_NAME[self.task](tasks.Model(folder, files.config_of(folder), networks, self._settings))
            # Fail at startup if the model can't run, or every kanban would be dead-lettered.
            run(run.sample_input())
        except UnusableModelError:
            raise
        except Exception as error:  # noqa: BLE001  The libraries have no common class of errors.
            raise UnusableModelError(f"does not run: {type(error).__name__}: {one_line(error)}; export it with microservices/model/export") from None
        return run

    def trouble(self) -> str:
        """Returns the problem that an operator needs to know about, or an empty string."""
        if self.task == "readings" and (trouble := str(self._run.trouble())):
            return trouble
        if sources := sorted(self._blank_sources):
            return f"{', '.join(sources)}: {BLANK_FAULT}"
        return self._label_fault or self.runtime.trouble()

    def warning(self) -> str:
        """Returns a problem despite which the model gives results, or an empty string."""
        return self._overload.alert(time.monotonic()) or self._depths.warning()

    def handle(self, work: aion.Work) -> None:
        """Sends one output kanban for each input in this kanban."""
        start = time.monotonic()
        ask_for_next_frame(work)
        try:
            self._infer(work)
        except aion.PayloadGone:
            # A camera deletes a shared frame if one of its readers lags behind. Any other missing payload is an error.
            if not is_streamed(work) or all(reference.readers == 1 for reference in work.payloads.values()):
                raise
            self._skip_log.warning("skipping frames that the camera connector deleted while this microservice was not reading")
        if self._is_tracked and is_streamed(work) and not work.here.trial:
            self._overload.record(str(work.kanban.metadata["camera"]), start, time.monotonic())

    def _infer(self, work: aion.Work) -> None:
        if self._is_too_old(work):
            if self.task == "readings":
                self._run(work)  # Record its values anyway, because later readings may contain only the changes.
            return
        metadata = dict(work.kanban.metadata)
        if is_last_service := "AION_LAST_SERVICE" in os.environ:
            # No service follows, so drop the payload references, which makes the client library delete the payloads. The `browser`
            # connector waits for that before it captures more frames.
            metadata.pop(MEMBER, None)
        for result, file_list, examined in self._results(work):
            if examined and self._check_blank(work, examined):
                continue
            if examined and self._live:
                self._live.show(examined)
            outgoing = {} if is_last_service else self._payloads.for_output(work, examined)
            work.finish({**metadata, **result}, success=True, files=file_list, data_path=work.kanban.data_path, payloads=outgoing)
        # Dead-letter a kanban whose pictures were all blank, unless it is from a camera, whose frames would flood the dead-letter queue.
        if self._blank_sources and not work.outputs and "camera" not in metadata:
            raise aion.GiveUp(BLANK_FAULT)

    def _check_blank(self, work: aion.Work, examined: Examined) -> bool:
        """Returns whether to withhold the result because the picture is blank. Such a result could wrongly clear an alarm.

        Also updates `_blank_sources`. A classifier's result is withheld only for a camera's frame. A classifier of other pictures may be
        meant to recognize blank ones.
        """
        could_clear_alarm = examined.has_no_objects or ("label" in examined.result and "camera" in work.kanban.metadata)
        should_withhold = could_clear_alarm and examined.is_blank
        self._blank_sources = self._blank_sources | {work.sender} if should_withhold else self._blank_sources - {work.sender}
        return should_withhold

    def _results(self, work: aion.Work) -> Iterator[tuple[dict[str, Any], tuple[str, ...], Examined | None]]:
        """Yields, for each input in the kanban, the model's result, the files to forward, and the picture if the input is one."""
        if self.task == "readings":
            if result := self._run(work):
                yield result, tuple(work.kanban.file_list), None
            return
        if self.task in ("classifying texts", "embedding texts"):
            yield self._run(template.fill(self._settings["text"], work)), tuple(work.kanban.file_list), None
            return
        for data, file_list in inputs(work, self._settings.get("payload")):
            examined = None if self.task == "speech to text" else self._examine_if_new(work, data)
            yield examined.result if examined else self._run(self._pieces(data, work)), file_list, examined

    def _examine_if_new(self, work: aion.Work, data: bytes) -> Examined:
        """Examines a picture, unless its camera has `skipStill` and repeats the last one."""
        stream, _, period = str(work.kanban.metadata.get(STREAM_FIELD, "")).partition("/")
        if not period:
            return self._examine(work, data, None)
        scene, examined, _ = self._streams.get(stream) or (StillScene(), None, 0)
        if examined is None or examined.data != data or scene.period != period:
            scene.period, now = period, time.monotonic()
            examined = self._examine(work, data, scene)
            self._streams = {name: kept for name, kept in self._streams.items() if now - kept[2] < FORGET_STREAM_SECONDS}
            self._streams[stream] = scene, examined, now
        return examined

    def _examine(self, work: aion.Work, data: bytes, scene: StillScene | None) -> Examined:
        image = picture(data, functools.partial(self._depths.fit, str(work.kanban.metadata.get("camera", work.sender))))
        result = self._run(image, scene) if isinstance(self._run, FileDetector) else self._run(image)
        has_no_objects = result.get("boxes") == []
        if self._zone:  # An object's position is the bottom centre of its box, kept just inside the picture's lower edge.
            feet = (((box["box"][0] + box["box"][2]) / 2, min(box["box"][3], 0.9999)) for box in result["boxes"])
            result["boxes"] = [box for box, foot in zip(result["boxes"], feet, strict=True) if zones.inside(foot, self._zone)]
        return Examined(data, image, result, has_no_objects, self._shapes)

    def _is_too_old(self, work: aion.Work) -> bool:
        """Returns whether the kanban is older than `maxAge`. A dry run (`trial`) replays old kanban, so it skips none."""
        limit = self._settings.get("maxAge")
        is_old = limit is not None and not work.here.trial and (datetime.now(UTC) - template.flow_start(work)).total_seconds() > limit
        if is_old and not self._has_logged_skipping:
            log.info("skipping kanban that are older than %d s ('maxAge')", limit)
            self._has_logged_skipping = True
        return is_old

    def _pieces(self, data: bytes, work: aion.Work) -> Iterator[Any]:
        """Yields a recording in pieces. A long one takes minutes, so this reports progress and requeues the kanban on shutdown."""
        seconds = 0.0
        for piece in media.audio_pieces(data):
            if self._service.stopping.is_set():
                raise TryLater("the microservice stopped in the middle of a recording")
            if seconds:
                work.progress(0, f"has heard {seconds:.0f} s")
            yield piece
            seconds += len(piece) / media.SAMPLE_RATE


def ask_for_next_frame(work: aion.Work) -> None:
    """Requests the next frame from the camera of examples/camera-watch.

    That camera sends a frame only after the id of its last kanban appears in the file `taken`.
    """
    if "camera" not in work.kanban.metadata or STREAM_FIELD in work.kanban.metadata:  # only the built-in connector sets the latter
        return
    if (folder := Path(work.kanban.data_path).resolve()).parent == work.here.data_path.parent.resolve():
        with contextlib.suppress(OSError):
            folder.mkdir(parents=True, exist_ok=True)
            # Overwrite in place, because ext4 writes a file to disk at once if it was emptied first.
            with os.fdopen(os.open(folder / "taken", os.O_WRONLY | os.O_CREAT, 0o666), "wb") as file:
                file.truncate(file.write(work.id.encode()))


def main() -> None:
    settings, service = load(__file__, ModelSettings), Service()
    models = Path(os.environ.setdefault("HF_HOME", str(service.here.home / "ready-made" / "models")))
    os.environ |= {"HF_HUB_DISABLE_TELEMETRY": "1", "HF_HUB_DISABLE_PROGRESS_BARS": "1", "TRANSFORMERS_VERBOSITY": "error"}
    # The library logs every request, including signed URLs.
    logging.getLogger("httpx2").setLevel(logging.WARNING)
    name = settings.get("name") or settings.get("file") or settings["folder"]
    try:
        path = files.ensure_downloaded(name, models) if "name" in settings else Path(os.environ.get("AION_SERVICES_DIR", ""), name)
        inference = Inference(service, settings, path)
    except UnusableModelError as error:
        # AION restarts the process with backoff, and shows this message as the reason.
        raise SystemExit(f"the model {name} {error}") from None
    log.info("%s is ready for %s, and needs %d MiB of memory", name, inference.task, memory.peak_mib())
    log.info("the model runs on %s", inference.runtime.active_provider())
    if trouble := inference.trouble():
        log.warning("%s", trouble)
    service.outage, service.warning = inference.trouble, inference.warning
    service.run(deliver=inference.handle)


if __name__ == "__main__":
    main()
