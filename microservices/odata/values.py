"""Converts kanban values to and from OData's JSON and URL formats. Raises GiveUp if a value does not fit its property."""

import re
import uuid
from collections.abc import Mapping
from datetime import UTC, date, datetime, timedelta, tzinfo
from decimal import Context, Decimal
from typing import Any
from urllib.parse import quote

import aion
from edm import Property, Schema, Structure
from readymade import numerals, template
from readymade.retry import one_line

INTEGER_TYPES = ("Byte", "SByte", "Int16", "Int32", "Int64")
NUMBER_TYPES = (*INTEGER_TYPES, "Decimal", "Double", "Single")
TIMESTAMP_TYPES = ("DateTime", "DateTimeOffset")
BOOLEANS = {"true": True, "yes": True, "1": True, "false": False, "no": False, "0": False}
V2_SUFFIXES = {"Int64": "L", "Decimal": "M", "Double": "d", "Single": "f"}
V2_PREFIXES = {"DateTime": "datetime", "DateTimeOffset": "datetimeoffset", "Guid": "guid", "Time": "time"}
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
SAP_EARLIEST_MS = -62_135_769_600_000  # 0001-01-01 in the Julian calendar, two days before Python's earliest
EXACT_DIGITS = 15  # the most digits that a number in a kanban holds exactly; a longer number stays a string
# The precision of Decimal operations, and the largest power of ten that a number to be sent may have.
MAX_DIGITS = 100
_V2_TIMESTAMP = re.compile(r"/Date\((-?\d{1,20})(?:([+-]\d{1,4}))?\)/")
_TIME_OF_DAY = re.compile(r"(\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?")
# Matches a quoted string, or a placeholder together with the property that it is compared with.
_FILTER_PART = re.compile(rf"(?P<text>'[^']*')|(?P<comparison>(?P<path>[\w/]+)\s+(?:eq|ne|gt|ge|lt|le)\s+)?(?P<value>{template.PLACEHOLDER.pattern})")


def to_json(schema: Schema, structure: Structure, fields: Mapping[str, Any]) -> dict[str, Any]:
    """Converts fields to a request body. Lists and objects become related entities."""

    def convert(name: str, prop: Property, value: Any) -> Any:
        if isinstance(value, list) and (schema.is_v4 or prop.type in schema.structures):
            return [convert(name, prop, item) for item in value]
        if isinstance(value, Mapping) and prop.type in schema.structures:
            return to_json(schema, schema.structures[prop.type], value)
        text = canonical_text(schema, name, prop, value)
        if text is None:
            return None
        if prop.type in TIMESTAMP_TYPES and not schema.is_v4:
            milliseconds = (datetime.fromisoformat(text) - EPOCH) // timedelta(milliseconds=1)
            return f"/Date({milliseconds}{'+0000' if prop.type == 'DateTimeOffset' else ''})/"
        if prop.type in ("Double", "Single") and schema.is_v4:
            return float(text)
        # Int64, the last of INTEGER_TYPES, stays a string, because a JSON number could lose digits.
        return text == "true" if prop.type == "Boolean" else int(text) if prop.type in INTEGER_TYPES[:-1] else text

    for name in fields.keys() - structure.properties.keys():
        raise aion.GiveUp(f"the service has no property '{one_line(name)}' in a related entity")
    return {name: convert(name, structure.properties[name], value) for name, value in fields.items()}


def from_json(schema: Schema, structure: Structure, entity: Mapping[str, Any]) -> dict[str, Any]:
    """Converts a V2 or V4 entity to kanban metadata, with plain lists, ISO 8601 times and no annotations. A number that arrives as a string
    becomes a number, unless that would lose digits.
    """

    def convert(type_name: str, value: Any) -> Any:
        if isinstance(value, Mapping):
            if isinstance(value.get("results"), list) and not schema.is_v4:
                return convert(type_name, value["results"])
            return from_json(schema, schema.structures.get(type_name, Structure()), value)
        if isinstance(value, list):
            return [convert(type_name, item) for item in value]
        if isinstance(value, str) and type_name in NUMBER_TYPES and re.fullmatch(r"-?\d{1,100}(\.\d+)?([eE][+-]?\d{1,2})?", value):
            number = Decimal(value)
            digits = max(len(number.normalize(Context(MAX_DIGITS)).as_tuple().digits), number.adjusted() + 1)
            if type_name in ("Double", "Single") or digits <= EXACT_DIGITS:
                return int(number) if number == int(number) and abs(number) < 10**EXACT_DIGITS else float(number)
        if isinstance(value, str) and type_name in TIMESTAMP_TYPES and (match := _V2_TIMESTAMP.fullmatch(value)):
            return _iso_8601(int(match[1]), int(match[2] or 0), schema.zone if type_name == "DateTime" else None) or value
        return value

    return {
        name: convert(structure.properties.get(name, Property("")).type, value)
        for name, value in entity.items()
        if "@" not in name and not name.startswith("__") and not (isinstance(value, Mapping) and "__deferred" in value)
    }


def literal(schema: Schema, name: str, prop: Property, value: Any) -> str:
    """Formats a value as a safely quoted literal for a key or filter. The result is not percent-encoded."""
    text, type_name = canonical_text(schema, name, prop, value), prop.type
    if text is None:
        return "null"
    if type_name in NUMBER_TYPES or type_name == "Boolean":
        return text + ("" if schema.is_v4 else V2_SUFFIXES.get(type_name, ""))
    if schema.is_v4 and type_name in ("DateTimeOffset", "Date", "TimeOfDay", "Guid"):
        return text
    # V4 prefixes durations and enumeration members with their type.
    prefix = type_name if "." in type_name else "duration" if type_name == "Duration" else V2_PREFIXES.get(type_name, "")
    return prefix + "'" + _escape_quotes(text.removesuffix("Z") if type_name == "DateTime" else text) + "'"


def comparable(schema: Schema, name: str, prop: Property, value: Any) -> str:
    """Normalizes a value, so that it compares equal before and after a round trip. Null equals '', because SAP has no null strings."""
    text = canonical_text(schema, name, prop, value) or ""
    return f"{Decimal(text).normalize(Context(MAX_DIGITS)):f}" if text and prop.type in NUMBER_TYPES else text


def key_path(schema: Schema, entity_set: str, fields: Mapping[str, Any]) -> str:
    """Returns the path of the entity whose key is contained in `fields`."""
    structure = schema.entity_set(entity_set)
    parts = {name: quote(literal(schema, name, structure.properties[name], fields[name]), safe="'") for name in structure.key}
    return f"{entity_set}({','.join(text if len(parts) == 1 else f'{name}={text}' for name, text in parts.items())})"


def fill_filter(schema: Schema, structure: Structure, filter_template: str, work: aion.Work) -> str:
    """Fills in a filter's placeholders: escaped inside a quoted string, and otherwise as a literal of the property's type."""

    def fill_part(part: re.Match[str]) -> str:
        if part["text"]:
            return template.fill(part["text"], work, _escape_quotes)
        value, prop, owner = template.value(part["value"], work), None, structure
        for step in (part["path"] or "").split("/"):
            prop = owner.properties.get(step)
            owner = schema.structures.get(prop.type if prop else "", Structure())
        guessed = Property("Boolean" if isinstance(value, bool) else "Decimal" if isinstance(value, int | float) else "String")
        # Ignore the property's scale, because the value in a comparison may have more digits than a stored value.
        return (part["comparison"] or "") + literal(schema, part["path"] or "the filter", Property((prop or guessed).type), value)

    return _FILTER_PART.sub(fill_part, filter_template)


def _iso_8601(milliseconds: int, offset: int, zone: tzinfo | None) -> str:
    """Formats a V2 timestamp. `offset` is in minutes, and `zone` is the service's zone. Returns '' outside the years 1 to 9999."""
    try:
        moment = datetime(1, 1, 1, tzinfo=UTC) if milliseconds == SAP_EARLIEST_MS else EPOCH + timedelta(milliseconds=milliseconds, minutes=-offset)
    except OverflowError:
        return ""
    return template.as_text(moment.replace(tzinfo=zone) if zone and not _is_open_end(moment) else moment)


def _is_open_end(moment: datetime) -> bool:
    """Returns whether this is the first or last possible day, which SAP uses for an unbounded range in every time zone."""
    return moment.date() in (date.min, date.max)


def _escape_quotes(text: str) -> str:
    return text.replace("'", "''")


def canonical_text(schema: Schema, name: str, prop: Property, value: Any) -> str | None:
    """Validates a value and returns its canonical text for the property's type, or None for null.

    The text is safe in a URL literal without quotes, except for the types that `literal` quotes.
    """
    if value is None:
        return None
    text, type_name = template.as_text(value), prop.type
    try:
        if type_name in NUMBER_TYPES:
            return _format_number(name, prop, Decimal(text), isinstance(value, float))
        if type_name == "Boolean":
            return str(BOOLEANS[text.lower()]).lower()
        if type_name in TIMESTAMP_TYPES:
            return _format_timestamp(prop, _in_service_zone(prop, datetime.fromisoformat(text), schema.zone))
        if type_name == "Date":
            return date.isoformat(_in_service_zone(prop, datetime.fromisoformat(text), schema.zone))
        if type_name == "Guid":
            return str(uuid.UUID(text))
        if type_name == "Time" and (match := _TIME_OF_DAY.fullmatch(text)):
            return f"PT{match[1]}H{match[2]}M{match[3] or '00'}S"
        if type_name == "TimeOfDay" and not _TIME_OF_DAY.fullmatch(text):
            raise ValueError(text)
    except (ArithmeticError, KeyError, ValueError):
        raise aion.GiveUp(f"'{one_line(text)}' does not fit {name}, which has the type {type_name}") from None
    return text


def _format_number(name: str, prop: Property, number: Decimal, was_float: bool) -> str:
    """Formats a number for its property. Raises ValueError or GiveUp instead of losing digits, except for floating-point noise."""
    if not number.is_finite() or abs(number.adjusted()) > MAX_DIGITS or (prop.type in INTEGER_TYPES and number != int(number)):
        raise ValueError(number)
    if prop.type in ("Double", "Single") and not numerals.has_same_digits(number, float(number)):
        raise ValueError(number)
    if prop.type == "Single" and numerals.as_float32(number, was_float) is None:
        raise ValueError(number)
    if prop.type in INTEGER_TYPES:
        return str(int(number))
    if prop.type != "Decimal" or prop.scale is None:
        return f"{number:f}"
    if (scaled := numerals.at_scale(number, prop.scale, was_float)) is None:
        raise aion.GiveUp(
            f"{one_line(number)} does not fit {name}, which has {prop.scale} decimal places; round it first, for example with 'compute'"
        )
    return f"{scaled:f}"


def _in_service_zone(prop: Property, moment: datetime, zone: tzinfo | None) -> datetime:
    if _is_open_end(moment):
        return moment
    if prop.type == "DateTimeOffset":
        return (moment if moment.tzinfo else moment.replace(tzinfo=zone or UTC)).astimezone(UTC)
    # The other types have no zone and usually represent a date, which converting to UTC could change.
    return moment.astimezone(zone) if moment.tzinfo and zone else moment


def _format_timestamp(prop: Property, moment: datetime) -> str:
    if prop.is_date_only:
        return f"{moment.date()}T00:00:00Z"
    # Truncate, because a service rejects more fractional digits than the property has.
    fraction = f"{moment.microsecond:06}"[: prop.scale].rstrip("0")
    return f"{moment.date()}T{moment:%H:%M:%S}{'.' if fraction else ''}{fraction}Z"
