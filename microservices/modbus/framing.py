"""The two frames around a Modbus request and its answer. No I/O.

pymodbus's client is not used, because it can't tell garbled bytes from silence, must be told of an echo, and takes a late RTU answer for the next one.
"""

import struct

from readymade.retry import TryLater

EXCEPTION = 0x80  # added to the function code of an answer that refuses
READS = (1, 2, 3, 4)  # function codes
MAX_HEARD = 2_048  # bytes kept of a noisy wire; a frame has at most 256


class TcpFraming:
    """The MBAP header of Modbus TCP. Its transaction id tells a late answer from the awaited one."""

    echoes = False
    garbled = False

    def __init__(self) -> None:
        self._transaction = 0
        self._unit = 0
        self._heard = b""

    def request(self, unit: int, pdu: bytes, _answer_size: int) -> bytes:
        """The frame to send."""
        self._transaction, self._unit = self._transaction % 0xFFFF + 1, unit
        return struct.pack(">HHHB", self._transaction, 0, len(pdu) + 1, unit) + pdu

    def answer(self, data: bytes) -> bytes | None:
        """Takes bytes that have arrived, and returns the PDU that answers the last request once it is whole. Raises TryLater."""
        self._heard += data
        answer = None
        while len(self._heard) >= 7:
            transaction, protocol, length, unit = struct.unpack_from(">HHHB", self._heard)
            if protocol or not 3 <= length <= 254:
                raise TryLater("does not speak Modbus TCP (check 'port' and 'framing')")
            if len(self._heard) < 6 + length:
                break
            pdu, self._heard = self._heard[7 : 6 + length], self._heard[6 + length :]
            if transaction == self._transaction and self._unit in (unit, 0):
                answer = pdu
        return answer


class RtuFraming:
    """A unit id before the PDU, and a CRC after it. It finds the answer by its known length, because adapters and gateways blur the pauses."""

    def __init__(self) -> None:
        self.echoes: bool | None = None
        """Whether each request comes back, as with some two-wire adapters. The first read shows it; the answer to a write looks like its echo."""
        self._request = b""
        self._answer_size = 0
        self._heard = b""

    @property
    def garbled(self) -> bool:
        """Whether bytes have come since the request that are no frame."""
        return crc(self._after_echo()) not in (b"\0\0", crc(b""))

    def request(self, unit: int, pdu: bytes, answer_size: int) -> bytes:
        """The frame to send. `answer_size` is the length of the PDU that accepts it."""
        body = bytes([unit]) + pdu
        self._request, self._answer_size, self._heard = body + crc(body), answer_size, b""
        return self._request

    def answer(self, data: bytes) -> bytes | None:
        """Takes bytes that have arrived, and returns the PDU that answers the last request once it is whole."""
        self._heard = (self._heard + data)[-MAX_HEARD:]
        if not self._request:
            return None
        heard, (unit, function) = self._after_echo(), self._request[:2]
        for code, size in ((function, self._answer_size), (function | EXCEPTION, 2)):
            at = -1
            while (at := heard.find(bytes([unit, code]), at + 1)) >= 0:
                frame = heard[at : at + size + 3]
                if len(frame) == size + 3 and crc(frame[:-2]) == frame[-2:]:
                    if function in READS:
                        self.echoes = self._request in self._heard[: len(self._heard) - len(heard) + at]
                    return frame[1:-2]
        return None

    def _after_echo(self) -> bytes:
        if self.echoes is False or self._request not in self._heard:
            return self._heard
        return self._heard.partition(self._request)[2]


def _crc_of_byte(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ 0xA001 if value & 1 else value >> 1
    return value


_CRC_TABLE = [_crc_of_byte(byte) for byte in range(256)]


def crc(data: bytes) -> bytes:
    """The CRC-16 of "Modbus over serial line", 6.2.2, in the order of the wire. That of a whole frame is zero."""
    value = 0xFFFF
    for byte in data:
        value = value >> 8 ^ _CRC_TABLE[(value ^ byte) & 0xFF]
    return value.to_bytes(2, "little")
