"""Against asyncua's server: one that the tests control, and the simulator."""

import subprocess
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from asyncua import sync, ua
from asyncua.crypto.permission_rules import User, UserRole
from conftest import Proxy, free_port, installed, simulator, until

KINDS = ua.VariantType
BEGIN = datetime(2026, 1, 1, tzinfo=UTC)


class Users:
    def get_user(self, _server, username=None, password=None, certificate=None):
        return User(UserRole.User) if username is None or (username, password) == ("press", "sesame") else None


@pytest.fixture(scope="module")
def pems(tmp_path_factory):
    """Certificate and key of the server and of the device, made as docs/ready-made/machines.md says."""
    folder = tmp_path_factory.mktemp("opcua")
    for name in ("server", "device"):
        request = f"req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN={name} -keyout {name}.key -out {name}.pem"
        extensions = [
            f"subjectAltName=URI:urn:aion:{name},DNS:{name}",
            "keyUsage=digitalSignature,nonRepudiation,keyEncipherment,dataEncipherment,keyCertSign",
            "extendedKeyUsage=clientAuth,serverAuth",
        ]
        command = [installed("openssl", "openssl"), *request.split(), *(word for one in extensions for word in ("-addext", one))]
        subprocess.run(command, cwd=folder, check=True, capture_output=True)
    return {file.name: file.read_text() for file in folder.iterdir()}


@pytest.fixture(scope="module")
def plc(pems):
    port, server = free_port(), sync.Server()
    inner, run = server.aio_obj, server.tloop.post
    inner.iserver.set_user_manager(Users())
    server.set_endpoint(f"opc.tcp://127.0.0.1:{port}")
    policies = ua.SecurityPolicyType
    server.set_security_policy([policies.NoSecurity, policies.Basic256Sha256_SignAndEncrypt, policies.Aes256Sha256RsaPss_Sign])
    run(inner.load_certificate(pems["server.pem"].encode(), "pem"))
    run(inner.load_private_key(pems["server.key"].encode(), None, "pem"))

    def add(name, value, kind=None, writable=False):
        node = server.nodes.objects.add_variable(ua.NodeId(name, 1), name, ua.Variant(value, kind))
        node.set_writable(writable)
        return node

    def historized(name):
        """Returns a function that sets the node to n at second n, and waits until the history has that."""
        node = add(name, 0, KINDS.Int32)
        node.write_value(ua.DataValue(ua.Variant(0, KINDS.Int32), SourceTimestamp=BEGIN))
        run(inner.historize_node_data_change(node.aio_obj, period=None))

        def count(numbers):
            for n in numbers:
                node.write_value(ua.DataValue(ua.Variant(n, KINDS.Int32), SourceTimestamp=BEGIN + timedelta(seconds=n)))
            until(lambda: node.read_raw_history(BEGIN + timedelta(seconds=numbers[-1])))

        return count

    with server:
        yield SimpleNamespace(port=port, url=f"opc.tcp://127.0.0.1:{port}", add=add, historized=historized)


def test_the_simulator_is_read_and_written(device):
    with simulator("opcua") as port:
        read = {"temperature": "ns=2;s=Temperature", "speed": "ns=2;s=Speed"}
        device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{port}", "read": read, "write": {"speed": "ns=2;s=Speed 0..1500"}, "maxAge": 3600})
        device.put({"speed": 900})
        assert 55 <= device.take_where(lambda values: values["speed"] == 900)["temperature"] <= 65
        device.stop()


def test_types_faults_and_a_node_that_comes_later(device, plc):
    values = {
        "real": (21.3, KINDS.Float, 21.3),
        "list": ([1, 2], KINDS.Int16, [1, 2]),
        "when": (BEGIN, None, "2026-01-01T00:00:00.000Z"),
        "text": (ua.LocalizedText("温度"), None, "温度"),
        "bytes": (b"\xff", None, "/w=="),
        "nan": (float("nan"), None, None),
        "structure": (ua.Range(0, 1), None, None),
    }
    for name, (value, kind, _) in values.items():
        plc.add(name, value, kind)
    device.start("opcua", {"url": plc.url, "read": {name: f"ns=1;s={name}" for name in [*values, "later"]}, "every": 20, "onlyChanges": True})
    metadata = device.take_where(lambda got: got["real"])
    faults = metadata.pop("machine")["faults"]
    assert metadata == {name: expected for name, (_, _, expected) in values.items()} | {"later": None}
    assert "NaN" in faults["nan"] and "members" in faults["structure"] and faults["later"] == "BadNodeIdUnknown"
    plc.add("later", 5)
    assert device.take_where(lambda got: got["later"] == 5)["real"] == 21.3
    assert device.log.count("'later'") == 1


def test_a_write_has_the_type_of_its_node(device, plc):
    speed = plc.add("speed", 0, KINDS.Int16, writable=True)
    plc.add("fixed", 0)
    device.start("opcua", {"url": plc.url, "write": {name: f"ns=1;s={name}" for name in ("speed", "fixed", "absent")}, "maxAge": 3600})
    for metadata, reason in [({"speed": 40000}, "does not fit"), ({"speed": 1, "absent": 1}, "BadNodeIdUnknown"), ({"fixed": 1}, "AccessDenied")]:
        device.put(metadata)
        assert reason in device.dead()[1]
    assert speed.read_value() == 0
    device.handled(device.put({"speed": 12.0}))
    assert speed.read_data_value().Value == ua.Variant(12, KINDS.Int16)


@pytest.mark.parametrize("subscribe", [True, False])
def test_the_history_fills_a_cut_and_a_restart(device, plc, subscribe):
    count = plc.historized(f"n{subscribe}")
    plc.add(f"plain{subscribe}", 1)
    got = []

    def take_up_to(last):
        device.take_where(lambda values: got.append(values) or values["n"] == last)

    with Proxy(plc.port) as proxy:
        read = {"n": f"ns=1;s=n{subscribe}", "plain": f"ns=1;s=plain{subscribe}"}
        settings = {"url": f"opc.tcp://127.0.0.1:{proxy.port}", "read": read, "every": 200, "onlyChanges": subscribe}
        device.start("opcua", settings)
        take_up_to(0)
        proxy.away = True
        proxy.cut()
        device.logs("trying again with growing pauses")
        count(range(1, 211))  # more than one page
        proxy.away = False
        take_up_to(210)
        device.stop()
        count(range(211, 215))
        device.start("opcua", settings)
        take_up_to(214)
        device.take_where(lambda values: values["plain"] == 1)
        count([215])
        assert not device.take_where(lambda values: values["n"] == 215)["machine"]["history"]
    history = [values for values in got if values["machine"]["history"]]
    assert list(dict.fromkeys(values["n"] for values in history)) == list(range(1, 215))
    assert history[60] == {"n": 61, "plain": None, "machine": {"time": "2026-01-01T00:01:01.000Z", "history": True, "faults": {}}}


@pytest.mark.parametrize(
    ("changed", "sentence"),
    [
        ({}, ""),
        ({"policy": "Aes256_Sha256_RsaPss", "mode": "Sign"}, ""),
        ({"password": "wrong"}, "check 'username' and 'password'"),
        ({"mode": "Sign"}, "offers only Aes256_Sha256_RsaPss with Sign, Basic256Sha256 with SignAndEncrypt, None with None"),
        ({"serverCertificate": "device.pem"}, "another certificate than 'serverCertificate'"),
        ({"privateKey": "server.key"}, "not the unencrypted RSA key of 'certificate'"),
    ],
)
def test_security(device, plc, pems, changed, sentence):
    secure = {"certificate": "device.pem", "privateKey": "device.key", "serverCertificate": "server.pem", "username": "press", "password": "sesame"}
    sent = []
    with Proxy(plc.port) as proxy:
        proxy.cut_after = sent.append
        settings = {key: pems.get(value, value) for key, value in (secure | changed).items()}
        device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{proxy.port}", "read": {"state": "i=2259"}, **settings})
        if sentence:
            device.logs(sentence)
        else:
            assert device.take()["metadata"]["state"] == 0
            # The name of the user shows whether messages are encrypted.
            assert (b"press" in b"".join(sent)) == (changed.get("mode") == "Sign")
    assert b"sesame" not in b"".join(sent)
