"""Connects to Azure IoT Hub as a device, with messages in both directions, direct methods and the device twin."""

import hashlib
import json
import re
import threading

import aion
import twin
from identity import Identity
from methods import CALLS_TOPIC, DirectMethods
from options import Options
from paho.mqtt.client import MQTTMessage
from provisioning import Assignment, Provisioning
from readymade import template
from readymade.batches import Batch
from readymade.mqtt_bridge import MqttBridge
from readymade.mqtt_connection import MAX_WINDOW, Connection, Message
from readymade.repeats import Deduplicator
from readymade.retry import TryLater
from readymade.service import Service
from readymade.settings import load
from topics import parse_name_and_request_id, properties_of, property_bag

MAX_MESSAGE_BYTES = 256 * 1024  # the body and the properties together
MAX_TOPIC_BYTES = 65_535  # MQTT's limit
MESSAGE_ID = re.compile(r"[A-Za-z0-9_.:-]{1,128}")
SYSTEM_PROPERTIES = {"$.mid": "messageId", "$.cid": "correlationId"}


def message_id(work: aion.Work) -> str:
    """Returns the kanban's id, or its hash if a third-party sender's id is too long or has characters that the hub rejects."""
    return work.id if MESSAGE_ID.fullmatch(work.id) else hashlib.sha256(work.id.encode(errors="replace")).hexdigest()


class IotHub(MqttBridge):
    """Implements all hub features in one process, because the hub allows only one connection per device."""

    def __init__(self, service: Service, settings: Options) -> None:
        super().__init__(service, "the IoT hub")
        self._settings = settings
        parts = dict(part.split("=", 1) for part in settings.get("connectionString", "").strip().split(";") if part)
        self._identity = Identity(settings, parts.get("SharedAccessKey") or settings.get("symmetricKey", ""))
        self._assignment = Assignment(parts.get("HostName", ""), parts.get("DeviceId", ""))
        self._provisioning = None if parts else Provisioning(settings, self._identity, service.here.data_path / ".assignment")
        self._deduplicator = Deduplicator()
        self._methods = DirectMethods()
        self._twin = twin.Twin()
        self._desired_changed = threading.Event()
        self._desired_version: int | None = None

    @property
    def _inbound_topic(self) -> str:
        return f"devices/{self._assignment.device}/messages/devicebound/"

    def deliver(self, batch: Batch) -> None:
        """Sends messages in bulk. Reported properties and method responses are sent singly, after all earlier kanban."""
        messages: dict[aion.Work, Message] = {}
        if self._provisioning:
            self.ensure_connected()  # The topics need the assigned device id.
        for work in batch:
            try:
                if work.kanban.connection_key == "reported":
                    self._send(batch, messages)
                    patch = {name: field for name, field in work.kanban.metadata.items() if name != "azure"}
                    self._twin.report(self.ensure_connected(), template.as_text(patch).encode())
                    batch.delivered(work)
                elif request := self._methods.request_id_of(work):
                    self._send(batch, messages)
                    self._methods.answer(self.ensure_connected(), request, work)
                    batch.delivered(work)
                else:
                    messages[work] = self._to_message(work)
            except aion.GiveUp as refusal:
                batch.give_up(work, str(refusal))
        self._send(batch, messages)

    def _send(self, batch: Batch, messages: dict[aion.Work, Message]) -> None:
        """Publishes `messages` and clears the dict."""
        if not messages:
            return
        connection = self.ensure_connected()
        try:
            connection.publish_all(messages.items(), lambda work, _reason: batch.delivered(work))
        except TryLater:
            # MQTT 3.1.1 can't reject a message, so the hub either closes the connection or does not answer.
            hint = "if this persists, the hub is throttling, or its daily quota is used up until 00:00 UTC"
            raise TryLater(f"{connection.broker} has not confirmed a message; {hint}") from None
        messages.clear()

    def _to_message(self, work: aion.Work) -> Message:
        body = template.json_body(self._settings.get("json"), work)
        properties = {name: template.fill(text, work) for name, text in self._settings.get("properties", {}).items()}
        # The hub can route on the message body only with this content type and encoding.
        properties |= {"$.mid": message_id(work), "$.ct": "application/json", "$.ce": "utf-8"}
        properties["iothub-creation-time-utc"] = template.as_text(template.flow_start(work))
        topic = f"devices/{self._assignment.device}/messages/events/{property_bag(properties)}"
        # The hub disconnects when a message is too large, which would look like a permanent outage.
        size = len(body) + sum(len(f"{name}{value}".encode()) for name, value in properties.items())
        if size > MAX_MESSAGE_BYTES:
            raise aion.GiveUp(f"the message has {size} bytes, but an IoT hub accepts at most {MAX_MESSAGE_BYTES}")
        if len(topic) > MAX_TOPIC_BYTES:
            raise aion.GiveUp(f"the message properties make a topic of {len(topic)} bytes, but MQTT allows {MAX_TOPIC_BYTES}")
        # QoS 1, not retained.
        return Message(topic, body, 1, False)

    def connect(self) -> Connection:
        if not (provisioning := self._provisioning):
            return self._connect_to_hub("mqtts")
        if (assignment := provisioning.assignment()) != self._assignment:
            self._assignment, self._desired_version = assignment, None  # A different device twin has its own version numbers.
        try:
            connection = self._connect_to_hub(provisioning.url.partition(":")[0])
        except TryLater as failure:
            raise provisioning.record_hub_failure(failure) from None
        provisioning.record_hub_success()
        return connection

    def _connect_to_hub(self, scheme: str) -> Connection:
        url = self._settings.get("url", f"{scheme}://{self._assignment.hub}")
        return self._identity.connect_to_hub(url, *self._assignment, self.on_message, clean=not self._settings["messages"])

    def subscribe(self, connection: Connection) -> None:
        for setting, prefix in (("messages", self._inbound_topic), ("methods", CALLS_TOPIC), ("desired", twin.CHANGES_TOPIC)):
            if self._settings.get(setting):
                twin.subscribe(connection, prefix)
        self._desired_changed.set()  # the hub does not queue changes for a disconnected device

    def handle_message(self, connection: Connection, message: MQTTMessage) -> None:
        topic, body = message.topic, bytes(message.payload)
        if topic.startswith(self._inbound_topic):
            self._handle_cloud_message(connection, message)
            return
        connection.acknowledge(message)
        if topic.startswith(CALLS_TOPIC):
            name, request = parse_name_and_request_id(topic.removeprefix(CALLS_TOPIC))
            if name in self._settings.get("methods", ()):
                # A call without a payload has an empty body or null.
                self._methods.begin_call(
                    request, lambda: self.begin_flow(b"{}" if body in (b"", b"null") else body, {"azure": {"method": name}}, name)
                )
            else:
                self._methods.record_unknown(request, name)
        elif topic.startswith(twin.RESPONSES_TOPIC):
            self._twin.on_response(topic, body)
        elif topic.startswith(twin.CHANGES_TOPIC):
            self._desired_changed.set()

    def _handle_cloud_message(self, connection: Connection, message: MQTTMessage) -> None:
        """Starts a flow for a cloud-to-device message. Redeliveries are recognized only if the message has an id (`$.mid`)."""
        body, properties = bytes(message.payload), properties_of(message.topic.removeprefix(self._inbound_topic))
        system = {field: properties[name] for name, field in SYSTEM_PROPERTIES.items() if name in properties}
        origin = {"azure": {**system, "properties": {name: value for name, value in properties.items() if not name.startswith("$.")}}}
        id = json.dumps(origin, sort_keys=True) if properties.get("$.mid") else ""
        self.acknowledge_after(connection, message, self._deduplicator.begin_once(id, body, lambda: self.begin_flow(body, origin, "message")))

    def run_deferred(self, connection: Connection) -> None:
        """Runs periodically while connected: answers calls to unknown methods, and starts a flow for changed desired properties."""
        self._methods.refuse_unknown(connection)
        if self._settings["desired"] and self._desired_changed.is_set():
            # Read all desired properties again, so that the next service never has to merge patches.
            self._desired_changed.clear()
            desired = self._twin.fetch_desired(connection)
            version = desired.pop("$version")
            if version != self._desired_version:
                self.begin_flow(json.dumps(desired).encode(), {"azure": {"version": version}}, "desired")
                self._desired_version = version


def main() -> None:
    settings, service = load(__file__, Options), Service()
    hub = IotHub(service, settings)
    service.run_batches(hub.deliver, hub.stay_connected, MAX_WINDOW)


if __name__ == "__main__":
    main()
