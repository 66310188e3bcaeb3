"""Loads a built-in connector's settings: the values from services.yml, plus the defaults from its schema."""

import json
import os
import re
from pathlib import Path
from typing import Any, TypeVar, cast

SETTINGS_VARIABLE = "AION_READY_MADE"
Typed = TypeVar("Typed")


def load(program: str, settings_type: type[Typed]) -> Typed:
    """Loads the settings, using the settings.json next to the file `program`. Exits if they are invalid.

    Call this first, because in a dry run it also stops any connector that reaches external systems.

    `settings_type` is a TypedDict with the keys of settings.json. Keys that are optional and have no default must be `NotRequired`.
    """
    schema = json.loads(Path(program).with_name("settings.json").read_text("utf-8"))
    if os.environ.get("AION_TRIAL") and "reaches-world" in schema.get("traits", ["reaches-world"]):
        raise SystemExit("this connector contacts other systems, so it does not run in a dry run (AION_TRIAL is set)")
    if differing := settings_type.__annotations__.keys() ^ schema["properties"].keys():
        raise SystemExit(f"settings.json and the class {settings_type.__name__} differ in {', '.join(sorted(differing))}; define each in both")
    if SETTINGS_VARIABLE not in os.environ:
        raise SystemExit(f"the variable {SETTINGS_VARIABLE} is not set; AION sets it from 'readyMade' in services.yml")
    return cast(Typed, _with_defaults(json.loads(os.environ[SETTINGS_VARIABLE]), schema, ""))


def _with_defaults(value: object, schema: dict[str, Any], name: str) -> object:
    """Adds the schema's defaults at every level. Exits if a string does not match its pattern."""
    if isinstance(value, dict) and "properties" in schema:
        properties = schema["properties"]
        defaults = {key: node["default"] for key, node in properties.items() if "default" in node}
        return defaults | {key: _with_defaults(inner, properties.get(key, {}), key) for key, inner in value.items()}
    if isinstance(value, dict):
        return {key: _with_defaults(inner, schema.get("additionalProperties", {}), key) for key, inner in value.items()}
    if isinstance(value, list):
        return [_with_defaults(inner, schema.get("items", {}), name) for inner in value]
    # AION has checked the file, but not the content of secrets and variables.
    if isinstance(value, str) and "pattern" in schema and not re.fullmatch(schema["pattern"], value):
        raise SystemExit(f"with its secrets and variables filled in, the setting '{name}' is not {schema['title']}")
    return value
