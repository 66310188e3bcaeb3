"""Modbus TCP and RTU framing. Performs no I/O.

pymodbus's client is not used because it can't distinguish garbled bytes from silence, can't detect an echo by itself, and mistakes a
late RTU response for the next one.
"""

import struct

from readymade.retry import TryLater

EXCEPTION_FLAG = 0x80  # added to the function code in an exception response
READ_FUNCTIONS = (1, 2, 3, 4)  # function codes
MAX_BUFFERED_BYTES = 2_048  # limits the buffer on a noisy line; a frame has at most 256 bytes


class TcpFraming:
    """Modbus TCP framing. The transaction id in the MBAP header distinguishes a late response from the expected one."""

    has_echo = False
    is_garbled = False

    def __init__(self) -> None:
        self._transaction = 0
        self._unit = 0
        self._buffer = b""

    def encode_request(self, unit: int, pdu: bytes, _answer_size: int) -> bytes:
        """Returns the frame for a request."""
        self._transaction, self._unit = self._transaction % 0xFFFF + 1, unit
        return struct.pack(">HHHB", self._transaction, 0, len(pdu) + 1, unit) + pdu

    def feed(self, data: bytes) -> bytes | None:
        """Consumes received bytes, and returns the response PDU for the last request once it is complete. Raises TryLater."""
        self._buffer += data
        answer = None
        while len(self._buffer) >= 7:
            transaction, protocol, length, unit = struct.unpack_from(">HHHB", self._buffer)
            if protocol or not 3 <= length <= 254:
                raise TryLater("does not speak Modbus TCP (check 'port' and 'framing')")
            if len(self._buffer) < 6 + length:
                break
            pdu, self._buffer = self._buffer[7 : 6 + length], self._buffer[6 + length :]
            # A request to unit 0 accepts a response with any unit id.
            if transaction == self._transaction and self._unit in (unit, 0):
                answer = pdu
        return answer


class RtuFraming:
    """RTU framing: unit id, PDU and CRC. Responses are found by length, because adapters and gateways distort inter-frame gaps."""

    def __init__(self) -> None:
        self.has_echo: bool | None = None
        """Whether the line echoes requests, as some two-wire adapters do. None until a read shows it; a write's response looks like its
        echo.
        """
        self._request = b""
        self._answer_size = 0
        self._buffer = b""

    @property
    def is_garbled(self) -> bool:
        """Whether bytes other than an echo have arrived since the request, and do not form a valid frame."""
        # A valid frame has a CRC of 0. `crc(b"")` is the result if nothing has arrived.
        return crc(self._after_echo()) not in (b"\0\0", crc(b""))

    def encode_request(self, unit: int, pdu: bytes, answer_size: int) -> bytes:
        """Returns the frame for a request. `answer_size` is the PDU length of a successful response."""
        body = bytes([unit]) + pdu
        self._request, self._answer_size, self._buffer = body + crc(body), answer_size, b""
        return self._request

    def feed(self, data: bytes) -> bytes | None:
        """Consumes received bytes, and returns the response PDU for the last request once it is complete."""
        self._buffer = (self._buffer + data)[-MAX_BUFFERED_BYTES:]
        if not self._request:
            return None
        received, (unit, function) = self._after_echo(), self._request[:2]
        for code, size in ((function, self._answer_size), (function | EXCEPTION_FLAG, 2)):
            start = -1
            while (start := received.find(bytes([unit, code]), start + 1)) >= 0:
                # A frame adds three bytes to the PDU: the unit id and the CRC.
                frame = received[start : start + size + 3]
                if len(frame) == size + 3 and crc(frame[:-2]) == frame[-2:]:
                    if function in READ_FUNCTIONS:
                        self.has_echo = self._request in self._buffer[: len(self._buffer) - len(received) + start]
                    return frame[1:-2]
        return None

    def _after_echo(self) -> bytes:
        if self.has_echo is False or self._request not in self._buffer:
            return self._buffer
        return self._buffer.partition(self._request)[2]


def _crc_of_byte(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ 0xA001 if value & 1 else value >> 1
    return value


_CRC_TABLE = [_crc_of_byte(byte) for byte in range(256)]


def crc(data: bytes) -> bytes:
    """Returns the CRC-16 of "Modbus over serial line", 6.2.2, in wire order. The CRC of a complete frame is zero."""
    value = 0xFFFF
    for byte in data:
        value = value >> 8 ^ _CRC_TABLE[(value ^ byte) & 0xFF]
    return value.to_bytes(2, "little")
