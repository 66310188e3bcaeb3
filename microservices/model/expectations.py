"""Reads what the rules behind a detector expect: the labels that they look for, and the lines and zones of `track`."""

import difflib
import json
import os
from collections.abc import Sequence
from typing import Any

import zones

MAX_POINTS = 100  # per zone, as in the rule


class Expectations:
    """The content of AION_DETECTOR_USE, which DetectorUse.java writes."""

    def __init__(self) -> None:
        given = json.loads(os.environ.get("AION_DETECTOR_USE", "{}"))
        self._labels: list[dict[str, Any]] = given.get("labels", [])
        self.is_tracked = bool(given.get("tracks"))
        """Whether a `track` rule follows."""
        self.shapes = [(name, zones.points(text, name, 2, MAX_POINTS)) for track in given.get("tracks", ()) for name, text in track.items()]
        """The named lines, which have two points, and zones."""

    def missing_label(self, labels: Sequence[str]) -> str:
        """Returns a message about the first wanted label that is not among the model's, or an empty string."""
        by_lower_case = {label.lower(): label for label in labels if label}
        for wanted in self._labels:
            if wanted["label"] not in labels and not (wanted["anyCase"] and wanted["label"].lower() in by_lower_case):
                [nearest] = difflib.get_close_matches(wanted["label"].lower(), by_lower_case, 1, 0)
                return (
                    f"'{wanted['rule']}' looks for the label '{wanted['label']}', which this model never gives; "
                    f"the nearest is '{by_lower_case[nearest]}', and the log lists all"
                )
        return ""
