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
from query import Query, row_to_fields, to_json
from readymade import local_time, template
from readymade.retry import TryLater

MAX_TABLE_ROWS = 200  # enough for display on a screen
MAX_TABLE_BYTES = 250_000  # so that the table fits into a kanban
MAX_FILE_BYTES = 100_000_000
FILES_KEPT = 4  # few are needed, because a browser downloads its file immediately
MIN_FREE_BYTES = 1_500_000_000  # RabbitMQ blocks all publishers when the disk has less than 1 GB free
_UTC_TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,6})?Z")
# Finds possible formulas. In many locales, Excel also starts a new cell after a semicolon. A negative number is not a formula.
_FORMULA = re.compile(r"(?:^|(?<=[;\t\r\n]))(?=[ \"]*[-+=@])(?!-[\d.]+\Z)")


class Lookup:
    """Runs interactive queries. A user is waiting, so errors are returned as answers instead of being retried or dead-lettered."""

    def __init__(self, query: Query, data_path: Path) -> None:
        self._query = query
        # Downloads go into the folder `received`, where the data-sweeper deletes files older than a day when the disk is full.
        self._downloads = data_path / "received"

    def run(self, work: aion.Work) -> None:
        """Answers a lookup, and passes any other kanban to the regular query."""
        try:
            match work.kanban.metadata:
                case {"aionPage": {"lookup": "table"}}:
                    return self._send_table(work)
                case {"aionPage": {"lookup": "csv"}}:
                    return self._send_download(work)
        except (DatabaseError, OSError, aion.GiveUp, aion.Refused, TryLater, SystemExit) as error:  # SystemExit means an unknown time zone
            return work.finish({"error": str(error)})
        return self._query.run(work)

    def _send_table(self, work: aion.Work) -> None:
        rows: list[dict[str, object]] = []
        size, has_more = 0, False

        def collect(names: list[str], row: Sequence[object]) -> None:
            nonlocal size
            if len(rows) == MAX_TABLE_ROWS or size > MAX_TABLE_BYTES:
                raise RowLimitError
            rows.append(row_to_fields(names, row))
            size += len(json.dumps(rows[-1]))

        try:
            self._query.stream(work, collect)
        except RowLimitError:
            has_more = True
        work.finish({"columns": list(rows[0]) if rows else [], "rows": rows, "more": has_more}, success=True)

    def _send_download(self, work: aion.Work) -> None:
        for old in sorted(self._downloads.glob("lookup-*"), key=lambda path: -path.stat().st_mtime)[FILES_KEPT - 1 :]:
            shutil.rmtree(old, ignore_errors=True)
        folder = self._downloads / f"lookup-{uuid.uuid4()}"
        folder.mkdir(parents=True)
        file = folder / f"{work.here.service}.csv"
        with contextlib.ExitStack() as unless_complete:
            unless_complete.callback(shutil.rmtree, folder)
            if shutil.disk_usage(folder).free < MIN_FREE_BYTES:
                raise aion.GiveUp("the disk has less than 1.5 GB free, so there are no downloads")
            try:
                self._write(work, file)
            except RowLimitError:
                raise aion.GiveUp(f"a download may have {MAX_FILE_BYTES // 1_000_000} MB; ask for fewer rows") from None
            unless_complete.pop_all()
        work.finish({}, success=True, files=[str(file)])

    def _write(self, work: aion.Work, file: Path) -> None:
        zone, is_empty = local_time.plant_zone(), True
        # Excel needs the byte order mark to read UTF-8.
        with file.open("wb") as binary, io.TextIOWrapper(binary, "utf-8-sig", newline="") as text:
            sheet = csv.writer(text)

            def write(names: list[str], row: Sequence[object]) -> None:
                nonlocal is_empty
                if binary.tell() > MAX_FILE_BYTES:
                    raise RowLimitError
                sheet.writerows([_format_cell(value, zone) for value in line] for line in ([names, row] if is_empty else [row]))
                is_empty = False

            names = self._query.stream(work, write)
            if is_empty:
                sheet.writerow(_format_cell(name, zone) for name in names)


def _format_cell(stored: object, zone: tzinfo | None) -> str:
    value = to_json(stored)
    if type(value) in (int, float):
        return repr(value).removesuffix(".0")  # AION's tables store integers as floating point
    text = template.as_text(value)
    if _UTC_TIMESTAMP.fullmatch(text):
        with contextlib.suppress(ValueError, OverflowError):
            moment = datetime.fromisoformat(text).astimezone(zone)
            return moment.isoformat(" ", "microseconds" if moment.microsecond % 1000 else "milliseconds")
    return _FORMULA.sub("'", text)
