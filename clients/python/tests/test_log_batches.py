"""Tests the batches that copy a source's in-memory kanban (messages) to the kanban log.

A batch is urgent, and therefore not gzipped, if the service has a monitored cycle time, or if a kanban has parents:
inputs that wait for its confirm. Each kanban takes two lines in a batch, a header and a body.
"""

import asyncio
import gzip
import json

import pytest
from aion.environment import Environment
from aion.outputs import BATCH_CONTENT_TYPE, LogBatches
from aion.sender import Message, Trail
from conftest import PATIENCE, Rabbit


@pytest.mark.parametrize(("cycle", "parents", "packed"), [("", (), True), ("1000", (), False), ("", ("p",), False)])
def test_batch_is_compressed_if_nothing_waits_for_it(rabbit: Rabbit, cycle: str, parents: tuple[str, ...], packed: bool) -> None:
    here = Environment.current({"SERVICE_NAME": "a", "AION_AMQP_URL": rabbit.url, "AION_CYCLE_MICROS": cycle})
    ids = [f"k{number}" for number in range(40)]

    async def send() -> None:
        batches = LogBatches(here, lambda: 1)
        batches.sender.start()
        logged = [batches.add(Message("route.a", "default.1", b"{}", Trail(id=one, flow=one, parents=parents)), False) for one in ids]
        await asyncio.wait_for(logged[-1], PATIENCE)
        await batches.close(PATIENCE)

    asyncio.run(send())
    _, properties, body = rabbit.channel.basic_get("out", auto_ack=True)
    assert properties is not None
    assert body is not None
    assert properties.content_type == (f"{BATCH_CONTENT_TYPE}+gzip" if packed else BATCH_CONTENT_TYPE)
    assert [json.loads(line)["id"] for line in (gzip.decompress(body) if packed else body).splitlines()[::2]] == ids
