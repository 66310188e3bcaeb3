"""What the ready-mades that speak MQTT share: one connection for both directions, made again after each loss."""

import queue
import threading
import time
from abc import ABC, abstractmethod
from concurrent.futures import Future
from dataclasses import replace
from typing import Any

from paho.mqtt.client import MQTTMessage

from readymade import incoming
from readymade.mqtt_connection import IN_FLIGHT, Connection
from readymade.retry import FIRST_PAUSE, Backoff, TryLater
from readymade.service import Service

STEADY = 5.0  # seconds; an idle connection that is lost sooner does not end an outage
TICK = 0.2  # seconds between two calls of `attend`


class MqttBridge(ABC):
    """`stay_connected` is the source of `Service.run`. It calls `subscribe`, `attend` and `leave`, which may raise TryLater."""

    def __init__(self, service: Service, counterpart: str) -> None:
        """`counterpart` is its name in the log, such as "the MQTT broker"."""
        self.service = service
        self._counterpart = counterpart
        self._connection: Connection | None = None
        self._productive: Connection | None = None
        self._connecting = threading.Lock()
        self._unconfirmed: queue.Queue[tuple[Connection, MQTTMessage, Future[str]]] = queue.Queue(IN_FLIGHT)

    @abstractmethod
    def connect(self) -> Connection:
        """A new connection, which hands its messages to `on_message`. Raises TryLater."""

    @abstractmethod
    def received(self, connection: Connection, message: MQTTMessage) -> None:
        """Takes a message. It runs on the connection's thread, so it must not wait for an answer of the broker."""

    def subscribe(self, connection: Connection) -> None:
        """Called for each new connection, and again after each failure."""

    def attend(self, connection: Connection) -> None:
        """Called several times a second, for the work that `received` has left."""

    def leave(self, connection: Connection) -> None:
        """Called when the process stops."""
        connection.close()

    def connected(self) -> Connection:
        """The connection, which is made now if there is none. Raises TryLater."""
        with self._connecting:
            if self._connection is None or self._connection.ended.is_set():
                # While RabbitMQ takes nothing, a new connection would only bring the same messages again.
                self._unconfirmed.join()
                self._connection = self.connect()
            return self._connection

    def stay_connected(self) -> None:
        """Connects and subscribes, again after each loss, until the process stops."""
        stopping = self.service.stopping
        threading.Thread(target=self._acknowledge, daemon=True).start()
        backoff = Backoff(f"the connection to {self._counterpart}", stopping)
        while not stopping.is_set():
            connection = self._connection
            try:
                self._serve(connection := self.connected(), backoff)
                stopping.wait(FIRST_PAUSE)  # the delivery that has met the loss logs it, and has the growing pauses
            except TryLater as failure:
                self._pause(backoff.failed(failure), connection)
        self._unconfirmed.join()
        if self._connection and not self._connection.ended.is_set():
            self.leave(self._connection)

    def on_message(self, connection: Connection, message: MQTTMessage) -> None:
        """For `Connection`. What it passes over is not acknowledged, so the broker sends it again."""
        if not self.service.stopping.is_set() and not connection.ended.is_set():
            self.received(connection, message)

    def begin(self, body: bytes, origin: dict[str, Any], key: str = "") -> Future[str]:
        """Begins a flow with an incoming message, under this connection key."""
        return self.service.begin(replace(incoming.from_message(self.service.here, body, origin), connection_key=key))

    def acknowledge_after(self, connection: Connection, message: MQTTMessage, flow: Future[str]) -> None:
        """Acknowledges the message when RabbitMQ has its kanban, in the order of arrival. Blocks while too many wait for that."""
        self._productive = connection
        self._unconfirmed.put((connection, message, flow))

    def _serve(self, connection: Connection, backoff: Backoff) -> None:
        began = time.monotonic()
        self.subscribe(connection)
        while not connection.ended.is_set() and not self.service.stopping.is_set():
            self.attend(connection)
            if time.monotonic() - began > STEADY:
                backoff.succeeded()
            connection.ended.wait(TICK)
        if self._productive is connection:
            backoff.succeeded()
        connection.raise_unknown_loss()

    def _pause(self, seconds: float, failed: Connection | None) -> None:
        """Ends early if a delivery has made a new connection, which needs its subscriptions."""
        end = time.monotonic() + seconds
        while self._connection is failed and (left := end - time.monotonic()) > 0:
            if self.service.stopping.wait(min(left, TICK)):
                return

    def _acknowledge(self) -> None:
        while True:
            connection, message, confirmed = self._unconfirmed.get()
            if confirmed.exception() is None:
                connection.acknowledge(message)
            self._unconfirmed.task_done()
