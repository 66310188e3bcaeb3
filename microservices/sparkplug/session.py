"""One Sparkplug session: from a connection with its will, through births and data, to the death."""

import logging
import threading
import time
from collections.abc import Callable, Sequence

from options import Options
from payload import Metric, encode
from readymade.mqtt_connection import MAX_WINDOW, Connection, Will
from readymade.retry import TryLater

NAMESPACE = "spBv1.0"
REBIRTH = "Node Control/Rebirth"
NODE = ""  # in place of a device's id: the edge node itself
Values = dict[str, dict[str, Metric]]
"""The current metrics by their names, for the node and for each device that is online."""

log = logging.getLogger("readymade")


def now() -> int:
    """Milliseconds since the epoch."""
    return time.time_ns() // 1_000_000


def topic(settings: Options, verb: str, device: str = NODE) -> str:
    """The topic of BIRTH, DATA, DEATH or CMD."""
    group, node = settings["group"], settings["node"]
    return f"{NAMESPACE}/{group}/D{verb}/{node}/{device}" if device else f"{NAMESPACE}/{group}/N{verb}/{node}"


class Session:
    """Publishes in the order that the specification demands. Each call raises TryLater when the connection is lost."""

    def __init__(self, settings: Options, bd_seq: int, connect: Callable[[Will], Connection]) -> None:
        self._settings = settings
        self._bd_seq = Metric("bdSeq", "Int64", bd_seq, now())
        self._death = Will(topic(settings, "DEATH"), encode([self._bd_seq], now(), None), retain=False)
        self._seq = 0
        self._born: set[str] = set()
        self._rebirth = threading.Event()
        self.host_online = "primaryHost" not in settings
        self._host_left = False
        self.window = 1
        """Kanban for one `confirm`. It doubles with each, so a link that is often cut still gets some through."""
        self.connection = connect(self._death)

    def request_rebirth(self) -> None:
        """The births are sent before any further data. On any thread."""
        self._rebirth.set()

    def host_is(self, online: bool) -> None:
        """Takes the state of the primary host. On any thread."""
        self._host_left |= self.host_online and not online
        self.host_online = online

    def advance(self, values: Values) -> bool:
        """Sends the births or the death that are due. Returns whether data may follow."""
        if self._host_left and not self.connection.ended.is_set():
            log.warning("the primary host '%s' has gone offline; kanban wait until it is back", self._settings["primaryHost"])
            self.end()
        if self._host_left or not self.host_online:
            return False
        if self._rebirth.is_set():
            self._rebirth.clear()
            self._born.clear()
        if NODE not in self._born:
            self._seq = 0
            self._birth(NODE, [self._bd_seq, Metric(REBIRTH, "Boolean", False, now()), *values[NODE].values()])
        if len(self._born) < len(values):
            for device in values:
                if device not in self._born:
                    self._birth(device, list(values[device].values()))
        return True

    def data(self, device: str, metrics: Sequence[Metric]) -> None:
        """Publishes metrics of a device that is born."""
        self._publish("DATA", device, metrics)

    def device_death(self, device: str) -> None:
        """Does nothing for a device that is not born."""
        if device in self._born:
            self._born.remove(device)
            self._publish("DEATH", device, [])

    def confirm(self) -> None:
        """Returns when the broker has all that was published, and has not said meanwhile that the primary host is gone."""
        # Sparkplug demands QoS 0, which has no acknowledgement.
        self.connection.round_trip()
        if self._host_left:
            raise self.host_offline()
        self.window = min(2 * self.window, MAX_WINDOW)

    def host_offline(self) -> TryLater:
        """Why no data may be sent."""
        return TryLater(f"the primary host '{self._settings['primaryHost']}' is offline")

    def end(self) -> None:
        """The broker drops the will when a client says goodbye, so the node publishes its death itself."""
        self.connection.publish(self._death.topic, self._death.payload, 1, False)
        self.connection.close()

    def _birth(self, device: str, metrics: Sequence[Metric]) -> None:
        self._publish("BIRTH", device, metrics)
        self._born.add(device)

    def _publish(self, verb: str, device: str, metrics: Sequence[Metric]) -> None:
        payload = encode(metrics, now(), self._seq)
        self._seq = (self._seq + 1) % 256
        self.connection.publish(topic(self._settings, verb, device), payload, 0, False)
