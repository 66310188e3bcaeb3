"""pylogix, mended where it would hang, or report a lost connection as the fault of one tag."""

import contextlib
from typing import Any

import pylogix
from pylogix.lgx_comm import Connection
from readymade.machine import MachineSettings
from readymade.machine_connection import ANSWER_LIMIT
from readymade.retry import TryLater

HEADER = 24  # bytes of EtherNet/IP's encapsulation
CONNECTED_STATUS, UNCONNECTED_STATUS = 48, 42  # where an answer has its status of CIP
SIGNED = {1: 0xC2, 2: 0xC3, 4: 0xC4, 8: 0xC5}  # types by their bytes
GOODBYE = 0.5  # seconds


class LogixSettings(MachineSettings):
    host: str
    port: int
    slot: int


def subject(settings: LogixSettings) -> str:
    """What sentences call it."""
    return f"the PLC {settings['host']}:{settings['port']}"


class _Connection(Connection):
    def receive_data(self) -> bytes:
        # The original spins for ever if the connection ends within an answer.
        data, size = b"", HEADER
        while len(data) < size:
            if not (piece := self.Socket.recv(size - len(data))):
                raise ConnectionError("it has closed the connection")
            data += piece
            if len(data) == HEADER:
                size += int.from_bytes(data[2:4], "little")
        if status := int.from_bytes(data[8:12], "little"):
            raise ConnectionError(f"it ends the session of EtherNet/IP with the status {status:#x}")
        return data

    def _get_bytes(self, data: bytes, connected: bool) -> tuple[int, bytes]:
        self.Socket.sendall(data)
        answer = self.receive_data()
        return answer[CONNECTED_STATUS if connected else UNCONNECTED_STATUS], answer


class Client(pylogix.PLC):
    """Connects at once. Its calls raise OSError, and never connect again."""

    def __init__(self, settings: LogixSettings) -> None:
        super().__init__(settings["host"], settings["slot"], ANSWER_LIMIT, port=settings["port"])
        self.conn = _Connection(self)
        self.StringEncoding = "latin-1"  # it writes a byte for each character anyway
        self.CIPTypes[0xD2] = (2, "WORD", "<H")
        connected, reason = self.conn.connect()
        if not connected:
            self.close()
            raise reason if isinstance(reason, OSError) else TryLater("opens no connection to a controller (check 'slot', and that one is free)")

    def close(self) -> None:
        """Frees the controller's connection, without waiting long for one that is away."""
        with contextlib.suppress(OSError):
            self.conn.Socket.settimeout(GOODBYE)
        self.Close()

    def _add_mod_write_service(self, ioi: bytes, data_type: int, mask_high: int, mask_low: int) -> Any:
        # Its masks have a sign, also for a bit of a type that has none.
        return super()._add_mod_write_service(ioi, SIGNED[self.CIPTypes[data_type][0]], mask_high, mask_low)
