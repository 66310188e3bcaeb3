"""Tests the tiling of large pictures, with the model and the video of examples/camera-watch.

The detector runs on the whole picture and on overlapping tiles, and each such pass is a look. A box is left, top, right and bottom, as fractions of
its picture or tile.
"""

import itertools
import subprocess
from pathlib import Path

import av
import numpy as np
import pytest
from detection import Candidates
from file_detector import FileDetector
from PIL import Image
from tiles import merge_boxes, tiles, without_parts

EXAMPLE = Path(__file__).parents[2] / "examples/camera-watch"


@pytest.mark.parametrize("zone", [[], [(0.33, 0.5), (0.67, 0.5), (0.67, 0.65), (0.33, 0.65)]])
def test_a_small_person_is_found_in_a_large_frame(zone):
    if subprocess.run([EXAMPLE / "fetch"], check=False).returncode:
        pytest.skip("left out: examples/camera-watch/fetch can't get the model and the video")
    detect = FileDetector(EXAMPLE / "files/ssd-mobilenet-v2.tflite", None, {"minScore": 50, "provider": "cpu", "threads": 1}, zone)
    large, found = Image.new("RGB", (1920, 1080), "grey"), 0
    with av.open(EXAMPLE / "files/sample.mp4") as video:
        for frame in itertools.islice(video.decode(video=0), 105, 135):
            large.paste(frame.to_image(), (640, 404))
            found += any(one["label"] == "Person" and 0.3 < min(one["box"]) < max(one["box"]) < 0.7 for one in detect(large)["boxes"])
    print(f"a person in {found} of 30 frames")
    assert found >= 25


def test_the_number_of_tiles_is_bounded():
    # The picture's size, and the side of the model's square input.
    cases = ((896, 504), 300), ((1920, 1080), 300), ((1280, 720), 640), ((1920, 1080), 640), ((16000, 16000), 300)
    assert [len(tiles(size, (side, side), [])) for size, side in cases] == [0, 12, 0, 2, 16]


def test_box_cut_off_by_a_tile_border_is_dropped():
    nothing = Candidates(np.zeros((0, 4)), np.zeros(0), np.zeros(0, int))
    two = Candidates(np.array([[0.2, 0.5, 0.4, 1], [0.8, 0, 1, 0.5]]), np.ones(2), np.zeros(2, int))
    # The tile is the picture's upper right quarter. The first box touches its lower border, and the second only the picture's edge.
    assert merge_boxes(nothing, {(500, 0, 1000, 500): two}, (1000, 1000))[0].corners.tolist() == [[0.9, 0, 1, 0.25]]


BODY, LEGS, DISTANT = [0.4, 0.1, 0.6, 0.9], [0.42, 0.55, 0.58, 0.9], [0.41, 0.2, 0.44, 0.3]


@pytest.mark.parametrize(
    # For each box, its class and the look that found it (0 is the whole picture). `kept` has the indexes that remain of boxes 0 and 1.
    ("corners", "classes", "looks", "kept"),
    [
        pytest.param([BODY, LEGS], [0, 0], [0, 1], [0], id="legs"),
        pytest.param([BODY, DISTANT], [0, 0], [0, 1], [0, 1], id="a distant person"),
        pytest.param([BODY, LEGS], [0, 1], [0, 1], [0, 1], id="a dog"),
        pytest.param([BODY, LEGS, LEGS], [0, 0, 0], [0, 1, 0], [0, 1], id="a child that both looks find"),
    ],
)
def test_only_a_part_of_a_larger_object_is_dropped(corners, classes, looks, kept):
    found = Candidates(np.array(corners), np.ones(len(corners)), np.array(classes))
    # 0.4 is the minimum score.
    assert without_parts([0, 1], found, np.array(looks), 0.4) == kept
