"""Sets up the server's endpoints, certificate and authentication. No client can change anything."""

import hmac
import os
import re
import secrets
import socket
from collections.abc import Awaitable, Callable
from contextlib import suppress
from ipaddress import ip_address
from pathlib import Path
from typing import Any, NotRequired, TypedDict
from urllib.parse import quote

import aion
from asyncua import Server, ua
from asyncua.common.utils import ServiceError
from asyncua.crypto import cert_gen, permission_rules, uacrypto
from asyncua.server.internal_server import InternalServer
from asyncua.server.monitored_item_service import MonitoredItemService
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from sessions import support_reconnects, throttle_logins

POLICIES = ("Basic256Sha256", "Aes128Sha256RsaOaep", "Aes256Sha256RsaPss")
# A method call counts as a write, because it may change something.
WRITE_REQUESTS = (ua.ObjectIds.WriteRequest_Encoding_DefaultBinary, ua.ObjectIds.CallRequest_Encoding_DefaultBinary)
READ_REQUESTS = {ua.NodeId(request) for request in permission_rules.USER_TYPES if request not in WRITE_REQUESTS}
VALID_DAYS = 36_500  # validity of the generated certificate; nobody renews it, and the clock may read 1970 when it is created


class Options(TypedDict):
    """The settings defined in settings.json."""

    # The TCP port.
    listen: int
    address: str
    username: NotRequired[str]
    password: NotRequired[str]
    # Whether clients may also connect without encryption.
    unencrypted: bool
    certificate: NotRequired[str]
    privateKey: NotRequired[str]
    folder: NotRequired[str]


class _ReadOnlyServer(InternalServer):
    """A read-only server that also acts as its own user manager and permission rule set."""

    def __init__(self, settings: Options) -> None:
        super().__init__(self)
        self._settings = settings

    def get_user(self, _server: object, username: str | None, password: str | None, certificate: bytes | None) -> permission_rules.User | None:
        # asyncua always accepts an unsecured channel for discovery, even if no endpoint offers one, and would allow a session on it. Only a
        # secured channel has a client certificate.
        is_channel_allowed = certificate or self._settings["unencrypted"]
        user_ok = (username or "") == self._settings.get("username", "")
        password_ok = hmac.compare_digest((password or "").encode(), self._settings.get("password", "").encode())
        return permission_rules.User(permission_rules.UserRole.User) if is_channel_allowed and user_ok and password_ok else None

    def check_validity(self, _user: object, request: ua.NodeId, _body: object) -> bool:
        return request in READ_REQUESTS

    def register_external_session(self, session: Any) -> None:
        session.auth_token = ua.ByteStringNodeId(secrets.token_bytes(32))  # asyncua's tokens are sequential, so a session could be guessed
        super().register_external_session(session)

    def register_server(self, *_: object) -> None:
        raise ServiceError(ua.StatusCodes.BadServiceUnsupported)  # asyncua would allow this call without a session


async def start(settings: Options, here: aion.Environment, add_nodes: Callable[[Server], Awaitable[None]]) -> None:
    """Starts listening after `add_nodes` has added the nodes. Raises OSError, or exits if the certificate is invalid."""
    # Disable asyncua's deadband, which hides slow drifts and changes to a bad status. Clients receive every change.
    MonitoredItemService._is_deadband_exceeded = lambda *_: True
    internal = _ReadOnlyServer(settings)
    support_reconnects(internal.subscription_service)
    throttle_logins()
    pem = f"{settings['certificate']}\n{settings['privateKey']}".encode() if "certificate" in settings else _self_signed_pem(here)
    internal.certificate, internal.private_key, uri = _parse_identity(pem)
    server = Server(internal)
    server.name, server.application_type = f"AION {here.device} {here.service}", ua.ApplicationType.Server
    await server.init()
    await server.set_application_uri(uri)
    server.set_endpoint(f"opc.tcp://{socket.gethostname()}:{settings['listen']}")  # each client gets back the host that it connected to
    server.socket_address = (settings["address"], settings["listen"])
    weaker = [*(f"{policy}_Sign" for policy in POLICIES), "NoSecurity"] if settings["unencrypted"] else []
    server.set_security_policy([ua.SecurityPolicyType[name] for name in [*(f"{policy}_SignAndEncrypt" for policy in POLICIES), *weaker]], internal)
    server.set_identity_tokens([ua.UserNameIdentityToken if "username" in settings else ua.AnonymousIdentityToken])
    await add_nodes(server)
    await server.start()


def _parse_identity(pem: bytes) -> tuple[x509.Certificate, rsa.RSAPrivateKey, str]:
    try:
        certificate, key = x509.load_pem_x509_certificate(pem), serialization.load_pem_private_key(pem, None)
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        if isinstance(key, rsa.RSAPrivateKey) and key.public_key() == certificate.public_key():
            return certificate, key, names.get_values_for_type(x509.UniformResourceIdentifier)[0]
    except (TypeError, ValueError, IndexError, x509.ExtensionNotFound):
        pass
    raise SystemExit("'certificate' and 'privateKey' must be a PEM certificate with a URI in its subjectAltName and the matching unencrypted RSA key")


def _self_signed_pem(here: aion.Environment) -> bytes:
    """Returns the self-signed certificate and key. They are generated only once, because clients trust that exact certificate."""
    file = here.data_path / ".certificate"
    if not file.exists():
        key = cert_gen.generate_private_key()
        names = [x509.UniformResourceIdentifier(f"urn:aion:{quote(here.device)}:{here.instance}"), *_host_names()]
        certificate = cert_gen.generate_self_signed_app_certificate(
            key, here.instance[:64], {"organizationName": "AION"}, names, [x509.OID_SERVER_AUTH], VALID_DAYS
        )
        file.parent.mkdir(parents=True, exist_ok=True)
        with open(os.open(new_file := Path(f"{file}.new"), os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_SYNC, 0o600), "wb") as opened:
            opened.write(certificate.public_bytes(serialization.Encoding.PEM) + uacrypto.pem_from_key(key))
        new_file.replace(file)
    return file.read_bytes()


def _host_names() -> list[x509.GeneralName]:
    """Returns this host's names and addresses, because a client may verify the host against the certificate."""
    addresses = {"127.0.0.1", *os.environ.get("AION_NODE_IP", "").split()}
    with suppress(OSError):  # Python has no call that lists the addresses of all interfaces
        addresses.update(re.findall(r"(\S+)\s+/32 host LOCAL", Path("/proc/self/net/fib_trie").read_text()))
        addresses.update(":".join(re.findall("....", line[:32])) for line in Path("/proc/self/net/if_inet6").read_text().splitlines())
    return [x509.DNSName(socket.gethostname()), x509.DNSName("localhost"), *(x509.IPAddress(ip_address(address)) for address in sorted(addresses))]
