"""gstreamer_whip.py URL TOKEN: sends an orange picture in H.264 and a tone of 440 Hz with GStreamer's webrtcbin, on loopback.

Runs with Debian's own Python. Debian 12 has no whipsink, so this script sends the WHIP request itself.
"""

import sys
import threading
import urllib.request

import gi

gi.require_versions({"Gst": "1.0", "GstSdp": "1.0", "GstWebRTC": "1.0"})
from gi.repository import GLib, Gst, GstSdp, GstWebRTC

PIPELINE = """webrtcbin name=peer bundle-policy=max-bundle
videotestsrc is-live=true pattern=solid-color foreground-color=0xffe67814 ! video/x-raw,format=I420,width=320,height=240,framerate=10/1
  ! x264enc tune=zerolatency key-int-max=10 ! video/x-h264,profile=constrained-baseline ! rtph264pay config-interval=-1 pt=96
  ! application/x-rtp,media=video,encoding-name=H264,payload=96 ! peer.
audiotestsrc is-live=true freq=440 ! opusenc ! rtpopuspay pt=100 ! application/x-rtp,media=audio,encoding-name=OPUS,payload=100 ! peer."""


def negotiate(peer: Gst.Element) -> None:
    promise = Gst.Promise.new()
    peer.emit("create-offer", None, promise)
    promise.wait()
    reply = promise.get_reply()
    offer = reply.get_value("offer")
    peer.emit("set-local-description", offer, None)
    request = urllib.request.Request(
        sys.argv[1], offer.sdp.as_text().encode(), {"Content-Type": "application/sdp", "Authorization": f"Bearer {sys.argv[2]}"}
    )
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        _, answer = GstSdp.SDPMessage.new_from_text(response.read().decode())
    peer.emit("set-remote-description", GstWebRTC.WebRTCSessionDescription.new(GstWebRTC.WebRTCSDPType.ANSWER, answer), None)


def main() -> None:
    Gst.init(None)
    pipeline = Gst.parse_launch(PIPELINE)
    peer = pipeline.get_by_name("peer")
    ice = peer.get_property("ice-agent")
    ice.get_property("agent").set_property("upnp", False)  # UPnP would search the network for a router
    ice.emit("add-local-ip-address", "127.0.0.1")
    peer.connect("on-negotiation-needed", lambda _: threading.Thread(target=negotiate, args=(peer,)).start())
    pipeline.set_state(Gst.State.PLAYING)
    GLib.MainLoop().run()


if __name__ == "__main__":
    main()
