"""Polls or subscribes to OPC UA nodes, backfills their history after an outage, and writes the nodes that the settings allow.

The settings give each node's address a *name*. A *sample* is the value of one name at one time. Samples of about the same time form a
*reading* of the machine. With `onlyChanges`, the connector subscribes to the nodes. Otherwise it polls them.
"""

import contextlib
import functools
import hashlib
import heapq
import itertools
from collections.abc import Callable, Collection, Iterator
from datetime import UTC, datetime
from operator import attrgetter

from asyncua import Node, ua
from asyncua.common.subscription import Subscription
from asyncua.common.ua_utils import data_type_to_variant_type
from changes import ChangeBuffer
from decoder import Decoder
from limits import MONITOR_LIMIT_NODE, READ_LIMIT_NODE, OperationLimit
from namespaces import Namespaces, namespace_uris
from readymade import tcp
from readymade.machine import Link, link_to, run_machines
from readymade.machine_connection import RetryTimer, Unit
from readymade.machine_list import machines_of
from readymade.retry import TIMEOUT_SECONDS, log
from readymade.schema import schema_of
from readymade.service import Service
from readymade.settings import load
from readymade.tags import addresses_to_read
from readymade.values import Reading, Unreadable, ValueRefusedError, fit_to_type, parse_writables
from samples import LatestSamples, Sample, grouped
from session import Certificates, OpcUaSettings, call, close_session, open_session, server_name

HISTORY_PAGE_SIZE = 200  # maximum values per node in one response, and maximum history readings that one `read` returns
SERVER_QUEUE_SIZE = 100  # changes of one node that the server keeps between two notifications
MAX_PUBLISH_INTERVAL_MS = 1_000
# Format characters of `struct` for the types that can be written.
STRUCT_CODES = {"Boolean": "?", "SByte": "b", "Byte": "B", "Int16": "h", "UInt16": "H", "Int32": "i", "UInt32": "I", "Int64": "q", "UInt64": "Q"}
STRUCT_CODES |= {"Float": "f", "Double": "d", "String": "s"}
NO_SUBSCRIPTION_STATUSES = ("BadTooManySubscriptions", "BadServiceUnsupported", "BadNotImplemented")
BY_TIME = attrgetter("time")


class OpcUaConnection:
    """A MachineConnection over OPC UA. Connects on construction."""

    def __init__(self, settings: OpcUaSettings, unit: Unit, certificates: Certificates | None, latest: LatestSamples, namespaces: Namespaces) -> None:
        self._settings = settings
        self._addresses = unit.read
        self._latest = latest
        self._namespaces = namespaces
        # Changes within half a polling interval form one reading. `every` is in milliseconds, and this is in seconds.
        self._group_seconds = settings["every"] / 2000
        self._client = call(open_session(settings, certificates))
        self._decoder = Decoder(self._client, lambda name: self._nodes[name])
        self._nodes: dict[str, Node] = {}
        self._unresolved: dict[str, Unreadable] = {}
        self._changes = ChangeBuffer(self._addresses)
        self._subscription: Subscription | None = None
        # The names that could not be subscribed to. `_refused_names` are retried later, and `_polled_names` exceed the server's limit.
        self._refused_names: list[str] = []
        self._polled_names: list[str] = []
        self._retry_timer = RetryTimer()
        # After connecting, `read` returns these three in order. `_missed_history` is None until the first `read`. `_first_samples` holds
        # each name's first current sample. `_later_samples` holds any further changes that arrived together with those.
        self._missed_history: Iterator[list[Sample]] | None = None
        self._first_samples: dict[str, Sample] = {}
        self._later_samples: list[Sample] = []

    def read(self, _unit: Unit, _wait_budget: float) -> list[Reading]:
        """Returns the history since the previous connection first, and current readings after that."""
        latest = self._latest
        latest.save(force=False)
        if self._missed_history is None:
            self._missed_history = self._start_reading()
        if groups := list(itertools.islice(self._missed_history, HISTORY_PAGE_SIZE)):
            return [latest.apply(group, group[-1].time, is_history=True) for group in groups]
        first, self._first_samples = list(self._first_samples.values()), {}
        if not first and (self._refused_names or self._unresolved) and self._retry_timer.take_due():
            self._resolve_nodes()
            self._subscribe(self._refused_names)
        if not self._subscription:
            # Without a subscription, poll. A server does not read several nodes atomically.
            return [latest.apply(first or self._read(self._addresses), datetime.now(UTC))._replace(is_non_atomic=len(self._addresses) > 1)]
        if first:
            return [latest.apply(first, max(map(BY_TIME, first)))]
        changes, self._later_samples = self._later_samples or self._take_changes(), []
        changes += [sample for sample in self._read(self._polled_names) if sample.value != latest.samples[sample.name].value]
        return [latest.apply(group, group[-1].time) for group in grouped(_in_order(changes), self._group_seconds)]

    def prepare(self, unit: Unit, name: str, value: object) -> Callable[[], None]:
        """Validates a value and returns the function that writes it. Queries the node's type, because servers require an exact match."""
        node_id = self._node_ids()[name, unit.write[name].address]
        if isinstance(node_id, Unreadable):
            raise ValueRefusedError(node_id.reason)
        node = self._client.get_node(node_id)
        data_type, rank = (
            call(self._client.read_attributes([node], attribute))[0] for attribute in (ua.AttributeIds.DataType, ua.AttributeIds.ValueRank)
        )
        _check_status(data_type.StatusCode)
        variant_type = call(data_type_to_variant_type(self._client.get_node(data_type.Value.Value)))
        if variant_type.name not in STRUCT_CODES:
            raise ValueRefusedError(f"AION can't write the type {variant_type.name}")
        if isinstance(rank.Value.Value, int) and rank.Value.Value >= 0:
            raise ValueRefusedError("the node is an array, and writing a single value would replace the whole array")
        # Omit the status and timestamp, which open62541 and many PLCs reject.
        data = ua.DataValue(ua.Variant(fit_to_type(value, STRUCT_CODES[variant_type.name]), variant_type), StatusCode=None)
        return lambda: _check_status(call(self._client.write_values([node], [data], raise_on_partial_error=False))[0])

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        return tcp.expiring(self._client.uaclient.protocol.transport.get_extra_info("socket"), deadline)

    def close(self) -> None:
        call(close_session(self._client))

    def _node_ids(self) -> dict[tuple[str, str], ua.NodeId | Unreadable]:
        return self._namespaces.resolve(namespace_uris(self._client))

    def _resolve_nodes(self) -> None:
        """Resolves the addresses to nodes. This is retried, because a server that has just started may add namespaces later."""
        ids = self._node_ids()
        ids_by_name = {name: ids[name, address] for name, address in self._addresses.items()}
        self._unresolved = {name: node_id for name, node_id in ids_by_name.items() if isinstance(node_id, Unreadable)}
        self._nodes = {name: self._client.get_node(node_id) for name, node_id in ids_by_name.items() if name not in self._unresolved}

    @functools.cached_property
    def _read_limit(self) -> OperationLimit:
        return OperationLimit(self._client, READ_LIMIT_NODE)

    def _start_reading(self) -> Iterator[list[Sample]]:
        """Reads the first sample of each name, and returns the missed history that precedes them."""
        self._resolve_nodes()
        history_bit = 1 << ua.AccessLevel.HistoryRead
        levels = self._read(self._addresses, ua.AttributeIds.AccessLevel)
        self._latest.historized_names = {level.name for level in levels if isinstance(level.value, int) and level.value & history_bit}
        for sample in self._start_subscription() if self._settings["onlyChanges"] else self._read(self._addresses):
            if self._first_samples.setdefault(sample.name, sample) is not sample:
                self._later_samples.append(sample)
        previous = self._latest.samples
        streams = [
            self._history(previous[name], current)
            for name, current in self._first_samples.items()
            if name in previous and name in self._latest.historized_names
        ]
        return grouped(heapq.merge(*streams, key=BY_TIME), self._group_seconds)

    def _read(self, names: Collection[str], attribute: ua.AttributeIds = ua.AttributeIds.Value) -> list[Sample]:
        return [self._decoder.sample(name, data) for name, data in self._read_raw(names, attribute).items()]

    def _read_raw(self, names: Collection[str], attribute: ua.AttributeIds = ua.AttributeIds.Value) -> dict[str, ua.DataValue | Unreadable]:
        resolved = [name for name in names if name in self._nodes]
        answers = self._read_limit.send_in_chunks(
            lambda nodes: self._client.read_attributes(nodes, attribute), [self._nodes[name] for name in resolved]
        )
        return dict(zip(resolved, answers, strict=True)) | {name: self._unresolved[name] for name in names if name in self._unresolved}

    def _start_subscription(self) -> list[Sample]:
        """Subscribes to all nodes and returns their first samples. Reads the nodes instead if the server offers no subscription."""
        try:
            self._subscription = call(self._client.create_subscription(min(self._settings["every"], MAX_PUBLISH_INTERVAL_MS), self._changes))
        except ua.UaStatusCodeError as error:
            if (status := ua.StatusCode(error.code).name) not in NO_SUBSCRIPTION_STATUSES:
                raise
            log.warning("%s refuses a subscription (%s), so AION polls for changes in each cycle", server_name(self._settings), status)
            return self._read(self._addresses)
        self._subscribe(self._addresses)
        self._changes.all_reported.wait(TIMEOUT_SECONDS)
        return self._take_changes()

    def _take_changes(self) -> list[Sample]:
        return [self._decoder.sample(name, data) for name, data in call(self._changes.take())]

    def _subscribe(self, names: Collection[str]) -> None:
        """Subscribes to the names. Rejected ones are retried later, and those beyond the server's limit are polled."""
        if not self._subscription:
            return
        refused = {name: self._unresolved[name] for name in names if name in self._unresolved}
        resolved, beyond_limit = [name for name in names if name in self._nodes], []
        for name in resolved:
            self._changes.register(name, self._nodes[name])
        request = functools.partial(self._subscription.subscribe_data_change, queuesize=SERVER_QUEUE_SIZE, sampling_interval=self._settings["every"])
        for name, result in zip(
            resolved, OperationLimit(self._client, MONITOR_LIMIT_NODE).send_in_chunks(request, [self._nodes[name] for name in resolved]), strict=True
        ):
            if result == ua.StatusCode(ua.StatusCodes.BadTooManyMonitoredItems):
                beyond_limit.append(name)
            elif isinstance(result, ua.StatusCode):
                refused[name] = Unreadable(result.name)
        if beyond_limit:
            log.warning("%s can't monitor more nodes, so AION polls %d of them in each cycle instead", server_name(self._settings), len(beyond_limit))
        self._refused_names, self._polled_names = list(refused), self._polled_names + beyond_limit
        for name, data in (refused | self._read_raw(beyond_limit)).items():
            self._changes.add(name, data)

    def _history(self, previous: Sample, current: Sample) -> Iterator[Sample]:
        """Yields the samples after `previous`, up to and including `current`."""
        since = previous.time
        while since < current.time and (page := [sample for sample in self._history_page(current.name, since) if since < sample.time < current.time]):
            yield from page
            since = page[-1].time
        if previous.time < current.time:
            yield current

    def _history_page(self, name: str, start: datetime) -> list[Sample]:
        # Omit the end time, so that no continuation point (paging cursor) is needed. A server has too few of them for all nodes. The
        # arguments are IsReadModified, StartTime, EndTime (the epoch means none), NumValuesPerNode and ReturnBounds.
        details = ua.ReadRawModifiedDetails(False, start, ua.get_win_epoch(), HISTORY_PAGE_SIZE, False)
        node = ua.HistoryReadValueId(self._nodes[name].nodeid)
        try:
            result = call(self._client.uaclient.history_read(ua.HistoryReadParameters(details, ua.TimestampsToReturn.Source, False, [node])))[0]
            result.StatusCode.check()
        except ua.UaStatusCodeError as error:
            call(self._client.nodes.server_state.read_value())  # raises if the session has ended, so that the next session retries
            log.warning("the OPC UA server returns no history for '%s': %s; the outage leaves a gap", name, ua.StatusCode(error.code).name)
            return []
        return [self._decoder.sample(name, data) for data in getattr(result.HistoryData, "DataValues", None) or []]


def _in_order(changes: list[Sample]) -> Iterator[Sample]:
    """Merges changes by time, but keeps each name in order of arrival, because the machine's clock may be set back."""
    by_name: dict[str, list[Sample]] = {}
    for change in changes:
        by_name.setdefault(change.name, []).append(change)
    return heapq.merge(*by_name.values(), key=BY_TIME)


def _check_status(status: ua.StatusCode | None) -> None:
    if status is not None and not status.is_good():
        raise ValueRefusedError(status.name)


def main() -> None:
    settings, service = load(__file__, OpcUaSettings), Service()
    certificates = Certificates(settings) if "certificate" in settings else None
    read = addresses_to_read(settings.get("read", {}), schema_of(__file__), lambda _: lambda row: row.get("address", ""), settings.get("columns"))
    addresses = [*read.items(), *((name, writable.address) for name, writable in parse_writables(settings.get("write", {})).items())]

    def create_link(name: str, machine_settings: OpcUaSettings) -> Link:
        # Hash the name, because it may contain characters that are invalid in a file name.
        suffix = f"-{hashlib.sha256(name.encode()).hexdigest()[:16]}" if name else ""
        latest = LatestSamples(service.here.data_path / f".latest{suffix}", read)
        namespaces = Namespaces(service.here.data_path / f".namespaces{suffix}", machine_settings["url"], addresses)
        link = link_to(
            name,
            server_name(machine_settings),
            read,
            machine_settings,
            lambda unit: OpcUaConnection(machine_settings, unit, certificates, latest, namespaces),
        )
        return link._replace(after_reading=latest.save)

    run_machines(
        service, settings, [create_link(name, machine_settings) for name, machine_settings in machines_of(settings, schema_of(__file__)).items()]
    )


if __name__ == "__main__":
    main()
