"""Creates, updates and deletes OData entities for a kanban (message).

Each entry of the setting `write` is one change. With `unique`, a list of fields, nothing is created if an entity with the same values
exists. Raising TryLater retries the kanban, and raising aion.GiveUp moves it to the dead-letter queue.
"""

import contextlib
import http.client
from typing import Any

import aion
import batch
import values
from batch import Change
from readymade import template
from readymade.retry import TryLater
from session import Response, Session
from settings import WriteSettings

MAX_CANDIDATES = 10_000  # maximum entities to scan for `unique` if the service ignores $filter


def write(session: Session, entries: list[WriteSettings], work: aion.Work) -> list[dict[str, Any] | None]:
    """Sends all changes in one request, which the service should apply atomically. Returns each entry's entity, or None."""
    planned = [_plan(session, entry, work) for entry in entries]
    answers = iter(_send(session, [plan for plan in planned if isinstance(plan, Change)]))
    return [_parse_entity(session, entry, next(answers)) if isinstance(plan, Change) else plan for entry, plan in zip(entries, planned, strict=True)]


def _plan(session: Session, entry: WriteSettings, work: aion.Work) -> Change | dict[str, Any] | None:
    """Returns the request for an entry of `write`. If none is needed, returns the existing entity, or None if already deleted."""
    schema, name, operation = session.schema, entry["entitySet"], entry["operation"]
    structure = schema.entity_set(name, entry["fields"])
    fields = {field: template.value(text, work) for field, text in entry["fields"].items()}
    headers = session.json_headers()
    if operation == "create":
        if "unique" in entry and (existing := _find_existing(session, name, {field: fields[field] for field in entry["unique"]})):
            work.log.info("skipped the create, because %s already has an entity with the same 'unique' values", name)
            return existing
        return Change("POST", name, headers, template.as_text(values.to_json(schema, structure, fields)).encode())
    if not fields.keys() >= set(structure.key):
        raise TryLater(f"to {operation} an entity of {name}, 'fields' needs its key: {', '.join(structure.key)}")
    path = values.key_path(schema, name, fields)
    # SAP requires the current ETag to change most business objects.
    current = session.get(path)
    if operation == "delete" and current.status == 404:
        return None
    entity = session.parse_json(session.require_success(current))
    if etag := current.headers.get("ETag") or entity.get("@odata.etag") or entity.get("__metadata", {}).get("etag"):
        headers["If-Match"] = etag
    if operation == "delete":
        return Change("DELETE", path, headers, None)
    changed = {field: value for field, value in fields.items() if field not in structure.key}
    return Change("PATCH", path, headers, template.as_text(values.to_json(schema, structure, changed)).encode())


def _find_existing(session: Session, name: str, unique_values: dict[str, object]) -> dict[str, Any] | None:
    """Finds the entity with these values. Compares every result itself, because many SAP Gateway services ignore $filter."""
    schema = session.schema
    structure = schema.entity_set(name)

    def normalized(fields: dict[str, Any]) -> list[str]:
        with contextlib.suppress(aion.GiveUp):
            return [values.comparable(schema, field, structure.properties[field], fields.get(field)) for field in unique_values]
        return []

    condition = " and ".join(
        f"{field} eq {values.literal(schema, field, structure.properties[field], value)}" for field, value in unique_values.items()
    )
    expected, first, all_alike = normalized(unique_values), None, True
    for count, candidate in enumerate(session.entities(name, {"$filter": condition})):
        if count == MAX_CANDIDATES:
            raise TryLater(f"{session.host} ignores $filter for {', '.join(unique_values)} of {name}; list only filterable properties in 'unique'")
        entity = values.from_json(schema, structure, candidate)
        if normalized(entity) == expected:
            return entity
        first, all_alike = first or entity, all_alike and _normalize_like_sap(normalized(entity)) == _normalize_like_sap(expected)
    # If all results match after SAP's normalization, the service did apply the filter and considers them equal.
    return first if all_alike else None


def _normalize_like_sap(texts: list[str]) -> list[str]:
    """Normalizes values like SAP, which stores many strings in upper case and adds or removes leading zeros."""
    return [text.strip().upper().lstrip("0") for text in texts]


def _send(session: Session, changes: list[Change]) -> list[Response]:
    if len(changes) < 2:
        return [session.require_success(session.send_change(*change)) for change in changes]
    content_type, body = batch.encode(changes)
    answer = session.require_success(session.send_change("POST", "$batch", {"Content-Type": content_type, "Accept": "multipart/mixed"}, body))
    try:
        answers = batch.decode(answer)
    except (ValueError, TypeError, http.client.HTTPException):
        answers = []
    # The $batch request succeeds even if its change set has failed.
    refused = [response for response in answers if not 200 <= response.status < 300]
    try:
        for response in refused:
            # Raises TryLater or GiveUp, depending on the status.
            session.require_success(response)
    except TryLater as failure:
        # Give up if some changes succeeded, because a retry would repeat them.
        if len(refused) < len(answers):
            raise aion.GiveUp(f"{failure}, for part of the $batch only; check on the server whether the other changes were applied") from None
        raise
    if len(answers) != len(changes):
        raise aion.GiveUp(f"the response of {session.host} to $batch can't be read; check on the server whether it has made the changes")
    return answers


def _parse_entity(session: Session, entry: WriteSettings, answer: Response) -> dict[str, Any] | None:
    """Parses the entity in a response, or returns None. The change is already made, so a parsing error must not cause a retry."""
    try:
        return values.from_json(session.schema, session.schema.entity_set(entry["entitySet"]), session.parse_json(answer))
    except Exception:  # noqa: BLE001
        return None
