"""Publishes each kanban to an MQTT broker, and starts a flow for each message on the subscribed topics."""

from concurrent.futures import Future
from typing import Any, Literal

import aion
import commands
import topics
from options import Options
from paho.mqtt.client import MQTTMessage
from paho.mqtt.reasoncodes import ReasonCode
from readymade import template, tls
from readymade.batches import Batch
from readymade.mqtt_bridge import MqttBridge
from readymade.mqtt_connection import MAX_INBOUND_IN_FLIGHT, MAX_WINDOW, BrokerRefusalError, Connection, Message, Will, describe_reason
from readymade.repeats import Deduplicator
from readymade.retry import TryLater, one_line
from readymade.service import Service
from readymade.settings import load
from subscriptions import Subscriptions

MAX_TOPIC_BYTES = 65_535  # MQTT's limit
PACKET_OVERHEAD = 24  # maximum bytes of a PUBLISH packet in addition to its topic, payload and id
BATCH_SIZE = 2 * MAX_WINDOW  # the most kanban in a batch; above MAX_WINDOW, because each batch ends by waiting for all acknowledgements
# MQTT reason codes.
NOT_AUTHORIZED = 135
PERMANENT_ERRORS = (144, 149, 153)  # topic name invalid, packet too large, payload format invalid
# Stands for the flow of a skipped message, which must be acknowledged in its turn.
NO_FLOW: Future[str] = Future()
NO_FLOW.set_result("")


def message_id(message: MQTTMessage) -> tuple[str, bool]:
    """Returns the message's deduplication key (empty if it has none), and whether the message may be a duplicate."""
    if id := dict(getattr(message.properties, "UserProperty", ())).get("aion-id"):
        return f"{message.topic}#{id}", True
    # Fall back to the packet id, but only above MAX_INBOUND_IN_FLIGHT. Such an id shows that the broker counts up, and so reuses an id only
    # after 65,535 messages. Other brokers reuse the lowest free id at once, which would make a new message look like a duplicate.
    return f"{message.topic}+{message.mid}" if message.mid > MAX_INBOUND_IN_FLIGHT else "", message.dup


class MqttConnector(MqttBridge):
    """A bridge to any MQTT broker, with user-defined topics."""

    def __init__(self, service: Service, settings: Options) -> None:
        super().__init__(service, "the MQTT broker")
        here = service.here
        self._settings = settings
        self._client_id = settings.get("clientId", f"aion-{here.device}-{here.instance}")
        self._tls = tls.client_context(settings) if settings["url"].startswith(("mqtts:", "wss:")) else None
        if self._tls and "alpn" in settings:
            self._tls.set_alpn_protocols([settings["alpn"]])
        self._subscriptions = Subscriptions(here.data_path, settings)
        self._deduplicator = Deduplicator()

    def publish(self, batch: Batch) -> None:
        """Publishes a batch. After a disconnect, publishing resumes at the first message that the broker has not acknowledged."""
        batch.prepared(commands.deadline)  # commands expire during an outage too
        connection = self.ensure_connected()
        messages = dict(batch.prepared(lambda work: self._to_message(commands.without_limit(work), connection)))

        def on_ack(work: aion.Work, reason: ReasonCode) -> None:
            if not reason.is_failure:
                return batch.delivered(work)
            topic = messages[work].topic
            refusal = f"{connection.broker} refuses a message to '{one_line(topic)}': {describe_reason(reason)}"
            # A forbidden fixed topic is a configuration error, so retry instead of dead-lettering the kanban.
            if reason.value in PERMANENT_ERRORS or (reason.value == NOT_AUTHORIZED and topic != self._settings["publish"]):
                return batch.give_up(work, refusal)
            raise TryLater(refusal)

        try:
            commands.publish_all(batch, messages, connection, on_ack)
        except BrokerRefusalError as error:
            if error.reason.value not in PERMANENT_ERRORS:
                raise
            # The broker does not say which message caused the disconnect. GiveUp bisects the batch until that message is isolated.
            raise aion.GiveUp(f"{connection.broker} rejected the message: {describe_reason(error.reason)}") from None

    def _to_message(self, work: aion.Work, connection: Connection) -> Message:
        settings, id = self._settings, template.header_id(work)
        topic = template.fill(settings["publish"], work, topics.escape_level)
        payload = template.fill(settings["text"], work).encode() if "text" in settings else template.json_body(settings.get("json"), work)
        if not 0 < len(topic.encode()) <= MAX_TOPIC_BYTES:
            raise aion.GiveUp(f"the topic has {len(topic.encode())} bytes, but MQTT allows 1 to {MAX_TOPIC_BYTES}")
        # A broker disconnects when a packet is too large, which would look like a permanent outage.
        size = len(topic.encode()) + len(payload) + len(id) + PACKET_OVERHEAD
        limit = min(filter(None, (connection.max_packet_bytes, settings.get("maxBytes"))), default=size)
        if size > limit:
            raise aion.GiveUp(f"the message has {size} bytes, but {connection.broker} accepts at most {limit}")
        return Message(topic, payload, settings["qos"], settings["retain"], id)

    def connect(self) -> Connection:
        settings = {**self._settings, "clientId": self._client_id}
        will = Will(state["topic"], state["offline"].encode(), state["retain"]) if (state := self._settings.get("will")) else None
        # A subscriber uses a persistent session, so that the broker queues messages while it is disconnected.
        connection = Connection(settings, self._tls, self.on_message, clean=not settings.get("subscribe"), will=will)
        if not connection.session_present:
            self._subscriptions.reset(connection.broker)
            self._deduplicator = Deduplicator()  # packet ids restart in a new session
        self._announce(connection, "online")
        return connection

    def disconnect(self, connection: Connection) -> None:
        self._announce(connection, "offline")
        connection.close()

    def _announce(self, connection: Connection, state: Literal["online", "offline"]) -> None:
        if will := self._settings.get("will"):
            connection.publish(will["topic"], will[state].encode(), 1, will["retain"])

    def subscribe(self, connection: Connection) -> None:
        self._subscriptions.synchronize(connection)

    def run_deferred(self, connection: Connection) -> None:
        self._subscriptions.save_last_messages()

    def stay_connected(self) -> None:
        super().stay_connected()
        self._subscriptions.save_last_messages(is_last_chance=True)

    def handle_message(self, connection: Connection, message: MQTTMessage) -> None:
        if self._subscriptions.is_repeated(message):
            return self.acknowledge_after(connection, message, NO_FLOW)
        body = bytes(message.payload)
        details: dict[str, Any] = {"topic": message.topic, "retained": bool(message.retain)}
        if levels := topics.named_levels(self._settings.get("subscribe", []), message.topic):
            details["levels"] = levels
        id, may_repeat = message_id(message)
        self.acknowledge_after(
            connection, message, self._deduplicator.begin_once(id, body, lambda: self.begin_flow(body, {"mqtt": details}), may_repeat)
        )


def main() -> None:
    settings, service = load(__file__, Options), Service()
    mqtt = MqttConnector(service, settings)
    if "publish" in settings:
        service.run_batches(mqtt.publish, mqtt.stay_connected, BATCH_SIZE)
    else:
        service.run(source=mqtt.stay_connected)


if __name__ == "__main__":
    main()
