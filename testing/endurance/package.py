"""A device with the Debian package under systemd, on a machine that `run` has booted. The test runs in that machine's network."""

from pathlib import Path

from device import PROJECT, Device, NoAnswerError, handler, pid_of, processes, redis_cli, run, until

INSTALL = ("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "-y", "--reinstall", "/share/aion.deb")


def inside(*command: object, typed: str = "") -> str:
    return run(PROJECT / "scripts/testing/machine", "exec", 1, *command, typed=typed)


class Package(Device):
    def __init__(self, folder: Path) -> None:
        self.home, self.port, self.handler = folder / "m1/var/lib/aion", 11080, handler(Path("/usr/lib/aion/microservices"))
        self.backups = Path("/share")

    def start(self, file: str) -> None:
        inside(*INSTALL)
        inside("systemctl", "disable", "--now", "rabbitmq-server", "redis-server")
        inside("systemctl", "enable", "--now", "aion")
        until("the file is applied", lambda: self.apply(file))

    def stop(self) -> None:
        inside("sh", "-c", "journalctl -u aion >/share/journal.log")

    def aionctl(self, *arguments: object, typed: str = "") -> str:
        return inside("aionctl", *arguments, typed=typed)

    def redis(self, *command: str, admin: bool = False) -> str:
        return redis_cli(self.home / "servers", command, admin=admin)

    def pids(self, part: str) -> list[int]:
        namespace = inside("readlink", "/proc/1/ns/pid").strip()
        try:
            # Maps each pid inside the machine to its pid on the host.
            own = {
                Path(f"/proc/{pid}/status").read_text().split("NSpid:")[1].splitlines()[0].split()[-1]: int(pid)
                for its, pid in map(str.split, run("ps", "-eo", "pidns=,pid=").splitlines())
                if namespace == f"pid:[{its}]" and Path(f"/proc/{pid}").exists()
            }
            if part in self.parts:
                return [own[pid_of(self.home / "servers", part)]]
        except (OSError, KeyError) as error:
            raise NoAnswerError(f"{part} does not run") from error
        return [pid for pid in processes(f"SERVICE_NAME={part}") if pid in own.values()]

    def revive(self, part: str) -> None:
        """Does nothing, because the systemd service restarts the part."""

    def reboot(self) -> None:
        boot = inside("cat", "/proc/sys/kernel/random/boot_id")
        inside("systemd-run", "--no-block", "sh", "-c", "sleep 1; systemctl reboot --force --force")
        until("the machine boots", lambda: inside("cat", "/proc/sys/kernel/random/boot_id") != boot)
        until("AION starts", lambda: inside("systemctl", "is-active", "aion"))

    def reinstall(self) -> None:
        inside(*INSTALL)
