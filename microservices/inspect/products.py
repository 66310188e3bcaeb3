"""What the folders of pictures have taught, for each product."""

import contextlib
import hashlib
import logging
import threading
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

import aion
import numpy as np
from readymade.model_input import read
from scoring import MIN_GOOD, GoodPictures, Judge

MAX_PICTURES = 100  # good ones of a product, and as many bad ones; each good one slows every verdict
MAX_PRODUCTS = 100  # in memory, also those without pictures
MAX_BYTES = 120 * 2**20  # of all products' patches in memory: 300 pictures at the default size
SUFFIXES = ".jpg", ".jpeg", ".png", ".bmp", ".tif", ".tiff", ".webp", ".gif", ".ppm", ".pgm"
SUBFOLDERS = {"good": ("", "good"), "bad": ("bad",)}

log = logging.getLogger("inspect")


class FileVersion(NamedTuple):
    changed: int
    size: int
    path: Path


class Product:
    """Learns on one thread, while another goes on with the `judge` from before."""

    def __init__(self, folders: Sequence[Path], patches_of: Callable[[bytes], np.ndarray], tolerance: float) -> None:
        self._folders = folders
        self._patches_of = patches_of
        self._tolerance = tolerance
        self._learning = threading.Lock()
        self._files: list[list[FileVersion]] = []
        self._digests: dict[FileVersion, bytes] = {}  # empty for a file that is no picture
        self._patches: dict[bytes, np.ndarray] = {}
        self._good = GoodPictures()
        self._learnt: set[bytes] = set()
        self.judge: Judge | None = None
        self.taught = 0
        """Its different good pictures."""
        self.size = 0
        """Bytes in memory."""

    def files(self, kind: str) -> list[FileVersion]:
        """The good or the bad pictures, oldest first."""
        found = []
        for file in (file for folder in self._folders for below in SUBFOLDERS[kind] for file in entries(folder / below)):
            with contextlib.suppress(OSError):
                if file.suffix.lower() in SUFFIXES:
                    found.append(FileVersion((facts := file.stat()).st_ctime_ns, facts.st_size, file))
        return sorted(found)

    def learn(self) -> None:
        """Follows the folders. Only new pictures go through the model."""
        with self._learning:
            if (files := [self.files("good"), self.files("bad")]) == self._files:
                return
            if max(map(len, files)) > MAX_PICTURES:
                log.warning("%s has too many pictures; only the newest %d good and bad ones count", self._folders[0], MAX_PICTURES)
            self._digests = {file: self._digest(file) for some in files for file in some[-MAX_PICTURES:]}
            # Copies count once. They would make good parts seem more alike than they are.
            good, bad = ({self._digests[file] for file in some[-MAX_PICTURES:]} - {b""} for some in files)
            good -= bad
            self._patches = {digest: self._patches[digest] for digest in good | bad}
            if not self._learnt <= good:
                self._good, self._learnt = GoodPictures(), set()
            for digest in good - self._learnt:
                self._good = self._good.adding(self._patches[digest])
            self.judge = Judge(self._good, [self._patches[digest] for digest in bad], self._tolerance) if len(good) >= MIN_GOOD else None
            self._files, self._learnt, self.taught, self.size = files, good, len(good), sum(one.nbytes for one in self._patches.values())
            self._tell(len(bad))

    def _digest(self, file: FileVersion) -> bytes:
        if file in self._digests:
            return self._digests[file]
        try:
            data = read(file.path)
            if (digest := hashlib.sha256(data).digest()) not in self._patches:
                self._patches[digest] = self._patches_of(data)
        except aion.GiveUp as fault:
            log.warning("%s is left out: %s", file.path, fault)
            return b""
        return digest

    def _tell(self, bad: int) -> None:
        folder, judge = self._folders[0], self.judge
        if not judge:
            log.warning("%s has %d good pictures, so every part is rejected; it needs %d, and better 20", folder, self.taught, MIN_GOOD)
            return
        sentence = "%s has taught %d good and %d bad pictures; the limit %.2f will reject about %.0f %% of good parts"
        log.info(sentence, folder, self.taught, bad, judge.limit, 100 * judge.false_rejects)
        if judge.missed:
            log.warning("%d of the bad pictures of %s would pass; show the flaw larger, or raise 'pixels'", judge.missed, folder)


class Products:
    """Those that were used last, as far as they fit into MAX_BYTES."""

    def __init__(self, make: Callable[[str], Product]) -> None:
        self._make = make
        self._known: dict[str, Product] = {}
        self._lock = threading.Lock()

    def get(self, name: str) -> Product:
        """Waits for one that is not learnt yet."""
        with self._lock:
            product = self._known.pop(name, None) or self._make(name)
            while len(self._known) > MAX_PRODUCTS or self._size() > MAX_BYTES:
                del self._known[next(iter(self._known))]
            self._known[name] = product
        if not product.judge:
            product.learn()
        return product

    def learn(self, names: Sequence[str]) -> None:
        """Follows the folders of the known ones. Learns these ahead while there is room, so that a changeover costs no parts."""
        for name in dict.fromkeys([*self._known.copy(), *names]):
            with self._lock:
                if name not in self._known and len(self._known) < MAX_PRODUCTS and self._size() < MAX_BYTES * 0.75:
                    self._known = {name: self._make(name)} | self._known
                product = self._known.get(name)
            if product:
                product.learn()

    def _size(self) -> int:
        return sum(product.size for product in self._known.values())


def entries(folder: Path) -> list[Path]:
    """Without hidden ones. Empty if the folder can't be read."""
    try:
        return [entry for entry in folder.iterdir() if not entry.name.startswith(".")]
    except OSError:
        return []
