"""rtsp_camera.py PORT PASSWORD: GStreamer's RTSP server on 127.0.0.1. The 32 stripes of each frame are the bits of its time in milliseconds."""

import sys
import time

import gi

gi.require_versions({"Gst": "1.0", "GstRtspServer": "1.0"})
from gi.repository import GLib, Gst, GstRtspServer

PIPELINE = (
    "( appsrc name=clock is-live=true do-timestamp=true format=time caps=video/x-raw,format=GRAY8,width=512,height=64,framerate=25/1"
    " ! videoconvert ! video/x-raw,format=I420 ! x264enc tune=zerolatency speed-preset=ultrafast key-int-max=25 ! rtph264pay name=pay0 )"
)


def push(source: Gst.Element) -> bool:
    now = int(time.monotonic() * 1000)
    source.emit("push-buffer", Gst.Buffer.new_wrapped(b"".join(bytes([255 * (now >> bit & 1)]) * 16 for bit in range(32)) * 64))
    return True


Gst.init(None)
server, factory = GstRtspServer.RTSPServer(address="127.0.0.1", service=sys.argv[1]), GstRtspServer.RTSPMediaFactory()
factory.set_launch(PIPELINE)
factory.connect("media-configure", lambda _, media: GLib.timeout_add(40, push, media.get_element().get_by_name("clock")))
factory.add_role_from_structure(Gst.Structure.new_from_string("viewer, media.factory.access=true, media.factory.construct=true"))
auth, token = GstRtspServer.RTSPAuth(), GstRtspServer.RTSPToken()
token.set_string("media.factory.role", "viewer")
auth.add_basic(GstRtspServer.RTSPAuth.make_basic("admin", sys.argv[2]), token)
server.set_auth(auth)
server.get_mount_points().add_factory("/stream", factory)
server.attach(None)
GLib.MainLoop().run()
