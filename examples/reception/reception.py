"""Takes the visitor's choice, shows it to both pages, and has the chosen person told.

The desk is open to everybody. So it may only name somebody of people.json, and never learns an address.
"""

import json
from pathlib import Path

import aion
from topics import show

people = json.loads(Path(__file__).with_name("people.json").read_bytes())


def handle(work: aion.Work) -> None:
    """`{"name": ...}` begins a visit, and `{}` ends it."""
    name = work.kanban.metadata.get("name")
    if person := next((one for one in people if one["name"] == name), None):
        show("visit", {"id": work.flow, "name": name})
        work.finish(person, key="message")
    else:
        show("visit", {})
    work.finish()


show("people", {"people": [{"name": one["name"], "role": one.get("role", "")} for one in people]})
aion.run(handle)
