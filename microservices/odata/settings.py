"""Type definitions for the settings in settings.json."""

from typing import Literal, NotRequired, TypedDict

from readymade.oauth import OAuth


class WriteSettings(TypedDict):
    entitySet: str
    operation: Literal["create", "update", "delete"]
    fields: dict[str, str]
    unique: NotRequired[list[str]]


class ODataSettings(TypedDict):
    url: str
    read: NotRequired[str]
    key: NotRequired[dict[str, str]]
    filter: NotRequired[str]
    select: NotRequired[list[str]]
    expand: NotRequired[list[str]]
    every: NotRequired[int]
    changes: bool
    write: NotRequired[list[WriteSettings]]
    timeZone: NotRequired[str]
    username: NotRequired[str]
    password: NotRequired[str]
    oauth: NotRequired[OAuth]
    headers: NotRequired[dict[str, str]]
    ca: NotRequired[str]
    certificate: NotRequired[str]
    privateKey: NotRequired[str]
