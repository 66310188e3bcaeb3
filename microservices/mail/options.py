"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict

from readymade.oauth import OAuth

# Uses the functional syntax, because `from` is a Python keyword.
Options = TypedDict(
    "Options",
    {
        "host": str,
        "port": NotRequired[int],
        "security": str,
        "username": NotRequired[str],
        "password": NotRequired[str],
        "oauth": NotRequired[OAuth],
        "ca": NotRequired[str],
        "from": str,
        "to": list[str],
        "subject": str,
        "text": NotRequired[str],
        "table": NotRequired[str],
        "attach": bool,
        # The interval, in seconds, within which kanban are combined into one mail.
        "gather": NotRequired[int],
    },
)
