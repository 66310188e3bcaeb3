"""Simulates six packing machines, an order scanner, and a mail server. Every five minutes, m2 and m5 stop, and m4 overfills."""

import asyncio
import contextlib
import itertools
import random
from dataclasses import dataclass

import mail_server
import modbus_server
from surroundings import ADDRESS

FIRST_PORT, SCANNER_PORT = 5021, 5030
PERIOD_SECONDS = 300
RUNNING, FAULT = 1, 2
PRODUCTS = {"oats-500": (502, 60), "muesli-750": (753, 40)}  # grams per pack, and packs per minute


@dataclass
class Packer:
    """A packing machine. `stop_seconds` and `overfill_seconds` are the ranges within each period in which it has that fault."""

    name: str
    order: str
    product: str
    stop_seconds: range = range(0)
    overfill_seconds: range = range(0)
    status_code: int = RUNNING
    good_packs: float = 0
    bad_packs: float = 0
    grams: float = 0

    def simulate_second(self, second: int) -> None:
        self.status_code = FAULT if second in self.stop_seconds else RUNNING
        if self.status_code == FAULT:
            return
        grams, per_minute = PRODUCTS[self.product]
        self.grams = random.gauss(grams + (20 if second in self.overfill_seconds else 0), 1.5)
        packs = random.uniform(0.75, 0.95) * per_minute / 60
        if second in self.overfill_seconds:
            self.bad_packs += packs
        else:
            self.good_packs += packs

    def registers(self) -> list[int]:
        """Returns the Modbus registers: status code, good packs, bad packs, and the latest weight in tenths of a gram."""
        return [self.status_code, int(self.good_packs), int(self.bad_packs), round(self.grams * 10)]


PACKERS = [
    Packer("m1", "004711", "oats-500"),
    Packer("m2", "004712", "oats-500", stop_seconds=range(40, 200)),
    Packer("m3", "004713", "oats-500"),
    Packer("m4", "004714", "muesli-750", overfill_seconds=range(220, 250)),
    Packer("m5", "004715", "muesli-750", stop_seconds=range(20, 180)),
    Packer("m6", "004716", "muesli-750"),
]


async def serve_scanner(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Sends the orders in an endless loop, because AION may not have loaded the recipes at the first scan."""
    with contextlib.closing(writer), contextlib.suppress(ConnectionError):
        for packer in itertools.cycle(PACKERS):
            writer.write(f"{packer.name};{packer.order};{packer.product}\r\n".encode())
            await writer.drain()
            await asyncio.sleep(1)


async def main() -> None:
    await mail_server.start()
    await asyncio.start_server(serve_scanner, ADDRESS, SCANNER_PORT)
    for port, packer in enumerate(PACKERS, FIRST_PORT):
        await modbus_server.start(port, packer.registers)
    for second in itertools.count():
        for packer in PACKERS:
            packer.simulate_second(second % PERIOD_SECONDS)
        await asyncio.sleep(1)


if __name__ == "__main__":
    asyncio.run(main())
