"""Tests the message handlers of the pipeline camera -> detector -> counter -> alert.

`hand` calls a handler with one message (a kanban) or its metadata, and returns the outputs. The JPEG travels beside the message, as the
payload "frame". `Detector` takes a model and a minimum score, and `ObjectCounter` takes labels, debounce seconds and a minimum score.
`Page` holds the picture for the live view, and is never started. A camera's state is "there" while it sends frames, and otherwise
"silent".
"""

import asyncio
import errno
import shutil
import socket
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

import aion
import numpy as np
import replay
import yaml
from aion import Kanban
from aion.log import about
from aion.receiver import ATTEMPTS
from aion.sender import Trail
from aion.store import Store
from aion.testing import hand
from alert import MAX_PICTURES, Alert
from counter import Counter
from detector import Detector
from watch import frames, pictures
from watch.boxes import Box, to_metadata
from watch.closer import CroppingModel
from watch.counting import ObjectCounter
from watch.hiding import PersonBlurrer
from watch.page import Page

from tests.test_closer import Bright

PERSON = Box("Person", 0.9, 0.4, 0.2, 0.6, 0.8)


class OnePerson:
    """A fake model that finds one person in every picture."""

    name = "one person"

    def __init__(self) -> None:
        self.sizes: list[tuple[int, ...]] = []

    def look(self, picture: np.ndarray, least: float) -> list[Box]:
        self.sizes.append(picture.shape)
        return [PERSON]


class Nearsighted(Bright):
    """Finds nobody in a whole picture of 640 x 480."""

    def look(self, picture: np.ndarray, least: float) -> list[Box]:
        return [] if picture.shape[:2] == (480, 640) else super().look(picture, least)


def jpeg(width: int = 64, height: int = 48) -> bytes:
    return pictures.encode(np.zeros((height, width, 3), np.uint8))


def frame(age: float = 0) -> dict[str, object]:
    """Returns the metadata of a frame as the detector sends it. `age` is in seconds."""
    return {**frames.create_metadata("camera-001", 1e9, time.monotonic() - age), "boxes": to_metadata([PERSON])}


class ProgramsTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.model = OnePerson()
        self.enterContext(mock.patch("watch.page.OPEN_SECONDS", 60))  # a busy machine needs longer between frames

    def detect(self, data: bytes, age: float = 0.0):
        """Passes a JPEG that was captured `age` seconds ago to a new detector, and returns the outcome."""
        taken = Kanban(data_path=str(self.folder), metadata=frames.create_metadata("camera-001", 1e9, time.monotonic() - age))
        return hand(Detector(self.model, 0.3).handle, taken, id="the frame", payloads={"frame": data})

    def test_detector_passes_on_boxes_and_the_unchanged_frame_and_acknowledges_it(self) -> None:
        data = jpeg()
        outcome = self.detect(data)
        self.assertEqual(to_metadata([PERSON]), outcome.outputs[0].metadata["boxes"])
        self.assertEqual([{"frame": data}], outcome.payloads)
        # The detector acknowledges a frame by writing its ID to this file.
        self.assertEqual("the frame", (self.folder / "taken").read_text())

    def test_detector_skips_broken_and_old_frames_and_continues(self) -> None:
        # Three broken JPEGs, and a valid one that exceeds the maximum age of 10 s.
        for data, age in ((b"no picture", 0), (b"", 0), (jpeg()[:300], 0), (jpeg(), 60)):
            outcome = self.detect(data, age)
            self.assertEqual((None, []), (outcome.failure, outcome.outputs))
        self.assertEqual(1, len(self.detect(jpeg()).outputs))

    def test_detector_accepts_a_picture_sent_as_a_file(self) -> None:
        path = self.folder / "me.jpg"
        path.write_bytes(jpeg())
        handle = Detector(self.model, 0.3).handle
        outcome = hand(handle, Kanban(file_list=[str(path)]))
        self.assertEqual(to_metadata([PERSON]), outcome.outputs[0].metadata["boxes"])
        self.assertEqual([{"frame": jpeg()}], outcome.payloads)
        self.assertFalse(frames.is_stale(outcome.outputs[0].metadata))
        path.write_text("no picture")
        # An invalid or missing file moves the message to the dead-letter queue.
        for wrong in path, self.folder / "none.jpg":
            self.assertTrue(hand(handle, Kanban(file_list=[str(wrong)])).given_up)

    def test_a_camera_may_change_its_size(self) -> None:
        page = Page(1)
        counter = Counter(ObjectCounter(["person"], 0, 0.5), PersonBlurrer("faces"), page, [(0, 0), (1, 1)])
        for width, height in (64, 48), (640, 480), (33, 99), (1, 1):
            self.detect(jpeg(width, height))
            hand(counter.handle, frame(), payloads={"frame": jpeg(width, height)})
            self.assertEqual((height, width, 3), self.model.sizes[-1])
            shown = pictures.decode(page.picture())
            assert shown is not None
            self.assertEqual((height, width, 3), shown.shape)

    def test_counter_passes_on_only_the_frame_that_changes_a_count(self) -> None:
        counter = Counter(ObjectCounter(["person"], 1, 0.5), PersonBlurrer("faces"), Page(1), [])
        # One frame per second. The person counts from the third frame (age 7), and the change is debounced for one more second.
        [(age, output)] = [
            (age, output) for age in range(9, 0, -1) for output in hand(counter.handle, frame(age), payloads={"frame": jpeg()}).outputs
        ]
        self.assertEqual((6, "changed", {"person": {"before": 0, "now": 1}}), (age, output.connection_key, output.metadata["changes"]))

    def test_faces_are_blurred_in_the_stored_frame(self) -> None:
        noise = np.random.default_rng(1).integers(0, 256, (480, 640, 3), np.uint8)
        # Blurring makes neighbouring pixels similar. `most` bounds their median difference in the head's area.
        for what, most in (("faces", 20), ("none", 256)):
            counter = Counter(ObjectCounter(["person"], 0, 0.5), PersonBlurrer(what), Page(1), [])
            outcomes = [hand(counter.handle, frame(age), payloads={"frame": pictures.encode(noise)}) for age in (3, 2, 1)]
            kept = pictures.decode(outcomes[-1].payloads[0]["frame"])
            assert kept is not None
            head = np.abs(np.diff(kept[100:160, 260:380].astype(int), axis=1))
            self.assertLess(np.median(head), most)
            self.assertEqual(what == "none", np.median(head) > 20)

    def test_close_person_found_only_partly_in_a_crop_is_blurred_or_not_shown(self) -> None:
        noise = np.random.default_rng(1).integers(201, 256, (436, 80, 3), np.uint8)
        empty = np.zeros((480, 640, 3), np.uint8)
        close = empty.copy()
        close[24:460, 280:360] = noise
        for pause, new in (0.2, False), (1.0, True):  # seconds between frames; whether the second frame is shown
            detector, page = Detector(CroppingModel(Nearsighted(), 1), 0.3), Page(1)
            counter, now = Counter(ObjectCounter(["person"], 0, 0.5), PersonBlurrer("faces"), page, []), time.monotonic()
            for number, picture in enumerate((empty, close)):
                data = pictures.encode(picture)
                taken = Kanban(data_path=str(self.folder), metadata=frames.create_metadata("camera-001", 1e9, now + number * pause))
                [found] = hand(detector.handle, taken, payloads={"frame": data}).outputs
                self.assertEqual([], found.metadata["boxes"])
                hand(counter.handle, found.metadata, payloads={"frame": data})
                shown = pictures.decode(page.picture())
            # "cut" lists the boxes that the border of a crop has cut off.
            self.assertTrue(found.metadata["cut"])
            assert shown is not None
            head = shown[40:120, 290:350].astype(int)
            if new:
                self.assertGreater(head.min(), 100)  # the person is in the picture
                self.assertLess(np.median(np.abs(np.diff(head, axis=1))), 3)
            else:
                self.assertLess(head.max(), 50)  # still the previous frame

    def test_person_outside_the_inspected_crop_is_neither_shown_nor_stored(self) -> None:
        noise = np.random.default_rng(1).integers(0, 256, (480, 640, 3), np.uint8)
        page, line = Page(1), [(0.75, 0.0), (0.75, 1.0)]
        counter = Counter(ObjectCounter(["car"], 3, 0.5, line=line), PersonBlurrer("faces"), page, line)
        # A car crosses the line in the last frame. Only that frame shows noise, and only one crop of it ("parts") was
        # examined.
        for number in range(4):
            x = 0.6 + 0.04 * number
            facts = {**frame(1 - number / 5), "boxes": to_metadata([Box("Car", 0.9, x, 0.5, x + 0.1, 0.6)])}
            new, parts = number == 3, [(0.5, 0.25, 0.5, 0.5)]
            data = pictures.encode(noise if new else np.zeros_like(noise))
            outputs = hand(counter.handle, {**facts, "parts": parts if new else []}, payloads={"frame": data})
        kept, shown = pictures.decode(outputs.payloads[0]["frame"]), pictures.decode(page.picture())
        assert kept is not None and shown is not None
        # The differences between neighbouring pixels outside the crop (blurred) and inside it (sharp).
        elsewhere, there = (np.abs(np.diff(kept[130:220, left : left + 150].astype(int), axis=1)) for left in (100, 330))
        self.assertEqual((True, True), (np.median(elsewhere) < 3, np.median(there) > 20))
        # The live view still shows the previous, black frame.
        self.assertLess(shown[130:220].mean(), 20)

    def test_alert_stores_its_frame_in_one_file_even_if_repeated(self) -> None:
        alert = Alert(self.folder)
        change = {**frame(), "changes": {"person": {"before": 0, "now": 1}}}
        for _ in range(2):  # a repetition writes the same file
            [output] = hand(alert.handle, change, payloads={"frame": b"the frame"}).outputs
        [file] = (self.folder / "alerts").iterdir()
        self.assertEqual(((str(file),), "camera-001: person 0 -> 1"), (output.file_list, output.metadata["alert"]))
        self.assertEqual(b"the frame", file.read_bytes())

    def test_without_the_cache_frames_are_skipped_and_alerts_are_sent_on_the_last_attempt(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as server:
            port = server.getsockname()[1]  # closed from here on
        here = aion.Environment("amqp://nowhere", "test", redis_host="127.0.0.1", redis_port=port)
        # A reference to a payload in the Redis cache, which is unreachable.
        gone = {"in": "cache", "of": "camera_1", "key": "0191e0a0-0000-7000-8000-000000000001", "bytes": 3, "readers": 1}
        facts = {**frame(), "changes": {"person": {"before": 0, "now": 1}}, "aion-payloads": {"frame": gone}}
        read = Store(here, aion.Cache(here), lambda: 0).read

        def outputs(handle: aion.Handler, attempt: int) -> int:
            """Runs the handler for this delivery attempt, and returns the number of messages that it sends."""
            kanban = Kanban(data_path=str(self.folder), metadata=facts)
            work = aion.Work(kanban, Trail(id="a", flow="a"), attempt, False, False, here, about("a", "a"), lambda *_: None, read)
            done = handle(work)
            if done is not None:
                asyncio.run(done)
            return len(work.outputs)

        self.assertEqual(0, outputs(Detector(self.model, 0.3).handle, 1))
        changes = Counter(ObjectCounter(["person"], 0, 0.5), PersonBlurrer("faces"), Page(1), [])
        for age in (3, 2):  # nothing has changed yet
            facts["clock"] = time.monotonic() - age
            self.assertEqual(0, outputs(changes.handle, 1))
        facts["clock"] = time.monotonic()
        # The third frame changes the count. Both handlers retry, and send without the picture on the last attempt.
        for handle in Alert(self.folder).handle, changes.handle:
            for attempt in range(1, ATTEMPTS):
                with self.assertRaises(aion.CacheError):
                    outputs(handle, attempt)
            self.assertEqual(1, outputs(handle, ATTEMPTS))

    def test_counter_reads_a_frame_only_if_it_is_needed(self) -> None:
        page = Page(1)
        counter = Counter(ObjectCounter(["car"], 0, 0.5), PersonBlurrer("faces"), page, [])
        gone = {"in": "cache", "of": "camera_1", "key": "0191e0a0-0000-7000-8000-000000000001", "bytes": 3, "readers": 1}

        def reads() -> bool:
            return bool(hand(counter.handle, {**frame(), "aion-payloads": {"frame": gone}}).log)  # reading the missing payload logs a line

        # The live view needs a first frame, and then no other until a viewer requests its picture.
        self.assertTrue(reads())
        hand(counter.handle, frame(), payloads={"frame": jpeg()})
        self.assertFalse(reads())
        self.assertTrue(page.picture())
        self.assertTrue(reads())

    def test_pictures_of_alerts_do_not_fill_the_disk(self) -> None:
        alert = Alert(self.folder)
        for at in range(MAX_PICTURES + 5):
            hand(alert.handle, {"camera": "c", "at": at, "boxes": [], "changes": {}}, payloads={"frame": jpeg()})
        self.assertEqual(MAX_PICTURES, len(list((self.folder / "alerts").iterdir())))

    def test_a_silent_camera_is_one_alert_and_so_is_its_return(self) -> None:
        alert = Alert(self.folder)
        alerts = [
            output.metadata["alert"]
            for state in ("there", "silent", "silent", "there", "there")
            for output in hand(alert.handle, {"camera": "camera-001", "state": state, "at": 0}).outputs
        ]
        self.assertEqual(["camera-001 sends no pictures", "camera-001 sends pictures again"], alerts)

    def test_camera_recovery_is_reported_after_a_restart_of_alert(self) -> None:
        alerts = [
            len(hand(Alert(self.folder).handle, {"camera": "c", "state": state, "at": 0}, id=id).outputs)
            for state, id in (("silent", "a"), ("silent", "a"), ("silent", "b"), ("there", "c"), ("there", "d"))
        ]
        # Each message goes to a new Alert. A redelivered message (the same id) repeats its alert, but an unchanged state does not.
        self.assertEqual([1, 1, 0, 1, 0], alerts)

    def test_camera_alerts_continue_on_a_full_disk(self) -> None:
        alert, alerts = Alert(self.folder), []

        def full(file: Path, text: str) -> None:
            file.open("w").close()
            raise OSError(errno.ENOSPC, "No space left on device")

        def tell(state: str, id: str) -> None:
            alerts.append(len(hand(alert.handle, {"camera": "c", "state": state, "at": 0}, id=id).outputs))

        tell("silent", "a")
        with mock.patch.object(Path, "write_text", full):
            tell("there", "b")
            tell("silent", "c")
        tell("there", "d")
        alert = Alert(self.folder)
        tell("silent", "e")
        (self.folder / "c.state").write_text("")  # the machine lost its power
        alert = Alert(self.folder)
        tell("silent", "f")
        # Each message gives an alert, whether or not the previous state could be saved. A new Alert is a restart.
        self.assertEqual([1] * 6, alerts)

    def test_the_state_of_a_camera_is_kept_longer_than_pictures(self) -> None:
        hand(Alert(self.folder).handle, {"camera": "c", "state": "silent", "at": 0})
        service = yaml.safe_load((replay.HERE / "services.yml").read_text())["microservices"]["alert"]
        for folder in service["personalData"].get("folders", ["."]):  # AION deletes the contents of these folders
            shutil.rmtree(self.folder / folder, ignore_errors=True)
        self.assertEqual(1, len(hand(Alert(self.folder).handle, {"camera": "c", "state": "there", "at": 0}).outputs))
