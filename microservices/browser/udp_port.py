"""One UDP port for all WebRTC sessions, so that a firewall or a Kubernetes Service can name it.

By itself, aioice opens a random port on every interface for each session, whatever the setting `address` says.
"""

import asyncio
import socket
import time
from typing import Any, ClassVar, cast

from aioice import Candidate, Connection, stun
from aioice.candidate import candidate_foundation, candidate_priority
from aioice.ice import StunProtocol

RECEIVE_BUFFER = 1024 * 1024  # bytes; a key frame comes as one burst. Linux cuts this down to net.core.rmem_max
BINDING_REQUEST = b"\x00\x01"  # how a connectivity check begins (RFC 8489, section 5)

Address = tuple[Any, ...]


class UdpPort(asyncio.DatagramProtocol):
    """Hands each datagram to its session. A check names the session, and one with the right password ties its sender's address to it."""

    _open: ClassVar[dict[Address, "UdpPort"]] = {}
    _opening: ClassVar[asyncio.Lock] = asyncio.Lock()
    transport: asyncio.DatagramTransport

    @classmethod
    async def at(cls, address: Address) -> "UdpPort":
        """The port at an address of this device, which stays open. Raises OSError.

        A socket for all addresses could answer from another one than the peer has asked, and ICE discards such answers.
        """
        async with cls._opening:
            if address not in cls._open:
                transport, cls._open[address] = await asyncio.get_running_loop().create_datagram_endpoint(cls, local_addr=address[:2])
                transport.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)
        return cls._open[address]

    def __init__(self) -> None:
        self.by_name: dict[str, SessionTransport] = {}
        self.by_address: dict[Address, SessionTransport] = {}

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast(asyncio.DatagramTransport, transport)

    def datagram_received(self, data: bytes, sender: Address) -> None:
        sender = sender[:2]
        session = self.by_name.get(_name_in(data)) if data.startswith(BINDING_REQUEST) else self.by_address.get(sender)
        if session and data:
            session.received(data, sender)


class SessionTransport:
    """What aioice takes for a socket of its own."""

    def __init__(self, port: UdpPort, connection: Connection) -> None:
        """Gives the connection this port as its only candidate. It then gathers no others, and so asks no STUN server."""
        self.heard = time.monotonic()
        """When the peer last sent something."""
        self._port = port
        self._connection = connection
        self._protocol = StunProtocol(connection)
        self._protocol.connection_made(cast(asyncio.DatagramTransport, self))
        host, number = port.transport.get_extra_info("sockname")[:2]
        self._protocol.local_candidate = host_candidate(host, number)
        connection._protocols.append(self._protocol)
        connection._local_candidates.append(self._protocol.local_candidate)
        connection._local_candidates_start = connection._local_candidates_end = True
        port.by_name[connection.local_username] = self

    def received(self, data: bytes, sender: Address) -> None:
        """Takes a datagram of the port."""
        self._protocol.datagram_received(data, sender)
        if self._port.by_address.get(sender) is self or self._connection.is_paired(self._protocol, sender):
            self._port.by_address[sender] = self
            self.heard = time.monotonic()

    def sendto(self, data: bytes, address: Address) -> None:
        """Drops the datagram if the network is full, where asyncio would collect them without a limit."""
        if cast(asyncio.WriteTransport, self._port.transport).get_write_buffer_size() < RECEIVE_BUFFER:
            self._port.transport.sendto(data, address)

    def close(self) -> None:
        """Leaves the port."""
        self._port.by_name.pop(self._connection.local_username, None)
        self._port.by_address = {address: session for address, session in self._port.by_address.items() if session is not self}
        self._protocol.connection_lost(None)


def host_candidate(host: str, port: int) -> Candidate:
    """An address at which the peer may try to reach this device."""
    return Candidate(candidate_foundation("host", "udp", host), 1, "udp", candidate_priority(1, "host"), host, port, "host")


def _name_in(check: bytes) -> str:
    try:
        return str(stun.parse_message(check).attributes.get("USERNAME", "")).partition(":")[0]
    except ValueError:
        return ""
