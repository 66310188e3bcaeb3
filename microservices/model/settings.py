"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict


class ModelSettings(TypedDict):
    name: NotRequired[str]
    folder: NotRequired[str]
    file: NotRequired[str]
    fields: NotRequired[list[str]]
    payload: NotRequired[str]
    bits: NotRequired[int]
    text: str
    language: NotRequired[str]
    # The lowest score of a box that is reported, in percent.
    minScore: int
    zone: NotRequired[str]
    # Kanban whose flow started more than this many seconds ago are skipped.
    maxAge: NotRequired[int]
    threads: int
    provider: str
