"""Connects a receiver to the stored state: commits after each handler call, and supplies due timers and unsent outputs."""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from aion.environment import Environment
from aion.handling import Failed
from aion.incoming import LOCAL, TIMER, Delivery, local
from aion.journal import Journal, Record
from aion.kanban import Kanban
from aion.stored import StoredState
from aion.work import Output, Work, changes_of

SLACK = 1.0  # grace period in seconds: the wall clock fires a timer this long after its due time, to allow for kanban in transit
TICK = 0.2  # seconds between checks of the clock


class Unsent(NamedTuple):
    """The outputs of one handler call that an earlier process stored, but that RabbitMQ has not confirmed.

    `parent` is the call's input, and `entered` and `left` are its start and end in epoch microseconds. If the call had no outputs, a
    receipt must be sent instead, which records in the kanban log that the input was handled.
    """

    parent: Delivery
    outputs: Sequence[Output]
    entered: int
    left: int


class DurableState:
    """The state of one instance, stored in its data folder."""

    def __init__(self, environment: Environment) -> None:
        self._environment = environment
        self.journal = Journal(environment.data_path / ".state")
        self.stored = StoredState(self.journal)
        self.unsent = deque(map(self._restore_unsent, self.stored.unsent.values()))
        """Outputs that must be resent before anything else."""

    @property
    def pending(self) -> bool:
        """Whether there are unsent outputs or timers, which need attention even if no kanban arrives."""
        return bool(self.unsent or self.stored.timers)

    def due(self, until: int) -> Delivery | None:
        """Returns the delivery that calls the handler for the earliest timer, if that timer is due by ``until`` (epoch milliseconds)."""
        timer = self.stored.due(until)
        # Until this process first commits (`restarted`), mark the call as redelivered, because the timer may be what crashed the previous
        # process.
        return local(self._environment, timer.id, {TIMER: timer.name}, self.stored.restarted) if timer else None

    def commit(self, delivery: Delivery, work: Work, entered: int, left: int) -> None:
        """Stores the state changes together with the outputs, if the handler has used the state or was called by a timer.

        `entered` and `left` are when the handler started and returned, in epoch microseconds. Raises Failed.
        """
        try:
            # A LOCAL delivery is a timer's call. It does not come from RabbitMQ, so its id is not needed to detect redeliveries.
            record = changes_of(work, delivery.channel == LOCAL)
            if record is None:
                return
            if delivery.channel != LOCAL:
                record["handled"] = work.id
            record["unsent"] = {
                "id": work.id,
                "flow": work.flow,
                "traceparent": work.trail.traceparent,
                "entered": entered,
                "left": left,
                "outputs": [{"key": output.key, "body": output.body.decode()} for output in work.outputs],
            }
            self.stored.commit(record)
        except (ValueError, OSError) as failure:
            raise Failed(failure) from failure

    def _restore_unsent(self, stored: Record) -> Unsent:
        # `True` marks the input as redelivered, because an earlier process has already handled it.
        parent = local(self._environment, stored["id"], {"traceparent": stored["traceparent"]}, True, stored["flow"])
        outputs = [Output(Kanban(), output["key"], output["body"].encode()) for output in stored["outputs"]]
        return Unsent(parent, outputs, stored["entered"], stored["left"])
