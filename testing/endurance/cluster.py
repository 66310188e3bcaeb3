"""A device that runs as pods on the cluster of scripts/testing/with-cluster. The node's processes must run on this machine."""

import contextlib
import os
import socket
from functools import partial
from pathlib import Path

import plant
from device import HERE, PROJECT, Device, run, until

PODS = {
    "service-broker": "aion-servicebroker",
    "status-kanban": "aion-statuskanban",
    "kanban-replicator": "aion-kanban-replicator",
    "send-anything": "aion-sendanything",
    "data-sweeper": "aion-datasweeper",
    "avis-backend": "aion-avis",
    "rabbitmq": "rabbitmq",
    "redis": "redis-cluster",
    "store": "mongo",
}
SERVICES = "app.kubernetes.io/component=service"


def kubectl(*arguments: object) -> str:
    return run(os.environ.get("KUBECTL", "kubectl"), "-n", "prj", *arguments)


def node(*arguments: str) -> str:
    return run(Path(os.environ["AION_CLUSTER"], "node"), "master", *arguments)


def address_towards_node() -> str:
    with socket.socket(type=socket.SOCK_DGRAM) as unsent:
        unsent.connect((kubectl("get", "node", "master", "-o", "jsonpath={.status.addresses[?(@.type=='InternalIP')].address}"), 1))
        return str(unsent.getsockname()[0])


def relay(local_port: int, service: str, port: int) -> None:
    """Forwards a local port to a Service. Unlike `kubectl port-forward`, the relay survives a restart of the pod."""
    address = until(f"{service} exists", lambda: kubectl("get", "service", service, "-o", "jsonpath={.spec.clusterIP}"))
    plant.Counterpart("127.0.0.1", local_port, partial(plant.link, port, host=address))


class Cluster(Device):
    parts = tuple(PODS)

    def __init__(self, folder: Path, ports: int) -> None:
        self.folder = self.backups = folder
        self.host, self.port, self.inlet = address_towards_node(), ports + 80, ports + 1
        self.home = Path(os.environ["KUBECONFIG"]).parent / "nodes/master/var/lib/aion/prj"
        if not self.home.is_dir():
            raise SystemExit(f"The test needs a node on this machine, with AION's folder at {self.home}.")
        self.handler = {"always": True, "startup": True, "fromFolder": True, "command": ["python3", "-c", (HERE / "tally.py").read_text()]}

    def start(self, file: str) -> None:
        relay(self.port, "aion-avis", 11085)
        until("the file is applied", lambda: self.apply(file))
        relay(self.inlet, "inlet-001-srv", self.inlet)

    def stop(self) -> None:
        (self.folder / "events.log").write_text(kubectl("get", "pods") + kubectl("events"))
        node("exec", "cp", "-r", "/var/log/pods", str(self.folder))

    def aionctl(self, *arguments: object, typed: str = "") -> str:
        return run(PROJECT / "scripts/aionctl", "-n", "prj", *arguments, typed=typed)

    def redis(self, *command: str, admin: bool = False) -> str:
        url = kubectl("get", "secret", "aion-redis", "-o", "go-template={{base64decode .data.url}}") if admin else "redis://redis-cluster"
        return kubectl("exec", "redis-cluster-0", "--", "redis-cli", "-e", "-u", url.replace("redis-cluster", "127.0.0.1"), *command)

    def pids(self, part: str) -> list[int]:
        label = f"app.kubernetes.io/name={PODS[part]}" if part in PODS else f"aion.io/service={part}"
        containers = kubectl("get", "pods", "-l", label, "-o", "jsonpath={.items[*].status.containerStatuses[*].containerID}").split()
        found = []
        for groups in Path("/proc").glob("[0-9]*/cgroup"):
            with contextlib.suppress(OSError):  # the process has exited
                if any(container.split("://")[1] in groups.read_text() for container in containers):
                    found.append(int(groups.parent.name))
        return found

    def revive(self, part: str) -> None:
        """Does nothing, because the kubelet restarts the part."""

    def reboot(self) -> None:
        node("kill")
        node("start")
        until("AION starts", lambda: self.call("GET", "/services", seconds=10))

    def reinstall(self) -> None:
        kubectl("rollout", "restart", "deployments", "-l", SERVICES)
        kubectl("rollout", "status", "deployments", "-l", SERVICES)
