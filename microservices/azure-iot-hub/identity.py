"""Signs a device in to Azure IoT Hub, with a shared access signature (SAS) or a certificate."""

import base64
import hmac
import logging
import time
from collections.abc import Callable
from urllib.parse import quote

from options import Options
from paho.mqtt.client import MQTTMessage
from readymade import tls
from readymade.mqtt_connection import BrokerRefusal, Connection
from readymade.retry import TryLater

API_VERSION = "2021-04-12"
KEEP_ALIVE = 60  # seconds; the hub allows up to 1,177
TOKEN_SECONDS = 86_400  # the hub ends the connection when the token expires, and the next connection has a new one
LONG_TOKEN_SECONDS = 400 * 86_400  # a clock that is further behind fails at the hub's certificate already
NOT_SIGNED_IN = (134, 135)  # bad user name or password, not authorized

log = logging.getLogger("readymade")


class Identity:
    """The device that the connection string names. The schema has checked the form of that string."""

    def __init__(self, settings: Options) -> None:
        parts = dict(part.split("=", 1) for part in settings["connectionString"].strip().split(";") if part)
        self.device = parts["DeviceId"]
        self._host = parts["HostName"]
        self._key = base64.b64decode(parts.get("SharedAccessKey", ""))
        if bool(self._key) == ("certificate" in settings):
            raise SystemExit("give either a 'connectionString' with SharedAccessKey, or one with x509=true and 'certificate'")
        self._tls = tls.client_context(settings)
        self._clock_is_behind = False
        self._settings = {
            "url": settings.get("url", f"mqtts://{self._host}").rstrip("/") + "/$iothub/websocket",
            "version": "3.1.1",
            "clientId": self.device,
            "username": f"{self._host}/{self.device}/?api-version={API_VERSION}",
            "keepAlive": KEEP_ALIVE,
        }

    def connect(self, on_message: Callable[[Connection, MQTTMessage], None], clean: bool) -> Connection:
        """Raises TryLater."""
        # The hub refuses an expired token as it refuses a wrong key. A token that lasts longer tells the two apart.
        for seconds in (TOKEN_SECONDS, LONG_TOKEN_SECONDS) if self._key else (0,):
            password = {"password": self._token(seconds)} if self._key else {}
            try:
                connection = Connection(self._settings | password, self._tls, on_message, clean=clean, kind="the IoT hub")
            except BrokerRefusal as refusal:
                if refusal.reason.value not in NOT_SIGNED_IN:
                    raise TryLater(f"the IoT hub {self._host} takes no connection now: {refusal.reason}") from None
                continue
            was_behind, self._clock_is_behind = self._clock_is_behind, seconds == LONG_TOKEN_SECONDS
            if self._clock_is_behind and not was_behind:
                log.warning("the IoT hub takes only tokens that last longer than a day, so this device's clock is behind; set it")
            return connection
        proof = "the key in 'connectionString'" if self._key else "that the hub knows 'certificate'"
        raise TryLater(f"the IoT hub {self._host} refuses the device '{self.device}'; check {proof}, and that the device exists and is enabled")

    def _token(self, seconds: int) -> str:
        resource, expiry = quote(f"{self._host}/devices/{self.device}", safe=""), int(time.time()) + seconds
        signature = base64.b64encode(hmac.digest(self._key, f"{resource}\n{expiry}".encode(), "sha256"))
        return f"SharedAccessSignature sr={resource}&sig={quote(signature, safe='')}&se={expiry}"
