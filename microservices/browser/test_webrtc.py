"""Tests the browser connector's WebRTC ingest (WHIP) and playback (WHEP) with aiortc and GStreamer. tests/in_chromium.py uses a browser.

The `device` fixture runs the connector as the microservice `a`: `take` returns the next kanban (message) that it sends. From test_browser.py,
`sender` connects a WebSocket client that sends frames, and `heard` returns the next message that such a client gets.
"""

import array
import asyncio
import contextlib
import http.client
import io
import itertools
import os
import re
import socket
import subprocess
import wave
from pathlib import Path

import aioice.ice
import av
import pytest
from aiortc import AudioStreamTrack, RTCConfiguration, RTCPeerConnection, RTCRtpReceiver, RTCSessionDescription, VideoStreamTrack
from conftest import WAIT_SECONDS, server, until
from test_browser import heard, opened, payload_file, put_frame, sender, start

ORANGE = (230, 120, 20)
GSTREAMER = "python3-gi gir1.2-gst-plugins-bad-1.0 gstreamer1.0-nice gstreamer1.0-plugins-{good,bad,ugly}"


@pytest.fixture(autouse=True)
def only_loopback(monkeypatch):
    monkeypatch.setattr(aioice.ice, "get_host_addresses", lambda **_: ["127.0.0.1"])


def call(port, method, path, body=None, **headers):
    """Sends an HTTP request and returns the status, headers and text of the response."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=WAIT_SECONDS)) as connection:
        connection.request(method, path, body, {"Content-Type": "application/sdp"} | {name.replace("_", "-"): one for name, one in headers.items()})
        response = connection.getresponse()
        return response.status, response.headers, response.read().decode()


def solid_frame(colour, width=320, height=240):
    frame = av.VideoFrame(width, height, "rgb24")
    plane = frame.planes[0]
    plane.update((bytes(colour) * width).ljust(plane.line_size, b"\0") * height)
    return frame


def picture(colour, codec="mjpeg", width=320, height=240):
    encoder = av.CodecContext.create(codec, "w")
    encoder.width, encoder.height, encoder.pix_fmt = width, height, "yuvj420p" if codec == "mjpeg" else "rgb24"
    return bytes(encoder.encode(solid_frame(colour, width, height))[0])


def colour_of(frame):
    return tuple(bytes(frame.reformat(format="rgb24").planes[0])[:3])


def next_frame(device):
    """Takes a frame out of the pipeline. Returns its kanban and its picture."""
    kanban = device.take()
    file = payload_file(device, kanban, "frame")
    (frame,) = av.CodecContext.create("mjpeg", "r").decode(av.Packet(file.read_bytes()))
    file.unlink()
    return kanban, frame


def next_pitch(device):
    """Returns the pitch of the next sound, in Hz."""
    file = payload_file(device, device.take("sounds"), "sound")
    with wave.open(io.BytesIO(file.read_bytes())) as sound:
        # Half a second of 16-bit mono at 16 kHz, so the pitch is twice the number of rising zero crossings.
        assert sound.getparams()[:4] == (1, 2, 16_000, 8_000)
        samples = array.array("h", sound.readframes(8_000))
    file.unlink()
    return 2 * sum(before < 0 <= after for before, after in itertools.pairwise(samples))


def bind(device, queue, key):
    """Collects the connector's outputs with this routing key in a new queue."""
    device.channel.queue_declare(queue, durable=True)
    device.channel.queue_bind(queue, "after.a", f"{key}.1")


class OrangeVideo(VideoStreamTrack):
    async def recv(self):
        frame = solid_frame(ORANGE)
        frame.pts, frame.time_base = await self.next_timestamp()
        return frame


@contextlib.asynccontextmanager
async def client(*tracks, codec=None):
    """Yields a peer that sends each given track. The string "audio" or "video" requests a track of that kind instead."""
    peer = RTCPeerConnection(RTCConfiguration(iceServers=[]))
    for track in tracks:
        transceiver = peer.addTransceiver(track, "recvonly" if isinstance(track, str) else "sendonly")
        if codec and transceiver.kind == "video":
            transceiver.setCodecPreferences([one for one in RTCRtpReceiver.getCapabilities("video").codecs if one.name == codec])
    try:
        async with asyncio.timeout(WAIT_SECONDS):
            yield peer
    finally:
        await peer.close()


async def connect(peer, port, path):
    """Negotiates a session and returns its URL."""
    await peer.setLocalDescription(await peer.createOffer())
    status, headers, answer = await asyncio.to_thread(call, port, "POST", path, peer.localDescription.sdp)
    assert status == 201, answer
    await peer.setRemoteDescription(RTCSessionDescription(answer, "answer"))
    return headers["Location"]


def offer_of(*tracks):
    async def create_offer():
        async with client(*tracks) as peer:
            await peer.setLocalDescription(await peer.createOffer())
            return peer.localDescription.sdp

    return asyncio.run(create_offer())


def udp_sockets(device):
    """Returns the local addresses of the connector's UDP sockets, in the format of /proc."""
    own = set()
    for link in Path(f"/proc/{device.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            own.add(os.readlink(link))
    rows = [line.split() for table in ("udp", "udp6") for line in Path(f"/proc/net/{table}").read_text().splitlines()[1:]]
    return [row[1] for row in rows if f"socket:[{row[9]}]" in own]


def test_h264_and_audio_from_gstreamer_produce_the_same_kanban_as_a_web_page(device):
    if not any(Path("/usr/lib").glob("*/girepository-1.0/GstWebRTC-1.0.typelib")):
        pytest.skip(f"left out: there is no GStreamer (sudo apt-get install {GSTREAMER})")
    bind(device, "sounds", "sound")
    port = start(device, camera="back", pixels=160, microphone=True, soundLength=500, token="sesame")
    with sender(port, "?token=sesame") as page:
        assert heard(page) == "frame"
        page.send(b"F" + picture(ORANGE, width=160, height=120))
        by_socket, _ = next_frame(device)
    device.await_log("has stopped sending")
    command = ["/usr/bin/python3", Path(__file__).parent / "tests/gstreamer_whip.py", f"http://127.0.0.1:{port}/whip", "sesame"]
    with server(command, lambda: "WHIP client" in device.log):
        by_webrtc, frame = next_frame(device)
        assert (frame.width, frame.height, colour_of(frame)) == (160, 120, pytest.approx(ORANGE, abs=6))
        assert (by_webrtc.keys(), by_webrtc["metadata"].keys()) == (by_socket.keys(), by_socket["metadata"].keys())
        with socket.socket(type=socket.SOCK_DGRAM) as stray:
            # Stray packets: an empty one, two malformed STUN requests, and one that resembles RTP.
            for datagram in (b"", b"\x00\x01", b"\x00\x01\x00\x04\x21\x12\xa4\x42" + bytes(12) + b"\x00\x24\x00\x00", b"\x80" * 99):
                stray.sendto(datagram, ("127.0.0.1", port))
        until(lambda: abs(next_pitch(device) - 440) <= 4, "the tone")
        # The only UDP socket is on 127.0.0.1 (0100007F), which also shows that the connector has not contacted a STUN server.
        assert udp_sockets(device) == [f"0100007F:{port:04X}"]
        device.stop()
    assert "Traceback" not in device.log


def test_data_channel_and_websocket_produce_the_same_kanban_and_a_sender_keeps_its_turn_until_delete(device):
    bind(device, "messages", "message")
    port, messages = start(device, camera="back", messages=True), ['{"button": "größer", "browser": 1}', "text", b"\xff\x00"]

    async def send():
        async with client(OrangeVideo()) as peer:
            channel, is_open = peer.createDataChannel("any"), asyncio.Event()
            channel.on("open", is_open.set)
            session = await connect(peer, port, "/whip")
            await is_open.wait()
            for message in messages:
                channel.send(message)
            return await asyncio.to_thread(take_turns, session, peer.localDescription.sdp)

    def take_turns(session, offer):
        assert colour_of(next_frame(device)[1]) == pytest.approx(ORANGE, abs=6)
        by_webrtc = [device.take("messages")["metadata"] for _ in messages]
        # Other senders are refused or must wait, until a DELETE ends the first session.
        assert call(port, "POST", "/whip", offer)[::2] == (409, "Another tab or device is sending: try again when it has stopped.\n")
        with sender(port, answer="wait") as page:
            assert [call(port, "DELETE", session)[0] for _ in range(2)] == [200, 404]
            assert heard(page) == "start"
            for message in messages:
                page.send(b"M" + (message.encode() if isinstance(message, str) else message))
            return by_webrtc, [device.take("messages")["metadata"] for _ in messages]

    # The connector adds the field `browser`, and moves a message's own field of that name to `browser.original`.
    for way in asyncio.run(send()):
        assert [one.pop("browser").keys() - {"original"} for one in way] == [{"camera", "at", "clock"}] * 3
        assert way == [{"button": "größer"}, {"body": "text"}, {"bodyBase64": "/wA="}]


@pytest.mark.parametrize("settings", [{"microphone": True}, {"camera": "back"}], ids=["video is not wanted", "the pipeline has no room"])
def test_unread_tracks_do_not_accumulate_in_memory(device, settings):
    class Flood(VideoStreamTrack):
        """Sends frames that take 3 MB each when decoded."""

        sent = 0

        def __init__(self):
            super().__init__()
            encoder = av.CodecContext.create("libvpx", "w")
            encoder.width, encoder.height, encoder.pix_fmt = 1920, 1080, "yuv420p"
            encoder.options = {"deadline": "realtime", "lag-in-frames": "0"}
            self.key_frame = bytes(encoder.encode(solid_frame(ORANGE, 1920, 1080))[0])

        async def recv(self):
            packet = av.Packet(self.key_frame)
            packet.pts, packet.time_base = await self.next_timestamp()
            self.sent += 1
            return packet

    async def growth(port):
        async with client(video := Flood(), AudioStreamTrack(), codec="VP8") as peer:
            await connect(peer, port, "/whip")
            await asyncio.to_thread(until, lambda: video.sent > 15)
            before = device.resident_mib
            await asyncio.to_thread(until, lambda: video.sent > 75)
            return device.resident_mib - before

    # The 60 frames between the two measurements would take 180 MB if they were kept.
    assert asyncio.run(growth(start(device, **settings))) < 60


def test_viewers_get_the_newest_frame_immediately_in_either_codec_and_invalid_pictures_are_skipped(device):
    port = start(device)

    async def await_colour(track, colour):
        while colour_of(frame := await track.recv()) != pytest.approx(colour, abs=6):
            pass
        return frame.width, frame.height

    async def watch():
        async with client("video", codec="VP8") as first, client("audio", "video", codec="H264") as second, client("video", codec="VP8") as third:
            tracks = []
            for peer in (first, second, third):
                put_frame(device, picture(ORANGE))
                await connect(peer, port, "/whep")
                tracks.append(peer.getReceivers()[-1].track)
                assert await await_colour(tracks[-1], ORANGE) == (320, 240)
            for bad in (b"no picture", b"\xff\xd8 nor this", b""):
                put_frame(device, bad)
            # Video needs even dimensions, so this picture loses one pixel in each.
            put_frame(device, picture((0, 90, 255), "png", 161, 99))
            assert [await await_colour(track, (0, 90, 255)) for track in tracks] == [(160, 98)] * 3

    asyncio.run(watch())
    assert "Traceback" not in device.log


def test_each_rejected_offer_gets_a_one_line_reason_and_the_next_offer_succeeds(device):
    port = start(device, camera="back", token="sesame", origins=["https://desk.example"])
    video, token = offer_of(OrangeVideo()), {"Authorization": "Bearer sesame"}
    av1 = video.replace("VP8/", "AV1/").replace("H264/", "VP9/")
    for path, body, headers, status, words in (
        ("/whip", av1, token, 422, "no video codec that this device supports: offer VP8, or H.264"),
        ("/whep", av1.replace("sendonly", "recvonly"), token, 422, "no video codec"),
        ("/whip", video, {}, 401, "token is missing or wrong"),
        ("/whep", video, {"Authorization": "Bearer sésame"}, 401, "token is missing or wrong"),
        ("/whip", video, token | {"Origin": "https://other.example"}, 403, "'origins'"),
        ("/whip", video, token | {"Content_Type": "text/plain"}, 415, "application/sdp"),
        ("/whip", "hello", token, 422, "must have video"),
        ("/whip", "v=0\r\nm=video x\r\n", token, 400, "not the SDP"),
        ("/whip", re.sub("a=ice-pwd.*\n", "", video), token, 400, "password is missing"),
        ("/whip", None, token | {"Content_Length": "70000"}, 400, "at most 65536 bytes"),
        ("/whip", offer_of(OrangeVideo(), OrangeVideo()), token, 422, "at most one track"),
        ("/whip", offer_of(AudioStreamTrack()), token, 422, "send video."),
        ("/whip", offer_of("video"), token, 422, "send video."),
        ("/whep", video, token, 422, "To send media, use /whip"),
        ("/whip?socket=closed", video, token, 409, "WebSocket of this page"),
    ):
        answer = call(port, "POST", path, body, **headers)
        assert answer[0] == status and words in answer[2] and answer[2].count("\n") == 1, (path, words, answer[::2])
    # A valid offer fails while another program has the UDP port.
    with socket.socket(type=socket.SOCK_DGRAM) as other_program:
        other_program.bind(("127.0.0.1", port))
        assert f"The UDP port {port} can't be opened" in call(port, "POST", "/whip", video, **token)[2]

    # The Host header imitates a request through a NodePort.
    status, headers, answer = call(port, "POST", "/whip", video, Host="127.0.0.7:30088", Origin="https://desk.example", **token)
    assert (status, headers["Content-Type"], headers["Access-Control-Expose-Headers"]) == (201, "application/sdp", "Location")
    assert re.findall(r"udp \d+ (.*) typ (\w+)", answer) == [(f"127.0.0.1 {port}", "host"), ("127.0.0.7 30088", "host")]
    # The session accepts trickled ICE candidates but no ICE restart. Deleting it needs the token.
    session, trickle = headers["Location"], token | {"Content_Type": "application/trickle-ice-sdpfrag"}
    assert call(port, "PATCH", session, re.search("a=ice-ufrag.*\n", video)[0] + "a=end-of-candidates\r\n", **trickle)[0] == 204
    assert call(port, "PATCH", session, "a=ice-ufrag:restart\r\n", **trickle)[0] == 422
    assert [call(port, "OPTIONS", "/whip")[0], call(port, "GET", session, **token)[0], call(port, "PUT", session, **token)[0]] == [200, 204, 405]
    assert [call(port, "DELETE", session)[0], call(port, "DELETE", session, **token)[0]] == [401, 200]

    watch = offer_of("video")
    # The connector allows 32 clients.
    sessions = [call(port, "POST", "/whep?token=sesame", watch)[1]["Location"] for _ in range(32)]
    # If the test machine stalled for long, the first sessions have already timed out.
    assert call(port, "POST", "/whep?token=sesame", watch)[0] == 503 or "no WebRTC traffic" in device.log
    # Ending a session makes space for a WebSocket client.
    call(port, "DELETE", sessions[-1])
    with opened(port, "/watch?token=sesame") as page:
        assert heard(page) == "start"
    assert "no video codec" in device.log and "sesame" not in device.log and "Traceback" not in device.log


def test_connector_falls_back_to_the_websocket_without_the_webrtc_packages(device, tmp_path, monkeypatch):
    home = tmp_path / "ready-made"
    (home / "wheels").mkdir(parents=True)
    # Imitates the environment of an earlier AION: copies the tests' environment, and removes aiortc and its installation marker.
    own = Path(os.environ["AION_READY_MADE_HOME"]) / "environment"
    subprocess.run(["cp", "-as", own.resolve(), home / "environment"], check=True)
    subprocess.run("rm -r installed/browser/optional-requirements.txt lib/*/site-packages/aiortc*", shell=True, cwd=home / "environment", check=True)
    monkeypatch.setenv("AION_READY_MADE_HOME", str(home))
    port = start(device, camera="back")
    assert "lacks a package of browser" in device.log and "continuing without" in device.log
    status, _, sentence = call(port, "POST", "/whip", offer_of(OrangeVideo()))
    assert status == 501 and "WebRTC is not available" in sentence
    with sender(port) as page:
        assert heard(page) == "frame"


def test_viewer_gets_key_frames_without_requesting_them(device):
    port = start(device)

    async def watch():
        async with client("video", codec="H264") as relay:
            await connect(relay, port, "/whep")
            key_frames = 0
            for _ in range(100):
                put_frame(device, picture(ORANGE))
                key_frames += (await relay.getReceivers()[0].track.recv()).key_frame
                if key_frames == 3:
                    return True
                await asyncio.sleep(0.1)  # the camera's frame interval

    assert asyncio.run(asyncio.wait_for(watch(), WAIT_SECONDS))
