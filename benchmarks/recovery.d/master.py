"""A second AION that acts as the device's master. It is not affected by power cuts."""

import shutil
import subprocess
from typing import Self

from device import PACKAGE, VARIABLES, until

HOME = PACKAGE / "master"
SETTINGS = """server.port=12080
management.server.port=12090
aion.status-kanban.grpc.port=12010
aion.send-anything.original.port=12011
aion.send-anything.device.port=12012
aion.avis-backend.forward.port=12024
"""
OWN = VARIABLES | {"AION_HOME": str(HOME), "AION_SETTINGS": str(HOME / "aion.properties"), "AION_URL": "http://127.0.0.1:12080"}


def aionctl(*words: str, typed: str = "") -> str:
    done = subprocess.run([PACKAGE / "bin/aionctl", *words], env=OWN, input=typed, text=True, capture_output=True, check=False)
    if done.returncode:
        raise SystemExit(done.stderr)
    return done.stdout


class Master:
    """A master that assigns all microservices in `file`, the text of a services.yml, to its worker."""

    def __init__(self, file: str) -> None:
        self._file = "deviceName: office\n" + file.replace("{readyMade:", "{targetNode: press-*, readyMade:")
        (HOME / "config").mkdir(parents=True)
        (HOME / "config/services.yml").write_text(self._file)
        (HOME / "aion.properties").write_text(SETTINGS)

    def __enter__(self) -> Self:
        command = ["unshare", "--pid", "--fork", "--mount-proc", "--kill-child", f"{PACKAGE}/scripts/service", str(HOME)]
        self._process = subprocess.Popen(command, env=OWN, stdout=subprocess.DEVNULL)
        until("the master", (HOME / "servers/reserve").exists)  # created in the last step of startup
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()

    def invite(self) -> str:
        return aionctl("device", "invite", "--devices", "1", "--days", "1", "--address", "127.0.0.1").strip()

    def admit(self) -> None:
        """Waits until the device asks to join, and accepts it as the worker press-1."""

        def applicants() -> list[str]:
            return [words[0] for words in map(str.split, aionctl("device", "admit").splitlines()[1:]) if len(words) == 4]

        until("the worker's request", applicants)
        aionctl("device", "admit", *applicants(), "press-1")

    def lists_alarm(self) -> bool:
        return "bar > 180" in aionctl("get", "alarms", "-o", "json")

    def send_aion(self, name: str) -> None:
        """Rolls out an AION upgrade. The archive is always the same, but an extra file in its folder makes it count as a new version."""
        folder = HOME / "config" / name
        folder.mkdir()
        shutil.copy(PACKAGE / "aion.tar.gz", folder)
        (folder / name).touch()
        aionctl("apply", "-f", "-", typed=f"aionArchives: {name}\n{self._file}")
