"""A second AION that acts as the device's master, which means that it manages the device. It is not affected by power cuts."""

import shutil
import subprocess
from typing import Self

from device import ENVIRONMENT, PACKAGE, wait_until

HOME = PACKAGE / "master"
SETTINGS = """server.port=12080
management.server.port=12090
aion.status-kanban.grpc.port=12010
aion.send-anything.original.port=12011
aion.send-anything.device.port=12012
aion.avis-backend.forward.port=12024
"""
MASTER_ENVIRONMENT = ENVIRONMENT | {"AION_HOME": str(HOME), "AION_SETTINGS": str(HOME / "aion.properties"), "AION_URL": "http://127.0.0.1:12080"}


def aionctl(*arguments: str, stdin: str = "") -> str:
    result = subprocess.run([PACKAGE / "bin/aionctl", *arguments], env=MASTER_ENVIRONMENT, input=stdin, text=True, capture_output=True, check=False)
    if result.returncode:
        raise SystemExit(result.stderr)
    return result.stdout


class Master:
    """A master that deploys all microservices in `services_yml` to its worker, the device under test."""

    def __init__(self, services_yml: str) -> None:
        self._services_yml = "deviceName: office\n" + services_yml.replace("{readyMade:", "{targetNode: press-*, readyMade:")
        (HOME / "config").mkdir(parents=True)
        (HOME / "config/services.yml").write_text(self._services_yml)
        (HOME / "aion.properties").write_text(SETTINGS)

    def __enter__(self) -> Self:
        command = ["unshare", "--pid", "--fork", "--mount-proc", "--kill-child", f"{PACKAGE}/scripts/service", str(HOME)]
        self._process = subprocess.Popen(command, env=MASTER_ENVIRONMENT, stdout=subprocess.DEVNULL)
        wait_until("the master", (HOME / "servers/reserve").exists)  # created in the last step of startup
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()

    def invite(self) -> str:
        return aionctl("device", "invite", "--devices", "1", "--days", "1", "--address", "127.0.0.1").strip()

    def admit(self) -> None:
        """Waits until the device asks to join, and accepts it as the worker press-1."""

        def applicants() -> list[str]:
            return [words[0] for words in map(str.split, aionctl("device", "admit").splitlines()[1:]) if len(words) == 4]

        wait_until("the worker's request", applicants)
        aionctl("device", "admit", *applicants(), "press-1")

    def lists_alarm(self) -> bool:
        return "bar > 180" in aionctl("get", "alarms", "-o", "json")

    def roll_out_upgrade(self, name: str) -> None:
        """Rolls out an AION upgrade. The archive is always the same, but an extra file in its folder makes it count as a new version."""
        folder = HOME / "config" / name
        folder.mkdir()
        shutil.copy(PACKAGE / "aion.tar.gz", folder)
        (folder / name).touch()
        aionctl("apply", "-f", "-", stdin=f"aionArchives: {name}\n{self._services_yml}")
