"""Runs AION through scripts/run, for benchmarks that kill its processes."""

import os
import signal
import subprocess
import sys
from pathlib import Path

SCRIPTS = Path(__file__).parents[2] / "scripts"


class AionRun:
    """An AION whose services.yml and state are in one folder. Each kill method restarts the killed process before it returns."""

    def __init__(self, folder: Path, first_port: int) -> None:
        self._file, self._state = folder / "services.yml", folder / "state"
        self._options = ["--state", str(self._state), "--ports", str(first_port), "--provider", "packages"]
        self._start()

    def replace_in_services(self, old: str, new: str) -> None:
        self._file.write_text(self._file.read_text().replace(old, new))
        subprocess.run(["env", f"STATE={self._state}", SCRIPTS / "aionctl", "apply", "-f", self._file], stdout=sys.stderr, check=True)

    def kill_rabbitmq(self) -> None:
        # RabbitMQ's process is `beam`, the Erlang VM.
        self._kill("beam")
        subprocess.run([SCRIPTS / "servers", "up", *self._options], stdout=subprocess.DEVNULL, check=True)

    def kill_all_in_one(self) -> None:
        self._kill("all-in-one")
        self._process.kill()
        self._process.communicate()
        self._start()

    def close(self) -> None:
        self._process.communicate()

    def _start(self) -> None:
        # Closing stdin ends `cat`, which makes scripts/run stop AION.
        command = [str(SCRIPTS / "run"), *self._options, "--services", str(self._file), "--", "sh", "-c", "echo ready; exec cat"]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        if not (self._process.stdout and self._process.stdout.readline()):
            raise SystemExit("AION does not start")

    def _kill(self, name: str) -> None:
        os.kill(int((self._state / f"run/{name}.pid").read_text().split()[0]), signal.SIGKILL)
