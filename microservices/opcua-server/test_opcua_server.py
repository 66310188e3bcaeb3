"""Tests the OPC UA server against the node-opcua client in test_scada.cjs.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), and `take_dead` returns the id and reason of
its next dead letter. The server exposes each field of a kanban as the variable `<machine>/<field>`, which the client reads as [value, type, status,
source time].
"""

import asyncio
import json
import os
import subprocess
import time
from pathlib import Path

import pytest
from asyncua import Client, ua
from conftest import WAIT_SECONDS, Proxy, free_port, is_listening, npm_package, require_program, until
from cryptography import x509

CREDENTIALS = {"username": "admin", "password": "sesame"}
FIRST, SECOND, THIRD = (f"2026-03-02T08:15:0{n}.250Z" for n in range(3))


@pytest.fixture(scope="module")
def scada(tmp_path_factory):
    """Yields a function that sends a command to the client and returns its response."""
    command = [require_program("node", "nodejs"), Path(__file__).with_name("test_scada.cjs"), tmp_path_factory.mktemp("pki")]
    variables = os.environ | {"NODE_PATH": str(npm_package("node-opcua@2.182.2"))}
    with subprocess.Popen(command, env=variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def ask(*words):
            print(json.dumps(words), file=process.stdin, flush=True)
            return json.loads(next(line for line in process.stdout if line.startswith("answer ")).removeprefix("answer "))

        yield ask
        process.kill()


def start_server(device, port, **settings):
    """Starts the connector, waits until it listens or exits, and returns its URL."""
    device.start("opcua-server", {"listen": port, **settings})
    until(lambda: device.process.poll() is not None or is_listening(port))
    return f"opc.tcp://127.0.0.1:{port}"


def machine(name, time, **facts):
    """Returns the `machine` field of a reading: the machine's name, the measurement time, and any further entries."""
    return {"machine": {"name": name, "time": time, "history": False, "faults": {}, **facts}}


def test_server_exposes_read_only_values_with_time_and_quality_across_an_outage_and_a_kill(device, scada):
    port, tags = free_port(), {f"t{n}": n for n in range(5_000)}
    values = {"heat": 20, "on": True, "order": "温度 7", "zones": [1.5, 2], "serial": 2**53 + 1, "level": 101, "broken": None}
    device.put(values | machine("press/1", FIRST, faults={"level": "UncertainEngineeringUnitsExceeded", "broken": "it is NaN"}))
    last = device.put(tags | machine("oven", FIRST))
    url = start_server(device, port, **CREDENTIALS)
    device.await_handled(last)
    certificate = scada("connect", url, "SignAndEncrypt", "admin", "sesame")

    def read(*names):
        return scada("read", *(f"press%2F1/{name}" for name in names))

    # i=85 is the standard Objects folder.
    assert {"press/1", "oven"} < set(scada("browse", "i=85")) and scada("browse", "ns=2;s=oven") == [*tags, "machine.time"]
    assert scada("read", *(f"oven/{name}" for name in tags)) == [[n, "Double", "Good", FIRST] for n in tags.values()]
    assert [found[:3] for found in read("on", "order", "zones.1", "serial", "level", "broken")] == [
        [True, "Boolean", "Good"],
        ["温度 7", "String", "Good"],
        [2, "Double", "Good"],
        # node-opcua gives an Int64 as its high and low 32 bits.
        [[2**21, 1], "Int64", "Good"],
        [101, "Double", "Uncertain"],
        [None, "Null", "Bad"],
    ]

    scada("watch", "press%2F1/heat")
    until(lambda: scada("changes"))
    device.put({"heat": 20.5, "broken": 1, "order": 8} | machine("press/1", SECOND))
    # A reading from the machine's history does not replace the current value.
    device.await_handled(device.put({"heat": 3} | machine("press/1", FIRST, history=True)))
    assert read("on", "broken", "order") == [[True, "Boolean", "Good", FIRST], *([n, "Double", "Good", SECOND] for n in (1, 8))]
    # The press goes offline. That affects neither the time of its last reading nor the oven.
    device.await_handled(device.put(dict.fromkeys(values) | machine("press/1", THIRD, offline="no answer"), connectionKey="offline"))
    unreachable = [None, "Null", "BadNoCommunication", THIRD]
    assert read("zones.0", "machine.time") == [unreachable, [SECOND, "DateTime", "Good", SECOND]] and scada("read", "oven/t7")[0][2] == "Good"
    until(lambda: len(scada("changes")) == 3)
    assert scada("changes") == [[20, "Double", "Good", FIRST], [20.5, "Double", "Good", SECOND], unreachable]

    device.kill()
    # Imitates a power cut during a write to the saved list of variables.
    with open(device.data / ".nodes", "a") as file:
        file.write('\n[["cut by a power')
    start_server(device, port, **CREDENTIALS)
    # The server keeps its certificate across the restart.
    assert scada("connect", url, "SignAndEncrypt", "admin", "sesame") == certificate
    # Half of a surrogate pair is not valid text. That kanban is dead-lettered, so t2 still has no value since the restart.
    bad, last = device.put({"t2": 9, "t3": "\ud83d"} | machine("oven", THIRD)), device.put({"t1": 9} | machine("oven", THIRD))
    device.await_handled(last)
    assert scada("read", "oven/t1", "oven/t2") == [[9, "Double", "Good", THIRD], [None, "Null", "BadWaitingForInitialData", None]]
    assert device.take_dead()[0] == bad

    # Clients can write nothing.
    assert "BadUserAccessDenied" in scada("write", "oven/t1", "Double", 1) and scada("read", "oven/t1")[0][0] == 9
    assert "BadUserAccessDenied" in scada("write", f"i={ua.ObjectIds.Server_ServerDiagnostics_EnabledFlag}", "Boolean", True)
    # Refused logins: a wrong password, no user, and any connection without encryption.
    assert "BadUserAccessDenied" in scada("connect", url, "SignAndEncrypt", "admin", "any")
    for refused in (["SignAndEncrypt"], ["Sign", "admin", "sesame"], ["None", "admin", "sesame"]):
        assert scada("connect", url, *refused).startswith("refused")
    with pytest.raises(ua.uaerrors.BadUserAccessDenied):
        asyncio.run(sign_in_on_the_channel_for_discovery(url))
    device.stop()


async def sign_in_on_the_channel_for_discovery(url):
    """Logs in over the unencrypted discovery channel, like a client that ignores the advertised endpoints."""
    client = Client(url, WAIT_SECONDS)
    await client.connect_sessionless()
    try:
        await client.uaclient.create_session(ua.CreateSessionParameters())
        user = ua.UserNameIdentityToken(PolicyId="username", UserName="admin", Password=b"sesame")
        await client.uaclient.activate_session(ua.ActivateSessionParameters(UserIdentityToken=user))
    finally:
        client.disconnect_socket()


def test_subscription_survives_a_restart_and_a_dropped_connection_and_failed_logins_are_throttled(device, scada, monkeypatch):
    def put_and_await_change(heat):
        device.put({"heat": heat} | machine("press", FIRST))
        until(lambda: [heat, "Double", "Good", FIRST] in scada("changes"), heat)

    monkeypatch.setenv("AION_NODE_IP", "192.0.2.7")
    url = start_server(device, port := free_port(), **CREDENTIALS)
    device.await_handled(device.put({"heat": 0} | machine("press", FIRST)))
    with Proxy(port) as proxy:
        # -1 makes the client reconnect indefinitely.
        scada("connect", f"opc.tcp://127.0.0.1:{proxy.port}", "SignAndEncrypt", "admin", "sesame", -1)
        scada("watch", "press/heat")
        put_and_await_change(11)
        with proxy.refusing():
            device.stop()
            start_server(device, port, **CREDENTIALS)
        put_and_await_change(22)
        proxy.cut()
        put_and_await_change(33)
        assert "login" not in device.log and "BadUserAccessDenied" in scada("connect", url, "SignAndEncrypt", "admin", "wrong")
    # Each failed login delays the next one by 1 s.
    began = time.monotonic()
    for _ in range(3):
        with pytest.raises(ua.uaerrors.BadUserAccessDenied):
            asyncio.run(sign_in_on_the_channel_for_discovery(url))
    assert time.monotonic() - began >= 2 and "a login from 127.0.0.1 has failed" in device.log
    # The server's own certificate lists the device's addresses, including AION_NODE_IP.
    names = x509.load_pem_x509_certificate((device.data / ".certificate").read_bytes()).extensions.get_extension_for_class(
        x509.SubjectAlternativeName
    )
    assert {"127.0.0.1", "192.0.2.7"} <= set(map(str, names.value.get_values_for_type(x509.IPAddress)))


def test_unencrypted_client_reads_kanban_without_a_machine_from_the_configured_folder(device, scada, certificate):
    port = free_port()
    # First, a certificate without an application URI stops the connector.
    start_server(device, port, certificate=certificate[0].read_text(), privateKey=certificate[1].read_text())
    assert device.process.wait(WAIT_SECONDS) == 1 and "with a URI in its subjectAltName" in device.log
    url = start_server(device, port, unencrypted=True, folder="{fridge}")
    device.await_handled(device.put({"fridge": "f07", "door": {"open": False}}))
    scada("connect", url, "None")
    assert scada("read", "f07/door.open")[0][:3] == [False, "Boolean", "Good"]
    assert "BadUserAccessDenied" in scada("write", "f07/door.open", "Boolean", True)
    # An offline kanban marks the folder's values as bad.
    device.await_handled(device.put({"fridge": "f07"}, connectionKey="offline"))
    assert scada("read", "f07/door.open")[0][2] == "BadNoCommunication"
