"""Combines timestamped OPC UA values into readings."""

import json
import time
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from readymade.incoming import replace_file
from readymade.retry import log
from readymade.values import Reading, unwrap

SAVE_INTERVAL_SECONDS = 10.0  # limits flash wear; after a crash, up to this much history is sent again


class Sample(NamedTuple):
    """The value of one name from this time on."""

    time: datetime
    name: str
    value: object


def grouped(samples: Iterable[Sample], seconds: float) -> Iterator[list[Sample]]:
    """Groups time-ordered samples. A group spans at most `seconds` and contains each name only once."""
    group: dict[str, Sample] = {}
    for sample in samples:
        if group and (sample.name in group or (sample.time - next(iter(group.values())).time).total_seconds() > seconds):
            yield list(group.values())
            group = {}
        group[sample.name] = sample
    if group:
        yield list(group.values())


class LatestSamples:
    """The latest sample of each name.

    If the server keeps a history of a node (it is historized), its sample is persisted. That sample marks where to resume the history.
    """

    def __init__(self, file: Path, addresses: Mapping[str, str]) -> None:
        self._file = file
        self._addresses = addresses
        self._saved_at = 0.0
        self._saved_json = ""
        self.historized_names: set[str] = set()
        self.samples: dict[str, Sample] = {}
        try:
            for name, (address, at, value) in json.loads(file.read_bytes()).items():
                if addresses.get(name) == address:
                    self.samples[name] = Sample(datetime.fromisoformat(at), name, value)
        except (OSError, ValueError):
            pass  # on the first start, there is no history to catch up on

    def apply(self, changes: Iterable[Sample], at: datetime, is_history: bool = False) -> Reading:
        """Applies the changes and returns the resulting reading. In a history reading, nodes without a history are null."""
        self.samples.update((sample.name, sample) for sample in changes)
        names_with_value = self.samples.keys() & self.historized_names if is_history else self.samples.keys()
        return Reading({name: self.samples[name].value if name in names_with_value else None for name in self._addresses}, at, is_history)

    def save(self, force: bool = True) -> None:
        """Persists the samples, at most once per SAVE_INTERVAL_SECONDS unless `force` is set.

        Call this only after RabbitMQ has confirmed all readings so far.
        """
        if not self.historized_names or not (force or time.monotonic() - self._saved_at >= SAVE_INTERVAL_SECONDS):
            return
        historized = (sample for sample in self.samples.values() if sample.name in self.historized_names)
        text = json.dumps({sample.name: (self._addresses[sample.name], sample.time.isoformat(), unwrap(sample.value)) for sample in historized})
        if text in (self._saved_json, "{}"):
            return
        self._saved_at = time.monotonic()
        try:
            replace_file(self._file, text.encode())
            self._saved_json = text
        except OSError as error:
            log.warning("%s can't be written, so a restart may repeat history: %s", self._file, error)
