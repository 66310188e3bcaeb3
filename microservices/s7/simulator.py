"""A simulated press that speaks S7 on 127.0.0.1. docs/ready-made/machines.md lists its values."""

import struct
import time
from typing import Any

from readymade.simulation import TICK_SECONDS, press_values, simulate
from snap7 import Server, SrvArea, WordLen

AREA_BYTES = 2_000


class BitwiseServer(Server):
    """Writes one bit as a PLC does. python-snap7's server would overwrite the whole byte."""

    def _parse_address_specification(self, address: bytes) -> dict[str, Any]:
        return super()._parse_address_specification(address) | {"bit": address[-1] & 7}

    def _parse_write_address(self, request: dict[str, Any]) -> Any:
        parsed: Any = super()._parse_write_address(request)
        area, block, start, count, data = parsed
        address = request["parameters"]["address_spec"]
        if address["word_len"] == WordLen.Bit:
            data[0] = self.memory_areas[area, block][start] & ~(1 << address["bit"]) | data[0] << address["bit"]
        return area, block, start, count, data


def serve(port: int) -> None:
    server, block = BitwiseServer(log=False), bytearray(AREA_BYTES)
    server.register_area(SrvArea.DB, 1, block)
    for area in (SrvArea.PE, SrvArea.PA, SrvArea.MK):
        server.register_area(area, 0, bytearray(AREA_BYTES))
    struct.pack_into(">If", block, 0, *press_values())
    server.start_to("127.0.0.1", port)
    while True:
        time.sleep(TICK_SECONDS)
        struct.pack_into(">If", block, 0, *press_values())


if __name__ == "__main__":
    simulate("S7", 1102, serve)
