"""Builds TLS contexts from the `ca`, `certificate` and `privateKey` settings, which contain PEM text."""

import ssl
from collections.abc import Mapping
from typing import Any

from readymade.memory_file import memory_file


def client_context(settings: Mapping[str, Any]) -> ssl.SSLContext:
    """Returns a context that verifies the server's certificate and name against `ca`, or else against the system's CAs."""
    try:
        context = ssl.create_default_context(cadata=_pem(settings["ca"]) if "ca" in settings else None)
    except (ssl.SSLError, ValueError):
        raise SystemExit("the setting 'ca' is not a PEM certificate; write ${secret:name}, and put the file into that secret") from None
    # Python 3.13 changed the defaults of both flags. Strict mode rejects a CA without `keyUsage`, such as `openssl req -x509` creates.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # `ca` may be an intermediate authority, or the server's own certificate
    return _with_certificate(context, settings)


def server_context(settings: Mapping[str, Any]) -> ssl.SSLContext:
    """Returns a server context that presents `certificate`."""
    return _with_certificate(ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), settings)


def _with_certificate(context: ssl.SSLContext, settings: Mapping[str, Any]) -> ssl.SSLContext:
    if "certificate" in settings:
        # Python can load a key only from a file. Use an in-memory file, so that the key is never written to disk.
        with open(memory_file("key"), "w") as file:
            file.write(_pem(settings["certificate"]) + _pem(settings["privateKey"]))
            file.flush()
            try:
                context.load_cert_chain(f"/proc/self/fd/{file.fileno()}", password="")
            except ssl.SSLError:
                raise SystemExit("the settings 'certificate' and 'privateKey' are not a certificate and its unencrypted key in PEM") from None
    return context


def _pem(text: str) -> str:
    """Strips non-ASCII characters, which Python rejects in PEM text. A byte order mark or a comment may bring them in."""
    return text.encode("ascii", "ignore").decode() + "\n"
