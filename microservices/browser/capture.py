"""Takes frames and sound from one browser at a time, and begins a flow with each."""

import asyncio
import io
import logging
import time
import wave
from dataclasses import replace

import aion
from aion.store import Seldom
from readymade.incoming import first_kanban
from readymade.service import Service
from settings import BrowserSettings
from web import first_of, tell
from websockets.asyncio.server import ServerConnection
from window import PayloadWindow

JPEG, SAMPLES = b"F\xff\xd8", b"S"  # how a binary message begins: a letter for its kind, then its data
SAMPLE_RATE = 16_000  # Hz, mono, 16 bits: what most models for speech and sounds take
FRAMES_IN_PIPELINE = 3  # one waits, one is handled, and one is being deleted
SOUNDS_IN_PIPELINE = 30  # more than a microphone gives within the window's patience, so only a flood is dropped
FRAME_LIMIT = 5.0  # seconds for a browser to answer; a later frame would be old
LOOK_AGAIN = 0.02  # seconds between two looks at a full window

log = logging.getLogger("readymade")


class Capture:
    """Asks for each frame when the pipeline has room for it. So no frame waits in the browser, in the network or here."""

    def __init__(self, service: Service, settings: BrowserSettings) -> None:
        self._service = service
        self._settings = settings
        self._turn = asyncio.Lock()
        self._frames = PayloadWindow(service.here, "frame", FRAMES_IN_PIPELINE)
        self._sounds = PayloadWindow(service.here, "sound", SOUNDS_IN_PIPELINE)
        self._answer: asyncio.Future[bytes] | None = None
        self._due = 0.0
        self._unwritten = Seldom()

    async def serve(self, browser: ServerConnection) -> None:
        """Waits until this browser has its camera and no other one sends, then takes what it sends."""
        wanted = self._settings
        await tell(browser, "settings", sampleRate=SAMPLE_RATE, camera=wanted["camera"], pixels=wanted["pixels"], microphone=wanted["microphone"])
        await browser.recv()
        if self._turn.locked():
            await tell(browser, "wait")
        async with self._turn:
            log.info("the browser at %s sends", browser.remote_address[0])
            try:
                await tell(browser, "start")
                await first_of(self._read(browser), *([self._ask_for_frames(browser)] if wanted["camera"] != "none" else []))
            finally:
                log.info("the browser has stopped sending")

    async def _ask_for_frames(self, browser: ServerConnection) -> None:
        interval = 1 / self._settings["framesPerSecond"]
        while True:
            await asyncio.sleep(self._due - time.monotonic())
            while not await asyncio.to_thread(self._frames.has_room):
                await asyncio.sleep(LOOK_AGAIN)
            # The browser takes the frame when it is asked, so this is its time. A phone's own clock may be wrong.
            kanban = self._kanban("", seconds_ago=0)
            self._due = max(self._due, time.monotonic() - interval / 2) + interval
            self._answer = asyncio.get_running_loop().create_future()
            await tell(browser, "frame")
            try:
                async with asyncio.timeout(FRAME_LIMIT):
                    frame = await self._answer
            except TimeoutError:
                log.warning("the browser has sent no frame within %d s; if its network is slow, lower 'pixels'", FRAME_LIMIT)
                return
            await self._begin(self._frames, kanban, frame)

    async def _read(self, browser: ServerConnection) -> None:
        length = self._settings["soundLength"]
        size, samples = 2 * SAMPLE_RATE * length // 1000, bytearray()
        async for message in browser:
            if isinstance(message, str):
                continue
            if message.startswith(JPEG) and self._answer and not self._answer.done():
                self._answer.set_result(message[1:])
            elif message.startswith(SAMPLES) and self._settings["microphone"]:
                samples += message[1:]
                while len(samples) >= size:
                    if await asyncio.to_thread(self._sounds.has_room):
                        await self._begin(self._sounds, self._kanban("sound", seconds_ago=len(samples) / 2 / SAMPLE_RATE), wav(samples[:size]))
                    del samples[:size]

    def _kanban(self, key: str, seconds_ago: float) -> aion.Kanban:
        here = self._service.here
        facts = {"camera": here.instance, "at": time.time() - seconds_ago, "clock": time.monotonic() - seconds_ago}
        return replace(first_kanban(here, facts), connection_key=key)

    async def _begin(self, window: PayloadWindow, kanban: aion.Kanban, data: bytes) -> None:
        try:
            kanban = await asyncio.to_thread(window.attach, kanban, data)
        except OSError as error:
            self._unwritten.warning("frames and sound are dropped, because neither the cache nor the disk takes them: %s", error)
            return
        # A browser that leaves must not cancel the client's sending.
        await asyncio.shield(asyncio.wrap_future(self._service.begin(kanban)))


def wav(samples: bytes | bytearray) -> bytes:
    """A WAV file of these samples."""
    file = io.BytesIO()
    with wave.open(file, "wb") as writer:
        writer.setparams((1, 2, SAMPLE_RATE, 0, "NONE", ""))
        writer.writeframes(samples)
    return file.getvalue()
