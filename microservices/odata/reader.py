"""Reads entities, either for a kanban or by polling to start flows."""

import hashlib
import itertools
import json
import sqlite3
import time
from collections.abc import Iterator
from typing import Any

import aion
import values
from readymade import incoming, template
from readymade.retry import Backoff, TryLater
from readymade.service import Service
from session import Session, with_options
from settings import ODataSettings

DAY_SECONDS = 86_400
# How long a missing entity is remembered. A read can miss an entity because pages shift under concurrent changes, and that entity must not
# count as new in the next read.
REMEMBERED_DAYS = 30


def read(session: Session, settings: ODataSettings, work: aion.Work | None = None) -> Iterator[dict[str, Any]]:
    """Yields the entities that the settings select. `work` is needed to fill in placeholders."""
    schema, name = session.schema, settings["read"]
    select = settings.get("select", [])
    structure = schema.entity_set(name, [entry for entry in select if entry.isidentifier()])
    expand = settings.get("expand", [])
    selected = structure.key + select + ([] if schema.is_v4 else _paths_for_expand(expand, select))
    options = {"$select": ",".join(dict.fromkeys(selected)) if select else "", "$expand": ",".join(expand)}
    entities: Any
    if work and "key" in settings:
        if settings["key"].keys() != set(structure.key):
            raise TryLater(f"'key' must have these properties of {name}: {', '.join(structure.key)}")
        path = values.key_path(schema, name, {field: template.value(text, work) for field, text in settings["key"].items()})
        entities = [session.parse_json(session.require_success(session.get(with_options(path, options))))]
    else:
        filter_template = settings.get("filter", "")
        entities = session.entities(
            name, {"$filter": values.fill_filter(schema, structure, filter_template, work) if work else filter_template} | options
        )
    return (values.from_json(schema, structure, entity) for entity in entities)


def _paths_for_expand(expand: list[str], select: list[str]) -> list[str]:
    """Returns the paths to add to $select, because OData V2 expands only selected paths.

    For example, expanding Items/Product adds Items. If `select` has Items/Price, it adds only Items/Product, because Items would select
    all properties.
    """
    paths = []
    for path in expand:
        parts = itertools.accumulate(path.split("/"), lambda above, name: f"{above}/{name}")
        paths += [part for part in parts if not any(selected.startswith(f"{part}/") for selected in select)][:1]
    return paths


class Poller:
    """Starts a flow for each new entity and, with the setting `changes`, for each changed one. Remembers entities across restarts."""

    def __init__(self, service: Service, session: Session, settings: ODataSettings) -> None:
        self._service = service
        self._session = session
        self._settings = settings
        service.here.data_path.mkdir(parents=True, exist_ok=True)
        self._database = sqlite3.connect(service.here.data_path / ".seen.db", isolation_level=None, check_same_thread=False)
        # Store only digests, because keys and fields may be personal data.
        self._database.execute("CREATE TABLE IF NOT EXISTS seen (key BLOB PRIMARY KEY, content BLOB, day INTEGER)")

    def poll(self) -> None:
        """Polls the entity set until the process stops."""
        stopping = self._service.stopping
        backoff = Backoff(f"reading {self._settings['read']}", stopping)
        while not stopping.is_set():
            backoff.retry(self._read_once)
            stopping.wait(self._settings["every"])

    def _read_once(self) -> None:
        today = int(time.time() // DAY_SECONDS)
        try:
            for entity in read(self._session, self._settings):
                if self._service.stopping.is_set():
                    return
                self._send_if_new(entity, today)
        except (aion.GiveUp, TryLater) as failure:
            self._session.forget_schema()
            raise failure if isinstance(failure, TryLater) else TryLater(f"{failure}; check 'filter', 'select' and 'expand'") from None
        self._database.execute("DELETE FROM seen WHERE day < ?", (today - REMEMBERED_DAYS,))

    def _send_if_new(self, entity: dict[str, Any], today: int) -> None:
        """Sends a new or changed entity and then records it, so that a crash can duplicate an entity but never lose one."""
        name = self._settings["read"]
        key, content = _digest([name, *(entity.get(field) for field in self._session.schema.entity_set(name).key)]), _digest(entity)
        stored = self._database.execute("SELECT content, day FROM seen WHERE key = ?", (key,)).fetchone()
        if stored is None or (self._settings["changes"] and stored[0] != content):
            origin = {"odata": {"entitySet": name, "new": stored is None}}
            self._service.begin(incoming.from_message(self._service.here, json.dumps(entity).encode(), origin)).result()
        if stored != (content, today):
            self._database.execute("REPLACE INTO seen VALUES (?, ?, ?)", (key, content, today))


def _digest(value: Any) -> bytes:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).digest()
