"""Measures the throughput of the model connector. The script `rates` runs this file."""

import time
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from conftest import until
from skl2onnx import to_onnx
from sklearn.ensemble import GradientBoostingRegressor, IsolationForest, RandomForestClassifier


@pytest.mark.parametrize("kind", [RandomForestClassifier, GradientBoostingRegressor, IsolationForest])
def test_backlog_is_processed_at_50_readings_per_second_or_more(device: Any, tmp_path: Path, kind: Any) -> None:
    rows, fields = np.random.default_rng(1).normal(size=(1000, 4)).astype(np.float32), list("abcd")
    model = kind(random_state=0).fit(rows, (rows.sum(axis=1) > 0).astype(int))
    (file := tmp_path / "m.onnx").write_bytes(to_onnx(model, rows[:1], target_opset={"": 17, "ai.onnx.ml": 3}).SerializeToString())
    for row in rows.tolist():
        device.put(dict(zip(fields, row, strict=True)))
    device.start("model", {"file": str(file), "fields": fields})
    first, began = until(lambda: device.count("out")), time.monotonic()
    until(lambda: device.count("out") == len(rows))
    print(f"| {kind.__name__} | {(rate := (len(rows) - first) / (time.monotonic() - began)):.0f} readings a second |")
    assert rate >= 50
