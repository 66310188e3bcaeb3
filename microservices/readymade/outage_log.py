"""Records in the kanban log when a machine, camera or broker becomes unreachable, and when it returns.

An entry is a kanban that `nextService` never routes. Its format must match `SourceOutage.java`. It holds no reason, which could quote a
secret.
"""

import asyncio
import contextlib
import json
import os
from dataclasses import replace

import aion
from aion import codec, environment, ids, outputs
from aion.client import micros
from aion.sender import Message, Sender, Trail

from readymade.batch_sender import MEMBER_FORMAT
from readymade.incoming import first_kanban

KEY = "aion-outage"


class OutageLog:
    """Writes one entry at each end of an outage. The open outages are kept in a file, so that a restart adds no entry."""

    def __init__(self, here: aion.Environment) -> None:
        self._here = here
        self.is_unreachable: dict[str, bool] = {}
        """The result of the last attempt to reach each source, by the source's identity. Any thread may set it."""
        self.last_reading: dict[str, int] = {}
        """When the flow of each machine's last reading began, in epoch milliseconds."""
        self._file = here.data_path / ".outages"
        self._open: set[str] = set()
        with contextlib.suppress(OSError, ValueError):
            self._open = set(json.loads(self._file.read_bytes()))

    async def flush(self, sender: Sender) -> None:
        """Records the changes since the last call."""
        if changed := [name for name, is_open in self.is_unreachable.copy().items() if is_open != (name in self._open)]:
            self._open ^= set(changed)
            await asyncio.wait([await self._send(sender, name) for name in changed])
            # Without the file, a restart repeats the start of an outage, and the next reading stands for its end.
            with contextlib.suppress(OSError):
                self._file.write_text(json.dumps(sorted(self._open)))

    async def _send(self, sender: Sender, name: str) -> asyncio.Future[None]:
        """Publishes a source's entry. The future completes when the log has it."""
        here, id = self._here, ids.first_id(now := micros())
        entry = {"machine": name, "open": name in self._open, "lastReading": self.last_reading.get(name, 0)}
        body = codec.encode(replace(first_kanban(here, {KEY: entry}), connection_key=KEY))
        # Connectors can't read the log, so AION names those that need the entries.
        for reader in os.environ.get("AION_OUTAGE_READERS", "").split():
            await sender.send(Message(f"before.{environment.escape(reader)}", "1", body, Trail(id, id, service=here.service, number=here.number)))
        # RabbitMQ routes a batch of log copies only to the log, whatever `nextService` says. A missing log must not hold up the readings.
        copy = MEMBER_FORMAT % (f"{KEY}.{here.number}".encode(), id.encode(), id.encode(), now, body)
        trail = Trail(service=here.service, number=here.number, content_type=outputs.BATCH_CONTENT_TYPE)
        return (await sender.send(Message(here.exchange, f"kanban.batch.{here.number}", copy, trail, optional=True))).confirmed
