"""Tests CroppingModel, which finds small people by running a detection model again on crops in which something moves.

`CroppingModel(model, n)` examines up to n crops per frame. `look(picture, min_score)` returns boxes, with coordinates as fractions of the
picture. `detect_next` also takes the time in seconds, and returns the boxes and the examined regions. `ObjectCounter` takes labels,
debounce seconds and a minimum score.
"""

import unittest
from dataclasses import replace

import numpy as np
from watch.boxes import WHOLE_FRAME, Box, without_dropped
from watch.closer import CroppingModel, best_crops
from watch.counting import ObjectCounter


class Bright:
    """A fake model that detects white areas that are at least a tenth as high as its input."""

    name = "bright"

    def __init__(self) -> None:
        self.looks = 0

    def look(self, picture: np.ndarray, least: float) -> list[Box]:
        self.looks += 1
        height, width = picture.shape[:2]
        rows, columns = np.nonzero(picture[:, :, 0] > 200)
        if not len(rows) or np.ptp(rows) < height / 10:
            return []
        top, bottom, used = rows.min() / height, (rows.max() + 1) / height, np.unique(columns)
        people = np.split(used, np.nonzero(np.diff(used) > 1)[0] + 1)
        return [Box("Person", 0.9, one[0] / width, top, (one[-1] + 1) / width, bottom) for one in people]


class Faint(Bright):
    """A fake model that gives a low score on the whole picture and a high score on a crop."""

    def look(self, picture: np.ndarray, least: float) -> list[Box]:
        score = 0.2 if picture.shape[0] == 1080 else 0.9
        return [replace(box, score=score) for box in super().look(picture, least)] if score >= least else []


def street(x: int | None, high: int = 60) -> np.ndarray:
    """Returns a 1080p picture with a person of the given height at x."""
    picture = np.zeros((1080, 1920, 3), np.uint8)
    if x is not None:
        picture[700 : 700 + high, x : x + 24] = 255
    return picture


class CloserTest(unittest.TestCase):
    def test_small_person_is_found_after_moving(self) -> None:
        model = CroppingModel(Bright(), 1)
        self.assertEqual([], model.look(street(1000), 0.3))
        [box] = model.look(street(1020), 0.3)
        np.testing.assert_allclose([box.left * 1920, box.top * 1080, box.right * 1920, box.bottom * 1080], [1020, 700, 1044, 760], atol=1)

    def test_static_scene_gets_no_crop_inference(self) -> None:
        bright = Bright()
        model = CroppingModel(bright, 3)
        for _ in range(5):
            model.look(street(1000), 0.3)
        # One model run per frame, on the whole picture.
        self.assertEqual(5, bright.looks)

    def test_person_found_in_both_picture_and_crop_gives_one_box(self) -> None:
        model = CroppingModel(Bright(), 1)
        model.look(street(1000, high=300), 0.3)
        self.assertEqual(1, len(model.look(street(1020, high=300), 0.3)))

    def test_person_found_faintly_in_the_whole_picture_is_not_marked_only_in_crop(self) -> None:
        """Otherwise a counter would wait for a crop to learn that the person has left."""
        model = CroppingModel(Faint(), 1)
        self.assertEqual([], model.look(street(1000, high=120), 0.3))
        self.assertEqual([(0.9, False)], [(box.score, box.only_in_crop) for box in model.look(street(1020, high=120), 0.3)])

    def test_person_detected_well_only_in_crops_still_counts_when_standing_still(self) -> None:
        """Also holds for three people, although each frame's single crop shows only one of them."""
        # Seconds between frames, and the x position of each person.
        for pause, places in ((0.2, [900]), (1.0, [200, 900, 1600])):
            model, counting, totals = CroppingModel(Faint(), 1), ObjectCounter(["person"], 0, 0.4), []
            for number in range(60):
                # The people walk until frame 10, stand until frame 30, and are then gone.
                picture = np.max([street(x + 5 * min(number, 10), 120) for x in places], axis=0) if number < 30 else street(None)
                boxes, regions = model.detect_next(picture, 0.25, number * pause)
                totals.append(counting.update(without_dropped(boxes), number * pause, regions).counts["person"])
            self.assertEqual([len(places)] * 20, totals[10:30])
            self.assertEqual(0, totals[-1])

    def test_constant_motion_does_not_monopolise_the_crop(self) -> None:
        """The picture has a busy road at the bottom, and a small person above it who stops at frame 10."""
        model, found = CroppingModel(Bright(), 1), []
        for number in range(60):
            picture = np.roll(street(900 + 20 * min(number, 10)), -600, axis=0)
            picture[900:] = ((np.arange(1920) // 40 + number) % 2 * 190)[:, np.newaxis]
            found.append(len(model.look(picture, 0.3)))
        # The crop returns to the person in at least 4 of the last 30 frames.
        self.assertGreaterEqual(sum(found[30:]), 4)

    def test_fast_frames_alternate_picture_and_crop_and_slow_frames_get_both(self) -> None:
        # Seconds between frames, expected model runs, and expected frames that get both the whole picture and a crop.
        # The first frame shows no motion yet, so it gets no crop: 39 = 1 + 19 * 2.
        for pause, looks, both in ((0.2, 20, 0), (1.0, 39, 19)):
            bright = Bright()
            model = CroppingModel(bright, 1)
            regions = [model.detect_next(street(1000 + 20 * number), 0.3, number * pause)[1] for number in range(20)]
            self.assertEqual((looks, True, both), (bright.looks, any(regions), sum(WHOLE_FRAME in some for some in regions)))

    def test_small_people_are_counted_at_a_low_frame_rate(self) -> None:
        """Three people are far apart, so each frame's single crop must move from one to the next."""
        model, counting, totals = CroppingModel(Bright(), 1), ObjectCounter(["person"], 0, 0.5), []
        for number in range(30):
            picture = np.max([street(x + 5 * number) for x in (200, 900, 1600)], axis=0)
            boxes, regions = model.detect_next(picture, 0.3, number)
            totals.append(counting.update(without_dropped(boxes), number, regions).counts["person"])
        self.assertEqual([3] * 20, totals[10:])
        for number in range(30, 50):
            boxes, regions = model.detect_next(street(None), 0.3, number)
            totals.append(counting.update(without_dropped(boxes), number, regions).counts["person"])
        self.assertEqual(0, totals[-1])

    def test_small_standing_person_is_found_at_any_position(self) -> None:
        for x in range(1000, 1060, 6):
            model, found = CroppingModel(Bright(), 1), []
            for number in range(10):
                # The person walks for four frames, and then stands at x.
                found.append(len(model.look(street(x - 30 * max(4 - number, 0)), 0.3)))
            self.assertEqual([1] * 5, found[5:], x)

    def test_crop_has_the_aspect_ratio_of_the_model(self) -> None:
        # The motion in each cell of a grid over the picture.
        moving = np.ones((18, 32))
        for width, height, ratio in ((1920, 1080, 960 / 544), (1080, 1920, 960 / 544), (1920, 1080, 0.5), (640, 480, 1)):
            [(_, _, wide, high)] = best_crops(moving, width, height, 1, ratio)
            self.assertAlmostEqual(1, wide * width / (high * height) / ratio, delta=0.1)

    def test_crops_are_distinct_and_inside_the_picture(self) -> None:
        moving = np.zeros((18, 32))
        # Motion in two opposite corners needs only 2 of the 9 allowed crops.
        moving[17, 31] = moving[0, 0] = 5
        found = best_crops(moving, 1920, 1080, 9)
        self.assertEqual(2, len(found))
        for left, top, wide, high in found:
            self.assertTrue(0 <= left <= 1 - wide and 0 <= top <= 1 - high)

    def test_pictures_of_extreme_shapes_raise_no_error(self) -> None:
        for shape in ((1, 1, 3), (5, 900, 3), (900, 5, 3)):
            model = CroppingModel(Bright(), 2)
            model.look(np.zeros(shape, np.uint8), 0.3)
            model.look(np.full(shape, 255, np.uint8), 0.3)
