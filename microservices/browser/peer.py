"""The life cycle of one WebRTC connection. Only this module and udp_port.py use aiortc's internals."""

import asyncio
import logging
import re
import socket
import time
from collections.abc import Callable
from http import HTTPStatus
from typing import Any, cast
from urllib.parse import urlsplit

from aion.store import Seldom
from aiortc import MediaStreamTrack, RTCBundlePolicy, RTCConfiguration, RTCDataChannel, RTCPeerConnection, RTCRtpTransceiver, RTCSessionDescription
from aiortc.sdp import SessionDescription
from readymade.retry import one_line
from sockets import SignallingError
from udp_port import Address, SessionTransport, UdpPort, host_candidate

SUPPORTED_CODECS = {"video": "VP8, or H.264 with the Baseline profile and packetization-mode=1", "audio": "Opus, G.722, PCMU or PCMA"}
IDLE_TIMEOUT_SECONDS = 12.0  # time without a datagram until the peer counts as gone; ICE checks the connection every 4 to 6 s
MAX_UNDECODED_FRAMES = 150  # a longer decoder queue ends the session; aiortc itself sets no limit
POLL_INTERVAL_SECONDS = 0.25  # time between checks of the connection
LOOKUP_TIMEOUT_SECONDS = 0.5  # time allowed for resolving the name in the Host header
CANDIDATE_LINES = re.compile(r"^a=(?:candidate:|end-of-candidates).*\n?", re.MULTILINE)

log = logging.getLogger("readymade")
logging.getLogger("aioice").setLevel(logging.WARNING)
logging.getLogger("aiortc").setLevel(logging.ERROR)  # aiortc warns about every frame damaged by packet loss
# A rate-limited log for peers whose datagrams never arrive.
unreachable_log = Seldom()


class Peer:
    """A WebRTC peer. A handler first sets up its tracks with `receive` or `send`, and then calls `answer`."""

    def __init__(self, offer: str, local: Address, host: str, address: str) -> None:
        """`address` is the address of the offer's sender. `local` is the local address that received the request, and `host` is its Host
        header.
        """
        self.offer = offer
        self.address = address
        self.sdp_answer: asyncio.Future[str] = asyncio.get_running_loop().create_future()
        self._local_address = local
        self._host = host
        # Without the empty list, aiortc would contact Google's STUN server.
        self._connection = RTCPeerConnection(RTCConfiguration(iceServers=[], bundlePolicy=RTCBundlePolicy.MAX_BUNDLE))
        self._transport: SessionTransport | None = None

    async def read_offer(self) -> None:
        """Parses and applies the SDP offer. Raises SignallingError if it is invalid."""
        try:
            media = SessionDescription.parse(self.offer).media
            kinds = [section.kind for section in media]
            if not kinds or len(set(kinds)) < len(kinds):
                raise SignallingError(
                    HTTPStatus.UNPROCESSABLE_ENTITY, "The offer must have video, audio or data channels, and at most one track of each kind."
                )
            # Remove the offer's candidates, so that this device sends only to addresses that passed an authenticated ICE check.
            await self._connection.setRemoteDescription(RTCSessionDescription(CANDIDATE_LINES.sub("", self.offer), "offer"))
        except SignallingError:
            raise
        except Exception as error:  # noqa: BLE001 - aiortc's parser raises whatever a bad line leads to
            raise SignallingError(HTTPStatus.BAD_REQUEST, f"The offer is not the SDP of a WebRTC connection: {one_line(error)}.") from None

    def receive(self, kind: str, required: bool) -> MediaStreamTrack | None:
        """Returns the peer's track of this kind, or None. Raises SignallingError if a required track has no supported codec.

        The caller must read even a track that it does not need, because aiortc buffers every frame until it is read.
        """
        transceiver = self._transceiver(kind, required)
        return transceiver.receiver.track if transceiver else None

    def on_message(self, handler: Callable[[bytes | str], None]) -> bool:
        """Calls `handler` for each data channel message. Returns whether the offer includes data channels."""

        def on_channel(channel: RTCDataChannel) -> None:
            channel.on("message", handler)

        self._connection.on("datachannel", on_channel)
        return self._connection.sctp is not None

    def send(self, video: MediaStreamTrack, on_picture_loss: Callable[[], None]) -> None:
        """Sends this track's encoded packets once connected. Raises SignallingError if the offer does not accept video."""
        transceiver = self._transceiver("video", required=True)
        # aiortc stores the offer's direction reversed, so "sendonly" means that the peer only receives.
        if transceiver is None or transceiver._offerDirection not in ("sendonly", "sendrecv"):
            raise SignallingError(HTTPStatus.UNPROCESSABLE_ENTITY, "The offer does not request video. To send media, use /whip.")
        for other in self._connection.getTransceivers():
            if not other.stopped:
                other.direction = "sendonly" if other is transceiver else "inactive"
        transceiver.sender.replaceTrack(video)
        # Intercept key frame requests, which aiortc passes only to its own encoder.
        cast(Any, transceiver.sender)._send_keyframe = on_picture_loss

    def video_codec(self) -> str:
        """Returns the negotiated codec, `VP8` or `H264`."""
        video = next(section for section in SessionDescription.parse(self.sdp_answer.result()).media if section.kind == "video")
        return next(codec.name for codec in video.rtp.codecs if codec.name != "rtx")

    def last_timestamp(self) -> int:
        """Returns the RTP timestamp of the last frame sent. It can't be computed, because aiortc adds a random offset."""
        return int(cast(Any, self._transceiver("video", required=True)).sender._RTCRtpSender__rtp_timestamp)

    async def answer(self) -> None:
        """Creates the SDP answer and starts connecting. Raises SignallingError if the UDP port can't be opened."""
        try:
            port = await UdpPort.for_address(self._local_address)
        except OSError as error:
            raise SignallingError(
                HTTPStatus.SERVICE_UNAVAILABLE, f"The UDP port {self._local_address[1]} can't be opened: {one_line(error)}."
            ) from None
        transports = {transceiver.receiver.transport for transceiver in self._connection.getTransceivers() if not transceiver.stopped}
        (bundle,) = transports | ({self._connection.sctp.transport} if self._connection.sctp else set())
        ice = bundle.transport._connection
        self._transport = SessionTransport(port, ice)
        ice._local_candidates += [host_candidate(*target) for target in await self._host_addresses() - {self._local_address[:2]}]
        await self._connection.setLocalDescription(await self._connection.createAnswer())
        self.sdp_answer.set_result(self._connection.localDescription.sdp)

    async def wait_ended(self) -> None:
        """Waits until the peer closes the connection, becomes unreachable, or sends more than this device can decode."""
        while self._connection.connectionState not in ("closed", "failed"):
            await asyncio.sleep(POLL_INTERVAL_SECONDS)
            if self._transport and time.monotonic() - self._transport.last_received_at > IDLE_TIMEOUT_SECONDS:
                if self._connection.connectionState != "connected":
                    unreachable_log.warning(
                        "no WebRTC traffic has arrived from %s; open the UDP port %d in the firewall", self.address, self._local_address[1]
                    )
                return
            if any(cast(Any, receiver)._RTCRtpReceiver__decoder_queue.qsize() > MAX_UNDECODED_FRAMES for receiver in self._connection.getReceivers()):
                log.warning("%s sends more than this device can decode; lower the size or the frame rate of its video", self.address)
                return

    async def close(self) -> None:
        """Notifies the peer and releases all resources."""
        await self._connection.close()

    def _transceiver(self, kind: str, required: bool) -> RTCRtpTransceiver | None:
        """Returns the transceiver of this kind, or None. A stopped transceiver has no supported codec, which is an error if `required`."""
        transceiver = next((candidate for candidate in self._connection.getTransceivers() if candidate.kind == kind), None)
        if transceiver is None or not transceiver.stopped:
            return transceiver
        if required:
            raise SignallingError(
                HTTPStatus.UNPROCESSABLE_ENTITY, f"The offer has no {kind} codec that this device supports: offer {SUPPORTED_CODECS[kind]}."
            )
        return None

    async def _host_addresses(self) -> set[tuple[str, int]]:
        """Resolves the Host header. Behind a NodePort or a forwarded port, the peer can reach only these addresses."""
        try:
            target = urlsplit(f"//{self._host}")
            async with asyncio.timeout(LOOKUP_TIMEOUT_SECONDS):
                addresses = await asyncio.get_running_loop().getaddrinfo(
                    target.hostname, target.port or self._local_address[1], type=socket.SOCK_DGRAM
                )
        except (OSError, ValueError):
            return set()
        return {(str(address[0]), int(address[1])) for *_, address in addresses}
