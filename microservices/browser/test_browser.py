"""Tests the browser connector with a WebSocket client that imitates aion-camera.js. tests/in_chromium.py tests the script itself.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`await_outage_report("")` waits until its health alert clears. A browser sends on /send and watches on /watch. Its binary messages start with F for
a frame, or S for sound. Frames travel as payloads: files or Redis entries that a kanban refers to, and that the receiver releases by deleting them.
"""

import asyncio
import contextlib
import io
import json
import socket
import ssl
import time
import urllib.error
import urllib.request
import wave

import cv2
import numpy as np
import pytest
import redis
from aion import ids
from conftest import WAIT_SECONDS, free_port, redis_server, until
from websockets.asyncio import client
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

JPEG = b"\xff\xd8 frame "


def start(device, **settings):
    """Starts the connector and returns its port."""
    port = free_port()
    device.start("browser", {"listen": port, **settings})
    device.await_log(f"port {port}, for")
    return port


def opened(port, path):
    return connect(f"ws://127.0.0.1:{port}{path}", proxy=None, open_timeout=WAIT_SECONDS)


async def greeting(url, **options):
    """Returns the type of the first message, or the close code. Uses asyncio, because the threaded client can lose its request over TLS 1.3."""
    async with client.connect(url, open_timeout=WAIT_SECONDS, **options) as browser:
        try:
            return json.loads(await browser.recv())["type"]
        except ConnectionClosed as closed:
            return closed.rcvd.code


def heard(browser):
    """Returns the next message other than a keep-alive: a picture's bytes, or a JSON message's metadata or type."""
    end = time.monotonic() + WAIT_SECONDS
    while isinstance(message := browser.recv(end - time.monotonic()), str):
        if (parsed := json.loads(message))["type"] != "alive":
            return parsed.get("metadata", parsed["type"])
    return message


@contextlib.contextmanager
def sender(port, query="", answer="start"):
    """Yields a browser that has offered to send, and was told to "start" or, if another one is sending, to "wait"."""
    with opened(port, "/send" + query) as browser:
        assert heard(browser) == "settings"
        browser.send("ready")
        assert heard(browser) == answer
        yield browser


def payload_file(device, kanban, name):
    return device.data / "payload" / kanban["metadata"]["aion-payloads"][name]["key"]


def put_frame(device, picture, **metadata):
    """Sends the connector a kanban whose frame is stored in a file. Returns the id and the file."""
    file = device.home / "Data" / "camera_1" / "payload" / ids.first_id(time.time_ns() // 1000)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(picture)
    reference = {"in": "file", "of": "camera_1", "key": file.name, "bytes": len(picture)}
    return device.put({**metadata, "aion-payloads": {"frame": reference}}), file


@pytest.fixture
def cache(monkeypatch, tmp_path):
    with redis_server(tmp_path) as port, redis.Redis("127.0.0.1", port) as client:
        monkeypatch.setenv("REDIS_HOST", "127.0.0.1")
        monkeypatch.setenv("REDIS_PORT", str(port))
        yield client


def test_frames_are_requested_only_while_the_pipeline_has_capacity(cache, device):
    # The connector requests three frames, and then waits until one is released.
    began = time.time(), time.monotonic()
    with sender(start(device, camera="back", framesPerSecond=30)) as browser:
        for number in (b"1", b"2", b"3"):
            assert heard(browser) == "frame"
            browser.send(b"F" + JPEG + number)
        facts = [device.take()["metadata"] for _ in range(3)]
        # Each frame is in Redis under its payload key, and expires within 300 s.
        keys = [f"aion:payload:a_1:{one['aion-payloads']['frame']['key']}" for one in facts]
        assert [cache.get(key) for key in keys] == [JPEG + b"1", JPEG + b"2", JPEG + b"3"] and 0 < cache.ttl(keys[0]) <= 300
        # `at` is the capture time in epoch seconds, and `clock` is the same on the monotonic clock.
        assert facts[1]["camera"] == "a-001" and began[0] < facts[1]["at"] < time.time() and began[1] < facts[1]["clock"] < time.monotonic()

        browser.send(b"F" + JPEG + b"unasked")
        with contextlib.suppress(TimeoutError):
            # Another request is allowed only if the test machine stalled until the payload window timed out.
            assert json.loads(browser.recv(0.5))["type"] == "alive" or time.monotonic() - facts[0]["clock"] > 10
        assert cache.dbsize() == 3 or time.monotonic() - facts[0]["clock"] > 10


def test_a_covered_lens_is_an_outage_and_sends_no_frames_even_after_a_restart(device):
    rows, columns = np.indices((240, 320))
    shades = 60 + 120 * ((rows // 40 + columns // 40) % 2), 50 + columns // 16
    # The floor is a checkerboard, and the cloth over the lens is a faint gradient.
    floor, cloth = (cv2.imencode(".jpg", picture.astype(np.uint8))[1].tobytes() for picture in shades)

    def show(*pictures):
        for picture in pictures:
            assert heard(browser) == "frame"
            browser.send(b"F" + picture)

    def sent():
        return payload_file(device, device.take(), "frame").read_bytes()

    # With `plain: false`, a featureless picture counts as a covered lens.
    with sender(start(device, camera="back", plain=False)) as browser:
        show(floor, cloth, floor)
        assert [sent(), sent()] == [floor, floor]
    # The connector saves the usual scene in this file, for the next start.
    until(lambda: list(device.data.glob(".scene-*")))
    device.stop()
    with sender(start(device, camera="back", plain=False)) as browser:
        show(cloth)
        device.await_outage_report("lost its detail")
    device.await_outage_report("")
    device.stop()
    assert device.count("out") == 0
    # By default, the same picture is sent.
    with sender(start(device, camera="back")) as browser:
        show(cloth)
        assert sent() == cloth


def test_released_frame_frees_capacity_and_invalid_messages_are_ignored(device):
    with sender(start(device, camera="front", framesPerSecond=30)) as browser:
        for number in range(5):
            assert heard(browser) == "frame"
            # Only the last message is valid: the microphone is off, and a frame must be a JPEG.
            for message in ("text", b"", b"Fno picture", b"S" + bytes(64_000), b"F" + JPEG + bytes([number])):
                browser.send(message)
            file = payload_file(device, device.take(), "frame")
            assert file.read_bytes() == JPEG + bytes([number])
            file.unlink()
    device.stop()
    assert "is unreleased" not in device.log and "Traceback" not in device.log


def test_sound_arrives_as_gapless_wav_files_and_a_second_browser_waits_for_its_turn(device):
    device.channel.queue_bind("out", "after.a", "sound.1")
    # One second of 16-bit mono sound at 16 kHz, which makes two files of 500 ms.
    port, samples = start(device, microphone=True, soundLength=500), bytes(range(256)) * 125
    with sender(port) as first, sender(port, answer="wait") as second:
        for at in range(0, len(samples), 3_000):
            first.send(b"S" + samples[at : at + 3_000])
        for half in (samples[:16_000], samples[16_000:]):
            kanban = device.take()
            with wave.open(io.BytesIO(payload_file(device, kanban, "sound").read_bytes())) as sound:
                assert (kanban["connectionKey"], sound.getparams()[:3], sound.readframes(99_999)) == ("sound", (1, 2, 16_000), half)
        first.close()
        assert heard(second) == "start"


def test_live_video_starts_with_the_newest_frame_and_a_slow_browser_skips_frames(device):
    port, boxes = start(device), [{"label": "person", "score": 0.9, "box": [0.1, 0.2, 0.3, 0.4]}]
    put_frame(device, b"old")
    id, file = put_frame(device, b"newest", boxes=boxes)
    device.await_handled(id)
    with opened(port, "/watch") as browser:
        assert [heard(browser) for _ in range(3)] == ["start", {"boxes": boxes}, b"newest"]
        # A kanban without a frame is only logged. Of the five frames that arrive before the browser asks again, it gets the last.
        device.put({"without": "a frame"})
        device.await_handled([put_frame(device, b"%d" % n, n=n)[0] for n in range(5)][-1])
        browser.send("next")
        assert [heard(browser) for _ in range(2)] == [{"n": 4}, b"4"]
    until(lambda: not file.exists(), "the deletion of the payload")
    assert device.count("dead") == 0 and "has no payload 'frame'" in device.log


def test_each_frame_is_cached_while_the_web_page_is_watching(cache, device):
    # AION's web page sets this key while someone watches. The connector then keeps the latest frame in `aion:live:a_1`.
    cache.set("aion:watched:a_1", "")
    start(device)
    ids_seen = set()
    for number in range(3):
        device.await_handled(put_frame(device, JPEG + b"\n%d" % number, text="a\nb")[0])
        # One transaction, because the frame expires.
        value, seconds = cache.pipeline().get("aion:live:a_1").ttl("aion:live:a_1").execute()
        # The entry has three parts: a UUID, the metadata and the picture.
        id, metadata, picture = value.split(b"\n", 2)
        assert (len(id), json.loads(metadata), picture) == (36, {"text": "a\nb"}, JPEG + b"\n%d" % number) and 0 <= seconds <= 10
        ids_seen.add(id)
    assert len(ids_seen) == 3


def test_hand_on_setting_forwards_the_kanban_with_its_metadata_and_payload(device):
    start(device, handOn=True)
    _, file = put_frame(device, b"picture", n=1)
    metadata = device.take()["metadata"]
    device.stop()
    assert metadata["n"] == 1 and metadata["aion-payloads"]["frame"]["key"] == file.name and file.exists()


def test_only_allowed_origins_with_the_token_connect_over_tls(device, certificate):
    pem = certificate[1].read_text() + certificate[0].read_text()  # the key and certificate share one secret, as in the manual
    port = start(device, token="sesame", origins=["https://Desk.example:443/"], certificate=pem, privateKey=pem)
    trust = ssl.create_default_context(cafile=certificate[0])
    # The close codes are 4401 for a wrong token, 4403 for a forbidden origin, and 4404 if no camera is configured.
    for path, origin, expected in (
        ("/watch?token=sesame", "https://desk.example", "start"),
        ("/watch?token=sesame", f"https://127.0.0.1:{port}", "start"),
        ("/watch?token=sesame", None, "start"),
        ("/watch?token=sesame", "https://desk.example:8443", 4403),
        ("/watch?token=sesame", "null", 4403),
        ("/watch?token=%C3%A4", "https://desk.example", 4401),
        ("/watch", None, 4401),
        ("/send?token=sesame", None, 4404),
    ):
        assert asyncio.run(greeting(f"wss://127.0.0.1:{port}{path}", origin=origin, ssl=trust, proxy=None)) == expected, (path, origin)
    assert "https://desk.example:8443" in device.log and "sesame" not in device.log


def test_without_a_token_only_localhost_is_accepted_and_only_public_files_are_served(device):
    port = start(device, camera="back")
    for host, expected in (("localhost", "start"), ("rebound.example", 4401)):
        to_loopback = socket.create_connection(("127.0.0.1", port))
        assert asyncio.run(greeting(f"ws://{host}:{port}/watch", sock=to_loopback, origin=f"http://{host}:{port}")) == expected
    get = urllib.request.build_opener(urllib.request.ProxyHandler({})).open
    assert b'<body data-mode="send"' in get(f"http://127.0.0.1:{port}/?token=x").read()
    assert b'<body data-mode="watch"' in get(f"http://127.0.0.1:{port}/live").read()
    assert get(f"http://127.0.0.1:{port}/aion-camera.js").headers.get_content_type() == "text/javascript"
    with pytest.raises(urllib.error.HTTPError, match="404"):
        get(f"http://127.0.0.1:{port}/settings.json")


def test_held_frame_outlasts_the_live_video_timeout_and_reports_its_age(device):
    def age():
        with opened(port, "/watch") as browser:
            assert heard(browser) == "start"
            return until(lambda: json.loads(browser.recv(WAIT_SECONDS)).get("age"))

    port = start(device, hold=True)
    device.await_handled(put_frame(device, b"rejected")[0])
    # Without `hold`, a frame expires after 10 s.
    until(lambda: age() > 10.5)
