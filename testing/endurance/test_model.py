"""Tests that the endurance test's checker (model.py) finds each kind of fault in an otherwise valid history.

A history records the numbered readings that a run sent into a pipeline, and everything that came out. "Parked" means dead-lettered.
"""

import unittest

from model import History, Reading, health, violations


def window(start, end, numbers, seconds):
    """Returns the row of a short window from second `start` to `end`, with its readings' numbers and the machine's running time."""
    span = {"start": f"2026-03-02T08:00:0{start}.000Z", "end": f"2026-03-02T08:00:0{end}.000Z"}
    return {"window": span, "machine": "c", "n": {"list": numbers}, "state": {"seconds": {"run": seconds}}}


def valid_history():
    """Returns a history in which the confirmed reading 0 reached every output, and the unconfirmed reading 1 reached none."""
    return History(
        # The positional fields are the number, the machine and the phase. Odd phases are hot.
        readings=[Reading(0, "c", 1, order=7, command=True, confirmed=True), Reading(1, "c", 1)],
        rows=[
            window(0, 2, [0], 2),  # 0: short window
            {"window": {}, "n": {"list": [{"list": [0]}]}},  # 1: long window
            {"joined": True, "n": 0, "machine": "c", "order": 7},  # 2: joined with its order
            {"tally": 1, "n": 0},  # 3: the handler's count
            {"alarm": {"state": "raised", "text": "hot", "since": "then"}, "machine": "c", "phase": 1, "n": 0},  # 4: alarm
            {"booked": True, "tally": 1, "n": 0},  # 5: ledger
            {"edit": 1, "sink": 2, "tally": 1, "n": 0},  # 6: probe, with the edits of its settings and its route
        ],
        lookups=[1, 3, 1, 3],  # the count in each request; repeats are allowed
        copies=[0],  # readings on the second device
        metered=[(5, 0)],  # (number, time) of a meter reading
        meter_rows=[5],
        meter_sums=[5],
        subjects=["c raised then"],  # mail subjects
        writes=[(0, 1)],  # (number, time) of a PLC write
        health=[(0, 5, True), (100, 5, False)],  # (time, row count, healthy) of each poll
        alarms=[{"text": text, "by": {"machine": machine}, "seen": None, "shelved": None} for text in ("hot", "spare") for machine in "cd"],
    )


class Model(unittest.TestCase):
    def test_a_reading_without_confirmation_may_be_missing(self):
        self.assertEqual(violations(valid_history()), [])

    def test_model_finds_each_fault(self):
        # Each key is a part of the message that the fault must cause.
        for expected, inject_fault in {
            # Outputs that are missing, repeated or wrong. The indexes of the rows are listed in valid_history.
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
            # A write may be at most 5 s old.
            "PLC late": lambda history: setattr(history, "writes", [(0, 27)]),
            "nor dead": lambda history: history.writes.clear(),
            "parked": lambda history: history.dead.append({"queue": "dead", "service": "long", "reason": "late"}),
            # A shape demands more: "wide" must be parked, "large" must be archived, and "load" must reach the slow
            # receiver.
            "(rows, parked)": lambda history: setattr(history.readings[0], "shape", "wide"),
            "missing in the archive": lambda history: setattr(history.readings[0], "shape", "large"),
            "incomplete at the slow receiver": lambda history: setattr(history.readings[0], "shape", "load"),
            # No row arrives for 95 s, but every poll reports good health. The limit is 90 s.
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
            # Polls 10 s apart report good health while only one kind of row arrives. The model allows that for 90 s.
            polls = [(10 * count, count, True) for count in range(14)]
            [found] = health(History(readings=readings, rows=[row] * 14, health=polls))
            self.assertIn(expected, found)
            # One poll with bad health is enough to pass.
            polls[7] = (70, 7, False)
            self.assertEqual(list(health(History(readings=readings, rows=[row] * 14, health=polls))), [])
