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

CALLS_TOPIC = "$iothub/methods/POST/"
MAX_RESPONSE_BYTES = 128 * 1024
MAX_OPEN_CALLS = 100  # unanswered calls to remember; the hub does not report when a caller times out
CONFIRM_TIMEOUT_SECONDS = 2.0  # the wait for RabbitMQ to confirm a call's kanban; the kanban with the response can arrive before that


class DirectMethods:
    """Tracks the method calls that have not been answered yet."""

    def __init__(self) -> None:
        self._open_calls: dict[str, Future[str]] = {}
        self._lock = threading.Lock()
        self._unknown_calls: queue.SimpleQueue[tuple[str, str]] = queue.SimpleQueue()

    def begin_call(self, request_id: str, begin: Callable[[], Future[str]]) -> Future[str]:
        """Starts the flow for a call. `begin` returns a future of the flow's id, which completes when RabbitMQ confirms the kanban.

        The lock ensures that the call is recorded before its response is handled.
        """
        with self._lock:
            flow = self._open_calls[request_id] = begin()
            if len(self._open_calls) > MAX_OPEN_CALLS:
                del self._open_calls[next(iter(self._open_calls))]
        return flow

    def request_id_of(self, work: aion.Work) -> str:
        """Returns the request id of the call that this kanban answers, or an empty string."""
        with self._lock:
            calls = dict(self._open_calls)
        confirmed = wait(calls.values(), CONFIRM_TIMEOUT_SECONDS).done
        return next(
            (request_id for request_id, flow in calls.items() if flow in confirmed and not flow.exception() and flow.result() == work.flow), ""
        )

    def answer(self, connection: Connection, request_id: str, work: aion.Work) -> None:
        """Sends the kanban's metadata as the response, with the status taken from `azure.status`.

        If the response is invalid, sends status 500 to the caller and raises GiveUp.
        """
        fields = dict(work.kanban.metadata)
        azure = fields.pop("azure", None)
        status = azure.get("status", 200) if isinstance(azure, dict) else 200
        body, problem = template.as_text(fields).encode(), ""
        if isinstance(status, bool) or status not in range(1000):
            problem = "azure.status in the method response is not a whole number from 0 to 999"
        elif len(body) > MAX_RESPONSE_BYTES:
            problem = f"the method response has {len(body)} bytes, but the limit is {MAX_RESPONSE_BYTES}"
        _respond(connection, request_id, *((500, _error_body(problem)) if problem else (int(status), body)))
        with self._lock:
            self._open_calls.pop(request_id, None)
        if problem:
            raise aion.GiveUp(problem)

    def record_unknown(self, request_id: str, name: str) -> None:
        """Records a call to a method that is not listed in the settings."""
        self._unknown_calls.put((request_id, name))

    def refuse_unknown(self, connection: Connection) -> None:
        """Answers the recorded calls to unknown methods with status 404."""
        while not self._unknown_calls.empty():
            request_id, name = self._unknown_calls.get()
            _respond(connection, request_id, 404, _error_body(f"this device has no method '{name}'"))


def _error_body(message: str) -> bytes:
    return json.dumps({"error": message}).encode()


def _respond(connection: Connection, request_id: str, status: int, body: bytes) -> None:
    # QoS 1, not retained.
    connection.publish(f"$iothub/methods/res/{status}/?$rid={quote(request_id, safe='')}", body, 1, False)
