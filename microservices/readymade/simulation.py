"""The values and the command line that all machine simulators share."""

import argparse
import contextlib
import math
import socket
import time
from collections.abc import Callable

TICK_SECONDS = 0.2  # time between two updates of the values
_STARTED_AT = time.monotonic()


def press_values() -> tuple[int, float]:
    """Returns the simulated press's stroke count (one per second) and its temperature in °C."""
    seconds = int(time.monotonic() - _STARTED_AT)
    return seconds, round(60 + 5 * math.sin(seconds / 10), 1)


def simulate(protocol: str, default_port: int, serve: Callable[[int], None]) -> None:
    """Runs `serve` on the port given on the command line, until Ctrl-C."""
    parser = argparse.ArgumentParser("run --simulate NAME", description=f"A simulated press that speaks {protocol} on 127.0.0.1.")
    parser.add_argument("port", nargs="?", type=int, default=default_port, help=f"default {default_port}")
    port = parser.parse_args().port
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except (OSError, OverflowError) as error:
        raise SystemExit(f"the simulator can't listen on port {port}: {error}; pass another port: run --simulate NAME PORT") from None
    print(f"A simulated press speaks {protocol} on 127.0.0.1:{port}. Press Ctrl-C to stop it.", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        serve(port)
