"""Contract tests for every built-in connector that delivers kanban. A connector runs them by subclassing in its own test file:

    class TestContract(Contract):
        @pytest.fixture
        def counterpart(self, server):
            return Counterpart("name", settings, server.proxy, server.records)

A connector that starts flows from external messages subclasses SourceContract in the same way. PLC connectors use machine_contract.py.
"""

import itertools
import json
from collections.abc import Callable
from typing import NamedTuple

from conftest import Proxy, until

FIELDS = {"n": "{n}", "text": "{text}", "whole": "{whole}", "fraction": "{fraction}"}
"""Of each kanban, as the settings `json` and `columns` name them."""
TEXTS = ["'); DROP TABLE t; -- \\' %s ?", 'a\r\nBcc: "b"\r\n.\r\n', "{n} ${secret:a} $(HOME) %2F+&=#", "007", "true", " 温度 <b>😀 ", "\ufeffe\u0301"]
HALF_EMOJI = "Kim \ud83d"  # the result of "Kim 😀".slice(0, 5) in JavaScript
WHOLE = [0, 340123450000000017, 2**53 + 1, -(2**63), 2**63 - 1, -1, 2**31]
FRACTIONS = [20.6, 0.1 + 0.2, 1e-7, -1234567.890625, 21.3, 1.7976931348623157e308, 0.5]
LONG = 3_000  # bytes of text; the proxy recognises packets that carry kanban by this size, in any protocol and under TLS
CUTS = 12
MAX_RESIDENT = 45  # MiB


class Counterpart(NamedTuple):
    """Adapts one connector and its remote system to the contract."""

    name: str
    settings: dict
    """They deliver FIELDS through `proxy`."""
    proxy: Proxy
    arrived: Callable[[], list[dict]]
    """All that it has got so far, in order and with repeats. Each has FIELDS, and `id` if the protocol carries the kanban's."""
    exactly_once: bool = False
    sends_json: bool = True
    """Only JSON can spell HALF_EMOJI."""


def reading(n, text=""):
    """Returns a reading in which every field differs from the previous reading."""
    return {"n": n, "text": f"{n} {text}", "whole": n, "fraction": n + 0.5}


def odd_readings():
    return [dict(zip(FIELDS, (n, *values), strict=True)) for n, values in enumerate(zip(TEXTS, WHOLE, FRACTIONS, strict=True))]


def await_last(counterpart, sent):
    last = list(sent.values())[-1]
    until(lambda: any(one["n"] == last["n"] for one in counterpart.arrived()), "the last kanban")


def assert_delivered(counterpart, sent):
    """Asserts that all kanban arrived in order, and that duplicates are identical. `sent` maps each kanban id to its fields."""
    await_last(counterpart, sent)
    arrived, wanted = counterpart.arrived(), {fields["n"]: (id, fields) for id, fields in sent.items()}
    order = [one["n"] for one in arrived]
    assert (order if counterpart.exactly_once else list(dict.fromkeys(order))) == list(wanted)
    for one in arrived:
        id, fields = wanted[one["n"]]
        assert {name: one[name] for name in FIELDS} == fields and one.get("id", id) == id


def put_all(device, readings):
    return {device.put(fields): fields for fields in readings}


def warnings(device):
    return [line["message"] for line in map(json.loads, device.log.splitlines()) if line["level"].upper().startswith("WARN")]


class Contract:
    def test_dropped_connections_lose_nothing_and_keep_order_and_ids(self, device, counterpart):
        proxy, packets, sent = counterpart.proxy, [], {}
        # Alternates between losing a request and losing a response.
        proxy.drop_when = lambda data: len(data) > LONG and (packets.append(1) or len(packets) % 10 == 0)
        proxy.cut_after = lambda data: len(data) > LONG and len(packets) % 10 == 5
        device.start(counterpart.name, counterpart.settings)
        while proxy.cuts < CUTS:
            assert len(sent) < 100 * CUTS, "the proxy sees no packet that carries a kanban"
            sent |= put_all(device, [reading(len(sent) + n, "x" * LONG) for n in range(30)])
            await_last(counterpart, sent)
        assert_delivered(counterpart, sent)
        assert device.count("dead") == 0 and device.resident_mib <= MAX_RESIDENT

    def test_kanban_survive_an_outage_and_a_kill_and_the_outage_is_logged_once(self, device, counterpart):
        sent = put_all(device, map(reading, range(10)))
        with counterpart.proxy.refusing():
            device.start(counterpart.name, counterpart.settings)
            device.await_outage_report("127.0.0.1")  # reported after one second, so after several attempts
            device.kill()
            assert len(warnings(device)) == 1
            device.start(counterpart.name, counterpart.settings)
            until(lambda: len(warnings(device)) == 2, "the sentence of the second process")
        assert_delivered(counterpart, sent)
        device.await_log("works again")
        assert len(set(warnings(device))) == 1 and device.count("dead") == 0

    def test_restarts_during_an_outage_keep_the_order(self, device, counterpart):
        sent = put_all(device, map(reading, range(10)))
        with device.channel.connection.channel() as earlier_process:
            assert len(list(itertools.islice(earlier_process.consume("before.a.001"), len(sent)))) == len(sent)
        with counterpart.proxy.refusing():
            for _ in range(2):
                until(lambda: device.count("before.a.001") == len(sent), "all kanban back in their queue")
                device.start(counterpart.name, counterpart.settings)
                until(lambda: device.count("before.a.001") == 0, "that it takes all which came back")
                device.kill()
        device.start(counterpart.name, counterpart.settings)
        assert_delivered(counterpart, sent)

    def test_values_arrive_unchanged_and_only_the_bad_kanban_is_dead_lettered(self, device, counterpart):
        readings, halved = odd_readings(), reading(99, HALF_EMOJI)
        sent, bad = put_all(device, readings[:4]), {device.put({"none": "of the fields"}): "no field"}
        if counterpart.sends_json:
            sent |= put_all(device, [halved])
        else:
            bad[device.put(halved)] = "'99 Kim \\ud83d' contains half a character"
        sent |= put_all(device, readings[4:])
        device.start(counterpart.name, counterpart.settings)
        assert_delivered(counterpart, sent)
        reasons = dict(device.take_dead() for _ in bad)
        assert all(words in reasons[id] for id, words in bad.items()) and device.count("dead") == 0


class SourceContract:
    """Tests a source connector. The fixture `offer` starts it, and returns a function that feeds it JSON messages in order."""

    def test_messages_keep_their_values_and_their_order(self, device, offer):
        readings = [*odd_readings(), reading(99, HALF_EMOJI)]
        offer([json.dumps(fields).encode() for fields in readings])
        for fields in readings:
            metadata = device.take()["metadata"]
            assert {name: metadata[name] for name in FIELDS} == fields
