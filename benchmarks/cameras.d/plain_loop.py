"""plain_loop.py MODEL SECONDS STEP URL...: decodes each stream on a thread, and runs the model on every STEPth frame.

Prints the number of frames that the model has seen in SECONDS, and the processor seconds. It neither decodes boxes nor tracks them.
"""

import os
import sys
import threading
import time
from collections.abc import Callable

import cv2
import numpy as np
import onnxruntime
from ai_edge_litert.interpreter import Interpreter

WARM_UP_SECONDS = 3


def ssd(model: str) -> Callable[[np.ndarray], object]:
    interpreter = Interpreter(model_path=model, num_threads=1)
    interpreter.allocate_tensors()
    index = interpreter.get_input_details()[0]["index"]

    def run(picture: np.ndarray) -> None:
        interpreter.set_tensor(index, cv2.resize(picture, (300, 300))[np.newaxis, ..., ::-1].astype(np.float32) / 127.5 - 1)
        interpreter.invoke()

    return run


def yolo(model: str) -> Callable[[np.ndarray], object]:
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    session = onnxruntime.InferenceSession(model, options)
    [entry] = session.get_inputs()
    planes = np.full((1, 3, 640, 640), 114 / 255, np.float16 if "16" in entry.type else np.float32)

    def run(picture: np.ndarray) -> object:
        planes[:, :, :360] = cv2.dnn.blobFromImage(picture, 1 / 255, (640, 360), swapRB=True)
        return session.run(None, {entry.name: planes})

    return run


def watch(model: str, url: str, step: int, frames: list[str]) -> None:
    run = ssd(model) if model.endswith(".tflite") else yolo(model)
    video = cv2.VideoCapture(url, cv2.CAP_FFMPEG, [cv2.CAP_PROP_N_THREADS, 1])
    while all(video.grab() for _ in range(step)):
        run(video.retrieve()[1])
        frames.append(url)


def main(model: str, seconds: int, step: int, urls: list[str]) -> None:
    cv2.setNumThreads(1)
    frames: list[str] = []
    threads = [threading.Thread(target=watch, args=(model, url, step, frames), daemon=True) for url in urls]
    for thread in threads:
        thread.start()
    while set(frames) != set(urls):
        if not all(thread.is_alive() for thread in threads):
            sys.exit("The plain loop can't read a stream.")
        time.sleep(0.5)
    time.sleep(WARM_UP_SECONDS)
    frames_before, seconds_before = len(frames), time.process_time()
    time.sleep(seconds)
    print(len(frames) - frames_before, time.process_time() - seconds_before, flush=True)
    os._exit(0)  # OpenCV aborts if Python exits in the middle of a frame.


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), sys.argv[4:])
