"""rtsp_server.py PORT [USER PASSWORD]: a network camera on 127.0.0.1, at /stream. Implements only the RTSP (RFC 2326) that FFmpeg needs."""

from __future__ import annotations

import base64
import contextlib
import itertools
import socketserver
import struct
import sys
import tempfile
import time
from pathlib import Path

import cv2
import numpy as np

FRAMES, RATE = 50, 25
PACKET = 188 * 7  # bytes: whole packets of an MPEG transport stream (RFC 2250)
MPEG_TS = 33  # the RTP payload type
CLOCK = 90_000  # the RTP clock rate, in ticks per second
SESSION = f"v=0\r\no=- 0 0 IN IP4 127.0.0.1\r\ns=camera\r\nt=0 0\r\nm=video 0 RTP/AVP {MPEG_TS}\r\na=control:video\r\n"


def film() -> bytes:
    """Returns a two-second video that fades from dark to bright."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "film.ts")
        video = cv2.VideoWriter(str(path), cv2.CAP_FFMPEG, cv2.VideoWriter.fourcc(*"mp4v"), RATE, (320, 240))
        for number in range(FRAMES):
            video.write(np.full((240, 320, 3), number * 4, np.uint8))
        video.release()
        return path.read_bytes()


class Viewer(socketserver.StreamRequestHandler):
    """Handles one client connection."""

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            while request := self.rfile.readline().decode():
                headers = dict(line.strip().split(": ", 1) for line in iter(lambda: self.rfile.readline().decode(), "\r\n"))
                method, address, _ = request.split()
                self._answer(method, address, headers)
                if method == "PLAY":
                    self._play()

    def _answer(self, method: str, address: str, headers: dict[str, str]) -> None:
        status, body = "200 OK", ""
        more = "Session: 1\r\n"
        if method == "DESCRIBE":
            if LOGIN and headers.get("Authorization") != f"Basic {base64.b64encode(LOGIN).decode()}":
                status, more = "401 Unauthorized", 'WWW-Authenticate: Basic realm="camera"\r\n'
            elif not address.endswith("/stream"):
                status = "404 Not Found"
            else:
                more, body = "Content-Type: application/sdp\r\n", SESSION
        elif method == "SETUP":
            more += "Transport: RTP/AVP/TCP;unicast;interleaved=0-1\r\n"
        self.wfile.write(f"RTSP/1.0 {status}\r\nCSeq: {headers['CSeq']}\r\n{more}Content-Length: {len(body)}\r\n\r\n{body}".encode())

    def _play(self) -> None:
        """Streams the video in a loop until the client disconnects."""
        pieces = [FILM[at : at + PACKET] for at in range(0, len(FILM), PACKET)]
        for number, piece in enumerate(itertools.cycle(pieces)):
            time.sleep(FRAMES / RATE / len(pieces))
            ticks = int(time.monotonic() * CLOCK) % 2**32
            packet = struct.pack(">BBHII", 0x80, MPEG_TS, number % 2**16, ticks, 1) + piece
            self.wfile.write(struct.pack(">cBH", b"$", 0, len(packet)) + packet)


class Server(socketserver.ThreadingTCPServer):
    """Can restart on the port of its predecessor."""

    allow_reuse_address = daemon_threads = True


if __name__ == "__main__":
    LOGIN, FILM = ":".join(sys.argv[2:]).encode(), film()
    with Server(("127.0.0.1", int(sys.argv[1])), Viewer) as server:
        print("ready", flush=True)
        server.serve_forever()
