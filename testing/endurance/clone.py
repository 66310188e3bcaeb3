"""A device that runs under `make run`. Nothing restarts its servers automatically, so the test restarts them."""

import contextlib
import os
import subprocess
from pathlib import Path
from typing import Any

from device import Device, handler, pid_of, processes, redis_cli, run, send_signal, until


class Clone(Device):
    def __init__(self, clone: Path, folder: Path, ports: int) -> None:
        self.scripts, self.folder, self.state = clone / "scripts", folder, folder / "state"
        self.home, self.port, self.handler = self.state / "home", ports + 80, handler(clone / "microservices")
        self.file, self.backups = folder / "application/services.yml", folder
        self.options = ["--state", str(self.state), "--ports", str(ports), "--provider", "packages"]
        self.script: subprocess.Popen[bytes] | None = None
        self.file.parent.mkdir(parents=True)
        self.home.mkdir(parents=True)
        (self.home / "ready-made").symlink_to(os.environ["AION_READY_MADE_HOME"])

    def start(self, file: str) -> None:
        self.file.write_text(file)
        started = self.folder / "started"
        started.unlink(missing_ok=True)
        command = [
            str(self.scripts / "run"),
            *self.options,
            "--services",
            str(self.file),
            "--",
            "sh",
            "-c",
            'touch "$0"; exec sleep 1d',
            str(started),
        ]
        with (self.folder / "run.log").open("a") as log:
            variables = os.environ | {"ENDURANCE": str(self.folder), "AION_READY_LIMIT": "400"}
            script = self.script = subprocess.Popen(command, env=variables, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        until("AION starts", lambda: started.exists() or script.poll() is not None)
        if not started.exists():
            raise RuntimeError(f"AION does not start: see {log.name}")

    def stop(self) -> None:
        while pids := processes(f"ENDURANCE={self.folder}") + processes(f"AION_HOME={self.home}") + self._redis():
            send_signal(pids, "KILL")
        if self.script:
            self.script.wait()

    def apply(self, file: str, *, rollback: bool = False) -> Any:
        # During its start, `make run` would overwrite this file with its own.
        return (self.folder / "started").exists() and super().apply(file, rollback=rollback)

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
            self._run_again("KILL")
        elif part in self.parts:
            run("env", f"ENDURANCE={self.folder}", self.scripts / "servers", "up", *self.options)

    def reboot(self) -> None:
        self.stop()
        self.start((self.home / "config/services.yml").read_text())

    def reinstall(self) -> None:
        self._run_again("TERM")

    def _redis(self) -> list[int]:
        """Returns this device's Redis process. Redis overwrites its environment with its title, so its working folder identifies it."""
        with contextlib.suppress(OSError):  # the process has exited
            return [pid for pid in self.pids("redis") if Path(f"/proc/{pid}/cwd").readlink().is_relative_to(self.state.resolve())]
        return []

    def _run_again(self, signal: str) -> None:
        assert self.script
        send_signal([self.script.pid], signal)
        self.script.wait()
        self.start((self.home / "config/services.yml").read_text())
