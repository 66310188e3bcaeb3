"""Shares one UDP port among all WebRTC sessions, so that a firewall or a Kubernetes Service can expose it.

By default, aioice opens a random port on every interface for each session, regardless of the `address` setting.
"""

import asyncio
import socket
import time
from typing import Any, ClassVar, cast

from aioice import Candidate, Connection, stun
from aioice.candidate import candidate_foundation, candidate_priority
from aioice.ice import StunProtocol

BUFFER_BYTES = 1024 * 1024  # a key frame arrives as one burst. Linux caps this at net.core.rmem_max
BINDING_REQUEST = b"\x00\x01"  # the first bytes of a connectivity check (RFC 8489, section 5)

Address = tuple[Any, ...]


class UdpPort(asyncio.DatagramProtocol):
    """Dispatches each datagram to its session.

    An ICE connectivity check names its session. If its password is correct, the sender's address is bound to that session.
    """

    _open_ports: ClassVar[dict[Address, "UdpPort"]] = {}
    _open_lock: ClassVar[asyncio.Lock] = asyncio.Lock()
    transport: asyncio.DatagramTransport

    @classmethod
    async def for_address(cls, address: Address) -> "UdpPort":
        """Returns the port for a local address, and opens it on first use. The port is never closed. Raises OSError.

        Each address gets its own socket. A wildcard socket could reply from a different address than the peer used, and ICE discards such
        replies.
        """
        async with cls._open_lock:
            if address not in cls._open_ports:
                transport, cls._open_ports[address] = await asyncio.get_running_loop().create_datagram_endpoint(cls, local_addr=address[:2])
                transport.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
        return cls._open_ports[address]

    def __init__(self) -> None:
        # The sessions, keyed by their local ICE username and by the verified addresses of their peers.
        self.by_username: dict[str, SessionTransport] = {}
        self.by_address: dict[Address, SessionTransport] = {}

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast(asyncio.DatagramTransport, transport)

    def datagram_received(self, data: bytes, sender: Address) -> None:
        sender = sender[:2]
        session = self.by_username.get(_ice_username(data)) if data.startswith(BINDING_REQUEST) else self.by_address.get(sender)
        if session and data:
            session.receive(data, sender)


class SessionTransport:
    """One session's view of the shared port, which aioice uses as if it were a dedicated socket."""

    def __init__(self, port: UdpPort, connection: Connection) -> None:
        """Makes this port the connection's only candidate, so that aioice gathers no others and contacts no STUN server."""
        self.last_received_at = time.monotonic()
        self._port = port
        self._connection = connection
        self._protocol = StunProtocol(connection)
        self._protocol.connection_made(cast(asyncio.DatagramTransport, self))
        host, port_number = port.transport.get_extra_info("sockname")[:2]
        self._protocol.local_candidate = host_candidate(host, port_number)
        connection._protocols.append(self._protocol)
        connection._local_candidates.append(self._protocol.local_candidate)
        connection._local_candidates_start = connection._local_candidates_end = True
        port.by_username[connection.local_username] = self

    def receive(self, data: bytes, sender: Address) -> None:
        """Passes a datagram to aioice. Binds the sender to this session once aioice has accepted its connectivity check."""
        self._protocol.datagram_received(data, sender)
        if self._port.by_address.get(sender) is self or self._connection.is_paired(self._protocol, sender):
            self._port.by_address[sender] = self
            self.last_received_at = time.monotonic()

    def sendto(self, data: bytes, address: Address) -> None:
        """Sends a datagram, or drops it if the send buffer is full. asyncio would otherwise buffer without limit."""
        if cast(asyncio.WriteTransport, self._port.transport).get_write_buffer_size() < BUFFER_BYTES:
            self._port.transport.sendto(data, address)

    def close(self) -> None:
        """Unregisters the session from the shared port."""
        self._port.by_username.pop(self._connection.local_username, None)
        self._port.by_address = {address: session for address, session in self._port.by_address.items() if session is not self}
        self._protocol.connection_lost(None)


def host_candidate(host: str, port: int) -> Candidate:
    """Returns an ICE candidate for an address at which the peer may reach this device."""
    return Candidate(candidate_foundation("host", "udp", host), 1, "udp", candidate_priority(1, "host"), host, port, "host")


def _ice_username(check: bytes) -> str:
    try:
        return str(stun.parse_message(check).attributes.get("USERNAME", "")).partition(":")[0]
    except ValueError:
        return ""
