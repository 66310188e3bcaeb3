"""Tests that a connector ends itself when its pod is deleted, against a fake Kubernetes API.

The connector must have its pod confirmed every VALID_SECONDS, or SIGALRM kills it. A new pod waits longer than that before it runs, so that two pods
never run at once. In the state "silent", the API does not respond.
"""

import http.server
import json
import os
import signal
import ssl
import subprocess
import sys
import threading

import pytest

VALID_SECONDS = 2
CONNECTOR = f"""
import pathlib, sys, threading
from readymade.pod_guard import guard_pod
guard_pod(sys.argv[1], pathlib.Path(sys.argv[2]), {VALID_SECONDS})
print("runs", flush=True)
threading.Event().wait()
"""


class Api(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        name = self.path.removeprefix("/api/v1/namespaces/prj/pods/")
        state = self.server.pods.get(name, "deleted") if self.headers["Authorization"] == "Bearer made-up" else "deleted"
        if state == "silent":
            self.rfile.read()
            return
        self.send_response(404 if state == "deleted" else 200)
        self.end_headers()
        self.wfile.write(json.dumps({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"} if state == "terminating" else {}}).encode())


@pytest.fixture
def cluster(certificate, tmp_path):
    """Returns the pods' states by name, and a function that starts the process of a pod."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*certificate)
    for name, text in {"ca.crt": certificate[0].read_text(), "namespace": "prj", "token": "made-up"}.items():
        (tmp_path / name).write_text(text)
    processes = []
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Api) as api:
        api.socket, api.pods = tls.wrap_socket(api.socket, server_side=True), {}
        threading.Thread(target=api.serve_forever, daemon=True).start()
        variables = {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": str(api.server_port), "PYTHONPATH": os.pathsep.join(sys.path)}

        def start(pod):
            processes.append(subprocess.Popen([sys.executable, "-c", CONNECTOR, pod, tmp_path], env=variables, stdout=subprocess.PIPE, text=True))
            return processes[-1]

        yield api.pods, start
        for process in processes:
            process.kill()
            process.communicate()
        api.shutdown()


@pytest.mark.parametrize("state", ["deleted", "terminating", "silent"])
def test_old_pod_exits_before_its_successor_runs(cluster, state):
    pods, start = cluster
    pods["old"] = "running"
    old = start("old")
    assert old.stdout.readline() == "runs\n"
    assert old.poll() is None

    pods.update(old=state, new="running")
    assert start("new").stdout.readline() == "runs\n"
    assert old.poll() == -signal.SIGALRM


def test_a_deleted_pod_that_its_kubelet_restarts_never_runs(cluster):
    _, start = cluster
    old = start("old")
    assert old.stdout.read() == ""
    assert old.wait() == -signal.SIGALRM
