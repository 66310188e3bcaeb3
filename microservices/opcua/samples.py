"""Combines timestamped OPC UA values into readings."""

import json
import time
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from readymade.incoming import replace_file
from readymade.retry import log
from readymade.values import Reading, plain

SAVE_EVERY = 10.0  # limits flash wear, at the cost of repeating this much history after a crash


class Sample(NamedTuple):
    """The value of one name from this time on."""

    time: datetime
    name: str
    value: object


def grouped(samples: Iterable[Sample], seconds: float) -> Iterator[list[Sample]]:
    """Groups time-ordered samples. A group spans at most `seconds` and contains each name only once."""
    group: dict[str, Sample] = {}
    for one in samples:
        if group and (one.name in group or (one.time - next(iter(group.values())).time).total_seconds() > seconds):
            yield list(group.values())
            group = {}
        group[one.name] = one
    if group:
        yield list(group.values())


class LatestSamples:
    """The latest sample of each name. Samples of historized nodes are persisted, and mark where to resume the history."""

    def __init__(self, file: Path, addresses: Mapping[str, str]) -> None:
        self._file = file
        self._addresses = addresses
        self._saved_at = 0.0
        self._saved = ""
        self.with_history: set[str] = set()
        self.samples: dict[str, Sample] = {}
        try:
            for name, (address, at, value) in json.loads(file.read_bytes()).items():
                if addresses.get(name) == address:
                    self.samples[name] = Sample(datetime.fromisoformat(at), name, value)
        except (OSError, ValueError):
            pass  # on the first start, there is no history to catch up on

    def reading(self, changes: Iterable[Sample], at: datetime, history: bool = False) -> Reading:
        """Applies the changes and returns the resulting reading. In a history reading, nodes without a history are null."""
        self.samples.update((one.name, one) for one in changes)
        known = self.samples.keys() & self.with_history if history else self.samples.keys()
        return Reading({name: self.samples[name].value if name in known else None for name in self._addresses}, at, history)

    def save(self, at_once: bool = True) -> None:
        """Persists the samples, at most once per SAVE_EVERY unless `at_once` is set.

        Call this only after RabbitMQ has confirmed all readings so far.
        """
        if not self.with_history or not (at_once or time.monotonic() - self._saved_at >= SAVE_EVERY):
            return
        kept = (one for one in self.samples.values() if one.name in self.with_history)
        text = json.dumps({one.name: (self._addresses[one.name], one.time.isoformat(), plain(one.value)) for one in kept})
        if text in (self._saved, "{}"):
            return
        self._saved_at = time.monotonic()
        try:
            replace_file(self._file, text.encode())
            self._saved = text
        except OSError as error:
            log.warning("%s can't be written, so a restart may repeat history: %s", self._file, error)
