"""Measures the CPU time and the detections of models, and the CPU time of the detector's other steps.

A model examines the whole frame, and may also examine crops of it. The setting CLOSER_LOOKS and the tables call a crop a "closer look".
"""

from __future__ import annotations

import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

import cv2
import numpy as np
import ssd
from detectors import SsdDetector
from watch import pictures
from watch.closer import CroppingModel
from watch.models import DetectorAdapter, open_model

from measures import MODEL, PEOPLE, SAMPLE

SURE, LEAST = 0.4, 0.25  # the defaults of the settings SURE_SCORE and LEAST_SCORE
EVERY, PAIRS = 20, 40  # two nearby frames are sampled every EVERY frames, up to PAIRS times
ROUNDS = 50


def compare(files: list[Path]) -> None:
    """Prints a row for each model and number of crops per frame (CLOSER_LOOKS). Frames are decoded from JPEG, as in the detector."""
    film = PEOPLE if PEOPLE.exists() else SAMPLE
    video = cv2.VideoCapture(str(film))
    frames: list[tuple[bytes, bytes]] = []
    while len(frames) < 2 * PAIRS and video.grab():
        if (video.get(cv2.CAP_PROP_POS_FRAMES) - 1) % EVERY in (0, 2):
            picture = video.retrieve()[1]
            large = np.full((1080, 1920, 3), 128, np.uint8)
            large[: picture.shape[0], : picture.shape[1]] = picture[:1080, :1920]
            frames.append((pictures.write(picture), pictures.write(large)))
    print(f"{len(frames) // 2} frames of {film.name}, alone and as a part of a picture of 1920 x 1080")
    print("ms of processor time a frame, people and cars found in all\n")
    print(f"{'model':40} closer looks     ms  people  cars   in 1080p: ms  people  cars")
    for file in files:
        model = open_model(file, threads=1)
        model.look(np.zeros((300, 300, 3), np.uint8), LEAST)  # warm-up
        for looks in range(3):
            line = f"{model.name:40} {looks:12}"
            # Variant 0 is the original frame, and variant 1 is that frame on a grey 1080p canvas.
            for size in range(2):
                closer, used, found = CroppingModel(model, looks), 0.0, {"person": 0, "car": 0}
                for number, frame in enumerate(frames):
                    began = time.process_time()
                    seen = pictures.read(frame[size], closer.side)
                    boxes = [] if seen is None else closer.look(seen, LEAST)
                    if number % 2:  # the first frame of a pair is only the baseline for motion detection
                        used += time.process_time() - began
                        for box in boxes:
                            if box.label.casefold() in found and box.score >= SURE:
                                found[box.label.casefold()] += 1
                # The factor 2000 converts to milliseconds, and allows for only half of the frames being timed.
                line += f"{' ' * 9 * size} {used * 2000 / len(frames):6.0f} {found['person']:7} {found['car']:5}"
            print(line, flush=True)


def steps() -> None:
    """Prints the CPU time of each step of the detector, and of alternative implementations."""
    video = cv2.VideoCapture(str(PEOPLE if PEOPLE.exists() else SAMPLE))
    frame = video.read()[1]
    large = cv2.resize(frame, (1920, 1080))
    large_jpeg = pictures.write(large)
    jpeg, raw = pictures.write(frame), cv2.imencode(".bmp", frame)[1].tobytes()
    model = DetectorAdapter(detector := SsdDetector(MODEL, threads=1), MODEL.name)
    model.look(frame, LEAST)

    def area(picture: np.ndarray) -> np.ndarray:
        return cv2.resize(picture, (ssd.SIDE, ssd.SIDE), interpolation=cv2.INTER_AREA)

    closers = {way: CroppingModel(model, looks) for way, looks in (("whole and closer, by turns", 1), ("whole only", 0))}
    film = [jpeg, *(pictures.write(video.read()[1]) for _ in range(ROUNDS - 1))]

    def whole_frame(way: str) -> None:
        """Runs all steps on the frame of the current round. `round_number` is the variable of the timing loop below."""
        closer, number = closers[way], round_number
        if (picture := pictures.read(film[number], closer.side)) is not None:
            closer.watch(picture, LEAST, number / 5)

    ways: dict[str, dict[str, Callable[[], object]]] = {
        f"read the frame ({frame.shape[1]} x {frame.shape[0]})": {"JPEG": lambda: pictures.read(jpeg), "no compression": lambda: pictures.read(raw)},
        "read 1920 x 1080": {
            "JPEG, half": lambda: pictures.read(large_jpeg, CroppingModel(model, 1).side),
            "JPEG": lambda: pictures.read(large_jpeg),
        },
        "scale it": {"halves, then linear": lambda: pictures.scale(frame, ssd.SIDE, ssd.SIDE), "INTER_AREA": lambda: area(frame)},
        "scale 1920 x 1080": {"halves, then linear": lambda: pictures.scale(large, ssd.SIDE, ssd.SIDE), "INTER_AREA": lambda: area(large)},
        "run the model": {"LiteRT with XNNPACK": detector.interpreter.invoke},
        "all steps, 5 frames a second": {way: partial(whole_frame, way) for way in closers},
    }
    used = {(step, way): 0.0 for step, each in ways.items() for way in each}
    for round_number in range(ROUNDS):  # interleaved, because the machine's speed varies over time
        for step, each in ways.items():
            for way, work in each.items():
                began = time.process_time()
                work()
                used[step, way] += time.process_time() - began
    print(f"{'step':30} {'way':26} ms of processor time")
    for (step, way), seconds in used.items():
        print(f"{step:30} {way:26} {seconds * 1000 / ROUNDS:6.1f}")
