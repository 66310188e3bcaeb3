"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict

from readymade.oauth import OAuth


class Signature(TypedDict):
    secret: str
    header: str
    algorithm: str


class Options(TypedDict):
    url: NotRequired[str]
    method: str
    json: NotRequired[dict[str, str]]
    headers: NotRequired[dict[str, str]]
    # Whether the response is forwarded to the next service.
    answer: bool
    username: NotRequired[str]
    password: NotRequired[str]
    token: NotRequired[str]
    oauth: NotRequired[OAuth]
    # The TCP port on which to receive requests.
    listen: NotRequired[int]
    address: str
    # The request headers to copy into the kanban.
    passHeaders: NotRequired[list[str]]
    # The HTTP status with which an accepted request is answered.
    status: int
    signature: NotRequired[Signature]
    ca: NotRequired[str]
    certificate: NotRequired[str]
    privateKey: NotRequired[str]
