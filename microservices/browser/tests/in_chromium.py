"""Tests the page and aion-camera.js in Chromium, with a fake camera and a fake microphone that plays a tone."""

import array
import contextlib
import functools
import math
import os
import re
import signal
import socket
import threading
import time
import wave
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest
from conftest import WAIT_SECONDS, Proxy, require_program, until
from playwright.sync_api import expect, sync_playwright
from test_browser import payload_file, put_frame, start
from test_webrtc import ORANGE, bind, next_frame, next_pitch, picture

TONE = 440  # Hz
expect.set_options(timeout=WAIT_SECONDS * 1000)


@pytest.fixture(scope="module")
def chromium(tmp_path_factory):
    tone = tmp_path_factory.mktemp("sound") / "tone.wav"
    with wave.open(str(tone), "wb") as file:
        file.setparams((1, 2, 48_000, 0, "NONE", ""))
        file.writeframes(array.array("h", (int(12_000 * math.sin(2 * math.pi * TONE * n / 48_000)) for n in range(48_000 * 10))))
    flags = ["--use-fake-device-for-media-stream", f"--use-file-for-fake-audio-capture={tone}", "--host-resolver-rules=MAP desk.test 127.0.0.1"]
    flags.append("--disable-features=WebRtcHideLocalIpsWithMdns")  # mDNS would announce names to the whole network
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path=os.environ.get("CHROMIUM") or require_program("chromium", "chromium"), args=flags)


@pytest.fixture
def phone(chromium):
    with chromium.new_context(viewport={"width": 390, "height": 700}, permissions=["camera", "microphone"]) as context:
        yield context


@pytest.fixture
def own_page(tmp_path):
    with ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(SimpleHTTPRequestHandler, directory=tmp_path)) as site:
        threading.Thread(target=site.serve_forever, args=(0.02,)).start()
        yield SimpleNamespace(port=site.server_port, file=tmp_path / "index.html")
        site.shutdown()


class Firewall:
    """Relays UDP between the browser's pages and the connector, and drops it while `blocks` is set."""

    def __init__(self, phone, port):
        self.blocks = False
        self._target = ("127.0.0.1", port)
        self._socket = socket.socket(type=socket.SOCK_DGRAM)
        self._socket.bind(("127.0.0.1", 0))
        self._socket.settimeout(0.1)
        own = self._socket.getsockname()[1]
        phone.add_init_script(f"""const set = RTCPeerConnection.prototype.setRemoteDescription;
            RTCPeerConnection.prototype.setRemoteDescription = function ({{ type, sdp }}) {{
              return set.call(this, {{ type, sdp: sdp.replaceAll(" {port} typ", " {own} typ") }});
            }};""")
        threading.Thread(target=self._relay, daemon=True).start()

    def close(self):
        self._socket.close()

    def _relay(self):
        """Relays one session at a time, and only from the address of its first ICE check, as if the browser had one network card."""
        browser, sessions = None, set()
        while self._socket.fileno() >= 0:
            with contextlib.suppress(OSError):
                data, source = self._socket.recvfrom(2048)
                if self.blocks:
                    continue
                if source == self._target:
                    self._socket.sendto(data, browser)
                    continue
                if data.startswith(b"\0\1") and (name := re.search(rb"\w{4}:[\w+/]{4}", data[20:])[0]) not in sessions:
                    sessions.add(name)
                    browser = source
                if source == browser:
                    self._socket.sendto(data, self._target)


def page_with_script(phone, port, script):
    """Opens a page on the connector's origin with aion-camera.js, a canvas, a status line and the given script."""
    page = phone.new_page()
    page.goto(f"http://127.0.0.1:{port}/none")
    page.set_content(f"""<canvas></canvas><p role="status"></p><script src="/aion-camera.js"></script>
        <script>const onStatus = (sentence) => (document.querySelector("p").textContent = sentence); {script}</script>""")
    return page


def visit(phone, url, sentence):
    page = phone.new_page()
    page.goto(url)
    expect_status(page, sentence)
    return page


def expect_status(page, sentence):
    expect(page.get_by_role("status")).to_contain_text(sentence)


def test_a_frame_comes_back_as_live_video_with_its_boxes(device, phone):
    port = start(device, camera="back", pixels=320, token="sesame")
    visit(phone, f"http://127.0.0.1:{port}/?token=sesame", "is sending")
    frame = payload_file(device, device.take(), "frame").read_bytes()
    page = visit(phone, f"http://127.0.0.1:{port}/live?token=sesame", "no pictures")
    put_frame(device, b"no picture")
    put_frame(device, frame, boxes=[None, {"label": "person", "score": 0.9, "box": [0.25, 0.25, 0.75, 0.75]}])
    expect_status(page, "Live")
    left_side = "canvas => [canvas.width, ...canvas.getContext('2d').getImageData(80, canvas.height / 2, 1, 1).data]"
    assert page.locator("canvas").evaluate(left_side) == pytest.approx([320, 0x3C, 0xDC, 0x50, 255], abs=20)


def test_a_page_of_another_origin_sends_a_tone_with_its_pitch(device, phone, own_page):
    bind(device, "sounds", "sound")
    port = start(device, microphone=True, soundLength=500, origins=[f"http://localhost:{own_page.port}"])
    own_page.file.write_text(f"""<p role="status"></p><script src="http://127.0.0.1:{port}/aion-camera.js"></script>
        <script>AionCamera.send({{onStatus: (sentence) => (document.querySelector("p").textContent = sentence)}})</script>""")
    visit(phone, f"http://127.0.0.1:{own_page.port}/", "'origins'")
    visit(phone, f"http://localhost:{own_page.port}/", "is sending")
    device.await_log("sending over WebRTC")
    device.channel.queue_purge("sounds")
    # A busy machine leaves gaps in some sounds, so this waits for a clean one.
    until(lambda: abs(next_pitch(device) - TONE) <= 4, "the tone")


def test_frames_and_sound_are_the_same_with_udp_blocked_open_and_blocked_again(device, phone):
    bind(device, "sounds", "sound")
    port = start(device, camera="back", pixels=320, microphone=True, soundLength=500, token="sesame")

    def next_output():
        """Waits for a fresh frame and the tone. Returns the kanban's keys and the frame's size."""
        now = time.monotonic()
        kanban, frame = until(lambda: (taken := next_frame(device))[0]["metadata"]["clock"] > now and taken)
        device.channel.queue_purge("sounds")
        until(lambda: abs(next_pitch(device) - TONE) <= 4, "the tone")
        return kanban.keys(), kanban["metadata"].keys(), frame.width, frame.height

    with contextlib.closing(Firewall(phone, port)) as firewall:
        firewall.blocks = True
        page = visit(phone, f"http://127.0.0.1:{port}/?token=sesame", "is sending")
        by_socket = next_output()
        assert by_socket[2] == 320 and "over WebRTC" not in device.log
        firewall.blocks = False
        until(lambda: next_frame(device) and "sending over WebRTC" in device.log, "WebRTC")
        assert next_output() == by_socket
        stops, firewall.blocks = device.log.count("falling back to"), True
        until(lambda: device.log.count("falling back to") > stops or stops, "the WebSocket")
        assert next_output() == by_socket
        expect_status(page, "is sending")
    assert device.log.count("the browser at 127.0.0.1 sends") == 1 and "Traceback" not in device.log


def test_live_video_matches_metadata_to_frames_over_webrtc_and_continues_when_udp_is_blocked(device, phone):
    port, shades = start(device), iter(range(10**6))
    script = """const draw = CanvasRenderingContext2D.prototype.drawImage, shown = (window.shown = []);
        let way, canvas = document.querySelector("canvas");
        CanvasRenderingContext2D.prototype.drawImage = function (...given) { way = given[0].constructor.name; draw.apply(this, given); };
        const onFrame = ({ red }) => shown.push([way, Math.abs(red - canvas.getContext("2d").getImageData(9, 9, 1, 1).data[0]) < 12]);
        AionCamera.watch(canvas, { onStatus, onFrame });"""

    def shows(way, frames):
        """Sends a burst of frames. Returns whether the last `frames` frames were drawn from a `way`, each with its own metadata."""
        for red in (20 + 30 * (next(shades) % 8) for _ in range(3)):
            device.await_handled(put_frame(device, picture((red, *ORANGE[1:])), red=red)[0])
        return page.evaluate("shown")[-frames:] == [[way, True]] * frames

    with contextlib.closing(Firewall(phone, port)) as firewall:
        page = page_with_script(phone, port, script)
        until(lambda: shows("HTMLVideoElement", 15), "video")
        firewall.blocks = True
        until(lambda: shows("ImageBitmap", 5), "pictures")
        firewall.blocks = False
        until(lambda: shows("HTMLVideoElement", 5), "video again")


def test_a_page_posts_messages_and_a_page_without_the_script_uses_a_data_channel(device, phone):
    bind(device, "messages", "message")
    port = start(device, messages=True)
    page = page_with_script(phone, port, "window.sender = AionCamera.send({ onStatus }); window.early = sender.post(0);")
    expect_status(page, "is sending")
    assert page.evaluate("[early, sender.post({ button: 'größer' }), sender.post('x'.repeat(300_000))]") == [False, True, False]
    assert device.take("messages")["metadata"]["button"] == "größer"
    page.evaluate("sender()")
    device.await_log("has stopped sending")
    page.evaluate("""async () => {
        const peer = (window.peer = new RTCPeerConnection());
        const channel = peer.createDataChannel("buttons");
        channel.onopen = () => channel.send(JSON.stringify({ button: "stop" }));
        await peer.setLocalDescription();
        const response = await fetch("/whip", { method: "POST", headers: { "Content-Type": "application/sdp" }, body: peer.localDescription.sdp });
        await peer.setRemoteDescription({ type: "answer", sdp: await response.text() });
    }""")
    assert device.take("messages")["metadata"]["button"] == "stop"


def test_page_starts_sending_when_permission_is_granted_and_when_the_other_tab_closes(device, phone):
    url = f"http://127.0.0.1:{start(device, camera='front')}/"
    phone.clear_permissions()
    phone.grant_permissions(["geolocation"])  # denies all others
    first = visit(phone, url, "is blocked")
    phone.grant_permissions(["camera"])
    expect_status(first, "is sending")
    second = visit(phone, url, "Another tab")
    first.close()
    expect_status(second, "is sending")


def test_page_reconnects_after_the_connection_goes_silent(device, phone):
    with Proxy(start(device, camera="front")) as network:
        page = visit(phone, f"http://127.0.0.1:{network.port}/", "is sending")
        device.process.send_signal(signal.SIGSTOP)
        expect_status(page, "no connection")
        network.cut()
        device.process.send_signal(signal.SIGCONT)
        expect_status(page, "is sending")


def test_wrong_token_plain_http_and_an_old_browser_each_show_their_own_message(device, phone):
    port = start(device, camera="front", token="sesame")
    visit(phone, f"http://127.0.0.1:{port}/?token=wrong", "right token")
    visit(phone, f"http://desk.test:{port}/?token=sesame", "with https")
    phone.add_init_script("delete Navigator.prototype.mediaDevices")
    visit(phone, f"http://127.0.0.1:{port}/?token=sesame", "too old: please")
