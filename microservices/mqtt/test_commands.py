"""Tests the expiry of commands against Mosquitto. A command is a kanban from a screen's control, which has `aionPage.maxAge`."""

import json

from test_mqtt import broker  # noqa: F401  A fixture.

PAGE = {"name": "press", "user": "kim"}


def command(n, max_age):
    return {"n": n, "aionPage": {**PAGE, "maxAge": max_age}}


def test_subscriber_gets_a_command_in_order_and_without_its_limit(device, broker):  # noqa: F811
    for metadata in ({"n": 1}, command(2, 600), command(3, 600), {"n": 4}):
        device.put(metadata)
    device.start("mqtt", {"url": broker.url, "publish": "out/n"})
    assert [json.loads(broker.next().payload) for _ in range(4)] == [{"n": 1}, {"n": 2, "aionPage": PAGE}, {"n": 3, "aionPage": PAGE}, {"n": 4}]


def test_only_a_command_expires_during_an_outage(device, broker):  # noqa: F811
    broker.proxy.is_unreachable = True
    expiring = device.put(command(1, 2))
    device.put({"n": 2})
    device.put({"n": 3, "aionPage": PAGE})
    device.start("mqtt", {"url": broker.url, "publish": "out/n", "text": "{n}"})
    id, reason = device.take_dead()
    assert id == expiring and "expired" in reason
    broker.proxy.is_unreachable = False
    assert [broker.next().payload for _ in range(2)] == [b"2", b"3"]


def test_command_expires_behind_a_slow_backlog(device, broker):  # noqa: F811
    device.start("mqtt", {"url": broker.url, "publish": "out/n", "text": "{n}", "maxPerSecond": 2})
    device.await_handled(device.put({"n": 0}))
    for n in range(1, 9):
        device.put({"n": n})
    device.put(command(99, 2))
    device.put({"n": 9})
    assert [int(broker.next().payload) for _ in range(10)] == list(range(10))
    assert device.take_dead_cause() == "expired"
