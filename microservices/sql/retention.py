"""Deletes the rows that are older than the setting `keep`, a duration such as `30d`."""

import threading
from datetime import UTC, datetime, timedelta

import columns
from database import Database, DatabaseError
from definition import TIME_COLUMN
from readymade.retry import Backoff, TryLater

SECONDS_PER_UNIT = {"s": 1, "m": 60, "h": 3_600, "d": 86_400}
MAX_INTERVAL_SECONDS = 3_600.0  # time between rounds; without an index, each round scans the whole table
BATCH_SIZE = 5_000  # rows per transaction, so that inserts don't wait long
BATCH_PAUSE_SECONDS = 0.2  # time between transactions; a blocked SQLite writer retries every 0.1 s
EPOCH = datetime.fromtimestamp(0, UTC)


class Retention:
    """Periodically deletes old rows. Needs its own database connection."""

    def __init__(self, database: Database, table: str, keep: str, stopping: threading.Event) -> None:
        self._database = database
        self._table = table
        self._keep = timedelta(seconds=int(keep[:-1]) * SECONDS_PER_UNIT[keep[-1]])
        self._stopping = stopping

    def run(self) -> None:
        """Runs until the process stops."""
        backoff, previous_round = Backoff("deleting old rows", self._stopping), datetime.now(UTC)
        pause = interval = min(self._keep.total_seconds() / 10, MAX_INTERVAL_SECONDS)
        while not self._stopping.wait(pause):
            now = datetime.now(UTC)
            try:
                # Use the earlier of this round's and the previous round's time, so that a clock that briefly jumps years ahead can't empty
                # the table.
                self.delete_before(min(previous_round, now) - self._keep)
            except TryLater as failure:
                pause = backoff.record_failure(failure)
            else:
                backoff.record_success()
                previous_round, pause = now, interval

    def delete_before(self, cutoff: datetime) -> None:
        """Deletes the rows older than `cutoff`. Raises TryLater on failure."""
        try:
            self._database.connect()
            while self._delete_batch(cutoff) and not self._stopping.wait(BATCH_PAUSE_SECONDS):
                pass
        except (DatabaseError, columns.LossyValueError) as error:
            raise TryLater(f"{self._database.name} deletes no old rows of '{self._table}': {error}") from None
        finally:
            self._database.close()

    def _delete_batch(self, cutoff: datetime) -> bool:
        """Deletes about BATCH_SIZE expired rows, or more if the table is not in time order. Returns whether any may be left."""
        database = self._database
        with database.transaction():
            if (layout := database.layout(self._table.split("."))) is None:
                return False
            if (column := layout.column(TIME_COLUMN)) is None:
                raise TryLater(f"'keep' needs the column {TIME_COLUMN} in '{self._table}'; add it, or remove 'keep'")
            time, first, last = database.identifier(column.name), columns.fit_value(EPOCH, column), columns.fit_value(cutoff, column)
            # The lower bound protects values that are not timestamps, because SQLite sorts all numbers before all strings.
            from_where = f"FROM {database.identifier(*layout.path)} WHERE {time} >= {database.parameter(1)} AND {time}"
            expired = database.run(f"SELECT {time} {from_where} < {database.parameter(2)} LIMIT {BATCH_SIZE}", [first, last]).rows
        if expired:
            with database.transaction():
                database.run(f"DELETE {from_where} <= {database.parameter(2)}", [first, max(row[0] for row in expired)])
        return len(expired) == BATCH_SIZE
