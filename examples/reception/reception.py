"""Receives the visitor's choice, shows it on the desk and phone pages, and sends a message to the chosen person.

Anybody can use the desk page. It can therefore only choose a name from people.json, and it never receives contact addresses.
"""

import json
from pathlib import Path

import aion
from topics import publish

people = json.loads(Path(__file__).with_name("people.json").read_bytes())


def handle(work: aion.Work) -> None:
    """Starts a visit for `{"name": ...}` with a name from people.json. Any other request, such as `{}`, ends the visit."""
    name = work.kanban.metadata.get("name")
    if person := next((entry for entry in people if entry["name"] == name), None):
        publish("visit", {"id": work.flow, "name": name})
        work.finish(person, key="message")
    else:
        publish("visit", {})
    # Each call of `finish` adds one output. This empty output, with the default key, is the reply to the page.
    work.finish()


publish("people", {"people": [{"name": entry["name"], "role": entry.get("role", "")} for entry in people]})
aion.run(handle)
