"""Type definitions for the settings in settings.json."""

from typing import Literal, NotRequired, TypedDict

from readymade.oauth import OAuth


class WriteSettings(TypedDict):
    entitySet: str
    operation: Literal["create", "update", "delete"]
    fields: dict[str, str]
    # The fields that identify an entity. If an entity with the same values exists, nothing is created.
    unique: NotRequired[list[str]]


class ODataSettings(TypedDict):
    url: str
    read: NotRequired[str]
    key: NotRequired[dict[str, str]]
    filter: NotRequired[str]
    select: NotRequired[list[str]]
    expand: NotRequired[list[str]]
    # The poll interval, in seconds.
    every: NotRequired[int]
    # Whether polling also starts a flow for a changed entity, and not only for a new one.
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
