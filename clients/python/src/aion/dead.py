"""Builds the message that moves a kanban to the dead-letter queue."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from pika import BasicProperties

from aion import codec, ids
from aion.environment import Environment
from aion.headers import Headers, Long
from aion.kanban import Kanban
from aion.sender import PERSISTENT

MAX_REASON_CHARS = 4_000  # AMQP requires all headers to fit into one frame of 128 KiB
MAX_KEPT_VALUE_BYTES = 255  # if the headers are too large in total, only values up to this size are kept
MAX_KEPT_HEADERS = 50  # the number of such headers that are kept


class DeadMessage:
    """The original body, properties and headers, plus headers that say why, where and when the kanban failed.

    If RabbitMQ rejects the message, ``shrink`` makes it smaller, so that it does not block the kanban behind it.
    """

    def __init__(self, environment: Environment, now_micros: int, original: BasicProperties, body: bytes, id: str, reason: str) -> None:
        """``now_micros`` is the time since the epoch, and ``id`` is the kanban's id."""
        self.body = body
        self.cause = ""
        """The code of the failure, if it has one."""
        self._environment = environment
        self._now_micros = now_micros
        self._id = id
        self._reason = reason
        self._reason_suffix = ""
        headers: Any = original.headers
        # Omit the user id, because RabbitMQ closes a channel that publishes another user's id. Omit the expiration, because the message
        # must wait for an operator.
        self._original: dict[str, Any] = {
            **vars(original),
            "headers": headers.as_they_came() if isinstance(headers, Headers) else headers or {},
            "user_id": None,
            "expiration": None,
            "delivery_mode": PERSISTENT,
        }
        self._headers_trimmed = self._body_in_file = False

    def properties(self) -> BasicProperties:
        """Returns the message's properties and headers."""
        max_length = MAX_REASON_CHARS - len(self._reason_suffix)
        reason = self._reason if len(self._reason) <= max_length else self._reason[: max_length - 4] + " ..."
        dead_headers = {
            "aion-dead-reason": reason + self._reason_suffix,
            "aion-dead-queue": self._environment.queue,
            "aion-dead-service": self._environment.service,
            "aion-dead-number": self._environment.number,
            "aion-dead-time": Long(self._now_micros),
            **({"aion-dead-cause": self.cause} if self.cause else {}),
        }
        return BasicProperties(**{**self._original, "headers": {**self._original["headers"], **dead_headers}})

    def shrink(self, refusal: str) -> bool:
        """Makes the message smaller after RabbitMQ rejected it, by moving its body to a file or by dropping large headers.

        Returns False if it can't be shrunk further. Raises OSError if the file can't be written.
        """
        # Move the body first if RabbitMQ's reason is the message size. Otherwise try the headers first.
        if not self._body_in_file and (self._headers_trimmed or "message size" in refusal):
            self._move_body_to_file(self._environment.data_path / "dead")
            self._body_in_file = True
        elif not self._headers_trimmed:
            self._headers_trimmed = True
            small_headers = [(name, value) for name, value in self._original["headers"].items() if len(value) <= MAX_KEPT_VALUE_BYTES]
            self._original["headers"] = dict(small_headers[:MAX_KEPT_HEADERS])
            self._reason_suffix += "; its headers were too large, so only the small ones were kept"
        else:
            return False
        return True

    def _move_body_to_file(self, folder: Path) -> None:
        # Name the file after a hash of the id, because a third-party sender's id may contain any character.
        file = folder / ids.derived_id(self._id, "", 0, 0)
        folder.mkdir(parents=True, exist_ok=True)
        file.write_bytes(self.body)
        self._reason_suffix += f"; RabbitMQ does not accept its body of {len(self.body)} bytes, which was saved in the file {file}"
        self._original |= {"content_type": codec.JSON, "content_encoding": None}
        self.body = codec.encode(Kanban(file_list=(str(file),)))
