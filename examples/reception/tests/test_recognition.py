"""Tests which guest a face matches, and when the reception desk greets that guest.

A face is an embedding, here a point in a plane, and 0.7 is the maximum distance for a match. A greeting starts
after two consecutive frames, is repeated every 10 s, and ends (None) 3 s after the guest was last seen.
"""

import unittest

from recognition import Greeting, Guest, recognise

GUESTS = [Guest("first", [0, 0]), Guest("second", [1, 0])]


def greetings(names):
    """Feeds one recognised name (or None) per second, and returns the greetings sent, keyed by second."""
    greeting = Greeting()
    return {second: greeting.name for second, name in enumerate(names) if greeting.update(name, 100 + second)}


class RecognitionTest(unittest.TestCase):
    def test_the_closest_guest_within_the_limit_is_recognised(self):
        self.assertEqual([recognise([[x, 0]], GUESTS, 0.7) for x in (0.4, 0.6, 1.8)], ["first", "second", None])

    def test_nobody_is_recognised_with_several_faces_or_without_guests(self):
        self.assertIsNone(recognise([[0, 0], [5, 5]], GUESTS, 0.7))
        self.assertIsNone(recognise([[0, 0]], [], 0.7))

    def test_one_frame_greets_nobody(self):
        self.assertEqual(greetings(["a", None, "a", "b", None]), {})

    def test_a_greeting_outlasts_a_look_away_and_ends_when_the_guest_has_left(self):
        self.assertEqual(greetings(["a", "a", None, "a", None, None, None, None]), {1: "a", 6: None})

    def test_a_greeting_is_repeated_while_the_guest_stays_and_changes_with_the_guest(self):
        self.assertEqual(greetings(["a"] * 13 + ["b", "b"]), {1: "a", 11: "a", 14: "b"})
