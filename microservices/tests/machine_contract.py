"""Contract tests for PLC connectors. They write at most once, so a dropped connection dead-letters a kanban instead of repeating it."""

import json
import re
import time
from collections.abc import Callable
from typing import NamedTuple

from aion import ids
from conftest import Proxy, free_port, unplug, until

from tests.contract import CUTS, FRACTIONS, HALF_EMOJI, TEXTS, WHOLE, warnings

MARKED = re.compile(rb"ZZZ(.)\1ZZZ", re.DOTALL)  # a 64-bit number that is the same in either byte order
EXTREMES = {f"{size}INT": (-(2 ** (bits - 1)), 2 ** (bits - 1) - 1) for size, bits in (("", 16), ("D", 32), ("L", 64))}
EXTREMES |= {f"U{kind}": (0, most - least) for kind, (least, most) in EXTREMES.items()}
EXTREMES |= {"REAL": (-3.4028235e38, 3.4028235e38), "LREAL": (-1.7976931348623157e308, 1.7976931348623157e308)}
"""The least and the greatest value of each type."""


def bind_log(device):
    """Creates the queue `log`, which gets what only the kanban log would get."""
    device.channel.queue_declare("log", durable=True)
    device.channel.queue_bind("log", "after.a", "kanban.batch.1")


def take_outage(device):
    """Returns the source of the next recorded outage, and whether the outage starts."""
    body = until(lambda: device.channel.basic_get("log", auto_ack=True)[2], "a recorded outage")
    entry = json.loads(body.splitlines()[1])["metadata"]["aion-outage"]
    return entry["machine"], entry["open"]


class Machine(NamedTuple):
    """Adapts one connector and its machine to the contract."""

    name: str
    settings: dict
    """They reach the machine through `proxy`."""
    addresses: dict[str, str]
    """Of `text` with 40 characters, and of `whole` and `fraction` with 64 bits. They begin empty or with 0."""
    proxy: Proxy
    stored: Callable[[], dict]
    """What these three have now, as the test's own connection reads them."""
    only_latin_1: bool = False


def start(device, machine, reads=True):
    reading = {"read": machine.addresses, "every": 50, "onlyChanges": True} if reads else {}
    device.start(machine.name, machine.settings | reading | {"write": machine.addresses, "maxAge": 3600})


def marked(n):
    return int.from_bytes(b"ZZZ" + bytes([n, n]) + b"ZZZ")


class MachineContract:
    def test_dropped_connections_repeat_no_write_keep_the_order_and_lose_none_silently(self, device, machine):
        proxy, seen = machine.proxy, []
        # Cycles through three cases: a write succeeds, its request is lost, its response is lost.
        proxy.drop_when = lambda data: (found := MARKED.search(data)) and (seen.append(found[1][0]) or seen[-1] % 3 == 1)
        proxy.cut_after = lambda data: MARKED.search(data) and seen[-1] % 3 == 2
        sent = [device.put({"whole": marked(n)}) for n in range(CUTS + 1)]
        start(device, machine, reads=False)
        device.await_handled(sent[-1])
        assert seen == list(range(len(sent))) and machine.stored()["whole"] == marked(CUTS)
        for wanted in (id for n, id in enumerate(sent) if n % 3):
            id, reason = device.take_dead()
            assert id == wanted and "may have been written" in reason
        assert device.count("dead") == 0

    def test_write_sent_into_an_unplugged_cable_never_arrives_later(self, device, machine):
        requests, retransmits = [], []
        machine.proxy.drop_when = requests.append
        start(device, machine, reads=False)
        for n in range(2):
            requests.clear()
            device.await_handled(device.put({"whole": marked(n)}))
        before_write = next(place for place, data in enumerate(requests) if MARKED.search(data))
        requests.clear()
        machine.proxy.before_answer = lambda client: len(requests) == before_write and not retransmits and retransmits.append(unplug(client))
        device.put({"whole": marked(1)}, ids.first_id(int((time.time() - 3597) * 1e6)))
        until(lambda: retransmits and retransmits[0](), "the write")
        assert "may have been written" in device.take_dead()[1]
        assert not retransmits[0]()

    def test_an_older_flow_does_not_overwrite_a_newer_one(self, device, machine):
        older = [ids.first_id(time.time_ns() // 1000 - seconds * 10**6) for seconds in (3, 2)]
        device.put({"whole": 3})
        device.put({"whole": 3, "fraction": 0.5}, older[0])
        device.put({"whole": 2, "fraction": 1.5}, older[1])
        start(device, machine, reads=False)
        id, reason = device.take_dead()
        assert id == older[1] and "a newer flow" in reason and machine.stored() == {"text": "", "whole": 3, "fraction": 0.5}

    def test_outage_gives_one_warning_and_one_offline_kanban_and_a_write_survives_it(self, device, machine, monkeypatch):
        monkeypatch.setenv("AION_SEND_OFFLINE", "true")
        device.channel.queue_bind("out", "after.a", "offline.1")
        start(device, machine)
        assert device.take()["metadata"]["whole"] == 0
        with machine.proxy.refusing():
            offline = device.take()
            assert offline["connectionKey"] == "offline" and offline["metadata"]["whole"] is None
            waiting = device.put({"whole": 7})
            device.await_outage_report("127.0.0.1")
        device.await_handled(waiting)
        assert device.take_where(lambda values: values["whole"] != 0)["whole"] == 7  # and not a second `offline`
        device.await_log("works again")
        assert machine.stored()["whole"] == 7 and device.count("dead") == 0
        assert len(warnings(device)) == len(set(warnings(device)))

    def test_an_outage_costs_one_log_entry_at_each_end_even_across_a_restart(self, device, machine, monkeypatch):
        bind_log(device)
        monkeypatch.setenv("AION_OUTAGE_READERS", "scada")
        device.channel.exchange_declare("before.scada", "direct", durable=True)
        device.channel.queue_declare("scada", durable=True)
        device.channel.queue_bind("scada", "before.scada", "1")
        start(device, machine)
        device.take()
        with machine.proxy.refusing():
            assert take_outage(device) == ("a", True)
            device.await_outage_report("127.0.0.1")
            until((device.data / ".outages").exists)
            device.stop()
            device.channel.queue_purge("progress")
            start(device, machine)
            device.await_outage_report("127.0.0.1")
        assert take_outage(device) == ("a", False)
        assert [device.take("scada")["metadata"]["aion-outage"]["open"] for _ in range(2)] == [True, False]
        assert device.count("log") == 0

    def test_online_is_sent_once_after_the_start_and_once_after_each_outage(self, device, machine, monkeypatch):
        device.channel.queue_declare("states", durable=True)
        for key in ("online", "offline"):
            monkeypatch.setenv(f"AION_SEND_{key.upper()}", "true")
            device.channel.queue_bind("states", "after.a", f"{key}.1")
        start(device, machine)
        assert device.take("states")["connectionKey"] == "online"
        device.put({"whole": 7})
        device.take_where(lambda values: values["whole"] == 7)
        with machine.proxy.refusing():
            assert device.take("states")["connectionKey"] == "offline"
        back = device.take("states")
        assert back["connectionKey"] == "online" and list(back["metadata"]) == ["machine"] and "offline" not in back["metadata"]["machine"]

    def test_unreachable_machine_does_not_block_other_machines(self, device, machine, monkeypatch, tmp_path):
        monkeypatch.setenv("AION_SEND_OFFLINE", "true")
        device.channel.queue_bind("out", "after.a", "offline.1")
        bind_log(device)
        settings, ports = dict(machine.settings), {"away": free_port(), "Süd/1": machine.proxy.port}
        if settings.pop("url", ""):
            rows = ["Name;Endpoint", *(f"{name};opc.tcp://127.0.0.1:{port}" for name, port in ports.items())]
        else:
            rows = ["Name;IP;Port", *(f"{name};{settings['host']};{port}" for name, port in ports.items())]
            del settings["host"]
        (tmp_path / "plant.csv").write_text("\n".join(rows), "utf-8")
        unnamed, _, passing = (device.put({"whole": n, "machine": {"name": name}}) for n, name in enumerate((None, "away", "Süd/1"), 5))
        start(device, machine._replace(settings=settings | {"machines": str(tmp_path / "plant.csv")}))
        assert device.take_where(lambda values: "offline" in values["machine"])["machine"]["name"] == "away"
        device.await_handled(passing)
        assert device.take_dead() == (unnamed, "nothing was written: 'machine.name' must name one of these machines: away, Süd/1")
        device.put({"whole": 8, "machine": {"name": "Süd/1"}})
        assert device.take_where(lambda values: values["whole"] == 8)["machine"]["name"] == "Süd/1"
        device.await_outage_report("away")
        assert take_outage(device) == ("away", True)
        device.stop()
        assert machine.stored()["whole"] == 8 and device.count("dead") == 0

    def test_deadband_omits_unchanged_values_until_a_full_reading_is_due(self, device, machine):
        machine.settings.update(deadband="0.5", fullEvery=3600)
        start(device, machine)

        def reading():
            values = device.take()["metadata"]
            return values, values.pop("machine")["partial"]

        assert reading() == ({"text": "", "whole": 0, "fraction": 0}, False)
        device.put({"fraction": 0.5, "text": "on"})
        assert reading() == ({"text": "on"}, True)
        device.put({"fraction": 0.75})
        assert reading() == ({"fraction": 0.75}, True)
        with machine.proxy.refusing():
            device.await_outage_report("127.0.0.1")
        full = ({"text": "on", "whole": 0, "fraction": 0.75}, False)
        assert reading() == full
        device.stop()
        machine.settings.update(fullEvery=1)
        start(device, machine)
        assert [reading(), reading()] == [full, full]

    def test_values_round_trip_unchanged_or_nothing_is_written(self, device, machine):
        start(device, machine)
        for text, whole, fraction in zip([*TEXTS, HALF_EMOJI], [*WHOLE, 1], [*FRACTIONS, 1], strict=True):
            before, fields = machine.stored(), {"text": text, "whole": whole, "fraction": fraction}
            sent = device.put(fields)
            if text == HALF_EMOJI or (machine.only_latin_1 and max(text) > "\xff"):
                id, reason = device.take_dead()
                assert id == sent and "nothing was written" in reason and "'text'" in reason and machine.stored() == before
            else:
                device.await_handled(sent)
                assert machine.stored() == fields
                device.take_where(lambda values, fields=fields: fields.items() <= values.items())
