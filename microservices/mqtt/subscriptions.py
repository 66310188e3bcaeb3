"""Keeps the topic filters of the broker's session in sync with the `subscribe` setting, and recognizes repeated retained messages."""

import contextlib
import hashlib
import json
import logging
import math
import time
from pathlib import Path
from typing import Any

import topics
from options import Options
from paho.mqtt.client import MQTTMessage
from readymade import incoming
from readymade.mqtt_connection import Connection, describe_reason
from readymade.retry import TryLater

MAX_TOPICS = 50_000  # the topics that were silent longest are forgotten first
SAVE_AFTER_SECONDS = 300.0  # spares the flash; after a kill, a retained message of this period may start a second flow

log = logging.getLogger("readymade")


class Subscriptions:
    """Subscribes to every filter on every connection, because a broker may come back with an older copy of the session.

    MQTT has no way to list a session's filters. So a file records all filters that the session has ever had, to unsubscribe the others.

    With MQTT 3.1.1, the broker responds to each SUBSCRIBE with the retained messages. A second file has a digest of each topic's last
    message, to recognize the ones that were delivered before.
    """

    def __init__(self, folder: Path, settings: Options) -> None:
        self._folder, self._settings = folder, settings
        self._configured_filters = [topics.filter_of(entry) for entry in settings.get("subscribe", [])]
        self._session_filters = set(self._read(".subscriptions"))
        self._last_messages: dict[str, str] = self._read(".last-messages") if settings["version"] != "5" else {}
        self._save_at = math.inf

    def reset(self, broker: str) -> None:
        """Forgets all filters, because the broker has not kept the previous session."""
        if self._configured_filters and self._session_filters:
            log.warning("%s has not kept the session, so messages that were sent while this microservice was disconnected are lost", broker)
        self._store(set())
        self._last_messages, self._save_at = {}, 0 if self._last_messages else math.inf

    def synchronize(self, connection: Connection) -> None:
        """Unsubscribes obsolete filters and subscribes the configured ones. Raises TryLater if the broker refuses one."""
        self._store(self._session_filters.union(self._configured_filters))
        for obsolete in self._session_filters.difference(self._configured_filters):
            connection.unsubscribe(obsolete)
        reasons = {topic_filter: connection.subscribe(topic_filter, self._settings["qos"]) for topic_filter in self._configured_filters}
        if refused := [f"'{topic_filter}': {describe_reason(reason)}" for topic_filter, reason in reasons.items() if reason.is_failure]:
            raise TryLater(f"{connection.broker} refuses the subscription to {', '.join(refused)}")

    def is_repeated(self, message: MQTTMessage) -> bool:
        """Records the message. Returns whether it is retained, and equals the last message that was delivered on its topic."""
        if self._settings["version"] == "5":
            return False
        previous, digest = self._last_messages.pop(message.topic, None), hashlib.sha256(message.payload).hexdigest()[:24]
        self._last_messages[message.topic] = digest
        if len(self._last_messages) > MAX_TOPICS:
            del self._last_messages[next(iter(self._last_messages))]
        if digest != previous:
            self._save_at = min(self._save_at, time.monotonic() + (1 if message.retain else SAVE_AFTER_SECONDS))
        # The broker marks a message that was never acknowledged as a duplicate. Its kanban may not have reached RabbitMQ.
        return bool(message.retain) and not message.dup and digest == previous

    def save_last_messages(self, is_last_chance: bool = False) -> None:
        """Saves changed digests if they are due, or if the process is about to stop."""
        if self._save_at < (math.inf if is_last_chance else time.monotonic()):
            self._save_at = math.inf
            self._write(".last-messages", self._last_messages.copy())

    def _store(self, filters: set[str]) -> None:
        if filters != self._session_filters:
            self._session_filters = filters
            self._write(".subscriptions", sorted(filters))

    def _read(self, name: str) -> Any:
        with contextlib.suppress(OSError, ValueError):
            return json.loads((self._folder / name).read_bytes())
        return {}

    def _write(self, name: str, state: object) -> None:
        with contextlib.suppress(OSError):  # a full disk must not stop the messages
            incoming.replace_file(self._folder / name, json.dumps(state).encode())
