"""A simulated press that speaks EtherNet/IP on 127.0.0.1. docs/ready-made/logix.md lists its tags."""

import asyncio
import dataclasses
import struct
from typing import Any

from ethernetip.cip.identity_info import IdentityInfo
from ethernetip.logix import data_types
from ethernetip.logix.logix_dispatcher import LogixDispatcher
from ethernetip.logix.tag_database import TagDatabase
from ethernetip.protocol.eip_adapter import EipAdapter
from readymade.simulation import TICK_SECONDS, press_values, simulate

# The structure handle (the id of a structured type) and the size of Logix's STRING.
STRING_HANDLE, STRING_BYTES = 0x0FCE, 88


class Controller(LogixDispatcher):
    """Prefixes a structure's data with the marker A0 02, as a real controller does. The library sends only the structure handle."""

    def on_unhandled(self, service_code: int, path: Any, data: bytes, default_status: int | None = None) -> Any:
        answer = super().on_unhandled(service_code, path, data, default_status)
        # An elementary type's code has a high byte of 0, and a structure handle does not.
        return dataclasses.replace(answer, data=b"\xa0\x02" + answer.data) if answer.data and answer.data[1] else answer


def add_structure(tags: TagDatabase, name: str, handle: int = STRING_HANDLE, size: int = STRING_BYTES, count: int = 1) -> Any:
    """Adds a structure tag without named members."""
    tag = tags.add_tag(name, data_types.SINT, size * count)
    tag.tag_type, tag.element_size, tag.element_count, tag.symbol_type = handle, size, count, data_types.SINT
    return tag


async def listen(tags: TagDatabase, port: int) -> EipAdapter:
    """Serves these tags."""
    identity = IdentityInfo(product_name="Simulated press")
    adapter = EipAdapter(Controller(tags, identity), identity)
    await adapter.listen("127.0.0.1", port)
    return adapter


async def serve(port: int) -> None:
    tags = TagDatabase()
    count, temperature = tags.add_tag("Count", data_types.DINT), tags.add_tag("Temperature", data_types.REAL)
    tags.add_tag("Speed", data_types.DINT)
    tags.add_tag("Running", data_types.BOOL)
    tags.add_tag("Values", data_types.REAL, 500)
    add_structure(tags, "Order")
    await listen(tags, port)
    while True:
        for tag, struct_format, value in zip((count, temperature), ("<i", "<f"), press_values(), strict=True):
            tag.set_data(struct.pack(struct_format, value))
        await asyncio.sleep(TICK_SECONDS)


if __name__ == "__main__":
    simulate("EtherNet/IP", 44818, lambda port: asyncio.run(serve(port)))
