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
from readymade.commands import CommandRecord
from readymade.machine_connection import ANSWER_LIMIT, failure_sentence, reason_of
from readymade.retry import Backoff, TryLater
from readymade.service import Service
from readymade.settings import load
from splitter import Splitter
from texts import LineCodec

QUIET = 0.2  # the silence that counts as a pause between two lines
MAX_RETRY_PAUSE = 2.0  # time between attempts to open the port; anything scanned meanwhile is lost
MAX_SHOWN = 60  # the log shows this much of a line


class Lines:
    """Exchanges lines of text with one device."""

    def __init__(self, service: Service, settings: LinesSettings) -> None:
        self._service = service
        self._settings = settings
        self._subject = f"the serial port {settings['serial']}" if "serial" in settings else f"the device {settings['host']}:{settings['port']}"
        self._record = CommandRecord(service.here)
        self._codec = LineCodec(settings)
        self._splitter = Splitter(settings["framing"] == "stx-etx", self._log_dropped)
        self._drop_logs: dict[str, Seldom] = defaultdict(Seldom)
        self._backoff = Backoff(f"reading {self._subject}", service.stopping, MAX_RETRY_PAUSE)
        self._port: Port | None = None

    def listen(self) -> None:
        """Reads lines until the process stops, and reopens the port after errors."""
        while not self._service.stopping.is_set():
            try:
                with contextlib.closing(Port(self._settings)) as port:
                    self._read(port)
            except (OSError, TryLater) as error:
                self._port = None
                self._splitter.give_up("was cut off")
                self._service.stopping.wait(self._backoff.failed(TryLater(failure_sentence(self._subject, error))))

    def send(self, work: aion.Work) -> None:
        """Sends a kanban's command at most once, like any write to a machine."""
        command = self._codec.command(work)
        if not self._record.is_new(work, self._subject):
            return
        deadline = template.deadline(work, self._settings["maxAge"])
        while not (port := self._port) and time.monotonic() < deadline:
            if self._service.stopping.wait(QUIET):
                raise TryLater(f"{self._subject} is not open")
        if not port or time.monotonic() > deadline:
            raise aion.GiveUp(f"nothing was sent to {self._subject}: its flow began more than {self._settings['maxAge']} s ago ('maxAge')")
        try:
            with self._record.writing(work, self._subject):
                port.deliver(command, max(deadline, time.monotonic() + tcp.SHORTEST_DELIVERY))
        except OSError as error:
            raise aion.GiveUp(f"{self._subject} may have got all, a part or none of it: {reason_of(error)}") from None

    def _read(self, port: Port) -> None:
        """Reads lines until the process stops or the port fails. If `ask` is set, polls the device with that command."""
        question, data = self._codec.question, port.read(QUIET)
        # Data that arrives right after opening may be the rest of a line.
        self._splitter.restart(within_line=bool(data) and ("serial" in self._settings or self._splitter.within_line))
        self._port, received_at = port, time.monotonic()
        # Infinity means that no poll is scheduled, or that no response is awaited.
        due, answer_due = received_at if question else math.inf, math.inf
        line_start = received_at
        while True:
            lines, paused = self._splitter.take(data), not data and time.monotonic() - received_at >= QUIET
            if paused and self._settings["framing"] == "none":
                lines += self._splitter.end_by_pause()
            self._begin_flows(lines)
            if self._service.stopping.is_set():
                return
            now = time.monotonic()
            if lines or not question:
                self._backoff.succeeded()
                answer_due = math.inf
            if data:
                received_at = now
            if lines or not self._splitter.holds_line:
                line_start = now
            elif paused and now - line_start > ANSWER_LIMIT:
                self._splitter.give_up(f"has no end after {ANSWER_LIMIT:.0f} s (check 'framing')")
            if now > answer_due:
                raise TryLater(f"answers 'ask' with no line within {ANSWER_LIMIT:.0f} s (check the command, 'framing' and the wires)")
            # Keep only one request outstanding. A slow device would otherwise queue them and answer later and later.
            if now >= due:
                due = max(due + self._settings["every"] / 1000, now)
                if math.isinf(answer_due):
                    port.write(question)
                    answer_due = now + ANSWER_LIMIT
            data = port.read(min(due - now, QUIET))

    def _begin_flows(self, lines: list[bytes]) -> None:
        flows = []
        for line in lines:
            try:
                content = incoming.Content(self._codec.fields(line))
            except ValueError as fault:
                self._log_dropped(str(fault), line)
            else:
                flows.append(self._service.begin(incoming.from_content(self._service.here, content, line, {})))
        for flow in flows:
            flow.result()

    def _log_dropped(self, reason: str, line: bytes) -> None:
        self._drop_logs[reason].warning("%s has sent a line that %s, which is left out: %s", self._subject, reason, repr(line[:MAX_SHOWN])[1:])


def main() -> None:
    settings, service = load(__file__, LinesSettings), Service()
    lines = Lines(service, settings)
    service.run(lines.send if "send" in settings else None, lines.listen)


if __name__ == "__main__":
    main()
