"""Maps each alarm to its own set of OPC UA variables. Performs no I/O.

An alarm rule is a microservice that sends a kanban when it raises or clears an alarm. Its `by` setting names a field, and each value of
that field has its own alarm. A rule that checks limits also reports the `tag` (the machine's variable), the `side` (such as low or high),
and sometimes a `level` that tells several limits of one tag apart.
"""

from collections.abc import Mapping

import aion
from readymade import template
from readymade.identity import machine_of


class AlarmVariables:
    """Builds an alarm's variable names from its `by` value (or else its machine), its tag and its level."""

    def __init__(self, by: Mapping[str, str]) -> None:
        """`by` maps the name of each alarm rule to its `by` setting, if it has one."""
        self._by_fields = by
        self._raised_since: dict[tuple[str, str], object] = {}  # `alarm.since`, by sender and name

    def values(self, work: aion.Work) -> dict[str, object]:
        """Returns the variables that this kanban changes. Acknowledging and shelving change none, because the condition still holds."""
        metadata, machine = work.kanban.metadata, machine_of(work)
        if not isinstance(alarm := metadata.get("alarm"), dict) or alarm.get("state") not in ("raised", "cleared"):
            return {}
        by_value = template.value(f"{{{self._by_fields[work.sender]}?}}", work) if work.sender in self._by_fields else None
        # The kanban of a rule that checks limits, or else empty.
        limit = metadata if {"tag", "side"} <= metadata.keys() else {}
        parts = (machine.text(".") if by_value is None and machine else by_value, limit.get("tag"), limit.get("level"))
        names = ["".join(f"{template.as_text(part)}." for part in parts if part is not None)]
        if is_raised := alarm["state"] == "raised":
            self._raised_since[work.sender, names[0]] = alarm.get("since")
        elif self._raised_since.pop((work.sender, names[0]), None) is None:
            # No alarm was raised under this name. If no data has arrived since startup, an alarm is raised without a machine name, but
            # cleared with one. So also clear the unnamed alarm if it has the same `since`.
            unnamed = "".join(f"{template.as_text(part)}." for part in parts[1:] if part is not None)
            names += [unnamed] if self._raised_since.get((work.sender, unnamed), False) == alarm.get("since") else []
        # `active` is null for an alarm that is no longer checked, because its condition may still hold.
        values = {
            "active": None if alarm.get("reason") in ("removed", "forgotten") else is_raised,
            "state": alarm["state"],
            "text": alarm.get("text"),
        }
        values |= {"priority": alarm.get("priority", "normal"), "value": limit.get("value", alarm.get("value"))}
        return {name + field: value for name in names for field, value in values.items()}
