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

from measures import MODEL, PEOPLE_VIDEO, SAMPLE_VIDEO

COUNTER_MIN_SCORE, DETECTOR_MIN_SCORE = 0.4, 0.25  # the defaults of the settings SURE_SCORE and LEAST_SCORE
PAIR_STRIDE, MAX_PAIRS = 20, 40  # two nearby frames are sampled every PAIR_STRIDE frames, up to MAX_PAIRS times
ROUNDS = 50


def compare(files: list[Path]) -> None:
    """Prints a row for each model and number of crops per frame (CLOSER_LOOKS). Frames are decoded from JPEG, as in the detector."""
    video_file = PEOPLE_VIDEO if PEOPLE_VIDEO.exists() else SAMPLE_VIDEO
    video = cv2.VideoCapture(str(video_file))
    frames: list[tuple[bytes, bytes]] = []
    while len(frames) < 2 * MAX_PAIRS and video.grab():
        if (video.get(cv2.CAP_PROP_POS_FRAMES) - 1) % PAIR_STRIDE in (0, 2):
            picture = video.retrieve()[1]
            large = np.full((1080, 1920, 3), 128, np.uint8)
            large[: picture.shape[0], : picture.shape[1]] = picture[:1080, :1920]
            frames.append((pictures.encode(picture), pictures.encode(large)))
    print(f"{len(frames) // 2} frames of {video_file.name}, alone and as a part of a picture of 1920 x 1080")
    print("ms of processor time a frame, people and cars found in all\n")
    print(f"{'model':40} closer looks     ms  people  cars   in 1080p: ms  people  cars")
    for file in files:
        model = open_model(file, threads=1)
        model.look(np.zeros((300, 300, 3), np.uint8), DETECTOR_MIN_SCORE)  # warm-up
        for crop_count in range(3):
            line = f"{model.name:40} {crop_count:12}"
            # Variant 0 is the original frame, and variant 1 is that frame on a grey 1080p canvas.
            for variant in range(2):
                cropping_model, cpu_seconds, counts = CroppingModel(model, crop_count), 0.0, {"person": 0, "car": 0}
                for number, frame in enumerate(frames):
                    start = time.process_time()
                    decoded = pictures.decode(frame[variant], cropping_model.useful_side_pixels)
                    boxes = [] if decoded is None else cropping_model.look(decoded, DETECTOR_MIN_SCORE)
                    if number % 2:  # the first frame of a pair is only the baseline for motion detection
                        cpu_seconds += time.process_time() - start
                        for box in boxes:
                            if box.label.casefold() in counts and box.score >= COUNTER_MIN_SCORE:
                                counts[box.label.casefold()] += 1
                # The factor 2000 converts to milliseconds, and allows for only half of the frames being timed.
                line += f"{' ' * 9 * variant} {cpu_seconds * 2000 / len(frames):6.0f} {counts['person']:7} {counts['car']:5}"
            print(line, flush=True)


def compare_steps() -> None:
    """Prints the CPU time of each step of the detector, and of alternative implementations."""
    video = cv2.VideoCapture(str(PEOPLE_VIDEO if PEOPLE_VIDEO.exists() else SAMPLE_VIDEO))
    frame = video.read()[1]
    large = cv2.resize(frame, (1920, 1080))
    large_jpeg = pictures.encode(large)
    jpeg, raw = pictures.encode(frame), cv2.imencode(".bmp", frame)[1].tobytes()
    model = DetectorAdapter(detector := SsdDetector(MODEL, threads=1), MODEL.name)
    model.look(frame, DETECTOR_MIN_SCORE)

    def resize_by_area(picture: np.ndarray) -> np.ndarray:
        return cv2.resize(picture, (ssd.SIDE, ssd.SIDE), interpolation=cv2.INTER_AREA)

    cropping_models = {variant: CroppingModel(model, crop_count) for variant, crop_count in (("whole and closer, by turns", 1), ("whole only", 0))}
    jpegs = [jpeg, *(pictures.encode(video.read()[1]) for _ in range(ROUNDS - 1))]

    def run_all_steps(variant: str) -> None:
        """Runs all steps on the frame of the current round. `round_number` is the variable of the timing loop below."""
        cropping_model, number = cropping_models[variant], round_number
        if (picture := pictures.decode(jpegs[number], cropping_model.useful_side_pixels)) is not None:
            cropping_model.detect_next(picture, DETECTOR_MIN_SCORE, number / 5)

    variants_by_step: dict[str, dict[str, Callable[[], object]]] = {
        f"read the frame ({frame.shape[1]} x {frame.shape[0]})": {
            "JPEG": lambda: pictures.decode(jpeg),
            "no compression": lambda: pictures.decode(raw),
        },
        "read 1920 x 1080": {
            "JPEG, half": lambda: pictures.decode(large_jpeg, CroppingModel(model, 1).useful_side_pixels),
            "JPEG": lambda: pictures.decode(large_jpeg),
        },
        "scale it": {"halves, then linear": lambda: pictures.scale(frame, ssd.SIDE, ssd.SIDE), "INTER_AREA": lambda: resize_by_area(frame)},
        "scale 1920 x 1080": {"halves, then linear": lambda: pictures.scale(large, ssd.SIDE, ssd.SIDE), "INTER_AREA": lambda: resize_by_area(large)},
        "run the model": {"LiteRT with XNNPACK": detector.interpreter.invoke},
        "all steps, 5 frames a second": {variant: partial(run_all_steps, variant) for variant in cropping_models},
    }
    cpu_seconds = {(step, variant): 0.0 for step, variants in variants_by_step.items() for variant in variants}
    for round_number in range(ROUNDS):  # interleaved, because the machine's speed varies over time
        for step, variants in variants_by_step.items():
            for variant, work in variants.items():
                start = time.process_time()
                work()
                cpu_seconds[step, variant] += time.process_time() - start
    print(f"{'step':30} {'way':26} ms of processor time")
    for (step, variant), seconds in cpu_seconds.items():
        print(f"{step:30} {variant:26} {seconds * 1000 / ROUNDS:6.1f}")
