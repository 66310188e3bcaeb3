"""Implements `run --assess inspect`: learns from some good pictures, scores the rest, and reports the misclassified ones.

The microservice `inspect` finds defective parts by comparing their pictures with those of good parts. This tool lets users test it on
their own pictures, at several resolutions (`pixels`).
"""

import argparse
import functools
import json
import os
import random
import sys
import time
from pathlib import Path

os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # as in main.py, so that the measured times are representative

import aion
import numpy as np
import weights
from assessment import Assessment, ScoredPicture, page, table
from dinov2 import Dinov2
from masks import load_masks, masked
from picture_files import marked
from PIL import Image
from products import BLANK_FAULT, MAX_PICTURES, SUFFIXES
from readymade.model_input import picture, read
from scoring import MIN_GOOD, GoodPictures, Judge, are_alike, is_blank, thumbnail

PIXELS = json.loads(Path(__file__).with_name("settings.json").read_bytes())["properties"]["pixels"]


def options() -> argparse.Namespace:
    defaults = list(dict.fromkeys([PIXELS["default"], 224, PIXELS["maximum"]]))
    parser = argparse.ArgumentParser("run --assess inspect", description="Shows which bad parts inspect would miss, also with other settings.")
    parser.add_argument("good", type=Path, help="a folder with pictures of good parts, as for 'pictures'")
    parser.add_argument("bad", type=Path, help="a folder with pictures of bad parts, also in subfolders. It learns nothing from them")
    parser.add_argument("--teach", type=int, default=20, metavar="N", help="how many of the good pictures it learns (default: 20)")
    parser.add_argument("--pixels", type=int, nargs="+", default=defaults, metavar="N", help="values of 'pixels' to compare (default: %(default)s)")
    parser.add_argument("--mask", type=Path, metavar="FILE", help="as the setting 'mask'")
    parser.add_argument("--model", type=Path, metavar="FOLDER", help="as the setting 'model'")
    parser.add_argument("--report", type=Path, default=Path("inspection.html"), metavar="FILE", help="default: inspection.html")
    args = parser.parse_args()
    if not all(PIXELS["minimum"] <= pixels <= PIXELS["maximum"] for pixels in args.pixels) or not MIN_GOOD <= args.teach <= MAX_PICTURES:
        parser.error(f"--pixels takes {PIXELS['minimum']} to {PIXELS['maximum']}, and --teach {MIN_GOOD} to {MAX_PICTURES}")
    if args.mask and args.mask.is_dir():
        parser.error("--mask takes the file for this product")
    return args


def usable(files: list[Path], allow_duplicates: bool) -> list[Path]:
    """Returns the usable pictures, and prints why each other picture is skipped."""
    kept: dict[Path, np.ndarray] = {}
    for file in sorted(file for file in files if file.suffix.lower() in SUFFIXES and not file.name.startswith(".")):
        try:
            if is_blank(small := thumbnail(picture(read(file)))):
                raise aion.GiveUp(BLANK_FAULT)
            if not allow_duplicates and any(are_alike(small, other) for other in kept.values()):
                raise aion.GiveUp("the picture is the same as another")
        except aion.GiveUp as fault:
            print(f"{file} is left out: {fault}", file=sys.stderr)
        else:
            kept[file] = small
    return list(kept)


def assess(model: Dinov2, pixels: int, mask: Image.Image | None, taught: list[Path], good: list[Path], bad: list[Path]) -> Assessment:
    """Scores all pictures at one resolution. Each training picture is scored against the other training pictures."""
    print(f"judges {len(taught) + len(good) + len(bad)} pictures with {pixels} pixels", file=sys.stderr)
    patches = (model.patches(masked(picture(read(file)), mask), pixels) for file in taught)
    judge = Judge(functools.reduce(GoodPictures.adding, patches, GoodPictures()))

    def scored(file: Path) -> ScoredPicture:
        return ScoredPicture(file, *judge.score(model.patches(masked(picture(read(file)), mask), pixels)))

    started = time.process_time()
    goods, bads = list(map(scored, good)), list(map(scored, bad))
    seconds = (time.process_time() - started) / (len(good) + len(bad))
    return Assessment(pixels, judge.limit, seconds, [ScoredPicture(*pair, None) for pair in zip(taught, judge.scores, strict=True)] + goods, bads)


def main() -> None:
    args = options()
    # A single mask file is keyed by "", which stands for all products.
    mask = load_masks(args.mask)[""] if args.mask else None
    # Bad pictures may have duplicates, and good ones may not.
    good, bad = usable(list(args.good.glob("*")) + list(args.good.glob("good/*")), False), usable(list(args.bad.rglob("*")), True)
    if len(good) < MIN_GOOD or not bad:
        raise SystemExit(f"it needs {MIN_GOOD} good pictures and a bad one; {args.good} has {len(good)}, and {args.bad} has {len(bad)}")
    random.Random(0).shuffle(good)  # Shuffle, because files with adjacent names often show parts of one production batch.
    model = weights.loaded(args.model, Path(os.environ.get("HF_HOME", Path(sys.prefix).with_name("models"))))
    results = [assess(model, pixels, mask, good[: args.teach], good[args.teach :], bad) for pixels in args.pixels]
    print(*("  ".join(cell.rjust(len(head)) for cell, head in zip(row, table([])[0], strict=True)) for row in table(results)), sep="\n")
    try:
        args.report.write_text(page(results, lambda one: marked(masked(picture(read(one.file)), mask), one.oddness)), "utf-8", "replace")
    except OSError as error:
        raise SystemExit(f"{args.report} can't be written: {error.strerror}; name another file with --report") from None
    print(f"\n{args.report} has the plots, and the pictures that it judged wrongly")


if __name__ == "__main__":
    main()
