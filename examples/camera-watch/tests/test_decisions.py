"""Tests debouncing a count, detecting a silent camera, backpressure on frames, and zones in a picture.

Times are in seconds.
"""

import tempfile
import unittest
from pathlib import Path

import zones
from watch import turn
from watch.settled import DebouncedCount
from watch.silence import SilenceDetector


class SettledTest(unittest.TestCase):
    """A count changes only after the observed number has differed from it for the whole period, here 3 s."""

    def test_debounced_count_is_the_minimum_over_the_whole_period(self) -> None:
        settled = DebouncedCount(3)
        # One observed number per second. `update` returns whether the count has changed.
        self.assertEqual([False, False, False, True], [settled.update(number, at) for at, number in enumerate([2, 3, 2, 4])])
        self.assertEqual(2, settled.value)

    def test_interruption_restarts_the_debounce_period(self) -> None:
        settled = DebouncedCount(3)
        self.assertFalse(any(settled.update(number, at) for at, number in enumerate([1, 1, 1, 0, 1, 1, 1])))


class SilenceTest(unittest.TestCase):
    """A camera is "there" while frames arrive, and "silent" after 60 s without one."""

    def test_silence_and_its_end_are_each_reported_once(self) -> None:
        silence = SilenceDetector(60, 0)
        frames = {0, 1, 2, 200, 201}
        reports = [(state, now) for now in range(300) if (state := silence.update(now in frames, now))]
        self.assertEqual([("there", 0), ("silent", 62), ("there", 200), ("silent", 261)], reports)


class TurnTest(unittest.TestCase):
    """A camera may send its next frame once the detector has marked the last one as taken, or after a timeout."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.turn = turn.FrameGate(self.folder)

    def test_at_most_one_frame_is_pending(self) -> None:
        self.assertTrue(self.turn.may_send(0))
        self.turn.record_sent("one", 0)
        self.assertFalse(self.turn.may_send(1))
        turn.mark_taken(self.folder, "one")
        self.assertTrue(self.turn.may_send(1))
        # The mark is a file that holds the frame's ID, so a shorter ID must replace a longer one completely.
        for id in "a longer one", "short":
            self.turn.record_sent(id, 1)
            turn.mark_taken(self.folder, id)
            self.assertTrue(self.turn.may_send(1))

    def test_unacknowledged_frames_are_sent_with_increasing_delays(self) -> None:
        sent_at = []
        for now in range(300):
            if self.turn.may_send(now):
                self.turn.record_sent(str(now), now)
                sent_at.append(now)
        # The timeout starts at 10 s, and doubles up to 60 s.
        self.assertEqual([0, 10, 30, 70, 130, 190, 250], sent_at)


class PlacesTest(unittest.TestCase):
    """`zones.points` takes "x,y" fractions of the picture, the setting's name, and the minimum and maximum count."""

    def test_a_wrong_point_is_named(self) -> None:
        for text, said in {"0.1,0.2 0.3": "'0.3'", "0.1,0.2 3,4": "'3,4'", "0.1,0.2": "has 1 points"}.items():
            with self.assertRaisesRegex(ValueError, f"LINE.*{said}"):
                zones.points(text, "LINE", 2, 2)

    def test_inside_handles_a_concave_area(self) -> None:
        area = zones.points("0,0 1,0 1,1 0.5,0.5 0,1", "AREA", 3, 100)
        self.assertTrue(zones.inside((0.2, 0.5), area))
        self.assertFalse(zones.inside((0.5, 0.9), area))
