"""Three nodes on loopback, each with RabbitMQ, Redis, Sentinel and MongoDB, and a load balancer in front of RabbitMQ."""

import base64
import contextlib
import itertools
import json
import os
import re
import socket
import subprocess
import threading
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from pymongo import MongoClient
from pymongo.errors import PyMongoError

NODES = range(3)
# Node n listens on each of these ports plus n. The load balancer uses the first two plus BALANCER.
AMQP, MANAGEMENT, STREAM, ERLANG, REDIS, SENTINEL, MONGODB, METRICS = range(18010, 18090, 10)
BALANCER = 9
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def await_true(what: str, test: Callable[[], object], seconds: float = 300) -> None:
    """Polls until the test returns a true value. A server that does not answer counts as false."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError, subprocess.SubprocessError, PyMongoError):
            if test():
                return
        time.sleep(1)
    raise SystemExit(f"FAILED: not within {seconds} s: {what}")


def in_background(function: Callable[..., object], *arguments: object) -> None:
    """Runs a function on a thread that ends with the process."""
    threading.Thread(target=function, args=arguments, daemon=True).start()


def call(url: str, body: object = None, method: str | None = None, timeout: float = 10) -> Any:
    """Sends JSON as RabbitMQ's administrator, and returns the parsed response."""
    headers = {"Content-Type": "application/json", "Authorization": "Basic " + base64.b64encode(b"admin:admin").decode()}
    request = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), headers, method=method)
    with OPENER.open(request, timeout=timeout) as response:
        return json.loads(response.read() or "null")


def manage(path: str, body: object = None, node: int = 0) -> Any:
    """Reads a resource of RabbitMQ's management API, or creates it from the body."""
    return call(f"http://127.0.0.1:{MANAGEMENT + node}/api{path}", body, "GET" if body is None else "PUT")


def redis_cli(port: int, *words: str) -> str:
    """Returns the output of a Redis command."""
    return subprocess.check_output(["redis-cli", "-p", str(port), *words], text=True, timeout=10, stderr=subprocess.STDOUT)


def mongodb_command(node: int, name: str, argument: object = 1) -> Any:
    """Returns the result of an administrative command on one member of the replica set."""
    with MongoClient("127.0.0.1", MONGODB + node, directConnection=True, timeoutMS=30_000) as client:
        return client.admin.command(name, argument)


class Servers:
    """Runs the three nodes. The RabbitMQ user `team` is only a policymaker of the virtual host `plant`."""

    def __init__(self, folder: Path) -> None:
        """Starts all servers, and waits until they work together."""
        self.in_service = set(NODES)
        """The nodes to which the load balancer sends new connections."""
        self._folder = folder
        self._groups: dict[int, list[int]] = {node: [] for node in NODES}
        subprocess.run(["epmd", "-daemon"], check=True)
        for node in NODES:
            self._start_node(node)
            await_true(f"RabbitMQ {node} starts", lambda node=node: manage("/overview", node=node))  # type: ignore[misc]
        manage("/vhosts/plant", {})
        manage("/users/team", {"password": "team", "tags": "management,policymaker"})
        manage("/permissions/plant/team", {"configure": ".*", "write": ".*", "read": ".*"})
        members = [{"_id": node, "host": f"127.0.0.1:{MONGODB + node}"} for node in NODES]
        await_true("MongoDB starts", lambda: mongodb_command(0, "replSetInitiate", {"_id": "plant", "members": members}))
        for port in AMQP, MANAGEMENT:
            in_background(self._balance, port)
        self.await_complete()

    def signal(self, node: int, number: int) -> None:
        """Sends a signal to all servers of a node."""
        for group in self._groups[node]:
            os.killpg(group, number)

    def primary(self) -> int:
        """Returns the node that has the Redis primary."""
        sentinel = SENTINEL + min(self.in_service)
        return int(redis_cli(sentinel, "sentinel", "get-master-addr-by-name", "plant").split()[1]) - REDIS

    def await_complete(self) -> None:
        """Waits until the servers can lose a node again."""
        await_true("RabbitMQ has three nodes", lambda: all(_sees_all_nodes(node) for node in NODES))
        # A node that was frozen counts as running at once, but its replicas of the queues may need minutes to catch up.
        reached = [entry for node in NODES for entry in _commit_indexes(node).items()]
        await_true("RabbitMQ's replicas catch up", lambda: all(_has_reached(node, reached) for node in NODES))
        await_true("Redis has two replicas", lambda: redis_cli(REDIS + self.primary(), "info").count("state=online") == len(NODES) - 1)
        await_true("Sentinel can fail over", lambda: all(_can_fail_over(node) for node in NODES))
        await_true("MongoDB has two secondaries", lambda: _mongodb_states() == ["PRIMARY", "SECONDARY", "SECONDARY"])

    def _start_node(self, node: int) -> None:
        home = self._folder / f"node{node}"
        home.mkdir()
        (home / "plugins").write_text("[rabbitmq_management,rabbitmq_prometheus,rabbitmq_stream].\n")
        (home / "rabbitmq.conf").write_text(
            f"listeners.tcp.1 = 127.0.0.1:{AMQP + node}\nstream.listeners.tcp.1 = 127.0.0.1:{STREAM + node}\n"
            f"management.tcp.ip = 127.0.0.1\nmanagement.tcp.port = {MANAGEMENT + node}\n"
            f"prometheus.tcp.ip = 127.0.0.1\nprometheus.tcp.port = {METRICS + node}\n"
            "default_user = admin\ndefault_pass = admin\nnet_ticktime = 10\ncluster_formation.peer_discovery_backend = classic_config\n"
            + "".join(f"cluster_formation.classic_config.nodes.{peer + 1} = node{peer}@localhost\n" for peer in range(node + 1))
        )
        replica_of = f"replicaof 127.0.0.1 {REDIS}\n" if node else ""
        (home / "redis.conf").write_text(f"bind 127.0.0.1\nport {REDIS + node}\nappendonly yes\n{replica_of}")
        (home / "sentinel.conf").write_text(
            f"bind 127.0.0.1\nport {SENTINEL + node}\nsentinel monitor plant 127.0.0.1 {REDIS} 2\n"
            "sentinel down-after-milliseconds plant 5000\nsentinel failover-timeout plant 10000\n"
        )
        environment = os.environ | {
            "HOME": str(home),
            "RABBITMQ_NODENAME": f"node{node}@localhost",
            "RABBITMQ_CONF_ENV_FILE": os.devnull,
            "RABBITMQ_CONFIG_FILE": str(home / "rabbitmq.conf"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(home / "plugins"),
            "RABBITMQ_MNESIA_BASE": str(home),
            "RABBITMQ_LOG_BASE": str(home),
            "RABBITMQ_DIST_PORT": str(ERLANG + node),
            # Without busy waiting, because all nodes share this machine's cores.
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "-setcookie test +S 1 +sbwt none +sbwtdcpu none +sbwtdio none -kernel net_setuptime 2",
        }
        (home / "mongodb").mkdir()
        mongod = ["mongod", "--replSet", "plant", "--port", str(MONGODB + node), "--dbpath", "mongodb", "--nounixsocket"]
        for name, *arguments in ["rabbitmq-server"], ["redis-server", "./redis.conf"], ["redis-server", "./sentinel.conf", "--sentinel"], mongod:
            with (home / "output.log").open("a") as log:
                process = subprocess.Popen([name, *arguments], cwd=home, env=environment, stdout=log, stderr=log, start_new_session=True)
            self._groups[node].append(process.pid)

    def _balance(self, port: int) -> None:
        with socket.create_server(("127.0.0.1", port + BALANCER)) as listener:
            for node in itertools.cycle(NODES):
                if node in self.in_service:
                    in_background(_forward, listener.accept()[0], port + node)


def _sees_all_nodes(node: int) -> bool:
    return sum(peer["running"] for peer in manage("/nodes?columns=running", node=node)) == len(NODES)


def _commit_indexes(node: int) -> dict[str, int]:
    """Returns the position in the Raft log of each quorum queue that the node knows to be committed."""
    with OPENER.open(f"http://127.0.0.1:{METRICS + node}/metrics/detailed?family=ra_metrics", timeout=10) as response:
        rows = re.findall(r'raft_commit_index\{.*queue="([^"]+)".*\} (\d+)', response.read().decode())
    return {queue: int(index) for queue, index in rows}


def _has_reached(node: int, positions: list[tuple[str, int]]) -> bool:
    indexes = _commit_indexes(node)
    return all(indexes.get(queue, 0) >= index for queue, index in positions)


def _mongodb_states() -> list[str]:
    return sorted(member["stateStr"] for member in mongodb_command(0, "replSetGetStatus")["members"])


def _can_fail_over(node: int) -> bool:
    # A Sentinel that was frozen refuses to act for 30 s, in its TILT mode.
    info = redis_cli(SENTINEL + node, "info")
    return "sentinel_tilt:0" in info and "status=ok" in info and "slaves=2,sentinels=3" in info


def _forward(client: socket.socket, port: int) -> None:
    with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", port)) as server:
        in_background(_copy, client, server)
        _copy(server, client)


def _copy(source: socket.socket, sink: socket.socket) -> None:
    with contextlib.suppress(OSError):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while data := source.recv(65536):
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_RDWR)
