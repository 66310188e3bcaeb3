"""The programs of payloads.py. With PICTURES, it sends that many pictures. Otherwise it checks each picture against its checksum."""

import hashlib
import os
import threading

import aion

RESULTS = aion.Environment.current().data_path / "results"


def note(line: str) -> None:
    RESULTS.parent.mkdir(exist_ok=True)
    with RESULTS.open("a") as file:
        print(line, file=file)


def send(count: int) -> None:
    """Continues after the last confirmed picture, because AION may restart this program."""
    with aion.SyncClient() as client:
        for number in range(len(RESULTS.read_text().splitlines()) if RESULTS.exists() else 0, count):
            picture = os.urandom(500_000)
            client.send(aion.Kanban(metadata={"n": number, "sha256": hashlib.sha256(picture).hexdigest()}), payloads={"picture": picture})
            note(f"{number} confirmed")
    threading.Event().wait()


def check(work: aion.Work) -> None:
    is_intact = hashlib.sha256(work.payload("picture")).hexdigest() == work.kanban.metadata["sha256"]
    note(f"{work.kanban.metadata['n']} {'intact' if is_intact else 'damaged'}")


if "PICTURES" in os.environ:
    send(int(os.environ["PICTURES"]))
else:
    aion.run(check)
