"""The measurements of benchmarks/ready-made, on an AION that runs. Arguments: seconds for each machine, the base of AION's ports."""

import contextlib
import itertools
import json
import os
import re
import socket
import struct
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import snap7
from paho.mqtt import client as paho
from pymodbus.client import ModbusTcpClient

PROJECT = Path(__file__).resolve().parent.parent
HOME = Path(os.environ["AION_HOME"])
SECONDS, BASE = float(sys.argv[1]), int(sys.argv[2])
PORTS = {name: BASE + 30 + n for n, name in enumerate(("mqtt", "modbus", "s7", "opcua", "webhook", "browser", "unused", "mitsubishi", "logix"))}
HOST = "127.0.0.1"
UNUSED = f"{HOST}:{PORTS['unused']}"
VALUES = 500  # of the type REAL, in each kanban and message
EVERY = 48  # milliseconds; a little more than 10,000 values a second
PATIENCE = 120.0  # seconds
REST = 3.0  # seconds between the start of the last instance and the look at its memory
MQTT = {"url": f"mqtt://{HOST}:{PORTS['mqtt']}", "publish": "press"}
ADDRESSES: dict[str, Callable[[int], str]] = {"modbus": lambda n: f"holding {2 * n} REAL", "s7": lambda n: f"DB1.DBD{4 * n} REAL"}
# Settings with which each waits for work. `mail`, `odata` and `sql` connect only for a kanban, and `azure-iot-hub` waits for its hub.
AT_REST: dict[str, dict[str, Any]] = {
    "azure-iot-hub": {"connectionString": f"HostName={HOST};DeviceId=press;SharedAccessKey={'A' * 44}", "url": f"mqtts://{UNUSED}"},
    "browser": {"listen": PORTS["browser"], "camera": "back"},
    "folder": {"path": "inbox"},
    "lines": {"host": HOST, "port": PORTS["unused"]},
    "logix": {"host": HOST, "port": PORTS["unused"], "write": {"speed": "Speed"}},
    "mitsubishi": {"host": HOST, "port": PORTS["unused"], "series": "Q", "write": {"speed": "D10"}},
    "mail": {"host": HOST, "port": PORTS["unused"], "from": "a@localhost", "to": ["b@localhost"]},
    "modbus": {"host": HOST, "port": PORTS["modbus"], "read": {"speed": "40005"}, "onlyChanges": True},
    "mqtt": MQTT,
    "odata": {"url": f"http://{UNUSED}/orders", "read": "Orders"},
    "opcua": {"url": f"opc.tcp://{HOST}:{PORTS['opcua']}", "read": {"speed": "ns=2;s=Speed"}, "onlyChanges": True},
    "s7": {"host": HOST, "port": PORTS["s7"], "read": {"speed": "DB1.DBW8"}, "onlyChanges": True},
    "sparkplug": {"url": MQTT["url"], "group": "plant", "node": "line-1", "metrics": [{"name": "load"}]},
    "sql": {"url": "sqlite:readings.db", "table": "readings"},
    "webhook": {"listen": PORTS["webhook"]},
}


def until(condition: Callable[[], object], what: str) -> None:
    end = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > end:
            raise SystemExit(f"waited {PATIENCE:.0f} s in vain for {what}")
        time.sleep(0.2)


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


@contextlib.contextmanager
def server(name: str) -> Iterator[None]:
    port = PORTS[name]
    if listens(port):
        raise SystemExit(f"port {port} is taken; set AION_BENCH_PORTS")
    # Without a configuration, Mosquitto listens on loopback only.
    command = ["mosquitto", "-p"] if name == "mqtt" else [str(PROJECT / "microservices/run"), "--simulate", name]
    with subprocess.Popen([*command, str(port)], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            until(lambda: listens(port), f"the server for {name}")
            yield
        finally:
            process.kill()


def apply(microservices: dict[str, Any]) -> None:
    file = HOME.parent / "next.yml"
    file.write_text(json.dumps({"microservices": microservices}, indent=1))
    applied = subprocess.run([PROJECT / "scripts/aionctl", "apply", "--yes", "-f", file], check=False, capture_output=True, text=True)
    if applied.returncode:
        raise SystemExit(applied.stderr)


def resident(service: str) -> float:
    """MiB of the Python process of this microservice, or 0 if it has not connected to anything yet."""
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            variables = set((process / "environ").read_bytes().split(b"\0"))
            if not {f"AION_HOME={HOME}".encode(), f"SERVICE_NAME={service}".encode()} <= variables:
                continue
            if b"main.py" in (process / "cmdline").read_bytes() and any(os.readlink(one).startswith("socket:") for one in (process / "fd").iterdir()):
                return int(re.findall(r"VmRSS:\s*(\d+)", (process / "status").read_text())[0]) / 1024
    return 0


def mqtt_client() -> paho.Client:
    client = paho.Client(paho.CallbackAPIVersion.VERSION2, protocol=paho.MQTTv5)
    client.connect(HOST, PORTS["mqtt"])
    client.loop_start()
    return client


def received(topic: str, microservices: dict[str, Any]) -> tuple[float, float]:
    """Values a second that a subscriber gets, from the 20th message on, and the longest pause between two messages in seconds."""
    arrivals: list[tuple[float, int]] = []
    subscriber = mqtt_client()
    subscriber.on_message = lambda _client, _data, message: arrivals.append(
        (time.monotonic(), sum(isinstance(value, float) for value in json.loads(message.payload).values()))
    )
    subscriber.subscribe(topic, 1)
    apply(microservices)
    until(lambda: len(arrivals) > 20, "messages")
    began = time.monotonic()
    time.sleep(SECONDS)
    subscriber.disconnect()
    within = [(at, count) for at, count in arrivals if began <= at < began + SECONDS]
    times = [began, *(at for at, _ in within), began + SECONDS]
    return sum(count for _, count in within) / SECONDS, max(later - earlier for earlier, later in itertools.pairwise(times))


def bare(name: str, seconds: float) -> float:
    """Values a second of a loop without AION: it reads them in blocks, publishes their JSON, and waits for the broker's answer."""
    if name == "modbus":
        modbus = ModbusTcpClient(HOST, port=PORTS[name])
        blocks = [(at, min(124, 2 * VALUES - at)) for at in range(0, 2 * VALUES, 124)]

        def read() -> bytes:
            return b"".join(struct.pack(f">{count}H", *modbus.read_holding_registers(at, count=count).registers) for at, count in blocks)
    else:
        plc = snap7.Client().connect(HOST, 0, 1, PORTS[name])

        def read() -> bytes:
            return bytes(plc.db_read(1, 0, 4 * VALUES))

    names, publisher, messages, end = [f"v{n}" for n in range(VALUES)], mqtt_client(), 0, time.monotonic() + seconds
    while time.monotonic() < end:
        publisher.publish("bare", json.dumps(dict(zip(names, struct.unpack(f">{VALUES}f", read()), strict=True))), 1).wait_for_publish()
        messages += 1
    publisher.disconnect()
    return messages * VALUES / seconds


def fill() -> None:
    """Numbers with all their digits, which cost more than zeros."""
    data = struct.pack(f">{VALUES}f", *(n / 7 for n in range(VALUES)))
    with ModbusTcpClient(HOST, port=PORTS["modbus"]) as modbus:
        for at in range(0, len(data), 200):
            modbus.write_registers(at // 2, list(struct.unpack(">100H", data[at : at + 200])))
    snap7.Client().connect(HOST, 0, 1, PORTS["s7"]).db_write(1, 0, bytearray(data))


def rates() -> None:
    print(f"| {VALUES} values in a message, to MQTT with QoS 1 | values/s for {SECONDS:.0f} s, of {VALUES * 1000 / EVERY:.0f} asked for", end="")
    print(" | longest pause, ms | memory afterwards, MiB | the bare libraries at full speed, values/s |\n|---|---|---|---|---|")
    fill()
    for name, address in ADDRESSES.items():
        libraries = bare(name, min(SECONDS, 5))
        settings = {"host": HOST, "port": PORTS[name], "every": EVERY, "read": {f"v{n}": address(n) for n in range(VALUES)}}
        source = {"readyMade": {name: settings}, "nextService": {"default": [{"name": f"{name}-out"}]}}
        rate, pause = received(f"press/{name}", {f"{name}-in": source, f"{name}-out": {"readyMade": {"mqtt": MQTT | {"publish": f"press/{name}"}}}})
        print(f"| `{name}` | {rate:.0f} | {pause * 1000:.0f} | {resident(f'{name}-in'):.0f} | {libraries:.0f} |", flush=True)
        apply({})


def memory() -> None:
    apply({name: {"readyMade": {name: settings}} for name, settings in AT_REST.items()})
    until(lambda: all(map(resident, AT_REST)), "all ready-mades to start")
    time.sleep(REST)
    print("\n| ready-made at rest | resident, MiB | target |\n|---|---|---|")
    for name in AT_REST:
        print(f"| `{name}` | {resident(name):.1f} | {110 if name == 'opcua' else 45} |")
    others = sorted({file.parent.name for file in PROJECT.glob("microservices/*/settings.json")} - AT_REST.keys())
    if others:
        print(f"\nLeft out, because their memory depends on the pictures or the model: {', '.join(others)}.")


if __name__ == "__main__":
    with server("mqtt"), server("modbus"), server("s7"):
        rates()
        with server("opcua"):
            memory()
