"""Runs the microservice `guests` with dlib's public-domain model from conda-forge instead of SFace."""

import io
import sysconfig
from pathlib import Path

import dlib
import guests
import numpy as np
from PIL import Image
from recognition import MIN_FACE_WIDTH, Embedding

MODELS = Path(sysconfig.get_path("purelib"), "face_recognition_models/models")


class Dlib:
    """Implements FaceModel with dlib."""

    name = "dlib_face_recognition_resnet_model_v1.dat"
    limit = 0.5  # dlib's default of 0.6 is meant for comparing a single pair of faces

    def __init__(self) -> None:
        self._detector = dlib.get_frontal_face_detector()
        self._landmarks = dlib.shape_predictor(str(MODELS / "shape_predictor_5_face_landmarks.dat"))
        self._network = dlib.face_recognition_model_v1(str(MODELS / self.name))

    def embeddings(self, jpeg: bytes) -> list[Embedding]:
        picture = np.array(Image.open(io.BytesIO(jpeg)).convert("RGB"))
        near = [face for face in self._detector(picture) if face.width() >= MIN_FACE_WIDTH * max(picture.shape)]
        return [list(self._network.compute_face_descriptor(picture, self._landmarks(picture, face))) for face in near]


if __name__ == "__main__":
    guests.main(Dlib)
