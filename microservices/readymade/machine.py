"""Sets up reading and writing for the machine connectors, such as modbus and opcua.

A unit is one machine, and a link is a connection to one or more units. Links are divided into groups, whose readings are published
together. The polling loop is in machine_reader.py, and the write rules are in machine_writer.py.
"""

import functools
import math
import os
import sys
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from typing import NamedTuple, NotRequired, TypedDict

from readymade.commands import CommandLog
from readymade.followed import CHECK_INTERVAL_SECONDS, WatchedList
from readymade.machine_connection import MachineConnection, SharedConnection, Unit
from readymade.machine_reader import MAX_GATHER_SECONDS, MachineReader, PollSchedule
from readymade.machine_writer import MachineWriter
from readymade.many_machines import MAX_CONCURRENT_WRITES, LogRateLimit, ParallelWriter, outage_of
from readymade.reporting import Reporting
from readymade.retry import Backoff, log
from readymade.service import Service
from readymade.tags import TagList
from readymade.values import parse_writables

GROUP_SIZE = 64  # maximum links per group; a group's readings are published together
SWITCH_INTERVAL_SECONDS = 0.05  # long, because every thread that waits for the GIL wakes at this interval, and hundreds may be waiting
MAX_WRITE_PAUSE_SECONDS = 2.0  # the longest backoff between two write attempts; a longer pause could exceed `maxAge`


class MachineSettings(TypedDict):
    """The settings that all machine connectors have in common."""

    # Many machines of one kind: their own settings by name, or the path of a CSV list.
    machines: NotRequired[dict[str, dict[str, str | int]] | str]
    # The addresses to read by name, or the path of a CSV tag list.
    read: NotRequired[dict[str, str] | str]
    # The header or number of each column in the lists of `machines` and `read`.
    columns: NotRequired[dict[str, str]]
    # The polling interval, in milliseconds.
    every: int
    onlyChanges: bool
    # The amount by which a value must change before it is sent again.
    deadband: NotRequired[str]
    # With `deadband`, the seconds between two readings that contain all values.
    fullEvery: int
    write: NotRequired[dict[str, str]]
    # The seconds from the start of its flow within which a kanban may still be written.
    maxAge: int


class Link(NamedTuple):
    """A connection, and the units that share it."""

    connection: SharedConnection
    units: Sequence[Unit]
    after_reading: Callable[[], None] = lambda: None
    """Called at shutdown, provided that RabbitMQ has confirmed all readings."""


def link_to(name: str, subject: str, read: Mapping[str, str], settings: MachineSettings, connect: Callable[[Unit], MachineConnection]) -> Link:
    """Creates the link for a machine that has its own connection.

    `name` is the machine's key in the result of `machines_of`, and `subject` describes the machine in messages.
    """
    unit = Unit(f"{name} ({subject})" if name else subject, read, parse_writables(settings.get("write", {})), name, "name" if name else "unit")
    return Link(SharedConnection(unit.subject, lambda: connect(unit)), [unit])


def run_machines(service: Service, settings: MachineSettings, links: Sequence[Link], cooperative: bool = False) -> None:
    """Reads and writes until the process is asked to stop. No link waits for another.

    Each link is read on its own thread. With `cooperative`, the links share one event loop instead. That requires a protocol that blocks
    only through the operations in waiting.py, during which the event loop runs the other readers.
    """
    period = settings["every"] / 1000
    started, group_count = time.monotonic(), math.ceil(len(links) / GROUP_SIZE)
    run_on_loop = _event_loop(service) if cooperative and len(links) > 1 else None
    # On the event loop, this set holds the readers that are polling now. When the last of them finishes, their readings are sent at once,
    # without waiting for further readings.
    polling_readers: set[MachineReader] | None = set() if run_on_loop else None

    def poll_link(index: int, link: Link) -> None:
        # Groups are spread evenly over the polling interval. A reading waits up to `linger` seconds for the rest of its group. That wait
        # is at most a tenth of the interval, and ends before the next group starts.
        (position, group), linger = (
            divmod(index, group_count),
            min(MAX_GATHER_SECONDS, period / 10, period / group_count * 0.75) if len(links) > 1 else 0,
        )
        # Stagger the threads, because threads that wake together waste time contending for the GIL.
        stagger = 0 if run_on_loop else position * linger / GROUP_SIZE
        schedule = PollSchedule(started + group * period / group_count + stagger, period, linger, _max_interval_ms(settings), polling_readers)
        units = {unit: _reporting(settings, unit) for unit in link.units if unit.read}
        MachineReader(service, link.connection, units, schedule).run()
        link.after_reading()

    sources = [functools.partial(poll_link, index, link) for index, link in enumerate(links) if any(unit.read for unit in link.units)]
    if run_on_loop:
        sources = [functools.partial(run_on_loop, sources)]
    max_age, command_log = settings["maxAge"], CommandLog(service.here)
    if WatchedList.instances:
        threading.Thread(target=_watch_lists, args=(service,), daemon=True).start()
    if "machines" in settings:
        units = [unit for link in links for unit in link.units]
        sys.setswitchinterval(SWITCH_INTERVAL_SECONDS)
        log.addFilter(LogRateLimit(units))
        service.outage = lambda: "; ".join(filter(None, (outage_of(units), _list_error())))
        writers = {unit: MachineWriter(link.connection, [unit], max_age, command_log) for link in links for unit in link.units if unit.write}
        service.run_concurrently(
            ParallelWriter(service, writers, MAX_WRITE_PAUSE_SECONDS, command_log).handle if writers else None, sources, MAX_CONCURRENT_WRITES
        )
    else:
        service.outage = lambda: "; ".join(filter(None, (Backoff.current_outage(), _list_error())))
        writable_units = [unit for unit in links[0].units if unit.write]
        service.run(
            MachineWriter(links[0].connection, writable_units, max_age, command_log).write if writable_units else None,
            next(iter(sources), None),
            MAX_WRITE_PAUSE_SECONDS,
        )
    with ThreadPoolExecutor(len(links)) as executor:  # in parallel, because closing an unreachable connection takes up to a second
        executor.map(lambda link: link.connection.close(), links)
    if service.is_restarting:
        os.execv(sys.executable, sys.orig_argv)  # restart in place, because AION would count an exit as a failure
    if run_on_loop:
        # A reader may still wait for its machine. Python's shutdown would unwind that thread inside a greenlet, which crashes.
        os._exit(0)


def _event_loop(service: Service) -> Callable[[Sequence[Callable[[], None]]], None] | None:
    try:
        from readymade.event_loop import EventLoop
    except ImportError as error:  # greenlet may be missing after an upgrade without internet
        log.info("falling back to one thread per machine, which uses more CPU: %s", error)
        return None
    return EventLoop(service.stopping).run


def _max_interval_ms(settings: MachineSettings) -> int:
    """Returns the maximum milliseconds between two kanban of a machine, or 0 if they are sent only on change."""
    if not settings["onlyChanges"]:
        return settings["every"]
    return settings["every"] + 1000 * settings["fullEvery"] if "deadband" in settings else 0


def _watch_lists(service: Service) -> None:
    """Restarts the connector when a CSV list of tags or machines has changed, provided that all lists are valid."""
    changed: set[str] = set()
    while not service.stopping.wait(CHECK_INTERVAL_SECONDS):
        changed |= {watched.path.name for watched in WatchedList.instances if watched.has_changed()}
        if changed and not _list_error():
            log.info("restarting the microservice to apply the changes in %s", ", ".join(changed))
            service.restart()


def _list_error() -> str:
    return next((watched.error for watched in WatchedList.instances if watched.error), "")


def _reporting(settings: MachineSettings, unit: Unit) -> Reporting:
    tag_deadbands = unit.read.deadbands if isinstance(unit.read, TagList) else {}
    deadbands = dict.fromkeys(unit.read, Decimal(settings["deadband"])) | tag_deadbands if "deadband" in settings else {}
    # AION_SEND_MINOR asks for the changes within the deadband too, because they may cross an alarm's limit.
    return Reporting(settings["onlyChanges"], deadbands, settings["fullEvery"], "AION_SEND_MINOR" in os.environ)
