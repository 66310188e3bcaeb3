"""Converts an external message or file to the first kanban of a flow.

A kanban is AION's message, and a flow is all kanban that derive from one first kanban. `here` describes the running instance.
"""

import base64
import contextlib
import io
import json
import math
import os
import shutil
import time
import uuid
from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import IO, Any, NamedTuple

import aion
from aion.codec import encode
from aion.payloads import MEMBER

MAX_PRECISE_FLOAT = 1e12  # above this, a double starts to lose the third decimal place


class Content(NamedTuple):
    """The fields of a message, and the name and content of each attached file."""

    fields: dict[str, Any]
    files: tuple[tuple[str, bytes], ...] = ()


def first_kanban(here: aion.Environment, metadata: Mapping[str, Any], file: Path | None = None) -> aion.Kanban:
    """Creates the first kanban of a flow that starts now."""
    return replace(here.first_kanban(time.time_ns() // 1000), prior_success=True, metadata=metadata, file_list=(str(file),) if file else ())


def from_message(here: aion.Environment, body: bytes, origin: Mapping[str, Mapping[str, Any]]) -> aion.Kanban:
    """Creates a kanban from a message of unknown content type. Raises OSError."""
    return from_content(here, Content(fields_of(body)), body, origin)


def from_content(here: aion.Environment, content: Content, body: bytes, origin: Mapping[str, Mapping[str, Any]]) -> aion.Kanban:
    """Creates a kanban from a message's fields. If the fields do not fit into a kanban, stores the raw `body` in a file instead. Raises
    OSError.

    `origin` adds metadata about the source, such as {"mqtt": {"topic": ...}}. If the message has its own field `mqtt`, that field moves to
    `mqtt.original`.
    """
    # The field MEMBER refers to payloads, binary data that is stored outside the kanban. Don't let an external sender set it, because the
    # next microservice would read and delete those payloads.
    metadata: dict[str, Any] = {"body": content.fields} if MEMBER in content.fields else dict(content.fields)
    for name, details in origin.items():
        metadata[name] = {**details, "original": metadata[name]} if name in metadata else details
    files = tuple(str(store(here, name, io.BytesIO(data))) for name, data in content.files)
    kanban = replace(first_kanban(here, metadata), file_list=files)
    try:
        encode(kanban)
    except aion.Refused:
        return first_kanban(here, origin, store(here, "body", io.BytesIO(body)))
    return kanban


def message_file(kanban: aion.Kanban) -> str:
    """Returns the file in which `from_content` stored a message that did not fit, or an empty string for any other kanban."""
    # Such a kanban has exactly one file, and its origin as its only field.
    file = kanban.file_list[0] if len(kanban.file_list) == len(kanban.metadata) == 1 else ""
    return file if file and Path(file).match("received/*/body") else ""


def fields_of(body: bytes) -> dict[str, Any]:
    """Returns the fields of a JSON object. Other content is returned in `body`, or in `bodyBase64` if it is not UTF-8."""
    with contextlib.suppress(ValueError):
        parsed = parse_json(body)
        # Don't mistake a two-byte binary number, such as 31 00, for JSON in UTF-16.
        if b"\0" not in body or isinstance(parsed, dict | list):
            return as_fields(parsed)
    try:
        return {"body": body.decode()}
    except UnicodeDecodeError:
        return {"bodyBase64": base64.b64encode(body).decode()}


def as_fields(parsed: Any) -> dict[str, Any]:
    """Returns a JSON object unchanged, and wraps any other JSON value in a `body` field."""
    return parsed if isinstance(parsed, dict) else {"body": parsed}


def parse_json(text: bytes | str) -> Any:
    """Parses JSON. NaN, 1e999 and large numbers that a double can't hold exactly stay strings.

    Raises ValueError for invalid JSON, and for a duplicate key with different values.
    """
    try:
        return json.loads(text, parse_constant=str, parse_float=_parse_float, object_pairs_hook=_parse_object)
    except RecursionError:
        raise ValueError("the data is nested too deeply") from None


def _parse_float(digits: str) -> float | str:
    number = float(digits)
    if abs(number) < MAX_PRECISE_FLOAT:
        return number
    if not math.isfinite(number):
        return digits
    exact = Decimal(digits)
    # Accept the float if printing it gives the same number, in its shortest form or with as many digits as the text has.
    printed = (repr(number), f"{number:.{len(exact.as_tuple().digits) - 1}e}")
    return number if exact in map(Decimal, printed) else digits


def _parse_object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    fields = dict(pairs)
    for name, value in pairs if len(fields) < len(pairs) else ():
        if value != fields[name]:
            raise ValueError(f"the name '{name[:100]}' has two values")
    return fields


def received_folder(here: aion.Environment) -> Path:
    """Returns the folder for received files. When the disk is full, the data-sweeper deletes the oldest that no kanban needs."""
    return here.data_path / "received"


def store(here: aion.Environment, name: str, content: IO[bytes]) -> Path:
    """Writes a file durably into a new folder. On failure, removes the folder and raises OSError."""
    folder = received_folder(here) / str(uuid.uuid4())
    folder.mkdir(parents=True)
    try:
        with open(folder / name, "wb") as file:
            shutil.copyfileobj(content, file)
        sync(folder / name, folder, folder.parent)
    except OSError:
        shutil.rmtree(folder, ignore_errors=True)
        raise
    return folder / name


def replace_file(file: Path, data: bytes) -> None:
    """Replaces a file atomically: after a power cut, it has either the old or the new content. Raises OSError."""
    file.parent.mkdir(parents=True, exist_ok=True)
    (partial_file := file.with_name(f".{file.name}.part")).write_bytes(data)
    sync(partial_file)
    partial_file.replace(file)


def sync(*paths: Path) -> None:
    """Flushes files and folders to disk with fsync. Raises OSError."""
    for path in paths:
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)
