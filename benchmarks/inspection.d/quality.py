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

SETS = {"figures": "aliens-dataset/*/*.png", "cookies": "computer-vision-defect-detection/cookie-dataset/**/t*-images/*.jpg"}
DRAWS = int(os.environ.get("AION_BENCH_ROUNDS", "5"))
TAUGHT, PIXELS = 20, 224


def draw(seed: int, good: list[np.ndarray], bad: list[np.ndarray]) -> str:
    """Trains on a random sample of the good pictures, scores all other pictures, and returns the table cells."""
    good = random.Random(seed).sample(good, len(good))
    judge = Judge(functools.reduce(GoodPictures.adding, good[:TAUGHT], GoodPictures()))
    goods, bads = (np.array([judge.score(one)[0] for one in some]) for some in (good[TAUGHT:], bad))
    return f"{auroc(goods.tolist(), bads.tolist()):.3f} | {np.mean(bads > judge.limit):.0%} | {np.mean(goods > judge.limit):.1%} | {judge.false_rejects:.0%}"


def main(pictures: Path, models: Path) -> None:
    model = Dinov2(weights.downloaded(models))
    print("| set | draw | AUROC | bad parts found | good parts rejected | as it expected | processor time a picture |\n" + "|---" * 7 + "|")
    for name, pattern in SETS.items():
        began = time.process_time()
        patches = {str(file.relative_to(pictures)): model.patches(picture(file.read_bytes()), PIXELS) for file in sorted(pictures.glob(pattern))}
        each = (time.process_time() - began) / len(patches)
        good, bad = ([one for file, one in patches.items() if label in file] for label in ("normal", "anomaly"))
        for seed in range(DRAWS):
            print(f"| {name} | {seed} | {draw(seed, good, bad)} | {each:.2f} s |", flush=True)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
