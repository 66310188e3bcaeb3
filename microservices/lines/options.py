"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict


class LinesSettings(TypedDict):
    serial: NotRequired[str]
    baud: int
    dataBits: int
    parity: str
    stopBits: int
    host: NotRequired[str]
    port: NotRequired[int]
    framing: str
    encoding: str
    pattern: NotRequired[str]
    # The named groups of `pattern` that are parsed as numbers.
    numbers: NotRequired[list[str]]
    # The command that polls the device.
    ask: NotRequired[str]
    # The poll interval, in milliseconds.
    every: int
    # The template of the command that is sent for each kanban.
    send: NotRequired[str]
    # The characters that a value in `send` may contain, besides letters, digits and spaces.
    signs: str
    # The seconds from the start of its flow within which a command may still be sent.
    maxAge: int
