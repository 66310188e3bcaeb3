"""Tests the Sparkplug connector against Mosquitto, with a host application that validates each message against Sparkplug 3.0.

`device` is not a Sparkplug device. It runs the connector as AION does: `put` sends it a kanban (message), and `take` returns its next output. A
kanban with the connection key (routing key) "offline" says that its machine is unreachable.

The edge node (N) and each of its devices (D) send a BIRTH with all metrics, DATA with changes, and a DEATH. A value from before the last birth
is sent as historical. Timestamps are in epoch milliseconds, so a small one such as 1000 marks a kanban that has waited long.
"""

import ctypes
import getpass
import json
import queue
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from aion import ids
from conftest import WAIT_SECONDS, Proxy, free_port, is_listening, java_program, require_program, server, until
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from paho.mqtt import client as paho
from tests.contract import Contract, Counterpart

REBIRTH = "Node Control/Rebirth"
DATATYPES = {"Int8": 1, "Int16": 2, "Int32": 3, "Int64": 4, "UInt8": 5, "UInt16": 6, "UInt32": 7, "UInt64": 8}
DATATYPES |= {"Float": 9, "Double": 10, "Boolean": 11, "String": 12, "DateTime": 13}
OFFLINE_READING = {"n": None, "machine": {"offline": "the PLC can't be reached"}}
# The protobuf field number and type of each kind of metric value.
VALUES = {
    "int": (10, "uint32"),
    "long": (11, "uint64"),
    "float": (12, "float"),
    "double": (13, "double"),
    "bool": (14, "bool"),
    "text": (15, "string"),
}


def payload_class():
    """Builds the protobuf class of a Sparkplug payload, independently of the connector's codec."""
    kinds, file = descriptor_pb2.FieldDescriptorProto, descriptor_pb2.FileDescriptorProto(name="host.proto")
    metric = {"name": (1, "string"), "timestamp": (3, "uint64"), "datatype": (4, "uint32"), "historical": (5, "bool"), "null": (7, "bool"), **VALUES}
    for name, fields in (("Metric", metric), ("Payload", {"timestamp": (1, "uint64"), "seq": (3, "uint64")})):
        message = file.message_type.add(name=name)
        for field, (number, kind) in fields.items():
            one_of = {"oneof_index": 0} if field in VALUES else {}
            message.field.add(name=field, number=number, type=kinds.Type.Value(f"TYPE_{kind.upper()}"), label=kinds.LABEL_OPTIONAL, **one_of)
    file.message_type[0].oneof_decl.add(name="value")
    message.field.add(name="metrics", number=2, type=kinds.TYPE_MESSAGE, type_name=".Metric", label=kinds.LABEL_REPEATED)
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("Payload"))


Payload = payload_class()


def value_of(metric):
    (kind,) = [kind for kind in (*VALUES, "null") if metric.HasField(kind)]
    return None if kind == "null" else getattr(metric, kind)


class Host:
    """A host application that watches the edge node plant/line."""

    def __init__(self, port, proxy):
        self.port = port
        # `_born` holds the metric names of each live device. The key "" stands for the node.
        self.proxy, self._got, self._seq, self._bd_seq, self._born = proxy, queue.Queue(), None, None, {}
        self.client = paho.Client(paho.CallbackAPIVersion.VERSION2)
        self.client.on_message = self.client.on_subscribe = lambda _client, _data, message, *_: self._got.put(message)
        self.client.connect("127.0.0.1", port)
        self.client.subscribe([(f"spBv1.0/plant/{kind}{verb}/line/#", 1) for kind in "ND" for verb in ("BIRTH", "DATA", "DEATH")])
        self.client.loop_start()
        self._got.get(timeout=WAIT_SECONDS)

    def next(self):
        """Validates and returns the next message."""
        message = self._got.get(timeout=WAIT_SECONDS)
        payload, (_, _, verb, _, *device) = Payload.FromString(message.payload), message.topic.split("/")
        values, device = {metric.name: value_of(metric) for metric in payload.metrics}, "".join(device)
        assert payload.timestamp and all(metric.timestamp for metric in payload.metrics) and message.qos == (verb == "NDEATH")
        times = [metric.timestamp for metric in payload.metrics]
        assert times == sorted(times) and all(metric.datatype for metric in payload.metrics)
        if verb == "NDEATH":
            assert not payload.HasField("seq") and list(values) == ["bdSeq"]
            self._born = {} if values["bdSeq"] == self._bd_seq else self._born
        elif verb == "NBIRTH":
            assert payload.HasField("seq") and payload.seq == 0 and values[REBIRTH] is False
            self._bd_seq, self._born = values["bdSeq"], {}
        else:
            assert "" in self._born and payload.HasField("seq") and payload.seq == (self._seq + 1) % 256
        self._seq = payload.seq if payload.HasField("seq") else self._seq
        if verb.endswith("BIRTH"):
            self._born[device] = set(values)
        elif verb.endswith("DATA"):
            assert values and set(values) <= self._born[device]
        elif verb == "DDEATH":
            del self._born[device]
        return SimpleNamespace(verb=verb, device=device, values=values, metrics={metric.name: metric for metric in payload.metrics})

    def has_more(self):
        return not self._got.empty()

    def expect(self, verb, values=None, device=""):
        message = self.next()
        assert (message.verb, message.device) == (verb, device)
        assert values is None or message.values == values
        return message

    def command(self, *metrics, device="", retain=False):
        payload = Payload(timestamp=1, metrics=metrics).SerializeToString()
        self.publish(f"plant/DCMD/line/{device}" if device else "plant/NCMD/line", payload, retain)

    def state(self, online, timestamp):
        """Publishes the state of the primary host `scada`."""
        self.publish("STATE/scada", json.dumps({"online": online, "timestamp": timestamp}), retain=True)

    def publish(self, topic, payload, retain=False):
        self.client.publish(f"spBv1.0/{topic}", payload, 1, retain).wait_for_publish(WAIT_SECONDS)


@pytest.fixture
def host(tmp_path):
    port = free_port()
    (tmp_path / "conf").write_text(f"user {getpass.getuser()}\nallow_anonymous true\nset_tcp_nodelay true\nlistener {port} 127.0.0.1\n")
    with server([require_program("mosquitto", "mosquitto"), "-c", tmp_path / "conf"], lambda: is_listening(port)), Proxy(port) as proxy:
        application = Host(port, proxy)
        yield application
        application.client.disconnect()
        application.client.loop_stop()


@pytest.fixture
def start(device, host):
    """Returns a function that starts the connector with the given metrics, by default only `n`, and further settings."""
    device.channel.queue_bind("out", "after.a", "command.1")
    common = {"url": f"mqtt://127.0.0.1:{host.proxy.port}", "group": "plant", "node": "line"}
    return lambda *metrics, **settings: device.start("sparkplug", common | {"metrics": metrics or [{"name": "n"}]} | settings)


def birth(bd_seq, **values):
    """Returns the values expected in an NBIRTH. `bd_seq` is the session's birth/death sequence number."""
    return {"bdSeq": bd_seq, REBIRTH: False, **values}


class TestContract(Contract):
    """Runs the tests that every connector that delivers to a remote system must pass."""

    @pytest.fixture
    def counterpart(self, host):
        data = []

        def arrived():
            while host.has_more():
                if (message := host.next()).verb == "NDATA":
                    data.append(message.values | {"whole": ctypes.c_int64(message.values["whole"]).value})
            return data

        metrics = [{"name": name, "type": type} for name, type in {"n": "Int32", "text": "String", "whole": "Int64", "fraction": "Double"}.items()]
        settings = {"url": f"mqtt://127.0.0.1:{host.proxy.port}", "group": "plant", "node": "line", "metrics": metrics}
        return Counterpart("sparkplug", settings, host.proxy, arrived, sends_json=False)


def test_a_partial_reading_without_a_metric_is_not_dead_lettered(device, host, start):
    start()
    host.expect("NBIRTH")
    device.put({"other": 1, "machine": {"partial": True}})
    device.put({"n": 2, "machine": {"partial": True}})
    host.expect("NDATA", {"n": 2})
    assert device.count("dead") == 0


def now_ms():
    return time.time_ns() // 1_000_000


def put_at(device, timestamp, metadata, **fields):
    """Sends a kanban that was created at `timestamp`, in epoch milliseconds."""
    return device.put(metadata, id=ids.first_id(timestamp * 1000), **fields)


def summary(message):
    """Returns the value, the timestamp and the historical flag of each metric."""
    return {name: (message.values[name], metric.timestamp, metric.historical) for name, metric in message.metrics.items()}


def assert_current(message, since):
    assert all(timestamp >= since and not historical for _, timestamp, historical in summary(message).values())


def test_delayed_values_are_sent_as_historical_and_then_as_current(device, host, start):
    for at, name in ((1000, "m"), (2000, "n")):
        put_at(device, at, {name: 1})
    start({"name": "n"}, {"name": "m"})
    born = host.expect("NBIRTH").metrics["bdSeq"].timestamp
    assert [summary(host.expect("NDATA")) for _ in range(2)] == [{"m": (1, 1000, True)}, {"n": (1, 2000, True)}]
    assert_current(host.expect("NDATA", {"n": 1, "m": 1}), born)
    put_at(device, at := now_ms() + 5, {"n": 2})
    assert summary(host.expect("NDATA")) == {"n": (2, at, False)}


def test_birth_after_a_reconnect_gives_unchanged_values_the_current_time(device, host, start):
    start(device="p1")
    host.expect("NBIRTH")
    device.await_handled(device.put({"n": 1}))
    host.expect("DBIRTH", {"n": 1}, "p1")
    stale_since = now_ms()
    host.proxy.cut()
    host.expect("NDEATH")
    assert_current(host.expect("NBIRTH"), stale_since)
    assert_current(host.expect("DBIRTH", {"n": 1}, "p1"), stale_since)


def put_outage(device, timestamp, machine, is_open, last_reading=0):
    """Sends the record that a machine's connector writes at each end of an outage."""
    return put_at(device, timestamp, {"aion-outage": {"machine": machine, "open": is_open, "lastReading": last_reading}}, connectionKey="aion-outage")


def test_the_device_of_an_unreachable_machine_dies_and_is_left_out_of_the_next_birth(device, host, start):
    start(device="{machine.name}")
    host.expect("NBIRTH")
    for name in "ab":
        device.put({"n": 1, "machine": {"name": name}})
        host.expect("DBIRTH", {"n": 1}, name)
    device.await_handled(put_outage(device, since := now_ms(), "a", True))
    host.expect("DDEATH", device="a")
    host.proxy.cut()
    host.expect("NDEATH")
    host.expect("NBIRTH")
    assert_current(host.expect("DBIRTH", {"n": 1}, "b"), since)
    # The machine returns with another value, and the record overtakes that reading.
    put_outage(device, now_ms(), "a", False, last_reading=since + 1)
    device.put({"n": 2, "machine": {"name": "a"}})
    host.expect("DBIRTH", {"n": 2}, "a")


def test_a_machine_that_returns_unchanged_is_born_again_although_its_last_reading_was_overtaken(device, host, start):
    start(device="press")
    host.expect("NBIRTH")
    read_at = now_ms() + 5
    put_outage(device, read_at + 1, "a", True)
    put_at(device, read_at, {"n": 1, "machine": {"name": "a"}})
    host.expect("DBIRTH", {"n": 1}, "press")
    host.expect("DDEATH", device="press")
    put_outage(device, back_at := now_ms() + 5, "a", False, last_reading=read_at)
    assert_current(host.expect("DBIRTH", {"n": 1}, "press"), back_at)


def test_a_value_from_an_alarm_or_filter_returns_with_its_machine(device, host, start, monkeypatch):
    monkeypatch.setenv("AION_FILTERING_SENDERS", "sensor")
    start(device="press")
    host.expect("NBIRTH")
    put_at(device, raised_at := now_ms(), {"n": 1, "machine": {"name": "a"}})
    host.expect("DBIRTH", {"n": 1}, "press")
    put_outage(device, raised_at + 1, "a", True)
    host.expect("DDEATH", device="press")
    # The machine sends readings again, but none passes the filter.
    put_outage(device, back_at := now_ms() + 5, "a", False, last_reading=back_at)
    assert_current(host.expect("DBIRTH", {"n": 1}, "press"), back_at)


def test_a_returning_machine_does_not_revive_a_device_that_was_reported_offline(device, host, start):
    start(device="{cell}")
    host.expect("NBIRTH")
    put_at(device, read_at := now_ms(), {"n": 1, "cell": "x", "machine": {"name": "a"}})
    host.expect("DBIRTH", {"n": 1}, "x")
    device.put({"cell": "x"}, connectionKey="offline")
    host.expect("DDEATH", device="x")
    put_outage(device, read_at + 1, "a", True)
    put_outage(device, now_ms() + 5, "a", False, last_reading=read_at)
    device.put({"n": 2, "cell": "y"})
    host.expect("DBIRTH", {"n": 2}, "y")


@pytest.mark.parametrize("name", ["", "line"])
def test_an_outage_clears_only_the_metrics_of_its_machine_where_several_share_them(device, host, start, name):
    start({"name": "n"}, {"name": "m"}, **({"device": name} if name else {}))
    host.expect("NBIRTH")
    for field, machine in (("n", "a"), ("m", "b")):
        put_at(device, now_ms() + 5, {field: 1, "machine": {"name": machine}})
        host.next()
    put_outage(device, now_ms() + 10, "a", True)
    host.expect("DDATA" if name else "NDATA", {"n": None}, name)


def test_a_birth_before_a_backlog_does_not_pass_old_values_as_current(device, host, start):
    host.state(True, 1)
    start({"name": "n"}, {"name": "steady"}, primaryHost="scada")
    host.expect("NBIRTH")
    device.await_handled(put_at(device, read_at := now_ms() + 5, {"n": 0, "steady": 7}))
    host.expect("NDATA")
    host.state(False, 1)
    host.expect("NDEATH")
    for n in range(1, 301):
        put_at(device, n * 1000, {"n": n, "steady": 7})
    device.await_outage_report("'scada' is offline")
    host.state(True, back_at := now_ms())
    # The birth keeps the old timestamp. The backlog follows as historical, and only then are all metrics sent as current.
    assert summary(host.expect("NBIRTH"))["steady"] == (7, read_at, False)
    assert [summary(host.expect("NDATA")) for _ in range(300)] == [{"n": (n, n * 1000, True)} for n in range(1, 301)]
    assert_current(host.expect("NDATA", {"n": 300, "steady": 7}), back_at)


def test_the_first_values_of_a_device_are_repeated_as_historical_if_they_have_waited(device, host, start):
    put_at(device, 1000, {"n": 1})
    start(device="p1")
    host.expect("NBIRTH")
    host.expect("DBIRTH", {"n": 1}, "p1")
    assert summary(host.expect("DDATA", device="p1")) == {"n": (1, 1000, True)}
    assert_current(host.expect("DDATA", {"n": 1}, "p1"), 2000)


def test_a_steady_stream_from_a_sender_with_a_slow_clock_becomes_current(device, host, start):
    start()
    born = host.expect("NBIRTH").metrics["bdSeq"].timestamp

    def send_and_receive():
        put_at(device, now_ms() - 3_600_000, {"n": now_ms()})
        return not (message := host.expect("NDATA")).metrics["n"].historical and message

    assert_current(until(send_and_receive), born)


def test_sequence_numbers_wrap_and_restart_after_a_rebirth(device, host, start):
    start({"name": "n"}, {"name": "Motor/State", "field": "motor.state", "type": "String"})
    host.expect("NBIRTH", birth(0, n=None) | {"Motor/State": None})
    # Sequence numbers wrap after 255. `Host.next` checks each one.
    for n in range(260):
        device.put({"n": n, "motor": {"state": "on"}})
    host.expect("NDATA", {"n": 0, "Motor/State": "on"})
    for n in range(1, 260):
        host.expect("NDATA", {"n": n})
    host.command({"name": REBIRTH, "bool": True})
    host.expect("NBIRTH", birth(0, n=259) | {"Motor/State": "on"})
    # An unchanged value is not published.
    device.put({"n": 259})
    device.put({"motor": {"state": None}})
    host.expect("NDATA", {"Motor/State": None})


def test_stop_and_kill_publish_a_death_with_the_bdseq_of_the_birth(device, host, start):
    for bd_seq, end in enumerate((device.stop, device.kill, device.stop)):
        start()
        host.expect("NBIRTH", birth(bd_seq, n=None))
        end()
        host.expect("NDEATH", {"bdSeq": bd_seq})


def test_each_type_arrives_and_values_that_do_not_fit_are_dead_lettered(device, host, start):
    start(*({"name": name, "type": name} for name in DATATYPES))
    # bdSeq is an Int64, and the rebirth metric a Boolean.
    assert {name: metric.datatype for name, metric in host.next().metrics.items()} == DATATYPES | {"bdSeq": 4, REBIRTH: 11}
    bad = device.put({"Int8": 128, "UInt8": 1.5, "Float": 1e39, "Double": "warm", "Boolean": 2, "DateTime": "noon", "String": "x" * 65_537})
    strange = device.put({"load": 1})
    plain = {"UInt8": 255, "UInt16": 3.0, "UInt32": 2**32 - 1, "UInt64": 2**64 - 1, "Float": 0.5, "Double": 0.1, "Boolean": True, "String": "温度"}
    device.put(plain | {"Int8": -128, "Int16": 300, "Int32": -1, "Int64": -2, "DateTime": "1970-01-01T01:00:01+01:00"})
    # Negative integers travel as two's complement in unsigned fields.
    data = host.expect("NDATA", plain | {"Int8": 2**32 - 128, "Int16": 300, "Int32": 2**32 - 1, "Int64": 2**64 - 2, "DateTime": 1000})
    assert data.metrics["UInt32"].HasField("int") and data.metrics["DateTime"].HasField("long") and data.metrics["Float"].HasField("float")
    dead = dict(device.take_dead() for _ in range(2))
    assert dead[bad].count("the field") == 7 and "'Int8' is not a whole number from -128 to 127" in dead[bad]
    assert "no field that is listed in 'metrics'" in dead[strange]


def test_only_fully_valid_commands_for_writable_metrics_start_a_flow(device, host, start):
    # Five commands are invalid: retained, truncated, with a read-only metric, out of range, and null.
    host.command({"name": "Speed", "int": 1}, retain=True)
    start({"name": "n"}, {"name": "Speed", "field": "speed", "type": "Int16", "writable": True}, {"name": "Note", "type": "String", "writable": True})
    host.expect("NBIRTH")
    host.publish("plant/NCMD/line", b"\x12\x7fshort")
    host.command({"name": "Speed", "int": 2}, {"name": "n", "double": 1})
    host.command({"name": "Speed", "int": 70_000})
    host.command({"name": "Speed", "null": True})
    # -5 and -6 in two's complement, of 32 and of 16 bits.
    host.command({"name": "Speed", "int": 2**32 - 5}, {"name": "Note", "text": "slow"})
    host.command({"name": "Speed", "int": 2**16 - 6})
    assert device.take()["metadata"] == {"speed": -5, "Note": "slow", "sparkplug": {}}
    assert device.take()["metadata"]["speed"] == -6
    assert device.log.count("ignored a message") == 5 and "'n' is not a metric with 'writable: yes'" in device.log


def test_device_is_born_with_its_first_kanban_and_dies_with_an_offline_kanban(device, host, start):
    start({"name": "n", "writable": True}, {"name": "m"}, device="{press}")
    host.expect("NBIRTH", birth(0))
    # A device id must not contain a slash.
    bad = device.put({"press": "a/b", "n": 1})
    for press, n in (("p1", 1), ("p2", 2), ("p1", 3)):
        device.put({"press": press, "n": n})
    device.put({"press": "p2"}, connectionKey="offline")
    host.expect("DBIRTH", {"n": 1, "m": None}, "p1")
    host.expect("DBIRTH", {"n": 2, "m": None}, "p2")
    host.expect("DDATA", {"n": 3}, "p1")
    host.expect("DDEATH", {}, "p2")
    assert device.take_dead()[0] == bad
    # p2 is dead, so it is not born again, and its command is ignored.
    host.command({"name": REBIRTH, "bool": True})
    host.expect("NBIRTH", birth(0))
    host.expect("DBIRTH", {"n": 3, "m": None}, "p1")
    host.command({"name": "n", "double": 4}, device="p2")
    host.command({"name": "n", "double": 5}, device="p1")
    assert device.take()["metadata"] == {"n": 5, "sparkplug": {"device": "p1"}}


@pytest.mark.parametrize("id", ["p1", "{press}"])
def test_a_device_dies_with_its_machine_and_is_born_again(device, host, start, id):
    start(device=id)
    host.expect("NBIRTH")
    for metadata, key in (({"press": "p1", "n": 1}, ""), (OFFLINE_READING | {"press": None}, "offline"), ({"press": "p1", "n": 1}, "")):
        device.put(metadata, connectionKey=key)
    for verb, values in (("DBIRTH", {"n": 1}), ("DDEATH", {}), ("DBIRTH", {"n": 1})):
        host.expect(verb, values, "p1")


@pytest.mark.parametrize(("id", "prefix"), [("{machine.name}", "ovens."), ("{label}", "")])
def test_offline_unit_does_not_affect_its_neighbour(device, host, start, id, prefix):
    start(device=id)
    host.expect("NBIRTH")
    for unit, n in (("left", 1), ("right", 2), ("left", None), ("right", 3)):
        device.put({"label": n and unit, "n": n, "machine": {"source": "ovens", "unit": unit}}, connectionKey="" if n else "offline")
    for verb, values, unit in (("DBIRTH", {"n": 1}, "left"), ("DBIRTH", {"n": 2}, "right"), ("DDEATH", {}, "left"), ("DDATA", {"n": 3}, "right")):
        host.expect(verb, values, prefix + unit)


def test_node_metrics_become_null_when_their_machine_goes_offline(device, host, start):
    start({"name": "n", "field": "n.0"}, {"name": "other"})
    host.expect("NBIRTH")
    device.put({"n": [1], "other": 2})
    # An offline kanban clears the metrics of its own fields, or all metrics if it has no fields.
    device.put(OFFLINE_READING, connectionKey="offline")
    device.put({}, connectionKey="offline")
    for values in ({"n": 1, "other": 2}, {"n": None}, {"other": None}):
        host.expect("NDATA", values)


def test_kanban_wait_while_the_primary_host_is_offline(device, host, start):
    device.put({"n": 1})
    start(primaryHost="scada")
    device.await_outage_report("'scada' is offline")
    since = time.time_ns() // 1_000_000
    host.state(True, since)
    host.expect("NBIRTH", birth(0, n=None))
    assert [host.expect("NDATA", {"n": 1}).metrics["n"].historical for _ in range(2)] == [True, False]

    host.state(False, since - 1)  # the late will of an earlier session
    # This state is not JSON, so it is ignored too.
    host.publish("STATE/scada", "OFFLINE")
    device.await_log("ignored a message")
    device.await_handled(device.put({"n": 2}))
    host.expect("NDATA", {"n": 2})

    host.state(False, since)
    host.expect("NDEATH", {"bdSeq": 0})
    device.put({"n": 3})
    host.state(True, since + 1)
    host.expect("NBIRTH", birth(1, n=2))
    host.expect("NDATA", {"n": 3})


def test_connector_works_with_the_eclipse_tahu_host(device, host, start, tmp_path):
    """Uses Tahu as the primary host, and restarts it while a value is waiting."""
    command = java_program(Path(__file__).parent / "tests" / "TahuHost.java", "org.eclipse.tahu:tahu-host:1.0.14")
    log = tmp_path / "events"

    def events(count):
        lines = until(lambda: len(lines := log.read_text().split("\n")[:-1] if log.exists() else []) >= count and lines, f"{count} events")
        return [(kind, name, value, historical == "true", int(at)) for kind, name, value, historical, at in map(str.split, lines)]

    def tahu():
        log.unlink(missing_ok=True)
        return server([*command, str(host.port), log], log.exists)

    start({"name": "speed", "type": "Int16", "writable": True}, {"name": "setpoint"}, device="press", primaryHost="scada")
    with tahu():
        host.expect("NBIRTH")
        device.await_handled(device.put({"speed": -5, "setpoint": 21.5}))
        assert {event[:4] for event in events(2)} == {("birth", "speed", "-5", False), ("birth", "setpoint", "21.5", False)}
        # TahuHost.java sends this command.
        assert device.take()["metadata"] == {"speed": -6, "sparkplug": {"device": "press"}}
    device.await_log("has gone offline")
    put_at(device, 1000, {"speed": -7})
    device.await_outage_report("'scada' is offline")
    stale_since = now_ms()
    with tahu():
        *_, waited, speed, setpoint = events(5)
        assert waited == ("data", "speed", "-7", True, 1000)
        assert (speed[:4], setpoint[:4]) == (("data", "speed", "-7", False), ("data", "setpoint", "21.5", False))
        assert min(speed[4], setpoint[4]) >= stale_since
        device.stop()
        assert {event[:2] for event in events(7)[5:]} == {("stale", "speed"), ("stale", "setpoint")}
