"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict

from readymade.machine import MachineSettings


class UnitSettings(TypedDict):
    """An entry of `units`."""

    unit: int
    name: NotRequired[str]
    # The default byte order, such as CDAB. A is the most significant byte.
    order: NotRequired[str]
    read: NotRequired[dict[str, str] | str]
    # The header or number of each column in the tag list.
    columns: NotRequired[dict[str, str]]
    # The Modbus table, such as holding, for the rows of a tag list that name none.
    table: NotRequired[str]
    # The number that a tag list gives to the first address of a table: 0 or 1.
    countsFrom: NotRequired[int]
    write: NotRequired[dict[str, str]]


class ModbusSettings(MachineSettings):
    """The settings, with defaults applied."""

    host: NotRequired[str]
    port: int
    framing: str
    serial: NotRequired[str]
    baud: int
    parity: str
    stopBits: int
    unit: int
    units: NotRequired[list[UnitSettings]]
    # The default byte order, such as CDAB. A is the most significant byte.
    order: str
    # The Modbus table, such as holding, for the rows of a tag list that name none.
    table: NotRequired[str]
    # The number that a tag list gives to the first address of a table: 0 or 1.
    countsFrom: NotRequired[int]
    # The response timeout, in milliseconds.
    timeout: NotRequired[int]
    # The minimum silence before each request, in milliseconds.
    pause: int
    # The most registers to read in one request.
    blockSize: int
