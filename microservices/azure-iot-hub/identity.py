"""Signs a device in to Azure IoT Hub or its provisioning service, with a shared access signature (SAS) or a certificate."""

import base64
import hmac
import logging
import time
from collections.abc import Callable
from urllib.parse import quote

from options import Options
from paho.mqtt.client import MQTTMessage
from readymade import tls
from readymade.mqtt_connection import BrokerRefusalError, Connection
from readymade.retry import TryLater

HUB_API_VERSION, PROVISIONING_API_VERSION = "2021-04-12", "2019-03-31"
KEEP_ALIVE_SECONDS = 60  # the hub allows up to 1,177
TOKEN_SECONDS = 86_400  # the hub disconnects when the token expires; each connection creates a new one
# A token lifetime that still works if the device's clock is behind. If the clock is behind by more than this, TLS rejects the hub's
# certificate anyway.
LONG_TOKEN_SECONDS = 400 * 86_400
AUTH_FAILURES = (134, 135)  # MQTT reason codes: bad user name or password, not authorized

log = logging.getLogger("readymade")

OnMessage = Callable[[Connection, MQTTMessage], None]


class DeviceRefused(TryLater):
    """Azure does not accept the device's key or certificate."""


class Identity:
    """Opens connections with the device's key or certificate. A failed connection raises TryLater."""

    def __init__(self, settings: Options, key: str) -> None:
        self._key = base64.b64decode(key)
        self._key_setting = "symmetricKey" if "idScope" in settings else "connectionString"
        if bool(self._key) == ("certificate" in settings):
            if "idScope" in settings:
                raise SystemExit("set either 'symmetricKey' or 'certificate'")
            raise SystemExit("set either a 'connectionString' with SharedAccessKey, or one with x509=true and 'certificate'")
        self._tls = tls.client_context(settings)
        self._clock_is_behind = False

    def connect_to_hub(self, url: str, host: str, device: str, on_message: OnMessage, clean: bool) -> Connection:
        """Connects to the hub. `clean` is MQTT's clean-session flag: with False, the hub keeps the subscriptions between connections."""
        login = {"url": url, "clientId": device, "username": f"{host}/{device}/?api-version={HUB_API_VERSION}"}
        return self._connect("the IoT hub", login, lambda seconds: self._token(f"{host}/devices/{device}", seconds), on_message, clean)

    def connect_to_provisioning(self, url: str, resource: str, registration: str, on_message: OnMessage) -> Connection:
        login = {"url": url, "clientId": registration, "username": f"{resource}/api-version={PROVISIONING_API_VERSION}"}
        return self._connect("the provisioning service", login, lambda seconds: self._token(resource, seconds) + "&skn=registration", on_message)

    def _connect(
        self, remote_name: str, login: dict[str, str], create_token: Callable[[int], str], on_message: OnMessage, clean: bool = True
    ) -> Connection:
        # The path matters only for a WebSocket URL.
        settings = {**login, "url": login["url"].rstrip("/") + "/$iothub/websocket", "version": "3.1.1", "keepAlive": KEEP_ALIVE_SECONDS}
        subject = f"{remote_name} {login['username'].partition('/')[0]}"
        # The hub gives the same error for an expired token and a wrong key. Retrying with a long-lived token distinguishes them.
        # With a certificate, there is one attempt and no token.
        for seconds in (TOKEN_SECONDS, LONG_TOKEN_SECONDS) if self._key else (0,):
            password = {"password": create_token(seconds)} if self._key else {}
            try:
                connection = Connection(settings | password, self._tls, on_message, clean=clean, remote_name=remote_name)
            except BrokerRefusalError as refusal:
                if refusal.reason.value not in AUTH_FAILURES:
                    raise TryLater(f"{subject} currently accepts no connections: {refusal.reason}") from None
                continue
            was_behind, self._clock_is_behind = self._clock_is_behind, seconds == LONG_TOKEN_SECONDS
            if self._clock_is_behind and not was_behind:
                log.warning("%s accepts only tokens valid for over a day, so this device's clock is behind; set the clock", remote_name)
            return connection
        hint = f"the key in '{self._key_setting}'" if self._key else "that 'certificate' is registered there"
        raise DeviceRefused(f"{subject} refuses the device '{login['clientId']}'; check {hint}, and that the device exists and is enabled")

    def _token(self, resource: str, seconds: int) -> str:
        resource, expiry = quote(resource, safe=""), int(time.time()) + seconds
        signature = base64.b64encode(hmac.digest(self._key, f"{resource}\n{expiry}".encode(), "sha256"))
        return f"SharedAccessSignature sr={resource}&sig={quote(signature, safe='')}&se={expiry}"
