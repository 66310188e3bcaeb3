"""Reads what AION derives from services.yml for an instance's payloads. It is a file, so that a change of routes needs no restart."""

import json

from aion.environment import Environment
from aion.kanban import Kanban


def payload_policy(here: Environment, output: Kanban) -> tuple[int, bool]:
    """Returns how many instances receive the output, and whether its payloads expire. Without the file, the result is 1 and True."""
    try:
        entries = json.loads((here.home / "Data/.payloads" / here.data_path.name).read_bytes())
    except (OSError, ValueError):
        return 1, True
    by_key = entries.get(f"key:{output.connection_key}", entries.get("key:default", 1))
    # Another value of `keep` shows that the program has set its own limit.
    return entries.get(f"device:{output.next_device_name}", by_key), entries.get("keep") != here.payload_keep
