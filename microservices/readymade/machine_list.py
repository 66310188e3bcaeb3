"""Resolves the `machines` setting: many machines of one kind, listed in services.yml or in a CSV file.

MachineList.java implements the same rules for `aionctl check`.
"""

import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any, TypeVar, cast

from readymade.encoding import UnreadableFileError
from readymade.followed import WatchedList
from readymade.list_columns import ListColumns, Row
from readymade.machine import MachineSettings
from readymade.schema import accepts
from readymade.tags import log_skipped_rows
from readymade.values import ValueRefusedError, format_for_message

MAX_MACHINES = 500  # each needs a thread and a socket, and `select` supports only 1,024 file descriptors

Settings = TypeVar("Settings", bound=MachineSettings)
Entry = dict[str, str | int]


def machines_of(settings: Settings, schema: Mapping[str, Any]) -> dict[str, Settings]:
    """Returns each machine's settings by name. A machine's own keys override the top-level keys.

    Without `machines`, there is one machine with an empty name. `schema` holds the properties of settings.json. Invalid rows are logged
    and skipped. Exits if the whole file is unusable.
    """
    if "machines" not in settings:
        return {"": settings}
    entries = settings["machines"]
    if isinstance(entries, str):
        path = Path(os.environ.get("AION_SERVICES_DIR", ""), entries)
        columns = cast(dict[str, str], settings.get("columns", {}))
        entries = WatchedList(path, lambda: _machine_list(path, schema, columns)).content
    return {name: cast(Settings, {**settings, **entry}) for name, entry in _check_count(entries).items()}


def _machine_list(path: Path, schema: Mapping[str, Any], columns: Mapping[str, str]) -> dict[str, Entry]:
    try:
        entries, errors = _entries(path, schema["machines"], columns)
    except (OSError, UnreadableFileError) as error:
        raise SystemExit(f"the list of machines {path} can't be used: {getattr(error, 'strerror', error)}") from None
    log_skipped_rows(f"the list of machines {path}", errors)
    return _check_count(entries)


def _check_count(entries: dict[str, Entry]) -> dict[str, Entry]:
    if not 0 < len(entries) <= MAX_MACHINES:
        raise SystemExit(f"'machines' has {len(entries)} machines; one microservice supports 1 to {MAX_MACHINES}")
    return entries


def _entries(path: Path, schema: Mapping[str, Any], columns: Mapping[str, str]) -> tuple[dict[str, Entry], list[str]]:
    """Reads the CSV file. Returns each machine's own settings by name, and an error message for each skipped row."""
    column_schemas = {"name": schema["propertyNames"], **schema["additionalProperties"]["properties"]}
    [address_key] = schema["additionalProperties"]["required"]
    entries: dict[str, Entry] = {}
    first_lines: dict[object, int] = {}
    errors = []
    headers = {key: column_schema["headers"] for key, column_schema in column_schemas.items()}
    # The keys `tag` and `unit` of the setting belong to the tag list.
    for line, row in ListColumns(headers, [address_key], {"name": "machine", "unit": "unitId"}).rows(path, columns):
        try:
            if not row[address_key]:
                raise ValueRefusedError(f"the machine has no {address_key}")
            entry = {key: _parse_cell(row, key, column_schemas[key]) for key in row if row[key] or key == "name"}
            name = str(entry.pop("name"))
            for label, identity in (("name", name), ("address", tuple(entry.items()))):
                if identity in first_lines:
                    raise ValueRefusedError(f"line {first_lines[identity]} already has the same {label}")
            first_lines[name] = first_lines[tuple(entry.items())] = line
            entries[name] = entry
        except ValueRefusedError as refusal:
            errors.append(f"line {line}, {format_for_message(row['name'])}: {refusal}")
    return entries, errors


def _parse_cell(row: Row, key: str, column_schema: Mapping[str, Any]) -> str | int:
    text = row[key]
    if column_schema["type"] == "string":
        if not accepts(column_schema, text):
            raise ValueRefusedError(f"the {key} {format_for_message(text)} is not {column_schema['title']}")
        return text
    match = re.fullmatch(r"(\d{1,9})(?:[.,]00?)?", text)  # a spreadsheet may write 502.0, but 5.000 may be five thousand
    if not (match and column_schema["minimum"] <= int(match[1]) <= column_schema["maximum"]):
        raise ValueRefusedError(
            f"the {key} {format_for_message(text)} is not a whole number from {column_schema['minimum']} to {column_schema['maximum']}"
        )
    return int(match[1])
