"""Tests when the reception desk refuses to remember or greet a guest.

The browser test can't trigger these cases. `hand` calls the message handler once, and returns its
outputs. "the text" is the consent text that a guest must send back. The static kanban (a key-value
service) has no address here, so storing a guest fails.
"""

import os
import tempfile
import time
import unittest
from pathlib import Path

from aion import ids
from aion.static import StaticKanban
from aion.testing import hand

os.environ |= {"AION_AMQP_URL": "amqp://unused", "SERVICE_NAME": "guests"}  # read when guests is imported
from guest_files import GuestFiles
from guests import Guests


class OneFace:
    """A fake face model that finds the same face in every frame."""

    name, limit = "one face", 1.0

    def embeddings(self, jpeg):
        return [[1.0]]


class GuestsTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.guests = Guests(GuestFiles(self.folder, StaticKanban("")), "the text")

    def frame(self):
        """Sends a camera frame, and returns the resulting greetings."""
        outcome = hand(self.guests.handle, {"at": time.time(), "clock": 1}, payloads={"frame": b"jpeg"})
        self.assertIsNone(outcome.failure)
        return [output.metadata for output in outcome.outputs]

    def refusal(self, name="a guest", seconds_ago=0):
        """Sends a guest's consent, checks that nothing was stored, and returns why it was refused."""
        # A message's ID encodes its time, in microseconds here.
        flow = ids.first_id(int((time.time() - seconds_ago) * 1e6))
        [answer] = hand(self.guests.handle, {"guest": name, "consent": "the text"}, id=flow).outputs
        self.assertEqual(list(self.folder.iterdir()), [])
        return answer.metadata["refused"]

    def test_without_a_model_frames_flow_and_nobody_is_remembered(self):
        self.assertEqual(self.frame(), [])
        self.assertEqual(self.refusal(), "unavailable")

    def test_an_old_consent_does_not_take_the_face_of_the_next_visitor(self):
        self.guests.model = OneFace()
        self.frame()
        # The face must come from a frame within 5 s of the consent.
        self.assertEqual(self.refusal(seconds_ago=60), "no face")

    def test_no_file_is_written_that_an_erasure_could_not_find(self):
        self.guests.model = OneFace()
        self.frame()
        # An erasure finds a guest's file through the static kanban, which is unreachable.
        self.assertEqual(self.refusal(), "unavailable")

    def test_name_must_be_a_short_text(self):
        # The limit is 60 characters.
        self.assertEqual({self.refusal(name) for name in (None, " ", ["a"], "a" * 61)}, {"no name"})

    def test_files_of_another_model_and_broken_ones_greet_nobody(self):
        self.guests.model = OneFace()
        (self.folder / "1.json").write_text('{"guest": "old", "model": "another", "embedding": [1]}')
        (self.folder / "2.json").write_text('{"guest": "cut')
        # A greeting needs the same face in two consecutive frames.
        self.assertEqual(self.frame() + self.frame(), [])
        (self.folder / "3.json").write_text('{"guest": "known", "model": "one face", "embedding": [1]}')
        self.assertEqual(self.frame() + self.frame(), [{"guest": "known"}])
