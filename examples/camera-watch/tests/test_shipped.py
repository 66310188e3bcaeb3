"""Runs the example's default detection model on a frame of its sample video, with a minimum score of 0.4."""

import unittest
from pathlib import Path

import cv2
from watch.models import open_model

FILES = Path(__file__).parent.parent / "files"
MODEL, VIDEO = FILES / "ssd-mobilenet-v2.tflite", FILES / "sample.mp4"


@unittest.skipUnless(MODEL.exists() and VIDEO.exists(), "the model or the video is not there, and examples/camera-watch/fetch could not get it")
class ShippedModelTest(unittest.TestCase):
    def test_shipped_model_finds_the_cars_in_the_sample_video(self) -> None:
        video = cv2.VideoCapture(str(VIDEO))
        for _ in range(30):
            video.grab()
        good, picture = video.read()
        self.assertTrue(good)
        cars = [box for box in open_model(MODEL, threads=1).look(picture, 0.4) if box.label == "Car"]
        self.assertGreaterEqual(len(cars), 3)
