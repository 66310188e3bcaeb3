"""A kanban that is given up, as it is put into ``dead``."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from pika import BasicProperties

from aion import codec, ids
from aion.environment import Environment
from aion.headers import Headers, Long
from aion.kanban import Kanban
from aion.sender import PERSISTENT

MAX_REASON = 4_000  # characters: AMQP keeps all headers in one frame of 128 KiB
SMALL = 255  # bytes: of headers that are too large together, values up to this size are kept
FEW = 50  # and so many of them


class DeadMessage:
    """Its body, properties and headers as they came, and why, where and when besides.

    Where RabbitMQ does not take that, in a smaller form, so that it does not hold up those behind it.
    """

    def __init__(self, here: Environment, now: int, came: BasicProperties, body: bytes, id: str, reason: str) -> None:
        """``now``: microseconds since the epoch; ``id``: the kanban's."""
        self.body = body
        self._here = here
        self._now = now
        self._id = id
        self._reason = reason
        self._note = ""
        headers: Any = came.headers
        # RabbitMQ closes the channel of whoever names another user, and what waits for a person has no end of its own.
        self._came: dict[str, Any] = {
            **vars(came),
            "headers": headers.as_they_came() if isinstance(headers, Headers) else headers or {},
            "user_id": None,
            "expiration": None,
            "delivery_mode": PERSISTENT,
        }
        self._cut = self._filed = False

    def properties(self) -> BasicProperties:
        """Properties and headers of the message."""
        room = MAX_REASON - len(self._note)
        reason = self._reason if len(self._reason) <= room else self._reason[: room - 4] + " ..."
        why = {
            "aion-dead-reason": reason + self._note,
            "aion-dead-queue": self._here.queue,
            "aion-dead-service": self._here.service,
            "aion-dead-number": self._here.number,
            "aion-dead-time": Long(self._now),
        }
        return BasicProperties(**{**self._came, "headers": {**self._came["headers"], **why}})

    def shrink(self, refusal: str) -> bool:
        """RabbitMQ does not take it, for this reason: the next form has its body in a file, or only its small headers.

        Returns False where there is no smaller one. Raises OSError where the file can't be written.
        """
        if not self._filed and (self._cut or "message size" in refusal):
            self._file(self._here.data_path / "dead")
            self._filed = True
        elif not self._cut:
            self._cut = True
            small = [(name, value) for name, value in self._came["headers"].items() if len(value) <= SMALL]
            self._came["headers"] = dict(small[:FEW])
            self._note += "; its headers were too large to be kept, but for the small ones"
        else:
            return False
        return True

    def _file(self, folder: Path) -> None:
        # Ids of foreign senders may hold any character; a derived one is a file name.
        file = folder / ids.derived_id(self._id, "", 0, 0)
        folder.mkdir(parents=True, exist_ok=True)
        file.write_bytes(self.body)
        self._note += f"; RabbitMQ takes no body of {len(self.body)} bytes, it is in the file {file}"
        self._came |= {"content_type": codec.JSON, "content_encoding": None}
        self.body = codec.encode(Kanban(file_list=(str(file),)))
