"""A device that runs under `make run`. Nothing restarts its servers automatically, so the test restarts them."""

import contextlib
import os
import signal
from pathlib import Path
from typing import Any

from aion_run import AionRun
from device import Device, handler, pid_of, processes, redis_cli, run, send_signal


class Clone(Device):
    def __init__(self, clone: Path, folder: Path, ports: int) -> None:
        self.scripts, self.folder, self.state = clone / "scripts", folder, folder / "state"
        self.home, self.port, self.handler = self.state / "home", ports + 80, handler(clone / "microservices")
        self.file, self.backups = folder / "application/services.yml", folder
        variables = {"ENDURANCE": str(folder), "AION_READY_LIMIT": "400"}
        self.aion = AionRun(self.file, self.state, ports, clone, variables=variables, log=folder / "run.log")
        self.file.parent.mkdir(parents=True)
        self.home.mkdir(parents=True)
        (self.home / "ready-made").symlink_to(os.environ["AION_READY_MADE_HOME"])

    def start(self, file: str) -> None:
        self.file.write_text(file)
        self.aion.start()

    def stop(self) -> None:
        while pids := processes(f"ENDURANCE={self.folder}") + processes(f"AION_HOME={self.home}") + self._redis():
            send_signal(pids, "KILL")
        self.aion.stop()

    def apply(self, file: str, *, rollback: bool = False) -> Any:
        # During its start, `make run` would overwrite this file with its own.
        return self.aion.is_ready and super().apply(file, rollback=rollback)

    def aionctl(self, *arguments: object, typed: str = "") -> str:
        return run("env", f"STATE={self.state}", self.scripts / "aionctl", *arguments, typed=typed)

    def redis(self, *command: str, admin: bool = False) -> str:
        return redis_cli(self.state, command, admin=admin)

    def pids(self, part: str) -> list[int]:
        if part in self.parts:
            return [int(pid_of(self.state, part))]
        return processes(f"AION_HOME={self.home}", f"SERVICE_NAME={part}")

    def revive(self, part: str) -> None:
        if part == "all-in-one":
            self._run_again(signal.SIGKILL)
        elif part in self.parts:
            self.aion.start_servers()

    def reboot(self) -> None:
        self.stop()
        self.start((self.home / "config/services.yml").read_text())

    def reinstall(self) -> None:
        self._run_again(signal.SIGTERM)

    def _redis(self) -> list[int]:
        """Returns this device's Redis process. Redis overwrites its environment with its title, so its working folder identifies it."""
        with contextlib.suppress(OSError):  # the process has exited
            return [pid for pid in self.pids("redis") if Path(f"/proc/{pid}/cwd").readlink().is_relative_to(self.state.resolve())]
        return []

    def _run_again(self, number: signal.Signals) -> None:
        self.aion.stop(number)
        self.start((self.home / "config/services.yml").read_text())
