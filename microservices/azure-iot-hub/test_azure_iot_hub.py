"""Tests the Azure IoT Hub connector against the stand-in hub in test_stand_in.py.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. `hub.events` yields the properties and body of each device-to-cloud message. A flow
is a kanban and all kanban that result from it.
"""

import contextlib
import json
import time

import pika
import pytest
from aion import ids
from conftest import WAIT_SECONDS, Proxy, until
from test_stand_in import DEVICE, HOST, KEY, WITH_KEY, Hub
from tests.contract import FIELDS, Contract, Counterpart


@pytest.fixture
def hub(certificate):
    with contextlib.closing(Hub(certificate)) as stand_in:
        yield stand_in


@pytest.fixture
def start(device, hub, certificate):
    """Returns a function that starts the connector with extra settings. Cloud messages, method calls and twin updates arrive at `device.take`."""
    for key in ("message", "reboot", "desired"):
        device.channel.queue_bind("out", "after.a", f"{key}.1")
    common = {"connectionString": WITH_KEY, "url": f"mqtts://{HOST}:{hub.port}", "ca": certificate[0].read_text()}
    return lambda **settings: device.start("azure-iot-hub", common | settings)


def take_call(device):
    """Returns the metadata of the next kanban, and a function that replies with a kanban in the same flow."""
    _, properties, body = until(lambda: (got := device.channel.basic_get("out", auto_ack=True))[0] and got)

    def reply(metadata):
        later = pika.BasicProperties("application/json", message_id=ids.first_id(time.time_ns() // 1000), correlation_id=properties.correlation_id)
        device.channel.basic_publish("", "before.a.001", json.dumps({"metadata": metadata}), later)

    return json.loads(body)["metadata"], reply


class TestContract(Contract):
    @pytest.fixture
    def counterpart(self, hub, certificate):
        def arrived():
            return [body | {"id": properties["$.mid"]} for properties, body in hub.events.queue.copy()]

        with Proxy(hub.port) as proxy:
            settings = {"connectionString": WITH_KEY, "url": f"mqtts://{HOST}:{proxy.port}", "ca": certificate[0].read_text(), "json": FIELDS}
            yield Counterpart("azure-iot-hub", settings, proxy, arrived)


def test_dropped_connections_neither_lose_nor_repeat_cloud_to_device_messages(device, hub, start):
    # The hub drops the connection instead of every 7th acknowledgement.
    hub.cut_every = 7
    for n in range(80):
        hub.send(json.dumps({"n": n}), f"%24.mid=m-{n}")
    start(messages=True)
    assert [device.take()["metadata"]["n"] for _ in range(80)] == list(range(80)) and hub.cuts >= 10


def test_properties_are_sent_as_text_and_oversized_messages_are_dead_lettered(device, hub, start):
    start(messages=True, json={"text": "{text}"}, properties={"line": "{line}"})
    # The hub accepts at most 256 KiB, including the properties.
    large = device.put({"text": "x" * 256 * 1024, "line": 1})
    # The id is a UUIDv7 whose timestamp, 0x03e9, is 1,001 ms after the epoch.
    device.put({"text": "x" * 255 * 1024, "line": "a&$.mid=1/#+ ä"}, id="00000000-03e9-7000-8000-000000000000")
    # The hub would refuse this id, so the connector sends its hash.
    device.put({"text": "", "line": 1}, id="ä" * 100)
    assert hub.events.get(timeout=WAIT_SECONDS)[0] == {
        "line": "a&$.mid=1/#+ ä",
        "$.mid": "00000000-03e9-7000-8000-000000000000",
        "$.ct": "application/json",
        "$.ce": "utf-8",
        "iothub-creation-time-utc": "1970-01-01T00:00:01.001Z",
    }
    assert hub.events.get(timeout=WAIT_SECONDS)[1] == {"text": ""}
    id, reason = device.take_dead()
    assert id == large and "at most 262144" in reason
    # The other direction: the URL-encoded properties of a cloud-to-device message are decoded.
    hub.send("on", "%24.mid=m%2F1&%24.cid=c&null&empty=&sum=1+1%3D2")
    kanban = device.take()
    assert kanban["connectionKey"] == "message"
    assert kanban["metadata"] == {
        "body": "on",
        "azure": {"messageId": "m/1", "correlationId": "c", "properties": {"null": None, "empty": "", "sum": "1+1=2"}},
    }


def test_direct_method_is_answered_by_the_first_reply_in_its_flow(device, hub, start):
    start(methods=["reboot"])
    first, second, third = (hub.call("reboot", payload) for payload in ({"delay": 5}, None, 7))
    (asked, reply_first), (nothing, reply_second), (_, reply_third) = (take_call(device) for _ in range(3))
    assert (asked, nothing) == ({"delay": 5, "azure": {"method": "reboot"}}, {"azure": {"method": "reboot"}})
    # A kanban of another flow and a second reply both become ordinary messages. The third reply exceeds the limit of 128 KiB.
    device.put({"load": 1})
    reply_second({"why": "busy", "azure": {"status": 409}})
    reply_first(asked | {"done": True})
    reply_first({"later": True})
    reply_third({"text": "x" * 128 * 1024})
    assert first.result(WAIT_SECONDS) == (200, {"delay": 5, "done": True})
    assert second.result(WAIT_SECONDS) == (409, {"why": "busy"})
    assert third.result(WAIT_SECONDS)[0] == 500 and "the limit is 131072" in device.take_dead()[1]
    assert [hub.events.get(timeout=WAIT_SECONDS)[1] for _ in range(2)] == [{"load": 1}, {"later": True}]
    assert hub.call("explode", {}).result(WAIT_SECONDS) == (404, {"error": "this device has no method 'explode'"})


def test_twin_delivers_all_desired_properties_and_accepts_reported_properties(device, hub, start):
    hub.desire({"speed": 1, "limits": {"low": 0}})
    start(desired=True)
    assert device.take()["metadata"] == {"speed": 1, "limits": {"low": 0}, "azure": {"version": 2}}
    hub.desire({"speed": None, "limits": {"high": 9}})
    assert device.take()["metadata"] == {"limits": {"low": 0, "high": 9}, "azure": {"version": 3}}
    # A change made while the device is disconnected arrives after it reconnects.
    hub.cut()
    hub.desire({"limits": None, "speed": 2})
    assert device.take()["metadata"] == {"speed": 2, "azure": {"version": 4}}

    # A throttled report is retried. A report with a dot in a property name is refused, and dead-lettered.
    hub.twin_throttled = True
    bad = device.put({"a.b": 1}, connectionKey="reported")
    good = device.put({"speed": 2, "azure": {"version": 4}}, connectionKey="reported")
    device.await_log("with 429")
    hub.twin_throttled = False
    device.await_handled(good)
    assert hub.reported == {"speed": 2, "$version": 2}
    id, reason = device.take_dead()
    assert id == bad and "with 400" in reason


def test_wrong_key_is_logged_once_and_loses_no_kanban(device, hub, start):
    device.put({"n": 1})
    start(connectionString=WITH_KEY.replace(KEY, KEY.replace("A", "B")))
    device.await_outage_report("check the key")
    until(lambda: len(hub.refused) >= 12)
    device.stop()
    assert device.log.count("refuses the device 'press-7'") == 1 and KEY[10:20] not in device.log
    start()
    assert hub.events.get(timeout=WAIT_SECONDS)[1] == {"n": 1}


def test_slow_clock_is_logged_once_and_delivery_continues(device, hub, start):
    # The hub's clock is three days ahead of the device's. The dropped connections force new logins.
    hub.clock_ahead, hub.cut_every = 3 * 86_400, 2
    start()
    device.await_handled([device.put({"n": n}) for n in range(3)][-1])
    assert hub.cuts and device.log.count("clock is behind") == 1


def test_exhausted_quota_is_logged_once_and_retried_with_backoff(device, hub, start):
    hub.quota_used = True
    device.put({"n": 1})
    start()
    until(lambda: len(hub.refused) >= 4)
    hub.quota_used = False
    assert hub.events.get(timeout=WAIT_SECONDS)[1] == {"n": 1}
    # `refused` has the time of each refusal, in seconds. The delay doubles from 0.1 s, so the third is 0.4 s.
    assert hub.refused[3] - hub.refused[2] >= 0.4
    assert device.log.count("daily quota") == 1 and device.count("dead") == 0


def test_connector_authenticates_with_a_certificate_over_websocket(device, hub, start, certificate):
    pem = {"certificate": certificate[0].read_text(), "privateKey": certificate[1].read_text()}
    device.put({"n": 1})
    start(connectionString=f"HostName={HOST};DeviceId={DEVICE};x509=true\n", url=f"wss://{HOST}:{hub.port}", **pem)
    assert hub.events.get(timeout=WAIT_SECONDS)[1] == {"n": 1}


def test_connector_exits_with_an_error_when_given_the_hubs_connection_string(device, start):
    start(connectionString=f"HostName={HOST};SharedAccessKeyName=iothubowner;SharedAccessKey={KEY}")
    assert device.process.wait(WAIT_SECONDS) == 1
    assert "is not the connection string of a device" in device.log and KEY not in device.log
