"""Decides whether an SMTP rejection is specific to one mail or would affect every mail. Performs no I/O.

The reply code is not enough: Postfix rejects a sender only in its reply to RCPT, and Microsoft 365 only after the whole message.
"""

import re
from typing import NamedTuple

from readymade.retry import one_line

RECIPIENT_PATIENCE = 600.0  # how long a temporarily rejected recipient is retried; greylisting ends after about 300
# Enhanced status codes (RFC 3463), without their first digit.
MAILBOX = re.compile(r"1\.(?:[1-46]|10)|2\.[12]")  # unknown, without a domain, disabled or full
TOO_LARGE = re.compile(r"2\.3|3\.4|2\.270")
# Account problems: a bad sender, Gmail's daily limit, SPF and DKIM, and Microsoft's limits, throttling, authentication and send-as rights.
ACCOUNT = re.compile(r"1\.[78]|4\.5|7\.2[0-7]|1\.90|2\.25[1-5]|7\.23[23]|7\.57|7\.60|7\.7[05][0-9]")
ACCOUNT_WORDS = re.compile(
    r"sender|from address|send ?as|not verified|\b(?:helo|ehlo)\b|client host|authenticat|outboundspam|throttl"
    r"|(?:submission|sending|daily|hourly|message|mail) ?(?:quota|rate|limit)|rate limit|too many (?:e-?mails|mails|messages)"
)
CONTENT_WORDS = re.compile(r"\bspam\b|virus|malware|content|attachment|invalidrecipient")
SIZE_WORDS = re.compile(r"size|too (?:big|large|much)")
SERVER_WORDS = re.compile(r"quota|relay(?:ing)? (?:access )?(?:denied|not)")  # in a reply to RCPT, these may concern just one recipient


class Reply(NamedTuple):
    """The server's reply to one command."""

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
        """Returns whether the reply's text matches. Ignores addresses and links, which may contain any word."""
        return bool(words.search(" ".join(word for word in self.text.decode("latin-1").lower().split() if "@" not in word and "://" not in word)))


def too_large(reply: Reply) -> bool:
    """Returns whether the mail is permanently too large. A server can report this in reply to any command."""
    if reply.code == 552 and not (reply.status or reply.says(SERVER_WORDS) or _about_account(reply)):
        return True  # RFC 1870 defines 552 as "message too large"
    return reply.code >= 500 and bool(TOO_LARGE.fullmatch(reply.status) or reply.says(SIZE_WORDS))


def ends_recipient(reply: Reply, others_accepted: bool, from_kanban: bool, refused_for: float) -> bool:
    """Returns whether to give up on this recipient. Otherwise the mail is retried, which also delays all later mails.

    `from_kanban` is true if the address came from a placeholder. `refused_for` is the seconds since its first temporary rejection.
    """
    mailbox, timed_out = bool(MAILBOX.fullmatch(reply.status)), refused_for >= RECIPIENT_PATIENCE
    if others_accepted:
        # An accepted recipient proves that sender, login and quota are fine. Postfix reports even a nonexistent domain as a temporary
        # error.
        return reply.code >= 500 or mailbox or timed_out
    if not from_kanban:
        return False  # a fixed address would fail for every later mail too
    if reply.code < 500:
        return mailbox and timed_out
    return (mailbox and b"sender address rejected" not in reply.text.lower()) or not _about_account(reply)


def ends_mail(reply: Reply) -> bool:
    """Returns whether the reply to the message content means that this mail must be given up."""
    if reply.code < 500 or ACCOUNT.fullmatch(reply.status):
        return False
    if reply.says(CONTENT_WORDS) or too_large(reply):
        return True
    # In reply to the content, Microsoft 365 uses these two status codes for the sender's mailbox.
    return not (reply.status in ("2.0", "2.2") or _about_account(reply) or reply.says(SERVER_WORDS))


def _about_account(reply: Reply) -> bool:
    """Returns whether the reply concerns the sending account, and so would affect every mail. 530 means "authentication required"."""
    return reply.code == 530 or bool(ACCOUNT.fullmatch(reply.status)) or reply.says(ACCOUNT_WORDS)
