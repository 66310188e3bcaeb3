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

BATCH = 500  # points in one request
# Errors caused by the points. Any other 400, such as "database is required", concerns the request and would affect every point.
POINT_ERRORS = re.compile(r"answers (?:413|422)|answers .*(?:partial write|pars(?:e|ing)|conflict|line protocol|invalid column type)")
# Extracts the field and its rejected type from the JSON error message of InfluxDB 1, 2 or 3.
CONFLICT = re.compile(r"""(?:input field \\?"|type for column ')(.+?)(?:\\?" on measurement .*? is type |', expected .*? got [\w:]+::)([a-z]+)""")
# The time between dead letters for the same bad field. One per reading would fill the dead-letter queue and block the valid fields too.
REPORT_EVERY = 3600


class Writer:
    """Writes the valid fields of each point."""

    def __init__(self, settings: Options) -> None:
        self._settings = settings
        self._client = HttpClient(settings, "Token")
        self._reported: dict[str, float] = {}

    def write(self, batch: Batch) -> None:
        """Writes a batch. The server may store part of a rejected batch, but a retry has the same times and overwrites that part."""
        points = dict(batch.prepared(functools.partial(point_of, self._settings)))
        while body := "".join(point.line() for point in points.values()):
            try:
                with self._client.request("POST", self._settings["url"], {"Content-Type": "text/plain; charset=utf-8"}, body.encode()):
                    break
            except aion.GiveUp as refusal:
                if not _leave_out_conflict(points.values(), str(refusal)):
                    # On GiveUp, `run_batches` splits the batch to find the bad kanban. On TryLater, it retries the whole batch.
                    raise refusal if POINT_ERRORS.search(str(refusal)) else TryLater(f"{refusal}; check 'url'") from None
        now = time.monotonic()
        self._reported = {name: at for name, at in self._reported.items() if now - at < REPORT_EVERY}
        for work, point in points.items():
            # Dead-letter a kanban with omitted fields if nothing was written, it was resent, or a field was not reported in the last hour.
            if point.left_out and (not point.fields or work.trail.resent or point.left_out.keys() - self._reported.keys()):
                self._reported |= dict.fromkeys(point.left_out, now)
                rest = ["its other fields were written, and for an hour later points lose this field without a report"] if point.fields else []
                batch.give_up(work, "; ".join([*point.left_out.values(), *rest]))


def _leave_out_conflict(points: Collection[Point], refusal: str) -> bool:
    """Removes the field that a type conflict error names from the points, and returns whether they can be sent again.

    Returns False if `refusal` is not a type conflict, or if the affected points do not belong to exactly one measurement. The caller
    must discard the points in that case, because they may have lost a valid field.
    """
    if not (found := CONFLICT.search(refusal)):
        return False
    name = re.sub(r"\\u(\w{4})|\\(.)", lambda escape: escape[2] or chr(int(escape[1], 16)), found[1])
    conflicting = [point for point in points if point.type_of(name) == found[2]]
    for point in conflicting:
        del point.fields[name]
        point.left_out[name] = refusal
    return len({point.measurement for point in conflicting}) == 1


def main() -> None:
    settings, service = load(__file__, Options), Service()
    service.run_batches(Writer(settings).write, size=BATCH)


if __name__ == "__main__":
    main()
