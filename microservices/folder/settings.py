"""Type definitions for the settings in settings.json."""

from typing import Literal, NotRequired, TypedDict


class FolderSettings(TypedDict):
    path: str
    pattern: str
    subfolders: bool
    # How long a file must stay unchanged to count as complete, in milliseconds.
    settle: int
    remove: bool
    format: Literal["file", "csv", "jsonl"]
    encoding: NotRequired[str]
    delimiter: Literal["auto", "comma", "semicolon", "tab", "bar", "space"]
    decimal: Literal["auto", "point", "comma"]
    headerLine: NotRequired[int]
    dataLine: NotRequired[int]
    columns: NotRequired[list[str]]
    # The CSV columns that stay text, even if they look like numbers.
    texts: NotRequired[list[str]]
