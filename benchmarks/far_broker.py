"""The measurements of `benchmarks/ready-made far-broker`, on an AION that runs. Arguments: the number of kanban, the base of AION's ports."""

import json
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from conftest import Proxy
from far_link import ROUND_TRIP, far_port, post, reading
from paho.mqtt import client as paho
from ready_made import HOST, PORTS, SECONDS, apply, listens, mqtt_client, server, until

KANBAN = int(SECONDS)
WARM_UP = 200  # messages that are not timed, while the window grows
# In MQTT 5 Mosquitto announces that it takes 20 unconfirmed messages. In 3.1.1 it can't, and `mqtt` keeps 100.
WINDOWS = {"5": 20, "3.1.1": 100}


class Arrivals:
    """Subscribes at the broker itself."""

    def __init__(self, topic: str) -> None:
        self._got: list[tuple[int, float]] = []
        self._client, subscribed = mqtt_client(), threading.Event()
        self._client.on_message = lambda _client, _data, message: self._got.append((json.loads(message.payload)["n"], time.monotonic()))
        self._client.on_subscribe = lambda *_: subscribed.set()
        self._client.subscribe(topic, 0)
        until(subscribed.is_set, "the subscription")

    def rate(self) -> float:
        """Messages a second, once all have arrived."""
        until(lambda: len(self._got) >= KANBAN, "all messages")
        self._client.disconnect()
        if sorted(n for n, _ in self._got) != list(range(KANBAN)):
            raise SystemExit("messages were lost or repeated")
        return (KANBAN - 1 - WARM_UP) / (self._got[-1][1] - self._got[WARM_UP][1])


def bare(version: str, port: int) -> float:
    arrivals = Arrivals(topic := f"bare/{version}")
    client = paho.Client(paho.CallbackAPIVersion.VERSION2, protocol=paho.MQTTv5 if version == "5" else paho.MQTTv311)
    client.max_inflight_messages = WINDOWS[version]
    client.connect(HOST, port)
    client.socket().setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)  # type: ignore[union-attr]
    client.loop_start()
    until(client.is_connected, "the connection")
    for n in range(KANBAN):
        client.publish(topic, reading(n), 1)
    rate = arrivals.rate()
    client.disconnect()
    return rate


def aion(version: str, port: int) -> float:
    """The backlog gathers while the broker is away."""
    arrivals = Arrivals(topic := f"aion/{version}")
    with Proxy(port) as link:
        link.away = True
        cloud = {"readyMade": {"mqtt": {"url": f"mqtt://{HOST}:{link.port}", "version": version, "publish": topic}}}
        apply({"press": {"readyMade": {"webhook": {"listen": PORTS["webhook"]}}, "nextService": {"default": [{"name": "cloud"}]}}, "cloud": cloud})
        until(lambda: link.refused and listens(PORTS["webhook"]), "both ready-mades")
        with ThreadPoolExecutor(16) as callers:
            list(callers.map(post, range(KANBAN)))
        link.away = False
        rate = arrivals.rate()
        # The last confirms are still on their way. Without them, those kanban would come again in the next row.
        time.sleep(20 * ROUND_TRIP)
        return rate


with server("mqtt"):
    far = far_port(PORTS["mqtt"])
    print(f"| a backlog of {KANBAN} to Mosquitto, round trip {ROUND_TRIP * 1000:.0f} ms | window | `mqtt`, kanban/s | bare paho | ratio |")
    print("|---|---|---|---|---|")
    for protocol, window in WINDOWS.items():
        library, rate = bare(protocol, far), aion(protocol, far)
        print(f"| MQTT {protocol} | {window} | {rate:.0f} | {library:.0f} | {rate / library:.2f} x |", flush=True)
