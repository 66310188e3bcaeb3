"""Maintains the OPC UA address space: one folder per machine, and one variable per value with its timestamp and quality.

A kanban carries either a reading of a machine or a derived result, such as an alarm or the statistics of a time window. The field `machine`
of a reading holds its time, its polling interval and other details. A derived result has no time there.

A feed is the series of kanban from one sender about one machine. If its next kanban is overdue, the feed is silent, and its values get an
uncertain status.
"""

import json
import math
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from time import monotonic
from typing import Any

import aion
from alarms import AlarmVariables
from asyncua import Node, Server, ua
from readymade import template
from readymade.fields import flatten, parse_time, split_reading
from readymade.identity import MachineId, machine_of
from readymade.retry import log

NAMESPACE, NAMESPACE_INDEX = "urn:aion:values", 2
MAX_VARIABLES = 60_000  # ten times what a plant needs; limits memory use if a sender keeps inventing names
MAX_EXACT_INT = 2**53  # a Double represents every integer up to this value exactly
MISSED_INTERVALS, GRACE_SECONDS = 3, 15.0  # a feed is silent after this many missed intervals, plus this many seconds for its sender to restart
LATE_WINDOW_FACTOR = 1.1  # multiple of a window's length after which the next result is overdue; a local day may have 25 hours
TYPES, STATUS = ua.VariantType, ua.StatusCodes


@dataclass(slots=True, eq=False)
class _Feed:
    """Tracks the kanban that one sender sends about one machine into one folder."""

    # The time on the monotonic clock after which the feed counts as silent.
    silent_after: float = math.inf
    is_silent: bool = False
    is_offline: bool | None = None
    """Whether the machine is offline. None if the feed does not carry machine readings."""
    window_seconds: float = 0
    """The length of the longest window, if the feed carries the results of a `window` rule."""


@dataclass(slots=True)
class _Variable:
    node: ua.NodeId
    type: ua.VariantType = TYPES.Variant  # any type, until the first value arrives
    latest: tuple[object, ua.VariantType, int] = (None, TYPES.Null, -1)
    """The value, type and status from the last kanban. They are kept while the feed is silent."""
    feed: _Feed | None = None


class LatestValueNodes:
    """Holds the latest values. All methods must be called on the server's event loop.

    Names and types are persisted, but values are not. The variables therefore exist right after a restart, and readings cause no disk
    writes.
    """

    def __init__(self, folder: str, file: Path, alarms: AlarmVariables) -> None:
        self._alarms = alarms
        self._silent_machines: set[str] = set()
        self._folder_template = folder
        self._file = file
        self._folders: defaultdict[str, defaultdict[str, dict[str, _Variable]]] = defaultdict(lambda: defaultdict(dict))
        """The variables, keyed by folder, metadata field and name. A list or object field has several variables."""
        self._variable_count = 0
        self._feeds: defaultdict[tuple[str, str, MachineId | None], _Feed] = defaultdict(_Feed)
        self._mirrored: dict[tuple[str, str], str] = {}
        """Maps each field of a legacy folder (see `_folders_of`) to the machine folder that it mirrors."""
        # The legacy folders that are no longer updated, because two machines shared a field there.
        self._retired_folders: set[str] = set()

    async def restore(self, server: Server) -> None:
        """Recreates the variables of earlier runs with a bad status, because a client that finds one missing may never retry."""
        self._server, self._address_space = server, server.iserver.aspace
        await server.register_namespace(NAMESPACE)
        for line in self._file.read_bytes().splitlines() if self._file.exists() else ():
            with suppress(ValueError):  # a line truncated by a power cut
                for folder, field, name, kind in json.loads(line):
                    await self._retype(self._folders[folder][field].get(name) or await self._add_variable(folder, field, name), TYPES[kind])

    async def update(self, work: aion.Work) -> None:
        """Updates the variables from a kanban. A field that the kanban lacks keeps its value. Raises aion.GiveUp."""
        values, details = split_reading(work)
        if alarm := self._alarms.values(work):
            await self._update_folder(f"{work.sender or 'values'}.alarms", work, alarm, {})
        for folder in self._folders_of(work):
            # Clear the `level` of an earlier alarm, so that it does not appear to belong to this alarm.
            stale = {"level": None} if alarm and "side" in values and "level" in self._folders.get(folder, ()) else {}
            await self._update_folder(template.as_text(folder), work, {**stale, **values}, details)

    async def expire(self, now: float) -> None:
        """Marks the values of machines whose readings have stopped as uncertain. `now` is a `time.monotonic` value."""
        # A machine is silent if every feed of its readings is offline or overdue.
        reading_feeds = [(machine.text(), feed) for (*_, machine), feed in self._feeds.items() if machine and feed.is_offline is not None]
        self._silent_machines = {name for name, _ in reading_feeds} - {
            name for name, feed in reading_feeds if not feed.is_offline and now <= feed.silent_after
        }
        for (folder, _, machine), feed in list(self._feeds.items()):
            if not feed.is_silent and (now > feed.silent_after or self._is_source_silent(feed, machine)):
                await self._set_silent(folder, feed, True)

    def _is_source_silent(self, feed: _Feed, machine: MachineId | None) -> bool:
        """Returns whether the feed carries window results for a machine whose readings have stopped."""
        return bool(feed.window_seconds and machine and machine.text() in self._silent_machines)

    def _folders_of(self, work: aion.Work) -> list[str]:
        """Returns the folders that a kanban updates. Backfilled history updates none."""
        (values, details), machine, sender = split_reading(work), machine_of(work), work.sender or "values"
        if details.get("history"):
            return []
        if (configured := template.fill(self._folder_template, work)) or not machine:
            return [configured or sender]
        # The result of a window or an alarm must not replace the readings.
        machine_folder = (machine.text(".") or sender) if details else f"{machine.text('.')}.{sender}"
        # Earlier releases named the folder after the sender. Keep updating this legacy folder for existing SCADA clients, until two
        # machines share a field there.
        unnamed = machine._replace(name="")  # used if the name is just SOURCE/UNIT, as an alarm rule sets it
        # The legacy name for a reading is the machine's name, or else SENDER.UNIT or SENDER. For a derived result, it is SENDER.
        legacy = (
            (unnamed if "alarm" in values and machine.name == unnamed.text() else machine)._replace(source=sender).text(".") if details else sender
        )
        # A named machine updates its legacy folder only if that exists already.
        if legacy == machine_folder or legacy in self._retired_folders or (machine.name and legacy not in self._folders):
            return [machine_folder]
        if all(self._mirrored.setdefault((legacy, field), machine_folder) == machine_folder for field in values):
            return [machine_folder, legacy]
        # Two machines share a field, so stop updating the legacy folder, and let its values expire at once.
        self._retired_folders.add(legacy)
        for feed in (feed for key, feed in self._feeds.items() if key[:2] == (legacy, work.sender)):
            feed.silent_after = 0
        return [machine_folder]

    # Writes the values, creates missing variables, and sets when the feed's next kanban is due. `machine` holds the details of a reading,
    # such as its time and interval, and is empty for a derived result.
    async def _update_folder(self, folder: str, work: aion.Work, values: Mapping[str, Any], machine: Mapping[str, Any]) -> None:
        time = parse_time("machine.time", machine["time"]) if machine else template.flow_start(work)
        offline = work.kanban.connection_key == "offline" or "offline" in machine
        existing = self._folders.get(folder, defaultdict(dict))
        if offline:  # affect only the values that the kanban names, because two microservices may share a folder
            values = dict.fromkeys(values if machine and values else existing.keys() - {"machine.time"})
        fields = {field: {name: _variant(part) for name, part in flatten(field, value)} for field, value in values.items()}
        if not offline:
            fields["machine.time"] = {"machine.time": (time, TYPES.DateTime)}
        new_names = [template.as_text(name) for field, parts in fields.items() for name in parts if name not in existing.get(field, ())]
        if new_names and self._variable_count + len(new_names) > MAX_VARIABLES:
            raise aion.GiveUp(f"the server would exceed {MAX_VARIABLES} variables; to remove old ones, delete {self._file} and restart the service")
        feed = self._feeds[folder, work.sender, machine_of(work)]
        good_status = STATUS.UncertainLastUsableValue if self._is_source_silent(feed, machine_of(work)) else STATUS.Good
        # `discovered` collects the new names and types to persist. `faults` names the fields with a bad quality.
        discovered, faults = [], machine.get("faults") or ()
        for field, parts in fields.items():
            variables = self._folders[folder][field]
            # A null in place of a list creates no variable. Elements that are no longer in a list get a bad status.
            if variables and field not in variables and parts.get(field) == (None, TYPES.Null):
                parts = {}
            # Within this field, the feed's variables become null unless the kanban has a new value for them.
            names_to_clear = [name for name, other in variables.items() if not parts or other.feed in (feed, None)]
            for name, (value, kind) in (dict.fromkeys(names_to_clear, (None, TYPES.Null)) | parts).items():
                if name not in variables or (value is not None and variables[name].type == TYPES.Variant):
                    discovered.append([folder, field, name, "Variant" if value is None else kind.name])
                variable = variables.get(name) or await self._add_variable(folder, field, name)
                bad_status = STATUS.BadNoCommunication if offline else STATUS.Bad
                await self._set_value(
                    variable, value, kind, bad_status if value is None else STATUS.Uncertain if field in faults else good_status, time
                )
                variable.feed = feed
        if discovered:
            self._persist(discovered)
        if "source" in machine and not machine.get("partial") and not offline:  # a tag that is missing from a full reading is no longer read
            for variable in self._variables_of(folder, feed, existing.keys() - fields.keys()):
                await self._set_value(variable, *variable.latest[:2], STATUS.UncertainLastUsableValue, time)
        interval = machine.get("interval")
        feed.silent_after = monotonic() + MISSED_INTERVALS * interval / 1000 + GRACE_SECONDS if isinstance(interval, int | float) else math.inf
        # Leave `is_offline` at None for a feed that has sent only `offline` kanban, because that feed would never report the machine's
        # return.
        feed.is_offline = offline if machine and "alarm" not in values and (not offline or feed.is_offline is not None) else None
        if seconds := _window_seconds(values):
            feed.window_seconds = max(feed.window_seconds, seconds)
            feed.silent_after = monotonic() + LATE_WINDOW_FACTOR * feed.window_seconds + GRACE_SECONDS
        if feed.is_silent:
            await self._set_silent(folder, feed, False)

    async def _set_silent(self, folder: str, feed: _Feed, silent: bool) -> None:
        feed.is_silent = silent
        for variable in self._variables_of(folder, feed, self._folders[folder]):
            await self._write(variable, STATUS.UncertainLastUsableValue if silent else variable.latest[2], datetime.now(UTC))

    def _variables_of(self, folder: str, feed: _Feed, fields: Iterable[str]) -> list[_Variable]:
        return [
            variable
            for field in fields
            for variable in self._folders[folder][field].values()
            if variable.feed is feed and variable.latest[0] is not None
        ]

    async def _set_value(self, variable: _Variable, value: object, kind: ua.VariantType, status: int, time: datetime | None) -> None:
        if variable.latest == (value, kind, status) and not (variable.feed and variable.feed.is_silent):
            return  # OPC UA's source timestamp is the time of the last change
        if value is not None and kind != variable.type:
            await self._retype(variable, kind)
        variable.latest = (value, kind, status)
        await self._write(variable, status, time)

    async def _write(self, variable: _Variable, status: int, time: datetime | None) -> None:
        data = ua.DataValue(ua.Variant(*variable.latest[:2]), ua.StatusCode(status), SourceTimestamp=time, ServerTimestamp=datetime.now(UTC))
        await self._address_space.write_attribute_value(variable.node, ua.AttributeIds.Value, data)

    async def _retype(self, variable: _Variable, kind: ua.VariantType) -> None:
        """Changes a variable's type. Also writes a null, because asyncua accepts a value of a new type only after a null."""
        variable.type = kind
        await self._address_space.write_attribute_value(variable.node, ua.AttributeIds.DataType, ua.DataValue(ua.Variant(ua.NodeId(kind.value))))
        await self._set_value(variable, None, TYPES.Null, STATUS.BadWaitingForInitialData, None)

    async def _add_variable(self, folder: str, field: str, name: str) -> _Variable:
        parent = ua.NodeId(folder.replace("%", "%25").replace("/", "%2F"), NAMESPACE_INDEX)
        node = ua.NodeId(f"{parent.Identifier}/{name}", NAMESPACE_INDEX)
        if parent not in self._address_space:
            with self._hiding_children(self._server.nodes.objects.nodeid) as objects:
                await objects.add_folder(parent, ua.QualifiedName(folder, NAMESPACE_INDEX))
        if node not in self._address_space:
            with self._hiding_children(parent) as folder_node:
                await folder_node.add_variable(node, ua.QualifiedName(name, NAMESPACE_INDEX), None, datatype=ua.NodeId(TYPES.Variant.value))
        self._variable_count += 1
        return self._folders[folder][field].setdefault(name, _Variable(node))

    @contextmanager
    def _hiding_children(self, parent: ua.NodeId) -> Iterator[Node]:
        """Hides a node's children while a child is added, to skip asyncua's duplicate check.

        That check is too slow for thousands of children, and it is not needed, because the ids are unique.
        """
        data = self._address_space[parent]
        earlier, data.references = data.references, []
        try:
            yield self._server.get_node(parent)
        finally:
            earlier += data.references
            data.references = earlier

    def _persist(self, variables: list[list[str]]) -> None:
        try:
            self._file.parent.mkdir(parents=True, exist_ok=True)
            with self._file.open("a") as file:
                file.write(f"\n{json.dumps(variables)}")
        except OSError as error:
            log.warning("after a restart, %d variables will be missing until their next value: %s", len(variables), error)


def _window_seconds(values: Mapping[str, Any]) -> float:
    """Returns the window's length if the values are the result of a `window` rule, or else 0. Alarms give 0, because they are not periodic."""
    with suppress(LookupError, TypeError, ValueError):
        start, end = (datetime.fromisoformat(values["window"][edge]) for edge in ("start", "end"))
        return 0 if "alarm" in values else max((end - start).total_seconds(), 0)
    return 0


def _variant(value: object) -> tuple[object, ua.VariantType]:
    """Returns a value with its OPC UA type. JSON does not distinguish 20 from 20.0, so numbers are Doubles unless that is lossy."""
    if value is None or isinstance(value, bool):
        return value, TYPES.Null if value is None else TYPES.Boolean
    if isinstance(value, float) or (isinstance(value, int) and abs(value) <= MAX_EXACT_INT):
        return float(value), TYPES.Double
    if isinstance(value, int) and -(2**63) <= value < 2**64:
        return value, TYPES.Int64 if value < 2**63 else TYPES.UInt64
    return template.as_text(value), TYPES.String
