"""Starts and stops an AION for the Python tests and benchmarks. Each of their folders has a link to this file."""

import contextlib
import os
import signal
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

PROJECT = Path(__file__).resolve().parents[1]
READY = "AION is ready\n"


@dataclass
class AionRun:
    """An AION with its servers, as `make run` starts it. As a context manager, it runs for the duration of the block.

    `ports` is the first of 100 free ports. `clone` may hold another version of AION. Without `log`, AION's messages go to standard error.
    """

    services: Path
    state: Path
    ports: int
    clone: Path = PROJECT
    provider: str = "packages"
    variables: Mapping[str, str] = field(default_factory=dict)
    log: Path | None = None
    is_ready: bool = field(default=False, init=False)
    _process: subprocess.Popen[str] | None = field(default=None, init=False)

    def __enter__(self) -> Self:
        """Starts AION."""
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        """Stops AION."""
        self.stop()

    def start(self) -> None:
        """Starts AION, and waits until it has applied its services.yml. Raises RuntimeError if it exits first."""
        if READY not in (self.launch().stdout or ()):
            self.stop()
            raise RuntimeError(f"The AION in {self.state} did not start. Its messages are {f'in {self.log}' if self.log else 'above'}.")
        self.is_ready = True

    def launch(self) -> subprocess.Popen[str]:
        """Starts AION without waiting for it, and returns the process of scripts/run."""
        # `cat` exits when its input closes, so AION also stops if this program is killed.
        command = [*self._command("run"), "--services", str(self.services), "--", "sh", "-c", 'printf %s "$0"; exec cat', READY]
        with self.log.open("a") if self.log else contextlib.nullcontext() as log:
            self._process = subprocess.Popen(
                command, env={**os.environ, **self.variables}, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True
            )
        return self._process

    def stop(self, number: signal.Signals = signal.SIGTERM) -> None:
        """Signals scripts/run, and waits until it has exited. SIGKILL leaves all-in-one and the servers running."""
        self.is_ready = False
        if self._process:
            with self._process:
                self._process.send_signal(number)

    def start_servers(self) -> None:
        """Starts each server that is not running. Raises CalledProcessError if one does not start."""
        subprocess.run(self._command("servers", "up"), env={**os.environ, **self.variables}, stdout=subprocess.DEVNULL, check=True)

    def _command(self, script: str, *arguments: str) -> list[str]:
        return [str(self.clone / "scripts" / script), *arguments, "--state", str(self.state), "--ports", str(self.ports), "--provider", self.provider]
