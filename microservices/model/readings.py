"""The task for the `fields` setting, which runs a model on one row of values from each kanban."""

import time
from collections.abc import Sequence
from typing import Any

import aion
from aion.store import Seldom
from estimator import Estimator
from readymade import template
from readymade.identity import machine_of

MAX_MACHINES = 10_000  # machines whose last values are kept, as in a rule of services.yml; the least recently read is forgotten
REPORT_SECONDS = 3600  # how long a machine's missing values are reported after its last reading; the machine may have been removed since


class ReadingsTask:
    """Runs the model on each reading of a machine.

    A reading marked `partial` omits the values that have hardly changed, so the same machine's previous values fill the gaps. A value is
    never estimated.
    """

    def __init__(self, estimator: Estimator, fields: Sequence[str]) -> None:
        self._estimator, self._fields, self._skip_log = estimator, fields, Seldom()
        self._rows: dict[tuple[str, str], dict[str, Any]] = {}  # by sender and machine
        # For each machine that lacks a value: the message, and the monotonic time of its last reading.
        self._incomplete: dict[str, tuple[str, float]] = {}

    def __call__(self, work: aion.Work) -> dict[str, Any] | None:
        """Returns the fields to add. Raises GiveUp.

        Returns None while a machine lacks a value. The kanban is then not forwarded, because it could clear an alarm.
        """
        metadata = work.kanban.metadata
        row = {field: template.value(f"{{{field}?}}", work) for field in self._fields}
        if not (identity := machine_of(work)):
            if missing := _missing_fields(row):
                raise aion.GiveUp(f"the kanban has no value for {missing} (listed in 'fields')")
            return self._estimator(row)
        machine, details = identity.text(), metadata["machine"]
        previous = self._rows.pop((work.sender, machine), {})
        # Reuse a previous value if the kanban has neither the field nor its top-level name (`motor` for `motor.load`).
        if details.get("partial") is True:
            row |= {field: value for field, value in previous.items() if not {field, field.split(".")[0].split("[")[0]} & metadata.keys()}
        self._rows[work.sender, machine] = row
        if len(self._rows) > MAX_MACHINES:
            del self._rows[oldest := next(iter(self._rows))]
            self._incomplete.pop(oldest[1], None)
        if missing := _missing_fields(row):
            self._incomplete[machine] = f"{machine} has no value for {missing}", time.monotonic()
            self._skip_log.warning("the model gives no result: %s", self._incomplete[machine][0])
            return None
        self._incomplete.pop(machine, None)
        # Record the source, or the next service would mistake this model for the machine.
        return self._estimator(row) | ({} if "name" in details else {"machine": {"source": work.sender, **details}})

    def trouble(self) -> str:
        """Returns a message that names the machines without a result, or an empty string."""
        reasons = [reason for reason, read_at in self._incomplete.copy().values() if time.monotonic() - read_at < REPORT_SECONDS]
        return f"the model gives no result for {len(reasons)} of {len(self._rows)} machines: {'; '.join(reasons[:3])}" if reasons else ""


def _missing_fields(row: dict[str, Any]) -> str:
    return ", ".join(field for field, value in row.items() if value is None)
