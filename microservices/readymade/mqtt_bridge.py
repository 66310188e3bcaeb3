"""Base class of the MQTT-based connectors. It uses one connection for both directions, and reconnects after each loss."""

import queue
import threading
import time
from abc import ABC, abstractmethod
from concurrent.futures import Future
from dataclasses import replace
from typing import Any

from paho.mqtt.client import MQTTMessage

from readymade import incoming
from readymade.mqtt_connection import MAX_INBOUND_IN_FLIGHT, Connection
from readymade.retry import FIRST_PAUSE_SECONDS, Backoff, TryLater
from readymade.service import Service

STABLE_AFTER_SECONDS = 5.0  # how long an idle connection must last before an outage counts as over
TICK_SECONDS = 0.2  # time between two calls of `run_deferred`


class MqttBridge(ABC):
    """Keeps a connection to the broker open, and acknowledges incoming messages once RabbitMQ has confirmed their kanban.

    Pass `stay_connected` to `Service.run` as the source. It calls the hooks `subscribe`, `run_deferred` and `disconnect`, which may raise
    TryLater. The thread that publishes kanban gets the same connection from `ensure_connected`.
    """

    def __init__(self, service: Service, remote_name: str) -> None:
        """`remote_name` is the remote system's name in the log, such as "the MQTT broker"."""
        self.service = service
        self._remote_name = remote_name
        self._connection: Connection | None = None
        self._last_receiving_connection: Connection | None = None
        self._connect_lock = threading.Lock()
        self._unconfirmed: queue.Queue[tuple[Connection, MQTTMessage, Future[str]]] = queue.Queue(MAX_INBOUND_IN_FLIGHT)

    @abstractmethod
    def connect(self) -> Connection:
        """Opens a connection that passes its messages to `on_message`. Raises TryLater."""

    @abstractmethod
    def handle_message(self, connection: Connection, message: MQTTMessage) -> None:
        """Handles a message. Runs on the connection's thread, so it must not wait for a response from the broker."""

    def subscribe(self, connection: Connection) -> None:
        """Called for each new connection, and again after each failure."""

    def run_deferred(self, connection: Connection) -> None:
        """Called several times a second to do the work that `handle_message` has deferred."""

    def disconnect(self, connection: Connection) -> None:
        """Called when the process stops."""
        connection.close()

    def ensure_connected(self) -> Connection:
        """Returns the connection, and connects first if necessary. Raises TryLater."""
        with self._connect_lock:
            if self._connection is None or self._connection.ended.is_set():
                # Wait for RabbitMQ first. While it accepts nothing, a new connection would only redeliver the same messages.
                self._unconfirmed.join()
                self._connection = self.connect()
            return self._connection

    def stay_connected(self) -> None:
        """Connects and subscribes, and does so again after each lost connection, until the process stops."""
        stopping = self.service.stopping
        threading.Thread(target=self._acknowledge_confirmed, daemon=True).start()
        backoff = Backoff(f"the connection to {self._remote_name}", stopping)
        while not stopping.is_set():
            connection = self._connection
            try:
                self._serve(connection := self.ensure_connected(), backoff)
                stopping.wait(FIRST_PAUSE_SECONDS)  # a normal return means that the publishing thread noticed the loss first, and logs it
            except TryLater as failure:
                self.service.outage_log.is_unreachable[self.service.here.service] = True
                self._pause(backoff.record_failure(failure), connection)
        self._unconfirmed.join()
        if self._connection and not self._connection.ended.is_set():
            self.disconnect(self._connection)

    def on_message(self, connection: Connection, message: MQTTMessage) -> None:
        """The message callback for `Connection`. Skipped messages are not acknowledged, so the broker redelivers them."""
        if not self.service.stopping.is_set() and not connection.ended.is_set():
            self.handle_message(connection, message)

    def begin_flow(self, body: bytes, origin: dict[str, Any], key: str = "") -> Future[str]:
        """Starts a flow from an incoming message, with the given connection key."""
        return self.service.begin(replace(incoming.from_message(self.service.here, body, origin), connection_key=key))

    def acknowledge_after(self, connection: Connection, message: MQTTMessage, flow: Future[str]) -> None:
        """Acknowledges the message, in order of arrival, once RabbitMQ has confirmed its kanban. Blocks while too many are pending."""
        self._last_receiving_connection = connection
        self._unconfirmed.put((connection, message, flow))

    def _serve(self, connection: Connection, backoff: Backoff) -> None:
        started = time.monotonic()
        self.subscribe(connection)
        self.service.outage_log.is_unreachable[self.service.here.service] = False
        while not connection.ended.is_set() and not self.service.stopping.is_set():
            self.run_deferred(connection)
            if time.monotonic() - started > STABLE_AFTER_SECONDS:
                backoff.record_success()
            connection.ended.wait(TICK_SECONDS)
        # Even a short connection counts as a success if it received messages.
        if self._last_receiving_connection is connection:
            backoff.record_success()
        connection.raise_unreported_loss()

    def _pause(self, seconds: float, failed_connection: Connection | None) -> None:
        """Sleeps, but returns early if the publishing thread has opened a new connection, which needs its subscriptions."""
        end = time.monotonic() + seconds
        while self._connection is failed_connection and (remaining := end - time.monotonic()) > 0:
            if self.service.stopping.wait(min(remaining, TICK_SECONDS)):
                return

    def _acknowledge_confirmed(self) -> None:
        while True:
            connection, message, confirmed = self._unconfirmed.get()
            if confirmed.exception() is None:
                connection.acknowledge(message)
            self._unconfirmed.task_done()
