"""Holds what has been learned from each product's picture folders.

A product is a kind of part to inspect. Its folders hold pictures of good parts, and optionally of bad ones. A user can also teach (add) a
picture by sending a kanban. A vision model turns each picture into patches: one feature vector for each small area. The product's `Judge`
scores a new picture by how far its patches are from those of the good pictures, and sets the limit for that score.
"""

import contextlib
import hashlib
import logging
import threading
from collections import Counter
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

import aion
import numpy as np
from PIL import Image
from readymade.bit_depth import BitDepth
from readymade.model_input import picture, read_file
from scoring import MIN_GOOD, GoodPictures, Judge, are_alike, is_blank, thumbnail

MAX_PICTURES = 100  # per product, for good and bad pictures each; every good picture slows each verdict
MAX_PRODUCTS = 100  # products kept in memory, including those without pictures
MAX_BYTES = 120 * 2**20  # memory for the patches of all products: 300 pictures at the default size
PICTURE_SUFFIXES = ".jpg", ".jpeg", ".png", ".bmp", ".tif", ".tiff", ".webp", ".gif", ".ppm", ".pgm"
SUBFOLDERS = {"good": ("", "good"), "bad": ("bad",)}
BLANK_FAULT = "the picture is blank; check the camera, its light and its format"

log = logging.getLogger("inspect")


class FileVersion(NamedTuple):
    ctime_ns: int
    size: int
    path: Path


class Features(NamedTuple):
    patches: np.ndarray
    thumbnail: np.ndarray
    bits: int  # 0 for a file with 8 bits


class Product:
    """The learned state of one product. While one thread learns, others keep using the previous `judge`."""

    def __init__(self, folders: Sequence[Path], patches_of: Callable[[Image.Image], np.ndarray], tolerance: float, bits: int) -> None:
        """The first of `folders` is the configured picture folder. The last holds the pictures that were taught by kanban.

        `bits` is the configured bit depth, or 0.
        """
        self._folders = folders
        self._patches_of = patches_of
        self._tolerance, self._configured_bits = tolerance, bits
        self._learn_lock = threading.Lock()
        self._files: list[list[FileVersion]] = []
        self._digests: dict[FileVersion, bytes | str] = {}  # a string is the reason why the file is skipped
        self._features: dict[bytes, Features] = {}
        self._good = GoodPictures()
        self._learned_digests: list[bytes] = []  # the digests of the pictures in `_good`, in the same order
        self.judge: Judge | None = None
        self.depth: BitDepth | None = BitDepth(bits, is_fixed=True)
        """The good pictures' bit depth, or None if they differ in it."""
        self.fault = ""
        """Why there is no judge, phrased to follow the product's name."""
        self.warning = ""
        """A warning that lists the good pictures that may show a defect."""
        self.good_count = 0
        """The number of distinct good pictures."""
        self.size_bytes = 0
        """The memory used."""

    def read(self, data: bytes) -> Image.Image:
        """Decodes a picture with the scale of the good pictures. Raises GiveUp."""
        return picture(data, depth.fit if (depth := self.depth) else None)

    def files(self, kind: str) -> list[FileVersion]:
        """Returns the good or the bad pictures, oldest first."""
        versions = []
        for file in (file for folder in self._folders for subfolder in SUBFOLDERS[kind] for file in visible_entries(folder / subfolder)):
            with contextlib.suppress(OSError):
                if file.suffix.lower() in PICTURE_SUFFIXES:
                    versions.append(FileVersion((stat := file.stat()).st_ctime_ns, stat.st_size, file))
        return sorted(versions)

    def learn(self) -> None:
        """Updates the judge from the folders. Only new pictures are run through the model."""
        with self._learn_lock:
            # `files[0]` holds the good pictures, and `files[1]` the bad ones.
            if (files := [self.files("good"), self.files("bad")]) == self._files:
                return
            if max(map(len, files)) > MAX_PICTURES:
                log.warning("%s has too many pictures; only the newest %d good and bad pictures are used", self._folders[0], MAX_PICTURES)
            self._digests = {file: self._digest(file) for group in files for file in group[-MAX_PICTURES:]}
            self._features = {digest: self._features[digest] for digest in self._digests.values() if isinstance(digest, bytes)}
            bad = {digest for file in files[1][-MAX_PICTURES:] if isinstance(digest := self._digests[file], bytes)}
            good, skipped = self._distinct(files[0][-MAX_PICTURES:], bad)
            depths = {self._features[digest].bits for digest in good} - {0}
            self.depth = BitDepth(max(depths, default=self._configured_bits), is_fixed=True) if len(depths) < 2 else None
            if len(depths) == 1:
                self._rescale(files[1][-MAX_PICTURES:], max(depths))
            # GoodPictures can only grow, so rebuild it if a picture was removed.
            if not set(self._learned_digests) <= good.keys():
                self._good, self._learned_digests = GoodPictures(), []
            for digest in [digest for digest in good if digest not in self._learned_digests]:
                self._good, self._learned_digests = self._good.adding(self._features[digest].patches), [*self._learned_digests, digest]
            self.fault = f"has {len(good)} good pictures and needs {MIN_GOOD}, so every part is rejected"
            self.fault += "".join(f"; {count} left out: {reason}" for reason, count in skipped.most_common(2))
            self.judge = (
                Judge(self._good, [self._features[bad_digest].patches for bad_digest in bad], self._tolerance) if len(good) >= MIN_GOOD else None
            )
            self._files, self.good_count, self.size_bytes = (
                files,
                len(good),
                sum(features.patches.nbytes + features.thumbnail.nbytes for features in self._features.values()),
            )
            # Don't warn about pictures taught by a kanban, because a user chose them deliberately.
            taught_digests = {digest for file, digest in self._digests.items() if file.path.is_relative_to(self._folders[-1])}
            outliers = [self._learned_digests[index] for index in (self.judge.outliers if self.judge else ())]
            names = ", ".join(sorted(good[digest].name for digest in outliers if digest not in taught_digests))
            self.warning = names and f"good pictures in {self._folders[0].name} may show a flaw, which would pass; remove them or teach them: {names}"
            if not self.depth:
                log.warning("the good pictures in %s seem to differ in bit depth; if they are from one camera, set 'bits'", self._folders[0].name)
            self._log_result([good[digest] for digest in self._learned_digests], len(bad))

    def _rescale(self, files: Sequence[FileVersion], bits: int) -> None:
        """Relearns bad pictures at the depth at which they are judged. Otherwise their scores could not lower the limit."""
        for file in files:
            if isinstance(digest := self._digests[file], bytes) and self._features[digest].bits not in (0, bits):
                with contextlib.suppress(aion.GiveUp):
                    image = picture(read_file(file.path), lambda _: bits)
                    self._features[digest] = Features(self._patches_of(image), thumbnail(image), bits)

    def _distinct(self, files: Sequence[FileVersion], bad: set[bytes]) -> tuple[dict[bytes, Path], Counter[str]]:
        """Returns the distinct good pictures, and why others were skipped. Duplicates would understate how good parts vary."""
        good: dict[bytes, Path] = {}
        skipped: Counter[str] = Counter()
        for file in files:
            if isinstance(digest := self._digests[file], str):
                skipped[digest] += 1
            elif any(are_alike(self._features[digest].thumbnail, self._features[other].thumbnail) for other in good):
                skipped["the picture is the same as another; take different parts"] += 1
            elif digest not in bad:
                good[digest] = file.path
        return good, skipped

    def _digest(self, file: FileVersion) -> bytes | str:
        """Caches the picture's features under its SHA-256 digest, and returns the digest. For an unusable picture, returns the reason."""
        if file in self._digests:
            return self._digests[file]
        try:
            data = read_file(file.path)
            if (digest := hashlib.sha256(data).digest()) not in self._features:
                depth = BitDepth(self._configured_bits, is_fixed=True)
                if is_blank(preview := thumbnail(image := picture(data, depth.fit))):
                    raise aion.GiveUp(BLANK_FAULT)
                self._features[digest] = Features(self._patches_of(image), preview, depth.bits)
        except aion.GiveUp as error:
            log.warning("skipped %s: %s", file.path, error)
            return str(error)
        return digest

    def _log_result(self, good: Sequence[Path], bad_count: int) -> None:
        folder, judge = self._folders[0], self.judge
        if not judge:
            log.warning("%s %s", folder, self.fault)
            return
        message = "%s: trained on %d good and %d bad pictures; the score limit %.2f will reject about %.0f %% of good parts"
        log.info(message, folder, self.good_count, bad_count, judge.limit, 100 * judge.false_rejects)
        for file, score in zip(good, judge.scores, strict=True):
            if score > judge.far_limit:
                log.warning("%s differs from all other good pictures (anomaly score %.2f); any flaw in it will pass inspection", file, score)
        if self.warning:
            log.warning("%s", self.warning)
        if judge.missed_count:
            log.warning("%d of the bad pictures of %s would pass; photograph the flaw more closely, or raise 'pixels'", judge.missed_count, folder)


class ProductCache:
    """A least-recently-used cache of products, limited by MAX_BYTES and MAX_PRODUCTS."""

    def __init__(self, create: Callable[[str], Product]) -> None:
        self._create = create
        self._cache: dict[str, Product] = {}
        self._lock = threading.Lock()

    def get(self, name: str) -> Product:
        """Returns a product. Blocks if it has to be learned first."""
        with self._lock:
            product = self._cache.pop(name, None) or self._create(name)
            while len(self._cache) > MAX_PRODUCTS or self._size() > MAX_BYTES:
                del self._cache[next(iter(self._cache))]
            self._cache[name] = product
        if not product.judge:
            product.learn()
        return product

    def learn(self, names: Sequence[str]) -> None:
        """Updates the cached products. Also preloads `names` while the cache has space, so that learning does not delay a product
        changeover.
        """
        for name in dict.fromkeys([*self._cache.copy(), *names]):
            with self._lock:
                if name not in self._cache and len(self._cache) < MAX_PRODUCTS and self._size() < MAX_BYTES * 0.75:
                    # Insert at the front, so that a preloaded product is evicted before any that was used.
                    self._cache = {name: self._create(name)} | self._cache
                product = self._cache.get(name)
            if product:
                product.learn()

    def warning(self) -> str:
        """Returns the warning of one product, or an empty string if none has a warning."""
        return max((product.warning for product in self._cache.copy().values()), default="")

    def depth_warning(self) -> str:
        """Returns why the bit depth of one product may be wrong, or an empty string."""
        return max((depth.warning for product in self._cache.copy().values() if (depth := product.depth)), default="")

    def _size(self) -> int:
        return sum(product.size_bytes for product in self._cache.values())


def visible_entries(folder: Path) -> list[Path]:
    """Lists a folder without its hidden entries. Returns an empty list if it can't be read."""
    try:
        return [entry for entry in folder.iterdir() if not entry.name.startswith(".")]
    except OSError:
        return []
