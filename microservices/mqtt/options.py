"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict


class WillOptions(TypedDict):
    """The MQTT last will. The text `online` or `offline` is published to `topic`, to show whether this microservice is connected."""

    topic: str
    online: str
    offline: str
    retain: bool


class Options(TypedDict):
    url: str
    publish: NotRequired[str]
    subscribe: NotRequired[list[str]]
    onlyChanges: bool
    json: NotRequired[dict[str, str]]
    text: NotRequired[str]
    qos: int
    retain: bool
    version: str
    clientId: NotRequired[str]
    username: NotRequired[str]
    password: NotRequired[str]
    ca: NotRequired[str]
    certificate: NotRequired[str]
    privateKey: NotRequired[str]
    alpn: NotRequired[str]
    keepAlive: int
    maxPerSecond: NotRequired[int]
    maxBytes: NotRequired[int]
    will: NotRequired[WillOptions]
