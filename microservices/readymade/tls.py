"""TLS from the settings `ca`, `certificate` and `privateKey`, which hold PEM texts."""

import ssl
from collections.abc import Mapping
from typing import Any

from readymade.memory_file import memory_file


def client_context(settings: Mapping[str, Any]) -> ssl.SSLContext:
    """Checks the counterpart's certificate and name: against `ca`, or else against the system's authorities."""
    try:
        context = ssl.create_default_context(cadata=_pem(settings["ca"]) if "ca" in settings else None)
    except (ssl.SSLError, ValueError):
        raise SystemExit("the setting 'ca' is not a certificate in PEM; write ${secret:name}, and put the file into that secret") from None
    # Python 3.13 has changed both defaults. Its strict rules refuse an authority without `keyUsage`, which `openssl req -x509` makes.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # `ca` may be an intermediate authority, or the server's own certificate
    return _with_certificate(context, settings)


def server_context(settings: Mapping[str, Any]) -> ssl.SSLContext:
    """Shows `certificate` to callers."""
    return _with_certificate(ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), settings)


def _with_certificate(context: ssl.SSLContext, settings: Mapping[str, Any]) -> ssl.SSLContext:
    if "certificate" in settings:
        # Python reads a key only from a file. This one is in memory, so the key reaches no disk.
        with open(memory_file("key"), "w") as file:
            file.write(_pem(settings["certificate"]) + _pem(settings["privateKey"]))
            file.flush()
            try:
                context.load_cert_chain(f"/proc/self/fd/{file.fileno()}", password="")
            except ssl.SSLError:
                raise SystemExit("the settings 'certificate' and 'privateKey' are not a certificate and its unencrypted key in PEM") from None
    return context


def _pem(text: str) -> str:
    """Python takes only ASCII, but a file may have a byte order mark, and comments in any language."""
    return text.encode("ascii", "ignore").decode() + "\n"
