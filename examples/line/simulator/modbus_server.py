"""A minimal Modbus TCP server, so that the examples run without installing a library."""

import asyncio
import contextlib
import struct
from collections.abc import Callable

from surroundings import ADDRESS

HEADER = struct.Struct(">4sHB")  # transaction and protocol, length, unit
READ_FUNCTIONS, WRITE_FUNCTIONS = (3, 4), (5, 6, 15, 16)
ILLEGAL_FUNCTION, ILLEGAL_ADDRESS = 1, 2


def _print_write(address: int, data: bytes) -> None:
    print(f"Modbus writes {data.hex()} to address {address}")


async def start(port: int, registers: Callable[[], list[int]], on_write: Callable[[int, bytes], None] = _print_write) -> None:
    """Serves `registers` from address 0, as both holding and input registers. Calls `on_write` with each write's address and bytes."""

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            while True:
                transaction, length, unit = HEADER.unpack(await reader.readexactly(HEADER.size))
                response = _respond(await reader.readexactly(length - 1), registers(), on_write)
                writer.write(HEADER.pack(transaction, len(response) + 1, unit) + response)

    await asyncio.start_server(serve, ADDRESS, port)


def _respond(request: bytes, registers: list[int], on_write: Callable[[int, bytes], None]) -> bytes:
    function = request[0]
    # An error response repeats the function code with the top bit set.
    if function not in READ_FUNCTIONS + WRITE_FUNCTIONS:
        return bytes([function | 0x80, ILLEGAL_FUNCTION])
    address, count = struct.unpack_from(">HH", request, 1)
    if function in WRITE_FUNCTIONS:
        on_write(address, request[6:] or request[3:])  # a multiple write has counts before its data
        return request[:5]
    if address + count > len(registers):
        return bytes([function | 0x80, ILLEGAL_ADDRESS])
    return struct.pack(f">BB{count}H", function, 2 * count, *(value & 0xFFFF for value in registers[address : address + count]))
