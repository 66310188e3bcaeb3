"""One connection to an MQTT broker.

Each connection has its own paho client, which never reconnects, because paho resends messages out of order after a reconnect.
"""

import contextlib
import queue
import re
import socket
import ssl
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, NamedTuple, TypeVar
from urllib.parse import urlsplit

from paho.mqtt import client as paho
from paho.mqtt.enums import CallbackAPIVersion
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties
from paho.mqtt.reasoncodes import ReasonCode
from paho.mqtt.subscribeoptions import SubscribeOptions

from readymade import tcp
from readymade.retry import TIMEOUT_SECONDS, TryLater, one_line

DEFAULT_PORTS = {"mqtt": 1883, "mqtts": 8883, "ws": 80, "wss": 443}
SESSION_SECONDS = 30 * 86_400  # how long the broker keeps messages for a disconnected subscriber
MAX_INBOUND_IN_FLIGHT = 100  # messages that are received and not yet confirmed by RabbitMQ
MAX_WINDOW = 100  # messages that are published and not yet confirmed by the broker
AWS_HOST = re.compile(r".*\.iot(?:-fips)?\.[\w-]+\.amazonaws\.com(?:\.cn)?\.?")
AWS_MAX_PER_SECOND = 90  # publishes per second; AWS IoT Core discards those above 100, and the network may bunch them
CONNACK_ID = 0  # in place of a packet id, which CONNACK lacks
CERTIFICATE_DATE_ERRORS = (9, 10)  # OpenSSL's codes for a certificate that is not yet valid, or has expired
# Advice for the user, by MQTT 5 reason code.
HINTS = {
    132: "write 'version: 3.1.1'",
    133: "choose another 'clientId'",
    134: "check 'username' and 'password'",
    135: "check 'username', 'password' and the permissions on the broker",
    142: "another client has the same 'clientId'",
}
Key = TypeVar("Key")


def describe_reason(reason: ReasonCode) -> str:
    """Formats the broker's reason code, with a hint on how to fix it if one is known."""
    return f"{reason} ({HINTS[reason.value]})" if reason.value in HINTS else str(reason)


class Message(NamedTuple):
    """A message to publish. With MQTT 5, `id` is sent as the user property aion-id."""

    topic: str
    payload: bytes
    qos: int
    retain: bool
    id: str = ""


class Will(NamedTuple):
    """The last will, which the broker publishes with QoS 1 when the connection is lost."""

    topic: str
    payload: bytes
    retain: bool


class MqttUnreachableError(TryLater):
    """The connection failed before the broker received a CONNECT packet."""


class BrokerRefusalError(TryLater):
    """The broker refused or closed the connection, and gave a reason code."""

    def __init__(self, message: str, reason: ReasonCode) -> None:
        super().__init__(f"{message}: {describe_reason(reason)}")
        self.reason = reason


def _raw_socket(open_socket: Any) -> socket.socket:
    """Returns a duplicate of the TCP socket that underlies a plain, TLS or WebSocket connection."""
    return socket.fromfd(open_socket.fileno(), socket.AF_INET, socket.SOCK_STREAM)


def _disable_nagle(open_socket: Any) -> None:
    """Disables Nagle's algorithm. Otherwise a packet that follows an unanswered one waits 40 ms for TCP's acknowledgement."""
    with _raw_socket(open_socket) as raw:
        raw.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)


class _Client(paho.Client):
    on_end: Callable[[str], None]

    def loop_forever(self, timeout: float = 1.0, retry_first_connection: bool = False) -> Any:
        # paho invokes no callback if its thread dies on a packet that it can't parse.
        try:
            return super().loop_forever(timeout, retry_first_connection)
        except Exception as error:  # noqa: BLE001
            self.on_end(one_line(error))
        finally:
            self.on_end("")
            # Break the reference cycles, so that the file descriptors are closed now. Otherwise hundreds may wait for a full garbage
            # collection.
            for event in ("connect", "publish", "subscribe", "unsubscribe", "message", "disconnect", "end"):
                setattr(self, f"on_{event}", None)


class Connection:
    """An MQTT connection, opened on construction. Once it is lost, every call that awaits a response raises TryLater."""

    def __init__(
        self,
        settings: Mapping[str, Any],
        tls: ssl.SSLContext | None,
        on_message: Callable[["Connection", paho.MQTTMessage], None],
        *,
        clean: bool,
        will: Will | None = None,
        remote_name: str = "the MQTT broker",
    ) -> None:
        """Uses the settings `url`, `version`, `clientId`, `keepAlive`, `maxPerSecond`, `username` and `password`.

        Unless `clean` is set, the session persists after the connection ends. `remote_name` names the broker in messages.
        """
        url = urlsplit(settings["url"])
        self.broker = f"{remote_name} {url.netloc}"
        self.ended = threading.Event()
        self._is_end_reported = False
        self._end_reason = ""
        self._refusal: ReasonCode | None = None
        self._is_v5 = settings["version"] == "5"
        # paho's thread puts each packet id and response here, and None when the connection ends.
        self._response_queue: queue.SimpleQueue[tuple[int, Any] | None] = queue.SimpleQueue()
        self._responses: dict[int, Any] = {}  # responses keyed by packet id; some cloud brokers acknowledge out of order
        # How many published messages may currently await the broker's acknowledgement.
        self._window = 1
        self._max_per_second = settings.get("maxPerSecond", AWS_MAX_PER_SECOND if AWS_HOST.fullmatch(url.hostname or "") else 0)
        self._next_publish_at = 0.0
        self._request_lock = threading.Lock()
        client = self._client = _Client(
            CallbackAPIVersion.VERSION2,
            client_id=settings["clientId"],
            clean_session=None if self._is_v5 else clean,
            protocol=paho.MQTTv5 if self._is_v5 else paho.MQTTv311,
            transport="websockets" if url.scheme.startswith("ws") else "tcp",
            reconnect_on_failure=False,
            manual_ack=True,
        )
        client.max_inflight_messages = 0  # `publish_all` enforces the broker's limit, which paho ignores
        client.ws_set_options(path=url.path or "/mqtt")
        if tls:
            client.tls_set_context(tls)
        if "username" in settings:
            client.username_pw_set(settings["username"], settings.get("password"))
        if will:
            client.will_set(will.topic, will.payload, qos=1, retain=will.retain)
        client.on_connect = lambda _client, _data, flags, reason, properties: self._response_queue.put((CONNACK_ID, (flags, reason, properties)))
        client.on_publish = lambda _client, _data, id, reason, _properties: self._response_queue.put((id, reason))
        client.on_subscribe = client.on_unsubscribe = lambda _client, _data, id, reasons, _properties: self._response_queue.put((id, reasons))
        client.on_message = lambda _client, _data, message: on_message(self, message)
        client.on_disconnect = self._on_disconnect
        client.on_end = self._end
        client.on_socket_open = lambda _client, _data, opened: _disable_nagle(opened)
        try:
            client.connect(url.hostname or "", url.port or DEFAULT_PORTS[url.scheme], settings["keepAlive"], **self._session_options(clean))
        except (OSError, ValueError) as error:
            hint = "; check this device's clock" if getattr(error, "verify_code", 0) in CERTIFICATE_DATE_ERRORS else ""
            raise MqttUnreachableError(f"{self.broker} can't be reached: {one_line(error)}{hint}") from None
        client.loop_start()
        flags, reason, properties = self._await_response(CONNACK_ID)
        if reason.is_failure:
            raise BrokerRefusalError(f"{self.broker} refuses the connection", reason)
        self._max_window = min(getattr(properties, "ReceiveMaximum", MAX_WINDOW), MAX_WINDOW)
        self.session_present: bool = flags.session_present
        self.max_packet_bytes: int = getattr(properties, "MaximumPacketSize", 0)
        """The maximum packet size in bytes that the broker announced, or 0 if it announced none."""

    def _session_options(self, clean: bool) -> dict[str, Any]:
        if not self._is_v5:
            return {}
        properties = Properties(PacketTypes.CONNECT)
        properties.SessionExpiryInterval = 0 if clean else SESSION_SECONDS
        properties.ReceiveMaximum = MAX_INBOUND_IN_FLIGHT
        return {"clean_start": clean, "properties": properties}

    def publish(self, topic: str, payload: bytes, qos: int, retain: bool) -> ReasonCode:
        """Publishes one message and returns the broker's reason code."""
        reason: ReasonCode = self._request(lambda: self._send(Message(topic, payload, qos, retain)))
        return reason

    def publish_all(self, messages: Iterable[tuple[Key, Message]], on_response: Callable[[Key, ReasonCode], None]) -> None:
        """Pipelines the messages and passes each response to `on_response`, in order. Stops sending if `on_response` raises.

        The window starts at one message and doubles with each round trip, so that an unstable link still gets some messages through.
        """
        waiting = deque(messages)
        in_flight: deque[tuple[Key, int]] = deque()
        with self._request_lock:
            try:
                while waiting or in_flight:
                    while waiting and len(in_flight) < self._window:
                        key, message = waiting.popleft()
                        in_flight.append((key, self._send(message)))
                    key, id = in_flight.popleft()
                    on_response(key, self._await_response(id))
                    # Adding one for each response doubles the window per round trip.
                    self._window = min(self._window + 1, self._max_window)
            except TryLater:
                self._window = 1
                with contextlib.suppress(TryLater):  # drain the responses, or a later packet with the same id would get them
                    for _, id in in_flight:
                        self._await_response(id)
                raise

    @contextlib.contextmanager
    def expiring(self, deadline: float) -> Iterator[None]:
        """Returns a context in which a message can't reach the broker after the deadline. See `tcp.expiring`."""
        if (open_socket := self._client.socket()) is None:
            raise self.loss_error()
        with _raw_socket(open_socket) as raw, tcp.expiring(raw, deadline):
            yield

    def _send(self, message: Message) -> int:
        if self._max_per_second:
            self.ended.wait(self._next_publish_at - time.monotonic())
            self._next_publish_at = time.monotonic() + 1 / self._max_per_second
        properties = None
        if self._is_v5 and message.id:
            properties = Properties(PacketTypes.PUBLISH)
            properties.UserProperty = ("aion-id", message.id)
        return self._client.publish(message.topic, message.payload, message.qos, message.retain, properties).mid

    def subscribe(self, topic_filter: str, qos: int) -> ReasonCode:
        """Subscribes to a topic filter and returns the broker's reason code."""
        # With MQTT 5, exclude this client's own messages, and request retained messages only for a new subscription.
        options = SubscribeOptions(qos, noLocal=not topic_filter.startswith("$share/"), retainHandling=SubscribeOptions.RETAIN_SEND_IF_NEW_SUB)
        reasons: list[ReasonCode] = self._request(lambda: self._client.subscribe((topic_filter, options) if self._is_v5 else (topic_filter, qos))[1])
        return reasons[0]

    def unsubscribe(self, topic_filter: str) -> None:
        """Removes this filter from the session."""
        self._request(lambda: self._client.unsubscribe(topic_filter)[1])

    def round_trip(self) -> None:
        """Waits until the broker has read everything sent so far, including QoS 0 messages."""
        # paho can't send a ping on demand, but a broker also acknowledges unsubscribing from an unknown filter.
        self.unsubscribe("aion/round-trip")

    def acknowledge(self, message: paho.MQTTMessage) -> None:
        """Acknowledges a message. If the connection has been lost, the broker redelivers the message."""
        self._client.ack(message.mid, message.qos)

    def close(self) -> None:
        """Flushes pending packets and disconnects cleanly."""
        self._is_end_reported = True
        self._client.disconnect()
        self.ended.wait(TIMEOUT_SECONDS)

    def raise_unreported_loss(self) -> None:
        """Raises `loss_error()` if the connection has ended, unless it was closed deliberately or another caller has reported the loss."""
        if self.ended.is_set():
            with self._request_lock:  # lets a request in progress report the loss first
                if not self._is_end_reported:
                    raise self.loss_error()

    def loss_error(self) -> TryLater:
        """Returns the exception that explains why the connection ended, and marks the loss as reported."""
        self._is_end_reported = True
        message = f"the connection to {self.broker} was lost"
        if self._refusal is not None:
            return BrokerRefusalError(message, self._refusal)
        return TryLater(f"{message}: {self._end_reason}" if self._end_reason else message)

    def _request(self, request: Callable[[], int | None]) -> Any:
        """Sends a request and waits for its response. `request` sends the packet and returns its id."""
        with self._request_lock:
            if self.ended.is_set():
                raise self.loss_error()
            return self._await_response(request())

    def _await_response(self, id: int | None) -> Any:
        while id not in self._responses:
            try:
                response = self._response_queue.get(timeout=0 if self.ended.is_set() else TIMEOUT_SECONDS)
            except queue.Empty:
                self._end("" if self.ended.is_set() else f"no response for {TIMEOUT_SECONDS:.0f} s")
                response = None
            if response is None:
                raise self.loss_error()
            self._responses[response[0]] = response[1]
        return self._responses.pop(id)

    def _on_disconnect(self, _client: object, _data: object, flags: paho.DisconnectFlags, reason: ReasonCode, _properties: object) -> None:
        if flags.is_disconnect_packet_from_server:
            self._refusal = reason

    def _end(self, reason: str) -> None:
        self._end_reason = self._end_reason or reason
        self.ended.set()
        self._response_queue.put(None)
        if (open_socket := self._client.socket()) is not None:
            with contextlib.suppress(OSError), _raw_socket(open_socket) as raw:
                raw.shutdown(socket.SHUT_RDWR)
