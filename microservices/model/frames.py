"""Prepares the payloads that `model` forwards: the frame for each next service, and a snapshot for alarms.

A payload is binary data that is stored outside the kanban. It is deleted once each of its readers, the next services, has freed it.
"""

import os
import time
import uuid
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

import aion
import numpy as np
from aion import payloads
from aion.store import Seldom
from drawing import Shape, snapshot
from PIL import Image
from readymade.model_input import SNAPSHOT_PAYLOAD
from readymade.payload_window import FREED_BY_ALL, SentPayloads, reader_count

LIVE_SECONDS = 10  # how long the cache keeps a picture for the web page
MAX_STREAMED = 64  # payloads kept for a next service that lags behind the others


@dataclass
class Examined:
    """A picture with the model's result. A still camera repeats its picture, so everything that derives from it is computed only once."""

    data: bytes
    image: Image.Image
    result: dict[str, Any]
    has_no_objects: bool
    """Whether a detector has found nothing, not even outside its zone."""
    shapes: Sequence[Shape]

    @cached_property
    def snapshot(self) -> bytes:
        """A JPEG with the boxes, zones and lines."""
        return snapshot(self.image, self.result.get("boxes", ()), self.shapes)

    @cached_property
    def is_blank(self) -> bool:
        """Whether the picture is one uniform shade of grey, as with a covered or overexposed lens."""
        return bool(np.ptp(np.asarray(self.image.reduce(max(min(self.image.size) // 48, 1)))) <= 8)


class OutgoingPayloads:
    """Prepares the outgoing payloads.

    The snapshots and copies of streamed frames expire. They are kept in the memory of Redis, even if the kanban are persistent, because only
    the frames of alarms belong on disk. They go to a file only if Redis does not take them. All other payloads wait as long as their kanban.
    """

    def __init__(self, here: aion.Environment) -> None:
        self._write_log = Seldom()
        self._sent = SentPayloads(replace(here, in_memory=(("default", True),)))
        self._durable = SentPayloads(here, is_stream=False)
        self._streamed: list[aion.PayloadReference] = []

    def for_output(self, work: aion.Work, examined: Examined | None) -> dict[str, payloads.Given]:
        """Returns the payloads for one output. `examined` is its picture, if the input is one."""
        count = reader_count()
        # A frame that another service has forwarded shows only by its expiry that it is part of a stream.
        write = self._stream if is_streamed(work) or any(map(self._sent.expires_soon, work.payloads.values())) else self._durable.add
        outgoing: dict[str, payloads.Given] = {}
        for name, reference in work.payloads.items():
            if reference.readers == 1:
                # This service is the only reader, so it can hand the payload over to the next services.
                outgoing[name] = replace(reference, readers=count)
            elif "camera" in work.kanban.metadata:
                # Other services read this frame too, so its reader count can't be changed to suit the next services. Forward a copy.
                outgoing[name] = write(work.payload(name))
        # AION sets this variable if the results lead to an alarm rule.
        if examined and "AION_SEND_SNAPSHOT" in os.environ and not work.kanban.file_list:
            try:
                outgoing[SNAPSHOT_PAYLOAD] = write(examined.snapshot)
            except OSError as error:
                self._write_log.warning("alarms get no snapshot, because it could not be stored in the cache or on disk: %s", error)
        return outgoing

    def _stream(self, data: bytes) -> aion.PayloadReference:
        """Stores a streamed frame, and keeps such frames from piling up for one slow service.

        If more than MAX_STREAMED such frames are tracked, the oldest is deleted, provided that some but not all of its readers have freed
        it.
        """
        if (written := self._sent.add(data)).readers > 1:
            self._streamed.append(written)
        # `freed_count` is the number of readers that have freed the payload, or FREED_BY_ALL if it is deleted already.
        if len(self._streamed) > MAX_STREAMED and 0 < self._sent.freed_count(oldest := self._streamed.pop(0)) < FREED_BY_ALL:
            self._sent.discard(oldest)
        return written


class LivePicture:
    """Shows the frames on AION's web page, through the cache keys that LiveFrames.java reads. Stores nothing while nobody watches."""

    def __init__(self, here: aion.Environment) -> None:
        self._instance, self._cache = f"{here.service}_{here.number}", aion.Cache(here)
        self._next_check_at = 0.0

    def show(self, examined: Examined) -> None:
        """Stores the picture if somebody watches. Blocks on the cache."""
        if time.monotonic() < self._next_check_at:
            return
        try:
            if self._cache.ask("EXISTS", f"aion:watched:{self._instance}"):
                # The metadata is empty, because the boxes are part of the picture.
                value = f"{uuid.uuid4()}\n{{}}\n".encode() + examined.snapshot
                self._cache.ask("SET", f"aion:live:{self._instance}", value, "EX", LIVE_SECONDS)
            else:
                self._next_check_at = time.monotonic() + 1
        except aion.CacheError:
            self._next_check_at = time.monotonic() + LIVE_SECONDS  # The page reports the missing frames, and detection continues.


def is_streamed(work: aion.Work) -> bool:
    """Returns whether the frame comes from a camera's continuous stream, in which case a newer frame will follow."""
    # A streamed frame is the first kanban of its flow. A frame that another kanban requested is not.
    return "camera" in work.kanban.metadata and work.flow == work.id
