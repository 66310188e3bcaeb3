"""Reads what the rules behind a detector expect: the labels that they look for, and the lines and zones of `track`."""

import difflib
import json
import logging
import os
from collections.abc import Sequence
from typing import Any

import zones

MAX_POINTS = 100  # per zone, as in the rule

log = logging.getLogger("model")


class Expectations:
    """The content of AION_DETECTOR_USE, which DetectorUse.java writes."""

    def __init__(self) -> None:
        given = json.loads(os.environ.get("AION_DETECTOR_USE", "{}"))
        self._labels: list[dict[str, Any]] = given.get("labels", [])
        self._accepted: list[dict[str, Any]] = given.get("accepted", [])
        self.is_tracked = bool(given.get("tracks"))
        """Whether a `track` rule follows."""
        self.shapes = [(name, zones.points(text, name, 2, MAX_POINTS)) for track in given.get("tracks", ()) for name, text in track.items()]
        """The named lines, which have two points, and zones."""

    def missing_label(self, labels: Sequence[str]) -> str:
        """Returns a message about the first rule that accepts none of the model's labels, or an empty string.

        Only logs a missing label of any other rule, because it may be a spare name.
        """
        by_lower_case = {label.lower(): label for label in labels if label}
        known = [it for it in self._labels + self._accepted if it["label"] in labels or (it["anyCase"] and it["label"].lower() in by_lower_case)]
        fault = ""
        for wanted in self._labels:
            if wanted not in known:
                [nearest] = difflib.get_close_matches(wanted["label"].lower(), by_lower_case, 1, 0)
                message = (
                    f"'{wanted['rule']}' looks for the label '{wanted['label']}', which this model never gives; "
                    f"the nearest is '{by_lower_case[nearest]}', and the log lists all"
                )
                if any(other["rule"] == wanted["rule"] for other in known):
                    log.warning("%s", message)
                else:
                    fault = fault or message
        return fault
