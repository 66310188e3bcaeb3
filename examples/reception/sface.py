"""Face recognition with OpenCV's models: YuNet (MIT licence) detects faces, and SFace (Apache 2.0) computes their embeddings."""

import hashlib
import http.client
import os
import urllib.request
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from recognition import MIN_FACE_WIDTH, Embedding


class ModelFile(NamedTuple):
    """A file on Hugging Face."""

    repository: str
    name: str
    sha256: str


YUNET = ModelFile(
    "opencv/face_detection_yunet", "face_detection_yunet_2023mar.onnx", "8f2383e4dd3cfbb4553ea8718107fc0423210dc964f9f4280604804ed2552fa4"
)
SFACE = ModelFile(
    "opencv/face_recognition_sface", "face_recognition_sface_2021dec.onnx", "0ba9fbfa01b5270c96627c4ef784da859931e02f04419c829e83484087c34e79"
)


class SFace:
    """Implements FaceModel. The constructor downloads missing model files into the folder, and raises OSError on failure."""

    name = SFACE.name
    # The maximum distance between two embeddings of one person. OpenCV suggests 1.128 for comparing one pair of faces. This limit is
    # stricter, because the desk compares a visitor with every guest, and a wrong name is worse than none.
    limit = 1.0

    def __init__(self, folder: Path) -> None:
        cv2.setNumThreads(1)
        try:
            self._detector = cv2.FaceDetectorYN.create(str(download_if_missing(YUNET, folder)), "", (320, 320))
            self._recogniser = cv2.FaceRecognizerSF.create(str(download_if_missing(SFACE, folder)), "")
            # Run both models once now. Otherwise a broken model would send every frame to the dead-letter queue.
            self._detector.detect(np.zeros((320, 320, 3), np.uint8))
            self._recogniser.feature(np.zeros((112, 112, 3), np.uint8))
        except cv2.error:
            raise OSError(f"OpenCV can't run {YUNET.name} or {SFACE.name} in {folder}; delete them, or copy them again") from None

    def embeddings(self, jpeg: bytes) -> list[Embedding]:
        """Returns a unit-length embedding for each face whose width is at least the fraction MIN_FACE_WIDTH of the picture's longer side."""
        picture = cv2.imdecode(np.frombuffer(jpeg, np.uint8), cv2.IMREAD_COLOR)
        if picture is None:
            return []
        height, width = picture.shape[:2]
        self._detector.setInputSize((width, height))
        _, faces = self._detector.detect(picture)
        # A row begins with left, top, width and height.
        large_faces = [face for face in (() if faces is None else faces) if face[2] >= MIN_FACE_WIDTH * max(width, height)]
        features = (self._recogniser.feature(self._recogniser.alignCrop(picture, face))[0] for face in large_faces)
        return [(feature / np.linalg.norm(feature)).tolist() for feature in features]


def download_if_missing(model: ModelFile, folder: Path) -> Path:
    """Returns the model's path in the folder, after downloading it atomically if it is missing. Raises OSError."""
    file = folder / model.name
    if file.exists():
        return file
    url = f"{os.environ.get('HF_ENDPOINT', 'https://huggingface.co')}/{model.repository}/resolve/main/{model.name}"
    try:
        with urllib.request.urlopen(url, timeout=60) as response:
            content = response.read()
        if hashlib.sha256(content).hexdigest() != model.sha256:
            raise OSError("it has another content than expected")
        folder.mkdir(parents=True, exist_ok=True)
        with open(file.with_suffix(".part"), "wb") as partial_file:
            partial_file.write(content)
            partial_file.flush()
            os.fsync(partial_file.fileno())
        return Path(partial_file.name).replace(file)
    except (OSError, http.client.HTTPException) as error:
        raise OSError(f"{url} can't be downloaded: {error}; without internet, copy that file into {folder}") from None
