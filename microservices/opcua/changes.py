"""Buffers the data changes that a subscription reports."""

import threading
from collections import deque
from collections.abc import Iterable

from asyncua import Node, ua
from asyncua.common.subscription import DataChangeNotif
from readymade.retry import TryLater
from readymade.values import Unreadable

MAX_BUFFERED_CHANGES = 50_000  # changes pile up while RabbitMQ accepts none; after an overflow, the server's history has to fill the gap

Change = tuple[str, ua.DataValue | Unreadable]


class ChangeBuffer:
    """Collects the notifications of a subscription. asyncua calls it on its own thread."""

    def __init__(self, names: Iterable[str]) -> None:
        self._names: dict[Node, list[str]] = {}
        self._buffer: deque[Change] = deque()
        self._names_without_change = set(names)
        self._end_reason = ""
        self.all_reported = threading.Event()
        """Set once every name has received its first change."""

    def register(self, name: str, node: Node) -> None:
        """Registers a name for a node. Must be called before subscribing to the node."""
        if name not in self._names.setdefault(node, []):
            self._names[node].append(name)

    def add(self, name: str, data: ua.DataValue | Unreadable) -> None:
        """Queues a change. Also used for values that the subscription can't report."""
        if len(self._buffer) >= MAX_BUFFERED_CHANGES:
            self._end_reason = "sends changes faster than the next service takes them"
        if not self._end_reason:
            self._buffer.append((name, data))
        self._names_without_change.discard(name)
        if not self._names_without_change:
            self.all_reported.set()

    async def take(self) -> list[Change]:
        """Removes and returns all changes in order of arrival. Runs on asyncua's thread, so that it can't split a notification."""
        if self._end_reason and not self._buffer:
            raise TryLater(self._end_reason)
        return [self._buffer.popleft() for _ in range(len(self._buffer))]

    def datachange_notification(self, node: Node, _value: object, data: DataChangeNotif) -> None:
        for name in self._names[node]:
            self.add(name, data.monitored_item.Value)

    def status_change_notification(self, _status: object) -> None:
        self._end_reason = "has stopped answering: the subscription has ended"
