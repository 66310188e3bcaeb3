"""The state as one call of a handler sees and changes it. No clock, no I/O."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, MutableMapping
from datetime import UTC, datetime, timedelta
from typing import Any

from aion.codec import Refused, encode_value

MAX_NAME = 255  # bytes
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
MILLISECOND = timedelta(milliseconds=1)


class State(MutableMapping[str, Any]):
    """JSON values by name, used like a dict. Changes inside a list or dict count too. All changes are dropped if the handler fails.

    A name has 1 to 255 bytes, and a value the limits of a kanban's metadata. There are at most 10,000 entries, with 16 MiB of JSON.
    Beyond a limit the kanban is given up.
    """

    def __init__(self, stored: Mapping[str, str]) -> None:
        self._stored = stored
        self._values: dict[str, Any] = {}
        self._deleted: set[str] = set()

    def __getitem__(self, name: str) -> Any:
        if name in self._deleted:
            raise KeyError(name)
        if name not in self._values:
            self._values[name] = json.loads(self._stored[name])
        return self._values[name]

    def __setitem__(self, name: str, value: Any) -> None:
        self._values[checked_name(name)] = value
        self._deleted.discard(name)

    def __delitem__(self, name: str) -> None:
        if name not in self:
            raise KeyError(name)
        del self._values[name]
        self._deleted.add(name)

    def __iter__(self) -> Iterator[str]:
        return iter(sorted((self._stored.keys() | self._values.keys()) - self._deleted))

    def __len__(self) -> int:
        return len((self._stored.keys() | self._values.keys()) - self._deleted)

    def __repr__(self) -> str:
        return repr(dict(self))

    def _changes(self) -> dict[str, str | None]:
        """The changed values as JSON, and None for the deleted ones. Raises Refused."""
        texts = {name: encode_value(name, value) for name, value in self._values.items()}
        return {name: text for name, text in texts.items() if text != self._stored.get(name)} | dict.fromkeys(self._deleted)


def checked_name(name: str) -> str:
    """The name of an entry or a timer. Raises Refused."""
    if not isinstance(name, str) or not 1 <= len(name.encode()) <= MAX_NAME:
        raise Refused(f"the name of an entry or a timer must be a text of 1 to {MAX_NAME} bytes")
    return name


def to_millis(time: datetime) -> int:
    """Since the epoch. Raises Refused for a time that no UUIDv7 can hold, or that could be any zone's."""
    if time.utcoffset() is None or time < EPOCH:
        raise Refused("a time must have a time zone, and must not be before 1970")
    return (time - EPOCH) // MILLISECOND
