"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict


class SqlSettings(TypedDict):
    url: str
    table: NotRequired[str]
    columns: NotRequired[dict[str, str]]
    # The columns that identify a row for an upsert.
    key: NotRequired[list[str]]
    # Whether each field of a kanban (a tag) becomes its own row.
    perTag: NotRequired[bool]
    # How long rows are kept, such as `30d`.
    keep: NotRequired[str]
    query: NotRequired[str]
    username: str
    password: NotRequired[str]
    tls: NotRequired[bool]
    ca: NotRequired[str]
