"""The measurements of the `measure` command."""

from pathlib import Path

# HERE is the example's folder, camera-watch.
HERE = Path(__file__).resolve().parents[1]
MODEL, SAMPLE_VIDEO, PEOPLE_VIDEO = (HERE / "files" / name for name in ("ssd-mobilenet-v2.tflite", "sample.mp4", "people.avi"))
