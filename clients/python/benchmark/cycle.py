"""A microservice for benchmarks/cycles.

``cycle send COUNT`` sends one kanban per cycle. ``cycle receive COUNT`` prints, for each kanban, the microseconds from its due time
until the handler received it.
"""

import asyncio
import os
import sys
import time

import aion


def now_micros() -> int:
    """Returns microseconds on the monotonic clock, which all processes of a machine share."""
    return time.monotonic_ns() // 1000


async def send(count: int) -> None:
    cycle_micros = int(os.environ["AION_CYCLE_MICROS"])
    async with aion.Client() as client, asyncio.TaskGroup() as unconfirmed:
        await client.send(aion.Kanban(metadata={"due": now_micros()}))  # waits for the connection
        start = now_micros()
        for due in range(start, start + (count - 1) * cycle_micros, cycle_micros):
            # The event loop's sleep has only millisecond precision, so finish with a blocking sleep.
            await asyncio.sleep(max(0, due - now_micros() - 2000) / 1e6)
            time.sleep(max(0, due - now_micros()) / 1e6)  # noqa: ASYNC251
            unconfirmed.create_task(client.send(aion.Kanban(metadata={"due": due, "fill": "x" * 60})))


async def receive(count: int) -> None:
    latencies: list[int] = []
    async with aion.Client() as client:

        async def handler(work: aion.Work) -> None:
            latencies.append(now_micros() - work.kanban.metadata["due"])
            if len(latencies) == count:
                client.stop()

        await client.receive(handler)
    print(*latencies, sep="\n")


if __name__ == "__main__":
    asyncio.run({"send": send, "receive": receive}[sys.argv[1]](int(sys.argv[2])))
