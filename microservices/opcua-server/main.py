"""Serves the latest values from incoming kanban to OPC UA clients, read-only."""

import asyncio
import json
import logging
import os
import threading
import time

from alarms import AlarmVariables
from latest import LatestValueNodes
from read_only import Options, start
from readymade.retry import log, one_line
from readymade.service import Service
from readymade.settings import load


async def expire_values(latest: LatestValueNodes) -> None:
    """Periodically marks stale values, for as long as the server runs."""
    while True:
        await asyncio.sleep(2)
        await latest.expire(time.monotonic())


def main() -> None:
    settings, service = load(__file__, Options), Service()
    logging.getLogger("asyncua").setLevel(logging.CRITICAL)
    latest = LatestValueNodes(
        settings.get("folder", ""), service.here.data_path / ".nodes", AlarmVariables(json.loads(os.environ.get("AION_ALARMS_BY", "{}")))
    )
    # Use a separate event loop, so that a long browse request can't stall the connection to RabbitMQ.
    loop = asyncio.new_event_loop()
    try:
        loop.run_until_complete(start(settings, service.here, latest.restore))
    except OSError as error:
        raise SystemExit(f"the OPC UA server can't start on {settings['address']}, port {settings['listen']}: {one_line(error)}") from None
    threading.Thread(target=loop.run_until_complete, args=(expire_values(latest),), daemon=True).start()
    log.info("listening on %s, port %d", settings["address"], settings["listen"])
    service.run(deliver=lambda work: asyncio.run_coroutine_threadsafe(latest.update(work), loop).result())


if __name__ == "__main__":
    main()
