"""Validates text against settings.json at run time, for values that `aionctl apply` has not checked."""

import json
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any


def schema_of(program: str) -> dict[str, Any]:
    """Returns the properties of the settings.json next to the file `program`."""
    properties: dict[str, Any] = json.loads(Path(program).with_name("settings.json").read_text("utf-8"))["properties"]
    return properties


def accepts(node: Mapping[str, Any], text: str) -> bool:
    """Returns whether `aionctl apply` would accept the text for this schema node."""
    return len(text) <= node.get("maxLength", len(text)) and bool(re.fullmatch(node.get("pattern", "(?s).*"), text))
