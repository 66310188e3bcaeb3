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

# The number of the product on the line, which names the folder of its good pictures.
PRODUCT = 1
DEFECT_RATE = 0.25
READY_SECONDS, LATE_VERDICT_SECONDS, PART_CHANGE_SECONDS = (
    3.0,
    3.0,
    1.0,
)  # the times for which the PLC requests a verdict, waits for a late one, and brings the next part
VERDICT_ADDRESS, JUDGED_PART_ADDRESS = 10, 11  # AION writes both


class Station:
    def __init__(self) -> None:
        self._part, self._is_ready, self._is_good, self._last_judged_part = 0, False, False, 0
        self._picture = plates.png(0)
        self._verdict_arrived = asyncio.Event()

    def registers(self) -> list[int]:
        """Returns the PLC's registers: ready flag, part number (two words), product, and last judged part (two words)."""
        return [self._is_ready, self._part >> 16, self._part, PRODUCT, self._last_judged_part >> 16, self._last_judged_part] + [0] * 7

    def on_write(self, address: int, data: bytes) -> None:
        if address == VERDICT_ADDRESS:
            self._is_good = any(data)
        elif address == JUDGED_PART_ADDRESS and int.from_bytes(data) == self._part:
            self._verdict_arrived.set()

    async def serve_snapshot(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            await reader.readuntil(b"\r\n\r\n")
            writer.write(b"HTTP/1.0 200 OK\r\nContent-Type: image/png\r\nContent-Length: %d\r\n\r\n" % len(self._picture) + self._picture)

    async def present_part(self, part: int, flaw: str) -> None:
        self._picture = await asyncio.to_thread(plates.png, part, flaw)
        await asyncio.sleep(PART_CHANGE_SECONDS)
        self._part, self._is_ready, start = part, True, time.monotonic()
        self._verdict_arrived.clear()
        for seconds in (READY_SECONDS, LATE_VERDICT_SECONDS):
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(self._verdict_arrived.wait(), seconds)
            self._is_ready = False
        if self._verdict_arrived.is_set():
            self._last_judged_part = part
        outcome = "got no verdict" if not self._verdict_arrived.is_set() else "passed" if self._is_good else "was rejected"
        print(f"Part {part} ({flaw or 'good'}) {outcome} after {time.monotonic() - start:.2f} s")


async def main(plc_port: int, camera_port: int) -> None:
    # On the first start, draw the good pictures from which the inspection learns. The rename makes them appear all at once.
    if not (folder := SERVICES_DIR / "pictures" / str(PRODUCT)).exists():
        (temp_folder := folder.with_name(".new")).mkdir(parents=True, exist_ok=True)
        for number in range(20):
            (temp_folder / f"{number}.png").write_bytes(plates.png(number))
        temp_folder.rename(folder)
    station = Station()
    await modbus_server.start(plc_port, station.registers, station.on_write)
    await asyncio.start_server(station.serve_snapshot, ADDRESS, camera_port)
    for part in itertools.count(int(time.time()) % 10**7):  # start from the clock, so that a restart repeats no part number
        await station.present_part(part, random.choice(plates.FLAWS) if random.random() < DEFECT_RATE else "")


if __name__ == "__main__":
    asyncio.run(main(*map(int, sys.argv[1:])))
