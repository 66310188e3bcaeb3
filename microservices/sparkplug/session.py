"""One Sparkplug session: the connection with its will, and the birth, data and death messages."""

import logging
import threading
import time
from collections.abc import Callable, Sequence

from options import Options
from payload import Metric, encode
from readymade.mqtt_connection import MAX_WINDOW, Connection, Will
from readymade.retry import TryLater

NAMESPACE = "spBv1.0"
# The name of the metric with which a host requests new birth messages.
REBIRTH = "Node Control/Rebirth"
NODE = ""  # the device id that stands for the edge node itself
DeviceValues = dict[str, dict[str, Metric]]
"""The current metrics by their names, for the node and for each device that is online."""

log = logging.getLogger("readymade")


def now_ms() -> int:
    """Returns the current time in epoch milliseconds."""
    return time.time_ns() // 1_000_000


def topic(settings: Options, verb: str, device: str = NODE) -> str:
    """Returns the topic for a BIRTH, DATA, DEATH or CMD message."""
    group, node = settings["group"], settings["node"]
    return f"{NAMESPACE}/{group}/D{verb}/{node}/{device}" if device else f"{NAMESPACE}/{group}/N{verb}/{node}"


class Session:
    """Publishes in the order that the specification demands. A method that publishes or confirms raises TryLater when the connection is
    lost.
    """

    def __init__(self, settings: Options, bd_seq: int, connect: Callable[[Will], Connection]) -> None:
        self._settings = settings
        self._bd_seq = Metric("bdSeq", "Int64", bd_seq, now_ms())
        self._death = Will(topic(settings, "DEATH"), encode([self._bd_seq], now_ms(), None), retain=False)
        self._seq = 0
        # The devices whose birth message has been sent.
        self._online_devices: set[str] = set()
        self._rebirth_requested = threading.Event()
        self.is_host_online = "primaryHost" not in settings
        # Whether the primary host (the main SCADA system) went offline during this session. The session must then end.
        self._has_host_left = False
        self.window = 1
        """The number of kanban per `confirm`. It starts at 1, so that an unstable link still delivers some, and doubles up to MAX_WINDOW.
        """
        self.connection = connect(self._death)

    def request_rebirth(self) -> None:
        """Requests new birth messages before any further data. May be called from any thread."""
        self._rebirth_requested.set()

    def set_host_online(self, online: bool) -> None:
        """Records the state of the primary host. May be called from any thread."""
        self._has_host_left |= self.is_host_online and not online
        self.is_host_online = online

    def advance(self, values: DeviceValues) -> bool:
        """Sends any birth or death messages that are due. Returns whether data may be published."""
        if self._has_host_left and not self.connection.ended.is_set():
            log.warning("the primary host '%s' has gone offline; kanban wait until it is back", self._settings["primaryHost"])
            self.end()
        if self._has_host_left or not self.is_host_online:
            return False
        if self._rebirth_requested.is_set():
            self._rebirth_requested.clear()
            self._online_devices.clear()
        if NODE not in self._online_devices:
            self._seq = 0
            self._publish_birth(NODE, [self._bd_seq, Metric(REBIRTH, "Boolean", False, now_ms()), *values[NODE].values()])
        if len(self._online_devices) < len(values):
            for device in values:
                if device not in self._online_devices:
                    self._publish_birth(device, list(values[device].values()))
        return True

    def publish_data(self, device: str, metrics: Sequence[Metric]) -> None:
        """Publishes metrics of a device whose birth message has been sent."""
        self._publish("DATA", device, metrics)

    def publish_death(self, device: str) -> None:
        """Publishes a device's death message, if its birth message was sent."""
        if device in self._online_devices:
            self._online_devices.remove(device)
            self._publish("DEATH", device, [])

    def confirm(self) -> None:
        """Waits until the broker has received everything published. Raises TryLater if the primary host has gone offline meanwhile."""
        # Sparkplug demands QoS 0, which has no acknowledgement.
        self.connection.round_trip()
        if self._has_host_left:
            raise self.host_offline_error()
        self.window = min(2 * self.window, MAX_WINDOW)

    def host_offline_error(self) -> TryLater:
        """Returns the exception that reports the primary host as offline."""
        return TryLater(f"the primary host '{self._settings['primaryHost']}' is offline")

    def end(self) -> None:
        """Publishes the node's death message and disconnects. The broker discards the will on a clean disconnect."""
        # QoS 1, not retained.
        self.connection.publish(self._death.topic, self._death.payload, 1, False)
        self.connection.close()

    def _publish_birth(self, device: str, metrics: Sequence[Metric]) -> None:
        self._publish("BIRTH", device, metrics)
        self._online_devices.add(device)

    def _publish(self, verb: str, device: str, metrics: Sequence[Metric]) -> None:
        payload = encode(metrics, now_ms(), self._seq)
        self._seq = (self._seq + 1) % 256
        # QoS 0, not retained.
        self.connection.publish(topic(self._settings, verb, device), payload, 0, False)
