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
from assessment import Assessment, ScoredPicture, html_page, summary_table
from dinov2 import Dinov2
from masks import apply_mask, load_masks
from picture_files import mark_anomalies
from PIL import Image
from products import BLANK_FAULT, MAX_PICTURES, PICTURE_SUFFIXES
from readymade.model_input import picture, read_file
from scoring import MIN_GOOD, GoodPictures, Judge, are_alike, is_blank, thumbnail

PIXELS_SCHEMA = json.loads(Path(__file__).with_name("settings.json").read_bytes())["properties"]["pixels"]


def parse_arguments() -> argparse.Namespace:
    defaults = list(dict.fromkeys([PIXELS_SCHEMA["default"], 224, PIXELS_SCHEMA["maximum"]]))
    parser = argparse.ArgumentParser("run --assess inspect", description="Shows which bad parts 'inspect' would miss, and compares settings.")
    parser.add_argument("good", type=Path, help="a folder with pictures of good parts, as for 'pictures'")
    parser.add_argument("bad", type=Path, help="a folder with pictures of bad parts (subfolders included), used only for testing")
    parser.add_argument("--teach", type=int, default=20, metavar="N", help="number of good pictures to train on (default: 20)")
    parser.add_argument("--pixels", type=int, nargs="+", default=defaults, metavar="N", help="values of 'pixels' to compare (default: %(default)s)")
    parser.add_argument("--mask", type=Path, metavar="FILE", help="same as the setting 'mask'")
    parser.add_argument("--model", type=Path, metavar="FOLDER", help="same as the setting 'model'")
    parser.add_argument("--report", type=Path, default=Path("inspection.html"), metavar="FILE", help="the report file (default: inspection.html)")
    args = parser.parse_args()
    if (
        not all(PIXELS_SCHEMA["minimum"] <= pixels <= PIXELS_SCHEMA["maximum"] for pixels in args.pixels)
        or not MIN_GOOD <= args.teach <= MAX_PICTURES
    ):
        parser.error(f"--pixels must be {PIXELS_SCHEMA['minimum']} to {PIXELS_SCHEMA['maximum']}, and --teach {MIN_GOOD} to {MAX_PICTURES}")
    if args.mask and args.mask.is_dir():
        parser.error("--mask must be the mask file of this product")
    return args


def usable_pictures(files: list[Path], allow_duplicates: bool) -> list[Path]:
    """Returns the usable pictures, and prints why each other picture is skipped."""
    kept: dict[Path, np.ndarray] = {}
    for file in sorted(file for file in files if file.suffix.lower() in PICTURE_SUFFIXES and not file.name.startswith(".")):
        try:
            if is_blank(preview := thumbnail(picture(read_file(file)))):
                raise aion.GiveUp(BLANK_FAULT)
            if not allow_duplicates and any(are_alike(preview, other) for other in kept.values()):
                raise aion.GiveUp("the picture is a duplicate")
        except aion.GiveUp as error:
            print(f"skipped {file}: {error}", file=sys.stderr)
        else:
            kept[file] = preview
    return list(kept)


def assess(model: Dinov2, pixels: int, mask: Image.Image | None, taught: list[Path], good: list[Path], bad: list[Path]) -> Assessment:
    """Scores all pictures at one resolution. `taught` holds the training pictures, each of which is scored against the others."""
    print(f"scoring {len(taught) + len(good) + len(bad)} pictures with {pixels} pixels", file=sys.stderr)
    patches = (model.patches(apply_mask(picture(read_file(file)), mask), pixels) for file in taught)
    judge = Judge(functools.reduce(GoodPictures.adding, patches, GoodPictures()))

    def scored(file: Path) -> ScoredPicture:
        return ScoredPicture(file, *judge.score(model.patches(apply_mask(picture(read_file(file)), mask), pixels)))

    started = time.process_time()
    good_scores, bad_scores = list(map(scored, good)), list(map(scored, bad))
    seconds = (time.process_time() - started) / (len(good) + len(bad))
    return Assessment(
        pixels, judge.limit, seconds, [ScoredPicture(*pair, None) for pair in zip(taught, judge.scores, strict=True)] + good_scores, bad_scores
    )


def main() -> None:
    args = parse_arguments()
    # A single mask file is keyed by "", which stands for all products.
    mask = load_masks(args.mask)[""] if args.mask else None
    # Bad pictures may have duplicates, and good ones may not.
    good, bad = usable_pictures(list(args.good.glob("*")) + list(args.good.glob("good/*")), False), usable_pictures(list(args.bad.rglob("*")), True)
    if len(good) < MIN_GOOD or not bad:
        raise SystemExit(f"at least {MIN_GOOD} good pictures and 1 bad one are needed; {args.good} has {len(good)}, and {args.bad} has {len(bad)}")
    random.Random(0).shuffle(good)  # Shuffle, because files with adjacent names often show parts of one production batch.
    model = weights.load(args.model, Path(os.environ.get("HF_HOME", Path(sys.prefix).with_name("models"))))
    results = [assess(model, pixels, mask, good[: args.teach], good[args.teach :], bad) for pixels in args.pixels]
    print(
        *("  ".join(cell.rjust(len(head)) for cell, head in zip(row, summary_table([])[0], strict=True)) for row in summary_table(results)), sep="\n"
    )
    try:
        args.report.write_text(
            html_page(results, lambda scored: mark_anomalies(apply_mask(picture(read_file(scored.file)), mask), scored.anomaly_map)),
            "utf-8",
            "replace",
        )
    except OSError as error:
        raise SystemExit(f"{args.report} can't be written: {error.strerror}; name another file with --report") from None
    print(f"\n{args.report} contains the plots and the misclassified pictures")


if __name__ == "__main__":
    main()
