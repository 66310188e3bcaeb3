"""Converts a kanban to InfluxDB line protocol. A value is written unchanged or omitted with a reason. Performs no I/O."""

import functools
import re
import zlib
from datetime import timedelta
from typing import NamedTuple, NotRequired, TypedDict

import aion
from aion.state import EPOCH
from readymade import template
from readymade.fields import flatten, parse_time, split_reading
from readymade.identity import machine_of
from readymade.values import format_for_message

MAX_EXACT_INT = 2**53  # a float represents every integer up to this value exactly
# The protocol can't escape line breaks, and servers disagree about a backslash before a special character or at the end.
UNESCAPABLE = re.compile(r'^$|[\n\r\t\0]|\\(?:[ ,="\\]|$)')


class Options(TypedDict):
    """The settings defined in settings.json."""

    url: str
    measurement: str
    tags: NotRequired[dict[str, str]]
    fields: NotRequired[list[str]]
    integers: NotRequired[list[str]]
    time: NotRequired[str]
    username: NotRequired[str]
    password: NotRequired[str]
    token: NotRequired[str]
    ca: NotRequired[str]


class Point(NamedTuple):
    """The escaped parts of one line."""

    measurement: str
    tags: str
    fields: dict[str, str]
    """The formatted values, keyed by unescaped field name."""
    # Nanoseconds since the epoch.
    time: int
    omitted: dict[str, str]
    """The reason for each field that can't be written."""

    def line(self) -> str:
        """Returns the line with its line break, or an empty string if there are no fields, as when a machine is unreachable."""
        fields = ",".join(f"{_escape_key(name)}={value}" for name, value in self.fields.items())
        return fields and f"{self.measurement}{self.tags} {fields} {self.time}\n"

    def type_of(self, name: str) -> str:
        """Returns InfluxDB's name for the field's type, or an empty string if the point has no such field.

        The value's last character shows the type: a quote, the i of 12i, or the e of true and false.
        """
        return {"": "", '"': "string", "i": "integer", "e": "boolean"}.get(self.fields.get(name, "")[-1:], "float")


def point_of(settings: Options, work: aion.Work) -> Point:
    """Converts a kanban to a point. Raises aion.GiveUp if the measurement, a tag or the time can't be written."""
    template.value("{$metadata}", work)  # rejects a message whose body was stored in a file
    values, machine = split_reading(work)
    measurement = _escape(template.fill(settings["measurement"], work), " ,")
    tags = {}
    # The tag `machine` is the machine's name, else its unit on a bus, else the service that read it (`source`). With a unit, the
    # source goes into `machine.source`. A source that equals the measurement is omitted, as are all empty tags.
    if origin := machine_of(work):
        source = "" if origin.name or origin.source == measurement else origin.source
        tags = {"machine": origin.name or origin.unit or source, "machine.source": origin.unit and source}
    tags |= {name: template.fill(text, work) for name, text in settings.get("tags", {}).items()}
    leaves = {name: part for field, value in values.items() for name, part in flatten(field, value)}
    if "fields" in settings:
        leaves = {name: part for name, part in leaves.items() if _is_listed(name, tuple(settings["fields"]))}
        if not leaves and not machine:  # a machine's reading may lack all listed fields, because it omits unchanged values
            raise aion.GiveUp(f"the metadata has no field that is listed in 'fields': {', '.join(settings['fields'])}")
    else:
        leaves = {name: part for name, part in leaves.items() if not tags.get(name) and name != settings.get("time")}
    integers = tuple(settings.get("integers", ()))
    fields, omitted = {}, {}
    for name, part in leaves.items():
        try:
            if part is not None and _escape_key(name):
                fields[name] = _format_value(name, part, _is_listed(name, integers))
        except aion.GiveUp as refusal:
            omitted[name] = str(refusal)
    if measurement.startswith("#"):
        raise aion.GiveUp(f"the measurement {format_for_message(measurement)} begins with #, so its line would be a comment")
    series = "".join(f",{_escape_key(name)}={_escape(text, ' ,=')}" for name, text in sorted(tags.items()) if text)
    time = _nanoseconds(settings.get("time", "machine.time" if machine else ""), work) if fields else 0
    return Point(measurement, series, fields, time, omitted)


def _nanoseconds(field: str, work: aion.Work) -> int:
    if field:
        return (parse_time(field, template.value(f"{{{field}}}", work)) - EPOCH) // timedelta(microseconds=1) * 1000
    # Points with equal times overwrite each other, and many flows can start in one millisecond. So add nanoseconds that are derived from
    # the kanban's id. A redelivered kanban then still gets the same time.
    return round(template.flow_start(work).timestamp() * 1000) * 1_000_000 + zlib.crc32(template.header_id(work).encode()) % 1_000_000


@functools.lru_cache(maxsize=20_000)
def _is_listed(name: str, names: tuple[str, ...]) -> bool:
    return any(name == listed or name.startswith(f"{listed}.") for listed in names)


@functools.lru_cache(maxsize=20_000)
def _escape_key(name: str) -> str:
    if name == "time" or '"' in name:
        raise aion.GiveUp(
            f"no field or tag can be called {format_for_message(name)}; omit it with 'fields', or set 'time' to it if it is the timestamp"
        )
    return _escape(name, " ,=")


def _escape(text: str, special: str) -> str:
    if UNESCAPABLE.search(template.as_text(text)):
        raise aion.GiveUp(
            f"the name or tag {format_for_message(text)} is empty, or has a control character or a backslash that the line protocol can't hold"
        )
    return re.sub(f"[{special}]", r"\\\g<0>", text)


def _format_value(name: str, value: object, is_integer: bool) -> str:
    """Formats a field value. A number is written as a float unless the field is listed in `integers`.

    InfluxDB fixes a field's type at its first value, and JSON does not distinguish 20 from 20.0.
    """
    if isinstance(value, bool):
        return str(value).lower()
    if not isinstance(value, int | float):
        if "\n" in (text := template.as_text(value)):
            raise aion.GiveUp(f"the field '{name}' has a line break, which the line protocol can't hold; replace it, or leave it out with 'fields'")
        return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'
    if is_integer and (value % 1 or not -(2**63) <= value < 2**63):
        raise aion.GiveUp(f"the field '{name}' is listed in 'integers', but {format_for_message(value)} is not a 64-bit integer")
    if not is_integer and isinstance(value, int) and abs(value) > MAX_EXACT_INT:
        raise aion.GiveUp(f"the field '{name}' has more digits than a float can hold; add it to 'integers'")
    return f"{int(value)}i" if is_integer else repr(value)
