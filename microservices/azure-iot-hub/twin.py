"""Requests to the device twin. The hub answers each request with a separate MQTT message."""

import json
import queue
import threading
import time
import uuid
from typing import Any

import aion
from readymade.mqtt_connection import Connection
from readymade.retry import TIMEOUT_SECONDS, TryLater, one_line
from topics import parse_name_and_request_id

RESPONSES_TOPIC = "$iothub/twin/res/"
CHANGES_TOPIC = "$iothub/twin/PATCH/properties/desired/"
MAX_PATCH_BYTES = 256 * 1024  # the limit for any message. The hub itself checks the twin's 32 KB limit, which it counts differently
PERMANENT_ERRORS = ("400", "413")


def subscribe(connection: Connection, prefix: str) -> None:
    """Subscribes to all topics under the prefix. Raises TryLater if the hub refuses."""
    if connection.subscribe(prefix + "#", 1).is_failure:
        raise TryLater(f"{connection.broker} refuses the subscription to {prefix}#; a basic-tier hub supports only device-to-cloud messages")


class Twin:
    """Sends twin requests one at a time. A request raises TryLater if the hub can't serve it right now."""

    def __init__(self) -> None:
        self._request_lock = threading.Lock()
        self._responses: queue.SimpleQueue[tuple[str, str, bytes]] = queue.SimpleQueue()
        self._subscribed_connection: Connection | None = None

    def fetch_desired(self, connection: Connection) -> dict[str, Any]:
        """Returns all desired properties, including `$version`."""
        status, answer = self._request(connection, "GET", b"")
        if status != "200":
            raise TryLater(f"{connection.broker} responded with {status} to the request for the twin")
        desired: dict[str, Any] = json.loads(answer)["desired"]
        return desired

    def report(self, connection: Connection, patch: bytes) -> None:
        """Updates the reported properties. Raises GiveUp if the hub will never accept this patch."""
        if len(patch) > MAX_PATCH_BYTES:
            raise aion.GiveUp(f"the reported properties have {len(patch)} bytes, but a twin holds at most 32 KB")
        status, answer = self._request(connection, "PATCH/properties/reported", patch)
        if status in PERMANENT_ERRORS:
            detail = one_line(answer) if answer else "names must not contain '.', '$' or a space, and the total size limit is 32 KB"
            raise aion.GiveUp(f"{connection.broker} rejected the reported properties with {status}: {detail}")
        if not status.startswith("2"):
            raise TryLater(f"{connection.broker} rejected reported properties with {status}" + (" (throttled)" if status == "429" else ""))

    def on_response(self, topic: str, payload: bytes) -> None:
        """Passes a message received under RESPONSES_TOPIC to the waiting request."""
        self._responses.put((*parse_name_and_request_id(topic.removeprefix(RESPONSES_TOPIC)), payload))

    def _request(self, connection: Connection, operation: str, body: bytes) -> tuple[str, bytes]:
        with self._request_lock:
            # Subscribe on first use, because a hub in the basic tier has no twins.
            if self._subscribed_connection is not connection:
                subscribe(connection, RESPONSES_TOPIC)
                self._subscribed_connection = connection
            request_id, deadline = uuid.uuid4().hex, time.monotonic() + TIMEOUT_SECONDS
            # QoS 0, not retained.
            connection.publish(f"$iothub/twin/{operation}/?$rid={request_id}", body, 0, False)
            while time.monotonic() < deadline:
                try:
                    status, answered_id, answer = self._responses.get(timeout=0.1)
                except queue.Empty:
                    if connection.ended.is_set():
                        raise connection.loss_error() from None
                    continue
                if answered_id == request_id:
                    return status, answer
            raise TryLater(f"{connection.broker} did not respond to a twin request within {TIMEOUT_SECONDS:.0f} s")
