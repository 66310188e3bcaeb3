"""A Sparkplug B edge node. Publishes the fields of each kanban as metrics, and starts a flow for each command.

In Sparkplug, an edge node publishes metrics (named values) over MQTT, for itself or for its devices. A session lasts for one connection. In
it, the node and each device first send a birth message with all their metrics, then only changes, and a death message when they go offline.
Hosts are the applications that read the metrics and send commands. With the setting `primaryHost`, the node publishes only while that host
is online.

`Session.advance` sends the messages that are due, and returns whether data may be published. `connect`, `subscribe`,
`run_deferred`, `disconnect` and `handle_message` are callbacks of MqttBridge. `handle_message` must not wait for the broker. It therefore
leaves the sending of birth and death messages to `run_deferred`, which runs several times a second.
"""

import contextlib
import itertools
import json
import logging
import os
import threading

import aion
from backlog import Backlog
from metrics import MetricMapping, timestamp_of
from options import Options
from paho.mqtt.client import MQTTMessage
from payload import Metric, decode
from readymade import outage_log, template, tls
from readymade.batches import Batch
from readymade.identity import MachineId, machine_of
from readymade.mqtt_bridge import MqttBridge
from readymade.mqtt_connection import MAX_WINDOW, Connection, MqttUnreachableError
from readymade.retry import TryLater, one_line
from readymade.service import Service
from readymade.settings import load
from session import NAMESPACE, NODE, REBIRTH, DeviceValues, Session, now_ms, topic

MAX_DEVICES = 1_000  # each device keeps its values in memory, and sends a birth message in every session
MAX_DEVICE_ID_CHARS = 256
MAX_MACHINES = 10_000  # bounds the memory if `machine.name` holds something else, such as a serial number

log = logging.getLogger("readymade")


class EdgeNode(MqttBridge):
    """The edge node. It keeps the current values across sessions."""

    def __init__(self, service: Service, settings: Options) -> None:
        super().__init__(service, "the MQTT broker")
        self._settings = settings
        # Every Sparkplug broker speaks MQTT 3.1.1.
        self._mqtt_settings = {"clientId": f"aion-{settings['group']}-{settings['node']}", "version": "3.1.1", **settings}
        self._tls = tls.client_context(settings) if settings["url"].startswith(("mqtts:", "wss:")) else None
        self._metrics = MetricMapping(settings["metrics"])
        self._values: DeviceValues = {NODE: {} if "device" in settings else self._metrics.without_values(now_ms())}
        self._backlog = Backlog()
        self._publish_lock = threading.Lock()
        self._session: Session
        self._senders: dict[str, tuple[str, MachineId | None]] = {}  # the origin of each device's last kanban
        self._last_readings: dict[str, dict[str, dict[str, Metric]]] = {}  # by machine, device and name
        self._absent_since: dict[str, int] = {}  # the start of each machine's outage, in epoch milliseconds
        self._filtering_senders = os.environ.get("AION_FILTERING_SENDERS", "").split()
        self._sporadic_metrics: set[str] = set()  # those that such a sender supplies. A machine's next reading may not renew them
        self._state_topic = f"{NAMESPACE}/STATE/{settings['primaryHost']}" if "primaryHost" in settings else ""
        self._host_online_since = 0.0
        # bdSeq numbers the sessions, so that a host can match a death message (the MQTT will) to its birth message. Persist it, because
        # the previous process's will may arrive after this process's birth message.
        self._bd_seq_file = service.here.data_path / ".bdSeq"
        try:
            self._bd_seq = (int(self._bd_seq_file.read_text()) + 1) % 256
        except (OSError, ValueError):
            self._bd_seq = 0

    def deliver(self, batch: Batch) -> None:
        """Publishes the metrics that these kanban change, and returns once the broker has received them."""
        self._backlog.waiting_since = timestamp_of(next(iter(batch)))
        connection, session = self.ensure_connected(), self._session
        if session.connection is not connection:
            raise connection.loss_error()
        while batch:
            with self._publish_lock:
                self._deliver_window(session, batch)

    def _deliver_window(self, session: Session, batch: Batch) -> None:
        """Publishes up to `session.window` kanban, and marks them as delivered once the broker has received them."""
        window = list(itertools.islice(batch, session.window))
        if not session.advance(self._values):
            raise session.host_offline_error()
        confirmed, sent, refused = (dict(self._values), dict(self._senders), dict(self._absent_since)), [], []
        try:
            for work in window:
                try:
                    self._publish_kanban(session, work)
                    sent.append(work)
                except aion.GiveUp as refusal:
                    refused.append((work, str(refusal)))
            session.confirm()
        except TryLater:
            # Roll back, so that the next birth messages contain only confirmed values. These kanban are then sent again.
            self._values, self._senders, self._absent_since = confirmed
            raise
        self._backlog.record_delivery(timestamp_of(window[-1]), len(batch), now_ms())
        for work in sent:
            batch.delivered(work)
        for work, reason in refused:
            batch.give_up(work, reason)
        session.advance(self._values)  # `run_deferred` may never find a pause between kanban

    def _publish_kanban(self, session: Session, work: aion.Work) -> None:
        # AION sends the records of outages, and "offline" is a route of the user's. Any other kanban carries values.
        if work.kanban.connection_key == outage_log.KEY:
            self._publish_outage(session, work)
        elif work.kanban.connection_key != "offline":
            if metrics := self._metrics.of_kanban(work):
                self._publish_reading(session, self._device(work), metrics, work)
        elif "device" not in self._settings:
            # Publish nulls instead of a node death, which would take all the node's machines offline.
            self._publish(session, NODE, self._metrics.of_offline(work))
        else:
            for device in self._offline_devices(work):
                self._senders.pop(device, None)
                for devices in self._last_readings.values():
                    devices.pop(device, None)  # only a new kanban may revive it
                self._publish_death(session, device)

    def _publish_reading(self, session: Session, device: str, metrics: list[Metric], work: aion.Work) -> None:
        self._publish(session, device, metrics)
        self._senders[device] = work.sender, (machine := machine_of(work))
        if work.sender in self._filtering_senders:
            self._sporadic_metrics.update(metric.name for metric in metrics)
        if machine and (machine.text() in self._last_readings or len(self._last_readings) < MAX_MACHINES):
            self._last_readings.setdefault(machine.text(), {}).setdefault(device, {}).update((metric.name, metric) for metric in metrics)
            # The record of an outage may overtake the last readings, which pass through other microservices.
            if metrics[0].timestamp <= self._absent_since.get(machine.text(), 0):
                self._withdraw(session, machine.text(), now_ms())

    def _publish_outage(self, session: Session, work: aion.Work) -> None:
        entry, at = work.kanban.metadata[outage_log.KEY], timestamp_of(work)
        if entry["open"]:
            self._absent_since[entry["machine"]] = at
            self._withdraw(session, entry["machine"], at)
        elif since := self._absent_since.pop(entry["machine"], 0):
            # Restore the values that no new reading will replace. A machine that has returned with the same values may send none.
            is_unchanged = since >= entry["lastReading"] > 0
            for device, metrics in self._last_readings.get(entry["machine"], {}).items():
                withdrawn = (metric for metric in metrics.values() if metric.timestamp <= since)
                if held := [metric._replace(timestamp=at) for metric in withdrawn if is_unchanged or metric.name in self._sporadic_metrics]:
                    self._publish(session, device, held)
                    session.refreshed_at[device] = at

    def _withdraw(self, session: Session, machine: str, timestamp: int) -> None:
        """Publishes the death of a machine's devices. Where other machines supply metrics too, only its own become null."""
        for device, metrics in self._last_readings.get(machine, {}).items():
            if device != NODE and all(name in metrics or metric.value is None for name, metric in self._values.get(device, {}).items()):
                self._publish_death(session, device)
            else:
                self._publish(session, device, [metric._replace(value=None, timestamp=timestamp) for metric in metrics.values()])

    def _publish_death(self, session: Session, device: str) -> None:
        self._values.pop(device, None)
        session.publish_death(device)

    def _publish(self, session: Session, device: str, metrics: list[Metric]) -> None:
        if device not in self._values and len(self._values) > MAX_DEVICES:
            raise aion.GiveUp(f"'{device}' would exceed the limit of {MAX_DEVICES} devices; check the setting 'device'")
        timestamp = metrics[0].timestamp
        if (current := self._values.get(device)) is None:
            self._values[device] = self._metrics.without_values(timestamp) | {metric.name: metric for metric in metrics}
            if not session.advance(self._values):  # the device's birth message carries these values
                raise session.host_offline_error()
            changed = metrics if session.predates_birth(device, timestamp) else []  # the host may have ignored them in the birth
        elif changed := [metric for metric in metrics if metric.value != current[metric.name].value]:
            self._values[device] = current | {metric.name: metric for metric in changed}
        session.publish_data(device, changed, self._values[device].values(), timestamp)

    def _offline_devices(self, work: aion.Work) -> list[str]:
        """Returns the devices to which an `offline` kanban applies.

        If the kanban lacks the fields that name a device, uses the devices whose last kanban came from the same machine or sender.
        """
        # The fields of the required placeholders in `device`. Group 2 is the question mark of an optional one.
        names = [match[1] for match in template.PLACEHOLDER.finditer(self._settings["device"]) if not match[2]]
        if all(template.value(f"{{{name}?}}", work) is not None for name in names):
            return [self._device(work)]
        offline_machine = machine_of(work)
        return [
            device
            for device, (sender, machine) in self._senders.items()
            if (machine.text() == offline_machine.text() if machine and offline_machine else sender == work.sender)
        ]

    def _device(self, work: aion.Work) -> str:
        if "device" not in self._settings:
            return NODE
        machine = machine_of(work)  # a machine's identity may be `source/unit`, but a device id allows no slash
        device = template.fill(self._settings["device"], work, lambda text: machine.text(".") if machine and text == machine.text() else text)
        if not (0 < len(device) <= MAX_DEVICE_ID_CHARS and device.isprintable()) or set(device) & set("/+#"):
            raise aion.GiveUp(f"'{one_line(device or ' ')}' is not a device id: use 1 to {MAX_DEVICE_ID_CHARS} printable characters without / + #")
        return device

    def connect(self) -> Connection:
        settings, bd_seq = self._settings, self._bd_seq
        with contextlib.suppress(OSError):  # a full disk must not keep the node offline
            self._bd_seq_file.parent.mkdir(parents=True, exist_ok=True)
            self._bd_seq_file.write_text(str(bd_seq))
        self._bd_seq = (bd_seq + 1) % 256
        try:
            self._session = Session(
                settings, bd_seq, self._backlog, lambda will: Connection(self._mqtt_settings, self._tls, self.on_message, clean=True, will=will)
            )
        except MqttUnreachableError:
            self._bd_seq = bd_seq  # bdSeq counts CONNECT packets, and none was sent
            raise
        connection = self._session.connection
        for topic_filter in filter(None, (topic(settings, "CMD"), topic(settings, "CMD", "+") if "device" in settings else "", self._state_topic)):
            if connection.subscribe(topic_filter, 1).is_failure:
                connection.close()
                raise TryLater(f"{connection.broker} refuses the subscription to '{topic_filter}'; check the permissions on the broker")
        connection.round_trip()  # ensures that the primary host's retained state has arrived
        return connection

    def subscribe(self, connection: Connection) -> None:
        if self._state_topic and not self._session.is_host_online:
            log.info("the edge node is waiting for the primary host to report online on the topic %s", self._state_topic)

    def run_deferred(self, connection: Connection) -> None:
        with self._publish_lock:
            if (session := self._session).connection is connection and not connection.ended.is_set():
                session.advance(self._values)

    def disconnect(self, connection: Connection) -> None:
        with self._publish_lock:
            self._session.end()

    def handle_message(self, connection: Connection, message: MQTTMessage) -> None:
        connection.acknowledge(message)  # the session is clean, so the broker would not send it again
        try:
            if message.topic == self._state_topic:
                self._on_host_state(bytes(message.payload))
            else:
                self._on_command(connection, message)
        except (ValueError, RecursionError) as error:
            log.warning("ignored a message on the topic %s: %s", one_line(message.topic), one_line(error))

    def _on_host_state(self, payload: bytes) -> None:
        match json.loads(payload) if payload.lstrip().startswith(b"{") else None:
            case {"online": bool(online), "timestamp": int(timestamp) | float(timestamp)}:
                # An older timestamp belongs to the delayed will of a session that the host has since replaced.
                if timestamp >= self._host_online_since:
                    self._host_online_since = timestamp if online else self._host_online_since
                    self._session.set_host_online(online)
            case _:
                raise ValueError("it is not JSON with 'online' and 'timestamp', as Sparkplug 3.0 demands")

    def _on_command(self, connection: Connection, message: MQTTMessage) -> None:
        if message.retain:
            raise ValueError("it is a retained command, which every new session would repeat")
        try:
            metrics = decode(bytes(message.payload))
        except ValueError as error:
            raise ValueError(f"it is not a Sparkplug B payload, because {error}") from None
        # The topic is NAMESPACE/group/verb/node/device. A command for the node has no device, which gives NODE, the empty string.
        device = "".join(message.topic.split("/")[4:])
        if device == NODE and any(metric.name == REBIRTH and metric.value == 1 for metric in metrics):
            self._session.request_rebirth()
        if not (metrics := [metric for metric in metrics if device != NODE or metric.name != REBIRTH]):
            return
        if not self._values.get(device):
            raise ValueError("the device is not online" if device else "the metrics belong to the devices, not to the edge node")
        origin = {"sparkplug": {"device": device} if device else {}}
        self.begin_flow(json.dumps(self._metrics.of_command(metrics)).encode(), origin, "command")


def main() -> None:
    settings, service = load(__file__, Options), Service()
    node = EdgeNode(service, settings)
    service.run_batches(node.deliver, node.stay_connected, MAX_WINDOW)


if __name__ == "__main__":
    main()
