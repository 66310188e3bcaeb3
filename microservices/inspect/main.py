"""Learns from a folder of good pictures, and forwards each kanban with a verdict on its picture.

Each product (kind of part) has a `Judge`, which scores how much a picture differs from the good ones. A good picture scores about 1. A
picture that scores above `judge.limit` is a reject. A picture above `judge.usual_limit` may show a flaw, even if the tolerance lets it
pass. Without the setting `product`, there is a single product with an empty name.

A kanban with `teach: good` or `teach: bad` adds its picture to the examples instead, which is called a teaching. If a button on an
operator's screen sent the kanban, the field `aionPage` names the page and the user. The field `shown` then holds the metadata that the
screen displayed.
"""

import logging
import os
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, NotRequired, TypedDict

# More threads would busy-wait on cores that the rest of the pipeline needs. numpy reads this variable on import.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

import aion
import numpy as np
import weights
from aion.payloads import MEMBER
from aion.store import Seldom
from dinov2 import Dinov2
from masks import apply_mask, load_masks
from picture_files import file_name, mark_anomalies, save_reject
from PIL import Image
from products import BLANK_FAULT, MAX_PICTURES, Product, ProductCache, visible_entries
from readymade import template
from readymade.model_input import inputs
from readymade.service import Service
from readymade.settings import load
from scoring import is_blank, thumbnail
from teachings import KINDS, Teachings

SCAN_INTERVAL_SECONDS = 2.0  # time between scans of the folders
FOLDER_NAME = re.compile(r"(?!\.)[^/\x00-\x1f\ud800-\udfff]{1,63}")
# A second press of a screen's button confirms a teaching if it comes within this window. A faster press does not count, because the user
# can't have read the question yet.
MIN_CONFIRM_DELAY, MAX_CONFIRM_DELAY = timedelta(seconds=1), timedelta(minutes=1)
FROZEN_FAULT = "the picture is a copy of the one before, so the camera is probably frozen; restart the camera"

log = logging.getLogger("inspect")


class InspectSettings(TypedDict):
    pictures: str
    product: NotRequired[str]
    # Scales the learned limit, in percent.
    tolerance: int
    pixels: int
    mask: NotRequired[str]
    payload: NotRequired[str]
    bits: NotRequired[int]
    model: NotRequired[str]


class Inspection:
    """An inspection station, which judges pictures and can be taught new ones."""

    def __init__(self, service: Service, settings: InspectSettings, model: Dinov2) -> None:
        self._service = service
        self._settings = settings
        self._model = model
        self._masks = load_masks(resolve_path(settings["mask"])) if "mask" in settings else {}
        # Taught pictures are stored separately, because `pictures` may be read-only. All instances share this folder, and backups include
        # hidden folders.
        self._teachings = Teachings(service.here.data_path.with_name(f"{service.here.service}_1") / ".taught")
        self._folders = resolve_path(settings["pictures"]), self._teachings.folder
        self._products = ProductCache(self._new_product)
        self._write_log, self._list_log = Seldom(), Seldom()
        self._pending_confirmations: dict[tuple[str, ...], datetime] = {}  # when each confirmation was requested, keyed by user, product and picture
        self._last_picture: tuple[bytes, object] = b"", None  # the picture's bytes, and the kanban id and file that identify a retry
        self._fault, service.warning = "", self._products.depth_warning

    def trouble(self) -> str:
        """Returns why the verdicts can't be trusted, or an empty string."""
        return self._fault or self._products.warning()

    def watch_folders(self) -> None:
        """Polls the picture folders and learns from changes until the process stops."""
        while not self._service.stopping.is_set():
            try:
                self._teachings.sync_with_files()
            except aion.GiveUp as error:
                self._list_log.warning("could not update the list of taught pictures: %s", error)
            subfolders = (entry.name for folder in self._folders for entry in visible_entries(folder) if entry.is_dir())
            self._products.learn(list(subfolders) if "product" in self._settings else [""])
            self._service.stopping.wait(SCAN_INTERVAL_SECONDS)

    def handle(self, work: aion.Work) -> None:
        """Sends a verdict for each picture in the kanban, unless the kanban teaches pictures or undoes a teaching."""
        metadata = work.kanban.metadata
        if isinstance(teach := metadata.get("teach"), dict) and "undo" in teach:
            name = self._teachings.undo(number := template.as_text(teach["undo"])[:30], user_of(work))
            log.info("undid teaching number %s", number)
            self._products.get(name).learn()
            return
        name = self._product_name(work)
        pictures = inputs(work, None if "shown" in metadata else self._settings.get("payload"))
        if teach in KINDS:
            for data, files in pictures:
                # A reject comes with a second picture in which the defect is marked. Don't learn from that picture.
                if not any(file.endswith(".marked.jpg") for file in files):
                    self._teach(work, name, metadata["teach"], data)
            return
        # Drop the payloads, so that the verdict can go to several services.
        forwarded = {key: value for key, value in metadata.items() if key != MEMBER}
        for data, files in pictures:
            # The same bytes in a different kanban or file mean a frozen camera. Retries and payloads (no files) do not count.
            origin = (work.id, files) if files else None
            is_repeated = data == self._last_picture[0] and bool(origin) and self._last_picture[1] not in (None, origin)
            self._last_picture = self._last_picture if is_repeated else (data, origin)
            verdict, reject = self._judge(name, data, is_repeated)
            work.finish(forwarded | verdict, success=True, files=reject or files, data_path=work.kanban.data_path)

    def _judge(self, name: str, data: bytes, is_repeated: bool) -> tuple[dict[str, Any], tuple[str, ...]]:
        """Returns the verdict's metadata and, for a reject, the paths of its saved pictures."""
        image = (product := self._products.get(name)).read(data)
        # `taught` is the number of good pictures learned. `falseRejects` is the expected percentage of good parts that are rejected.
        details: dict[str, Any] = {"product": name, "taught": product.good_count, "limit": None, "falseRejects": None}
        good, score, anomaly = False, None, None
        if judge := product.judge:
            score, anomaly = judge.score(self._patches(name, image))
            good = score <= judge.limit
            details |= {"limit": judge.limit, "falseRejects": round(100 * judge.false_rejects)}
        if product.warning:
            details["warning"] = product.warning
        self._fault = BLANK_FAULT if is_blank(thumbnail(image)) else FROZEN_FAULT if is_repeated else ""
        if self._fault:
            good, details["fault"] = False, self._fault
        elif not judge:
            details["fault"] = f"the product {product.fault}"
        verdict = {"good": good, "score": score, "inspection": details}
        try:
            return verdict, () if good else save_reject(
                self._service.here.data_path / "rejects", data, mark_anomalies(self._masked(name, image), anomaly)
            )
        except OSError as error:
            self._write_log.warning("could not save pictures of rejected parts, so the results are forwarded without them: %s", error)
            return verdict, ()

    def _teach(self, work: aion.Work, name: str, kind: str, data: bytes) -> None:
        """Adds a picture to a product's good or bad examples. An unusual picture needs confirmation to be taught as good."""
        product = self._products.get(name)
        if is_blank(thumbnail(image := product.read(data))):
            raise aion.GiveUp(f"nothing was taught: {BLANK_FAULT}")
        if len(product.files(kind)) >= MAX_PICTURES:
            raise aion.GiveUp(f"this product has {MAX_PICTURES} {kind} pictures already; delete some, also in {self._teachings.folder / name}")
        score = None
        if judge := product.judge:
            score = judge.score(self._patches(name, image))[0]
            if kind == "good" and score > judge.usual_limit:
                self._require_confirmation(work, (user_of(work), name, file_name(data)), score)
                file = self._teachings.folder / name / kind / file_name(data)
                log.warning("%s was taught as good despite its anomaly score of %.2f; any flaw in it will pass inspection", file, score)
        self._teachings.add(name, kind, data, user_of(work), score, work.kanban.metadata.get("shown"))
        self._last_picture = b"", None  # Users resend the picture to see the effect, which must not count as a frozen camera.
        product.learn()

    def _require_confirmation(self, work: aion.Work, key: tuple[str, ...], score: float) -> None:
        """Raises GiveUp to ask for confirmation, unless this kanban is the confirmation.

        A kanban resent from the dead-letter queue predates the question, so it does not confirm. The field `sure: true` confirms in
        advance. For compatibility with earlier releases, a program is asked only if it sends `sure: false`.
        """
        now, metadata = datetime.now(UTC), work.kanban.metadata
        self._pending_confirmations = {pending: at for pending, at in self._pending_confirmations.items() if abs(now - at) < MAX_CONFIRM_DELAY}
        asked_at = self._pending_confirmations.get(key)
        # `sure` defaults to true for a program, and to false for a screen.
        if metadata.get("sure", "aionPage" not in metadata) is True or (asked_at and template.flow_start(work) - asked_at >= MIN_CONFIRM_DELAY):
            self._pending_confirmations.pop(key, None)  # Ask again if the same picture is taught after an undo.
            return
        if "aionPage" in metadata:
            self._pending_confirmations.setdefault(key, now)
        answer = "press again" if "aionPage" in metadata else "send it with 'sure: true'"
        raise aion.GiveUp(
            f"this picture differs from all good ones: it scores {score:.2f}, and good ones score about 1. "
            f"If it shows a flaw, that flaw would pass from now on. If the part is really good, {answer}"
        )

    def _product_name(self, work: aion.Work) -> str:
        if "product" not in self._settings:
            return ""
        # A screen's button sends the metadata of the displayed kanban in `shown`.
        name = template.fill("{shown.inspection.product?}", work) or template.fill(self._settings["product"], work).strip()
        if not FOLDER_NAME.fullmatch(name):
            raise aion.GiveUp(f"the product {name[:70]!r} is not a valid folder name; use 1 to 63 characters, without '/' or a leading '.'")
        return name

    def _new_product(self, name: str) -> Product:
        folders, settings = [folder / name for folder in self._folders], self._settings
        return Product(folders, lambda image: self._patches(name, image), settings["tolerance"] / 100, settings.get("bits", 0))

    def _patches(self, name: str, image: Image.Image) -> np.ndarray:
        return self._model.patches(self._masked(name, image), self._settings["pixels"])

    def _masked(self, name: str, image: Image.Image) -> Image.Image:
        return apply_mask(image, self._masks.get(name, self._masks.get("")))


def user_of(work: aion.Work) -> str:
    """Returns the signed-in user or, failing that, the name of the page or microservice that sent the kanban."""
    return template.fill("{aionPage.user?}", work) or template.fill("{aionPage.name?}", work) or work.sender


def resolve_path(path: str) -> Path:
    """Resolves a path against the folder of services.yml."""
    return Path(os.environ.get("AION_SERVICES_DIR", ""), path)


def main() -> None:
    settings, service = load(__file__, InspectSettings), Service()
    models = Path(os.environ.get("HF_HOME", service.here.home / "ready-made" / "models"))
    model = weights.load(resolve_path(settings["model"]) if "model" in settings else None, models)
    inspection = Inspection(service, settings, model)
    service.outage = inspection.trouble
    service.run(inspection.handle, inspection.watch_folders)


if __name__ == "__main__":
    main()
