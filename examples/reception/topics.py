"""Publishes the static kanban that the web pages subscribe to. AION retains such a kanban under a topic until it is deleted."""

import os
from typing import Any

import aion
from aion.static import StaticKanban

static = StaticKanban(aion.Environment.current().kanban_url)


def publish(topic: str, metadata: dict[str, Any]) -> None:
    """Replaces all static kanban of the topic with one that has this metadata."""
    if os.environ.get("AION_TRIAL"):  # `aionctl test` has neither pages nor static kanban
        return
    previous_entries = static.list(topic)
    static.keep(topic, aion.Kanban(metadata=metadata))
    for entry in previous_entries:
        static.delete(topic, entry.id)
