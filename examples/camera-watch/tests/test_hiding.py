"""Tests PersonBlurrer, which pixelates faces or whole people in a frame.

A `Box` is label, score, left, top, right and bottom, in fractions of the picture. `update` takes a frame's boxes, its
time in seconds, the examined crops (left, top, width, height) and the boxes that a crop cut off. It returns the boxes
to blur.
"""

import unittest
from dataclasses import replace

import numpy as np
from watch.boxes import Box
from watch.hiding import PersonBlurrer

# In the picture of 640 x 480, this box covers rows 96 to 384 and columns 256 to 320. The head is its top quarter,
# down to row 168.
PERSON = Box("Person", 0.8, 0.4, 0.2, 0.5, 0.8)
NOISE = np.random.default_rng(1).integers(0, 256, (480, 640, 3), np.uint8)


def changed(mode: str, *boxes: Box) -> np.ndarray:
    """Blurs the boxes in a picture of noise, and returns a mask of the changed pixels."""
    picture, hiding = NOISE.copy(), PersonBlurrer(mode)
    hiding.blur(picture, hiding.update(boxes, 1))
    return (picture != NOISE).any(axis=2)


class HidingTest(unittest.TestCase):
    def test_only_the_head_is_blurred(self) -> None:
        hidden = changed("faces", PERSON)
        self.assertGreater(hidden[96:168, 256:320].mean(), 0.95)
        self.assertFalse(hidden[190:].any() or hidden[:, :240].any() or hidden[:, 340:].any())

    def test_person_cut_off_at_the_chest_gets_a_larger_blurred_area(self) -> None:
        # The blurred height is at least 0.7 of the box's width, here about 270 rows instead of 108.
        self.assertGreater(changed("faces", Box("person", 0.8, 0.2, 0.1, 0.8, 1))[48:310, 128:512].mean(), 0.95)

    def test_whole_person_and_face_boxes_are_blurred_to_their_bottom_edge(self) -> None:
        for mode, box in (("people", PERSON), ("faces", Box("Face", 0.8, 0.4, 0.2, 0.5, 0.8))):
            self.assertGreater(changed(mode, box)[96:384, 256:320].mean(), 0.95)

    def test_mode_none_blurs_nothing_and_cars_are_never_blurred(self) -> None:
        self.assertFalse(changed("none", PERSON).any() or changed("faces", Box("Car", 0.8, 0.4, 0.2, 0.5, 0.8)).any())

    def test_blurred_area_has_few_colours(self) -> None:
        picture, hiding = NOISE.copy(), PersonBlurrer("people")
        hiding.blur(picture, [PERSON])
        self.assertLess(len(np.unique(picture[96:384, 256:320].reshape(-1, 3), axis=0)), 100)

    def test_briefly_missed_person_is_blurred_at_the_predicted_position(self) -> None:
        hiding = PersonBlurrer("faces")
        for step in range(5):
            hiding.update([PERSON.shifted(step * 0.02, 0)], step / 5)
        [box] = hiding.update([], 1)
        # The person moves 0.02 per frame, and this is five frames after the first.
        self.assertAlmostEqual(PERSON.left + 0.1, box.left, delta=0.01)

    def test_partly_visible_new_person_is_blurred_including_the_area_above(self) -> None:
        """The crop of the lower half shows only the legs."""
        picture, hiding, legs = NOISE.copy(), PersonBlurrer("faces"), Box("Person", 0.8, 0.4, 0.5, 0.5, 0.8)
        hiding.blur(picture, hiding.update([], 1, [(0.3, 0.5, 0.4, 0.5)], [legs]))
        self.assertGreater((picture != NOISE).any(axis=2)[96:384, 256:320].mean(), 0.95)
        # Once the whole person is known, the legs add no second box.
        hiding.update([PERSON], 2)
        self.assertEqual([PERSON], hiding.update([], 2.2, [(0.3, 0.5, 0.4, 0.5)], [legs]))

    def test_partly_visible_driver_is_blurred_even_inside_the_forklifts_box(self) -> None:
        hiding, driver = PersonBlurrer("faces"), Box("Person", 0.8, 0.4, 0.5, 0.5, 0.8)
        hidden = hiding.update([Box("Forklift", 0.8, 0.3, 0.4, 0.7, 0.9)], 1, cut_off_boxes=[driver])
        self.assertTrue(any(box.left == driver.left and box.top < driver.top for box in hidden))

    def test_uninspected_area_is_blurred_entirely(self) -> None:
        """A person may have entered that area since the previous frame."""
        for mode, hidden in (("faces", True), ("people", True), ("none", False)):
            picture = NOISE.copy()
            PersonBlurrer(mode).blur(picture, [], [(0.25, 0.5, 0.5, 0.25)])
            same = (picture == NOISE).all(axis=2)
            # The examined crop stays sharp.
            self.assertTrue(same[240:360, 160:480].all())
            same[240:360, 160:480] = False
            self.assertEqual(hidden, same.mean() < 0.01)

    def test_people_are_hidden_whatever_a_model_calls_them(self) -> None:
        for label in "pedestrian", "Worker", "class 0":
            self.assertGreater(changed("faces", replace(PERSON, label=label))[96:168, 256:320].mean(), 0.95)
        for label in "truck", "Road sign", "Vehicle":
            self.assertFalse(changed("faces", replace(PERSON, label=label)).any())

    def test_tiny_and_out_of_bounds_boxes_raise_no_error(self) -> None:
        for sides in ((-0.1, -0.1, 1.2, 1.2), (0.999, 0.999, 1, 1), (0.5, 0.5, 0.5, 0.5), (1.1, 1.1, 1.3, 1.3)):
            changed("faces", Box("Person", 0.8, *sides))
