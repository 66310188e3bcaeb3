"""Asks Azure's Device Provisioning Service (DPS) for the device's hub, and stores the answer."""

import contextlib
import json
import queue
import time
import uuid
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from identity import DeviceRefused, Identity
from options import Options
from paho.mqtt.client import MQTTMessage
from readymade.mqtt_connection import Connection
from readymade.retry import LONGEST_ASKED, TIMEOUT, TryLater, log, one_line
from topics import name_and_request, properties_of

GLOBAL_URL = "mqtts://global.azure-devices-provisioning.net"
TOPICS = "$dps/registrations/"
POLL = 3  # applies unless the service asks for another interval
REGISTRATION_TIMEOUT = 120
UNREACHABLE = 600  # if connections fail for this long, the device registers again, because its hub may have been deleted


class Assignment(NamedTuple):
    """The host name of a hub, and the device's id there."""

    hub: str
    device: str


class Provisioning:
    """Caches the assigned hub and registers only when necessary, as Microsoft advises. A restart then works while DPS is unreachable."""

    def __init__(self, settings: Options, identity: Identity, file: Path) -> None:
        self.url = settings.get("provisioningUrl", GLOBAL_URL)
        self._identity, self._file, self._id = identity, file, settings["registrationId"]
        self._resource = f"{settings['idScope']}/registrations/{self._id}"
        self._assignment: Assignment | None = None
        self._failing_since: float | None = None
        self._due, self._not_before, self._pause, self._failure = False, 0.0, 1.0, ""
        # Load the stored assignment. Ignore a file that is missing, damaged or for another registration.
        with contextlib.suppress(OSError, ValueError, LookupError, TypeError):
            self._assignment = Assignment(*json.loads(file.read_bytes())[self._resource])

    def assignment(self) -> Assignment:
        """Returns the assignment, after registering if that is due. If registering fails, returns the previous one or raises TryLater."""
        if (self._due or not self._assignment) and time.monotonic() >= self._not_before:
            # Back off exponentially, even after a success: Azure bills each registration, and the hub may refuse a disabled device for
            # months.
            wait = self._pause = min(self._pause * 2, UNREACHABLE)
            try:
                self._store(self._register())
                self._due, self._failure = False, ""
            except TryLater as failure:
                self._failure, wait = str(failure), max(wait, min(failure.seconds, LONGEST_ASKED))
            self._not_before = time.monotonic() + wait
        if not self._assignment:
            raise TryLater(self._failure)
        return self._assignment

    def hub_failed(self, failure: TryLater) -> TryLater:
        """Records a failed connection to the hub, which may make a new registration due. Returns the failure to report."""
        self._failing_since = self._failing_since or time.monotonic()
        self._due = isinstance(failure, DeviceRefused) or time.monotonic() - self._failing_since >= UNREACHABLE
        return TryLater(f"{self._failure}; {failure}") if self._failure else failure

    def hub_connected(self) -> None:
        """Resets the failure tracking after a successful connection to the hub."""
        self._due, self._failing_since, self._pause, self._failure = False, None, 1.0, ""

    def _store(self, assignment: Assignment) -> None:
        if assignment != self._assignment:
            self._assignment = assignment
            log.info("the provisioning service has assigned the hub %s and the device id '%s'", *assignment)
            with contextlib.suppress(OSError):  # Without a readable file, the next start registers again.
                self._file.parent.mkdir(parents=True, exist_ok=True)
                self._file.write_text(json.dumps({self._resource: assignment}))

    def _register(self) -> Assignment:
        answers: queue.SimpleQueue[MQTTMessage] = queue.SimpleQueue()
        connection = self._identity.connect_to_provisioning(self.url, self._resource, self._id, lambda _, message: answers.put(message))
        with contextlib.closing(connection):
            connection.subscribe(f"{TOPICS}res/#", 1)
            try:
                state = self._await_result(connection, answers)["registrationState"]
                if state["status"] == "assigned":
                    return Assignment(state["assignedHub"].strip(), state["deviceId"].strip())
                reason = one_line(state.get("errorMessage") or state["status"])
            except queue.Empty:
                raise TryLater(f"{connection.broker} has not answered for {TIMEOUT:.0f} s") from None
            except (ValueError, LookupError, TypeError, AttributeError):
                reason = "its answer is malformed"
        raise TryLater(f"{connection.broker} assigns no hub to '{self._id}': {reason}; check its enrollment")

    def _await_result(self, connection: Connection, answers: queue.SimpleQueue[MQTTMessage]) -> Any:
        """Sends the registration, and polls until its status is no longer "assigning". Retries status 429 and above until the timeout."""
        operation, deadline = "", time.monotonic() + REGISTRATION_TIMEOUT
        while True:
            request = f"GET/iotdps-get-operationstatus/?$rid={uuid.uuid4()}&operationId={operation}"
            request = request if operation else f"PUT/iotdps-register/?$rid={uuid.uuid4()}"
            connection.publish(TOPICS + request, b"" if operation else json.dumps({"registrationId": self._id}).encode(), 1, False)
            connection.acknowledge(answer := answers.get(timeout=TIMEOUT))
            status = int(name_and_request(answer.topic.removeprefix(f"{TOPICS}res/"))[0])
            wait = max(float(properties_of(answer.topic.partition("?")[2]).get("retry-after") or POLL), 1)
            if status < 300:
                if (body := json.loads(answer.payload))["status"] != "assigning":
                    return body
                operation = quote(body["operationId"], safe="")
            if 300 <= status < 429 or time.monotonic() + wait > deadline:
                hint = "; check 'idScope', 'registrationId' and the enrollment" if 300 <= status < 429 else ""
                raise TryLater(f"{connection.broker} answers {status}{hint}: {one_line(bytes(answer.payload))}", wait)
            connection.ended.wait(wait)
