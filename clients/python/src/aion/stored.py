"""The state that survives a restart: the handler's named values (entries), timers, ids of handled kanban, and unconfirmed outputs."""

from __future__ import annotations

import bisect
import logging
from collections import OrderedDict
from collections.abc import Iterator
from typing import NamedTuple

from aion import ids
from aion.codec import MIB, Refused
from aion.journal import Journal, Record

MAX_NAMES = 10_000  # applies to entries and to timers separately
MAX_BYTES = 16 * MIB  # total size of all values as JSON
# The number of handled ids kept to detect redeliveries. It must be at least the prefetch, which bounds the redeliveries after a crash.
MAX_HANDLED_IDS = 2_000

log = logging.getLogger("aion")


class Timer(NamedTuple):
    """A scheduled call of the handler. Timers sort in the order in which they fire."""

    time: int
    """Milliseconds since the epoch."""
    name: str
    id: str
    """The id of the call: a UUIDv7 with the timer's time."""


class StoredState:
    """The result of applying all journal records. Without a journal, it exists only in memory."""

    def __init__(self, journal: Journal | None = None) -> None:
        self.entries: dict[str, str] = {}
        """The values as JSON."""
        self.timers: list[Timer] = []
        """The timers, earliest first."""
        self.unsent: dict[str, Record] = {}
        """The outputs that RabbitMQ has not confirmed, keyed by the id of their input kanban, oldest first."""
        self._timers_by_name: dict[str, Timer] = {}
        self._handled_ids: OrderedDict[str, None] = OrderedDict()
        self._total_bytes = 0
        self._journal = journal
        for record in journal.read() if journal else ():
            self._apply(record)
        self.restarted = True
        """True until this process first commits. Until then, the next timer may be what crashed the previous process."""

    def knows(self, id: str) -> bool:
        """Returns whether this kanban's changes have already been committed."""
        return id in self._handled_ids

    def due(self, until: int) -> Timer | None:
        """Returns the earliest timer if it is due by ``until``, in epoch milliseconds."""
        return self.timers[0] if self.timers and self.timers[0].time <= until else None

    def commit(self, record: Record) -> None:
        """Stores the record atomically. Raises Refused if a limit is exceeded, or OSError if writing fails."""
        entry_changes, timers = record.get("state", {}), record.get("timers", {})
        for kind, names, changes in (("entries", self.entries, entry_changes), ("timers", self._timers_by_name, timers)):
            if len(names) + sum((value is not None) - (name in names) for name, value in changes.items()) > MAX_NAMES:
                raise Refused(f"the state would have more than {MAX_NAMES} {kind}; delete those that are no longer needed")
        if self._total_bytes + self._size_change(entry_changes) > MAX_BYTES:
            raise Refused(f"the state would have more than {MAX_BYTES} bytes; keep large data in files")
        if self._journal:
            self._journal.append(record)
        self._apply(record)
        self.restarted = False
        if self._journal:
            self._journal.compact(self._snapshot_records)

    def sent(self, id: str) -> None:
        """Records that this kanban's outputs are confirmed, so that the next process does not resend them."""
        if id in self.unsent:
            self._apply_and_append({"sent": id})

    def drop_timer(self, name: str, id: str) -> None:
        """Removes a timer whose call was dead-lettered, unless it has since been replaced."""
        if name in self._timers_by_name and self._timers_by_name[name].id == id:
            self._apply_and_append({"timers": {name: None}})

    def _apply_and_append(self, record: Record) -> None:
        self._apply(record)
        try:
            if self._journal:
                self._journal.append(record)
        except OSError as error:
            log.warning("the next process may repeat a step, because the state can't be written: %s", error)

    def _apply(self, record: Record) -> None:
        """Applies a record in memory. In `state` and `timers`, None deletes a name. `sent` removes an earlier `unsent`."""
        entry_changes = record.get("state", {})
        self._total_bytes += self._size_change(entry_changes)
        for name, value in entry_changes.items():
            if value is None:
                self.entries.pop(name, None)
            else:
                self.entries[name] = value
        for name, id in record.get("timers", {}).items():
            if previous := self._timers_by_name.pop(name, None):
                del self.timers[bisect.bisect_left(self.timers, previous)]
            if id is not None:
                self._timers_by_name[name] = Timer(ids.time_of(id) or 0, name, id)
                bisect.insort(self.timers, self._timers_by_name[name])
        if "handled" in record:
            self._handled_ids[record["handled"]] = None
            if len(self._handled_ids) > MAX_HANDLED_IDS:
                self._handled_ids.popitem(last=False)
        if "unsent" in record:
            self.unsent[record["unsent"]["id"]] = record["unsent"]
        self.unsent.pop(record.get("sent", ""), None)

    def _size_change(self, entry_changes: dict[str, str | None]) -> int:
        return sum(len((value or "").encode()) - len(self.entries.get(name, "").encode()) for name, value in entry_changes.items())

    def _snapshot_records(self) -> Iterator[Record]:
        """Yields the records that recreate the current state, for compacting the journal."""
        yield {"state": self.entries, "timers": {timer.name: timer.id for timer in self.timers}}
        yield from ({"handled": id} for id in self._handled_ids)
        yield from ({"unsent": unsent} for unsent in self.unsent.values())
