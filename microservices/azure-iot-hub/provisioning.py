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
from readymade.retry import MAX_RETRY_AFTER_SECONDS, TIMEOUT_SECONDS, TryLater, log, one_line
from topics import parse_name_and_request_id, properties_of

GLOBAL_URL = "mqtts://global.azure-devices-provisioning.net"
TOPIC_PREFIX = "$dps/registrations/"
POLL_INTERVAL_SECONDS = 3  # applies unless the service asks for another interval
REGISTRATION_TIMEOUT_SECONDS = 120
REREGISTER_AFTER_SECONDS = 600  # if connections fail for this long, the device registers again, because its hub may have been deleted


class Assignment(NamedTuple):
    """The host name of a hub, and the device's id there."""

    hub: str
    device: str


class Provisioning:
    """Caches the assigned hub and registers only when necessary, as Microsoft advises. A restart then works while DPS is unreachable."""

    def __init__(self, settings: Options, identity: Identity, file: Path) -> None:
        self.url = settings.get("provisioningUrl", GLOBAL_URL)
        self._identity, self._file, self._registration_id = identity, file, settings["registrationId"]
        self._resource = f"{settings['idScope']}/registrations/{self._registration_id}"
        self._assignment: Assignment | None = None
        self._failing_since: float | None = None
        # `_not_before` is the earliest monotonic time for the next registration, and `_pause` is the current backoff in seconds.
        self._should_register, self._not_before, self._pause, self._last_failure = False, 0.0, 1.0, ""
        # Load the stored assignment. Ignore a file that is missing, damaged or for another registration.
        with contextlib.suppress(OSError, ValueError, LookupError, TypeError):
            self._assignment = Assignment(*json.loads(file.read_bytes())[self._resource])

    def assignment(self) -> Assignment:
        """Returns the assignment, after registering if that is due. If registering fails, returns the previous one or raises TryLater."""
        if (self._should_register or not self._assignment) and time.monotonic() >= self._not_before:
            # Back off exponentially, even after a success: Azure bills each registration, and the hub may refuse a disabled device for
            # months.
            delay = self._pause = min(self._pause * 2, REREGISTER_AFTER_SECONDS)
            try:
                self._store(self._register())
                self._should_register, self._last_failure = False, ""
            except TryLater as failure:
                self._last_failure, delay = str(failure), max(delay, min(failure.seconds, MAX_RETRY_AFTER_SECONDS))
            self._not_before = time.monotonic() + delay
        if not self._assignment:
            raise TryLater(self._last_failure)
        return self._assignment

    def record_hub_failure(self, failure: TryLater) -> TryLater:
        """Records a failed connection to the hub, which may make a new registration due. Returns the failure to report."""
        self._failing_since = self._failing_since or time.monotonic()
        self._should_register = isinstance(failure, DeviceRefused) or time.monotonic() - self._failing_since >= REREGISTER_AFTER_SECONDS
        return TryLater(f"{self._last_failure}; {failure}") if self._last_failure else failure

    def record_hub_success(self) -> None:
        """Resets the failure tracking after a successful connection to the hub."""
        self._should_register, self._failing_since, self._pause, self._last_failure = False, None, 1.0, ""

    def _store(self, assignment: Assignment) -> None:
        if assignment != self._assignment:
            self._assignment = assignment
            log.info("the provisioning service has assigned the hub %s and the device id '%s'", *assignment)
            with contextlib.suppress(OSError):  # Without a readable file, the next start registers again.
                self._file.parent.mkdir(parents=True, exist_ok=True)
                self._file.write_text(json.dumps({self._resource: assignment}))

    def _register(self) -> Assignment:
        answers: queue.SimpleQueue[MQTTMessage] = queue.SimpleQueue()
        connection = self._identity.connect_to_provisioning(self.url, self._resource, self._registration_id, lambda _, message: answers.put(message))
        with contextlib.closing(connection):
            connection.subscribe(f"{TOPIC_PREFIX}res/#", 1)
            try:
                state = self._await_result(connection, answers)["registrationState"]
                if state["status"] == "assigned":
                    return Assignment(state["assignedHub"].strip(), state["deviceId"].strip())
                reason = one_line(state.get("errorMessage") or state["status"])
            except queue.Empty:
                raise TryLater(f"{connection.broker} did not respond within {TIMEOUT_SECONDS:.0f} s") from None
            except (ValueError, LookupError, TypeError, AttributeError):
                reason = "its response is malformed"
        raise TryLater(f"{connection.broker} assigned no hub to '{self._registration_id}': {reason}; check its enrollment")

    def _await_result(self, connection: Connection, answers: queue.SimpleQueue[MQTTMessage]) -> Any:
        """Sends the registration, and polls until its status is no longer "assigning". Retries status 429 and above until the timeout."""
        operation, deadline = "", time.monotonic() + REGISTRATION_TIMEOUT_SECONDS
        while True:
            request = f"GET/iotdps-get-operationstatus/?$rid={uuid.uuid4()}&operationId={operation}"
            request = request if operation else f"PUT/iotdps-register/?$rid={uuid.uuid4()}"
            # Registers on the first pass, and polls the status once the operation has an id. QoS 1, not retained.
            connection.publish(TOPIC_PREFIX + request, b"" if operation else json.dumps({"registrationId": self._registration_id}).encode(), 1, False)
            connection.acknowledge(answer := answers.get(timeout=TIMEOUT_SECONDS))
            status = int(parse_name_and_request_id(answer.topic.removeprefix(f"{TOPIC_PREFIX}res/"))[0])
            delay = max(float(properties_of(answer.topic.partition("?")[2]).get("retry-after") or POLL_INTERVAL_SECONDS), 1)
            if status < 300:
                if (body := json.loads(answer.payload))["status"] != "assigning":
                    return body
                operation = quote(body["operationId"], safe="")
            if 300 <= status < 429 or time.monotonic() + delay > deadline:
                hint = "; check 'idScope', 'registrationId' and the enrollment" if 300 <= status < 429 else ""
                raise TryLater(f"{connection.broker} responded with {status}{hint}: {one_line(bytes(answer.payload))}", delay)
            connection.ended.wait(delay)
