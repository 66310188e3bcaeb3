"""Decides whether a server's refusal is about this mail, or would meet every mail alike. No I/O.

The reply code does not tell: Postfix refuses a sender only in its answer to RCPT, and Microsoft 365 only after the whole mail.
"""

import re
from typing import NamedTuple

from readymade.retry import one_line

RECIPIENT_PATIENCE = 600.0  # seconds that a recipient may be refused for now; greylisting ends after about 300
# Enhanced status codes (RFC 3463), without their first digit.
MAILBOX = re.compile(r"1\.(?:[1-46]|10)|2\.[12]")  # unknown, without a domain, disabled or full
TOO_LARGE = re.compile(r"2\.3|3\.4|2\.270")
# A bad sender, Gmail's daily limit, SPF and DKIM. Then Microsoft's limits, throttling, sign-in, and its right to send as somebody.
ACCOUNT = re.compile(r"1\.[78]|4\.5|7\.2[0-7]|1\.90|2\.25[1-5]|7\.23[23]|7\.57|7\.60|7\.7[05][0-9]")
ACCOUNT_WORDS = re.compile(
    r"sender|from address|send ?as|not verified|\b(?:helo|ehlo)\b|client host|authenticat|outboundspam|throttl"
    r"|(?:submission|sending|daily|hourly|message|mail) ?(?:quota|rate|limit)|rate limit|too many (?:e-?mails|mails|messages)"
)
CONTENT_WORDS = re.compile(r"\bspam\b|virus|malware|content|attachment|invalidrecipient")
SIZE_WORDS = re.compile(r"size|too (?:big|large|much)")
SERVER_WORDS = re.compile(r"quota|relay(?:ing)? (?:access )?(?:denied|not)")  # in an answer to RCPT, they may mean one recipient


class Reply(NamedTuple):
    """What a server has answered to one command."""

    code: int
    text: bytes

    def __str__(self) -> str:
        return f"{self.code} {one_line(self.text)}"

    @property
    def accepts(self) -> bool:
        return 200 <= self.code < 300

    @property
    def status(self) -> str:
        """The enhanced status code without its first digit, such as 1.1; empty if there is none."""
        found = re.match(rb"#?[45]\.(\d+\.\d+)", self.text)
        return found[1].decode() if found else ""

    def says(self, words: re.Pattern[str]) -> bool:
        """Passes over addresses and links, which may have any word."""
        return bool(words.search(" ".join(word for word in self.text.decode("latin-1").lower().split() if "@" not in word and "://" not in word)))


def too_large(reply: Reply) -> bool:
    """Whether the mail will never fit. A server may say so to any command."""
    if reply.code == 552 and not (reply.status or reply.says(SERVER_WORDS) or _about_account(reply)):
        return True  # RFC 1870
    return reply.code >= 500 and bool(TOO_LARGE.fullmatch(reply.status) or reply.says(SIZE_WORDS))


def ends_recipient(reply: Reply, others_accepted: bool, from_kanban: bool, refused_for: float) -> bool:
    """Whether to give this recipient up. Otherwise the whole mail waits, and all later ones with it.

    `from_kanban`: a placeholder gave the address. `refused_for`: seconds since the server first refused it for now.
    """
    mailbox, patience_over = bool(MAILBOX.fullmatch(reply.status)), refused_for >= RECIPIENT_PATIENCE
    if others_accepted:
        # That shows that sender, sign-in and quota are in order. Postfix says "for now" even of a domain that does not exist.
        return reply.code >= 500 or mailbox or patience_over
    if not from_kanban:
        return False  # the next mail has the same recipient
    if reply.code < 500:
        return mailbox and patience_over
    return (mailbox and b"sender address rejected" not in reply.text.lower()) or not _about_account(reply)


def ends_mail(reply: Reply) -> bool:
    """Whether to give the mail up after this answer to its content."""
    if reply.code < 500 or ACCOUNT.fullmatch(reply.status):
        return False
    if reply.says(CONTENT_WORDS) or too_large(reply):
        return True
    # After the content, Microsoft 365 means the sender's mailbox with these two.
    return not (reply.status in ("2.0", "2.2") or _about_account(reply) or reply.says(SERVER_WORDS))


def _about_account(reply: Reply) -> bool:
    return reply.code == 530 or bool(ACCOUNT.fullmatch(reply.status)) or reply.says(ACCOUNT_WORDS)
