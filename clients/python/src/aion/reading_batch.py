"""Defines a batch: one gzipped message that carries several kanban with machine readings. Uses no clock and performs no I/O.

The body has two lines per kanban: a JSON header, and the kanban itself.

The id of each kanban is a UUID with three parts: its own timestamp, random digits that the whole batch shares, and two hex digits for its
position in the batch, which starts at 0. To detect duplicates, a receiver therefore stores only the shared digits and a mask with one bit
per position.
"""

from __future__ import annotations

import json
import zlib

from pika import BasicProperties

from aion.outputs import BATCH_CONTENT_TYPE
from aion.sender import Trail, properties_of

CONTENT_TYPE = f"{BATCH_CONTENT_TYPE}+gzip"
CONSUMER_TAG = "aion-batches"  # tells the service broker that this consumer unpacks batches
MOST = 64  # the maximum number of kanban per batch
MAX_BYTES = 1 << 20  # uncompressed
_SHARED_DIGITS = slice(14, 34)
_BIT_BY_POSITION = {f"{position:02x}": 1 << position for position in range(MOST)}


def member_id(own_id: str, first_id: str, position: int) -> str:
    """Returns a kanban's id in a batch.

    It combines the time from the UUIDv7 ``own_id``, the random digits from the UUIDv7 ``first_id``, and the position.
    """
    return f"{own_id[: _SHARED_DIGITS.start]}{first_id[_SHARED_DIGITS]}{position:02x}"


def batch_and_bit(id: str) -> tuple[tuple[str], int]:
    """Returns the batch's key and the kanban's bit in the mask. The bit is 0 if the id cannot belong to a batch.

    The key is a tuple, so that it can't collide with a plain id in the same dict.
    """
    return (id[_SHARED_DIGITS],), _BIT_BY_POSITION.get(id[_SHARED_DIGITS.stop :], 0)


def members(properties: BasicProperties, body: bytes) -> list[tuple[BasicProperties, bytes]]:
    """Returns the kanban of a batch as single messages. Returns any other message, or a damaged batch, unchanged."""
    if properties.content_type != CONTENT_TYPE:
        return [(properties, body)]
    try:
        # Adding 16 selects the gzip format.
        decompressor = zlib.decompressobj(zlib.MAX_WBITS + 16)
        lines = decompressor.decompress(body, MAX_BYTES).splitlines()
        service, number = str(properties.app_id or ""), int(str((properties.headers or {})["aion-number"]))
        messages = [
            (properties_of(Trail(str(header["id"]), str(header["flow"]), (), service, number), header["sent"]), kanban)
            for header, kanban in zip(json.loads(b"[%b]" % b",".join(lines[::2])), lines[1::2], strict=True)
        ]
    except (zlib.error, ValueError, LookupError, TypeError, OverflowError, RecursionError):
        return [(properties, body)]
    return messages if messages and decompressor.eof else [(properties, body)]
