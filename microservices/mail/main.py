"""Sends a mail for each kanban, over SMTP."""

import contextlib
import smtplib
import time

import aion
import smtp
from gathering import DigestScheduler
from options import Options
from readymade import local_time, tls
from readymade.oauth import TokenCache
from readymade.retry import TryLater, one_line
from readymade.service import Service
from readymade.settings import load
from replies import Reply, is_too_large, should_give_up_mail, should_give_up_recipient

DEFAULT_PORTS = {"starttls": 587, "tls": 465, "none": 25}


class Mailer:
    """Sends each mail over a new connection, because servers close idle connections quickly."""

    def __init__(self, settings: Options) -> None:
        self._settings = settings
        self._port = settings.get("port", DEFAULT_PORTS[settings["security"]])
        self._server_name = f"the mail server {settings['host']}:{self._port}"
        self._tls = tls.client_context(settings)
        self._tokens = TokenCache(settings["oauth"], self._tls) if "oauth" in settings else None
        # When each address was first rejected with a temporary error (4xx), on the monotonic clock.
        self._refused_since: dict[str, float] = {}

    def send(self, to: list[str], mail: bytes) -> None:
        """Returns once the server has accepted the mail for all recipients. Raises TryLater if a retry may help, and GiveUp if it can't."""
        settings = self._settings
        try:
            with contextlib.closing(smtp.connect(settings["host"], self._port, self._tls if settings["security"] == "tls" else None)) as server:
                self._sign_in(server)
                refused = self._send_envelope(server, to, len(mail))
                if len(refused) < len(to):
                    self._send_content(server, mail)
                # The server has accepted the mail, so a failure from here on must not cause a resend.
                with contextlib.suppress(OSError):
                    server.quit()
        except smtplib.SMTPResponseException as answer:
            raise TryLater(f"{self._server_name} responded with {answer.smtp_code} {one_line(answer.smtp_error)}") from None
        except OSError as error:
            raise TryLater(f"{self._server_name} can't be used: {one_line(error)}") from None
        if refused:
            others = "; the other recipients got the mail" if len(refused) < len(to) else ""
            raise aion.GiveUp(f"{self._server_name} refuses {', '.join(f'{address} ({reply})' for address, reply in refused.items())}{others}")

    def _sign_in(self, server: smtplib.SMTP) -> None:
        settings = self._settings
        if settings["security"] == "starttls":
            server.starttls(context=self._tls)
        server.ehlo_or_helo_if_needed()
        try:
            if self._tokens:
                credentials = f"user={settings['from']}\x01auth=Bearer {self._tokens.current()}\x01\x01"
                # A challenge only carries error details. The server sends the actual rejection after an empty response.
                server.auth("XOAUTH2", lambda challenge=None: credentials if challenge is None else "")
            elif "username" in settings:
                server.login(settings["username"], settings["password"])
        except UnicodeEncodeError:
            raise TryLater("'username' and 'password' of a mail server may have only ASCII characters") from None
        except smtplib.SMTPAuthenticationError as refusal:
            if self._tokens:
                self._tokens.invalidate()
            hint = f"that the application of 'oauth' may send as {settings['from']}" if self._tokens else "'username' and 'password'"
            raise TryLater(f"{self._server_name} responded with {refusal.smtp_code} {one_line(refusal.smtp_error)}; check {hint}") from None

    def _send_envelope(self, server: smtplib.SMTP, to: list[str], size: int) -> dict[str, Reply]:
        """Sends the envelope and returns the permanently rejected recipients.

        If any recipient has to be retried, the whole mail is postponed, so that nobody receives it twice.
        """
        sender_reply = Reply(*server.mail(self._settings["from"], [f"SIZE={size}"] if server.has_extn("size") else []))
        if not sender_reply.is_success:
            raise self._too_large_error(size, sender_reply) if is_too_large(sender_reply) else self._try_later(sender_reply)
        replies = {address: Reply(*server.rcpt(address)) for address in to}
        refused = {address: reply for address, reply in replies.items() if not reply.is_success}
        if all(map(is_too_large, replies.values())):
            raise self._too_large_error(size, replies[to[0]])
        now = time.monotonic()
        for address in replies.keys() - refused.keys():
            self._refused_since.pop(address, None)
        since = {address: self._refused_since.setdefault(address, now) for address, reply in refused.items() if reply.code < 500}
        for address, reply in refused.items():
            # Decide whether to give up on this recipient. An address that is not literally in the setting `to` came from a field of the
            # kanban.
            if not should_give_up_recipient(reply, len(refused) < len(to), address not in self._settings["to"], now - since.get(address, now)):
                raise self._try_later(reply, f" to {address}")
        return refused

    def _send_content(self, server: smtplib.SMTP, mail: bytes) -> None:
        try:
            reply = Reply(*server.data(mail))
        except smtplib.SMTPDataError as error:
            reply = Reply(error.smtp_code, one_line(error.smtp_error).encode())
        if not reply.is_success:
            raise aion.GiveUp(f"{self._server_name} refuses the mail: {reply}") if should_give_up_mail(reply) else self._try_later(reply)

    def _too_large_error(self, size: int, reply: Reply) -> aion.GiveUp:
        return aion.GiveUp(f"{self._server_name} refuses the mail of {size} bytes: {reply}")

    def _try_later(self, reply: Reply, to: str = "") -> TryLater:
        return TryLater(f"{self._server_name} accepts no mail from {self._settings['from']}{to}: {reply}")


def main() -> None:
    settings, service = load(__file__, Options), Service()
    service.run(deliver=DigestScheduler(settings, local_time.plant_zone(), Mailer(settings).send).handle)


if __name__ == "__main__":
    main()
