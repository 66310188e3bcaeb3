"""A minimal MQTT 5 broker for this example: every subscriber gets every message, at QoS 0."""

import asyncio
import contextlib

from surroundings import ADDRESS

CONNECT, SUBSCRIBE, PING = 0x10, 0x82, 0xC0
CONNACK, SUBACK, PONG, PUBLISH = 0x20, 0x90, 0xD0, 0x30
NO_PROPERTIES = b"\0"


class Broker:
    def __init__(self) -> None:
        self._subscribers: set[asyncio.StreamWriter] = set()

    async def start(self, port: int) -> None:
        await asyncio.start_server(self._serve, ADDRESS, port)

    def publish(self, topic: str, text: str) -> None:
        name = topic.encode()
        for subscriber in self._subscribers:
            subscriber.write(_packet(PUBLISH, len(name).to_bytes(2) + name + NO_PROPERTIES + text.encode()))

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            while True:
                [packet_type] = await reader.readexactly(1)
                body = await reader.readexactly(await _read_length(reader))
                if packet_type == CONNECT:
                    writer.write(_packet(CONNACK, b"\0\0" + NO_PROPERTIES))  # a new session, accepted
                elif packet_type == SUBSCRIBE:
                    writer.write(_packet(SUBACK, body[:2] + NO_PROPERTIES + b"\1"))  # one filter, granted
                    self._subscribers.add(writer)
                elif packet_type == PING:
                    writer.write(_packet(PONG, b""))
        self._subscribers.discard(writer)


def _packet(packet_type: int, body: bytes) -> bytes:
    # The length is a variable-length integer: seven bits per byte, and the top bit says that another byte follows.
    high, low = divmod(len(body), 128)
    return bytes([packet_type, low + 128, high] if high else [packet_type, low]) + body


async def _read_length(reader: asyncio.StreamReader) -> int:
    [byte] = await reader.readexactly(1)
    return byte if byte < 128 else byte - 128 + 128 * await _read_length(reader)
