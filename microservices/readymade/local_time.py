"""Converts times to and from the plant's time zone, which is set by `timeZone` in services.yml."""

import contextlib
import os
import re
from datetime import datetime, tzinfo
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

_UTC_TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z")
# Deliberately excludes 03/04/2026, which means March in the US and April elsewhere.
_WITHOUT_OFFSET = re.compile(r"(?:(\d{4})[-/.](\d\d?)[-/.](\d\d?)|(\d\d?)\.(\d\d?)\.(\d{4}))(?:T| +)(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,6}))?)?")


def plant_zone() -> tzinfo | None:
    """Returns the configured time zone, or None. Exits if this device does not know the zone."""
    name = os.environ.get("AION_TIME_ZONE", "")
    with contextlib.suppress(ValueError):
        return datetime.strptime(name.removeprefix("UTC").removeprefix("GMT"), "%z").tzinfo
    try:
        return ZoneInfo(name) if name else None
    except (ZoneInfoNotFoundError, ValueError):
        raise SystemExit(f"this device does not know the time zone '{name}' (sudo apt-get install tzdata)") from None


def format_local(text: str, zone: tzinfo | None) -> str:
    """Formats a UTC timestamp as local time, such as `2026-03-04 09:30:00 JST`. Returns any other text unchanged."""
    if zone and _UTC_TIMESTAMP.fullmatch(text):
        with contextlib.suppress(ValueError, OverflowError):
            return f"{datetime.fromisoformat(text).astimezone(zone):%Y-%m-%d %H:%M:%S %Z}"
    return text


def parse_local(text: str, zone: tzinfo) -> datetime | None:
    """Parses a date and time without an offset. Returns None for any other text.

    When daylight saving time ends, one hour occurs twice. The result is then in the first pass of that hour.
    """
    if not (match := _WITHOUT_OFFSET.fullmatch(text)):
        return None
    year, month, day = map(int, match.group(1, 2, 3) if match[1] else match.group(6, 5, 4))
    try:
        return datetime(year, month, day, int(match[7]), int(match[8]), int(match[9] or 0), int((match[10] or "").ljust(6, "0")), zone)
    except ValueError:
        return None
