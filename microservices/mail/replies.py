"""Decides whether an SMTP rejection is specific to one mail or would affect every mail. Performs no I/O.

The reply code is not enough: Postfix rejects a sender only in its reply to RCPT, and Microsoft 365 only after the whole message.
"""

import re
from typing import NamedTuple

from readymade.retry import one_line

RECIPIENT_RETRY_SECONDS = 600.0  # how long a temporarily rejected recipient is retried; greylisting ends after about 300
# Enhanced status codes (RFC 3463), without their first digit.
MAILBOX_STATUS = re.compile(r"1\.(?:[1-46]|10)|2\.[12]")  # the mailbox is unknown, has no valid domain, is disabled or is full
TOO_LARGE_STATUS = re.compile(r"2\.3|3\.4|2\.270")
# Account problems: a bad sender, Gmail's daily limit, SPF and DKIM, and Microsoft's limits, throttling, authentication and send-as rights.
ACCOUNT_STATUS = re.compile(r"1\.[78]|4\.5|7\.2[0-7]|1\.90|2\.25[1-5]|7\.23[23]|7\.57|7\.60|7\.7[05][0-9]")
ACCOUNT_WORDS = re.compile(
    r"sender|from address|send ?as|not verified|\b(?:helo|ehlo)\b|client host|authenticat|outboundspam|throttl"
    r"|(?:submission|sending|daily|hourly|message|mail) ?(?:quota|rate|limit)|rate limit|too many (?:e-?mails|mails|messages)"
)
CONTENT_WORDS = re.compile(r"\bspam\b|virus|malware|content|attachment|invalidrecipient")
SIZE_WORDS = re.compile(r"size|too (?:big|large|much)")
# Words that usually indicate a problem of the whole server.
SERVER_WORDS = re.compile(r"quota|relay(?:ing)? (?:access )?(?:denied|not)")  # in a reply to RCPT, these may concern just one recipient


class Reply(NamedTuple):
    """The server's reply to one command."""

    code: int
    text: bytes

    def __str__(self) -> str:
        return f"{self.code} {one_line(self.text)}"

    @property
    def is_success(self) -> bool:
        return 200 <= self.code < 300

    @property
    def status(self) -> str:
        """The enhanced status code without its first digit, such as 1.1; empty if there is none."""
        match = re.match(rb"#?[45]\.(\d+\.\d+)", self.text)
        return match[1].decode() if match else ""

    def mentions(self, words: re.Pattern[str]) -> bool:
        """Returns whether the reply's text matches. Ignores addresses and links, which may contain any word."""
        return bool(words.search(" ".join(word for word in self.text.decode("latin-1").lower().split() if "@" not in word and "://" not in word)))


def is_too_large(reply: Reply) -> bool:
    """Returns whether the mail is permanently too large. A server can report this in reply to any command."""
    if reply.code == 552 and not (reply.status or reply.mentions(SERVER_WORDS) or _is_about_account(reply)):
        return True  # RFC 1870 defines 552 as "message too large"
    return reply.code >= 500 and bool(TOO_LARGE_STATUS.fullmatch(reply.status) or reply.mentions(SIZE_WORDS))


def should_give_up_recipient(reply: Reply, others_accepted: bool, from_kanban: bool, refused_for: float) -> bool:
    """Returns whether to give up on this recipient. Otherwise the mail is retried, which also delays all later mails.

    `from_kanban` is true if the address came from a placeholder. `refused_for` is the seconds since the server first rejected the address
    temporarily.
    """
    is_mailbox_error, timed_out = bool(MAILBOX_STATUS.fullmatch(reply.status)), refused_for >= RECIPIENT_RETRY_SECONDS
    if others_accepted:
        # An accepted recipient proves that the sender, the login and the quota are fine. Give up on a mailbox error even if it is temporary
        # (4xx), because Postfix reports a nonexistent domain that way.
        return reply.code >= 500 or is_mailbox_error or timed_out
    if not from_kanban:
        return False  # a fixed address would fail for every later mail too
    if reply.code < 500:
        return is_mailbox_error and timed_out
    return (is_mailbox_error and b"sender address rejected" not in reply.text.lower()) or not _is_about_account(reply)


def should_give_up_mail(reply: Reply) -> bool:
    """Returns whether the reply to the message content means that this mail must be given up."""
    if reply.code < 500 or ACCOUNT_STATUS.fullmatch(reply.status):
        return False
    if reply.mentions(CONTENT_WORDS) or is_too_large(reply):
        return True
    # In reply to the content, Microsoft 365 uses these two status codes for the sender's mailbox.
    return not (reply.status in ("2.0", "2.2") or _is_about_account(reply) or reply.mentions(SERVER_WORDS))


def _is_about_account(reply: Reply) -> bool:
    """Returns whether the reply concerns the sending account, and so would affect every mail. 530 means "authentication required"."""
    return reply.code == 530 or bool(ACCOUNT_STATUS.fullmatch(reply.status)) or reply.mentions(ACCOUNT_WORDS)
