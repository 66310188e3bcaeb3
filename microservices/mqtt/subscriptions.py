"""Keeps the filters of the broker's session equal to the setting `subscribe`."""

import contextlib
import json
import logging
from pathlib import Path

import topics
from options import Options
from readymade.mqtt_connection import Connection, explained
from readymade.retry import TryLater

UNSURE = ""

log = logging.getLogger("readymade")


class Subscriptions:
    """MQTT has no way to list a session's filters, so a file remembers them.

    A filter that the session has is not subscribed again: in 3.1.1, that would bring all retained messages once more.
    """

    def __init__(self, file: Path, settings: Options, client_id: str) -> None:
        self._file = file
        self._wanted = [topics.filter_of(entry) for entry in settings.get("subscribe", [])]
        self._qos = settings["qos"]
        self._session = f"{settings['url']} {client_id} {self._qos}"
        try:
            stored = json.loads(file.read_bytes())
        except (OSError, ValueError):
            stored = {}
        # Each filter that the session may have, with the session for which the broker has confirmed it. Earlier versions wrote a list.
        # In MQTT 5 it subscribes at each start, as the broker then sends no retained messages.
        self._known: dict[str, str] = stored if isinstance(stored, dict) and settings["version"] != "5" else dict.fromkeys(stored, UNSURE)

    def session_is_new(self, broker: str) -> None:
        """The broker has no session from before."""
        if self._wanted and self._known:
            log.warning("%s has not kept the session, so messages that were sent while this microservice was away are lost", broker)
        self._remember({})

    def doubt(self) -> None:
        """A CONNECT got no answer. It may have begun an empty session, which the broker then calls present."""
        self._remember(dict.fromkeys(self._known, UNSURE))

    def complete(self, connection: Connection) -> None:
        """Ends the filters of earlier settings, and subscribes those that are missing. Raises TryLater."""
        for earlier in self._known.keys() - self._wanted:
            connection.unsubscribe(earlier)
        self._remember({wanted: self._known.get(wanted, UNSURE) for wanted in self._wanted})
        refused = []
        for wanted in self._wanted:
            if self._known.get(wanted) != self._session:
                reason = connection.subscribe(wanted, self._qos)
                if reason.is_failure:
                    refused.append(f"'{wanted}': {explained(reason)}")
                else:
                    self._remember(self._known | {wanted: self._session})
        if refused:
            raise TryLater(f"{connection.broker} refuses the subscription to {', '.join(refused)}")

    def _remember(self, known: dict[str, str]) -> None:
        if known != self._known:
            self._known = known
            # A full disk leaves the file empty, and the next start subscribes again.
            with contextlib.suppress(OSError):
                self._file.parent.mkdir(parents=True, exist_ok=True)
                self._file.write_text(json.dumps(known))
