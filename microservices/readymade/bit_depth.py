"""Keeps one brightness scale for all pictures of a source. Cameras store 10 or 12 bits in 16-bit files without declaring it."""

import contextlib
import json
from pathlib import Path

from aion.store import Seldom

from readymade.incoming import replace_file

COMMON_BITS = 8, 10, 12, 16  # 14 is omitted, because every dim 16-bit picture would be mistaken for it
HINT = "set 'bits' to the camera's bit depth"


class BitDepth:
    """The bit depth of one source, which is 0 until it is known. Unless it is fixed, it grows to the smallest common depth that fits."""

    def __init__(self, bits: int = 0, is_fixed: bool = False) -> None:
        self.bits, self._is_fixed = bits, is_fixed and bits > 0
        self._log = Seldom()
        self.warning = ""
        """Why the depth may be wrong. For a fixed depth, it concerns the last picture. Otherwise it stays, because only `bits` ends the doubt."""

    def fit(self, needed: int) -> int:
        """Returns the depth with which to read a picture whose brightest pixel needs that many bits, at most 16."""
        if self._is_fixed:
            self.warning = f"a picture has more than {self.bits} bits, so its brightest pixels are read as white; {HINT}" * (needed > self.bits)
        else:
            common = next(bits for bits in COMMON_BITS if bits >= needed)
            if self.bits not in (0, common):
                self.warning = f"the pictures differ in depth, so all are read with {max(self.bits, common)} bits, and may be too dark; {HINT}"
            self.bits = max(self.bits, common)
        if self.warning:
            self._log.warning("%s", self.warning)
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

    def warning(self) -> str:
        """Returns the warning of one source, or an empty string. May be called from any thread."""
        return next((f"{source}: {depth.warning}" for source, depth in self._depths.copy().items() if depth.warning), "")
