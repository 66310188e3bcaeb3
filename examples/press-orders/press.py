"""A simulated press: press.py PORT RESULT_URL. It takes jobs over HTTP, works on one at a time, and reports each result."""

import json
import queue
import sys
import threading
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

SECONDS_PER_PART = 0.02
# The press reports one scrap part for this many good parts.
PARTS_PER_SCRAP = 40

jobs: queue.Queue[dict[str, Any]] = queue.Queue()


class JobHandler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        jobs.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: Any) -> None:
        pass


def report(url: str, result: dict[str, Any]) -> None:
    while True:
        try:
            urllib.request.urlopen(url, json.dumps(result).encode(), timeout=30).close()
            return
        except OSError:
            time.sleep(1)


def main(port: str, result_url: str) -> None:
    threading.Thread(target=HTTPServer(("127.0.0.1", int(port)), JobHandler).serve_forever, daemon=True).start()
    handled_orders = set()
    while job := jobs.get():
        # Skip duplicates, because AION delivers at least once.
        if job["order"] not in handled_orders:
            handled_orders.add(job["order"])
            print(f"presses {job['quantity']} {job['unit']} for order {job['order']}", flush=True)
            time.sleep(job["quantity"] * SECONDS_PER_PART)
            report(result_url, {"order": job["order"], "unit": job["unit"], "good": job["quantity"], "scrap": job["quantity"] // PARTS_PER_SCRAP})


if __name__ == "__main__":
    main(*sys.argv[1:])
