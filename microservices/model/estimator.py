"""Runs a scikit-learn model exported with skl2onnx."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

import aion
import numpy as np
from files import UnusableModelError
from readymade.retry import one_line
from readymade.values import format_for_message

_TYPES_BY_NAME = {"float": np.float32, "double": np.float64, "string": str, "bool": bool} | {
    f"int{bits}": getattr(np, f"int{bits}") for bits in (8, 16, 32, 64)
}
INPUT_TYPES: dict[str, type] = {f"tensor({name})": kind for name, kind in _TYPES_BY_NAME.items()}


class Estimator:
    """Runs the model on one row of values.

    The model must have one input for all columns, or one input per column, as when exported from a DataFrame. For any other model, the
    constructor raises UnusableModelError.
    """

    def __init__(self, session: Any, fields: Sequence[str]) -> None:
        self._session, inputs = session, session.get_inputs()
        self._outputs = [node.name for node in session.get_outputs()]
        if any(node.type not in INPUT_TYPES or len(node.shape) != 2 or not isinstance(node.shape[1], int) for node in inputs):
            found = ", ".join(f"{node.type} {node.shape}" for node in inputs)
            raise UnusableModelError(f"takes {found}, not rows of a fixed length; export it with to_onnx(model, X[:1]), or remove 'fields'")
        if (count := sum(node.shape[1] for node in inputs)) != len(fields):
            raise UnusableModelError(f"takes {count} values, but 'fields' has {len(fields)}; list the training columns in their original order")
        fields_by_input = {re.sub(r"\W|^(?=[0-9])", "_", field): field for field in fields}  # as skl2onnx names its inputs
        # Match the fields to the inputs by name if all names agree, and otherwise by position.
        ordered = iter([fields_by_input[node.name] for node in inputs] if fields_by_input.keys() == {node.name for node in inputs} else fields)
        self._inputs = [(node.name, INPUT_TYPES[node.type], [next(ordered) for _ in range(node.shape[1])]) for node in inputs]
        self._last_good_row: Mapping[str, Any] = {}  # the last row that gave a result
        # Infer the result type from the output names. A test run is not possible, because the model's encoder may reject any made-up
        # category.
        self._is_classifier = self._outputs[0] in ("label", "output_label")
        if clashing := {field.partition(".")[0] for field in fields} & ({"label", "score", "scores"} if self._is_classifier else {"value"}):
            raise UnusableModelError(f"would overwrite the field '{min(clashing)}' with its result; rename that field in a 'compute' step")

    def __call__(self, row: Mapping[str, Any]) -> dict[str, Any]:
        """Returns the fields to add. Raises GiveUp."""
        if isinstance(outputs := self._run(row), str):
            # The library's error names no field. To find it, put each value in turn into the last row that worked.
            refused = [field for field in self._last_good_row if isinstance(self._run({**self._last_good_row, field: row[field]}), str)]
            # If that finds nothing, list all fields. Strings come first, because they may be unknown categories.
            suspects = refused or sorted(row, key=lambda field: not isinstance(row[field], str))
            values = (" and " if refused else " or ").join(f"{format_for_message(row[field])} in '{field}'" for field in suspects[:20])
            raise aion.GiveUp(f"the model does not accept {values}; train it with that value, or filter such readings out: {outputs}")
        self._last_good_row = row
        first, *others = (_to_json(output[0]) for output in outputs)
        # A classifier's second output holds its scores: by label, as a list, or as a single number.
        if not self._is_classifier or not others:
            return {"label" if self._is_classifier else "value": first}
        if isinstance(scores := others[0], dict):
            return {"label": first, "score": scores[str(first)], "scores": scores}
        if isinstance(scores, list):
            return {"label": first, "scores": scores} | ({"score": max(scores)} if self._outputs[1] == "probabilities" else {})
        return {"label": first, "score": scores}

    def _run(self, row: Mapping[str, Any]) -> list[Any] | str:
        """Returns the outputs, or why the model refuses the row."""
        feed: dict[str, np.ndarray] = {
            name: np.array([[_require_fit(field, row[field], kind) for field in fields]], kind) for name, kind, fields in self._inputs
        }
        try:
            return list(self._session.run(None, feed))
        except Exception as error:
            # Out-of-memory and accelerator errors may be transient, so raise them for a retry.
            if re.search(r"(?i)bad_alloc|allocate|memoryerror|cuda|tensorrt|openvino", f"{type(error)} {error}"):
                raise
            return one_line(str(error).rpartition("Status Message:")[2])


def _require_fit(field: str, value: Any, kind: type[Any]) -> Any:
    """Returns the value if it fits the input's type, and raises GiveUp otherwise. 3.4e38 is the limit of a 32-bit float."""
    if kind is str:
        fits = isinstance(value, str)
    elif kind is bool:
        fits = value in (0, 1)
    elif np.issubdtype(kind, np.integer):
        fits = isinstance(value, int | float) and np.iinfo(kind).min <= value <= np.iinfo(kind).max and value % 1 == 0
    else:
        fits = isinstance(value, int | float) and abs(value) < 3.4e38
    if not fits:
        raise aion.GiveUp(f"the field '{field}' has {format_for_message(value)}, but the model expects {kind.__name__}")
    return value


def _to_json(output: Any) -> Any:
    if isinstance(output, dict):
        return {str(label): _to_json(np.float32(score)) for label, score in output.items()}
    values = np.ravel(output)
    if values.dtype.kind == "f" and not np.isfinite(values).all():
        raise aion.GiveUp("the result of the model is not a finite number; check the kanban's values")
    # Convert through a string, so that 0.9 does not become 0.8999999761581421.
    plain = [float(str(value)) for value in values] if values.dtype.kind == "f" else values.tolist()
    return plain[0] if len(plain) == 1 else plain
