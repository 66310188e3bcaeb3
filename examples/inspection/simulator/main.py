"""main.py PLC_PORT CAMERA_PORT: simulates an inspection station that shows plates to a camera, and prints each verdict."""

import asyncio
import contextlib
import itertools
import random
import sys
import time

import modbus_server
import plates
from surroundings import ADDRESS, SERVICES_DIR

PRODUCT = 1
BAD_SHARE = 0.25
READY, HOLD, CHANGE = 3.0, 3.0, 1.0  # the times to request a verdict, to wait for a late one, and to bring the next part
GOOD, JUDGED = 10, 11  # AION writes both


class Station:
    def __init__(self) -> None:
        self._part, self._ready, self._good, self._taken = 0, False, False, 0
        self._picture = plates.png(0)
        self._judged = asyncio.Event()

    def registers(self) -> list[int]:
        """Returns the PLC's registers: ready flag, part number (two words), product, and last judged part (two words)."""
        return [self._ready, self._part >> 16, self._part, PRODUCT, self._taken >> 16, self._taken] + [0] * 7

    def written(self, address: int, data: bytes) -> None:
        if address == GOOD:
            self._good = any(data)
        elif address == JUDGED and int.from_bytes(data) == self._part:
            self._judged.set()

    async def snapshot(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            await reader.readuntil(b"\r\n\r\n")
            writer.write(b"HTTP/1.0 200 OK\r\nContent-Type: image/png\r\nContent-Length: %d\r\n\r\n" % len(self._picture) + self._picture)

    async def show(self, part: int, flaw: str) -> None:
        self._picture = await asyncio.to_thread(plates.png, part, flaw)
        await asyncio.sleep(CHANGE)
        self._part, self._ready, began = part, True, time.monotonic()
        self._judged.clear()
        for seconds in (READY, HOLD):
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(self._judged.wait(), seconds)
            self._ready = False
        if self._judged.is_set():
            self._taken = part
        fate = "got no verdict" if not self._judged.is_set() else "passed" if self._good else "was rejected"
        print(f"Part {part} ({flaw or 'good'}) {fate} after {time.monotonic() - began:.2f} s")


async def main(plc_port: int, camera_port: int) -> None:
    # On the first start, draw the good pictures from which the inspection learns. The rename makes them appear all at once.
    if not (folder := SERVICES_DIR / "pictures" / str(PRODUCT)).exists():
        (unfinished := folder.with_name(".new")).mkdir(parents=True, exist_ok=True)
        for number in range(20):
            (unfinished / f"{number}.png").write_bytes(plates.png(number))
        unfinished.rename(folder)
    station = Station()
    await modbus_server.start(plc_port, station.registers, station.written)
    await asyncio.start_server(station.snapshot, ADDRESS, camera_port)
    for part in itertools.count(int(time.time()) % 10**7):  # start from the clock, so that a restart repeats no part number
        await station.show(part, random.choice(plates.FLAWS) if random.random() < BAD_SHARE else "")


if __name__ == "__main__":
    asyncio.run(main(*map(int, sys.argv[1:])))
