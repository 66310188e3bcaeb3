"""A simulated press that speaks Modbus TCP on 127.0.0.1. docs/ready-made/machines.md lists its values."""

import asyncio
import math
import struct
from typing import Any

from pymodbus.server import ModbusTcpServer
from pymodbus.simulator import DataType, SimData, SimDevice
from readymade.simulation import press_values, simulate

REGISTER_COUNT = 1_000
BIT_COUNT = 16
ANY_UNIT = 0


def raw_pressure(seconds: int) -> int:
    """Returns the raw value (5,000 to 25,000) of a 0 to 250 bar sensor: about 100 bar, or 200 bar for ten seconds each minute."""
    bar = (200 if 40 <= seconds % 60 < 50 else 100) + 8 * math.sin(seconds)
    return round(5_000 + bar * 80)


async def serve(port: int) -> None:
    async def on_request(function: int, _start: int, _address: int, _count: int, registers: list[int], _values: Any) -> None:
        if function in (3, 4):  # reads holding or input registers
            registers[:4] = struct.unpack(">4H", struct.pack(">If", *press_values()))
        if function == 4:
            registers[4] = raw_pressure(press_values()[0])

    bits = [[SimData(0, values=[False] * BIT_COUNT, datatype=DataType.BITS)] for _ in range(2)]
    registers = [[SimData(0, count=REGISTER_COUNT, datatype=DataType.REGISTERS)] for _ in range(2)]
    server = ModbusTcpServer(SimDevice(ANY_UNIT, (bits[0], bits[1], registers[0], registers[1]), action=on_request), address=("127.0.0.1", port))
    await server.serve_forever()


if __name__ == "__main__":
    simulate("Modbus TCP", 5020, lambda port: asyncio.run(serve(port)))
