"""Compares the number of people that the example's model finds with a reference model from Hugging Face."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence

import cv2
import numpy as np
from watch import pictures
from watch.boxes import SAME, Box, drop_doubles, kept, overlap
from watch.closer import CroppingModel
from watch.counting import Counting
from watch.models import open_model

from measures import HERE, MODEL, PEOPLE
from measures.models import LEAST, SURE

FRAMES = 20
# At FAST, the detector alternates between the full frame and crops. At SLOW, it examines both in each frame. The table calls these modes
# "by turns" and "at once".
FAST, SLOW = 5, 1
# The values of CLOSER_LOOKS to compare: the number of crops that the model examines per frame.
LOOKS = range(3)
SCORES = 0.9, 0.7, 0.5  # DETR's own example uses 0.9
NEEDS = "transformers torch torchvision timm"
PERSON = "person"


def compare(name: str) -> None:
    """Prints a table with a row for each sampled frame and a column for each configuration. ``name`` is the reference model."""
    if not PEOPLE.exists():
        sys.exit(f"measure: there is no video {PEOPLE}; {HERE}/fetch people gets it")
    find = known(name)
    video = cv2.VideoCapture(str(PEOPLE))
    step = round(video.get(cv2.CAP_PROP_FPS) / FAST)
    film: list[np.ndarray] = []
    while video.grab():
        # Keep the first frame and then every `step`-th. The position counts from 1, and `1 % step` allows for a step of 1.
        if video.get(cv2.CAP_PROP_POS_FRAMES) % step == 1 % step:
            film.append(video.retrieve()[1])
    slow = range(0, len(film), FAST // SLOW)
    every = len(slow) // FRAMES
    # Sample FRAMES evenly spaced frames that both frame rates include.
    chosen = slow[every // 2 :: every][:FRAMES]
    at_once = [found_at_once(film, looks) for looks in LOOKS]
    counted = [counted_by_turns(film, looks) for looks in LOOKS]
    print(f"people in {FRAMES} frames of {PEOPLE.name}\n")
    print(f"{'':8} {name}, score   {MODEL.stem}, closer looks at once   counted, by turns")
    print(f"{'second':8}" + "".join(f"{way:>7}" for way in (*SCORES, *LOOKS, *LOOKS)), flush=True)
    sums, same = np.zeros(len(SCORES) + 2 * len(LOOKS), int), [0 for _ in LOOKS]
    for number in chosen:
        boxes = find(film[number])
        ours = [each[number] for each in at_once]
        row = [sum(box.score >= score for box in boxes) for score in SCORES] + [len(each) for each in ours] + [each[number] for each in counted]
        print(f"{number / FAST:<8.0f}" + "".join(f"{people:7}" for people in row), flush=True)
        sums += row
        same = [before + pairs(each, boxes) for before, each in zip(same, ours, strict=True)]
    print(f"{'in all':8}" + "".join(f"{people:7}" for people in sums))
    print(f"{'known':8}" + " " * 7 * len(SCORES) + "".join(f"{people:7}" for people in same) + f"   (found by {name} too, with {SCORES[-1]})")


def known(name: str) -> Callable[[np.ndarray], list[Box]]:
    """Loads the reference model, and returns a function that finds the people in a picture."""
    try:
        from PIL import Image
        from transformers import pipeline

        find = pipeline("object-detection", model=name)
    except ImportError as error:
        sys.exit(f"measure: {error}\nThis measurement needs more: {HERE}/.venv/bin/pip install {NEEDS}")
    except OSError as error:
        sys.exit(f"measure: there is no model {name}: {error}")

    def people(picture: np.ndarray) -> list[Box]:
        height, width = picture.shape[:2]
        found = find(Image.fromarray(cv2.cvtColor(picture, cv2.COLOR_BGR2RGB)), threshold=SCORES[-1])
        boxes = [
            Box(
                PERSON,
                one["score"],
                *(one["box"][side] / length for side, length in zip(("xmin", "ymin", "xmax", "ymax"), (width, height) * 2, strict=True)),
            )
            for one in found
            if one["label"] == PERSON
        ]
        return kept(drop_doubles(boxes))

    return people


def found_at_once(film: Sequence[np.ndarray], looks: int) -> dict[int, list[Box]]:
    """Returns the people that the detector finds at the SLOW frame rate, by frame number."""
    model, found = CroppingModel(open_model(MODEL, threads=1), looks), {}
    for number in range(0, len(film), FAST // SLOW):
        boxes, _ = model.watch(as_read(film[number], model), LEAST, number / FAST)
        found[number] = [box for box in kept(boxes) if box.label.casefold() == PERSON and box.score >= SURE]
    return found


def counted_by_turns(film: Sequence[np.ndarray], looks: int) -> list[int]:
    """Returns the number of people that the counter reports for each frame at the FAST frame rate."""
    model, counting, numbers = CroppingModel(open_model(MODEL, threads=1), looks), Counting([PERSON], 0, SURE), []
    for number, picture in enumerate(film):
        boxes, parts = model.watch(as_read(picture, model), LEAST, number / FAST)
        numbers.append(counting.see(kept(boxes), number / FAST, parts).numbers[PERSON])
    return numbers


def as_read(picture: np.ndarray, model: CroppingModel) -> np.ndarray:
    """Encodes the picture as JPEG and decodes it again, as happens between camera and detector."""
    read = pictures.read(pictures.write(picture), model.side)
    assert read is not None
    return read


def pairs(some: Sequence[Box], others: Sequence[Box]) -> int:
    """Returns the number of boxes that have a matching box in the other list."""
    free, number = list(others), 0
    for box in some:
        best = max(free, key=lambda other: overlap(box, other), default=None)
        if best and overlap(box, best) > SAME:
            free.remove(best)
            number += 1
    return number
