"""Tests that the model finds each kind of fault in an otherwise valid history."""

import unittest

from model import History, Reading, health, violations


def window(start, end, numbers, seconds):
    span = {"start": f"2026-03-02T08:00:0{start}.000Z", "end": f"2026-03-02T08:00:0{end}.000Z"}
    return {"window": span, "machine": "c", "n": {"list": numbers}, "state": {"seconds": {"run": seconds}}}


def valid_history():
    return History(
        readings=[Reading(0, "c", 1, order=7, command=True, confirmed=True), Reading(1, "c", 1)],
        rows=[
            window(0, 2, [0], 2),
            {"window": {}, "n": {"list": [{"list": [0]}]}},
            {"joined": True, "n": 0, "machine": "c", "order": 7},
            {"tally": 1, "n": 0},
            {"alarm": {"state": "raised", "text": "hot", "since": "then"}, "machine": "c", "phase": 1, "n": 0},
            {"booked": True, "tally": 1, "n": 0},
            {"edit": 1, "sink": 2, "tally": 1, "n": 0},
        ],
        lookups=[1, 3, 1, 3],
        copies=[0],
        metered=[(5, 0)],
        meter_rows=[5],
        meter_sums=[5],
        subjects=["c raised then"],
        writes=[(0, 1)],
        health=[(0, 5, True), (100, 5, False)],
        alarms=[{"text": text, "by": {"machine": machine}, "seen": None, "shelved": None} for text in ("hot", "spare") for machine in "cd"],
    )


class Model(unittest.TestCase):
    def test_a_reading_without_confirmation_may_be_missing(self):
        self.assertEqual(violations(valid_history()), [])

    def test_model_finds_each_fault(self):
        for expected, inject_fault in {
            "missing in the second device": lambda history: history.copies.clear(),
            "twice in the short windows": lambda history: history.rows.append(window(2, 4, [0], 2)),
            "missing in the meters' table": lambda history: history.meter_rows.clear(),
            "twice in the meters' windows": lambda history: history.meter_sums.append(5),
            "seconds counted twice": lambda history: history.rows.append(window(1, 4, [], 3)),
            "without their order": lambda history: history.rows[2].update(order=None),
            "repeats or jumps": lambda history: history.rows[3].update(tally=2),
            "out of turn": lambda history: history.rows.append(history.rows[4]),
            "out of order": lambda history: history.lookups.append(2),
            "neither in the ledger": lambda history: history.rows.pop(5),
            "routes before their edit": lambda history: history.rows[6].update(edit=3),
            "missing after the probe": lambda history: history.rows.pop(),
            "twice in the ledger": lambda history: history.rows.append(history.rows[5]),
            "mails missing": lambda history: history.subjects.clear(),
            "are gone": lambda history: history.alarms.pop(),
            "seen=True": lambda history: history.actions.append(("seen", "d")),
            "PLC twice": lambda history: history.writes.append((0, 2)),
            "PLC late": lambda history: setattr(history, "writes", [(0, 27)]),
            "nor dead": lambda history: history.writes.clear(),
            "parked": lambda history: history.dead.append({"queue": "dead", "service": "long", "reason": "late"}),
            "(rows, parked)": lambda history: setattr(history.readings[0], "shape", "wide"),
            "missing in the archive": lambda history: setattr(history.readings[0], "shape", "large"),
            "incomplete at the slow receiver": lambda history: setattr(history.readings[0], "shape", "load"),
            "health was good": lambda history: history.health.insert(1, (95, 5, True)) or history.health.pop(),
        }.items():
            with self.subTest(expected):
                history = valid_history()
                inject_fault(history)
                [found] = violations(history)
                self.assertIn(expected, found)

    def test_health_must_be_bad_even_if_only_one_rule_is_stalled(self):
        readings = [Reading(n, "a", n, confirmed=True, sent=7 * n + 1, answered=7 * n + 1) for n in range(20)]
        alarm = {"alarm": {"text": "hot"}}
        for row, expected in ((alarm, "windows stood"), (window(0, 2, [], 2), "was blind")):
            polls = [(10 * count, count, True) for count in range(14)]
            [found] = health(History(readings=readings, rows=[row] * 14, health=polls))
            self.assertIn(expected, found)
            polls[7] = (70, 7, False)
            self.assertEqual(list(health(History(readings=readings, rows=[row] * 14, health=polls))), [])
