"""A connection to an SMTP server, with the time limits and the greeting of RFC 5321."""

import re
import smtplib
import socket
import ssl
from typing import Any

from readymade.retry import TIMEOUT_SECONDS

# See RFC 5321, section 4.5.3.2. A server is silent while it scans a mail, and a client that times out too early sends the mail twice.
REPLY_TIMEOUT_SECONDS = 300.0  # applies to one reply, or to one block of the mail
DATA_TIMEOUT_SECONDS = 600.0  # applies from the DATA command on
BLOCK_BYTES = 16_384
QUALIFIED_NAME = re.compile(r"(?!localhost\.)(?:[A-Za-z0-9][A-Za-z0-9-]*\.)+[A-Za-z]{2,}")


def ehlo_name(host_name: str, address: str) -> str:
    """Returns the name for EHLO. Servers reject a name without a domain, so it falls back to an address literal (section 4.1.4)."""
    if QUALIFIED_NAME.fullmatch(host_name):
        return host_name
    return f"[IPv6:{address.partition('%')[0]}]" if ":" in address else f"[{address}]"


class _LongTimeoutSmtp(smtplib.SMTP):
    reply_timeout = REPLY_TIMEOUT_SECONDS

    def send(self, data: Any) -> None:
        # Send in blocks, because a socket's timeout applies to a whole call, however large the data and slow the link.
        for offset in range(0, len(data), BLOCK_BYTES):
            super().send(data[offset : offset + BLOCK_BYTES])

    def getreply(self) -> tuple[int, bytes]:
        if self.sock:
            self.sock.settimeout(self.reply_timeout)
        return super().getreply()

    def data(self, msg: Any) -> tuple[int, bytes]:
        self.reply_timeout = DATA_TIMEOUT_SECONDS
        try:
            return super().data(msg)
        finally:
            self.reply_timeout = TIMEOUT_SECONDS  # only QUIT follows


class _LongTimeoutSmtpTls(_LongTimeoutSmtp, smtplib.SMTP_SSL):
    pass


def connect(host: str, port: int, tls: ssl.SSLContext | None) -> smtplib.SMTP:
    """Connects and waits for the server's greeting. Raises OSError."""
    # Pass this device's host name, so that smtplib does not look it up, which is slow on a device without DNS.
    name = socket.gethostname()
    smtp = (
        _LongTimeoutSmtpTls(host, port, name, timeout=TIMEOUT_SECONDS, context=tls)
        if tls
        else _LongTimeoutSmtp(host, port, name, timeout=TIMEOUT_SECONDS)
    )
    assert smtp.sock
    smtp.local_hostname = ehlo_name(name, smtp.sock.getsockname()[0])
    return smtp
