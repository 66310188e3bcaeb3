"""Runs a query that an operator requests on a screen (a lookup). Returns the first rows for display, or all rows as a CSV file."""

import contextlib
import csv
import io
import json
import re
import shutil
import uuid
from collections.abc import Sequence
from datetime import datetime, tzinfo
from pathlib import Path

import aion
from database import DatabaseError, RowLimitError
from query import Query, named, plain
from readymade import local_time, template
from readymade.retry import TryLater

TABLE_ROWS = 200  # enough for display on a screen
TABLE_BYTES = 250_000  # so that the table fits into a kanban
FILE_BYTES = 100_000_000
FILES_KEPT = 4  # few are needed, because a browser downloads its file immediately
KEEP_FREE = 1_500_000_000  # RabbitMQ blocks all publishers below 1 GB
_IN_UTC = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,6})?Z")
# Finds possible formulas. In many locales, Excel also starts a new cell after a semicolon. A negative number is not a formula.
_FORMULA = re.compile(r"(?:^|(?<=[;\t\r\n]))(?=[ \"]*[-+=@])(?!-[\d.]+\Z)")


class Lookup:
    """Runs interactive queries. A user is waiting, so errors are returned as answers instead of being retried or dead-lettered."""

    def __init__(self, query: Query, data_path: Path) -> None:
        self._query = query
        # The data-sweeper empties `received` after a day, and when the disk is full.
        self._downloads = data_path / "received"

    def run(self, work: aion.Work) -> None:
        """Answers a lookup, and passes any other kanban to the regular query."""
        try:
            match work.kanban.metadata:
                case {"aionPage": {"lookup": "table"}}:
                    return self._table(work)
                case {"aionPage": {"lookup": "csv"}}:
                    return self._download(work)
        except (DatabaseError, OSError, aion.GiveUp, aion.Refused, TryLater, SystemExit) as fault:  # SystemExit means an unknown time zone
            return work.finish({"error": str(fault)})
        return self._query.run(work)

    def _table(self, work: aion.Work) -> None:
        rows: list[dict[str, object]] = []
        size, more = 0, False

        def keep(names: list[str], row: Sequence[object]) -> None:
            nonlocal size
            if len(rows) == TABLE_ROWS or size > TABLE_BYTES:
                raise RowLimitError
            rows.append(named(names, row))
            size += len(json.dumps(rows[-1]))

        try:
            self._query.stream(work, keep)
        except RowLimitError:
            more = True
        work.finish({"columns": list(rows[0]) if rows else [], "rows": rows, "more": more}, success=True)

    def _download(self, work: aion.Work) -> None:
        for old in sorted(self._downloads.glob("lookup-*"), key=lambda one: -one.stat().st_mtime)[FILES_KEPT - 1 :]:
            shutil.rmtree(old, ignore_errors=True)
        folder = self._downloads / f"lookup-{uuid.uuid4()}"
        folder.mkdir(parents=True)
        file = folder / f"{work.here.service}.csv"
        with contextlib.ExitStack() as unless_complete:
            unless_complete.callback(shutil.rmtree, folder)
            if shutil.disk_usage(folder).free < KEEP_FREE:
                raise aion.GiveUp("the disk has less than 1.5 GB free, so there are no downloads")
            try:
                self._write(work, file)
            except RowLimitError:
                raise aion.GiveUp(f"a download may have {FILE_BYTES // 1_000_000} MB; ask for fewer rows") from None
            unless_complete.pop_all()
        work.finish({}, success=True, files=[str(file)])

    def _write(self, work: aion.Work, file: Path) -> None:
        zone, empty = local_time.plant_zone(), True
        # Excel needs the byte order mark to read UTF-8.
        with file.open("wb") as binary, io.TextIOWrapper(binary, "utf-8-sig", newline="") as text:
            sheet = csv.writer(text)

            def write(names: list[str], row: Sequence[object]) -> None:
                nonlocal empty
                if binary.tell() > FILE_BYTES:
                    raise RowLimitError
                sheet.writerows([_cell(value, zone) for value in line] for line in ([names, row] if empty else [row]))
                empty = False

            names = self._query.stream(work, write)
            if empty:
                sheet.writerow(_cell(name, zone) for name in names)


def _cell(stored: object, zone: tzinfo | None) -> str:
    value = plain(stored)
    if type(value) in (int, float):
        return repr(value).removesuffix(".0")  # AION's tables store integers as floating point
    text = template.as_text(value)
    if _IN_UTC.fullmatch(text):
        with contextlib.suppress(ValueError, OverflowError):
            moment = datetime.fromisoformat(text).astimezone(zone)
            return moment.isoformat(" ", "microseconds" if moment.microsecond % 1000 else "milliseconds")
    return _FORMULA.sub("'", text)
