"""Starts flows from a browser's camera and microphone, and shows the frames of incoming kanban as live video."""

import asyncio

from access import Browsers
from capture import Capture
from live import LiveVideo
from readymade.service import Service
from readymade.settings import load
from settings import BrowserSettings
from web import WebServer
from whip import Signalling


def main() -> None:
    settings, service = load(__file__, BrowserSettings), Service()
    loop = asyncio.new_event_loop()
    live = LiveVideo(service.here, loop, settings["handOn"], settings["hold"])
    sockets, peers = {"/watch": live.serve}, {"/whep": live.serve_peer}
    if settings["camera"] != "none" or settings["microphone"] or settings["messages"]:
        capture = Capture(service, settings)
        sockets["/send"], peers["/whip"] = capture.serve, capture.serve_peer
    browsers = Browsers(settings)
    server = WebServer(settings, browsers, sockets, Signalling(browsers, peers))
    service.run(deliver=live.show, source=lambda: server.run(loop, service.stopping))


if __name__ == "__main__":
    main()
