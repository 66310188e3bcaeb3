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
ROUND = 300
RUNNING, FAULT = 1, 2
PRODUCTS = {"oats-500": (502, 60), "muesli-750": (753, 40)}  # grams per pack, and packs per minute


@dataclass
class Packer:
    """A packing machine. `stops` and `overfills` are the seconds of each period in which it has that fault."""

    name: str
    order: str
    product: str
    stops: range = range(0)
    overfills: range = range(0)
    code: int = RUNNING
    good: float = 0
    bad: float = 0
    grams: float = 0

    def work(self, second: int) -> None:
        self.code = FAULT if second in self.stops else RUNNING
        if self.code == FAULT:
            return
        grams, per_minute = PRODUCTS[self.product]
        self.grams = random.gauss(grams + (20 if second in self.overfills else 0), 1.5)
        packs = random.uniform(0.75, 0.95) * per_minute / 60
        if second in self.overfills:
            self.bad += packs
        else:
            self.good += packs

    def registers(self) -> list[int]:
        return [self.code, int(self.good), int(self.bad), round(self.grams * 10)]


PACKERS = [
    Packer("m1", "004711", "oats-500"),
    Packer("m2", "004712", "oats-500", stops=range(40, 200)),
    Packer("m3", "004713", "oats-500"),
    Packer("m4", "004714", "muesli-750", overfills=range(220, 250)),
    Packer("m5", "004715", "muesli-750", stops=range(20, 180)),
    Packer("m6", "004716", "muesli-750"),
]


async def scan(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Sends the orders in an endless loop, because AION may not have loaded the recipes at the first scan."""
    with contextlib.closing(writer), contextlib.suppress(ConnectionError):
        for packer in itertools.cycle(PACKERS):
            writer.write(f"{packer.name};{packer.order};{packer.product}\r\n".encode())
            await writer.drain()
            await asyncio.sleep(1)


async def main() -> None:
    await mail_server.start()
    await asyncio.start_server(scan, ADDRESS, SCANNER_PORT)
    for port, packer in enumerate(PACKERS, FIRST_PORT):
        await modbus_server.start(port, packer.registers)
    for second in itertools.count():
        for packer in PACKERS:
            packer.work(second % ROUND)
        await asyncio.sleep(1)


if __name__ == "__main__":
    asyncio.run(main())
