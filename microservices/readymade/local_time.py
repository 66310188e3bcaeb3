"""The plant's time, which `timeZone` of services.yml names."""

import contextlib
import os
import re
from datetime import datetime, tzinfo
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

_IN_UTC = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z")
# Not 03/04/2026, which is March in America and April elsewhere.
_WITHOUT_OFFSET = re.compile(r"(?:(\d{4})[-/.](\d\d?)[-/.](\d\d?)|(\d\d?)\.(\d\d?)\.(\d{4}))(?:T| +)(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,6}))?)?")


def plant_zone() -> tzinfo | None:
    """None if the file names none. Ends the process if this device does not know it."""
    name = os.environ.get("AION_TIME_ZONE", "")
    with contextlib.suppress(ValueError):
        return datetime.strptime(name.removeprefix("UTC").removeprefix("GMT"), "%z").tzinfo
    try:
        return ZoneInfo(name) if name else None
    except (ZoneInfoNotFoundError, ValueError):
        raise SystemExit(f"this device does not know the time zone '{name}' (sudo apt-get install tzdata)") from None


def for_people(text: str, zone: tzinfo | None) -> str:
    """A time in UTC as `2026-03-04 09:30:00 JST`. Any other text stays."""
    if zone and _IN_UTC.fullmatch(text):
        with contextlib.suppress(ValueError, OverflowError):
            return f"{datetime.fromisoformat(text).astimezone(zone):%Y-%m-%d %H:%M:%S %Z}"
    return text


def of_logger(text: str, zone: tzinfo, previous: float) -> datetime | None:
    """The time, if the text is a day and a time without an offset.

    At the end of summer time an hour comes twice. `previous`, the time of the row before in seconds since the epoch, tells which is meant.
    """
    if not (found := _WITHOUT_OFFSET.fullmatch(text)):
        return None
    year, month, day = map(int, found.group(1, 2, 3) if found[1] else found.group(6, 5, 4))
    try:
        moment = datetime(year, month, day, int(found[7]), int(found[8]), int(found[9] or 0), int((found[10] or "").ljust(6, "0")), zone)
    except ValueError:
        return None
    return moment.replace(fold=1) if moment.timestamp() < previous else moment
