"""Implements the `perTag` setting, which writes one row per tag: a field of a kanban, such as a sensor's value. Performs no I/O."""

import re
from collections.abc import Iterable, Mapping

from columns import MAX_EXACT_INT
from readymade import template

TAG = "tag"
SAMPLE_ROW = {TAG: "", "value": 0.0, "text": ""}
"""The columns that `perTag` adds. These sample values fix their types, regardless of which tag comes first."""


def non_tag_fields(templates: Iterable[str]) -> set[str]:
    """Returns the fields that are not tags: `machine`, and the fields that the other columns use."""
    paths = [name for text in templates for name, _ in template.PLACEHOLDER.findall(text)]
    return {"machine", *paths, *(re.split(r"[.\[]", path)[0] for path in paths)}


def cells(metadata: Mapping[str, object], excluded: set[str]) -> list[tuple[object, ...]]:
    """Returns the cells of each tag, in the order of SAMPLE_ROW. A value that a float can't hold exactly is stored as text."""
    return [
        (name, float(value), None)
        if isinstance(value, float) or (isinstance(value, int) and abs(value) <= MAX_EXACT_INT)
        else (name, None, None if value is None else template.as_text(value))
        for name, value in metadata.items()
        if name not in excluded
    ]
