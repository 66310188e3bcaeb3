"""Tests ObjectCounter, which turns a model's boxes into debounced counts of the objects in an area or across a line.

`ObjectCounter` takes labels, debounce seconds and a minimum score. `update` takes a frame's boxes, its time in seconds, and optionally the crops
(left, top, width, height) that were examined instead of the whole picture. Its `changes` map a label to (old count, new count).

Coordinates are fractions of the picture. `at` is the frame number, so `at / 5` is the time at 5 frames per second. An object counts only after it was
detected in three frames.
"""

import unittest

from watch.boxes import Box, is_inside
from watch.counting import ObjectCounter


def person(x: float, score: float = 0.8, label: str = "Person", y: float = 0.5) -> Box:
    """Returns the box of a person, or of another object with this label, that stands at x, y."""
    return Box(label, score, x - 0.05, y - 0.2, x + 0.05, y)


class CountingTest(unittest.TestCase):
    def test_a_person_who_stays_is_one_change(self) -> None:
        counting = ObjectCounter(["person"], debounce_seconds=3, min_score=0.5)
        changes = [seen.changes for at in range(100) if (seen := counting.update([person(0.5)], at / 5)).changes]
        self.assertEqual([{"person": (0, 1)}], changes)

    def test_each_person_who_counts_has_a_box(self) -> None:
        counting = ObjectCounter(["person"], debounce_seconds=3, min_score=0.5)
        for at in range(100):
            counting.update([person(0.2), person(0.8)], at / 5)
        # The model misses the second person in this frame, who still counts.
        seen = counting.update([person(0.2)], 20)
        self.assertEqual({"person": 2}, seen.counts)
        self.assertEqual(["", "not seen now"], [box.drop_reason for box in seen.boxes_to_draw])

    def test_person_who_passes_briefly_is_not_counted(self) -> None:
        counting = ObjectCounter(["person"], debounce_seconds=3, min_score=0.5)
        for at in range(100):
            boxes = [person(0.2 + at * 0.01)] if at < 10 else []
            self.assertFalse(counting.update(boxes, at / 5).changes)

    def test_a_parked_car_is_one_change_through_an_hour_of_light_and_passers_by(self) -> None:
        counting = ObjectCounter(["car"], debounce_seconds=3, min_score=0.5)
        changes = []
        for at in range(5 * 3600):
            second = at // 5
            hidden = second % 600 in range(300, 420)  # a lorry stands in front of it for two minutes
            dusk = second > 3000 and second % 200  # the model detects it only occasionally
            boxes = [person(at % 50 / 50)] + ([] if hidden or dusk else [person(0.5, 0.35 if at % 7 == 0 else 0.8, "Car")])
            changes += [seen.changes] if (seen := counting.update(boxes, at / 5)).changes else []
        self.assertEqual([{"car": (0, 1)}], changes)

    def test_person_who_leaves_after_a_long_stay_is_uncounted_within_a_minute(self) -> None:
        """At 1 frame per second, the box after the first step does not overlap the previous box, so the person is tracked as new."""
        counting, leaves = ObjectCounter(["person"], debounce_seconds=3, min_score=0.5), 1200
        for at in range(leaves + 70):
            x = 0.2 + max(at - leaves, 0) * 0.12
            seen = counting.update([person(x)] if x < 1 else [], at)
        self.assertEqual({"person": 0}, seen.counts)

    def test_car_that_replaces_a_long_parked_car_is_a_change(self) -> None:
        # The first car leaves at 300 s, visibly or at once, and the second arrives from 390 s. An x of 2.0 is outside the picture.
        # A car that just vanishes might only be hidden, so it still counts when the second arrives.
        for seen_leaving, expected in ((True, [(0, 1), (1, 0), (0, 1)]), (False, [(0, 1), (1, 2), (2, 1)])):
            counting, changes = ObjectCounter(["car"], debounce_seconds=3, min_score=0.5), []
            for at in range(5 * 450):
                second = at / 5
                x = 0.5
                if 300 <= second < 310:
                    x = 0.5 + (second - 300) ** 2 * 0.02 if seen_leaving else 2.0
                elif 310 <= second < 390:
                    x = 2.0
                elif 390 <= second < 400:
                    x = 0.5 - (400 - second) ** 2 * 0.005
                seen = counting.update([person(x, label="Car")] if x < 1 else [], second)
                changes += [seen.changes["car"]] if seen.changes else []
            self.assertEqual(expected, changes)

    def test_a_car_that_has_left_is_one_change(self) -> None:
        counting = ObjectCounter(["car"], debounce_seconds=3, min_score=0.5)
        changes = [seen.changes for at in range(1000) if (seen := counting.update([person(0.5, label="Car")] * (at < 100), at / 5)).changes]
        self.assertEqual([{"car": (0, 1)}, {"car": (1, 0)}], changes)

    def test_only_the_area_counts(self) -> None:
        counting = ObjectCounter(["person"], 0, 0.5, area=[(0, 0), (0.4, 0), (0.4, 1), (0, 1)])
        for at in range(5):
            seen = counting.update([person(0.2), person(0.7)], at / 5)
        self.assertEqual({"person": 1}, seen.counts)

    def test_each_person_crosses_the_line_once(self) -> None:
        counting = ObjectCounter(["person"], 0, 0.5, line=[(0.5, 0), (0.5, 1)])
        for at in range(60):
            x = 0.3 + 0.01 * (at if at < 30 else 60 - at)  # there and back
            # Two people cross the line and return. The third never reaches it.
            seen = counting.update([person(x), person(1 - x, y=0.9), person(0.1)], at / 5)
        self.assertEqual({"person": 2}, seen.counts)

    def test_change_is_reported_in_the_frame_of_the_line_crossing(self) -> None:
        counting = ObjectCounter(["car"], 3, 0.5, line=[(0.5, 0), (0.5, 1)])
        changes = []
        for at in range(60):
            x = 0.2 + 0.035 * at
            seen = counting.update([person(x, label="Car")] if x < 1 else [], at / 5, [(0.3, 0.2, 0.4, 0.6)] if at % 2 else [])
            changes += [(round(x, 3), seen.changes, len(seen.boxes))] if seen.changes else []
        # The first position beyond the line, the change, and the number of boxes.
        self.assertEqual([(0.515, {"car": (0, 1)}, 1)], changes)

    def test_area_change_is_reported_only_in_a_fully_inspected_frame(self) -> None:
        counting, part = ObjectCounter(["person"], 1, 0.5), [(0.3, 0.2, 0.4, 0.6)]
        changes = [at for at in range(40) if counting.update([person(0.5)], at / 5, [] if at % 4 == 2 else part).changes]
        # Only frames 2, 6, 10 and so on are examined whole. Frame 10 is the first of them after the debounce time.
        self.assertEqual([10], changes)

    def test_detection_in_only_two_frames_is_not_counted(self) -> None:
        counting = ObjectCounter(["person"], 0, 0.5)
        self.assertEqual([0, 0, 0], [counting.update(boxes, at).counts["person"] for at, boxes in enumerate([[person(0.5)], [person(0.5)], []])])

    def test_static_object_with_occasional_high_scores_is_not_counted(self) -> None:
        counting = ObjectCounter(["person"], 0, 0.4)
        # The minimum score is 0.4. A static object must reach it in 3 of its last 15 detections, and this one reaches
        # it in only 2.
        scores = [0.42, 0.38, 0.41, *(0.4 if at % 20 > 17 else 0.3 for at in range(1000))]
        self.assertEqual({0}, {counting.update([person(0.5 + at % 2 * 0.01, score)], at / 5).counts["person"] for at, score in enumerate(scores)})

    def test_moving_person_is_counted_despite_mostly_low_scores(self) -> None:
        # Scores per frame. A moving object needs the minimum score of 0.4 only to start its track.
        runner, walker = [0.45, 0.42, 0.3], [0.42, *[0.35] * 9] * 3
        for scores, pace in ((runner, 0.1), (walker, 0.02)):
            counting = ObjectCounter(["person"], 0, 0.4)
            numbers = [counting.update([person(0.2 + at * pace, score)], at / 5).counts["person"] for at, score in enumerate(scores)]
            self.assertEqual(1, numbers[-1])

    def test_standing_person_is_counted_with_a_high_score_in_every_third_frame(self) -> None:
        counting = ObjectCounter(["person"], 0, 0.4)
        numbers = [counting.update([person(0.5, 0.3 if at % 3 else 0.45)], at / 5).counts["person"] for at in range(50)]
        self.assertEqual([1] * 40, numbers[10:])

    def test_fast_objects_are_counted_at_a_line(self) -> None:
        """Uses 5 frames per second and 16 m of street: a 4.5 m car at 60 km/h, and a 1.8 m runner at 18 km/h."""
        for label, wide, high, speed in (("Car", 4.5, 1.5, 16.7), ("Person", 0.6, 1.8, 5.0)):
            for line in 0.3, 0.6, 0.8:
                counting = ObjectCounter([label], 0, 0.5, line=[(line, 0), (line, 1)])
                for at in range(20):
                    x = at / 5 * speed / 16
                    box = Box(label, 0.8, x, 0.8 - high / 9, x + wide / 16, 0.8)
                    # Alternates between the whole picture and a half-height crop around the motion, which cuts off the car.
                    parts = [(x + wide / 32 - 0.14, 0.45, 0.28, 0.5)] if at % 2 else []
                    seen = counting.update([box] if x < 1 and all(is_inside(box, part) for part in parts) else [], at / 5, parts)
                self.assertEqual({label.casefold(): 1}, seen.counts, line)

    def test_person_outside_the_inspected_crop_stays_counted(self) -> None:
        counting, numbers = ObjectCounter(["person"], 0, 0.5), []
        near, far = person(0.2), Box("Person", 0.8, 0.8, 0.4, 0.81, 0.45)  # only a crop finds the second person
        for at in range(40):
            # Even frames are examined whole. Odd frames alternate between an empty crop and the crop with the far
            # person.
            boxes, parts = (([far], [(0.7, 0.3, 0.3, 0.5)]) if at % 4 == 3 else ([], [(0, 0.6, 0.3, 0.4)])) if at % 2 else ([near], [])
            numbers.append(counting.update(boxes, at / 5, parts).counts["person"])
        self.assertEqual([2] * 20, numbers[20:])
        # Both have left.
        self.assertEqual(0, [counting.update([], 8 + at / 5).counts["person"] for at in range(20)][-1])

    def test_class_can_be_selected_by_its_number(self) -> None:
        # "person" is class 0 in the COCO data set.
        for label in "person", "class 0":
            counting = ObjectCounter(["Class 0", "car"], 0, 0.5)
            for at in range(3):
                seen = counting.update([person(0.5, label=label), person(0.2, label="car")], at)
            self.assertEqual({"class 0": 1, "car": 1}, seen.counts)

    def test_unmatched_labels_are_reported_once(self) -> None:
        # If no configured label matches, the counter reports the model's labels. One match is enough to prevent that.
        counting = ObjectCounter(["people", "cars"], 0, 0.5)
        told = [seen.unmatched_labels for at in range(300) if (seen := counting.update([person(0.5), person(0.2, label="Car")], at)).unmatched_labels]
        self.assertEqual([["Car", "Person"]], told)
        counting = ObjectCounter(["person"], 0, 0.5)
        self.assertFalse(any(counting.update([person(0.5), person(0.2, label="Car")], at).unmatched_labels for at in range(300)))

    def test_retried_frame_gives_the_same_change_and_an_older_frame_gives_none(self) -> None:
        counting = ObjectCounter(["person"], 0, 0.5)
        # The numbers are times. Time 3 is the third distinct frame, so the person counts from there.
        changes = [counting.update([person(0.5)], at).changes for at in (1, 1, 1, 2, 3, 3, 2, 4)]
        found = {"person": (0, 1)}
        self.assertEqual([{}, {}, {}, {}, found, found, {}, {}], changes)
