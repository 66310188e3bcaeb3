"""Tests the OPC UA connector against asyncua (a server that the tests control, and the simulator), node-opcua and Eclipse Milo.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. A kanban with a field that `write` lists is written to the server. The standard node
i=2259 is the server's state, which is 0 while it runs.
"""

import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest
from asyncua import sync, ua
from asyncua.common import structures104
from asyncua.common.utils import ServiceError
from asyncua.crypto.permission_rules import User, UserRole
from conftest import WAIT_SECONDS, Proxy, free_port, is_listening, java_program, npm_package, require_program, simulator, until
from conftest import server as started
from namespaces import Namespaces
from tests.machine_contract import Machine, MachineContract

KINDS = ua.VariantType
BEGIN = datetime(2026, 1, 1, tzinfo=UTC)


class Users:
    def get_user(self, _server, username=None, password=None, certificate=None):
        return User(UserRole.User) if username is None or (username, password) == ("press", "sesame") else None


@pytest.fixture(scope="module")
def pems(tmp_path_factory):
    """Returns the certificates and keys of the server and the device, created as docs/ready-made/opcua.md describes."""
    folder = tmp_path_factory.mktemp("opcua")
    for name in ("server", "device"):
        request = f"req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN={name} -keyout {name}.key -out {name}.pem"
        extensions = [
            f"subjectAltName=URI:urn:aion:{name},DNS:{name}",
            "keyUsage=digitalSignature,nonRepudiation,keyEncipherment,dataEncipherment,keyCertSign",
            "extendedKeyUsage=clientAuth,serverAuth",
        ]
        command = [require_program("openssl", "openssl"), *request.split(), *(word for one in extensions for word in ("-addext", one))]
        subprocess.run(command, cwd=folder, check=True, capture_output=True)
    return {file.name: file.read_text() for file in folder.iterdir()}


@pytest.fixture(scope="module")
def plc(pems):
    """Yields an asyncua server. `add` creates the variable `ns=1;s=<name>`."""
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
        """Adds a node with history. Returns a function that writes each given n at second n, and waits until the history has the last."""
        node = add(name, 0, KINDS.Int32)
        node.write_value(ua.DataValue(ua.Variant(0, KINDS.Int32), SourceTimestamp=BEGIN))
        run(inner.historize_node_data_change(node.aio_obj, period=None))

        def count(numbers):
            for n in numbers:
                node.write_value(ua.DataValue(ua.Variant(n, KINDS.Int32), SourceTimestamp=BEGIN + timedelta(seconds=n)))
            until(lambda: node.read_raw_history(BEGIN + timedelta(seconds=numbers[-1])))

        return count

    with server:
        yield SimpleNamespace(server=server, port=port, url=f"opc.tcp://127.0.0.1:{port}", add=add, historized=historized)


class TestContract(MachineContract):
    @pytest.fixture
    def machine(self, plc, request):
        first = {"text": ("", KINDS.String), "whole": (0, KINDS.Int64), "fraction": (0.0, KINDS.Double)}
        nodes = {name: plc.add(f"{request.node.name}_{name}", *value, writable=True) for name, value in first.items()}
        addresses = {name: node.nodeid.to_string() for name, node in nodes.items()}
        with Proxy(plc.port) as proxy:
            settings = {"url": f"opc.tcp://127.0.0.1:{proxy.port}"}
            yield Machine("opcua", settings, addresses, proxy, lambda: {name: node.read_value() for name, node in nodes.items()})


def test_the_simulator_is_read_by_a_tag_list_and_written(device, tmp_path):
    with simulator("opcua") as port:
        (tmp_path / "tags.csv").write_text("Name,Node id\ntemperature,ns=2;s=Temperature\nspeed,ns=2;s=Speed\n")
        read = str(tmp_path / "tags.csv")
        device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{port}", "read": read, "write": {"speed": "ns=2;s=Speed 0..1500"}, "maxAge": 3600})
        device.put({"speed": 900})
        assert 55 <= device.take_where(lambda values: values["speed"] == 900)["temperature"] <= 65
        device.stop()


def test_connector_converts_types_reports_faults_and_picks_up_nodes_created_later(device, plc):
    values = {
        # Each entry is the node's value, its OPC UA type, and the expected JSON value.
        "real": (21.3, KINDS.Float, 21.3),
        "list": ([1, 2], KINDS.Int16, [1, 2]),
        "when": (BEGIN, None, "2026-01-01T00:00:00.000Z"),
        "text": (ua.LocalizedText("温度"), None, "温度"),
        "bytes": (b"\xff", None, "/w=="),
        "nan": (float("nan"), None, None),
        "range": (ua.Range(0, 1), None, {"Low": 0, "High": 1}),
        "zones": ([180.0, float("nan"), 182.0], None, [180, None, 182]),
    }
    for name, (value, kind, _) in values.items():
        plc.add(name, value, kind)
    uncertain = ua.StatusCode(ua.StatusCodes.UncertainEngineeringUnitsExceeded)
    plc.add("level", 0.0).write_value(ua.DataValue(ua.Variant(101.5), uncertain))
    plc.server.nodes.objects.add_variable(ua.ByteStringNodeId(b"\xff\x00", 1), "opaque", 3)
    read = {name: f"ns=1;s={name}" for name in [*values, "level"]} | {"opaque": "ns=1;b=/wA=", "later": "ns=1;s=later", "late": "nsu=urn:late;i=1"}
    read["status"] = f"i={ua.ObjectIds.Server_ServerStatus}"
    device.start("opcua", {"url": plc.url, "read": read, "every": 20, "onlyChanges": True})
    metadata = device.take_where(lambda got: got["real"])
    faults = metadata.pop("machine")["faults"]
    assert metadata.pop("status")["State"] == 0
    assert metadata == {name: expected for name, (_, _, expected) in values.items()} | {"level": 101.5, "opaque": 3, "later": None, "late": None}
    assert faults == {
        "nan": "it is NaN, which is not a number",
        "zones": "at 1, it is NaN, which is not a number",
        "level": uncertain.name,
        "later": "BadNodeIdUnknown",
        "late": "the server has no namespace urn:late",
    }
    plc.add("later", 5)
    plc.server.nodes.objects.add_variable(ua.NodeId(1, plc.server.register_namespace("urn:late")), "late", 6)
    assert device.take_where(lambda got: got["later"] == 5 and got["late"] == 6)["real"] == 21.3
    # The missing node was logged only once.
    assert device.log.count("'later'") == 1


def test_write_uses_the_nodes_type_and_sends_no_status_and_invalid_writes_are_dead_lettered(device, plc):
    speed = plc.add("speed", 0, KINDS.Int16, writable=True)
    plc.add("fixed", 0)
    plc.add("recipe", [1, 2], KINDS.Int16, writable=True).write_value_rank(1)
    sent = []
    with Proxy(plc.port) as proxy:
        proxy.cut_after = sent.append
        write = {name: f"ns=1;s={name}" for name in ("speed", "fixed", "absent", "recipe")}
        device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{proxy.port}", "write": write, "maxAge": 3600})
        # Each key is a part of the expected dead-letter reason.
        refused = {
            "does not fit": {"speed": 40000},
            "BadNodeIdUnknown": {"speed": 1, "absent": 1},
            "AccessDenied": {"fixed": 1},
            "array": {"recipe": 1},
        }
        for reason, metadata in refused.items():
            device.put(metadata)
            assert reason in device.take_dead()[1]
        assert speed.read_value() == 0
        device.await_handled(device.put({"speed": 12.0}))
    assert speed.read_data_value().Value == ua.Variant(12, KINDS.Int16)
    assert any(request.endswith(bytes([1, KINDS.Int16.value, 12, 0])) for request in sent)  # the encoding mask 1 means that only a value follows


def test_structures_are_read_within_the_servers_operation_limits(device, plc, monkeypatch):
    server, field = plc.server, structures104.new_struct_field
    axis = sync.new_struct(server, 1, "Axis", [field("Speed", KINDS.Float), field("Note", KINDS.String, optional=True)])[0]
    sync.new_struct(server, 1, "Robot", [field("Name", KINDS.String), field("Axes", axis.nodeid, array=True)])
    server.load_data_type_definitions()
    plc.add("robot", ua.Robot("R1", [ua.Axis(Speed=21.3), ua.Axis(Speed=float("inf"), Note="hot")]))
    unwatched = [plc.add(f"many{n}", n) for n in range(4)][-1]
    # The server announces a limit of two nodes per read.
    server.get_node(ua.ObjectIds.Server_ServerCapabilities_OperationLimits_MaxNodesPerRead).write_value(2, KINDS.UInt32)
    inner, sizes = server.aio_obj.iserver, []
    read, monitor = inner.attribute_service.read, inner.subscription_service.create_monitored_items

    async def monitor_few(request):
        """Enforces an unannounced limit of one item per call, and refuses to monitor one node."""
        if len(request.ItemsToCreate) > 1:
            raise ServiceError(ua.StatusCodes.BadTooManyOperations)
        if request.ItemsToCreate[0].ItemToMonitor.NodeId == unwatched.nodeid:
            return [ua.MonitoredItemCreateResult(ua.StatusCode(ua.StatusCodes.BadTooManyMonitoredItems))]
        return await monitor(request)

    monkeypatch.setattr(inner.attribute_service, "read", lambda request: sizes.append(len(request.NodesToRead)) or read(request))
    monkeypatch.setattr(inner.subscription_service, "create_monitored_items", monitor_few)
    names = ["robot", *(f"many{n}" for n in range(4))]
    device.start("opcua", {"url": plc.url, "read": {name: f"ns=1;s={name}" for name in names}, "every": 20, "onlyChanges": True})
    first = device.take()["metadata"]
    assert first["robot"] == {"Name": "R1", "Axes": [{"Speed": 21.3, "Note": None}, {"Speed": None, "Note": "hot"}]}
    assert first["machine"]["faults"] == {"robot": "at Axes, at 1, at Speed, it is infinite, which is not a number"}
    assert [first[name] for name in names[1:]] == [0, 1, 2, 3] and max(sizes) == 2
    # The node that can't be monitored is polled instead.
    unwatched.write_value(7)
    device.take_where(lambda values: values["many3"] == 7)


def test_server_without_a_free_subscription_is_polled(device, plc, monkeypatch):
    async def refuse(*_arguments, **_options):
        raise ServiceError(ua.StatusCodes.BadTooManySubscriptions)

    monkeypatch.setattr(plc.server.aio_obj.iserver.subscription_service, "create_subscription", refuse)
    node = plc.add("unwatched", 1)
    device.start("opcua", {"url": plc.url, "read": {"n": "ns=1;s=unwatched"}, "every": 20, "onlyChanges": True})
    assert device.take()["metadata"]["n"] == 1
    node.write_value(2)
    assert device.take()["metadata"]["n"] == 2 and "BadTooManySubscriptions" in device.log


def test_look_command_lists_the_variables_below_a_node(plc):
    space = plc.server.register_namespace("urn:line")
    line = plc.server.nodes.objects.add_object(ua.NodeId("Line", space), "Line")
    for machine, degrees in (("Press", 40.0), ("Oven", 850.0)):
        line.add_object(ua.NodeId(machine, space), machine).add_variable(ua.NodeId(f"{machine} #1", space), "T.1", degrees)
    command = [Path(__file__).parent.with_name("run"), "--look", "opcua", "--url", plc.url, "nsu=urn:line;s=Line"]
    assert subprocess.check_output(command, text=True, timeout=WAIT_SECONDS).splitlines() == [
        "read:",
        '  Press_T_1: "nsu=urn:line;s=Press #1"  # 40.0',
        '  Oven_T_1: "nsu=urn:line;s=Oven #1"    # 850.0',
    ]


def test_look_command_names_the_folders_that_it_leaves_out(plc):
    space = plc.server.register_namespace("urn:hall")
    hall = plc.server.nodes.objects.add_folder(ua.NodeId("Hall", space), "Hall")
    # The command lists at most 500 variables.
    for name, count in (("Inputs", 501), ("Oven", 1)):
        folder = hall.add_folder(ua.NodeId(name, space), name)
        for n in range(count):
            folder.add_variable(space, f"{name}{n}", n)
    command = [Path(__file__).parent.with_name("run"), "--look", "opcua", "--url", plc.url, "nsu=urn:hall;s=Hall"]
    first, rest = (
        subprocess.run(command + more, capture_output=True, text=True, timeout=WAIT_SECONDS, check=True) for more in ([], ["--skip", "500"])
    )
    assert "--skip 500" in first.stderr
    assert first.stderr.splitlines()[-2:] == ["  'nsu=urn:hall;s=Inputs'  # Hall/Inputs", "  'nsu=urn:hall;s=Oven'  # Hall/Oven"]
    assert [line.split()[0] for line in rest.stdout.splitlines()] == ["read:", "Inputs500:", "Oven0:"] and "more" not in rest.stderr


def test_namespace_index_keeps_its_meaning_across_restarts(tmp_path, caplog):
    def resolved(address, *uris):
        """Resolves the address as after a restart, on a server whose namespaces from index 2 on are `uris`."""
        return Namespaces(tmp_path / ".namespaces", "opc.tcp://plc", [("t", address)]).resolve(["ua", "own", *uris])["t", address]

    assert resolved("ns=2;s=T", "urn:press", "urn:oven") == ua.NodeId("T", 2) and not caplog.text
    assert resolved("ns=2;s=T", "urn:oven", "urn:press") == ua.NodeId("T", 3)
    assert "urn:press has moved from ns=2 to ns=3" in caplog.text
    assert resolved("ns=2;s=T", "urn:oven").reason == "the server has no namespace urn:press; if urn:oven is right now, write that after nsu="
    assert resolved("nsu=urn:a%3Bb;s=T;1", "urn:oven", "urn:a;b") == ua.NodeId("T;1", 3)
    # The previous start did not have this address, so its earlier namespace is forgotten.
    assert resolved("ns=2;s=T", "urn:oven") == ua.NodeId("T", 2)


@pytest.mark.parametrize("subscribe", [True, False])
def test_history_fills_the_gaps_of_an_outage_and_a_restart(device, plc, subscribe):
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
        proxy.is_unreachable = True
        proxy.cut()
        device.await_log("retrying with increasing delays")
        count(range(1, 211))  # more than one page
        proxy.is_unreachable = False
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
    facts = {"time": "2026-01-01T00:01:01.000Z", "history": True, "faults": {}, "source": "a"} | ({} if subscribe else {"interval": 200})
    # The node `plain` has no history, so it is null in these readings.
    assert history[60] == {"n": 61, "plain": None, "machine": facts}


@pytest.mark.parametrize(
    ("changed", "sentence"),
    [
        ({}, ""),
        ({"policy": "Aes256_Sha256_RsaPss", "mode": "Sign"}, ""),
        ({"password": "wrong"}, "check 'username' and 'password'"),
        ({"mode": "Sign"}, "offers only Aes256_Sha256_RsaPss with Sign, Basic256Sha256 with SignAndEncrypt, None with None"),
        ({"serverCertificate": "device.pem"}, "differs from 'serverCertificate'"),
        ({"privateKey": "server.key"}, "not the unencrypted RSA key of 'certificate'"),
    ],
)
def test_secure_connection_succeeds_or_reports_the_wrong_setting(device, plc, pems, changed, sentence):
    """`changed` overrides valid settings. `sentence` is the expected log message, or empty if the connection succeeds."""
    secure = {"certificate": "device.pem", "privateKey": "device.key", "serverCertificate": "server.pem", "username": "press", "password": "sesame"}
    sent = []
    with Proxy(plc.port) as proxy:
        proxy.cut_after = sent.append
        settings = {key: pems.get(value, value) for key, value in (secure | changed).items()}
        device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{proxy.port}", "read": {"state": "i=2259"}, **settings})
        if sentence:
            device.await_log(sentence)
        else:
            assert device.take()["metadata"]["state"] == 0
            # The user name is visible on the wire only if messages are not encrypted.
            assert (b"press" in b"".join(sent)) == (changed.get("mode") == "Sign")
    assert b"sesame" not in b"".join(sent)


def test_each_of_many_servers_may_have_any_of_the_listed_certificates(device, plc, pems):
    secure = {"certificate": pems["device.pem"], "privateKey": pems["device.key"], "serverCertificate": pems["device.pem"] + pems["server.pem"]}
    device.start("opcua", {"machines": {"press": {"url": plc.url}}, "read": {"state": "i=2259"}, "username": "press", "password": "sesame", **secure})
    assert device.take()["metadata"]["machine"]["name"] == "press"


def test_connector_works_with_a_node_opcua_server(device, pems, tmp_path, monkeypatch):
    node = require_program("node", "nodejs")
    monkeypatch.setenv("NODE_PATH", str(npm_package("node-opcua@2.182.2")))
    port = free_port()
    command, url = [node, Path(__file__).with_name("test_node_opcua.cjs"), str(port), tmp_path], f"opc.tcp://127.0.0.1:{port}"
    read = {"index": "ns=4;s=Temperature", "uri": "nsu=urn:press;s=Temperature"} | {name: f"nsu=urn:press;s={name}" for name in ("Level", "Scan")}
    with started([*command, "press", "oven"], lambda: is_listening(port)):
        device.start("opcua", {"url": url, "read": read, "write": {"set": "ns=4;s=Temperature"}, "every": 100, "onlyChanges": True, "maxAge": 3600})
        first = device.take_where(lambda values: values["Scan"])
        assert first.pop("machine")["faults"] == {"Level": "UncertainEngineeringUnitsExceeded"}
        sighting = {"Antenna": 1, "Strength": -60, "Timestamp": "1970-01-01T00:00:01.000Z", "CurrentPowerLevel": 3}
        scan = {"CodeType": "EPC", "ScanData": {"String": "A7"}, "Timestamp": sighting["Timestamp"], "Location": None, "Sighting": [sighting]}
        assert first == {"index": 40, "uri": 40, "Level": 101.5, "Scan": scan}
    # The server restarts with its namespaces in the other order. Reads and writes of ns=4 must follow the press.
    with started([*command, "oven", "press"], lambda: is_listening(port)):
        device.await_log("urn:press has moved from ns=4 to ns=5")
        device.put({"set": 41})
        last = device.take_where(lambda values: 40 not in (values["index"], values["uri"]))
        assert (last["index"], last["uri"], last["Scan"]) == (41, 41, scan)
        device.stop()
        # The server does not trust the device's certificate.
        own = {"certificate": pems["device.pem"], "privateKey": pems["device.key"]}
        device.start("opcua", {"url": url, "read": read, "serverCertificate": (tmp_path / "pki/own/certs/certificate.pem").read_text(), **own})
        device.await_log("refuses the secure channel: BadSecurityChecksFailed (it must trust 'certificate')")


@pytest.fixture(scope="module")
def milo(pems, tmp_path_factory):
    """Yields the ports of two Eclipse Milo servers that require encryption. Only the first allows unencrypted discovery, like Ignition."""
    folder, ports = tmp_path_factory.mktemp("milo"), [free_port(), free_port()]
    for name, text in pems.items():
        (folder / name).write_text(text)
    command = java_program(Path(__file__).parent / "tests" / "MiloServer.java", "org.eclipse.milo:milo-sdk-server:1.0.5")
    with started([*command, *map(str, ports)], lambda: all(map(is_listening, ports)), cwd=folder):
        yield ports


@pytest.mark.parametrize(("server", "path"), [(0, ""), (0, "/discovery"), (1, "")])
def test_milo_is_read_and_written_with_encryption(device, milo, pems, server, path):
    secure = {"certificate": pems["device.pem"], "privateKey": pems["device.key"], "serverCertificate": pems["server.pem"]}
    nodes = {"read": {"speed": "nsu=urn:press;s=Speed", "robot": "nsu=urn:press;s=Robot"}, "write": {"speed": "nsu=urn:press;s=Speed"}}
    nodes["maxAge"] = 3600
    device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{milo[server]}{path}", "username": "press", "password": "sesame", **secure, **nodes})
    first = device.take()["metadata"]
    assert first["robot"] == {"Name": "arm", "Axes": [{"Position": 1.5, "On": True}, {"Position": -90, "On": False}]}
    device.put({"speed": first["speed"] + 7})
    assert device.take_where(lambda values: values["speed"] != first["speed"])["speed"] == first["speed"] + 7


def test_milo_certificate_is_found_in_a_list_of_several_certificates(device, milo, pems):
    secure = {"certificate": pems["device.pem"], "privateKey": pems["device.key"], "serverCertificate": pems["device.pem"] + pems["server.pem"]}
    machines = {"press": {"url": f"opc.tcp://127.0.0.1:{milo[0]}"}}
    device.start("opcua", {"machines": machines, "read": {"state": "i=2259"}, "username": "press", "password": "sesame", **secure})
    assert device.take()["metadata"]["state"] == 0


@pytest.mark.parametrize(
    ("changed", "sentence"),
    [
        (None, "offers only Basic256Sha256 with SignAndEncrypt"),
        ({"password": "wrong"}, "check 'username' and 'password'"),
        ({"serverCertificate": "device.pem"}, "differs from 'serverCertificate'"),
        ({"certificate": "server.pem", "privateKey": "server.key"}, "it must trust 'certificate'"),
    ],
)
def test_a_refusal_of_milo_names_the_setting(device, milo, pems, changed, sentence):
    """`changed` overrides valid settings. None means no security settings at all."""
    secure = {"certificate": "device.pem", "privateKey": "device.key", "serverCertificate": "server.pem", "username": "press", "password": "sesame"}
    settings = {key: pems.get(value, value) for key, value in (secure | changed).items()} if changed else {}
    device.start("opcua", {"url": f"opc.tcp://127.0.0.1:{milo[0]}", "read": {"state": "i=2259"}, **settings})
    device.await_log(sentence)


def test_structure_with_an_unknown_encoding_id_is_decoded_by_its_data_type(device, plc):
    valve = sync.new_struct(plc.server, 1, "Valve", [structures104.new_struct_field("Turns", KINDS.Int16)])[0]
    for name, encoding in (("unlinked", ua.NodeId(987_654, 1)), ("itself", valve.nodeid)):
        value = ua.Variant(ua.ExtensionObject(encoding, Body=b"\7\0"), KINDS.ExtensionObject)
        plc.server.nodes.objects.add_variable(ua.NodeId(name, 1), name, value, datatype=valve.nodeid)
    device.start("opcua", {"url": plc.url, "read": {name: f"ns=1;s={name}" for name in ("unlinked", "itself")}})
    found = device.take()["metadata"]
    assert found["unlinked"] == found["itself"] == {"Turns": 7}
