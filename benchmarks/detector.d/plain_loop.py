"""plain_loop.py MODEL VIDEO RATE ROUNDS SECONDS: runs a YOLO (v5 or v8, 640 pixels) on JPEGs, with its usual pre- and post-processing.

Prints the mean milliseconds per frame for each round.
"""

import statistics
import sys
import time

import cv2
import numpy as np
import onnxruntime

SIDE, WARM_UP_FRAMES, MIN_SCORE = 640, 10, 0.5

cv2.setNumThreads(1)
options = onnxruntime.SessionOptions()
options.intra_op_num_threads = 1
session, video, millis = onnxruntime.InferenceSession(sys.argv[1], options), cv2.VideoCapture(sys.argv[2]), []
[model_input] = session.get_inputs()
frames_per_second, rounds, seconds = map(int, sys.argv[3:])
frames_per_round, began = seconds * frames_per_second, time.monotonic()
for frame in range(WARM_UP_FRAMES + rounds * frames_per_round):
    if frame % video.get(cv2.CAP_PROP_FRAME_COUNT) == 0:
        video.set(cv2.CAP_PROP_POS_FRAMES, 0)
    jpeg = cv2.imencode(".jpg", video.read()[1], [cv2.IMWRITE_JPEG_QUALITY, 90])[1]
    time.sleep(max(0, began + frame / frames_per_second - time.monotonic()))
    start = time.perf_counter()
    picture = np.asarray(cv2.imdecode(jpeg, cv2.IMREAD_COLOR))
    picture = cv2.resize(picture, None, fx=SIDE / max(picture.shape), fy=SIDE / max(picture.shape))
    padded = cv2.copyMakeBorder(picture, 0, SIDE - picture.shape[0], 0, SIDE - picture.shape[1], cv2.BORDER_CONSTANT, value=(114, 114, 114))
    planes = cv2.dnn.blobFromImage(padded, 1 / 255, swapRB=True).astype(np.float16 if "16" in model_input.type else np.float32, copy=False)
    rows = session.run(None, {model_input.name: planes})[0][0]
    if len(rows) > rows.shape[1]:  # v5
        rows = rows[rows[:, 4] >= MIN_SCORE]
        scores = rows[:, 4] * rows[:, 5:].max(axis=1)
    else:
        rows = rows[:, rows[4:].max(axis=0) >= MIN_SCORE].T
        scores = rows[:, 4:].max(axis=1)
    cv2.dnn.NMSBoxes(np.hstack([rows[:, :2] - rows[:, 2:4] / 2, rows[:, 2:4]]).tolist(), scores.tolist(), MIN_SCORE, 0.5)
    millis.append(1000 * (time.perf_counter() - start))
print(*(statistics.mean(millis[first : first + frames_per_round]) for first in range(WARM_UP_FRAMES, len(millis), frames_per_round)))
