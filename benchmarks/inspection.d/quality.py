"""quality.py PICTURES MODELS: trains `inspect` with its defaults on 20 random good pictures and scores the rest, several times."""

import functools
import os
import random
import sys
import time
from pathlib import Path

import numpy as np
import weights
from assessment import auroc
from dinov2 import Dinov2
from readymade.model_input import picture
from scoring import GoodPictures, Judge

DATA_SETS = {"figures": "aliens-dataset/*/*.png", "cookies": "computer-vision-defect-detection/cookie-dataset/**/t*-images/*.jpg"}
ROUNDS = int(os.environ.get("AION_BENCH_ROUNDS", "5"))
TRAINING_PICTURES, INPUT_PIXELS = 20, 224


def evaluate(seed: int, good: list[np.ndarray], bad: list[np.ndarray]) -> str:
    """Trains on a random sample of the good pictures, scores all other pictures, and returns the table cells."""
    good = random.Random(seed).sample(good, len(good))
    judge = Judge(functools.reduce(GoodPictures.adding, good[:TRAINING_PICTURES], GoodPictures()))
    good_scores, bad_scores = (np.array([judge.score(features)[0] for features in group]) for group in (good[TRAINING_PICTURES:], bad))
    # AUROC is the area under the ROC curve. `judge.false_rejects` is the share of good parts that `inspect` expects to reject.
    return f"{auroc(good_scores.tolist(), bad_scores.tolist()):.3f} | {np.mean(bad_scores > judge.limit):.0%} | {np.mean(good_scores > judge.limit):.1%} | {judge.false_rejects:.0%}"


def main(pictures: Path, models: Path) -> None:
    model = Dinov2(weights.downloaded(models))
    print("| set | draw | AUROC | bad parts found | good parts rejected | as it expected | processor time a picture |\n" + "|---" * 7 + "|")
    for name, pattern in DATA_SETS.items():
        start = time.process_time()
        patches = {
            str(file.relative_to(pictures)): model.patches(picture(file.read_bytes()), INPUT_PIXELS) for file in sorted(pictures.glob(pattern))
        }
        seconds_per_picture = (time.process_time() - start) / len(patches)
        good, bad = ([features for file, features in patches.items() if label in file] for label in ("normal", "anomaly"))
        for seed in range(ROUNDS):
            print(f"| {name} | {seed} | {evaluate(seed, good, bad)} | {seconds_per_picture:.2f} s |", flush=True)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
