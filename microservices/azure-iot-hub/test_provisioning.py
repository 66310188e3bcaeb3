"""Tests registration against a stand-in for the Device Provisioning Service (DPS).

The stand-in follows Microsoft's page "Communicate with DPS using the MQTT protocol".

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), and `take` returns its next output.
"""

import contextlib
import json
import time

import provisioning
import pytest
from azure.iot.device import X509, ProvisioningDeviceClient
from conftest import WAIT_SECONDS
from identity import Identity
from paho.mqtt import client as paho
from readymade.retry import TryLater
from test_stand_in import CONNACK, DEVICE, HOST, KEY, SUBACK, SUBSCRIBE, Close, Hub, pairs, text

pytestmark = pytest.mark.filterwarnings("ignore:Callback API version 1")

SCOPE, REGISTRATION, ANSWERS = "0ne00ABC123", "test", "$dps/registrations/res/"  # "test" is the certificate's common name
ASSIGNED = {"status": "assigned", "substatus": "initialAssignment", "assignedHub": HOST, "deviceId": DEVICE}


class Dps(Hub):
    """Answers each registration with the next entry of `states`, and repeats the last entry. A number is the status code of a refusal."""

    def __init__(self, certificate):
        super().__init__(certificate)
        self.states, self.registrations = [ASSIGNED], []

    def _connect(self, stream, _kind, _flags, body):
        """Accepts an MQTT CONNECT that has a valid token or certificate. The CONNACK code 5 means not authorized."""
        client, rest = text(body[10:])
        user, rest = text(rest)
        resource, token = f"{SCOPE}/registrations/{REGISTRATION}", text(rest)[0]
        authenticated = self._signed(token, resource) if token else stream.writer.get_extra_info("peercert")
        if not (authenticated and client == REGISTRATION and user.split("&")[0] == f"{resource}/api-version=2019-03-31"):
            stream.send(CONNACK, b"\0\5")
            raise Close
        self._drop()
        self._stream = stream
        stream.send(CONNACK, b"\0\0")

    def _take(self, kind, flags, body):
        if kind == SUBSCRIBE:
            self.filters.add(text(body[2:])[0])
            self._stream.send(SUBACK, body[:2] + b"\1")
        else:
            super()._take(kind, flags, body)

    def _published(self, topic, body):
        path, _, query = topic.partition("/?")
        if path == "$dps/registrations/PUT/iotdps-register" and json.loads(body)["registrationId"] == REGISTRATION:
            self.registrations.append(time.monotonic())
            self._state = self.states.pop(0) if len(self.states) > 1 else self.states[0]
            status, answer = (self._state, {"message": "No."}) if isinstance(self._state, int) else (202, {"status": "assigning"})
        elif path == "$dps/registrations/GET/iotdps-get-operationstatus" and pairs(query)["operationId"] == "4.a1":
            status, answer = 200, {"status": self._state["status"], "registrationState": self._state}
        else:
            raise Close
        self._publish(ANSWERS, f"{status}/?$rid={pairs(query)['$rid']}&retry-after=1", json.dumps(answer | {"operationId": "4.a1"}))


@pytest.fixture
def dps(certificate):
    with contextlib.closing(Dps(certificate)) as stand_in:
        yield stand_in


@pytest.fixture
def hub(certificate):
    with contextlib.closing(Hub(certificate)) as stand_in:
        yield stand_in


@pytest.fixture
def settings(dps, hub, certificate):
    urls = {"provisioningUrl": f"mqtts://{HOST}:{dps.port}", "url": f"mqtts://{HOST}:{hub.port}"}
    return urls | {"idScope": SCOPE, "registrationId": REGISTRATION, "symmetricKey": KEY, "ca": certificate[0].read_text()}


@pytest.mark.parametrize("way", ["key", "certificate", "websocket"])
def test_microsofts_library_registers_with_the_stand_in(dps, certificate, monkeypatch, way):
    connect = paho.Client.connect
    monkeypatch.setattr(paho.Client, "connect", lambda client, host, port, **options: connect(client, HOST, dps.port, **options))
    monkeypatch.setenv("no_proxy", "*")
    dps.states = [429, ASSIGNED]
    options = {"server_verification_cert": certificate[0].read_text(), "websockets": way == "websocket"}
    if way == "certificate":
        client = ProvisioningDeviceClient.create_from_x509_certificate(HOST, REGISTRATION, SCOPE, X509(*map(str, certificate)), **options)
    else:
        client = ProvisioningDeviceClient.create_from_symmetric_key(HOST, REGISTRATION, SCOPE, KEY, **options)
    state = client.register().registration_state
    assert (state.assigned_hub, state.device_id) == (HOST, DEVICE)


def test_connector_registers_again_after_the_hub_refuses_it_but_not_after_a_restart(device, dps, hub, settings):
    # DPS first throttles, then assigns a device id that the hub refuses, and then the right one.
    dps.states = [429, ASSIGNED | {"assignedHub": "127.0.0.2", "deviceId": "earlier"}, ASSIGNED]
    for n in range(2):
        sent = device.put({"n": n})
        device.start("azure-iot-hub", settings)
        assert hub.events.get(timeout=WAIT_SECONDS)[1] == {"n": n}
        device.await_handled(sent)
        device.stop()
    # The second start adds no registration. The first retry waits for the 1 s that the throttling response asks for.
    assert len(dps.registrations) == 3 and dps.registrations[1] - dps.registrations[0] >= 1
    assert "refuses the device 'earlier'" in device.log and KEY not in device.log


def test_connector_registers_with_a_certificate_over_websocket(device, dps, hub, settings, certificate):
    del settings["symmetricKey"]
    pem = {"certificate": certificate[0].read_text(), "privateKey": certificate[1].read_text()}
    device.channel.queue_bind("out", "after.a", "message.1")
    device.start("azure-iot-hub", settings | pem | {"provisioningUrl": f"wss://{HOST}:{dps.port}", "messages": True})
    hub.send('{"n": 1}')
    assert device.take()["metadata"]["n"] == 1


@pytest.mark.parametrize(
    ("key", "state", "said"),
    [
        (KEY.replace("A", "B"), ASSIGNED, "check the key in 'symmetricKey'"),
        (KEY, 401, "responded with 401; check 'idScope'"),
        (KEY, {"status": "disabled"}, "assigned no hub to 'test': disabled"),
        (KEY, {"status": "failed", "errorMessage": "No linked hub"}, "No linked hub"),
        (KEY, ASSIGNED | {"assignedHub": None}, "malformed"),
    ],
)
def test_failed_registration_reports_the_reason_and_is_not_retried_immediately(dps, settings, tmp_path, key, state, said):
    dps.states = [state]
    # The file that caches the assigned hub is truncated.
    (file := tmp_path / "assignment").write_text('{"0ne')
    service = provisioning.Provisioning(settings, Identity(settings, key), file)
    for _ in range(3):
        with pytest.raises(TryLater, match=said):
            service.assignment()
    # One registration for the three calls, or none if the key is refused.
    assert len(dps.registrations) == (key == KEY)


@pytest.mark.parametrize(("state", "device_id"), [(ASSIGNED, DEVICE), (401, "earlier")])
def test_unreachable_hub_is_replaced_only_after_a_delay_and_a_successful_registration(dps, settings, tmp_path, monkeypatch, state, device_id):
    dps.states = [state]
    # The cached assignment has the device id "earlier". It stays in effect if DPS refuses the new registration with 401.
    (file := tmp_path / "assignment").write_text(json.dumps({f"{SCOPE}/registrations/{REGISTRATION}": [HOST, "earlier"]}))
    service = provisioning.Provisioning(settings, Identity(settings, KEY), file)
    service.record_hub_failure(TryLater("unreachable"))
    assert service.assignment().device == "earlier" and not dps.registrations
    monkeypatch.setattr(provisioning, "REREGISTER_AFTER_SECONDS", 0)
    service.record_hub_failure(TryLater("unreachable"))
    assert service.assignment().device == device_id and dps.registrations
