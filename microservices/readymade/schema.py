"""settings.json at run time, for texts that `aionctl apply` has not seen."""

import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any


def schema_of(program: str) -> dict[str, Any]:
    """The keys of the settings.json beside this file."""
    keys: dict[str, Any] = json.loads(Path(program).with_name("settings.json").read_text("utf-8"))["properties"]
    return keys


def accepts(key: Mapping[str, Any], text: str) -> bool:
    """Whether `aionctl apply` takes the text for this node of a schema."""
    return len(text) <= key.get("maxLength", len(text)) and bool(re.fullmatch(key.get("pattern", "(?s).*"), text))
