"""Tests the folders and status codes of the latest values, in the address space of a server that is not listening.

Each machine gets a folder with a variable per tag (measured field), such as `press/heat`. The results of a rule (a computing microservice) go to
`<machine>.<rule>`, and its alarms to `<rule>.alarms`. A machine is identified by its `name`, or else by its `source` (the connector that read it)
and `unit`. Earlier releases named a folder after the sender instead. Such a legacy folder is still updated until two machines share a tag in it.
"""

import asyncio
import time

import aion
import pytest
from aion.log import about
from aion.sender import Trail
from alarms import AlarmVariables
from asyncua import Server, ua
from latest import LatestValueNodes

STALE = "UncertainLastUsableValue"


class Plant:
    """Feeds kanban (messages) to the server's variables, and reads those back."""

    def __init__(self, run, server, file):
        self._run, self._server, self._latest = run, server, LatestValueNodes("", file, AlarmVariables({"warm": "fridge"}))
        run(self._latest.restore(server))

    def send(self, sender, values, **facts):
        """Sends the values from the microservice `sender`. The keyword arguments describe the machine."""
        kanban, here = aion.Kanban(metadata=values | {"machine": facts}), aion.Environment("", "scada")
        self._run(self._latest.update(aion.Work(kanban, Trail(service=sender), 1, False, False, here, about("", ""), print, str)))

    def reading(self, sender, values, **facts):
        """Like `send`, but adds what a machine connector reports: a time, a source, and an interval in milliseconds."""
        self.send(sender, values, **{"time": "2026-03-02T08:15:00Z", "source": sender, "interval": 1000} | facts)

    def read(self, *names, after=0):
        """Returns the value and status code of each variable, as they are `after` seconds from now."""
        self._run(self._latest.expire(time.monotonic() + after))
        found = (self._server.read_attribute_value(ua.NodeId(name, 2)) for name in names)
        return [(one.Value.Value, one.StatusCode.name) for one in found]


@pytest.fixture(scope="module")
def space():
    with asyncio.Runner() as runner:
        runner.run((server := Server()).init())
        yield runner.run, server


@pytest.fixture
def plant(space, tmp_path):
    # An earlier release saved this variable (folder, field, name and type), in a folder named after the rule `to-bar`.
    (tmp_path / "nodes").write_text('[["to-bar", "oil", "oil", "Double"]]')
    return Plant(*space, tmp_path / "nodes")


def test_a_silent_machine_is_uncertain_until_any_reading_comes(plant):
    for name, interval in (("fast", 1000), ("slow", 60_000), ("on-change", None)):
        plant.reading("plcs", {"heat": 20}, name=name, interval=interval)
    # A machine is silent after three missed intervals and 15 s more. Without an interval, it never is.
    assert plant.read("fast/heat", "slow/heat", "on-change/heat", after=60) == [(20, STALE), (20, "Good"), (20, "Good")]
    plant.reading("plcs", {}, name="fast", partial=True)
    assert plant.read("fast/heat") == [(20, "Good")]
    # The machine is silent again, and then returns through another sender.
    plant.read(after=60)
    plant.reading("renamed", {"heat": 20}, name="fast")
    assert plant.read("fast/heat") == [(20, "Good")]


def test_removed_tag_becomes_uncertain_but_another_readers_tag_does_not(plant):
    plant.reading("meters", {"power": 3}, name="p1")
    plant.reading("plcs", {"heat": 20, "oil": 5}, name="p1")
    plant.reading("plcs", {"heat": 20}, name="p1")
    assert plant.read("p1/heat", "p1/oil", "p1/power") == [(20, "Good"), (5, STALE), (3, "Good")]


def test_machines_stay_separate_behind_a_rule_and_offline_kanban_may_bypass_the_rule(plant):
    # `scaled` and `hourly` are rules. The offline reading comes straight from the connector `press`.
    plant.reading("scaled", {"heat": 1}, source="press")
    plant.reading("scaled", {"heat": 2}, source="ovens", unit="left")
    plant.send("hourly", {"heat": {"max": 3}}, source="press")
    assert plant.read("press/heat", "ovens.left/heat", "press.hourly/heat.max") == [(1, "Good"), (2, "Good"), (3, "Good")]
    plant.reading("press", {"heat": None}, offline="no answer")
    assert plant.read("press/heat", "ovens.left/heat") == [(None, "BadNoCommunication"), (2, "Good")]


def test_legacy_folder_is_updated_until_two_machines_share_a_tag_in_it(plant):
    plant.reading("to-bar", {"oil": 1}, source="pump")
    assert plant.read("to-bar/oil") == [(1, "Good")]
    plant.reading("to-bar", {"oil": 2}, source="saw")
    assert plant.read("to-bar/oil", "pump/oil", "saw/oil") == [(1, STALE), (1, "Good"), (2, "Good")]


def test_legacy_folder_is_created_if_missing_and_may_hold_machines_with_different_tags(plant):
    for n in range(2):
        plant.reading("rounded", {"flow": n}, source="mixer")
        plant.reading("rounded", {"level": 2}, source="tank")
    plant.send("daily", {"flow": {"max": 3}}, source="mixer")
    assert plant.read("rounded/flow", "rounded/level", "daily/flow.max") == [(1, "Good"), (2, "Good"), (3, "Good")]


def alarm(state, **more):
    return {"alarm": {"state": state, "since": "2026-03-02T08:15:00Z", "text": "Hot", **more}}


def test_each_machine_tag_and_level_has_its_own_alarm(plant):
    trip = {"tag": "heat", "level": "trip", "side": "high", "value": 200}
    plant.send("limits", trip | alarm("raised"), name="o1")
    plant.send("limits", trip | alarm("shelved", reason="Repair"), name="o1")
    plant.send("limits", trip | alarm("cleared", reason="removed"), name="o2")
    plant.send("limits", {"tag": "heat", "side": "ok"} | alarm("cleared"), name="o1")
    names = (f"limits.alarms/{name}" for name in ("o1.heat.trip.active", "o1.heat.trip.value", "o1.heat.active", "o2.heat.trip.active"))
    # Alarms never become stale. The shelved alarm stays active, and the state of a removed one is unknown.
    assert plant.read(*names, after=10**6) == [(True, "Good"), (200, "Good"), (False, "Good"), (None, "Bad")]
    # The rule's result folder shows the last kanban, which has no level.
    assert plant.read("o1.limits/alarm.state", "o1.limits/level") == [("cleared", "Good"), (None, "Bad")]


def test_alarms_without_limits_are_separated_by_rule_and_by_field(plant):
    # The rule `warm` has one alarm for each value of `fridge`.
    plant.reading("warm", {"fridge": 0} | alarm("raised"), source="cellar")
    plant.reading("warm", {"fridge": 1} | alarm("cleared"), source="cellar")
    # This alarm is raised before any machine has sent data, so only the kanban that clears it names a machine.
    plant.send("silent", alarm("raised"))
    plant.reading("silent", alarm("cleared"), source="cellar")
    shown = plant.read("warm.alarms/0.active", "warm.alarms/1.active", "silent.alarms/active", after=60)
    assert shown == [(True, "Good"), (False, "Good"), (False, "Good")]


# The result of a window rule, which aggregates one hour. The next result is overdue after 1.1 hours (3,960 s).
HOUR = {"window": {"start": "2026-03-02T08:00:00.000Z", "end": "2026-03-02T09:00:00.000Z"}, "parts": {"sum": 0}}


def test_a_window_is_uncertain_when_the_next_one_is_missing(plant):
    for _ in range(2):
        plant.send("sums", HOUR, name="lathe")
        assert [plant.read("lathe.sums/parts.sum", after=after)[0] for after in (3700, 4000)] == [(0, "Good"), (0, STALE)]


@pytest.mark.parametrize(("facts", "after"), [({"offline": "no answer"}, 0), ({}, 60)])
def test_window_is_uncertain_as_soon_as_its_machine_is_offline_or_silent(plant, facts, after):
    for _ in range(2):
        plant.reading("plcs", {"parts": 0}, name="mill")
        plant.read()
        plant.send("sums", HOUR, name="mill")
        assert plant.read("mill.sums/parts.sum") == [(0, "Good")]
        plant.reading("plcs", {"parts": 0}, name="mill", **facts)
        assert plant.read("mill.sums/parts.sum", after=after) == [(0, STALE)]
        plant.send("sums", HOUR, name="mill")  # an empty window
        assert plant.read("mill.sums/parts.sum") == [(0, STALE)]


def test_alarm_of_a_named_machine_updates_the_legacy_folder_and_a_suppressed_alarm_is_inactive(plant):
    plant.reading("to-bar", {"oil": 7} | alarm("cleared", reason="suppressed"), source="drill", name="drill")
    assert plant.read("to-bar/oil", "to-bar.alarms/drill.active") == [(7, "Good"), (False, "Good")]
