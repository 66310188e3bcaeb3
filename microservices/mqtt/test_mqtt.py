"""Tests the MQTT connector against Mosquitto.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. Each received MQTT message starts a flow: a new chain of kanban. The connector
reaches the broker through `broker.proxy`, which can cut its connections.
"""

import getpass
import json
import queue
import select
import signal
import socket
import subprocess
import time
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
from conftest import WAIT_SECONDS, Proxy, free_port, is_listening, require_program, server, until
from paho.mqtt import client as paho
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties
from paho.mqtt.publish import single
from tests.contract import FIELDS, Contract, Counterpart, SourceContract


@pytest.fixture
def broker(tmp_path, certificate):
    """Starts a broker, and a test client that is subscribed to out/#."""
    plain, secure, web = free_port(), free_port(), free_port()
    (tmp_path / "acl").write_text("topic readwrite out/#\ntopic readwrite in/#\ntopic deny out/secret\nuser press\ntopic readwrite out/#\n")
    subprocess.run([require_program("mosquitto_passwd", "mosquitto"), "-c", "-b", tmp_path / "users", "press", 'se"same'], check=True)
    (tmp_path / "conf").write_text(f"""user {getpass.getuser()}
allow_anonymous true
password_file {tmp_path}/users
acl_file {tmp_path}/acl
max_packet_size 2000000
set_tcp_nodelay true
listener {plain} 127.0.0.1
listener {secure} 127.0.0.1
cafile {certificate[0]}
certfile {certificate[0]}
keyfile {certificate[1]}
require_certificate true
listener {web} 127.0.0.1
socket_domain ipv4
protocol websockets
""")
    with server([require_program("mosquitto", "mosquitto"), "-c", tmp_path / "conf"], lambda: is_listening(secure)), Proxy(plain) as proxy:
        received = queue.Queue()
        client = paho.Client(paho.CallbackAPIVersion.VERSION2, protocol=paho.MQTTv5)
        client.on_message = client.on_subscribe = lambda _client, _data, message, *_: received.put(message)
        client.connect("127.0.0.1", plain)
        client.subscribe("out/#", 1)
        client.loop_start()
        received.get(timeout=WAIT_SECONDS)
        yield SimpleNamespace(
            url=f"mqtt://127.0.0.1:{proxy.port}",
            secure=f"mqtts://127.0.0.1:{secure}",
            web=f"ws://127.0.0.1:{web}",
            proxy=proxy,
            next=lambda: received.get(timeout=WAIT_SECONDS),
            waiting=lambda: received.queue.copy(),
            publish=lambda topic, payload, **options: client.publish(topic, payload, 1, **options).wait_for_publish(WAIT_SECONDS),
        )
        client.disconnect()
        client.loop_stop()


def start_subscribed(device, broker, topics="in/#", url=None, **settings):
    """Starts the connector, and returns once a retained message shows that it has subscribed."""
    broker.publish(topics.replace("#", "hello"), "hello", retain=True)
    device.start("mqtt", {"url": broker.url, "subscribe": [topics], **settings}, url)
    while device.take()["metadata"] != {"body": "hello", "mqtt": {"topic": topics.replace("#", "hello"), "retained": True}}:
        pass


class TestContract(Contract):
    @pytest.fixture(params=["5", "3.1.1"])
    def counterpart(self, request, broker):
        def record(message):
            return json.loads(message.payload) | ({"id": dict(message.properties.UserProperty)["aion-id"]} if request.param == "5" else {})

        settings = {"url": broker.url, "version": request.param, "publish": "out/n", "json": FIELDS}
        return Counterpart("mqtt", settings, broker.proxy, lambda: [record(message) for message in broker.waiting()])


class TestSourceContract(SourceContract):
    @pytest.fixture
    def offer(self, device, broker):
        start_subscribed(device, broker)
        return lambda messages: [broker.publish("in/n", one) for one in messages]


def test_connector_respects_receive_maximum_and_accepts_acknowledgements_in_any_order(device):
    """Uses a minimal fake broker, because Mosquitto acknowledges each message immediately and in order."""
    sent, windows = [device.put({"n": n}) for n in range(60)], []
    with socket.create_server(("127.0.0.1", 0)) as listener:
        device.start("mqtt", {"url": f"mqtt://127.0.0.1:{listener.getsockname()[1]}", "publish": "out", "text": "{n}"})
        with listener.accept()[0] as client:
            client.recv(65_536)
            client.sendall(b"\x20\x06\x00\x00\x03\x21\x00\x08")  # CONNACK: Receive Maximum 8
            while sum(windows) < len(sent):
                ids = []
                while not ids or select.select([client], [], [], 0.05)[0]:  # the round trip
                    packet = client.recv(client.recv(2, socket.MSG_WAITALL)[1], socket.MSG_WAITALL)
                    # The packet id follows the topic. The packet ends with the kanban's id and the payload.
                    ids.append(packet[5:7])
                    assert packet.endswith(f"{sent[sum(windows) + len(ids) - 1]}{sum(windows) + len(ids) - 1}".encode())
                windows.append(len(ids))
                # The message with the id 30 is invalid.
                # 0x40 is PUBACK, and the reason code 0x99 means an invalid payload format.
                client.sendall(b"".join(b"\x40\x03" + id + (b"\x99" if int.from_bytes(id) == 30 else b"\x00") for id in reversed(ids)))
            device.await_handled(sent[-1])
    assert max(windows) == 8 and device.take_dead()[0] == sent[29] and device.count("dead") == 0


def test_message_redelivered_after_a_dropped_connection_starts_no_second_flow(device, broker):
    def publish(n, id=None):
        properties = Properties(PacketTypes.PUBLISH)
        if id:
            properties.UserProperty = ("aion-id", id)
        broker.publish("in/n", str(n), properties=properties)

    def take():
        while (body := device.take()["metadata"]["body"]) == "hello":
            pass
        return body

    # Selects the acknowledgement of every sixth message, once. The proxy drops it and the connection, so the broker redelivers.
    def first_puback_of_each_sixth(data):
        return to_lose and b"\x40\x02" + to_lose[0].to_bytes(2) in data and to_lose.pop(0)

    start_subscribed(device, broker)
    to_lose = list(range(6, 301, 6))  # Mosquitto counts its packet ids from 1
    # The first 100 messages have their own ids. The rest have only the broker's packet id, and come in pairs with equal payloads.
    sent = [*range(100), *(100 + n // 2 for n in range(200))]
    broker.proxy.drop_when = first_puback_of_each_sixth
    received = []
    for at, n in enumerate(sent):
        publish(n, f"id-{n}" if at < 100 else None)
        if at % 3 == 2:
            received += [take(), take(), take()]
    until(lambda: broker.proxy.cuts == 50)
    publish(-1)
    assert [*received, take()] == [*sent, -1]


@pytest.mark.parametrize("version", ["5", "3.1.1"])
def test_dropped_connections_and_a_kill_lose_no_message_and_keep_the_order(device, broker, version):
    start_subscribed(device, broker, version=version)
    received = {}
    for n in range(200):
        broker.publish("in/n", json.dumps({"n": n}))
        if n % 40 == 20:
            received[device.take()["metadata"].get("n")] = None
            broker.proxy.cut()
    device.kill()
    broker.publish("in/n", '{"n": 200}')
    device.start("mqtt", {"url": broker.url, "subscribe": ["in/#"], "version": version})
    while 200 not in received:
        received[device.take()["metadata"].get("n")] = None
    assert [n for n in received if n is not None] == list(range(201))


def test_a_message_is_not_acknowledged_before_rabbitmq_has_it(device, broker):
    rabbit = urlsplit(device.url)
    with Proxy(rabbit.port, rabbit.hostname) as proxy:
        url = device.url.replace(f"{rabbit.hostname}:{rabbit.port}", f"127.0.0.1:{proxy.port}")
        start_subscribed(device, broker, url=url)
        proxy.is_unreachable = True
        proxy.cut()
        broker.publish("in/large", b"x" * 1_500_000)
        # The message is too large for a kanban, so the connector stores it in a file. That shows that it has arrived.
        until(lambda: list(device.data.glob("received/*/body")))
        device.kill()
    device.start("mqtt", {"url": broker.url, "subscribe": ["in/#"]})
    files = until(lambda: device.take()["fileList"])
    assert Path(files[0]).read_bytes() == b"x" * 1_500_000


def test_any_payload_is_converted_to_kanban_metadata(device, broker):
    start_subscribed(device, broker)
    for payload, fields in [
        ('{"load": 0.5}', {"load": 0.5}),
        ("21.5", {"body": 21.5}),
        ('{"load": NaN}', {"load": "NaN"}),
        ("温度", {"body": "温度"}),
        ('{"a": 1, "a": 2}', {"body": '{"a": 1, "a": 2}'}),
        (b"\xff\x00\x80", {"bodyBase64": "/wCA"}),
        ('{"aion-payloads": 1}', {"body": {"aion-payloads": 1}}),
    ]:
        broker.publish("in/a", payload)
        assert device.take()["metadata"] == fields | {"mqtt": {"topic": "in/a", "retained": False}}


@pytest.mark.parametrize("version", ["5", "3.1.1"])
def test_retained_message_starts_one_flow_and_a_lost_session_is_logged(device, broker, version):
    def restart_and_take(**more):
        device.stop()
        device.start("mqtt", {"url": broker.url, "subscribe": ["in/#", "out/#"], "version": version, **more})
        return device.take()["metadata"]["body"]

    start_subscribed(device, broker, version=version)
    broker.publish("out/a", "of the new filter", retain=True)
    # The session remains, so only the new filter's retained message arrives. Another client id has no session, and gets "hello" again.
    assert restart_and_take() == "of the new filter" and "has not kept" not in device.log
    assert restart_and_take(clientId="other") == "hello" and device.log.count("has not kept the session") == 1


def test_connector_subscribes_even_if_it_missed_the_connack_of_a_new_session(device, broker):
    start_subscribed(device, broker, version="3.1.1", clientId="press")
    device.stop()
    single("in/x", hostname="127.0.0.1", port=broker.proxy.port, client_id="press")  # ends the session
    broker.publish("in/hello", "again", retain=True)
    broker.proxy.cut_after = lambda _data: not broker.proxy.cuts
    device.start("mqtt", {"url": broker.url, "subscribe": ["in/#"], "version": "3.1.1", "clientId": "press"})
    assert device.take()["metadata"]["body"] == "again"


@pytest.mark.parametrize("version", ["5", "3.1.1"])
def test_filters_follow_the_settings_after_the_broker_restores_an_older_session(device, tmp_path, version):
    port = free_port()
    (tmp_path / "conf").write_text(
        f"user {getpass.getuser()}\nlistener {port} 127.0.0.1\nallow_anonymous true\npersistence true\npersistence_location {tmp_path}/\n"
    )
    settings = {"url": f"mqtt://127.0.0.1:{port}", "version": version}

    def running(stop):
        return server([require_program("mosquitto", "mosquitto"), "-c", tmp_path / "conf"], lambda: is_listening(port), stop)

    def publish(topic, text):
        single(topic, text, qos=1, retain=True, hostname="127.0.0.1", port=port)

    with running(signal.SIGTERM):  # saves the session at its end
        device.start("mqtt", settings | {"subscribe": ["old"]})
        publish("old", "a")
        assert device.take()["metadata"]["body"] == "a"
        device.stop()
    with running(signal.SIGKILL):
        device.start("mqtt", settings | {"subscribe": ["new"]})
        publish("new", "b")
        assert device.take()["metadata"]["body"] == "b"
    with running(signal.SIGKILL):
        publish("new", "c")
        assert device.take()["metadata"]["body"] == "c"
        publish("old", "d")
        publish("new", "e")
        assert device.take()["metadata"]["body"] == "e"


def test_retained_message_is_skipped_only_if_it_equals_the_last_one_of_its_topic(device, broker):
    settings = {"url": broker.url, "subscribe": ["in/#"], "version": "3.1.1", "qos": 0}
    start_subscribed(device, broker, version="3.1.1", qos=0)
    for topic in ("in/same", "in/same", "in/changed"):
        broker.publish(topic, "on", retain=True)
        assert device.take()["metadata"]["mqtt"]["topic"] == topic
    device.stop()
    # With QoS 0, the broker queues nothing, so these arrive only as retained messages.
    broker.publish("in/changed", "off", retain=True)
    broker.publish("in/new", "on", retain=True)
    device.start("mqtt", settings)
    assert {device.take()["metadata"]["mqtt"]["topic"] for _ in range(2)} == {"in/changed", "in/new"}
    broker.proxy.cut()
    broker.publish("in/last", "on", retain=True)
    assert device.take()["metadata"]["mqtt"]["topic"] == "in/last"
    device.stop()
    assert device.count("out") == 0


def test_named_levels_of_a_topic_become_fields(device, broker):
    broker.publish("in/hello", "hello", retain=True)
    device.start("mqtt", {"url": broker.url, "subscribe": ["$share/all/in/{line}/+/{機械}/#", "in/{greeting}"]})
    assert device.take()["metadata"]["mqtt"]["levels"] == {"greeting": "hello"}
    broker.publish("in/007/hall//load/max", '{"line": 1}')
    facts = {"topic": "in/007/hall//load/max", "retained": False, "levels": {"line": "007", "機械": ""}}
    assert device.take()["metadata"] == {"line": 1, "mqtt": facts}


def test_filter_removed_from_the_settings_delivers_no_more_messages(device, broker):
    start_subscribed(device, broker, "in/old/#")
    device.stop()
    (device.data / ".subscriptions").write_text('["in/old/#"]')  # as earlier versions wrote it
    start_subscribed(device, broker, "in/new/#")
    broker.publish("in/old/a", "old")
    broker.publish("in/new/a", "new")
    assert device.take()["metadata"]["body"] == "new"


def test_field_is_escaped_to_one_topic_level_and_refused_messages_are_dead_lettered(device, broker):
    device.start("mqtt", {"url": broker.url, "publish": "out/{to}", "text": "{say}", "maxBytes": 1000})
    # The broker denies out/secret.
    forbidden, large, incomplete = device.put({"to": "secret", "say": 1}), device.put({"to": "a", "say": "x" * 1000}), device.put({"to": "a"})
    device.put({"to": "a/+#\0é", "say": "on"})
    message = broker.next()
    assert (message.topic, message.payload) == ("out/a%2F%2B%23%00é", b"on")
    dead = dict(device.take_dead() for _ in range(3))
    assert "Not authorized" in dead[forbidden] and "at most 1000" in dead[large] and "no field 'say'" in dead[incomplete]


def test_wrong_settings_keep_the_kanban_until_they_are_corrected(device, broker):
    settings = {"url": broker.url, "publish": "in/forbidden", "username": "press", "password": "wrong"}
    device.put({"n": 1})
    device.start("mqtt", settings)
    device.await_outage_report("check 'username'")
    device.stop()
    assert device.log.count("check 'username'") == 1
    # The password is right now, but the user may publish only to out/#.
    device.start("mqtt", settings | {"password": 'se"same'})
    device.await_log("refuses a message to 'in/forbidden'")
    device.stop()
    device.start("mqtt", settings | {"password": 'se"same', "publish": "out/a"})
    assert broker.next().payload == b'{"n":1}' and device.count("dead") == 0


def test_forbidden_subscription_does_not_affect_the_others(device, tmp_path):
    plugin = next(Path("/usr/lib").glob("*/mosquitto_dynamic_security.so"), None) or pytest.skip("left out: Mosquitto has no plugin for rights")
    rights = {
        "defaultACLAccess": {"publishClientSend": True, "publishClientReceive": True, "subscribe": False},
        "roles": [{"rolename": "r", "acls": [{"acltype": "subscribePattern", "topic": "in/#", "allow": True}]}],
        "groups": [{"groupname": "g", "roles": [{"rolename": "r"}]}],
        "clients": [],
        "anonymousGroup": "g",
    }
    port, file = free_port(), tmp_path / "rights.json"
    file.write_text(json.dumps(rights))
    lines = [f"user {getpass.getuser()}", "allow_anonymous true", f"listener {port} 127.0.0.1", f"plugin {plugin}", f"plugin_opt_config_file {file}"]
    (tmp_path / "conf").write_text("\n".join(lines) + "\n")
    with server([require_program("mosquitto", "mosquitto"), "-c", tmp_path / "conf"], lambda: is_listening(port)):
        # With MQTT 3.1.1, the connector receives its own messages.
        device.start("mqtt", {"url": f"mqtt://127.0.0.1:{port}", "version": "3.1.1", "subscribe": ["secret/#", "in/#"], "publish": "in/a"})
        device.await_log("refuses the subscription to 'secret/#'")
        device.put({"n": 1})
        assert device.take()["metadata"]["n"] == 1
        device.stop()
    assert device.log.count("refuses") == 1


def test_tls_verifies_the_broker_and_presents_a_client_certificate(device, broker, certificate):
    settings = {"url": broker.secure, "publish": "out/a", "certificate": certificate[0].read_text(), "privateKey": certificate[1].read_text()}
    device.put({"n": 1})
    device.start("mqtt", settings)
    device.await_log("certificate verify failed")
    device.stop()
    device.start("mqtt", settings | {"ca": certificate[0].read_text()})
    assert broker.next().payload == b'{"n":1}'


def test_will_reports_a_stop_and_a_kill_over_websocket(device, broker):
    for end in (device.stop, device.kill):
        device.start("mqtt", {"url": broker.web, "publish": "out/a", "will": {"topic": "out/state"}})
        assert broker.next().payload == b"online"
        end()
        assert broker.next().payload == b"offline"


def test_backlog_is_published_at_the_configured_rate(device, broker):
    device.start("mqtt", {"url": broker.url, "publish": "out/n", "maxPerSecond": 10})
    device.await_handled(device.put({}))
    began = time.monotonic()
    device.await_handled([device.put({"n": n}) for n in range(21)][-1])
    # 21 messages at 10 per second.
    assert time.monotonic() - began >= 2
