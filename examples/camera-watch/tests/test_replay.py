"""Tests the replay tool, which runs a recorded clip through detector and counter, and shows why each box was counted or dropped.

The clip lasts 2 s, which gives 10 frames. A fake model returns the same six boxes for each. One run counts only in the left half (AREA), and a
second run overrides AREA to count everywhere.
"""

import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import numpy as np
import replay

from tests import onnx_file
from tests.test_models import NAMES, rows
from tests.test_source import film

# Boxes in 320 x 320 pixels, of which the picture fills the top 240 rows. Columns: centre x, centre y, width, height, and the scores for person,
# bicycle and car.
FOUND = (
    [60, 120, 40, 100, 0.9, 0, 0],
    [62, 120, 40, 100, 0.8, 0, 0],
    [260, 120, 40, 100, 0.9, 0, 0],
    [160, 60, 30, 60, 0.3, 0, 0],
    [160, 190, 30, 60, 0.2, 0, 0],
    [160, 120, 40, 20, 0, 0.9, 0],
)


class ReplayTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.clip = film(Path(folder.name, "clip.avi"), 50)
        model = onnx_file.write(Path(folder.name, "model.onnx"), (320, 320), {"output0": rows(2100, *FOUND).transpose(0, 2, 1)}, NAMES)
        self.settings = {"MODEL": str(model), "COUNT": "person", "AREA": "0,0 0.5,0 0.5,1 0,1", "MOMENT_SECONDS": "1", "CLOSER_LOOKS": "0"}
        self.enterContext(mock.patch.dict(os.environ))

    def test_replay_names_the_rule_that_drops_each_box_and_shows_the_effect_of_an_override(self) -> None:
        runs = replay.create_runs(self.settings, {"AREA": ""})
        boxes: list[str] = []
        pictures: list[np.ndarray] = []
        frame_count = replay.run(self.clip, runs, True, lambda _, box: boxes.append(box.drop_reason), pictures.append)
        self.assertEqual((10, 10, 60), (frame_count, len(pictures), len(boxes)))
        self.assertEqual([["1.4 s: person 0 -> 1"], ["1.4 s: person 0 -> 2"]], [clip_run.changes for clip_run in runs])
        # (label, reason): the number of boxes in the first run and in the second.
        counted = {
            ("person", "counts"): (3, 6),
            ("person", "counts, not settled yet"): (5, 10),
            ("person", "new, in too few frames"): (4, 4),
            ("person", "outside AREA"): (8, 0),
            ("person", "overlaps a better one"): (10, 10),
            ("person", "new, and below SURE_SCORE"): (10, 10),
            ("person", "below LEAST_SCORE"): (10, 10),
            ("others", "not in COUNT"): (10, 10),
        }
        self.assertEqual(counted, {row: tuple(clip_run.rows.get(row, replay.RowTotals()).box_count for clip_run in runs) for row in counted})
        self.assertRegex(replay.format_table(runs), r"person +outside AREA +0 +8\n")

    def test_a_wrong_setting_is_named(self) -> None:
        for text, message in {"sure=3": "did you mean SURE_SCORE", "AREA": "did you mean AREA", "x=1": "it takes MODEL"}.items():
            with self.assertRaisesRegex(ValueError, message):
                replay.parse_overrides([text])

    def test_settings_come_from_services_yml(self) -> None:
        self.assertEqual("3", replay.read_settings(replay.HERE / "services.yml")["MOMENT_SECONDS"])
