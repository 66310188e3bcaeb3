"""Tests the receipts that tell the kanban log about kanban (messages) that were handled without output.

One receipt lists ``count`` kanban. ``trial`` means a dry run, and ``packed`` that the receipt is gzipped, as it is from
1 KiB.
"""

import asyncio
import contextlib
import gzip
import json

import pytest
from aion.receipts import RECEIPT, Receipts
from aion.sender import Sender, Trail
from conftest import PATIENCE, Rabbit


@pytest.mark.parametrize(("count", "trial", "packed"), [(40, False, True), (1, False, False), (40, True, False)])
def test_large_receipt_is_compressed_except_in_a_dry_run(rabbit: Rabbit, count: int, trial: bool, packed: bool) -> None:
    ids = [f"k{number}" for number in range(count)]

    async def send() -> None:
        sender, confirmed = Sender(rabbit.url, "test", False, lambda: 1), asyncio.Event()
        sender.start()
        receipts = Receipts(rabbit.here(trial=trial), sender, contextlib.nullcontext, packs=True)
        for one in ids:
            receipts.add(Trail(flow=one, parents=(one,)), confirmed.set)
        await asyncio.wait_for(confirmed.wait(), PATIENCE)
        await sender.close(PATIENCE)

    asyncio.run(send())
    _, properties, body = rabbit.channel.basic_get("out", auto_ack=True)
    assert properties is not None
    assert body is not None
    assert properties.content_type == (f"{RECEIPT}+gzip" if packed else RECEIPT)
    assert [entry["parent"] for entry in json.loads(gzip.decompress(body) if packed else body)] == ids
