"""Tests that the model connector reports a problem despite which it works as a warning, and not as an outage."""

import base64
import io

import numpy as np
from PIL import Image
from test_detectors import yolo  # noqa: F401  The test uses this fixture.


def test_one_bright_pixel_that_darkens_a_source_is_a_warning_also_after_a_restart(device, yolo):  # noqa: F811
    def send(brightest):
        values = np.tile(np.linspace(0, 4000, 64).astype(np.uint16), (48, 1))
        values[-1, -1] = brightest
        Image.fromarray(values).save(file := io.BytesIO(), "PNG")
        device.put({"camera": "gate", "bodyBase64": base64.b64encode(file.getvalue()).decode()})
        device.take()

    for pixels in (4000, 65535), (4000,):
        device.start("model", {"file": yolo})
        for brightest in pixels:
            send(brightest)
        device.await_outage_report("gate: the pictures differ in depth, so all are read with 16 bits", "warning")
        device.stop()
