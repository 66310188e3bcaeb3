"""One Sparkplug session: the connection with its will, and the birth, data and death messages.

A host such as Ignition marks metrics as stale with the time of a death message, and then ignores older timestamps. Current values therefore
get the present time in a birth. Values from before the birth go as historical, and the device is behind until its latest values follow as
current.
"""

import logging
import threading
import time
from collections.abc import Callable, Iterable, Sequence

from backlog import CURRENT_MS, Backlog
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

    def __init__(self, settings: Options, bd_seq: int, backlog: Backlog, connect: Callable[[Will], Connection]) -> None:
        self._settings = settings
        self._bd_seq = Metric("bdSeq", "Int64", bd_seq, now_ms())
        self._death = Will(topic(settings, "DEATH"), encode([self._bd_seq], now_ms(), None), retain=False)
        self._seq = 0
        self._backlog = backlog
        # The devices whose birth message has been sent, each with the time before which its values are historical.
        self._online_devices: dict[str, int] = {}
        self._last_birth_or_death = 0
        self._devices_behind: set[str] = set()
        # The timestamp that each device's metrics last got together. A host would ignore a current value with an older one.
        self.refreshed_at: dict[str, int] = {}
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
        """Sends any birth or death messages that are due, and the latest values after a backlog. Returns whether data may be published."""
        if self._has_host_left and not self.connection.ended.is_set():
            log.warning("the primary host '%s' has gone offline; kanban wait until it is back", self._settings["primaryHost"])
            self.end()
        if self._has_host_left or not self.is_host_online:
            return False
        if self._rebirth_requested.is_set():
            self._rebirth_requested.clear()
            self._online_devices.clear()
        now = now_ms()
        if NODE not in self._online_devices:
            self._publish_births(values, now)
        if len(self._online_devices) < len(values):
            for device in values:
                if device not in self._online_devices:
                    self._publish_birth(device, list(values[device].values()))
        if self._devices_behind and self._backlog.has_ended(now):
            for device in sorted(self._devices_behind):
                self._publish("DATA", device, self._refresh(device, values[device].values(), now))
        return True

    def publish_data(self, device: str, changed: Sequence[Metric], latest: Iterable[Metric], timestamp: int) -> None:
        """Publishes the changes of one kanban, for a device whose birth message has been sent. `latest` has all the device's metrics."""
        is_behind, earliest = device in self._devices_behind, self.refreshed_at.get(device, 0) + 1
        if self.predates_birth(device, timestamp) or (is_behind and now_ms() - timestamp > CURRENT_MS):
            metrics = [metric._replace(is_historical=True) for metric in changed]
            if metrics and not is_behind:
                self._devices_behind.add(device)
                self._backlog.restart(now_ms())
        elif is_behind:
            metrics = self._refresh(device, latest, max(timestamp, earliest))
        else:
            metrics = [metric._replace(timestamp=earliest) for metric in changed] if timestamp < earliest <= now_ms() else list(changed)
        if metrics:
            self._publish("DATA", device, metrics)

    def predates_birth(self, device: str, timestamp: int) -> bool:
        """Returns whether a value is from a time in which the host may have marked this online device as stale."""
        return timestamp < self._online_devices[device]

    def publish_death(self, device: str) -> None:
        """Publishes a device's death message, if its birth message was sent."""
        if device in self._online_devices:
            del self._online_devices[device]
            self.refreshed_at.pop(device, None)
            self._devices_behind.discard(device)
            self._publish("DEATH", device, [])
            self._last_birth_or_death = now_ms()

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

    def _publish_births(self, values: DeviceValues, now: int) -> None:
        """Publishes all birth messages, the node's first. Values that a backlog is about to replace keep their timestamps."""
        self._seq, self._last_birth_or_death = 0, now
        if self._backlog.is_waiting(now):
            self._devices_behind = {device for device, metrics in values.items() if metrics}
            self._backlog.restart(now)
        for device, latest in values.items():
            metrics = list(latest.values()) if device in self._devices_behind else self._refresh(device, latest.values(), now)
            controls = [self._bd_seq._replace(timestamp=now), Metric(REBIRTH, "Boolean", False, now)] if device == NODE else []
            self._publish_birth(device, controls + metrics)

    def _refresh(self, device: str, latest: Iterable[Metric], timestamp: int) -> list[Metric]:
        """Returns a device's metrics as the current ones at this time."""
        self._devices_behind.discard(device)
        self.refreshed_at[device] = timestamp
        return [metric._replace(timestamp=timestamp) for metric in latest]

    def _publish_birth(self, device: str, metrics: Sequence[Metric]) -> None:
        self._publish("BIRTH", device, metrics)
        self._online_devices[device] = self._last_birth_or_death

    def _publish(self, verb: str, device: str, metrics: Sequence[Metric]) -> None:
        payload = encode(metrics, now_ms(), self._seq)
        self._seq = (self._seq + 1) % 256
        # QoS 0, not retained.
        self.connection.publish(topic(self._settings, verb, device), payload, 0, False)
