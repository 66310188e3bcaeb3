"""What an instance keeps from one process to the next: entries, timers, handled ids and unconfirmed outputs. No clock."""

from __future__ import annotations

import bisect
import logging
from collections import OrderedDict
from collections.abc import Iterator
from typing import NamedTuple

from aion import ids
from aion.codec import MIB, Refused
from aion.journal import Journal, Record

MAX_NAMES = 10_000  # of entries, and of timers
MAX_BYTES = 16 * MIB  # of all values as JSON
REMEMBERED = 2_000  # ids: no client has more kanban unacknowledged, so no more come again after a kill

log = logging.getLogger("aion")


class Timer(NamedTuple):
    """Sorts in the order of the calls."""

    time: int
    """Milliseconds since the epoch."""
    name: str
    id: str
    """Of its call: a UUIDv7 of that time."""


class StoredState:
    """The sum of all records. Without a journal it is only in memory."""

    def __init__(self, journal: Journal | None = None) -> None:
        self.entries: dict[str, str] = {}
        """The values as JSON."""
        self.timers: list[Timer] = []
        """The earliest first."""
        self.unsent: dict[str, Record] = {}
        """Outputs that RabbitMQ has not confirmed, by the id of their parent; the oldest first."""
        self._timers: dict[str, Timer] = {}
        self._handled: OrderedDict[str, None] = OrderedDict()
        self._bytes = 0
        self._journal = journal
        for record in journal.read() if journal else ():
            self._apply(record)
        self.restarted = True
        """This process has committed nothing yet. So the next timer may be what ended the process before it."""

    def knows(self, id: str) -> bool:
        """Whether the effect of this kanban is stored."""
        return id in self._handled

    def due(self, until: int) -> Timer | None:
        """The earliest timer, unless it is later than these milliseconds since the epoch."""
        return self.timers[0] if self.timers and self.timers[0].time <= until else None

    def commit(self, record: Record) -> None:
        """Stores all of it or nothing. Raises Refused beyond a limit, and OSError."""
        changed, timers = record.get("state", {}), record.get("timers", {})
        for what, names, changes in (("entries", self.entries, changed), ("timers", self._timers, timers)):
            if len(names) + sum((value is not None) - (name in names) for name, value in changes.items()) > MAX_NAMES:
                raise Refused(f"the state would have more than {MAX_NAMES} {what}; delete those that are no longer needed")
        if self._bytes + self._growth(changed) > MAX_BYTES:
            raise Refused(f"the state would have more than {MAX_BYTES} bytes; keep large data in files")
        if self._journal:
            self._journal.append(record)
        self._apply(record)
        self.restarted = False
        if self._journal:
            self._journal.compact(self._records)

    def sent(self, id: str) -> None:
        """The next process need not send the outputs of this kanban again."""
        if id in self.unsent:
            self._note({"sent": id})

    def drop_timer(self, name: str, id: str) -> None:
        """The call with this id is given up. A timer that has replaced it stays."""
        if name in self._timers and self._timers[name].id == id:
            self._note({"timers": {name: None}})

    def _note(self, record: Record) -> None:
        self._apply(record)
        try:
            if self._journal:
                self._journal.append(record)
        except OSError as error:
            log.warning("the next process may repeat a step, because the state can't be written: %s", error)

    def _apply(self, record: Record) -> None:
        changed = record.get("state", {})
        self._bytes += self._growth(changed)
        for name, value in changed.items():
            if value is None:
                self.entries.pop(name, None)
            else:
                self.entries[name] = value
        for name, id in record.get("timers", {}).items():
            if before := self._timers.pop(name, None):
                del self.timers[bisect.bisect_left(self.timers, before)]
            if id is not None:
                self._timers[name] = Timer(ids.time_of(id) or 0, name, id)
                bisect.insort(self.timers, self._timers[name])
        if "handled" in record:
            self._handled[record["handled"]] = None
            if len(self._handled) > REMEMBERED:
                self._handled.popitem(last=False)
        if "unsent" in record:
            self.unsent[record["unsent"]["id"]] = record["unsent"]
        self.unsent.pop(record.get("sent", ""), None)

    def _growth(self, changed: dict[str, str | None]) -> int:
        return sum(len((value or "").encode()) - len(self.entries.get(name, "").encode()) for name, value in changed.items())

    def _records(self) -> Iterator[Record]:
        yield {"state": self.entries, "timers": {timer.name: timer.id for timer in self.timers}}
        yield from ({"handled": id} for id in self._handled)
        yield from ({"unsent": unsent} for unsent in self.unsent.values())
