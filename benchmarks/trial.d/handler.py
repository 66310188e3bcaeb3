"""Measures the rate of a Python handler, for benchmarks/trial-log.

`handler.py COUNT` sends COUNT readings.

`handler.py COUNT FILE` converts COUNT readings from raw values to bar, and writes the rate per second to FILE.
"""

import asyncio
import sys
import time
from pathlib import Path

import aion

CONCURRENT_SENDS = 32


async def send(count: int) -> None:
    """Fills the handler's queue with readings."""
    async with aion.Client() as client:
        for first in range(0, count, CONCURRENT_SENDS):
            readings = range(first, min(count, first + CONCURRENT_SENDS))
            await asyncio.gather(*(client.send(aion.Kanban(metadata={"raw": 14_000, "strokes": n // 20})) for n in readings))


async def handle(count: int, result_file: Path) -> None:
    """Measures from the first kanban to the last, which excludes startup time."""
    times: list[float] = []
    async with aion.Client() as client:

        async def handler(work: aion.Work) -> None:
            work.finish({**work.kanban.metadata, "bar": work.kanban.metadata["raw"] * 0.0125 - 62.5})
            times.append(time.monotonic())
            if len(times) == count:
                result_file.write_text(f"{(count - 1) / (times[-1] - times[0]):.0f}")
                client.stop()

        await client.receive(handler)


if __name__ == "__main__":
    asyncio.run(handle(int(sys.argv[1]), Path(sys.argv[2])) if sys.argv[2:] else send(int(sys.argv[1])))
