"""Decodes the outputs of the model of examples/camera-watch: MediaPipe's SSD-MobileNetV2, trained on Open Images classes."""

from __future__ import annotations

import json
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import numpy as np
from detection import Candidates

SIDE = 300  # width and height of the input, in pixels
# Class 0 is the background. The other labels are in settings.json, so that `aionctl check` knows them too.
LABELS = ("", *json.loads(Path(__file__).with_name("settings.json").read_text())["tfliteLabels"])
GRIDS = (19, 10, 5, 3, 2, 1)  # cells of each layer, across and down
SHAPES = [(1, SIDE, SIDE, 3), (1, 1917, 4), (1, 1917, len(LABELS))]
"""The shapes of the input and the outputs."""


def decode(outputs: Sequence[np.ndarray]) -> Candidates:
    """Decodes the two outputs: each box's offset from its anchor, and its class logits."""
    offsets, logits = outputs[0][0], outputs[1][0]
    # Skip class 0, the background.
    classes = logits[:, 1:].argmax(axis=1) + 1
    # SSD's box encoding scales centre offsets by 10 and log sizes by 5, in the order y, x.
    middle = offsets[:, :2] / 10 * ANCHORS[:, 2:] + ANCHORS[:, :2]
    half = np.exp(offsets[:, 2:] / 5) * ANCHORS[:, 2:] / 2
    corners = np.concatenate([middle - half, middle + half], axis=1)[:, [1, 0, 3, 2]]
    return Candidates(corners, 1 / (1 + np.exp(-logits[np.arange(len(logits)), classes])), classes)


def _anchors() -> np.ndarray:
    """Returns the anchor boxes, one per row: centre y, centre x, height and width."""
    scales = [*np.linspace(0.2, 0.95, len(GRIDS)), 1.0]
    rows: list[tuple[float, float, float, float]] = []
    for grid, (scale, following) in zip(GRIDS, pairwise(scales), strict=True):
        if grid == GRIDS[0]:
            shapes = [(0.1, 1.0), (scale, 2.0), (scale, 0.5)]
        else:
            shapes = [(scale, ratio) for ratio in (1.0, 2.0, 0.5, 3.0, 0.3333)] + [(float(np.sqrt(scale * following)), 1.0)]
        rows += [
            ((y + 0.5) / grid, (x + 0.5) / grid, size / ratio**0.5, size * ratio**0.5)
            for y in range(grid)
            for x in range(grid)
            for size, ratio in shapes
        ]
    return np.array(rows, np.float32)


ANCHORS = _anchors()
