"""Fills in placeholders in settings: `{sensor.load}` is a metadata field, `{note?}` is optional, and `{$id}` is built in."""

import json
import re
import time
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from typing import Any
from urllib.parse import quote

import aion

from readymade import incoming
from readymade.identity import machine_of

PLACEHOLDER = re.compile(r'\{([^{}"\n?]+)(\??)\}')
_INDEXED = re.compile(r"(.+?)((?:\[\d+\])+)")
_UUID_7 = re.compile(r"([0-9a-f]{8})-([0-9a-f]{4})-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}")
_SURROGATE = re.compile(r"[\ud800-\udfff]")
_YEAR_9999 = 253_402_300_799  # the latest time that a datetime can hold, in epoch seconds


def fill(template: str, work: aion.Work, escape: Callable[[str], str] = str) -> str:
    """Replaces each placeholder with its value, passed through `escape`. Raises GiveUp for a missing field."""
    return PLACEHOLDER.sub(lambda match: escape(as_text(_look_up(match, work))), template)


def value(template: str, work: aion.Work) -> Any:
    """Like `fill`, but a template that consists of a single placeholder keeps the field's type.

    Raises GiveUp, instead of returning an empty result, if the message was too large and its fields are in a file.
    """
    placeholder = PLACEHOLDER.fullmatch(template)
    if not placeholder:
        return fill(template, work)
    field = _look_up(placeholder, work)
    if (field is None or field is work.kanban.metadata) and (file := incoming.message_file(work.kanban)):
        raise aion.GiveUp(f"the message was too large for a kanban, so its fields are not in the metadata but in {file}")
    return field


def unreadable_field(template: str, work: aion.Work) -> str:
    """Returns the first placeholder whose field is null and marked as bad by a reader or a rule, or ''."""
    machine = work.kanban.metadata.get("machine")
    faults = machine.get("faults", machine.get("derivedFaults")) if isinstance(machine, Mapping) else None
    bad = tuple(f"{path}{step}" for path in faults for step in ".[") if isinstance(faults, Mapping) else ()
    return next((match[1] for match in PLACEHOLDER.finditer(template) if f"{match[1]}.".startswith(bad) and _look_up(match, work) is None), "")


def json_body(fields: Mapping[str, str] | None, work: aion.Work) -> bytes:
    """Returns a JSON object of the given field templates or, without any, of the whole metadata."""
    body = {name: value(template, work) for name, template in fields.items()} if fields else value("{$metadata}", work)
    return as_text(body).encode()


def as_text(field: Any) -> str:
    """Formats a value: a string unchanged, None as '', a time as ISO 8601, anything else as JSON. Raises GiveUp for a lone surrogate."""
    if isinstance(field, datetime):
        return field.isoformat(timespec="milliseconds").replace("+00:00", "Z")
    if field is None:
        return ""
    if not isinstance(field, str):
        # Python's backslash escape for a lone surrogate is also valid JSON.
        return json.dumps(field, ensure_ascii=False, separators=(",", ":"), default=as_text).encode(errors="backslashreplace").decode()
    if error := lone_surrogate_error(field):
        raise aion.GiveUp(error)
    return field


def lone_surrogate_error(text: str) -> str:
    """Returns an error message if the text has a lone surrogate, as when JavaScript's `slice` cuts an emoji. Otherwise returns ''."""
    if not (surrogate := _SURROGATE.search(text)):
        return ""
    excerpt = text[max(surrogate.start() - 20, 0) : surrogate.end()]
    return f"the text {excerpt!r} contains half a character, such as a split emoji; the sender must not split characters"


def header_id(work: aion.Work) -> str:
    """Returns the kanban's id, percent-encoded for a header, because a third-party sender's id may contain any character."""
    return quote(work.id, safe="", errors="replace")


def flow_start(work: aion.Work) -> datetime:
    """Returns when the kanban's flow started, from the timestamp in the flow's id. Returns now if the id is not a UUIDv7."""
    match = _UUID_7.fullmatch(work.flow)
    return datetime.fromtimestamp(min(int(match[1] + match[2], 16) / 1000, _YEAR_9999), UTC) if match else datetime.now(UTC)


def deadline(work: aion.Work, max_age: float) -> float:
    """Returns the time on the monotonic clock at which the kanban's flow is `max_age` seconds old."""
    return time.monotonic() + max_age - max((datetime.now(UTC) - flow_start(work)).total_seconds(), 0)


_BUILT_INS: dict[str, Callable[[aion.Work], Any]] = {
    "$id": lambda work: work.id,
    "$flow": lambda work: work.flow,
    "$time": flow_start,
    "$sender": lambda work: work.sender,
    "$device": lambda work: work.here.device,
    "$metadata": lambda work: work.kanban.metadata,
}


def _look_up(placeholder: re.Match[str], work: aion.Work) -> Any:
    name, optional = placeholder.groups()
    if name in _BUILT_INS:
        return _BUILT_INS[name](work)
    field: Any = work.kanban.metadata
    steps = [name] if name in field else name.split(".")
    while steps:
        step = steps.pop(0)
        # Treat `rows[0]` as an index, as in an expression, unless a field has exactly that name.
        if isinstance(field, Mapping) and step not in field and (indexed := _INDEXED.fullmatch(step)):
            step, steps = indexed[1], re.findall(r"\d+", indexed[2]) + steps
        if isinstance(field, Mapping) and step in field:
            field = field[step]
        elif isinstance(field, list) and step.isdecimal() and int(step) < len(field):
            field = field[int(step)]
        elif name == "machine.name" and (machine := machine_of(work)):
            # A reading may lack this field. Its machine is then identified by its source and unit.
            return machine.text()
        elif optional:
            return None
        else:
            raise aion.GiveUp(f"the metadata has no field '{name}'; write {{{name}?}} in services.yml if it may be missing")
    return field
