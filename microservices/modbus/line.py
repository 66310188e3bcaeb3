"""Sends Modbus requests over a TCP connection or serial port, one at a time. Several devices (units) may share such a line."""

import contextlib
import math
import os
import socket
import time
from collections.abc import Collection, Iterator

import serial
from framing import EXCEPTION_FLAG, READ_FUNCTIONS, RtuFraming, TcpFraming
from options import ModbusSettings
from readymade import tcp
from readymade.machine_connection import RESPONSE_TIMEOUT_SECONDS, InconclusiveTimeoutError, NoResponseError
from readymade.retry import log
from readymade.serial_port import open_serial
from readymade.waiting import thread

SHARED_TIMEOUT_SECONDS = 1.0  # the default timeout on a shared line, where a silent unit blocks the others
MIN_TIMEOUT_SECONDS = 0.05  # the operating system alone can delay a response this long
LATE_FACTOR = 2  # multiples of the timeout during which an overdue RTU response may still arrive
LISTEN_WINDOW_SECONDS = 0.6  # for 0.5 s after a request to another unit, libmodbus devices treat any frame as its response
STALE_AFTER_SECONDS = 15.0  # after this idle time, a missing response may mean that a router dropped the connection
BITS_PER_CHAR = 11  # includes the start, parity and stop bits
MIN_FRAME_GAP_SECONDS = 0.00175  # see "Modbus over serial line", 2.5.1.1


def line_name(settings: ModbusSettings) -> str:
    """Returns the line's name for use in messages."""
    return f"the serial port {settings['serial']}" if "serial" in settings else f"the Modbus device {settings['host']}:{settings['port']}"


def speaks_rtu(settings: ModbusSettings) -> bool:
    """Returns whether the line uses RTU framing."""
    return "serial" in settings or settings["framing"] == "rtu"


class Line:
    """A Modbus line, opened on construction. Reconnects silently if the device closes it between requests, as many do when idle."""

    def __init__(self, settings: ModbusSettings, units: Collection[int] = ()) -> None:
        """`units` are the ids that are read in turn."""
        self._units = units
        # The units for which the device has disconnected instead of answering, since the last response.
        self._disconnecting_units: set[int] = set()
        self._settings = settings
        self._rtu = RtuFraming() if speaks_rtu(settings) else None  # remembers a detected echo across reconnects
        self._timeout = settings.get("timeout", 0) / 1000 or (
            SHARED_TIMEOUT_SECONDS if self._rtu or "units" in settings else RESPONSE_TIMEOUT_SECONDS
        )
        self._char_seconds = BITS_PER_CHAR / settings["baud"] if "serial" in settings else 0
        # The silence between frames, in seconds. A serial line needs at least 3.5 character times.
        self._pause = max(settings["pause"] / 1000, max(3.5 * self._char_seconds, MIN_FRAME_GAP_SECONDS) if self._char_seconds else 0)
        # Each unit's latest response time, in seconds.
        self._answer_times: dict[int, float] = {}
        # Until when a late response may arrive, keyed by the request's shape: its unit, function code and response size.
        self._overdue_until: dict[tuple[int, int, int], float] = {}
        self._last_unanswered = (-1, -math.inf)  # the unit and time of the last unanswered request
        # Whether to pause for LISTEN_WINDOW_SECONDS after an unanswered request, because other units would miss a request in that time.
        # `ask` sets this flag when it sees that happen.
        self._should_pause_after_timeout = False
        self._deadline = math.inf
        self._open()

    def ask(self, unit: int, pdu: bytes, answer_size: int, wait_budget: float = math.inf) -> bytes:
        """Sends a request and returns the response PDU. Raises NoResponseError, TryLater or OSError.

        `wait_budget` shortens the timeout for a unit that was silent before, so that it does not delay the others. It is in seconds, and
        infinite for a healthy unit.
        """
        timeout = min(self._timeout, max(wait_budget, MIN_TIMEOUT_SECONDS, 2 * max(self._answer_times.values(), default=0)))
        # An RTU response does not identify its addresses, so delay a request of the same shape until an overdue response can no longer
        # arrive.
        shape = (unit, pdu[0], answer_size)
        if shape in self._overdue_until:
            thread.waits.sleep(self._overdue_until.pop(shape) - time.monotonic())
        silent_unit, asked_at = self._last_unanswered
        if self._should_pause_after_timeout:
            thread.waits.sleep(asked_at + LISTEN_WINDOW_SECONDS - time.monotonic())
        started = time.monotonic()
        answer = self._read(unit, pdu, answer_size, timeout) if pdu[0] in READ_FUNCTIONS else self._write(unit, pdu, answer_size, timeout)
        if answer is not None:
            return answer
        # A previously healthy unit (infinite `wait_budget`) timed out just after another unit did. Pause after timeouts from now on.
        if (
            self._rtu
            and unit != silent_unit
            and math.isinf(wait_budget)
            and started < asked_at + LISTEN_WINDOW_SECONDS
            and not self._should_pause_after_timeout
        ):
            self._should_pause_after_timeout = True
            message = "unit %d of %s missed a request sent just after unit %d timed out; AION now pauses for %.1f s after such timeouts"
            log.info(message, unit, line_name(self._settings), silent_unit, LISTEN_WINDOW_SECONDS)
        self._last_unanswered = unit, started + self._pause
        # The seconds during which the response may still arrive. Modbus TCP needs no such wait, because it has transaction ids.
        late_seconds = self._timeout - timeout + LATE_FACTOR * self._timeout if self._rtu else 0
        self._overdue_until[shape] = time.monotonic() + late_seconds
        raise NoResponseError(self._timeout_reason(), late_seconds)

    @contextlib.contextmanager
    def expiring(self, deadline: float) -> Iterator[None]:
        """Sets a deadline for the writes in the `with` block, even if they use different connections."""
        self._deadline = deadline
        try:
            yield
        finally:
            self._deadline = math.inf

    def close(self) -> None:
        """Closes the line. Safe to call twice."""
        self._port.close()

    def _open(self) -> None:
        self._port = _open_port(self._settings)
        self._framing = self._rtu or TcpFraming()
        # The number of requests on this connection, and whether any of them got a response.
        self._request_count, self._has_responded = 0, False
        self._received_at = time.monotonic()

    def _reopen(self) -> None:
        self.close()
        self._open()

    def _read(self, unit: int, pdu: bytes, answer_size: int, timeout: float) -> bytes | None:
        """Sends a read request, and retries where that may help. Unlike a write, a read is safe to repeat."""
        is_stale = "host" in self._settings and time.monotonic() - self._received_at > STALE_AFTER_SECONDS
        try:
            answer = self._exchange(unit, pdu, answer_size, timeout)
        except ConnectionError:
            # If the connection has worked before or was idle, a new connection may help. This recurses only once, because neither is true
            # of a new connection.
            if self._has_responded or is_stale:
                self._reopen()
                return self._read(unit, pdu, answer_size, timeout)
            # Some devices disconnect when asked for a dead unit or a missing address. Fail the whole line only if that has happened for
            # every unit and then happens again.
            if self._disconnecting_units.issuperset(self._units):
                raise
            self._disconnecting_units.add(unit)
            self._reopen()
            # Until some unit has returned data, the cause is unknown. InconclusiveTimeoutError says that another request must show whether
            # this unit is unreachable.
            raise (NoResponseError if self._answer_times else InconclusiveTimeoutError)(
                "closes the connection instead of answering", MIN_TIMEOUT_SECONDS
            ) from None
        if answer is None and is_stale:
            self._reopen()
        elif answer is None and self._request_count == 1 and not self._rtu:
            return self._exchange(unit, pdu, answer_size, timeout)  # some devices ignore the first request after connecting
        return answer

    def _write(self, unit: int, pdu: bytes, answer_size: int, timeout: float) -> bytes | None:
        self._await_quiet()
        if time.monotonic() > self._deadline:
            raise NoResponseError("could not be queried within 'maxAge'")
        if not isinstance(self._port, socket.socket):
            return self._request(unit, pdu, answer_size, timeout)
        with tcp.expiring(self._port, self._deadline):
            answer = self._request(unit, pdu, answer_size, timeout)
        if answer is None and tcp.has_unacknowledged_bytes(self._port):
            raise TimeoutError  # closes the connection, which discards the undelivered request
        return answer

    def _exchange(self, unit: int, pdu: bytes, answer_size: int, timeout: float) -> bytes | None:
        self._await_quiet()
        return self._request(unit, pdu, answer_size, timeout)

    def _request(self, unit: int, pdu: bytes, answer_size: int, timeout: float) -> bytes | None:
        frame, had_echo = self._framing.encode_request(unit, pdu, answer_size), self._framing.has_echo
        # The transmission time in seconds. RTU adds 3 bytes to the response: the unit and the checksum.
        wire_seconds = (len(frame) + answer_size + 3) * self._char_seconds
        self._request_count += 1
        self._send(frame)
        started = time.monotonic()
        while data := self._receive(started + wire_seconds + timeout):
            if answer := self._framing.feed(data):
                self._has_responded = True
                self._disconnecting_units.clear()
                if not answer[0] & EXCEPTION_FLAG:
                    self._answer_times[unit] = time.monotonic() - started - wire_seconds
                if self._framing.has_echo and not had_echo:
                    log.info("%s echoes each request; AION skips the echo", line_name(self._settings))
                return answer
            if time.monotonic() > started + wire_seconds + timeout:
                break
        return None

    def _await_quiet(self) -> None:
        """Waits for the inter-frame pause, and discards unsolicited bytes."""
        deadline = time.monotonic() + self._pause + self._timeout
        try:
            while time.monotonic() < deadline and (data := self._receive(self._received_at + self._pause)):
                self._framing.feed(data)
        except ConnectionError:
            if not self._has_responded:
                raise
            self._reopen()
            self._await_quiet()

    def _send(self, frame: bytes) -> None:
        try:
            os.write(self._port.fileno(), frame)
        except OSError:
            raise self._closed_error() from None

    def _receive(self, deadline: float) -> bytes:
        """Returns the next available bytes, or no bytes if the deadline passes first."""
        if not thread.waits.wait_readable(self._port.fileno(), deadline):
            return b""
        try:
            data = os.read(self._port.fileno(), 4_096)
        except OSError:
            data = b""
        if not data:
            raise self._closed_error()
        self._received_at = time.monotonic()
        return data

    def _closed_error(self) -> ConnectionError:
        return ConnectionError("it was unplugged" if "serial" in self._settings else "it has closed the connection")

    def _timeout_reason(self) -> str:
        settings_to_check = "'baud', 'parity', 'stopBits' and the wires" if "serial" in self._settings else "'port' and 'framing'"
        if self._framing.is_garbled:
            return f"answers with garbled bytes (check {settings_to_check}, and that no two devices have the same 'unit')"
        return f"gives no valid answer within {self._timeout * 1000:.0f} ms (check 'unit', 'timeout', {settings_to_check})"


def _open_port(settings: ModbusSettings) -> socket.socket | serial.Serial:
    if "serial" not in settings:
        connection = thread.waits.connect(settings["host"], settings["port"], RESPONSE_TIMEOUT_SECONDS)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection
    return open_serial(settings["serial"], settings["baud"], settings["parity"], settings["stopBits"])
