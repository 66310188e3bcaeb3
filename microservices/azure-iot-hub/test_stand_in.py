"""A stand-in for Azure IoT Hub, with tests that show that Microsoft's own library works against it.

The stand-in follows Microsoft's pages "Communicate with an IoT hub using the MQTT protocol", "Create and read IoT Hub messages", and the pages on
direct methods and device twins. Issue reports for Microsoft's libraries show that the hub disconnects when a message exceeds the quota.
"""

import asyncio
import base64
import contextlib
import hashlib
import hmac
import itertools
import json
import queue
import re
import ssl
import struct
import threading
import time
from concurrent.futures import Future
from urllib.parse import unquote

import pytest
from azure.iot.device import X509, IoTHubDeviceClient, Message, MethodResponse, exceptions
from conftest import WAIT_SECONDS, until
from paho.mqtt import client as paho

pytestmark = pytest.mark.filterwarnings("ignore:Callback API version 1")

HOST, DEVICE, KEY = "127.0.0.1", "press-7", base64.b64encode(bytes(range(32))).decode()
WITH_KEY = f"HostName={HOST};DeviceId={DEVICE};SharedAccessKey={KEY}"
CONNECT, CONNACK, PUBLISH, PUBACK, SUBSCRIBE, SUBACK, UNSUBSCRIBE, UNSUBACK, PINGREQ, PINGRESP = 1, 2, 3, 4, 8, 9, 10, 11, 12, 13
EVENTS, TO_DEVICE = f"devices/{DEVICE}/messages/events/", f"devices/{DEVICE}/messages/devicebound/"
CALLS, ANSWERS, CHANGES = "$iothub/methods/POST/", "$iothub/twin/res/", "$iothub/twin/PATCH/properties/desired/"


class Close(Exception):
    """Closes the connection, which is the hub's only way to refuse a packet."""


def text(data):
    """Returns a length-prefixed MQTT string and the remaining bytes."""
    end = 2 + int.from_bytes(data[:2])
    return data[2:end].decode(), data[end:]


def pairs(bag):
    """Parses a URL-encoded property bag, such as `a=1&b=2`."""
    return {unquote(name): unquote(value) for name, _, value in (pair.partition("=") for pair in bag.split("&") if pair)}


def merge(document, patch):
    """Applies a JSON merge patch in place."""
    for name, value in patch.items():
        if value is None:
            document.pop(name, None)
        elif isinstance(value, dict):
            merge(document.setdefault(name, {}), value)
        else:
            document[name] = value


def fits_twin(patch):
    """Returns whether all property names are allowed in a device twin."""
    return all(not re.search(r"[.$ ]", name) and (not isinstance(value, dict) or fits_twin(value)) for name, value in patch.items())


class Stream:
    """MQTT packets over TLS, or over WebSocket if the client begins with HTTP."""

    def __init__(self, reader, writer):
        self.writer, self._reader, self._buffer, self._web = writer, reader, b"", False

    async def open(self):
        self._buffer = await self._reader.readexactly(1)
        if self._buffer == b"G":
            request, self._buffer, self._web = (await self._reader.readuntil(b"\r\n\r\n")).decode(), b"", True
            if not request.startswith("ET /$iothub/websocket "):
                raise Close
            key = re.search(r"(?i)Sec-WebSocket-Key: (\S+)", request)[1] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
            accept = base64.b64encode(hashlib.sha1(key.encode()).digest()).decode()
            self.writer.write(f"HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: {accept}\r\n\r\n".encode())

    async def packet(self):
        """Returns the type, flags and body of the next MQTT packet."""
        first, size = (await self._read(1))[0], 0
        for shift in itertools.count(0, 7):
            byte = (await self._read(1))[0]
            size |= (byte & 127) << shift
            if byte < 128:
                return first >> 4, first & 15, await self._read(size)

    def send(self, kind, body=b"", flags=0):
        size, head = len(body), bytes([kind << 4 | flags])
        while size > 127:
            head, size = head + bytes([size & 127 | 128]), size >> 7
        packet = head + bytes([size]) + body
        # 0x82 starts a binary WebSocket frame, and 127 announces a 64-bit length.
        self.writer.write(struct.pack(">BBQ", 0x82, 127, len(packet)) + packet if self._web else packet)

    async def _read(self, size):
        read = self._reader.readexactly
        while len(self._buffer) < size:
            if self._web:
                length = (await read(2))[1] & 127
                length = length if length < 126 else int.from_bytes(await read(2 if length == 126 else 8))
                mask = await read(4)
                self._buffer += bytes(byte ^ mask[at % 4] for at, byte in enumerate(await read(length)))
            else:
                self._buffer += await read(size - len(self._buffer))
        data, self._buffer = self._buffer[:size], self._buffer[size:]
        return data


class Hub:
    """Serves one device, which authenticates with KEY or the certificate. The public methods act as the cloud back end."""

    def __init__(self, certificate):
        self.events = queue.Queue()
        """Properties and body of each device-to-cloud message."""
        self.desired, self.reported = {"$version": 1}, {"$version": 1}
        self.clock_ahead, self.quota_used, self.twin_throttled = 0, False, False
        self.cut_every, self.cuts = 0, 0
        """If `cut_every` is n, the hub drops the connection instead of every nth acknowledgement, in both directions. `cuts` counts the drops."""
        self.refused = []
        """The times of the connections and messages that it has refused."""
        self.filters, self.waiting = set(), []
        self._stream, self._clean, self._calls, self._in_flight = None, True, {}, None
        self._numbers, self._acknowledgements = itertools.count(1), itertools.count(1)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*certificate)
        context.load_verify_locations(certificate[0])
        context.verify_mode = ssl.CERT_OPTIONAL
        self._loop = asyncio.new_event_loop()
        self._server = self._loop.run_until_complete(asyncio.start_server(self._serve, HOST, 0, ssl=context))
        self.port = self._server.sockets[0].getsockname()[1]
        threading.Thread(target=self._loop.run_forever, daemon=True).start()

    def send(self, body, bag=""):
        """Sends a cloud-to-device message."""
        self._loop.call_soon_threadsafe(lambda: (self.waiting.append((f"{TO_DEVICE}%24.to=%2Fdevices%2F{DEVICE}&{bag}", body)), self._push()))

    def call(self, name, payload):
        """Calls a direct method once the device has subscribed. Returns a future of the response's status and payload."""
        until(lambda: self._stream and CALLS + "#" in self.filters)
        request = f"{next(self._numbers):x}"
        answer = self._calls[request] = Future()
        self._loop.call_soon_threadsafe(self._publish, CALLS, f"{name}/?$rid={request}", json.dumps(payload))
        return answer

    def desire(self, patch):
        """Patches the twin's desired properties, and notifies the device."""

        def change():
            merge(self.desired, version := {"$version": self.desired["$version"] + 1})
            merge(self.desired, patch)
            self._publish(CHANGES, f"?$version={version['$version']}", json.dumps(patch | version))

        self._loop.call_soon_threadsafe(change)

    def cut(self):
        self._loop.call_soon_threadsafe(self._drop)

    def close(self):
        self._loop.call_soon_threadsafe(self._server.close)
        self.cut()

    def _drop(self):
        if self._stream:
            self._stream.writer.transport.abort()
        self._stream, self._in_flight = None, None
        self.filters = set() if self._clean else self.filters & {TO_DEVICE + "#"}

    async def _serve(self, reader, writer):
        stream = Stream(reader, writer)
        with contextlib.suppress(Close, EOFError, OSError):
            await stream.open()
            self._connect(stream, *await stream.packet())
            while (packet := await stream.packet()) and self._stream is stream:
                self._take(*packet)
        if self._stream is stream:
            self._drop()
        writer.close()

    def _connect(self, stream, kind, _flags, body):
        # Requires MQTT 3.1.1, and a keep-alive within the hub's limit of 1,177 s. In body[7], 0x40 flags a password and 2 a clean session.
        if kind != CONNECT or body[:7] != b"\0\4MQTT\4" or int.from_bytes(body[8:10]) > 1177:
            raise Close
        client, rest = text(body[10:])
        user, rest = text(rest)
        authenticated = self._signed(text(rest)[0]) if body[7] & 0x40 else stream.writer.get_extra_info("peercert")
        if not (authenticated and client == DEVICE and user.startswith(f"{HOST}/{DEVICE}/?api-version=")):
            self.refused.append(time.monotonic())
            stream.send(CONNACK, b"\0\5")
            raise Close
        self._clean = bool(body[7] & 2)
        self._drop()  # a device has one connection
        self._stream = stream
        stream.send(CONNACK, bytes([bool(self.filters), 0]))
        self._push()

    def _signed(self, token, resource=f"{HOST}/devices/{DEVICE}"):
        fields = dict(pair.split("=", 1) for pair in token.removeprefix("SharedAccessSignature ").split("&"))
        signature = hmac.digest(base64.b64decode(KEY), f"{fields['sr']}\n{fields['se']}".encode(), "sha256")
        valid = unquote(fields["sr"]) == resource and int(fields["se"]) > time.time() + self.clock_ahead
        return valid and base64.b64decode(unquote(fields["sig"])) == signature

    def _take(self, kind, flags, body):
        """Handles one packet from the connected device. In the flags of a PUBLISH, 2 means QoS 1, and 4 means the unsupported QoS 2."""
        if kind == PUBLISH and flags & 6 < 4:
            topic, rest = text(body)
            self._published(topic, rest[2:] if flags & 2 else rest)
            if flags & 2:
                self._stream.send(PUBACK, rest[:2])
        elif kind == PUBACK and body == self._in_flight:
            self._maybe_cut()
            self._in_flight = None
            del self.waiting[0]
            self._push()
        elif kind == SUBSCRIBE and (topics := text(body[2:])[0]) in [prefix + "#" for prefix in (TO_DEVICE, CALLS, ANSWERS, CHANGES)]:
            self.filters.add(topics)
            self._stream.send(SUBACK, body[:2] + bytes([min(body[-1], 1)]))
            self._push()
        elif kind == UNSUBSCRIBE:
            self.filters.discard(text(body[2:])[0])
            self._stream.send(UNSUBACK, body[:2])
        elif kind == PINGREQ:
            self._stream.send(PINGRESP)
        else:
            raise Close

    def _published(self, topic, body):
        path, _, request = topic.partition("/?$rid=")
        if topic.startswith(EVENTS):
            properties = pairs(topic.removeprefix(EVENTS))
            size = len(body) + sum(len(value) + (0 if name.startswith("$.") else len(name)) for name, value in properties.items())
            if self.quota_used or size > 256 * 1024 or len(properties.get("$.mid", "")) > 128:
                self.refused.append(time.monotonic())
                raise Close
            self.events.put((properties, json.loads(body)))
            self._maybe_cut()
        elif path.startswith("$iothub/methods/res/") and len(body) <= 128 * 1024:
            if answer := self._calls.pop(request, None):
                answer.set_result((int(path.rpartition("/")[2]), json.loads(body)))
        elif path == "$iothub/twin/GET":
            self._publish(ANSWERS, f"200/?$rid={request}", json.dumps({"desired": self.desired, "reported": self.reported}))
        elif path == "$iothub/twin/PATCH/properties/reported":
            status = 429 if self.twin_throttled else 204 if fits_twin(json.loads(body)) and len(body) <= 32 * 1024 else 400
            if status == 204:
                merge(self.reported, json.loads(body) | {"$version": self.reported["$version"] + 1})
            self._publish(ANSWERS, f"{status}/?$rid={request}&$version={self.reported['$version']}", "")
        else:
            raise Close

    def _maybe_cut(self):
        if self.cut_every and next(self._acknowledgements) % self.cut_every == 0:
            self.cuts += 1
            raise Close

    def _push(self):
        """Sends the next cloud-to-device message, unless one is still unacknowledged."""
        if self._stream and self.waiting and not self._in_flight and TO_DEVICE + "#" in self.filters:
            (topic, body), self._in_flight = self.waiting[0], (next(self._numbers) % 65_535 + 1).to_bytes(2)
            self._stream.send(PUBLISH, len(topic).to_bytes(2) + topic.encode() + self._in_flight + body.encode(), flags=2)

    def _publish(self, prefix, rest, body):
        if self._stream and prefix + "#" in self.filters:
            self._stream.send(PUBLISH, len(prefix + rest).to_bytes(2) + f"{prefix}{rest}{body}".encode())


@pytest.fixture
def hub(certificate, monkeypatch):
    with contextlib.closing(Hub(certificate)) as stand_in:
        # Microsoft's library has no setting for the port.
        connect = paho.Client.connect
        monkeypatch.setattr(paho.Client, "connect", lambda client, host, port, **options: connect(client, HOST, stand_in.port, **options))
        monkeypatch.setenv("no_proxy", "*")
        yield stand_in


@contextlib.contextmanager
def connected(client):
    try:
        client.connect()
        yield client
    finally:
        client.shutdown()


@pytest.mark.parametrize("way", ["key", "certificate", "websocket"])
def test_microsofts_library_works_against_the_stand_in(hub, certificate, way):
    options = {"server_verification_cert": certificate[0].read_text(), "websockets": way == "websocket"}
    if way == "certificate":
        client = IoTHubDeviceClient.create_from_x509_certificate(X509(*map(str, certificate)), HOST, DEVICE, **options)
    else:
        client = IoTHubDeviceClient.create_from_connection_string(WITH_KEY, **options)
    with connected(client):
        received = queue.Queue()
        client.on_message_received = client.on_twin_desired_properties_patch_received = client.on_method_request_received = received.put
        message = Message('{"n": 1}', message_id="m-1", content_type="application/json")
        message.custom_properties["line"] = "a&b c"
        client.send_message(message)
        assert hub.events.get(timeout=WAIT_SECONDS) == ({"$.mid": "m-1", "$.ct": "application/json", "line": "a&b c"}, {"n": 1})

        hub.send("hello", "%24.mid=m-2&empty=&line=a%20b")
        message = received.get(timeout=WAIT_SECONDS)
        assert (message.data, message.message_id, message.custom_properties) == (b"hello", "m-2", {"empty": "", "line": "a b"})

        answer = hub.call("reboot", {"delay": 5})
        call = received.get(timeout=WAIT_SECONDS)
        client.send_method_response(MethodResponse.create_from_method_request(call, 201, [call.name, call.payload]))
        assert answer.result(WAIT_SECONDS) == (201, ["reboot", {"delay": 5}])

        hub.desire({"speed": 3})
        assert received.get(timeout=WAIT_SECONDS) == {"speed": 3, "$version": 2}
        client.patch_twin_reported_properties({"speed": 2})
        assert client.get_twin() == {"desired": {"speed": 3, "$version": 2}, "reported": {"speed": 2, "$version": 2}}


@pytest.mark.parametrize(("key", "clock_ahead"), [(KEY.replace("A", "B"), 0), (KEY, 7200)])
def test_stand_in_refuses_microsofts_library_with_a_wrong_key_or_clock(hub, certificate, key, clock_ahead):
    # The library's token is valid for an hour, so a hub whose clock is two hours ahead considers it expired.
    hub.clock_ahead = clock_ahead
    options = {"server_verification_cert": certificate[0].read_text(), "connection_retry": False}
    with (
        pytest.raises(exceptions.CredentialError),
        connected(IoTHubDeviceClient.create_from_connection_string(WITH_KEY.replace(KEY, key), **options)),
    ):
        pass
