"""Type definitions for the settings in settings.json."""

from typing import Literal, NotRequired, TypedDict


class BrowserSettings(TypedDict):
    # The TCP port, and the UDP port for WebRTC.
    listen: int
    camera: Literal["none", "front", "back"]
    framesPerSecond: int
    # The maximum length of a frame's longer side.
    pixels: int
    # Whether the scene may be featureless, which turns off the check for a covered lens.
    plain: bool
    microphone: bool
    # The length of one audio clip, in milliseconds.
    soundLength: int
    # Whether each message that a browser sends starts a flow.
    messages: bool
    # Whether the last frame stays on screen until the next one arrives. Otherwise it is shown only while it is recent.
    hold: bool
    # Whether each received kanban is forwarded to the next service.
    handOn: bool
    # The local address to listen on.
    address: str
    token: NotRequired[str]
    origins: NotRequired[list[str]]
    certificate: NotRequired[str]
    privateKey: NotRequired[str]
