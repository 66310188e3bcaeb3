"""The types of settings.json."""

from typing import NotRequired, TypedDict


class ModelSettings(TypedDict):
    name: NotRequired[str]
    folder: NotRequired[str]
    payload: NotRequired[str]
    text: str
    language: NotRequired[str]
    minScore: int
    maxAge: NotRequired[int]
    threads: int
