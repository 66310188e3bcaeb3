"""Tests the decoding and scaling of camera pictures for a detection model."""

import unittest

import cv2
import numpy as np
from watch import pictures
from watch.closer import CroppingModel
from watch.models import InspectableModel


def height(wide: int, high: int, side: float, kind: str = ".jpg") -> int:
    """Encodes a picture of this size, and returns its height after decoding for a model input of `side` pixels."""
    picture = pictures.decode(cv2.imencode(kind, np.zeros((high, wide, 3), np.uint8))[1].tobytes(), side)
    assert picture is not None
    return picture.shape[0]


class PicturesTest(unittest.TestCase):
    def test_large_jpeg_is_decoded_at_the_smallest_size_that_the_model_can_use(self) -> None:
        # A JPEG is reduced by 2, 4 or 8 as long as its shorter side keeps `side` pixels. A side of 0 keeps the
        # full size.
        self.assertEqual([1080, 540, 540, 270], [height(1920, 1080, side) for side in (0, 540, 300, 270)])
        self.assertEqual([576, 288, 480], [height(768, 576, 300), height(768, 576, 288), height(270, 480, 300)])
        self.assertEqual(1080, height(1920, 1080, 300, ".png"))

    def test_downscaling_averages_fine_detail_without_aliasing(self) -> None:
        for wide, high in ((768, 576), (960, 540), (1920, 1080), (3840, 2160)):
            stripes = np.zeros((high, wide, 3), np.uint8)
            stripes[:, ::2] = 200
            self.assertLess(pictures.scale(stripes, 300, 300).std(), 1, (wide, high))

    def test_broken_picture_decodes_to_none(self) -> None:
        whole = pictures.encode(np.zeros((1080, 1920, 3), np.uint8))
        for end in range(0, 700, 7):
            self.assertIsNone(pictures.decode(whole[:end], 300))
        self.assertIsNone(pictures.decode(b"\xff\xd8" + b"\xff\xe0\x00\x00" * 50, 300))

    def test_cropping_model_needs_a_larger_picture(self) -> None:
        model = InspectableModel()
        model.name, model.useful_side_pixels = "any", 300
        # `looks` is the number of crops per frame. A crop is half as high as the picture, and needs 90 % of the
        # model's 300 pixels.
        self.assertEqual([300, 540], [CroppingModel(model, looks).useful_side_pixels for looks in (0, 1)])
