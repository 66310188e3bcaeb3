"""Tests which values of a machine's reading go into a kanban (message) when a `deadband` is set.

Reporting takes `only_changes`, the deadband of each value, and the seconds between full readings. Its `metadata` takes a reading, extra fields
and the time in seconds, and returns None if nothing is sent. A partial reading has only the changed values.
"""

from datetime import UTC, datetime
from decimal import Decimal

import pytest

from readymade.reporting import Reporting
from readymade.values import Doubtful, Reading, Unreadable


def sent(values, deadband):
    """Reports the values of one tag in turn, and returns those that are sent after the first."""
    reporting = Reporting(True, {"v": Decimal(deadband)}, 60)
    kanban = [reporting.metadata(Reading({"v": value}, datetime.now(UTC)), {}, 0) for value in values]
    return [one["v"] for one in kanban[1:] if one]


@pytest.mark.parametrize(
    ("values", "deadband", "expected"),
    [
        ([21.2, 21.3, 21.1, 21.4], "0.1", [21.4]),
        ([0, 2, 4, 6, 8, 10, 12], "5", [6, 12]),
        ([2**63, 2**63 + 1, 2**63 + 2], "1", [2**63 + 2]),
        ([False, True, True, False], "5", [True, False]),
        (["a", "a", "b"], "5", ["b"]),
        ([1, Unreadable("gone"), Unreadable("gone"), 1, Doubtful(1, "unsure")], "5", [None, 1, 1]),
        ([[0, 0], [1, 1], [1, 6], [1]], "5", [[1, 6], [1]]),
        ([{"a": 0, "on": False}, {"a": 1, "on": False}, {"a": 1, "on": True}], "5", [{"a": 1, "on": True}]),
    ],
)
def test_value_is_sent_when_it_differs_from_the_last_sent_value_by_more_than_the_deadband(values, deadband, expected):
    assert sent(values, deadband) == expected


def test_partial_reading_lists_all_faults_and_a_full_reading_resets_the_drift():
    reporting = Reporting(False, {"a": Decimal(5), "b": Decimal(5)}, 60)
    kanban = [
        reporting.metadata(Reading({"a": a, "b": Unreadable("gone")}, datetime.now(UTC)), {}, at) for at, a in ((0, 0), (59, 4), (60, 4), (61, 8))
    ]
    facts = [one.pop("machine") for one in kanban]
    # The full reading at 60 s sends 4, so 8 is still within the deadband of 5.
    assert kanban == [{"a": 0, "b": None}, {}, {"a": 4, "b": None}, {}]
    assert [(one["partial"], one["faults"]) for one in facts] == [(partial, {"b": "gone"}) for partial in (False, True, False, True)]


def test_the_first_reading_after_a_history_is_a_full_one():
    """A history consists of past readings that the machine stored during an outage."""
    reporting = Reporting(True, {"v": Decimal(5)}, 60)
    kanban = [reporting.metadata(Reading({"v": 1}, datetime.now(UTC), history=history), {}, 0) for history in (True, True, False, False)]
    assert [one and one["v"] for one in kanban] == [1, None, 1, None]


def test_changes_within_the_deadband_are_sent_once_as_minor_values_for_alarms():
    reporting = Reporting(True, {"v": Decimal(1)}, 60, minor=True)
    kanban = [reporting.metadata(Reading({"v": value}, datetime.now(UTC)), {}, 0) for value in (79.6, 80.4, 80.4, 79.6, 81)]
    # Each pair is the regular value and the minor values. None means that no kanban is sent.
    expected = [(79.6, None), (None, {"v": 80.4}), None, (None, {"v": 79.6}), (81, None)]
    assert [one and (one.get("v"), one["machine"].get("minor")) for one in kanban] == expected
