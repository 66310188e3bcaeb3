"""Expires commands. A command is a kanban that a screen's control sends directly to this connector, with a limit in `aionPage.maxAge`."""

import math
import time
from collections.abc import Callable
from dataclasses import replace
from itertools import groupby

import aion
from paho.mqtt.reasoncodes import ReasonCode
from readymade import tcp, template
from readymade.batches import Batch
from readymade.commands import CommandError
from readymade.mqtt_connection import Connection, Message


def publish_all(batch: Batch, messages: dict[aion.Work, Message], connection: Connection, on_ack: Callable[[aion.Work, ReasonCode], None]) -> None:
    """Publishes the messages in order. Each command goes alone, because the messages before it may use up its time."""
    for command, run in groupby(messages.items(), lambda item: item[0] if _max_age(item[0]) else None):
        if command is None:
            connection.publish_all(run, on_ack)
        elif end := dict(batch.prepared(deadline)).get(command):
            with connection.expiring(end):
                connection.publish_all(run, on_ack)


def deadline(work: aion.Work) -> float:
    """Returns the time on the monotonic clock after which the kanban must not arrive. Raises GiveUp if the kanban has expired."""
    end = template.deadline(work, seconds) if (seconds := _max_age(work)) else math.inf
    if time.monotonic() > end:
        raise CommandError("expired", f"the command expired, because the MQTT broker did not confirm it within {seconds} s; send a new command")
    return max(end, time.monotonic() + tcp.MIN_DELIVERY_SECONDS)


def without_limit(work: aion.Work) -> aion.Work:
    """Returns the kanban without `aionPage.maxAge`, which is not meant for subscribers."""
    if not _max_age(work):
        return work
    page = {name: value for name, value in work.kanban.metadata["aionPage"].items() if name != "maxAge"}
    return replace(work, kanban=replace(work.kanban, metadata={**work.kanban.metadata, "aionPage": page}))


def _max_age(work: aion.Work) -> int:
    """Returns a command's limit in seconds, or 0 for any other kanban. Only the first kanban of a flow can be a command."""
    match work.kanban.metadata:
        case {"aionPage": {"maxAge": int(seconds)}} if work.id == work.flow:
            return seconds
    return 0
