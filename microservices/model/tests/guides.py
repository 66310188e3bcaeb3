"""guides.py prepare|check: runs the steps of the script `guides`. The working directory must contain services.yml."""

import email
import email.policy
import io
import os
import re
import shutil
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import yaml  # type: ignore[import-untyped]
from aiosmtpd.controller import Controller
from PIL import Image
from websockets.sync.client import connect
from websockets.typing import Origin

PROJECT = Path(__file__).parents[3]
PAGE, LIVE, MAIL, PRESS, UNUSED = (int(os.environ["PORTS"]) + 100 + n for n in range(5))


def blocks(guide: str, language: str) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", (PROJECT / "docs/guides" / guide).read_text(), re.DOTALL)


def shell(command: str, code: int | None = 0) -> str:
    done = subprocess.run(command, shell=True, capture_output=True, text=True, check=False)
    assert code in (None, done.returncode), done
    return done.stdout


def until(condition: Callable[[], object]) -> None:
    end = time.monotonic() + 300
    while not condition():
        assert time.monotonic() < end
        time.sleep(3)


def prepare() -> None:
    """Writes a services.yml with the camera guide's pipeline plus a live view, and the press example with shorter windows."""
    text = blocks("camera.md", "yaml")[0]
    assert len(text.splitlines()) <= 20
    file = yaml.safe_load(text.replace("8100", str(PAGE)).replace("2525", str(MAIL)))
    press = (PROJECT / "examples/press/services.yml").read_text().replace("5020", str(PRESS)).replace("every: 10s", "every: 1s")
    services = file["microservices"]
    services |= {name: yaml.safe_load(press)["microservices"][name] for name in ("press", "to-bar", "per-10s", "simulator")}
    services["to-bar"]["nextService"], services["per-10s"]["nextService"] = {"default": [{"name": "per-10s"}]}, {"default": []}
    services["live"] = {"inMemory": True, "readyMade": {"browser": {"listen": LIVE}}}
    services["gate"]["nextService"]["default"].append({"name": "live"})
    Path("services.yml").write_text(yaml.safe_dump(file, sort_keys=False))
    shutil.copytree(PROJECT / "examples/camera-watch/files", "files")
    for source in Path(shutil.copytree(PROJECT / "examples/press/simulator", "simulator")).glob("*.py"):
        source.write_text(source.read_text().replace("5020", str(PRESS)).replace("2525", str(UNUSED)))


class Mailbox(list[Any]):
    async def handle_DATA(self, _server: object, _session: object, envelope: Any) -> str:
        self.append(email.message_from_bytes(envelope.content, policy=email.policy.default))
        return "250 OK"


def check_camera() -> None:
    Controller(mails := Mailbox(), "127.0.0.1", MAIL, ready_timeout=60).start()
    until(lambda: mails)
    (jpeg,) = (part.get_content() for part in mails[0].iter_attachments())
    pixels = np.asarray(Image.open(io.BytesIO(jpeg)), int)
    for colour in (255, 0, 0), (255, 255, 0):
        assert (np.abs(pixels - colour).max(axis=2) < 70).sum() > 200
    assert jpeg in [file.read_bytes() for file in Path("../home/Data/gate_1/received").glob("*/*.jpg")]
    with connect(f"ws://127.0.0.1:{PAGE}/aion/socket", origin=Origin(page := f"http://127.0.0.1:{PAGE}"), proxy=None) as screen:
        screen.send('{"show": true}')
        url = next(found[1] for _ in range(100) if (found := re.search('"url":"([^"]+)', str(screen.recv(60)))))
    assert urllib.request.urlopen(page + url).read(2) == jpeg[:2]


def check_readings() -> None:
    export, dry_run, apply = blocks("sensor-model.md", "sh")
    until(lambda: shell("aionctl get kanban --service per-10s").count("per-10s") >= 20)
    shell(export)
    subprocess.run([sys.executable, "-c", *blocks("sensor-model.md", "python")], check=True)
    file = yaml.safe_load(Path("services.yml").read_text())
    file["microservices"] |= yaml.safe_load(*blocks("sensor-model.md", "yaml"))["microservices"]
    file["microservices"]["per-10s"]["nextService"]["default"].append({"name": "judge"})
    Path("new.yml").write_text(yaml.safe_dump(file, sort_keys=False))
    print(report := shell(dry_run, 1))
    assert re.search(r"unusual .* raised", report)
    shell(apply)
    until(lambda: '"score"' in shell("aionctl get kanban --service judge -o json", None))


if __name__ == "__main__":
    if sys.argv[1] == "prepare":
        prepare()
    else:
        check_camera()
        check_readings()
        assert not re.search("eyes|judge|guard", dead := shell("aionctl dead list")), dead
        print("Both guides work.")
