"""Tests which pass of the repeated hour a local time gets. In Berlin, 02:00 to 03:00 occurs twice on 25 October 2026."""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
import repeated_hour


def local(text):
    """Parses `02:30`. `02:30B` is in the second pass."""
    return datetime(2026, 10, 25, int(text[:2]), int(text[3:5]), tzinfo=ZoneInfo("Europe/Berlin"), fold=text.endswith("B"))


@pytest.mark.parametrize(
    ("column", "evidence", "expected"),
    [
        ("01:59 02:00 02:59 02:00 02:59 03:00", {}, "0011"),
        ("02:45 02:15 02:00 02:45 02:15 01:45", {}, "11100"),
        ("01:30 01:30 02:00 02:00 02:30 02:30 02:00 02:00", {}, "000011"),  # two sensors
        ("01:00 02:00 02:00 03:00 01:00 02:00 02:00 03:00", {}, "0101"),  # one sensor after the other
        ("01:30 02:00 02:30", {}, "00"),
        ("02:00 02:30 03:00", {}, "11"),
        # A file that grows.
        ("02:00", {"before": "01:00", "modified": "02:00"}, "0"),
        ("02:00", {"before": "02:00", "modified": "02:00B"}, "1"),
        ("02:00", {"before": "02:00", "modified": "02:01"}, "0"),  # a second sensor
        ("02:00", {"before": "02:59", "modified": "02:00"}, "1"),  # FAT stores local times
        ("02:10", {"before": "02:05B"}, "1"),
        # A file for each reading, of several meters.
        ("02:15", {"previous_file": "02:30", "modified": "02:31"}, "0"),
        ("02:15", {"previous_file": "02:45", "modified": "02:15B"}, "1"),
        ("02:15", {"previous_file": "02:15"}, "?"),
        # The evidence does not decide.
        ("02:30", {}, "?"),
        ("02:30 02:00", {}, "??"),
        ("01:30 02:00 02:30 03:00", {}, "??"),
        ("01:00 02:00 02:00", {}, "??"),
        ("02:10 02:40 02:20 02:50 02:30 02:55", {}, "??????"),
        ("02:30", {"before": "01:59", "modified": "02:30B"}, "?"),
    ],
)
def test_fold_is_right_or_unknown(column, evidence, expected):
    seconds = {name: local(evidence[name]).timestamp() if name in evidence else 0 for name in ("before", "modified", "previous_file")}
    assert "".join("?" if fold is None else str(fold) for fold in repeated_hour.folds(map(local, column.split()), **seconds)) == expected
