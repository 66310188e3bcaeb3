"""Compares how many people the example's model finds with how many a reference model from Hugging Face finds."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence

import cv2
import numpy as np
from watch import pictures
from watch.boxes import SAME, Box, drop_duplicates, overlap, without_dropped
from watch.closer import CroppingModel
from watch.counting import ObjectCounter
from watch.models import open_model

from measures import HERE, MODEL, PEOPLE_VIDEO
from measures.models import COUNTER_MIN_SCORE, DETECTOR_MIN_SCORE

SAMPLE_COUNT = 20
# Two frame rates. At FAST_FPS, the detector alternates between the full frame and crops, which the table calls "by turns". At SLOW_FPS, it
# examines both in each frame, which the table calls "at once".
FAST_FPS, SLOW_FPS = 5, 1
# The values of CLOSER_LOOKS to compare: the number of crops that the model examines per frame.
CROP_COUNTS = range(3)
REFERENCE_THRESHOLDS = 0.9, 0.7, 0.5  # DETR's own example uses 0.9
REQUIRED_PACKAGES = "transformers torch torchvision timm"
PERSON = "person"


def compare(name: str) -> None:
    """Prints a table with a row for each sampled frame and a column for each configuration. ``name`` is the reference model."""
    if not PEOPLE_VIDEO.exists():
        sys.exit(f"measure: there is no video {PEOPLE_VIDEO}; {HERE}/fetch people gets it")
    find_reference_people = load_reference_model(name)
    video = cv2.VideoCapture(str(PEOPLE_VIDEO))
    step = round(video.get(cv2.CAP_PROP_FPS) / FAST_FPS)
    frames: list[np.ndarray] = []
    while video.grab():
        # Keep the first frame and then every `step`-th. The position counts from 1, and `1 % step` allows for a step of 1.
        if video.get(cv2.CAP_PROP_POS_FRAMES) % step == 1 % step:
            frames.append(video.retrieve()[1])
    slow_numbers = range(0, len(frames), FAST_FPS // SLOW_FPS)
    stride = len(slow_numbers) // SAMPLE_COUNT
    # Sample SAMPLE_COUNT evenly spaced frames that both frame rates include.
    sampled_numbers = slow_numbers[stride // 2 :: stride][:SAMPLE_COUNT]
    slow_boxes = [detect_at_slow_rate(frames, crop_count) for crop_count in CROP_COUNTS]
    fast_counts = [count_at_fast_rate(frames, crop_count) for crop_count in CROP_COUNTS]
    print(f"people in {SAMPLE_COUNT} frames of {PEOPLE_VIDEO.name}\n")
    print(f"{'':8} {name}, score   {MODEL.stem}, closer looks at once   counted, by turns")
    print(f"{'second':8}" + "".join(f"{heading:>7}" for heading in (*REFERENCE_THRESHOLDS, *CROP_COUNTS, *CROP_COUNTS)), flush=True)
    sums, match_counts = np.zeros(len(REFERENCE_THRESHOLDS) + 2 * len(CROP_COUNTS), int), [0 for _ in CROP_COUNTS]
    for number in sampled_numbers:
        boxes = find_reference_people(frames[number])
        own_boxes = [result[number] for result in slow_boxes]
        row = (
            [sum(box.score >= score for box in boxes) for score in REFERENCE_THRESHOLDS]
            + [len(result) for result in own_boxes]
            + [result[number] for result in fast_counts]
        )
        print(f"{number / FAST_FPS:<8.0f}" + "".join(f"{people:7}" for people in row), flush=True)
        sums += row
        match_counts = [before + count_matches(result, boxes) for before, result in zip(match_counts, own_boxes, strict=True)]
    print(f"{'in all':8}" + "".join(f"{people:7}" for people in sums))
    print(
        f"{'known':8}"
        + " " * 7 * len(REFERENCE_THRESHOLDS)
        + "".join(f"{people:7}" for people in match_counts)
        + f"   (found by {name} too, with {REFERENCE_THRESHOLDS[-1]})"
    )


def load_reference_model(name: str) -> Callable[[np.ndarray], list[Box]]:
    """Loads the reference model, and returns a function that finds the people in a picture."""
    try:
        from PIL import Image
        from transformers import pipeline

        detect = pipeline("object-detection", model=name)
    except ImportError as error:
        sys.exit(f"measure: {error}\nThis measurement needs more: {HERE}/.venv/bin/pip install {REQUIRED_PACKAGES}")
    except OSError as error:
        sys.exit(f"measure: there is no model {name}: {error}")

    def find_people(picture: np.ndarray) -> list[Box]:
        height, width = picture.shape[:2]
        found = detect(Image.fromarray(cv2.cvtColor(picture, cv2.COLOR_BGR2RGB)), threshold=REFERENCE_THRESHOLDS[-1])
        boxes = [
            Box(
                PERSON,
                detection["score"],
                *(detection["box"][side] / length for side, length in zip(("xmin", "ymin", "xmax", "ymax"), (width, height) * 2, strict=True)),
            )
            for detection in found
            if detection["label"] == PERSON
        ]
        return without_dropped(drop_duplicates(boxes))

    return find_people


def detect_at_slow_rate(frames: Sequence[np.ndarray], crop_count: int) -> dict[int, list[Box]]:
    """Returns the people that the detector finds at the SLOW_FPS frame rate, by frame number."""
    model, found = CroppingModel(open_model(MODEL, threads=1), crop_count), {}
    for number in range(0, len(frames), FAST_FPS // SLOW_FPS):
        boxes, _ = model.detect_next(jpeg_round_trip(frames[number], model), DETECTOR_MIN_SCORE, number / FAST_FPS)
        found[number] = [box for box in without_dropped(boxes) if box.label.casefold() == PERSON and box.score >= COUNTER_MIN_SCORE]
    return found


def count_at_fast_rate(frames: Sequence[np.ndarray], crop_count: int) -> list[int]:
    """Returns the number of people that the counter reports for each frame at the FAST_FPS frame rate."""
    model, object_counter, counts = CroppingModel(open_model(MODEL, threads=1), crop_count), ObjectCounter([PERSON], 0, COUNTER_MIN_SCORE), []
    for number, picture in enumerate(frames):
        boxes, regions = model.detect_next(jpeg_round_trip(picture, model), DETECTOR_MIN_SCORE, number / FAST_FPS)
        counts.append(object_counter.update(without_dropped(boxes), number / FAST_FPS, regions).counts[PERSON])
    return counts


def jpeg_round_trip(picture: np.ndarray, model: CroppingModel) -> np.ndarray:
    """Encodes the picture as JPEG and decodes it again, as happens between camera and detector."""
    decoded = pictures.decode(pictures.encode(picture), model.useful_side_pixels)
    assert decoded is not None
    return decoded


def count_matches(boxes: Sequence[Box], others: Sequence[Box]) -> int:
    """Returns the number of boxes that match one of ``others``, which means that their overlap exceeds the threshold SAME."""
    unmatched, matches = list(others), 0
    for box in boxes:
        best = max(unmatched, key=lambda other: overlap(box, other), default=None)
        if best and overlap(box, best) > SAME:
            unmatched.remove(best)
            matches += 1
    return matches
