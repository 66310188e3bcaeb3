"""Tests the model connector on readings, with scikit-learn models exported by skl2onnx.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, `take_dead`
returns the id and reason of its next dead letter, and `await_outage_report("")` waits until its health alert clears. A partial reading has only the
fields that changed.
"""

import aion
import numpy as np
import pytest
from conftest import WAIT_SECONDS
from estimator import Estimator
from providers import Runtime
from skl2onnx import to_onnx
from skl2onnx.common.data_types import BooleanTensorType, FloatTensorType, StringTensorType
from sklearn.compose import make_column_transformer
from sklearn.ensemble import GradientBoostingRegressor, IsolationForest, RandomForestClassifier
from sklearn.linear_model import LinearRegression, LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import OneHotEncoder, StandardScaler

FIELDS = ["bar.mean", "amps"]
# 1,000 training rows and 1,000 test rows. The regression target is bar.mean + 10 * amps.
X, UNSEEN = np.random.default_rng(1).normal((100, 5), (20, 2), (2, 1000, 2)).astype(np.float32)
SUM = X @ (1, 10)


@pytest.fixture
def export(tmp_path):
    def exported(model, **options):
        (file := tmp_path / "m.onnx").write_bytes(to_onnx(model, X[:1], target_opset={"": 17, "ai.onnx.ml": 3}, **options).SerializeToString())
        return file

    return exported


def results(file, fields=FIELDS):
    """Runs the ONNX file on each row of UNSEEN. Returns the list of values of each output."""
    estimator = Estimator(Runtime("cpu", 1, file.parent).open(file), fields)
    rows = [estimator(dict(zip(FIELDS, row, strict=True))) for row in UNSEEN.tolist()]
    return {name: [row[name] for row in rows] for name in rows[0]}


def test_classifiers_give_the_results_of_scikit_learn(export):
    for model, labels, options in (
        (RandomForestClassifier(31, random_state=0), np.where(SUM > 150, "worn", "good"), None),
        (make_pipeline(StandardScaler(), LogisticRegression()), np.digitize(SUM, (130, 170)), {"zipmap": False}),
    ):
        found = results(export(model.fit(X, labels), options=options))
        assert found["label"] == model.predict(UNSEEN).tolist()
        assert found["score"] == pytest.approx(model.predict_proba(UNSEEN).max(axis=1), abs=1e-5)


def test_a_regressor_gives_the_results_of_scikit_learn(export):
    model = GradientBoostingRegressor(random_state=0).fit(X, SUM)
    assert results(export(model))["value"] == pytest.approx(model.predict(UNSEEN), rel=1e-5)


def test_an_isolation_forest_gives_the_results_of_scikit_learn(export):
    found = results(export(model := IsolationForest(n_estimators=15, random_state=0).fit(X)))
    assert found["label"] == model.predict(UNSEEN).tolist() and found["score"] == pytest.approx(model.decision_function(UNSEEN), abs=1e-6)


def test_named_inputs_are_found_in_any_order(export):
    model = make_pipeline(make_column_transformer((StandardScaler(), [0, 1])), LinearRegression()).fit(X, SUM)
    file = export(model, initial_types=[(name, FloatTensorType([None, 1])) for name in FIELDS])
    assert results(file, FIELDS[::-1])["value"] == pytest.approx(model.predict(UNSEEN), rel=1e-5)


def test_partial_readings_are_completed_per_machine_and_incomplete_ones_give_no_result(device, export):
    device.start("model", {"file": str(export(LinearRegression().fit(X, SUM))), "fields": FIELDS})

    def put_reading(unit, partial, **values):
        device.put(values | {"machine": {"unit": unit, "partial": partial, "time": "2026-03-02T08:15:07Z"}})

    put_reading("left", False, bar={"mean": 100}, amps=1)
    put_reading("right", True, amps=9)  # as after a restart
    put_reading("right", False, bar={"mean": 200}, amps=2)
    put_reading("left", True, amps=3)
    put_reading("left", True, bar=None)
    put_reading("left", True, amps=4)
    put_reading("right", True)
    outputs = [device.take()["metadata"] for _ in range(4)]
    # Only four readings give a result, because the others leave a field of their machine unknown.
    assert [round(one["value"]) for one in outputs] == [110, 220, 130, 220] and outputs[0]["machine"]["source"] == "sensor"
    device.await_outage_report("1 of 2 machines: sensor/left has no value for bar.mean")
    put_reading("left", True, bar={"mean": 50})
    # 50 + 10 * 4, with the last value of `amps`.
    assert round(device.take()["metadata"]["value"]) == 90
    device.await_outage_report("")
    # A kanban that is not a machine's reading is dead-lettered if a value is missing or does not fit.
    for amps, reason in (None, "no value for amps"), ("7", "expects float32"), (1e300, "expects float32"):
        device.put({"bar": {"mean": 1}, "amps": amps})
        assert reason in device.take_dead()[1]


@pytest.mark.parametrize(("fields", "said"), [(["amps"], "takes 2 values, but 'fields' has 1"), (["amps", "value"], "overwrite the field 'value'")])
def test_wrong_fields_fail_at_the_start(device, export, fields, said):
    device.start("model", {"file": str(export(LinearRegression().fit(X, SUM))), "fields": fields})
    assert device.process.wait(WAIT_SECONDS) == 1 and said in device.log


def test_unknown_category_is_dead_lettered_without_retries_and_its_field_is_named(device, export):
    model = make_pipeline(OneHotEncoder(), LogisticRegression()).fit([["A", "day"], ["B", "night"]], ["good", "worn"])
    device.start("model", {"file": str(export(model, initial_types=[("X", StringTensorType([None, 2]))])), "fields": ["recipe", "shift"]})
    for recipe in "CBCB":
        device.put({"recipe": recipe, "shift": "night"})
    assert [device.take()["metadata"]["label"] for _ in range(2)] == ["worn", "worn"]
    # The first reason names both fields. Once "night" has worked with B, the second names only the recipe.
    assert "accept 'C' in 'recipe' or 'night' in 'shift';" in device.take_dead()[1]
    assert "accept 'C' in 'recipe';" in device.take_dead()[1] and "attempt" not in device.log


def test_boolean_input_accepts_booleans_and_rejects_other_numbers(export):
    model = RandomForestClassifier(5, bootstrap=False).fit([[True], [False]], ["open", "shut"])
    file = export(model, initial_types=[("door", BooleanTensorType([None, 1]))])
    estimator = Estimator(Runtime("cpu", 1, file.parent).open(file), ["door"])
    assert [estimator({"door": door})["label"] for door in (True, False, 1)] == ["open", "shut", "open"]
    with pytest.raises(aion.GiveUp, match="'door' has 2"):
        estimator({"door": 2})
