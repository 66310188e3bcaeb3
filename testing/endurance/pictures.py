"""The receivers of payloads.py. Notes each alarm, and whether each picture matches its checksum."""

import hashlib

import aion

RESULTS = aion.Environment.current().data_path / "results"


def note(line: str) -> None:
    RESULTS.parent.mkdir(exist_ok=True)
    with RESULTS.open("a") as file:
        print(line, file=file)


def check(work: aion.Work) -> None:
    if alarm := work.kanban.metadata.get("alarm"):
        note(f"{work.kanban.metadata['n']} {alarm['state']}")
        return
    is_intact = hashlib.sha256(work.payload("picture")).hexdigest() == work.kanban.metadata["sha256"]
    note(f"{work.kanban.metadata['n']} {'intact' if is_intact else 'damaged'}")


aion.run(check)
