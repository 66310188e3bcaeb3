"""Opens and secures a session on an OPC UA server. Other threads use it through `call`."""

import asyncio
import contextlib
import functools
import logging
import threading
from collections.abc import Coroutine
from typing import Any, Literal, NotRequired, TypeVar
from urllib.parse import urlsplit

from asyncua import Client, ua
from asyncua.crypto import security_policies
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from readymade.machine import MachineSettings
from readymade.machine_connection import RESPONSE_TIMEOUT_SECONDS
from readymade.retry import TIMEOUT_SECONDS, TryLater

SESSION_TIMEOUT_MS = 30_000  # short, because a PLC has few sessions and keeps a disconnected one for this long
WATCHDOG_SECONDS = 10.0  # both the interval and the timeout of connection probes
CLOSE_TIMEOUT_SECONDS = 1.0  # short, because AION kills a process that is slow to exit
POLICIES = {
    "Basic256Sha256": security_policies.SecurityPolicyBasic256Sha256,
    "Aes128_Sha256_RsaOaep": security_policies.SecurityPolicyAes128Sha256RsaOaep,
    "Aes256_Sha256_RsaPss": security_policies.SecurityPolicyAes256Sha256RsaPss,
}
DISCOVERY_PATH = "/discovery"
NO_DISCOVERY_ERRORS = (ua.UaError, ConnectionError)
LOGIN_FAILURE_STATUSES = ("BadUserAccessDenied", "BadIdentityTokenRejected", "BadIdentityTokenInvalid")

T = TypeVar("T")


class OpcUaSettings(MachineSettings):
    """The settings defined in settings.json, with defaults applied."""

    url: str
    username: NotRequired[str]
    password: NotRequired[str]
    certificate: NotRequired[str]
    privateKey: NotRequired[str]
    serverCertificate: NotRequired[str]
    policy: str
    mode: str


def server_name(settings: OpcUaSettings) -> str:
    """Returns the server's name for use in messages."""
    return f"the OPC UA server {settings['url']}"


@functools.cache
def _loop() -> asyncio.AbstractEventLoop:
    logging.getLogger("asyncua").setLevel(logging.CRITICAL)
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return loop


def call(request: Coroutine[Any, Any, T]) -> T:
    """Runs a coroutine on asyncua's thread and waits for its result. asyncua applies a timeout to each request."""
    return asyncio.run_coroutine_threadsafe(request, _loop()).result()


class Certificates:
    """The configured certificates and key in DER format. Exits if one of them is invalid."""

    def __init__(self, settings: OpcUaSettings) -> None:
        client_certificate, server_certificates = _certificates(settings, "certificate")[0], _certificates(settings, "serverCertificate")
        try:
            key = serialization.load_pem_private_key(settings["privateKey"].encode(), None)
        except (TypeError, ValueError):
            key = None
        if not isinstance(key, rsa.RSAPrivateKey) or key.public_key() != client_certificate.public_key():
            raise SystemExit("the setting 'privateKey' is not the unencrypted RSA key of 'certificate' in PEM")
        alt_names = [extension.value for extension in client_certificate.extensions if isinstance(extension.value, x509.SubjectAlternativeName)]
        uris = alt_names[0].get_values_for_type(x509.UniformResourceIdentifier) if alt_names else []
        if not uris:
            raise SystemExit(
                "the setting 'certificate' has no URI in its subjectAltName, which OPC UA needs; docs/ready-made/opcua.md shows how to make one"
            )
        der = serialization.Encoding.DER
        self.uri: str = uris[0]
        self.client = client_certificate.public_bytes(der)
        # With a single server, any further certificates in the setting are its CA chain.
        self.servers = [certificate.public_bytes(der) for certificate in (server_certificates if "machines" in settings else server_certificates[:1])]
        self.key = key.private_bytes(der, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())


def _certificates(settings: OpcUaSettings, name: Literal["certificate", "serverCertificate"]) -> list[x509.Certificate]:
    try:
        return x509.load_pem_x509_certificates(settings[name].encode())
    except ValueError:
        raise SystemExit(f"the setting '{name}' is not a PEM certificate; write ${{secret:name}}, and put the file into that secret") from None


class _Client(Client):
    async def open_secure_channel(self, renew: bool = False) -> None:
        """Opens the channel, and raises TryLater with a hint if the server rejects the certificate.

        A server rejects it with an error, a disconnect or a ServiceFault. asyncua would fail an assertion on a ServiceFault, so each
        response is checked first.
        """
        if renew or self.security_policy.Mode == ua.MessageSecurityMode.None_:
            return await super().open_secure_channel(renew)
        protocol = self.uaclient.protocol
        deliver = protocol._call_callback
        protocol._call_callback = lambda request, body: protocol.check_answer(body, "") and deliver(request, body)
        try:
            await super().open_secure_channel()
        except (ua.UaStatusCodeError, ConnectionError) as error:
            reason = ua.StatusCode(error.code).name if isinstance(error, ua.UaStatusCodeError) else "it closes the connection"
            raise TryLater(f"refuses the secure channel: {reason} (it must trust 'certificate')") from None
        finally:
            protocol._call_callback = deliver


async def open_session(settings: OpcUaSettings, certificates: Certificates | None) -> Client:
    """Returns a connected client, or raises TryLater. The client never reconnects, since asyncua's reconnect can silently lose
    subscriptions.
    """
    policy = POLICIES[settings["policy"]] if certificates else security_policies.SecurityPolicyNone
    mode = ua.MessageSecurityMode[settings["mode"] if certificates else "None_"]
    url, presented = await _find_endpoint(settings["url"], policy.URI, mode, certificates.servers if certificates else [])
    # A small PLC needs several seconds for the RSA operations of a new session.
    client = _Client(url, TIMEOUT_SECONDS, watchdog_intervall=WATCHDOG_SECONDS)
    client.name = client.description = "AION"
    client.session_timeout = SESSION_TIMEOUT_MS
    if "username" in settings:
        client.set_user(settings["username"])
        client.set_password(settings.get("password", ""))
    if certificates:
        # Compare by prefix, because the CA chain may follow the server's certificate.
        server = next(filter(presented.startswith, certificates.servers), None)
        if not server:
            raise TryLater("presents a certificate that differs from 'serverCertificate'")
        client.application_uri = certificates.uri
        await client.set_security(policy, certificates.client, certificates.key, server_certificate=server, mode=mode)
    try:
        await client.connect()
    except ua.UaStatusCodeError as error:
        status = ua.StatusCode(error.code).name
        hint = " (check 'username' and 'password')" if status in LOGIN_FAILURE_STATUSES else " (it must trust 'certificate')" if certificates else ""
        raise TryLater(f"refuses the session: {status}{hint}") from None
    return client


async def _find_endpoint(url: str, policy_uri: str, mode: ua.MessageSecurityMode, trusted: list[bytes]) -> tuple[str, bytes]:
    """Returns the URL and the certificate of the server's endpoint with this security, or raises TryLater."""
    try:
        endpoints = await _discover(url)
    except NO_DISCOVERY_ERRORS:
        if len(trusted) != 1:
            raise
        return url, trusted[0]  # a secure channel needs no discovery if the server's certificate is known
    paths = {
        urlsplit(endpoint.EndpointUrl or url).path: endpoint.ServerCertificate or b""
        for endpoint in endpoints
        if (endpoint.SecurityPolicyUri, endpoint.SecurityMode) == (policy_uri, mode)
    }
    if not paths:
        offers = sorted({f"{offer.SecurityPolicyUri.rpartition('#')[2]} with {offer.SecurityMode.name.strip('_')}" for offer in endpoints})
        raise TryLater(f"offers only {', '.join(offers)} (check 'certificate', 'policy' and 'mode')")
    # Only the path comes from the endpoint, because a server often advertises a host name that is unknown here.
    given = urlsplit(url)
    path = min(paths, key=lambda path: (path.rstrip("/") != given.path.rstrip("/"), path.endswith(DISCOVERY_PATH), path))
    return url if path.rstrip("/") == given.path.rstrip("/") else given._replace(path=path).geturl(), paths[path]


async def _discover(url: str) -> list[ua.EndpointDescription]:
    """Asks for the endpoints without security. A server that demands security may answer only below its URL (OPC 10000-6, 7.6)."""
    try:
        return await Client(url, RESPONSE_TIMEOUT_SECONDS).connect_and_get_server_endpoints()
    except NO_DISCOVERY_ERRORS:
        with contextlib.suppress(*NO_DISCOVERY_ERRORS):
            return await Client(url.rstrip("/") + DISCOVERY_PATH, RESPONSE_TIMEOUT_SECONDS).connect_and_get_server_endpoints()
        raise


async def close_session(client: Client) -> None:
    """Closes the session on the server, if the server still responds."""
    try:
        await asyncio.wait_for(client.disconnect(), CLOSE_TIMEOUT_SECONDS)
    finally:
        client.disconnect_socket()
