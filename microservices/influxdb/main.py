"""Writes a point for each kanban in InfluxDB's line protocol, over HTTP."""

import functools
import re
import time
from collections.abc import Collection

import aion
from line_protocol import Options, Point, point_of
from readymade.batches import Batch
from readymade.http_client import HttpClient
from readymade.retry import TryLater
from readymade.service import Service
from readymade.settings import load

BATCH_SIZE = 500  # points in one request
# Errors caused by the points. Any other 400, such as "database is required", concerns the request and would affect every point.
POINT_ERRORS = re.compile(r"answers (?:413|422)|answers .*(?:partial write|pars(?:e|ing)|conflict|line protocol|invalid column type)")
# Extracts the field and its rejected type from the JSON error message of InfluxDB 1, 2 or 3.
CONFLICT = re.compile(r"""(?:input field \\?"|type for column ')(.+?)(?:\\?" on measurement .*? is type |', expected .*? got [\w:]+::)([a-z]+)""")
# The minimum time between dead letters for the same bad field. A dead letter for each reading would fill the dead-letter queue, which would
# block the valid fields too.
REPORT_INTERVAL_SECONDS = 3600


class PointWriter:
    """Writes the valid fields of each point."""

    def __init__(self, settings: Options) -> None:
        self._settings = settings
        self._client = HttpClient(settings, "Token")
        self._reported_at: dict[str, float] = {}

    def write(self, batch: Batch) -> None:
        """Writes a batch. The server may store part of a rejected batch, but a retry has the same times and overwrites that part."""
        points = dict(batch.prepared(functools.partial(point_of, self._settings)))
        while body := "".join(point.line() for point in points.values()):
            try:
                with self._client.request("POST", self._settings["url"], {"Content-Type": "text/plain; charset=utf-8"}, body.encode()):
                    break
            except aion.GiveUp as refusal:
                if not _omit_conflicting_field(points.values(), str(refusal)):
                    # On GiveUp, `run_batches` splits the batch to find the bad kanban. On TryLater, it retries the whole batch.
                    raise refusal if POINT_ERRORS.search(str(refusal)) else TryLater(f"{refusal}; check 'url'") from None
        now = time.monotonic()
        self._reported_at = {name: at for name, at in self._reported_at.items() if now - at < REPORT_INTERVAL_SECONDS}
        for work, point in points.items():
            # Dead-letter a kanban with omitted fields if nothing was written, it was resent, or a field was not reported in the last hour.
            if point.omitted and (not point.fields or work.trail.resent or point.omitted.keys() - self._reported_at.keys()):
                self._reported_at |= dict.fromkeys(point.omitted, now)
                note = ["the other fields were written; for the next hour, later points silently omit this field"] if point.fields else []
                batch.give_up(work, "; ".join([*point.omitted.values(), *note]))


def _omit_conflicting_field(points: Collection[Point], refusal: str) -> bool:
    """Removes the field that a type conflict error names from the points, and returns whether they can be sent again.

    Returns False if `refusal` is not a type conflict, or if the affected points do not belong to exactly one measurement. The caller
    must discard the points in that case, because they may have lost a valid field.
    """
    if not (match := CONFLICT.search(refusal)):
        return False
    name = re.sub(r"\\u(\w{4})|\\(.)", lambda escape: escape[2] or chr(int(escape[1], 16)), match[1])
    conflicting = [point for point in points if point.type_of(name) == match[2]]
    for point in conflicting:
        del point.fields[name]
        point.omitted[name] = refusal
    return len({point.measurement for point in conflicting}) == 1


def main() -> None:
    settings, service = load(__file__, Options), Service()
    service.run_batches(PointWriter(settings).write, size=BATCH_SIZE)


if __name__ == "__main__":
    main()
