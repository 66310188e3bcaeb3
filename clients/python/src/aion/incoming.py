"""What a message that came is. No clock, no I/O."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from pika import BasicProperties

from aion import codec, ids, reading_batch
from aion.environment import Environment
from aion.kanban import Kanban
from aion.payloads import PayloadReference
from aion.sender import Trail

MAX_ID = 255  # bytes
MAX_PARENTS = 16
TIMER = "aion-timer"
LOCAL = 0  # in place of a channel's number: this client has made the message


@dataclass(slots=True, eq=False)
class Delivery:
    """A message that came."""

    kanban: Kanban
    trail: Trail
    foreign: bool
    repeated: bool
    fault: str
    """Why its body can't be taken; empty when it can."""
    properties: BasicProperties
    body: bytes
    channel: int
    freed: Sequence[PayloadReference] = ()
    """Payloads of it that are freed when it is acknowledged: known when it was handled."""
    batched: bool = False
    suspect: bool = False
    """Whether it may have crashed an earlier process."""
    dead_cause: str = ""
    """The code of its failure, if a built-in connector has given it up."""


def unpack(here: Environment, now: int, redelivered: bool, channel: int, properties: BasicProperties, body: bytes) -> Delivery:
    """Reads a message. ``now``: microseconds since the epoch, for the id of one that has none."""
    fault = ""
    try:
        kanban, foreign = _read(here, properties, body)
    except codec.BadKanban as bad:
        kanban, foreign, fault = Kanban(**_facts(here)), True, str(bad)
    if properties.content_type == reading_batch.CONTENT_TYPE:
        fault = "it is a damaged batch of readings"
    return Delivery(kanban, _trail(properties, now), foreign, redelivered, fault, properties, body, channel, suspect=redelivered)


def local(here: Environment, id: str, headers: dict[str, Any], repeated: bool, flow: str = "") -> Delivery:
    """An empty kanban that is in no queue: the call of a timer, or the parent of stored outputs."""
    properties = BasicProperties(content_type=codec.JSON, message_id=id, correlation_id=flow or id, app_id=here.service, headers=headers)
    return unpack(here, 0, repeated, LOCAL, properties, b"{}")


def is_tick(delivery: Delivery) -> bool:
    """Whether it only says that its time has come, in a trial."""
    return "aion-tick" in (delivery.properties.headers or ())


def reread(here: Environment, delivery: Delivery) -> Kanban:
    """The kanban of a delivery that could be taken, as it came: without what a handler has changed in it."""
    return _read(here, delivery.properties, delivery.body).kanban


def _read(here: Environment, properties: BasicProperties, body: bytes) -> codec.Decoded:
    return codec.decode(_text(properties.content_type), body, **_facts(here))


def _facts(here: Environment) -> dict[str, Any]:
    # Of the queue, whatever the sender wrote.
    facts: dict[str, Any] = {"process_number": here.number}
    if here.device:
        facts["next_device_name"] = here.device
    return facts


def _trail(properties: BasicProperties, now: int) -> Trail:
    headers = properties.headers or {}
    id = _usable(properties.message_id) or ids.first_id(now)
    told = headers.get("aion-parent")
    sent = headers.get("aion-sent")
    parents = tuple(one.strip() for one in str(told).split(",") if one.strip()) if told else ()
    return Trail(id=id, flow=_usable(properties.correlation_id) or id, parents=parents[:MAX_PARENTS],
                 service=_usable(properties.app_id), traceparent=_usable(str(headers.get("traceparent") or "")),
                 sent=sent if isinstance(sent, int) and sent > 0 else now, timer=str(headers.get(TIMER) or ""),
                 without_id=id != properties.message_id, delivered_in=str(headers.get("aion-delivered-in", "")),
                 resent=str(headers.get("aion-resent", "")))


def _text(value: str | bytes | None) -> str:
    # pika leaves as bytes what is no UTF-8.
    return value.decode(errors="replace") if isinstance(value, bytes) else value or ""


def _usable(value: str | bytes | None) -> str:
    text = _text(value)
    # No character has more than four bytes.
    return text if (len(text) * 4 <= MAX_ID or len(text.encode(errors="replace")) <= MAX_ID) else ""
