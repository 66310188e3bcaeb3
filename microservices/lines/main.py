"""Starts a flow for each line read from a serial port or TCP connection, and sends commands built from kanban."""

import contextlib
import math
import time
from collections import defaultdict

import aion
from aion.store import Seldom
from options import LinesSettings
from port import Port
from readymade import incoming, tcp, template
from readymade.commands import CommandError, CommandLog
from readymade.machine_connection import RESPONSE_TIMEOUT_SECONDS, failure_message, reason_of
from readymade.retry import Backoff, TryLater
from readymade.service import Service
from readymade.settings import load
from splitter import LineSplitter
from texts import LineCodec

QUIET_SECONDS = 0.2  # the silence that counts as a pause between two lines
MAX_RETRY_PAUSE_SECONDS = 2.0  # the longest wait between attempts to open the port; anything scanned meanwhile is lost
MAX_SHOWN_BYTES = 60  # the log shows this much of a line


class LineDevice:
    """Exchanges lines of text with one device."""

    def __init__(self, service: Service, settings: LinesSettings) -> None:
        self._service = service
        self._settings = settings
        self._subject = f"the serial port {settings['serial']}" if "serial" in settings else f"the device {settings['host']}:{settings['port']}"
        self._command_log = CommandLog(service.here)
        self._codec = LineCodec(settings)
        self._splitter = LineSplitter(settings["framing"] == "stx-etx", self._log_dropped)
        self._drop_logs: dict[str, Seldom] = defaultdict(Seldom)
        self._backoff = Backoff(f"reading {self._subject}", service.stopping, MAX_RETRY_PAUSE_SECONDS)
        self._port: Port | None = None

    def listen(self) -> None:
        """Reads lines until the process stops, and reopens the port after errors."""
        while not self._service.stopping.is_set():
            try:
                with contextlib.closing(Port(self._settings)) as port:
                    self._read(port)
            except (OSError, TryLater) as error:
                self._port = None
                self._splitter.discard_partial("was cut off")
                self._service.stopping.wait(self._backoff.record_failure(TryLater(failure_message(self._subject, error))))

    def send(self, work: aion.Work) -> None:
        """Sends a kanban's command at most once, like any write to a machine."""
        command = self._codec.command(work)
        if not self._command_log.is_new(work, self._subject):
            return
        deadline = template.deadline(work, self._settings["maxAge"])
        while not (port := self._port) and time.monotonic() < deadline:
            if self._service.stopping.wait(QUIET_SECONDS):
                raise TryLater(f"{self._subject} is not open")
        if not port or time.monotonic() > deadline:
            message = f"nothing was sent to {self._subject}: the flow started more than {self._settings['maxAge']} s ago ('maxAge')"
            raise CommandError("expired", message)
        try:
            with self._command_log.writing(work, self._subject):
                port.deliver(command, max(deadline, time.monotonic() + tcp.MIN_DELIVERY_SECONDS))
        except OSError as error:
            raise CommandError("unconfirmed", f"{self._subject} may have received all, part or none of the command: {reason_of(error)}") from None

    def _read(self, port: Port) -> None:
        """Reads lines until the process stops or the port fails. Polls the device if the setting `ask` holds a command for that."""
        poll_command, data = self._codec.poll_command, port.read(QUIET_SECONDS)
        # Data that arrives right after opening may be the rest of a line.
        self._splitter.restart(within_line=bool(data) and ("serial" in self._settings or self._splitter.is_within_line))
        self._port, received_at = port, time.monotonic()
        # Infinity means that no poll is scheduled, or that no response is awaited.
        next_poll_at, response_deadline = received_at if poll_command else math.inf, math.inf
        line_start = received_at
        while True:
            lines, paused = self._splitter.feed(data), not data and time.monotonic() - received_at >= QUIET_SECONDS
            if paused and self._settings["framing"] == "none":
                lines += self._splitter.end_by_pause()
            self._begin_flows(lines)
            if self._service.stopping.is_set():
                return
            now = time.monotonic()
            if lines or not poll_command:
                self._backoff.record_success()
                response_deadline = math.inf
            if data:
                received_at = now
            if lines or not self._splitter.has_partial_line:
                line_start = now
            elif paused and now - line_start > RESPONSE_TIMEOUT_SECONDS:
                self._splitter.discard_partial(f"has no terminator after {RESPONSE_TIMEOUT_SECONDS:.0f} s (check 'framing')")
            if now > response_deadline:
                raise TryLater(f"did not reply to 'ask' within {RESPONSE_TIMEOUT_SECONDS:.0f} s (check the command, 'framing' and the wiring)")
            # Keep only one request outstanding. A slow device would otherwise queue them and answer later and later.
            if now >= next_poll_at:
                next_poll_at = max(next_poll_at + self._settings["every"] / 1000, now)
                if math.isinf(response_deadline):
                    port.write(poll_command)
                    response_deadline = now + RESPONSE_TIMEOUT_SECONDS
            data = port.read(min(next_poll_at - now, QUIET_SECONDS))

    def _begin_flows(self, lines: list[bytes]) -> None:
        flows = []
        for line in lines:
            try:
                content = incoming.Content(self._codec.fields(line))
            except ValueError as error:
                self._log_dropped(str(error), line)
            else:
                flows.append(self._service.begin(incoming.from_content(self._service.here, content, line, {})))
        for flow in flows:
            flow.result()

    def _log_dropped(self, reason: str, line: bytes) -> None:
        self._drop_logs[reason].warning("%s has sent a line that %s, so it is skipped: %s", self._subject, reason, repr(line[:MAX_SHOWN_BYTES])[1:])


def main() -> None:
    settings, service = load(__file__, LinesSettings), Service()
    device = LineDevice(service, settings)
    service.run(device.send if "send" in settings else None, device.listen)


if __name__ == "__main__":
    main()
