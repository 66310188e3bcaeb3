"""Implements the `metrics` setting: maps kanban fields to metrics, and commands back to fields. Performs no I/O.

A kanban with the connection key `offline` reports that values are no longer current. A partial reading (`machine.partial`) has only some of
a machine's values, so it may contain none of the metrics.
"""

from collections import Counter

import aion
from datatypes import Value, fit_command_value, fit_to_type
from options import MetricSettings
from payload import CommandMetric, Metric
from readymade import template
from readymade.retry import one_line
from session import REBIRTH


class MetricMapping:
    """The declared metrics. Exits if two of them have the same name."""

    def __init__(self, declared: list[MetricSettings]) -> None:
        self._declared = {declaration["name"]: declaration for declaration in declared}
        self._fields = {declaration["name"]: declaration.get("field", declaration["name"]) for declaration in declared}
        names = Counter(name.lower() for name in ["bdSeq", REBIRTH, *(declaration["name"] for declaration in declared)])
        if duplicates := [name for name, count in names.items() if count > 1]:
            raise SystemExit(f"these names in 'metrics' occur twice, or are reserved by Sparkplug: {', '.join(duplicates)}")

    def without_values(self, timestamp: int) -> dict[str, Metric]:
        """Returns all metrics with null values, as in a birth message before the first kanban."""
        return {name: Metric(name, declaration["type"], None, timestamp) for name, declaration in self._declared.items()}

    def of_offline(self, work: aion.Work) -> list[Metric]:
        """Returns null metrics for the fields that an `offline` kanban contains, or for all fields if it contains none."""
        metrics, metadata = self.without_values(timestamp_of(work)), work.kanban.metadata
        mentioned = [metrics[name] for name, field in self._fields.items() if field in metadata or field.partition(".")[0] in metadata]
        return mentioned or list(metrics.values())

    def of_kanban(self, work: aion.Work) -> list[Metric]:
        """Returns the metrics whose fields the kanban contains.

        Raises GiveUp if a value does not fit its type, or if there are no metrics and the kanban is not a partial reading.
        """
        timestamp, metrics, errors = timestamp_of(work), [], []
        for name, declaration in self._declared.items():
            try:
                field = template.value(f"{{{self._fields[name]}}}", work)
            except aion.GiveUp:
                continue  # the field is missing, so the metric keeps its value
            try:
                metrics.append(Metric(name, declaration["type"], fit_to_type(declaration["type"], field), timestamp))
            except ValueError as expected:
                errors.append(f"the field '{self._fields[name]}' is not {expected}")
        if errors:
            raise aion.GiveUp("; ".join(errors))
        if not metrics and not template.value("{machine.partial?}", work):
            raise aion.GiveUp(f"the metadata has no field that is listed in 'metrics': {one_line(', '.join(self._fields.values()))}")
        return metrics

    def of_command(self, command_metrics: list[CommandMetric]) -> dict[str, Value]:
        """Converts a command to kanban fields. Raises ValueError with all errors, so that a command is never partly executed."""
        fields, errors = {}, []
        for name, declared_type, value in command_metrics:
            declaration = self._declared.get(name)
            if declaration is None or not declaration["writable"]:
                errors.append(f"'{name}' is not a metric with 'writable: yes'")
                continue
            try:
                fields[self._fields[name]] = fit_command_value(declaration["type"], declared_type, value)
            except ValueError as expected:
                errors.append(f"the value for '{name}' is not {expected}")
        if errors:
            raise ValueError("; ".join(errors))
        return fields


def timestamp_of(work: aion.Work) -> int:
    """Returns the start of the kanban's flow in epoch milliseconds."""
    return round(template.flow_start(work).timestamp() * 1000)
