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
from watch.silence import SilenceDetector
from watch.turn import FrameGate

DEFAULT_SILENT_SECONDS = 60.0  # the time without a frame before the camera is reported as silent
STATISTICS_INTERVAL_SECONDS = 60.0
log = logging.getLogger("camera")


def run(environment: aion.Environment) -> None:
    """Sends frames until the process is stopped."""
    address = settings.text("CAMERA")
    if "://" not in address:
        address = str(settings.path("CAMERA"))
    source = Source(address, settings.number("FRAMES_PER_SECOND", 5, 0.1, 60), check=FrameCheck())
    silence = SilenceDetector(settings.number("SILENT_SECONDS", DEFAULT_SILENT_SECONDS, 5, 86_400), time.monotonic())
    sent_count = skipped_count = 0
    last_report_at = time.monotonic()
    log.info("reads %s", shown(address))
    gate = FrameGate(environment.data_path)
    with source, aion.SyncClient(environment) as client:
        while True:
            frame = source.take(1.0)
            now = time.monotonic()
            if state := silence.update(frame is not None, now):
                client.send(aion.Kanban(connection_key="state", metadata={"camera": environment.instance, "state": state, "at": time.time()}))
            if frame and gate.may_send(now):
                gate.record_sent(send_frame(client, environment, frame), time.monotonic())
                sent_count += 1
            elif frame:
                skipped_count += 1
            if now - last_report_at >= STATISTICS_INTERVAL_SECONDS:
                log.info("frames handed on: %d, skipped because the detector was busy: %d", sent_count, skipped_count + source.passed_over)
                last_report_at = now


def send_frame(client: aion.SyncClient, environment: aion.Environment, frame: Frame) -> str:
    """Sends the frame as the first kanban of a new flow, and returns the kanban's id."""
    return client.send(
        replace(client.first_kanban(), metadata=frames.create_metadata(environment.instance, frame.at, frame.clock)),
        payloads={"frame": pictures.encode(frame.picture)},
    )


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    settings.start(run)
