"""Reads and writes the bytes of an S7."""

import contextlib
import logging
import re
from typing import Any, NotRequired

from readymade import tcp
from readymade.layouts import Bit, Point
from readymade.machine import MachineSettings
from readymade.retry import TryLater, one_line
from readymade.values import ValueRefusedError
from snap7 import Area, Client, WordLen
from snap7.error import S7ConnectionError, S7ProtocolError
from snap7.logo import Logo
from snap7.s7protocol import S7Protocol

RESPONSE_OVERHEAD_BYTES = 18  # the part of a response PDU that is not data
MAX_DB = 65_535
AREAS = {"I": Area.PE, "Q": Area.PA, "M": Area.MK}
ITEM_ACCEPTED = b"\xff"
ITEM_REFUSED = re.compile(r"(?:Read|Write) operation failed: (.*)")
PUT_GET_FORBIDDEN = 0x8104  # error class and code in the header of an answer


class S7Settings(MachineSettings):
    """The settings defined in settings.json, with defaults applied."""

    host: str
    port: int
    rack: int
    slot: int
    localTsap: NotRequired[str]
    remoteTsap: NotRequired[str]
    # The number of the data block that a tag list's offsets refer to.
    block: NotRequired[int]


def plc_name(settings: S7Settings) -> str:
    """Returns the PLC's name for use in messages."""
    return f"the PLC {settings['host']}:{settings['port']}"


class _TolerantProtocol(S7Protocol):
    """Ignores the length of a rejected item. PLCs send `0a 00 00 04` without data, which python-snap7 treats as a corrupt frame."""

    def _parse_data_section(self, data_section: bytes, *, validate_length: bool = True) -> dict[str, Any]:
        return super()._parse_data_section(data_section, validate_length=validate_length and data_section.startswith(ITEM_ACCEPTED))


class Plc:
    """An S7 connection, opened on construction. A read reconnects silently if the PLC has closed an idle connection."""

    _client: Client
    _has_read_before: bool

    def __init__(self, settings: S7Settings) -> None:
        logging.getLogger("snap7").setLevel(logging.CRITICAL)
        self._settings = settings
        self._connect()
        self.max_bytes: int = self._client.pdu_length - RESPONSE_OVERHEAD_BYTES
        """The maximum data bytes in one response."""

    def read_bytes(self, area: str, start: int, size: int) -> bytes:
        """Reads a range of bytes. Raises ValueRefusedError if any of them does not exist."""
        # Reconnect and retry only if this is not the connection's first read. That also ends the recursion below.
        may_retry, self._has_read_before = self._has_read_before, True
        try:
            return bytes(self._client.read_area(*_area_and_block(area), start, size))
        except S7ConnectionError:
            if not may_retry:
                raise
        except S7ProtocolError as error:
            if error.error_code == PUT_GET_FORBIDDEN:
                raise TryLater(f"refuses to be read: {one_line(error)} (an S7-1200 or S7-1500 must permit PUT/GET)") from None
            raise _refusal(error) from None
        self.close()
        self._connect()
        return self.read_bytes(area, start, size)

    def write_bytes(self, point: Point, skipped: int, data: bytes) -> None:
        """Writes `data` to a point's address, after the first `skipped` bytes, such as a string's capacity.

        Raises ValueRefusedError if the PLC rejects the write.
        """
        start, unit = point.start + skipped, WordLen.Byte
        if isinstance(point.layout, Bit):  # write only this bit, because the PLC may change the others at any time
            start, unit = start * 8 + point.layout.position, WordLen.Bit
        try:
            self._client.write_area(*_area_and_block(point.area), start, bytearray(data), unit)
        except S7ProtocolError as error:
            raise _refusal(error) from None

    def expiring(self, deadline: float) -> contextlib.AbstractContextManager[None]:
        """Returns a context in which a write can't be delivered after the deadline."""
        return tcp.expiring(self._client.connection.socket, deadline)  # type: ignore[union-attr, arg-type]

    def close(self) -> None:
        """Closes the connection. Safe to call after a failure."""
        self._client.disconnect()

    def _connect(self) -> None:
        settings, self._has_read_before = self._settings, False
        # snap7's Logo client addresses a PLC by TSAPs (ISO transport endpoints) instead of rack and slot.
        by_tsap = "remoteTsap" in settings
        self._client = Logo() if by_tsap else Client()
        self._client.protocol = _TolerantProtocol()
        endpoint = (_parse_tsap(settings["localTsap"]), _parse_tsap(settings["remoteTsap"])) if by_tsap else (settings["rack"], settings["slot"])
        try:
            self._client.connect(settings["host"], endpoint[0], endpoint[1], settings["port"])
        except Exception as error:
            if "TCP connection failed" in str(error):
                raise
            keys = "'localTsap' and 'remoteTsap'" if by_tsap else "'rack' and 'slot'"
            raise TryLater(f"refuses the connection: {one_line(error)} (check {keys})") from None


def _refusal(error: S7ProtocolError) -> Exception:
    """Converts a rejection in the item or the header to ValueRefusedError. Any other error means a corrupt response, and is unchanged."""
    if item := ITEM_REFUSED.fullmatch(str(error)):
        return ValueRefusedError(item[1])
    return ValueRefusedError(one_line(error)) if error.error_code else error


def _parse_tsap(text: str) -> int:
    return int(text.replace(".", ""), 16)


def _area_and_block(name: str) -> tuple[Area, int]:
    if name in AREAS:
        return AREAS[name], 0
    if int(name[2:]) > MAX_DB:
        raise ValueRefusedError(f"the last data block is DB{MAX_DB}")
    return Area.DB, int(name[2:])
