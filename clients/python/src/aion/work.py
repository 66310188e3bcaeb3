"""What a handler is given, and what becomes of what it finishes."""

from __future__ import annotations

import asyncio
import functools
import json
from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, NamedTuple

from aion import ids, log
from aion.codec import Refused, encode
from aion.environment import Environment, escape
from aion.kanban import DEFAULT_KEY, Kanban
from aion.payload_policy import payload_policy
from aion.payloads import MEMBER, Given, Payload, PayloadError, PayloadReference, attach, for_receivers, received, with_references
from aion.sender import Trail
from aion.state import EPOCH, MILLISECOND, State, checked_name, to_millis

MAX_OUTPUTS = 1_000  # of one kanban: a handler that finishes in a loop without end is told so
MAX_ROUTING_KEY = 255  # bytes, AMQP's limit
MAX_PROGRESS_TEXT = 200  # characters, as shown on the board


class GiveUp(Exception):
    """Raised by a handler: the kanban goes to ``dead`` at once, with this text as the reason."""


class Outage(Exception):
    """Raised by a handler whose remote system is unreachable. It also takes effect as the ``__cause__`` of another exception.

    The client calls the handler again until it succeeds, and later kanban wait in order. These calls do not count as failed attempts.
    ``aionctl explain`` and the web page show the first 200 characters of the text.
    """


class PayloadGone(GiveUp):
    """A payload is not there any more, or its reference can't be followed: another attempt would find nothing either."""


class Output(NamedTuple):
    """What was finished, encoded: what can't be sent is refused while the handler can still do something about it."""

    kanban: Kanban
    key: str
    """The routing key."""
    body: bytes
    payloads: Mapping[str, Payload | PayloadReference] | None = None
    """What is to be written, and passed on, before it is sent."""

    def with_payloads(self, references: Mapping[str, PayloadReference]) -> Output:
        """The same with these references instead, as it is sent."""
        kanban = replace(self.kanban, metadata=with_references(self.kanban.metadata, references))
        body = self.body
        for name, reference in references.items():
            any = _member(name, _ANY)
            if body.count(any) != 1:  # what was received may have such a text, too
                return Output(kanban, self.key, encode(kanban))
            body = body.replace(any, _member(name, reference))
        return Output(kanban, self.key, body)


# As long as any: the size of an output is known before its payloads are written. Their references then take its place in what is
# encoded, which is not encoded again.
_ANY = PayloadReference("cache", "x" * 255, "0" * 36, 10**9, 1_000)


def _member(name: str, reference: PayloadReference) -> bytes:
    """As ``encode`` writes it."""
    return json.dumps({name: reference.fields()}, ensure_ascii=False, separators=(",", ":"))[1:-1].encode()


def output_of(kanban: Kanban, here: Environment, payloads: Mapping[str, Given] | None = None) -> Output:
    """The output as this instance sends it. Raises Refused where a limit is broken."""
    number = kanban.process_number
    if number == 0:
        number = here.number
        kanban = replace(kanban, process_number=number)
    if number != here.number and not 1 <= number <= here.scale:
        has = f"the numbers 1 to {here.scale}" if here.scale else f"number {here.number} here"
        raise Refused(f"the kanban has processNumber {number}, but {here.service} has {has}; leave it 0")
    key = _routing_key(kanban.connection_key, number, kanban.next_device_name, here.device)
    attached = attach(kanban, payloads) if payloads else {}
    if attached or MEMBER in kanban.metadata:
        attached = for_receivers(kanban, attached, payload_policy(here, kanban)[0])
    if attached and not payloads:  # only the metadata forwards payloads, so there is nothing to write
        forwarded = {name: one for name, one in attached.items() if isinstance(one, PayloadReference)}
        kanban = replace(kanban, metadata=with_references(kanban.metadata, forwarded))
    elif attached:
        body = encode(replace(kanban, metadata=with_references(kanban.metadata, dict.fromkeys(attached, _ANY))))
        # Until its payloads are written the handler may change what it gave.
        kept = replace(kanban, metadata=_copy(kanban.metadata), file_list=_copy(kanban.file_list))
        return Output(kept, key, body, attached)
    return Output(kanban, key, encode(kanban))


def _copy(value: Any) -> Any:
    """Of a JSON value; what can't be changed stays."""
    if isinstance(value, Mapping):
        return {name: _copy(inner) for name, inner in value.items()}
    if isinstance(value, list | tuple):
        copies = map(_copy, value)
        return list(copies) if isinstance(value, list) else tuple(copies)
    return value


@functools.lru_cache(maxsize=1_000)  # a microservice has few, and each is a part of every hop
def _routing_key(connection_key: str, number: int, device: str, own: str) -> str:
    key = f"{escape(connection_key or DEFAULT_KEY)}.{number}"
    if device and device != own:  # of another device; where this one's name is not known, any is
        key = f"{key}.device.{escape(device)}"
    if len(key.encode(errors="replace")) > MAX_ROUTING_KEY:
        raise Refused("connection key and device name make a routing key of more than "
                      f"{MAX_ROUTING_KEY} bytes; take shorter ones")
    return key


def trail_of(of: Trail, here: Environment, ordinal: int, entered: int, left: int) -> Trail:
    """The trail of an output: the same id each time the same kanban is handled."""
    return Trail(id=ids.derived_id(of.id, here.service, here.number, ordinal), flow=of.flow, parents=(of.id,),
                 service=here.service, number=here.number, entered=entered, left=left, traceparent=of.traceparent)


@dataclass(slots=True, eq=False)
class Work:
    """One attempt at one kanban. What it finishes is sent when the handler has returned: a failed attempt leaves none."""

    kanban: Kanban
    """As it was received; ``process_number`` and ``next_device_name`` are this instance's."""
    trail: Trail
    attempt: int
    """Which one, from 1."""
    repeated: bool
    """RabbitMQ says that it was delivered before: it may have been handled, in part or whole."""
    foreign: bool
    """It is no kanban of AION's: its body is in the metadata."""
    here: Environment
    log: log.WorkLog
    """Log lines about this kanban."""
    _tell: Callable[[float, str], None]
    _read: Callable[[PayloadReference], bytes | str]
    outputs: list[Output] = field(default_factory=list)
    """What was finished so far."""
    attached: bool = False
    """Whether any of it has payloads that are to be written."""
    over: bool = False
    """The handler has returned: what it finishes from now on would not be sent."""
    _entries: Mapping[str, str] | None = field(default_factory=dict)
    """The stored ones; None where several handlers run at once."""
    _state: State | None = None
    _timers: dict[str, str | None] | None = None

    @property
    def id(self) -> str:
        """Id of this kanban."""
        return self.trail.id

    @property
    def flow(self) -> str:
        """Id of the first kanban of its flow."""
        return self.trail.flow

    @property
    def parents(self) -> tuple[str, ...]:
        """Ids of the kanban that it was made from, 16 at most."""
        return self.trail.parents

    @property
    def sender(self) -> str:
        """The microservice that sent it; empty if a foreign sender did not say."""
        return self.trail.service

    @property
    def time(self) -> datetime:
        """The kanban's own time, in UTC: when its flow began. In the call of a timer, the time that it was set to."""
        return EPOCH + self.trail.time * MILLISECOND

    @property
    def timer(self) -> str:
        """The name of the timer that this call is for, with an empty kanban. Empty for any other kanban."""
        return self.trail.timer

    @property
    def state(self) -> State:
        """This instance's values that survive a kill. They change together with the outputs, or not at all."""
        if self.over:
            raise RuntimeError(f"the state was used after the handler of kanban {self.id} had returned; finish that work before the handler returns")
        if self._entries is None:
            raise Refused("state and timers need one kanban at a time; remove at_once")
        if self._state is None:
            self._state = State(self._entries)
        return self._state

    def set_timer(self, name: str, time: datetime) -> None:
        """Has the handler called once at this time, with ``timer`` set to the name. Replaces a timer of that name.

        It is stored with the state. Raises Refused for a time without a zone, and in a timer's call for one that is not later.
        """
        millis = to_millis(time)
        if self.timer and millis <= self.trail.time:
            raise Refused(f"a timer handler can set only later timers, but '{name}' is not later")
        self._change_timer(name, ids.first_id(millis * 1000))

    def cancel_timer(self, name: str) -> None:
        """Removes the timer of this name, if there is one."""
        self._change_timer(name, None)

    def _change_timer(self, name: str, id: str | None) -> None:
        _ = self.state
        self._timers = self._timers or {}
        self._timers[checked_name(name)] = id

    @property
    def traceparent(self) -> str:
        """W3C trace context for the handler's own spans."""
        return ids.traceparent(self.trail.id, self.trail.flow, self.trail.traceparent)

    @property
    def payloads(self) -> dict[str, PayloadReference]:
        """The payloads of this kanban by their names; in the ``payloads`` of an output one is passed on."""
        return {name: one for name, one in received(self.kanban).items() if isinstance(one, PayloadReference)}

    def payload(self, name: str) -> bytes:
        """Reads a payload of this kanban, each time anew; waits for it, so an ``async`` handler takes ``async_payload``.

        Raises LookupError where the kanban has none of this name, CacheError where the cache does not answer, and PayloadGone
        where it is not there any more: unless that is caught, the kanban is given up at once.
        """
        found = received(self.kanban)
        if name not in found:
            has = ", ".join(sorted(found)) or "none"
            raise LookupError(f"this kanban has no payload '{name}'; it has: {has[:200]}")
        reference = found[name]
        if isinstance(reference, PayloadError):
            raise PayloadGone(f"its payload '{name[:100]}' has a bad reference: {reference}")
        data = self._read(reference)
        if isinstance(data, str):
            raise PayloadGone(f"its payload '{name}' is gone: {data}; send it again")
        return data

    async def async_payload(self, name: str) -> bytes:
        """As ``payload``, for the event loop."""
        return await asyncio.to_thread(self.payload, name)

    def finish(self, output: Kanban | Mapping[str, Any] | None = None, *, key: str | None = None,
               success: bool | None = None, files: Iterable[str] | None = None, data_path: str | None = None,
               payloads: Mapping[str, Given] | None = None) -> None:
        """An output: a kanban, or one with this metadata; the other arguments set single fields.

        ``payloads`` is data too large for a kanban, by name: bytes, a Payload, or a reference of ``work.payloads``. Any number of times, 1,000 at most. Raises Refused, with what to do, where it breaks a limit, and RuntimeError after the handler has returned.
        """
        if self.over:
            raise RuntimeError(f"finish(...) of kanban {self.id} came after its handler had returned; call it before the handler returns")
        kanban = output if isinstance(output, Kanban) else Kanban(metadata=dict(output or {}))
        given = {"connection_key": key, "prior_success": success, "data_path": data_path,
                 "file_list": files if files is None or (files and isinstance(files, str)) else tuple(files)}  # a text is refused, not taken apart
        if len(self.outputs) >= MAX_OUTPUTS:
            raise Refused(f"one kanban may have {MAX_OUTPUTS} outputs at most; combine several into one")
        changed: dict[str, Any] = {name: value for name, value in given.items() if value is not None}
        self.outputs.append(output_of(replace(kanban, **changed), self.here, payloads))
        self.attached = self.attached or bool(payloads)

    def progress(self, done: float, text: str = "") -> None:
        """Tells the board how far it is, ``done`` from 0 to 1, ``text`` of 200 characters at most (more is cut off).

        At most one each 500 ms is sent, the others are passed over. Nothing waits for it.
        """
        # It is only shown: what is out of bounds, or no number, is no reason to fail.
        self._tell(min(float(done), 1.0) if done >= 0 else 0.0, text[:MAX_PROGRESS_TEXT])


def changes_of(work: Work, of_timer: bool) -> dict[str, Any] | None:
    """The record of what a handler has changed; None if it has not used the state. Raises Refused.

    ``of_timer``: the call is for a stored timer, which ends with it.
    """
    if work._state is None and not of_timer:
        return None
    timers = ({work.timer: None} if of_timer else {}) | (work._timers or {})
    return {"state": {} if work._state is None else work._state._changes(), "timers": timers}


Handler = Callable[[Work], Awaitable[None] | None]
"""A function that is given Work; an ``async`` one runs on the event loop, any other on a thread of its own."""
