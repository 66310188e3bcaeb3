"""Tests the recipes of docs/guides/clouds.md. Each cloud is simulated by Mosquitto with its limits, behind a TLS server with its rules.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. A recipe is a YAML example of the MQTT connector's settings.
"""

import contextlib
import getpass
import json
import queue
import re
import select
import socket
import ssl
import subprocess
import threading
from pathlib import Path
from types import SimpleNamespace
from typing import NamedTuple
from urllib.parse import urlsplit

import pytest
import yaml
from conftest import WAIT_SECONDS, free_port, is_listening, require_program, server
from paho.mqtt import client as paho

PAGE = Path(__file__).parents[2] / "docs" / "guides" / "clouds.md"


class Cloud(NamedTuple):
    """A cloud's rules for clients. `certificate` requires a client certificate, and `in_connect` has bytes that the CONNECT packet must contain."""

    port: int
    max_packet: int
    alpn: str | None = None
    certificate: bool = True
    in_connect: tuple[bytes, ...] = ()


CLOUDS = {
    "AWS IoT Core": Cloud(443, 128 * 1024, alpn="x-amzn-mqtt-ca"),
    "Azure Event Grid": Cloud(8883, 512 * 1024, in_connect=(b"\x00\x07press-7\x00\x07press-7",)),  # client id and user
    "EMQX Cloud": Cloud(8883, 1024 * 1024, certificate=False, in_connect=(b"\x00\x07press-7\x00\x06sesame",)),
}


@pytest.fixture(scope="module")
def pem(tmp_path_factory):
    """Creates a certificate with a host name, because a client sends SNI only for host names."""
    folder = tmp_path_factory.mktemp("cloud")
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=press-7 -addext subjectAltName=DNS:localhost"
    usage = "-addext keyUsage=digitalSignature,keyCertSign -out cert.pem -keyout key.pem"
    subprocess.run([require_program("openssl", "openssl"), *request.split(), *usage.split()], cwd=folder, check=True, capture_output=True)
    return folder / "cert.pem", folder / "key.pem"


@contextlib.contextmanager
def front(cloud, pem, serve):
    """Yields the port of a TLS server that calls `serve` with the socket and CONNECT packet of each client that meets the cloud's rules."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*pem)
    context.load_verify_locations(pem[0])
    context.verify_mode = ssl.CERT_REQUIRED if cloud.certificate else ssl.CERT_NONE
    context.sni_callback = lambda _socket, name, _context: None if name == "localhost" else ssl.ALERT_DESCRIPTION_UNRECOGNIZED_NAME
    context.set_alpn_protocols([cloud.alpn or "mqtt"])

    def admit(raw):
        with contextlib.suppress(OSError), context.wrap_socket(raw, server_side=True) as client:
            connect = client.recv(65_536)
            if client.selected_alpn_protocol() == cloud.alpn and all(part in connect for part in cloud.in_connect):
                serve(client, connect)

    def accept():
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=admit, args=(listener.accept()[0],), daemon=True).start()

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=accept, daemon=True).start()
        yield listener.getsockname()[1]
        listener.shutdown(socket.SHUT_RDWR)


@contextlib.contextmanager
def simulated_cloud(cloud, pem, folder):
    """Yields the cloud's TLS port, and `next`, which returns the next reading that it received. One retained order awaits the connector."""
    port, received = free_port(), queue.Queue()
    lines = [f"user {getpass.getuser()}", "allow_anonymous true", f"max_packet_size {cloud.max_packet}", f"listener {port} 127.0.0.1", "max_qos 1"]
    (folder / "conf").write_text("\n".join(lines) + "\n")

    def forward(client, connect):
        with socket.create_connection(("127.0.0.1", port)) as broker:
            broker.sendall(connect)
            while True:
                source = select.select([client, broker], [], [])[0][0]
                if not (data := source.recv(65_536)):
                    return
                (broker if source is client else client).sendall(data)

    with server([require_program("mosquitto", "mosquitto"), "-c", folder / "conf"], lambda: is_listening(port)), front(cloud, pem, forward) as secure:
        client = paho.Client(paho.CallbackAPIVersion.VERSION2)
        client.on_message = client.on_subscribe = lambda _client, _data, message, *_: received.put(message)
        client.connect("127.0.0.1", port)
        client.publish("plant/press-7/orders", '{"order": 1}', 1, retain=True)
        client.subscribe("plant/press-7/readings", 1)
        client.loop_start()
        received.get(timeout=WAIT_SECONDS)
        yield SimpleNamespace(port=secure, next=lambda: json.loads(received.get(timeout=WAIT_SECONDS).payload))
        client.disconnect()
        client.loop_stop()


def recipe(name, pem, port):
    """Returns the settings under this heading of the guide, with the test's secrets and address."""
    block = re.search(rf"^## {name}$.*?```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL | re.MULTILINE)[1]
    settings = yaml.safe_load(block)["microservices"]["cloud"]["readyMade"]["mqtt"]
    assert urlsplit(settings["url"]).port == CLOUDS[name].port
    secrets = {"${secret:certificate}": pem[0].read_text(), "${secret:key}": pem[1].read_text(), "${secret:mqtt}": "sesame"}
    filled = {key: secrets.get(str(value), value) for key, value in settings.items()}
    return filled | {"url": f"mqtts://localhost:{port}", "ca": pem[0].read_text()}


@pytest.mark.parametrize("name", CLOUDS)
def test_recipe_works_in_both_directions_and_dead_letters_oversized_messages(device, pem, tmp_path, name):
    with simulated_cloud(CLOUDS[name], pem, tmp_path) as cloud:
        limit = CLOUDS[name].max_packet
        fitting = {"text": "x" * (limit - 1000)}
        device.start("mqtt", recipe(name, pem, cloud.port) | {"text": "{$metadata}{more?}{more?}"})
        # The template repeats `more`, so the message has it three times and exceeds the limit.
        large = device.put({"more": "x" * (limit // 3)})
        device.put(fitting)
        assert cloud.next() == fitting
        # The retained order from the cloud.
        assert device.take()["metadata"]["order"] == 1
        id, reason = device.take_dead()
        assert id == large and f"at most {limit}" in reason


def test_aws_refuses_clients_on_port_443_without_alpn(device, pem, tmp_path):
    with simulated_cloud(CLOUDS["AWS IoT Core"], pem, tmp_path) as cloud:
        settings = recipe("AWS IoT Core", pem, cloud.port)
        del settings["alpn"]
        device.start("mqtt", settings)
        device.await_log("was lost")
        assert device.count("out") == 0


def test_only_the_message_whose_topic_makes_aws_disconnect_is_dead_lettered(device, pem):
    taken = []

    def refuse_a_topic(client, _connect):
        client.sendall(b"\x20\x03\x00\x00\x00")  # CONNACK
        packets = client.makefile("rb")
        while head := packets.read(2):
            packet = packets.read(head[1])
            if packet[2:3] == b"x":
                client.sendall(b"\xe0\x02\x90\x00")  # DISCONNECT: topic name invalid
                packets.read()
            else:
                taken.append(packet[2:3].decode())
                # PUBACK with the packet id, which follows the one-letter topic.
                client.sendall(b"\x40\x02" + packet[3:5])

    with front(CLOUDS["AWS IoT Core"], pem, refuse_a_topic) as port:
        settings = recipe("AWS IoT Core", pem, port) | {"publish": "{line}"}
        del settings["subscribe"]
        sent = {line: device.put({"line": line}) for line in "abcdexfghi"}
        device.start("mqtt", settings)
        device.await_handled(sent["i"])
        id, reason = device.take_dead()
        assert id == sent["x"] and "Topic name invalid" in reason and "".join(taken) == "abcdefghi" and device.count("dead") == 0
