"""Makes AION store each kind of state, and exports its messages from RabbitMQ. Called by ``take``, which starts the servers.

take.py fill FILE             sends kanban to the AION of AION_HOME, stores static kanban, and writes AION's answers to FILE
take.py export STATE FOLDER   exports the queues and messages of STATE in a portable form, because RabbitMQ's data files depend on its version
"""

import base64
import json
import os
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

HERE = Path(__file__).parent
UNUSUAL = {"text": "刷 ü ✓\n", "large": 9007199254740991, "small": 1.5e-7, "nested": {"list": [1, None, True, ""]}}
# These requests are recorded from the old AION, and repeated against every later one.
QUESTIONS = [
    "/api/devices", "/api/file/revisions", "/api/kanban?limit=500", "/api/dead?queue=dead", "/api/dead?queue=unrouted",
    "/api/static/recipes", "/api/static/%E7%B1%B3",
]  # fmt: skip


def fill(file: Path) -> None:
    """Fills AION with state through its HTTP API only, and records its answers."""
    home = Path(os.environ["AION_HOME"])
    aion = (home.parent / "run/url").read_text().strip()
    token = (home / "token").read_text().strip()

    def call(path: str, method: str = "GET", body: bytes | None = None) -> bytes:
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        with urllib.request.urlopen(urllib.request.Request(aion + path, body, headers, method=method)) as answer:
            return answer.read()

    def send(service: str, **metadata: object) -> None:
        body = json.dumps({"metadata": metadata, "dataPath": "/data/press"}).encode()
        for _ in range(300):
            try:
                call(f"/api/services/{service}/1/kanban", "POST", body)
            except urllib.error.HTTPError as error:  # the service was just applied, and its queue is created a moment later
                refused = error
                time.sleep(0.2)
            else:
                return
        raise refused

    def pids() -> set[int]:
        return {instance["pid"] for service in json.loads(call("/api/services")) for instance in service["instances"] if instance.get("pid")}

    def until(path: str, count: int) -> list[dict[str, object]]:
        for _ in range(300):
            found = json.loads(call(path))
            found = found["kanban"] if isinstance(found, dict) else found
            if len(found) >= count:
                return found
            time.sleep(0.2)
        raise SystemExit(f"{path} has {len(found)} instead of {count}")

    for number in range(3):
        send("camera", key="alert", picture=number, **UNUSUAL)
    send("camera", key="default", picture=3)
    send("camera", key="away", picture=4)
    send("camera", key="default", fault="the lens is covered")
    send("sorter", key="strange", part=1)
    send("sorter", key="good", part=2)
    until("/api/dead?queue=dead", 1)
    until("/api/dead?queue=unrouted", 1)
    # Expect the finished kanban, and a receipt from the archive.
    until("/api/kanban?limit=500", 7)
    # Send enough readings at once to fill a bucket. They leave a raised alarm, an open window, a curve and a handler's state.
    send("gauge", readings=100)
    until("/api/kanban?limit=500", 300)
    for topic, value in (("recipes", 1), ("recipes", 2), ("米", 3)):
        call(f"/api/static/{urllib.parse.quote(topic)}", "POST", json.dumps({"metadata": {"recipe": value, **UNUSUAL}}).encode())
    workers = pids()
    call("/api/file", "PUT", (HERE / "resting.yml").read_bytes())
    # Wait for the old instances to exit, because they would consume the kanban that must stay queued.
    while workers & pids():
        time.sleep(0.5)
    for number in (5, 6):
        send("camera", key="default", picture=number)
    time.sleep(10)  # until the log is stored, and the instances have ended
    flow = next(kanban["flow"] for kanban in until("/api/kanban?limit=500", 7) if kanban["key"] == "alert")
    answers: dict[str, object] = {path: json.loads(call(path)) for path in [*QUESTIONS, f"/api/trace/{flow}"]}
    for revision in json.loads(call("/api/file/revisions")):
        path = f"/api/file/revisions/{revision['id']}"
        answers[path] = call(path).decode()
    file.with_name("curve.json").write_bytes(call("/api/curve?service=gauge&field=bar"))
    file.write_text(json.dumps(answers, indent=1, ensure_ascii=False) + "\n", "utf-8")


def export(state: Path, folder: Path) -> None:
    """Exports the messages of each queue in order, and the log stream from its start."""
    import pika

    settings = dict(line.split("=", 1) for line in (state / "aion.properties").read_text().splitlines() if "=" in line)
    management = urllib.parse.urlsplit(settings["aion.rabbitmq.management-url"])
    address = f"http://{management.hostname}:{management.port}/api"
    login = base64.b64encode(f"{management.username}:{management.password}".encode()).decode()

    def ask(path: str) -> dict[str, list[dict[str, Any]]]:
        with urllib.request.urlopen(urllib.request.Request(address + path, headers={"Authorization": f"Basic {login}"})) as answer:
            return json.load(answer)

    definitions = ask("/definitions/default")
    (folder / "definitions.json").write_text(json.dumps(definitions, indent=1) + "\n")
    connection = pika.BlockingConnection(pika.URLParameters(settings["aion.rabbitmq.url"]))
    with (folder / "messages.jsonl").open("w", encoding="utf-8") as out:
        for queue in definitions["queues"]:
            channel = connection.channel()
            stream = queue["arguments"].get("x-queue-type") == "stream"
            channel.basic_qos(prefetch_count=1000)
            arguments = {"x-stream-offset": "first"} if stream else {}
            for method, properties, body in channel.consume(queue["name"], arguments=arguments, inactivity_timeout=3):
                if method is None or body is None:
                    break
                told = {name: value for name, value in vars(properties).items() if value is not None}
                told.get("headers", {}).pop("x-stream-offset", None)
                message = {"queue": queue["name"], "exchange": method.exchange, "routing_key": method.routing_key, "properties": told}
                message |= {"payload": base64.b64encode(body).decode(), "payload_encoding": "base64"}
                out.write(json.dumps(message, ensure_ascii=False, default=str) + "\n")
            # Closing the channel returns the unacknowledged messages to their queue.
            channel.close()
    connection.close()


if __name__ == "__main__":
    if len(sys.argv) == 3 and sys.argv[1] == "fill":
        fill(Path(sys.argv[2]))
    elif len(sys.argv) == 4 and sys.argv[1] == "export":
        export(Path(sys.argv[2]), Path(sys.argv[3]))
    else:
        raise SystemExit(__doc__)
