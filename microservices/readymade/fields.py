"""Flattens a kanban into named values, for remote systems that don't support nesting. Performs no I/O."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from typing import Any

import aion
from aion.state import EPOCH, MILLISECOND

from readymade.values import format_for_message


def flatten(name: str, value: object) -> Iterator[tuple[str, object]]:
    """Yields the leaves of a field, named as in placeholders: `motor.load`, `zones.0`."""
    if isinstance(value, dict | list):
        for key, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from flatten(f"{name}.{key}", part)
    else:
        yield name, value


def split_reading(work: aion.Work) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Splits a kanban's metadata into its values and its `machine` field. The latter is empty unless the kanban is a reading.

    A reading holds the values that a connector has read from a machine. Its `machine` field describes their origin and has a `time`.
    """
    values = dict(work.kanban.metadata)
    if not isinstance(machine := values.get("machine"), dict):
        return values, {}
    if "time" in machine:
        return values, values.pop("machine")
    # Otherwise `machine` stays among the values. Drop the members that rules add: the reader, and the reasons why values are bad.
    added = ("source", "faults", "derivedFaults", "failed")
    return values | {"machine": {name: member for name, member in machine.items() if name not in added}}, {}


def parse_time(name: str, value: object) -> datetime:
    """Parses a field as an ISO 8601 time with an offset, or as epoch milliseconds. Raises aion.GiveUp otherwise."""
    with suppress(ValueError, OverflowError):
        if isinstance(value, str) and (parsed := datetime.fromisoformat(value)).tzinfo:
            return parsed
        if isinstance(value, int | float) and not isinstance(value, bool):
            return EPOCH + value * MILLISECOND
    raise aion.GiveUp(f"the field '{name}' has {format_for_message(value)}, which is neither a time with an offset nor milliseconds since 1970")
