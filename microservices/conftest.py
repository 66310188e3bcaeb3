"""Test fixtures that start a built-in connector as AION does, on its own virtual host, with its remote systems on loopback."""

import base64
import contextlib
import ctypes
import gzip
import json
import os
import secrets
import shutil
import signal
import socket
import struct
import subprocess
import threading
import time
import urllib.request
from pathlib import Path
from urllib.parse import urlsplit

import pika
import pytest
from aion import ids

pytest.register_assert_rewrite("tests.contract", "tests.machine_contract")

WAIT_SECONDS = 180.0  # the timeout for an expected event; generous, because the machine may be busy
# The range lies above the ports of the Java tests, which run concurrently, and below the system's ephemeral ports. Each port is used once,
# and parallel test processes get separate ranges.
FIRST_PORT = 30_000 + 500 * int(os.environ.get("AION_TEST_SLOT", "0"))
PORTS = iter(secrets.SystemRandom().sample(range(FIRST_PORT, FIRST_PORT + 500), 500))


def until(condition, what=""):
    """Polls the condition and returns its first truthy value."""
    deadline = time.monotonic() + WAIT_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, f"waited in vain for {what or condition}"
        time.sleep(0.02)
    return result


def free_port():
    while True:
        port = next(PORTS)
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            return port


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def require_program(name, package, *folders):
    """Returns the path of a program, or skips the test if it is not installed."""
    found = shutil.which(name, path=os.pathsep.join([*map(str, folders), os.environ["PATH"], "/usr/sbin"]))
    return found or pytest.skip(f"left out: there is no {name} (sudo apt-get install {package})")


def npm_package(package):
    """Installs NAME@VERSION once and returns its `node_modules` folder. Skips the test if npm fails."""
    folder = Path(os.environ["AION_READY_MADE_HOME"]) / "tests" / package
    install = [require_program("npm", "npm"), "install", "--silent", "--ignore-scripts", "--no-audit", "--prefix", folder, package]
    if not (folder / "package-lock.json").exists() and subprocess.run(install, check=False).returncode:
        pytest.skip(f"left out: npm can't install {package}")
    return folder / "node_modules"


def java_program(source, artifact):
    """Returns the command that runs a Java source file with GROUP:NAME:VERSION, which it downloads once. Skips the test if Maven fails."""
    folder = Path(os.environ["AION_READY_MADE_HOME"]) / "tests" / artifact.replace(":", "-")
    java = require_program("java", "default-jdk-headless")
    if not (folder / "lib").exists():
        coordinates = "<groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version>".format
        dependencies = f"<dependencies><dependency>{coordinates(*artifact.split(':'))}</dependency></dependencies>"
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "pom.xml").write_text(f"<project><modelVersion>4.0.0</modelVersion>{coordinates('test', 'test', 1)}{dependencies}</project>")
        download = [require_program("mvn", "maven"), "-q", "-B", "dependency:copy-dependencies", "-DoutputDirectory=partial"]
        if subprocess.run(download, cwd=folder, check=False).returncode:
            pytest.skip(f"left out: Maven can't download {artifact}")
        (folder / "partial").rename(folder / "lib")
    return [java, "-XX:TieredStopAtLevel=1", "-cp", folder / "lib" / "*", source]


@contextlib.contextmanager
def server(command, ready, stop=signal.SIGKILL, **options):
    """Runs the command during the `with` block, which starts once `ready()` is true. `stop` is the signal that ends the process."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, **options) as process:
        try:
            until(lambda: process.poll() is not None or ready(), command[0])
            assert process.poll() is None, f"{command} has ended"
            yield
        finally:
            process.send_signal(stop)


@contextlib.contextmanager
def redis_server(folder):
    """Runs an empty Redis in the folder during the `with` block, and yields its port."""
    port = free_port()
    command = [require_program("redis-server", "redis-server"), "--bind", "127.0.0.1", "--port", str(port), "--save", ""]
    with server(command, lambda: is_listening(port), cwd=folder):
        yield port


@contextlib.contextmanager
def simulator(name):
    """Runs the connector's machine simulator and yields its port."""
    port = free_port()
    with server([Path(__file__).with_name("run"), "--simulate", name, str(port)], lambda: is_listening(port)):
        yield port


def unplug(connection):
    """Drops all packets to this socket, like an unplugged cable. Returns a function that tells whether the peer still retransmits."""
    # The BPF instruction "return 0", and the socket option SO_ATTACH_FILTER.
    drop_all, attach_filter = ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0)), 26
    ends = [f"0100007F:{port:04X}" for _, port in (connection.getpeername(), connection.getsockname())]
    connection.setsockopt(socket.SOL_SOCKET, attach_filter, struct.pack("HP", 1, ctypes.addressof(drop_all)))
    # Columns 1 and 2 hold a socket's local and remote address. Column 4 starts with the number of unacknowledged bytes.
    return lambda: any(row[1:3] == ends and int(row[4][:8], 16) for row in map(str.split, Path("/proc/net/tcp").read_text().splitlines()))


class Proxy:
    """A TCP proxy whose connections a test can cut."""

    def __init__(self, port, host="127.0.0.1"):
        self._target = (host, port)
        # The port is fixed, because Linux would release an ephemeral port when `refusing` shuts the listener down.
        self._listener = socket.create_server(("127.0.0.1", free_port()))
        self._sockets = []
        self.port = self._listener.getsockname()[1]
        self.is_unreachable = False
        """If True, each new connection is closed immediately."""
        self.cut_after = None
        """A predicate on the client's data. On a match, the server receives the data but its response is lost."""
        self.drop_when = None
        """Like `cut_after`, but the data never reaches the server."""
        self.before_answer = None
        """Called with the client's socket before each response is forwarded."""
        # The number of connections that `cut_after` or `drop_when` has cut.
        self.cuts = 0
        # The number of connections that were closed because of `is_unreachable`.
        self.refused = 0
        self._accept_thread = self._start_accepting()

    @contextlib.contextmanager
    def refusing(self):
        """Refuses connections for the duration of the `with` block."""
        self._shut_down(self._listener)
        self._accept_thread.join()
        self.cut()
        yield
        self._listener.listen()
        self._accept_thread = self._start_accepting()

    def cut(self):
        sockets, self._sockets = self._sockets, []
        self._shut_down(*sockets)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self._shut_down(self._listener)
        self._listener.close()
        self.cut()

    def _start_accepting(self):
        thread = threading.Thread(target=self._accept, daemon=True)
        thread.start()
        return thread

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                client = self._listener.accept()[0]
                if self.is_unreachable:
                    self.refused += 1
                    client.close()
                    continue
                upstream, cut_pending = socket.create_connection(self._target), threading.Event()
                self._sockets += [client, upstream]
                for source, sink in ((client, upstream), (upstream, client)):
                    sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self._copy, args=(source, sink, source is client, cut_pending), daemon=True).start()

    def _copy(self, source, sink, from_client, cut_pending):
        """Forwards one direction of a connection. `cut_pending` is set when `cut_after` matches, so that the next response cuts it."""
        with contextlib.suppress(OSError):
            while data := source.recv(65_536):
                if from_client and self.drop_when and self.drop_when(data):
                    self.cuts += 1
                    break
                if from_client and not cut_pending.is_set() and self.cut_after and self.cut_after(data):
                    self.cuts += 1
                    cut_pending.set()
                if cut_pending.is_set() and not from_client:
                    break
                if not from_client and self.before_answer:
                    self.before_answer(sink)
                sink.sendall(data)
        self._shut_down(source, sink)

    def _shut_down(self, *sockets):
        for connection in sockets:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)


def every_nth(nth, marker):
    """Returns a predicate for `Proxy.cut_after` that matches every nth packet containing `marker`."""
    seen = []
    return lambda data: marker in data and (seen.append(1) or len(seen) % nth == 0)


class Device:
    """Stands in for AION: creates the queue, exchange, dead-letter queue and process of a microservice named `a`."""

    def __init__(self, url, management, home):
        self.home = home
        self.data = home / "Data" / "a_1"
        self._management = management
        self._vhost = f"ready-made-{secrets.token_hex(4)}"
        self._manage("PUT")
        self.url = urlsplit(url)._replace(path=f"/{self._vhost}").geturl()
        self._connection = pika.BlockingConnection(pika.URLParameters(self.url + "?heartbeat=0"))
        self.channel = self._connection.channel()
        self.channel.confirm_delivery()
        self.channel.queue_declare("before.a.001", durable=True, arguments={"x-queue-type": "quorum", "x-single-active-consumer": True})
        for exchange in ("after.a", "dead"):
            self.channel.exchange_declare(exchange, "topic", durable=True)
        for queue, exchange, key in (("out", "after.a", "default.1"), ("progress", "after.a", "kanban.progress.1"), ("dead", "dead", "#")):
            self.channel.queue_declare(queue, durable=True)
            self.channel.queue_bind(queue, exchange, key)
        self.channel.queue_declare("receipts", durable=True)
        self.channel.queue_bind("receipts", "after.a", "kanban.receipt.1")
        self.process = None

    def start(self, name, settings, url=None):
        variables = {"AION_AMQP_URL": url or self.url, "SERVICE_NAME": "a", "DEVICE_NAME": self._vhost, "AION_HOME": str(self.home)}
        variables |= {"AION_READY_MADE": json.dumps(settings), "no_proxy": "*"}
        with open(self.home / "output", "ab") as output:
            self.process = subprocess.Popen([Path(__file__).with_name("run"), name], env=os.environ | variables, stdout=output, stderr=output)

    def stop(self):
        self.process.terminate()
        assert self.process.wait(WAIT_SECONDS) == 0

    def kill(self):
        self.process.kill()
        self.process.wait()

    @property
    def log(self):
        return (self.home / "output").read_text()

    @property
    def resident_mib(self):
        return int(Path(f"/proc/{self.process.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 2**20

    def await_log(self, words):
        """Waits until the microservice has logged these words."""
        until(lambda: words in self.log, f"'{words}' in the log")

    def put(self, metadata, id=None, headers=None, **fields):
        """Sends a kanban to the microservice and returns its id."""
        id = id or ids.first_id(time.time_ns() // 1000)
        properties = pika.BasicProperties(content_type="application/json", message_id=id, app_id="sensor", delivery_mode=2, headers=headers)
        self.channel.basic_publish("", "before.a.001", json.dumps({"metadata": metadata, **fields}), properties)
        return id

    def take(self, queue="out"):
        """Waits for the next kanban that the microservice sends."""
        return json.loads(self._next(queue)[2])

    def take_with_headers(self):
        _, properties, body = self._next("out")
        return json.loads(body), properties.headers

    def take_where(self, condition):
        """Returns the metadata of the next kanban that meets the condition."""
        return until(lambda: condition(metadata := self.take()["metadata"]) and metadata)

    def await_outage_report(self, words, level="outage"):
        """Waits for a report of this level containing `words` or, if `words` is empty, for the report that ends the problem."""
        until(lambda: (report := self.take("progress"))["parent"] == level and (words in report["text"] if words else not report["text"]))

    def take_dead(self):
        """Returns the id and reason of the next dead-lettered kanban."""
        properties = self._next("dead")[1]
        return properties.message_id, properties.headers["aion-dead-reason"]

    def take_dead_cause(self):
        """Returns the code that the next dead-lettered kanban records as its cause."""
        return self._next("dead")[1].headers.get("aion-dead-cause")

    def await_handled(self, id):
        """Waits until the microservice has delivered this kanban, and therefore all earlier ones."""
        body = b""
        while id.encode() not in body:
            _, properties, body = self._next("receipts")
            if properties.content_type.endswith("+gzip"):
                body = gzip.decompress(body)

    def count(self, queue):
        return self.channel.queue_declare(queue, passive=True).method.message_count

    def close(self):
        if self.process:
            self.kill()
            print(self.log)  # pytest shows it if the test has failed
        self._connection.close()
        self._manage("DELETE")

    def _next(self, queue):
        return until(lambda: (message := self.channel.basic_get(queue, auto_ack=True))[0] and message, f"a message in {queue}")

    def _manage(self, method):
        user, _, host = self._management.partition("://")[2].rpartition("@")
        headers = {"Authorization": "Basic " + base64.b64encode(user.encode()).decode(), "Content-Type": "application/json"}
        urllib.request.urlopen(
            urllib.request.Request(f"http://{host}/api/vhosts/{self._vhost}", None, headers, method=method), timeout=WAIT_SECONDS
        ).close()


@pytest.fixture
def device(tmp_path):
    url, management = os.environ.get("AION_TEST_RABBITMQ"), os.environ.get("AION_TEST_RABBITMQ_MANAGEMENT")
    if not url or not management:
        pytest.skip("left out: AION_TEST_RABBITMQ and AION_TEST_RABBITMQ_MANAGEMENT are not set")
    with contextlib.closing(Device(url, management, tmp_path)) as stand_in:
        yield stand_in


@pytest.fixture(scope="session")
def certificate(tmp_path_factory):
    """Returns the paths of a self-signed certificate for 127.0.0.1 and of its key."""
    folder = tmp_path_factory.mktemp("tls")
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
    usage = "-addext keyUsage=digitalSignature,keyCertSign -out cert.pem -keyout key.pem"
    subprocess.run([require_program("openssl", "openssl"), *request.split(), *usage.split()], cwd=folder, check=True, capture_output=True)
    return folder / "cert.pem", folder / "key.pem"
