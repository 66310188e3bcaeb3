"""Tracks the state changes of one handler call. Reads no clock and performs no I/O."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, MutableMapping
from datetime import UTC, datetime, timedelta
from typing import Any

from aion.codec import Refused, encode_value

MAX_NAME_BYTES = 255
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
MILLISECOND = timedelta(milliseconds=1)


class State(MutableMapping[str, Any]):
    """Named JSON values, used like a dict. Mutations of nested lists and dicts are stored too.

    All changes are discarded if the handler fails. A name has 1 to 255 bytes, and a value has the same limits as a kanban's metadata.
    The state holds at most 10,000 entries and 16 MiB of JSON. If a limit is exceeded, the kanban is dead-lettered.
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
        """Returns the changed values as JSON, and None for deleted ones. Raises Refused if a value exceeds a limit."""
        texts = {name: encode_value(name, value) for name, value in self._values.items()}
        return {name: text for name, text in texts.items() if text != self._stored.get(name)} | dict.fromkeys(self._deleted)


def checked_name(name: str) -> str:
    """Validates and returns the name of an entry or a timer. Raises Refused if it is invalid."""
    if not isinstance(name, str) or not 1 <= len(name.encode()) <= MAX_NAME_BYTES:
        raise Refused(f"the name of an entry or a timer must be a text of 1 to {MAX_NAME_BYTES} bytes")
    return name


def to_millis(time: datetime) -> int:
    """Converts a time to epoch milliseconds. Raises Refused if it has no time zone, or is before 1970, which a UUIDv7 can't hold."""
    if time.utcoffset() is None or time < EPOCH:
        raise Refused("a time must have a time zone, and must not be before 1970")
    return (time - EPOCH) // MILLISECOND
