"""Builds the Modbus read and write requests, and interprets their responses.

`unit` is the id of a device, and `table` is one of its four address spaces (see READ). `start` and `size` count bytes, not addresses: a
register takes two bytes, and a bit takes one.
"""

import math
import struct

from addresses import WIDTHS
from framing import EXCEPTION
from line import Line
from readymade.machine_connection import NoResponseError
from readymade.values import ValueRefusedError

ADDRESSES = 65_536
READ = {"coil": 1, "discrete": 2, "holding": 3, "input": 4}
WRITE_COIL, WRITE_REGISTER, WRITE_REGISTERS = 5, 6, 16
WRITE_ANSWER = 5  # a write response repeats the start of the request
# Exception codes from section 7 of the Modbus application protocol specification.
ILLEGAL_FUNCTION = 1
REFUSALS = {1: "illegal function", 2: "illegal data address", 3: "illegal data value", 4: "server device failure"}
# These codes report a temporary failure, so they are treated like a missing response.
DELAYS = {5: "is busy", 6: "is busy", 10: "is not known to its gateway (check 'unit')", 11: "does not answer its gateway (check 'unit')"}
BUSY_PAUSE = 0.2


def read_bytes(line: Line, unit: int, table: str, start: int, size: int, spare: float = math.inf) -> bytes:
    """Reads registers, or bits as one byte (0 or 1) each. Raises ValueRefusedError, and the exceptions of Line.ask.

    `spare` shortens the timeout, in seconds, for a device that did not answer before, so that it does not delay the others.
    """
    width = WIDTHS[table]
    address, count = _checked(start // width, size // width)
    length = size if width == 2 else (count + 7) // 8
    answer = _accepted(line.ask(unit, struct.pack(">BHH", READ[table], address, count), 2 + length, spare))
    if answer[:2] != bytes([READ[table], length]) or len(answer) != 2 + length:
        raise ValueRefusedError("the answer has another length than was asked for")
    return answer[2:] if width == 2 else bytes(answer[2 + at // 8] >> at % 8 & 1 for at in range(count))


def write_bytes(line: Line, unit: int, table: str, start: int, data: bytes) -> None:
    """Writes registers or a single coil. Raises ValueRefusedError, and the exceptions of Line.ask."""
    address, count = _checked(start // WIDTHS[table], len(data) // WIDTHS[table])
    multi_write = struct.pack(">BHHB", WRITE_REGISTERS, address, count, len(data)) + data
    if table == "coil":
        request = struct.pack(">BHH", WRITE_COIL, address, 0xFF00 if data[0] else 0)
    else:
        request = struct.pack(">BH", WRITE_REGISTER, address) + data if count == 1 else multi_write
    answer = line.ask(unit, request, WRITE_ANSWER)
    # Some devices have only function 6, others only 16.
    if answer == bytes([WRITE_REGISTER | EXCEPTION, ILLEGAL_FUNCTION]):
        request, answer = multi_write, line.ask(unit, multi_write, WRITE_ANSWER)
    if _accepted(answer)[:3] != request[:3]:
        raise NoResponseError("confirms another address")


def _checked(address: int, count: int) -> tuple[int, int]:
    if address + count > ADDRESSES:
        raise ValueRefusedError(f"Modbus has only {ADDRESSES} addresses")
    return address, count


def _accepted(answer: bytes) -> bytes:
    if not answer[0] & EXCEPTION:
        return answer
    code = answer[1]
    if code in DELAYS:
        raise NoResponseError(DELAYS[code], BUSY_PAUSE)
    raise ValueRefusedError(f"{REFUSALS.get(code, 'refused')} (exception {code})")
