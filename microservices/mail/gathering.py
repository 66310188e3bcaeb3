"""Decides when mails are sent.

If the setting `gather` gives an interval, the first kanban is mailed at once. The kanban that follow within the interval are combined into
one mail, the digest. Each of them is stored as a row in `work.state`, the client library's persistent state, and then acknowledged. The
rows therefore survive a crash, and RabbitMQ's prefetch count does not limit their number.
"""

import hashlib
import json
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta, tzinfo

import aion
from aion.state import EPOCH, MILLISECOND
from message import compose, compose_digest, recipients, row_of
from options import Options
from readymade import template

MAX_DIGEST_ROWS = 20_000
MAX_DIGEST_BYTES = 6_000_000  # after Base64 encoding this stays below Postfix's 10 MB limit
MAX_ROW_BYTES = 100_000  # a longer text is sent as a separate mail
# Each state entry holds a few rows. The state allows at most 10,000 entries, but a large entry is costly, because each change rewrites it
# in full.
ROWS_PER_ENTRY = 4
MAX_ENTRIES, MAX_STATE_BYTES = 9_000, 12_000_000  # below the state's limits of 10,000 entries and 16 MiB
RETENTION = timedelta(days=7)  # how long a rejected digest's rows are kept for `aionctl dead resend`


class DigestScheduler:
    """Keeps one digest for each group, which is a set of recipients.

    A digest is open while it collects rows, and closed while it waits to be sent. The state holds an open digest under its group, and a
    closed digest under its id.

    Closing and sending use separate timers, because the state changes of a call are rolled back if the server rejects the mail. With one
    timer, a rejected digest would reopen and later kanban would join it.
    """

    def __init__(self, settings: Options, zone: tzinfo | None, send: Callable[[list[str], bytes], None]) -> None:
        self._settings = settings
        self._zone = zone
        self._send = send
        self._interval = settings.get("gather", 0)
        self._quiet_until: dict[str, float] = {}  # when each group may be mailed again, on the monotonic clock

    def handle(self, work: aion.Work) -> None:
        """Handles a kanban or a timer. Pending timers still fire after `gather` has been removed from the settings."""
        match work.timer.split():
            case ["close", group]:
                self._close(work, group, work.time + MILLISECOND)
            case ["send", id]:
                if id not in work.state:
                    raise aion.GiveUp(f"this digest mail was already sent, or is older than {RETENTION.days} days")
                to = work.state[id]["to"]
                rows = [row for name in _entry_names(work, id) for row in work.state[name]]
                self._send_now(to, compose_digest(self._settings, work, to, rows, self._zone))
                _delete_digest(work, id)
            case ["forget", id]:
                _delete_digest(work, id)
            case _:
                self._send_or_gather(work)

    def _send_or_gather(self, work: aion.Work) -> None:
        """Mails a kanban at once, or adds it to the open digest for its recipients."""
        settings = self._settings
        to, row = recipients(settings, work), row_of(settings, work, self._zone)
        group, size, now = _group_key(to), len(json.dumps(row, ensure_ascii=False).encode()), datetime.now(UTC)
        quiet_seconds = self._quiet_until.get(group, 0) - time.monotonic()
        needs_own_mail = not self._interval or size > MAX_ROW_BYTES or "table" in settings or (settings["attach"] and work.kanban.file_list)
        # Send at once if the kanban does not suit a digest, is the first after a quiet interval, or the state is full.
        if needs_own_mail or (quiet_seconds <= 0 and group not in work.state) or _is_full(work):
            self._send_now(to, compose(settings, work, to, row, self._zone))
            return
        if group not in work.state:
            end = now + timedelta(seconds=quiet_seconds)
            work.state[group] = {"id": f"{group}-{time.time_ns()}", "to": to, "end": end.timestamp(), "rows": 0, "bytes": 0}
            work.set_timer(f"close {group}", end)
        if state := template.fill("{alarm.state?}", work)[:20]:
            row["alarm"] = state
        digest = work.state[group]
        work.state.setdefault(f"{digest['id']} {digest['rows'] // ROWS_PER_ENTRY}", []).append(row)
        digest.update(rows=digest["rows"] + 1, bytes=digest["bytes"] + size)
        # Also check the wall clock. Timers run on event time, so a backlog or a clock that was set back would delay them.
        if digest["rows"] >= MAX_DIGEST_ROWS or digest["bytes"] >= MAX_DIGEST_BYTES or not 0 < digest["end"] - now.timestamp() <= self._interval:
            self._close(work, group, EPOCH)

    def _close(self, work: aion.Work, group: str, send_at: datetime) -> None:
        """Closes a group's digest and schedules it for `send_at`. EPOCH is in the past, so it means at once."""
        digest = work.state.pop(group)
        work.state[digest["id"]] = digest
        work.cancel_timer(f"close {group}")
        work.set_timer(f"send {digest['id']}", send_at)
        work.set_timer(f"forget {digest['id']}", max(send_at, datetime.now(UTC)) + RETENTION)
        self._start_interval(group)

    def _send_now(self, to: list[str], mail: bytes) -> None:
        try:
            self._send(to, mail)
        except aion.GiveUp:
            self._start_interval(_group_key(to))  # the valid recipients may have got the mail, and must not get another for every kanban
            raise
        self._start_interval(_group_key(to))

    def _start_interval(self, group: str) -> None:
        now = time.monotonic()
        self._quiet_until = {other: end for other, end in self._quiet_until.items() if now < end} | {group: now + self._interval}


def _group_key(to: list[str]) -> str:
    return hashlib.sha256(" ".join(sorted(to)).encode()).hexdigest()[:16]


def _is_full(work: aion.Work) -> bool:
    """Returns whether the state is full, which happens if rejected digests pile up.

    Each kanban is then mailed separately, so that the valid recipients still get it.
    """
    names = list(work.state)
    return len(names) > MAX_ENTRIES or sum(work.state[name]["bytes"] for name in names if " " not in name) > MAX_STATE_BYTES


def _entry_names(work: aion.Work, id: str) -> list[str]:
    """Returns the names of the state entries with a digest's rows: "ID 0", "ID 1" and so on. Only these names contain a space."""
    return [f"{id} {row // ROWS_PER_ENTRY}" for row in range(0, work.state[id]["rows"], ROWS_PER_ENTRY)]


def _delete_digest(work: aion.Work, id: str) -> None:
    for name in [*_entry_names(work, id), id]:
        del work.state[name]
    work.cancel_timer(f"forget {id}")
