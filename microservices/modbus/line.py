"""Sends Modbus requests over a TCP connection or serial port, one at a time. Several devices (units) may share such a line."""

import contextlib
import math
import os
import socket
import time
from collections.abc import Collection, Iterator

import serial
from framing import EXCEPTION, READS, RtuFraming, TcpFraming
from options import ModbusSettings
from readymade import tcp
from readymade.machine_connection import ANSWER_LIMIT, InconclusiveTimeoutError, NoResponseError
from readymade.retry import log
from readymade.serial_port import open_serial
from readymade.waiting import thread

SHARED_TIMEOUT = 1.0  # the default timeout where a silent unit would block a shared line
SHORTEST_WAIT = 0.05  # the operating system alone can delay a response this long
LATE_FACTOR = 2  # multiples of the timeout during which an overdue RTU response may still arrive
LISTEN_WINDOW = 0.6  # for 0.5 s after a request to another unit, libmodbus devices treat any frame as its response
STALE = 15.0  # after this idle time, a missing response may mean that a router dropped the connection
BITS_PER_CHAR = 11  # includes the start, parity and stop bits
SHORTEST_GAP = 0.00175  # see "Modbus over serial line", 2.5.1.1


def subject(settings: ModbusSettings) -> str:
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
        self._closed_for: set[int] = set()
        self._settings = settings
        self._rtu = RtuFraming() if speaks_rtu(settings) else None  # remembers a detected echo across reconnects
        self._timeout = settings.get("timeout", 0) / 1000 or (SHARED_TIMEOUT if self._rtu or "units" in settings else ANSWER_LIMIT)
        self._char_time = BITS_PER_CHAR / settings["baud"] if "serial" in settings else 0
        self._pause = max(settings["pause"] / 1000, max(3.5 * self._char_time, SHORTEST_GAP) if self._char_time else 0)
        # Each unit's latest response time, in seconds.
        self._answer_times: dict[int, float] = {}
        # Until when a late response may arrive, keyed by the request's shape: its unit, function code and response size.
        self._overdue: dict[tuple[int, int, int], float] = {}
        self._unanswered = (-1, -math.inf)  # the unit and time of the last unanswered request
        # Whether to pause for LISTEN_WINDOW after an unanswered request, because other units would miss a request. `ask` detects this.
        self._neighbours_listen = False
        self._deadline = math.inf
        self._open()

    def ask(self, unit: int, pdu: bytes, answer_size: int, spare: float = math.inf) -> bytes:
        """Sends a request and returns the response PDU. Raises NoResponseError, TryLater or OSError.

        `spare` shortens the timeout for a unit that was silent before, so that it does not delay the others. It is in seconds, and
        infinite for a healthy unit.
        """
        wait = min(self._timeout, max(spare, SHORTEST_WAIT, 2 * max(self._answer_times.values(), default=0)))
        # An RTU response does not identify its addresses, so delay a request of the same shape until an overdue response can no longer
        # arrive.
        kind = (unit, pdu[0], answer_size)
        if kind in self._overdue:
            thread.waits.sleep(self._overdue.pop(kind) - time.monotonic())
        silent_unit, asked_at = self._unanswered
        if self._neighbours_listen:
            thread.waits.sleep(asked_at + LISTEN_WINDOW - time.monotonic())
        started = time.monotonic()
        answer = self._read(unit, pdu, answer_size, wait) if pdu[0] in READS else self._write(unit, pdu, answer_size, wait)
        if answer is not None:
            return answer
        # A previously healthy unit (infinite `spare`) timed out just after another unit did. Pause after timeouts from now on.
        if self._rtu and unit != silent_unit and math.isinf(spare) and started < asked_at + LISTEN_WINDOW and not self._neighbours_listen:
            self._neighbours_listen = True
            sentence = "unit %d of %s has missed a request that closely followed one to the silent unit %d; the wire now rests %.1f s after those"
            log.info(sentence, unit, subject(self._settings), silent_unit, LISTEN_WINDOW)
        self._unanswered = unit, started + self._pause
        # The seconds during which the response may still arrive. Modbus TCP needs no such wait, because it has transaction ids.
        late = self._timeout - wait + LATE_FACTOR * self._timeout if self._rtu else 0
        self._overdue[kind] = time.monotonic() + late
        raise NoResponseError(self._timeout_reason(), late)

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
        self._requests, self._answered = 0, False
        self._received_at = time.monotonic()

    def _reopen(self) -> None:
        self.close()
        self._open()

    def _read(self, unit: int, pdu: bytes, answer_size: int, wait: float) -> bytes | None:
        """Sends a read request, and retries where that may help. Unlike a write, a read is safe to repeat."""
        stale = "host" in self._settings and time.monotonic() - self._received_at > STALE
        try:
            answer = self._exchange(unit, pdu, answer_size, wait)
        except ConnectionError:
            # If the connection has worked before or was idle, a new one may help. The recursion ends, because a new connection has done
            # neither.
            if self._answered or stale:
                self._reopen()
                return self._read(unit, pdu, answer_size, wait)
            # Some devices disconnect when asked for a dead unit or a missing address. Fail the whole line only if that has happened for
            # every unit and then happens again.
            if self._closed_for.issuperset(self._units):
                raise
            self._closed_for.add(unit)
            self._reopen()
            # Until some unit has returned data, only another request can show whether this unit is unreachable.
            raise (NoResponseError if self._answer_times else InconclusiveTimeoutError)(
                "closes the connection instead of answering", SHORTEST_WAIT
            ) from None
        if answer is None and stale:
            self._reopen()
        elif answer is None and self._requests == 1 and not self._rtu:
            return self._exchange(unit, pdu, answer_size, wait)  # some devices ignore the first request after connecting
        return answer

    def _write(self, unit: int, pdu: bytes, answer_size: int, wait: float) -> bytes | None:
        self._await_quiet()
        if time.monotonic() > self._deadline:
            raise NoResponseError("could not be asked within 'maxAge'")
        if not isinstance(self._port, socket.socket):
            return self._request(unit, pdu, answer_size, wait)
        with tcp.expiring(self._port, self._deadline):
            answer = self._request(unit, pdu, answer_size, wait)
        if answer is None and tcp.unacknowledged(self._port):
            raise TimeoutError  # closes the connection, which discards the undelivered request
        return answer

    def _exchange(self, unit: int, pdu: bytes, answer_size: int, wait: float) -> bytes | None:
        self._await_quiet()
        return self._request(unit, pdu, answer_size, wait)

    def _request(self, unit: int, pdu: bytes, answer_size: int, wait: float) -> bytes | None:
        frame, echoed = self._framing.request(unit, pdu, answer_size), self._framing.echoes
        # The transmission time in seconds. RTU adds 3 bytes to the response: the unit and the checksum.
        on_wire = (len(frame) + answer_size + 3) * self._char_time
        self._requests += 1
        self._send(frame)
        started = time.monotonic()
        while data := self._receive(started + on_wire + wait):
            if answer := self._framing.answer(data):
                self._answered = True
                self._closed_for.clear()
                if not answer[0] & EXCEPTION:
                    self._answer_times[unit] = time.monotonic() - started - on_wire
                if self._framing.echoes and not echoed:
                    log.info("%s echoes each request; AION skips the echo", subject(self._settings))
                return answer
            if time.monotonic() > started + on_wire + wait:
                break
        return None

    def _await_quiet(self) -> None:
        """Waits for the inter-frame pause, and discards unsolicited bytes."""
        limit = time.monotonic() + self._pause + self._timeout
        try:
            while time.monotonic() < limit and (data := self._receive(self._received_at + self._pause)):
                self._framing.answer(data)
        except ConnectionError:
            if not self._answered:
                raise
            self._reopen()
            self._await_quiet()

    def _send(self, frame: bytes) -> None:
        try:
            os.write(self._port.fileno(), frame)
        except OSError:
            raise self._closed_error() from None

    def _receive(self, until: float) -> bytes:
        """Returns the next available bytes, or no bytes if the deadline passes first."""
        if not thread.waits.readable(self._port.fileno(), until):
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
        wire = "'baud', 'parity', 'stopBits' and the wires" if "serial" in self._settings else "'port' and 'framing'"
        if self._framing.garbled:
            return f"answers with garbled bytes (check {wire}, and that no two devices have the same 'unit')"
        return f"gives no valid answer within {self._timeout * 1000:.0f} ms (check 'unit', 'timeout', {wire})"


def _open_port(settings: ModbusSettings) -> socket.socket | serial.Serial:
    if "serial" not in settings:
        connection = thread.waits.connect(settings["host"], settings["port"], ANSWER_LIMIT)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection
    return open_serial(settings["serial"], settings["baud"], settings["parity"], settings["stopBits"])
