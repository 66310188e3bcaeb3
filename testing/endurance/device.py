"""The operator's interface to a device. Each way to install AION has a subclass."""

import contextlib
import http.client
import json
import sqlite3
import subprocess
import time
import urllib.error
import urllib.request
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, TypeVar

HERE = Path(__file__).resolve().parent
PROJECT = HERE.parents[1]
T = TypeVar("T")


class NoAnswerError(Exception):
    """Raised if the device can't serve a request now, for example because another lane has just killed one of its parts."""


def run(*command: object, typed: str = "") -> str:
    done = subprocess.run([str(word) for word in command], input=typed, text=True, capture_output=True, check=False, timeout=900)
    if done.returncode:
        raise NoAnswerError((done.stdout + done.stderr)[-1000:])
    return done.stdout


def until(what: str, attempt: Callable[[], T], seconds: int = 420) -> T:
    """Repeats the attempt until its result is truthy, and returns that result."""
    end, cause = time.monotonic() + seconds, ""
    while time.monotonic() < end:
        try:
            if result := attempt():
                return result
        except NoAnswerError as error:
            cause = str(error)
        time.sleep(2)
    raise TimeoutError(f"not within {seconds} s: {what}. {cause}")


def handler(ready_mades: Path) -> dict[str, Any]:
    """Returns the services.yml keys for tally, which uses the Python environment and AION client of the built-in connectors."""
    script = 'PYTHONPATH="$1:$1/../clients/python/src" exec "`"$1/run" --prepare webhook`" -c "$2"'
    return {"always": True, "startup": True, "command": ["sh", "-c", script, "sh", str(ready_mades), (HERE / "tally.py").read_text()]}


class Device(ABC):
    parts: Sequence[str] = ("all-in-one", "rabbitmq", "redis", "store")
    # The address at which the device reaches this test.
    host = "127.0.0.1"
    # AION_HOME and the HTTP port, as seen from this test.
    home: Path
    port: int
    handler: dict[str, Any]
    # The folder for backups, as seen from aionctl.
    backups: Path

    @abstractmethod
    def start(self, file: str) -> None: ...

    @abstractmethod
    def stop(self) -> None: ...

    @abstractmethod
    def aionctl(self, *arguments: object, typed: str = "") -> str: ...

    @abstractmethod
    def redis(self, *command: str, admin: bool = False) -> str: ...

    @abstractmethod
    def pids(self, part: str) -> list[int]:
        """Returns the process ids of one of `parts`, or of a microservice."""

    @abstractmethod
    def revive(self, part: str) -> None:
        """Restarts a part that has exited, unless the device restarts it automatically."""

    @abstractmethod
    def reboot(self) -> None:
        """Kills all processes at once, and starts again."""

    @abstractmethod
    def reinstall(self) -> None:
        """Performs the steps of an upgrade, but to the same version."""

    def token(self) -> str:
        return (self.home / "token").read_text().strip()

    def apply(self, file: str, *, rollback: bool = False) -> Any:
        return self.call("PUT", f"/file?rollback={json.dumps(rollback)}", file)

    def call(self, method: str, path: str, body: object = None, seconds: int = 150) -> Any:
        kind, text = ("application/yaml", body) if isinstance(body, str) else ("application/json", json.dumps(body) if body else "")
        try:
            headers = {"Authorization": f"Bearer {self.token()}", "Content-Type": kind}
            request = urllib.request.Request(f"http://127.0.0.1:{self.port}/api{path}", text.encode() or None, headers, method=method)
            with urllib.request.urlopen(request, timeout=seconds) as answer:
                return json.loads(answer.read() or "null")
        except urllib.error.HTTPError as error:
            raise NoAnswerError(f"{method} {path}: {error.code} {error.read().decode()}") from error
        except (OSError, http.client.HTTPException) as error:
            raise NoAnswerError(f"{method} {path}: {error}") from error

    def select(self, service: str, column: str) -> list[Any]:
        """Returns a column from the table of the given `sql` connector."""
        file = self.home / f"Data/{service}_1/rows.db"
        try:
            with contextlib.closing(sqlite3.connect(f"file:{file}?mode=ro", uri=True)) as database:
                return [row[0] for row in database.execute(f"SELECT {column} FROM outputs ORDER BY rowid")]
        except sqlite3.Error as error:
            raise NoAnswerError(f"{file}: {error}") from error


def processes(*variables: str) -> list[int]:
    """Returns the ids of the processes whose environment contains every given NAME=VALUE."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # the process has exited
            if set(variables) <= set((process / "environ").read_text(errors="replace").split("\0")):
                found.append(int(process.name))
    return found


def pid_of(state: Path, part: str) -> str:
    """Returns the pid of a part that AION's scripts started. Uses beam.pid for RabbitMQ, because rabbitmq.pid names only its shell."""
    return (state / "run" / ("beam.pid" if part == "rabbitmq" else f"{part}.pid")).read_text().split()[0]


def send_signal(pids: list[int], name: str) -> None:
    with contextlib.suppress(NoAnswerError):  # a process has already exited
        run("kill", "-s", name, *pids)


def redis_cli(state: Path, command: Sequence[str], *, admin: bool) -> str:
    """Runs a command on the Redis that scripts/servers started, as AION if `admin` is set, and otherwise as a microservice."""
    url = (state / "aion.properties").read_text().split("aion.redis.url=")[1].split()[0]
    return run("redis-cli", "-e", "-u", url if admin else "redis://" + url.split("@")[1].split("/")[0], *command)
