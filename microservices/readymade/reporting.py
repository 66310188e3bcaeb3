"""Report by exception: decides which readings become kanban, and which values they contain. Reads no clock and performs no I/O."""

import math
from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from readymade.values import Reading


class Reporting:
    """Remembers what was sent for one machine. Times are seconds on the monotonic clock.

    With deadbands, a value is sent only if it differs from the last one sent by more than its deadband, and all values are sent every
    `full_every` seconds. With `only_changes`, a reading that has no change to report produces no kanban.
    """

    def __init__(self, only_changes: bool, deadbands: Mapping[str, Decimal], full_every: float, minor: bool = False) -> None:
        """`deadbands` has an entry for each value that is read. If it is empty, every kanban contains all values.

        With `minor`, even changes within the deadband are sent, in the field `machine.minor`, because they may cross an alarm's limit.
        """
        self.only_changes = only_changes
        # Whether kanban may contain only the changed values.
        self.by_exception = bool(deadbands)
        self._deadbands = deadbands
        self._full_every = full_every
        self._minor_names = [name for name, deadband in deadbands.items() if minor and deadband]
        self.restart()

    def restart(self) -> None:
        """Resets the state, so that the next reading is sent in full."""
        self._sent: dict[str, object] = {}
        self._latest: dict[str, object] = {}
        self._next_full_at = -math.inf
        self._in_history = False

    def overdue_values(self, now: float) -> dict[str, object]:
        """Returns the latest values if a full reading is due, or an empty dict.

        A connector that subscribes to values calls this, because it gets no readings while the values are constant.
        """
        return self._latest if now >= self._next_full_at else {}

    def metadata(self, reading: Reading, facts: Mapping[str, object], now: float) -> dict[str, Any] | None:
        """Returns the kanban metadata for a reading, or None if nothing is to be sent. `facts` are added to the `machine` field."""
        sent = self._sent
        if not self.by_exception:
            self._sent = reading.values
            return None if self.only_changes and reading.values == sent else reading.metadata(facts)
        previous, self._latest = self._latest, reading.values
        # The history consists of past readings that the machine stored during an outage.
        # Send a full reading when the history ends, because consumers of current values, such as screens, have skipped the history.
        history_ends, self._in_history = self._in_history and not reading.history, reading.history
        if now >= self._next_full_at or history_ends:
            self._sent, self._next_full_at = dict(reading.values), now + self._full_every
            return reading.metadata({**facts, "partial": False})
        # Compare with the last value sent, not the previous reading, so that a slow drift accumulates.
        changed = {
            name: value
            for name, value in reading.values.items()
            if value != sent[name] and _exceeds_deadband(value, sent[name], self._deadbands[name])
        }
        minor = {name: reading.values[name] for name in self._minor_names if name not in changed and reading.values[name] != previous[name]}
        if self.only_changes and not changed and not minor:
            return None
        sent |= changed
        return reading.metadata({**facts, "partial": True, **({"minor": minor} if minor else {})}, changed)


def _exceeds_deadband(value: object, sent: object, deadband: Decimal) -> bool:
    """Returns whether a value has left its deadband. An array or a structure has left it if any of its elements has."""
    if isinstance(value, dict) and isinstance(sent, dict) and value.keys() == sent.keys():
        return any(_exceeds_deadband(part, sent[name], deadband) for name, part in value.items())
    if isinstance(value, list) and isinstance(sent, list) and len(value) == len(sent):
        return any(_exceeds_deadband(part, before, deadband) for part, before in zip(value, sent, strict=True))
    if deadband and type(value) in (int, float) and type(sent) in (int, float):
        return abs(Decimal(str(value)) - Decimal(str(sent))) > deadband  # as floats, 21.3 - 21.2 is more than 0.1
    return value != sent
