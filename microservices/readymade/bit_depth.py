"""Keeps one brightness scale for all pictures of a source. Cameras store 10 or 12 bits in 16-bit files without declaring it."""

import contextlib
import json
import logging
from pathlib import Path

from readymade.incoming import replace_file

COMMON_BITS = 8, 10, 12, 16  # 14 is omitted, because every dim 16-bit picture would be mistaken for it

log = logging.getLogger("readymade")


class BitDepth:
    """The bit depth of one source, which is 0 until it is known. Unless it is fixed, it grows to the smallest common depth that fits."""

    def __init__(self, bits: int = 0, is_fixed: bool = False) -> None:
        self.bits, self._is_fixed = bits, is_fixed and bits > 0
        self._warned_bits = 0

    def fit(self, needed: int) -> int:
        """Returns the depth with which to read a picture whose brightest pixel needs that many bits, at most 16."""
        # An outage would stop the heartbeat because of one glint, so this is only logged.
        if self._warned_bits < self.bits < needed:
            effect = "its brightest pixels are read as white" if self._is_fixed else "all pictures of its source are read darker from now on"
            log.warning("a picture has more than %d bits, so %s; set 'bits' to the camera's bit depth", self.bits, effect)
            self._warned_bits = self.bits
        if not self._is_fixed:
            self.bits = max(self.bits, next(bits for bits in COMMON_BITS if bits >= needed))
        return self.bits


class SourceDepths:
    """The bit depths of a connector's sources. A file keeps them, so that a restart changes no scale."""

    def __init__(self, file: Path, setting: int) -> None:
        """`setting` is the depth of all sources, or 0."""
        self._file, self._setting = file, setting
        self._depths: dict[str, BitDepth] = {}
        with contextlib.suppress(OSError, ValueError):
            self._depths = {} if setting else {source: BitDepth(bits) for source, bits in json.loads(file.read_bytes()).items()}

    def fit(self, source: str, needed: int) -> int:
        """Like `BitDepth.fit`, for a picture of this source."""
        before = (depth := self._depths.setdefault(source, BitDepth(self._setting, is_fixed=True))).bits
        if depth.fit(needed) != before:
            with contextlib.suppress(OSError):
                replace_file(self._file, json.dumps({name: each.bits for name, each in self._depths.items()}).encode())
        return depth.bits
