"""Reads a camera and sends its newest frame at the configured rate. Skips frames while the detector is busy."""

from __future__ import annotations

import logging
import signal
import sys
import time
from dataclasses import replace

import aion
from camera_address import shown
from readymade.frame_check import FrameCheck
from video_source import Frame, Source
from watch import frames, pictures, settings
from watch.silence import Silence
from watch.turn import FrameGate

SILENT = 60.0  # the time without a frame before the camera is reported as silent
REPORT = 60.0
log = logging.getLogger("camera")


def run(here: aion.Environment) -> None:
    """Sends frames until the process is stopped."""
    address = settings.text("CAMERA")
    if "://" not in address:
        address = str(settings.path("CAMERA"))
    source = Source(address, settings.number("FRAMES_PER_SECOND", 5, 0.1, 60), check=FrameCheck())
    silence = Silence(settings.number("SILENT_SECONDS", SILENT, 5, 86_400), time.monotonic())
    sent = busy = 0
    reported = time.monotonic()
    log.info("reads %s", shown(address))
    turn = FrameGate(here.data_path)
    with source, aion.SyncClient(here) as client:
        while True:
            frame = source.take(1.0)
            now = time.monotonic()
            if state := silence.see(frame is not None, now):
                client.send(aion.Kanban(connection_key="state", metadata={"camera": here.instance, "state": state, "at": time.time()}))
            if frame and turn.free(now):
                turn.sent(send(client, here, frame), time.monotonic())
                sent += 1
            elif frame:
                busy += 1
            if now - reported >= REPORT:
                log.info("frames handed on: %d, skipped because the detector was busy: %d", sent, busy + source.passed_over)
                reported = now


def send(client: aion.SyncClient, here: aion.Environment, frame: Frame) -> str:
    """Sends the frame as the first kanban of a new flow, and returns the kanban's id."""
    return client.send(
        replace(client.first_kanban(), metadata=frames.facts(here.instance, frame.at, frame.clock)), payloads={"frame": pictures.write(frame.picture)}
    )


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    settings.start(run)
