"""Direct methods. Each call starts a flow, and the first kanban of that flow to come back becomes the response."""

import json
import queue
import threading
from collections.abc import Callable
from concurrent.futures import Future, wait
from urllib.parse import quote

import aion
from readymade import template
from readymade.mqtt_connection import Connection

CALLS = "$iothub/methods/POST/"
MAX_ANSWER = 128 * 1024
MAX_OPEN = 100  # unanswered calls to remember; the hub does not report when a caller times out
CONFIRM_LIMIT = 2.0  # the wait for RabbitMQ to confirm a call's kanban, since the response can arrive first


class Methods:
    """Tracks the method calls that have not been answered yet."""

    def __init__(self) -> None:
        self._open: dict[str, Future[str]] = {}
        self._lock = threading.Lock()
        self._unknown: queue.SimpleQueue[tuple[str, str]] = queue.SimpleQueue()

    def called(self, request: str, begin: Callable[[], Future[str]]) -> Future[str]:
        """Starts the flow for a call. `begin` returns a future of the flow's id, which completes when RabbitMQ confirms the kanban.

        The lock ensures that the call is recorded before its response is handled.
        """
        with self._lock:
            flow = self._open[request] = begin()
            if len(self._open) > MAX_OPEN:
                del self._open[next(iter(self._open))]
        return flow

    def request_of(self, work: aion.Work) -> str:
        """Returns the request id of the call that this kanban answers, or an empty string."""
        with self._lock:
            calls = dict(self._open)
        confirmed = wait(calls.values(), CONFIRM_LIMIT).done
        return next((request for request, flow in calls.items() if flow in confirmed and not flow.exception() and flow.result() == work.flow), "")

    def answer(self, connection: Connection, request: str, work: aion.Work) -> None:
        """Sends the kanban's metadata as the response, with the status taken from `azure.status`.

        If the response is invalid, sends status 500 to the caller and raises GiveUp.
        """
        fields = dict(work.kanban.metadata)
        azure = fields.pop("azure", None)
        status = azure.get("status", 200) if isinstance(azure, dict) else 200
        body, fault = template.as_text(fields).encode(), ""
        if isinstance(status, bool) or status not in range(1000):
            fault = "the answer's azure.status is not a whole number from 0 to 999"
        elif len(body) > MAX_ANSWER:
            fault = f"the answer has {len(body)} bytes, but a method may answer with {MAX_ANSWER}"
        _respond(connection, request, *((500, _error(fault)) if fault else (int(status), body)))
        with self._lock:
            self._open.pop(request, None)
        if fault:
            raise aion.GiveUp(fault)

    def unknown(self, request: str, name: str) -> None:
        """Records a call to a method that is not listed in the settings."""
        self._unknown.put((request, name))

    def refuse_unknown(self, connection: Connection) -> None:
        """Answers the recorded calls to unknown methods with status 404."""
        while not self._unknown.empty():
            request, name = self._unknown.get()
            _respond(connection, request, 404, _error(f"this device has no method '{name}'"))


def _error(sentence: str) -> bytes:
    return json.dumps({"error": sentence}).encode()


def _respond(connection: Connection, request: str, status: int, body: bytes) -> None:
    connection.publish(f"$iothub/methods/res/{status}/?$rid={quote(request, safe='')}", body, 1, False)
