"""Tests the classification of SMTP refusals, as worded by Postfix, Exim, Sendmail, Gmail, Microsoft 365 and others.

To give up means to stop retrying. `from_kanban` says that the address came from the message instead of the settings, and `refused_for` is the
seconds since the first refusal.
"""

import pytest
from replies import RECIPIENT_RETRY_SECONDS, Reply, is_too_large, should_give_up_mail, should_give_up_recipient
from smtp import ehlo_name

RECIPIENT_ERRORS = [
    "550 5.1.1 <gone@plant.example>: Recipient address rejected: User unknown in relay recipient table",
    "550 5.1.1 Unknown user; the sender should check the address",
    "554 5.7.1 <sender@typo.example>: Relay access denied",
    "550 Unrouteable address",
    "552 5.2.2 Mailbox quota exceeded",
    "550 5.4.1 Recipient address rejected: Access denied",
]
SETTINGS_ERRORS = [
    "554 5.7.1 <old@plant.example>: Sender address rejected: Access denied",
    "550 5.1.0 <old@plant.example>: Sender address rejected: User unknown in local recipient table",
    "553 5.1.8 <a@b>... Domain of address old@plant.example does not exist",
    "504 5.5.2 <press7>: Helo command rejected: need fully-qualified hostname",
    "554 5.7.1 <unknown[10.0.0.7]>: Client host rejected: Access denied",
    "550 Sender verify failed",
    "550 SMTP AUTHentication is required for message submission on port 587",
    "530 5.7.0 Must issue a STARTTLS command first",
    "550 5.4.5 Daily user sending limit exceeded",
    "554 5.7.1 Rate limit reached",
]


def reply(line):
    return Reply(int(line[:3]), line[4:].encode())


@pytest.mark.parametrize("line", RECIPIENT_ERRORS + SETTINGS_ERRORS)
def test_refused_recipient_is_given_up_unless_the_refusal_would_affect_every_mail(line):
    # If the server accepted other recipients, the settings can't be the cause.
    assert should_give_up_recipient(reply(line), others_accepted=True, from_kanban=False, refused_for=0)
    assert should_give_up_recipient(reply(line), others_accepted=False, from_kanban=True, refused_for=0) == (line in RECIPIENT_ERRORS)
    # A sole recipient from the settings is never given up, because every mail would be lost.
    assert not should_give_up_recipient(reply(line), others_accepted=False, from_kanban=False, refused_for=0) and not is_too_large(reply(line))


@pytest.mark.parametrize(
    # Each pair says whether the recipient is given up at the first refusal, and after the retry time. `beside_others` applies if the server
    # accepted other recipients.
    ("line", "beside_others", "alone"),
    [
        ("450 4.1.2 <a@typo.example>: Recipient address rejected: Domain not found", [True, True], [False, True]),
        ("452 4.2.2 Mailbox full", [True, True], [False, True]),
        ("450 4.2.0 <a@plant.example>: Recipient address rejected: Greylisted", [False, True], [False, False]),
        ("451 4.3.0 Temporary lookup failure", [False, True], [False, False]),
    ],
)
def test_temporarily_refused_recipient_delays_others_for_a_limited_time(line, beside_others, alone):
    for others, wanted in ((True, beside_others), (False, alone)):
        assert [should_give_up_recipient(reply(line), others, True, seconds) for seconds in (0, RECIPIENT_RETRY_SECONDS)] == wanted


@pytest.mark.parametrize(
    # `ends` says whether the mail is given up.
    ("line", "ends"),
    [
        ("554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException; Failed to process message", False),
        ("554 5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException.MapiExceptionSendAsDenied", False),
        ("554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException", False),
        ("550 5.2.251 Sender throttled due to continuous mailbox full errors", False),
        ("550 5.7.60 SMTP; Client does not have permissions to send as this sender", False),
        ("550 5.7.26 This mail is unauthenticated, and was blocked to protect our users from spam", False),
        ("550 5.4.5 Daily user sending limit exceeded", False),
        ("554 Message rejected: Email address is not verified", False),
        ("552 Quota exceeded", False),
        ("451 4.3.0 Error: queue file write error", False),
        ("554 5.2.0 STOREDRV.Submission.Exception:InvalidRecipientsException", True),
        ("554 5.2.270 Message size exceeds maximum size limit", True),
        ("552 5.3.4 Error: message file too big", True),
        ("554 5.7.1 Rejected as spam by this relay; the sender may appeal", True),
        ("550 5.7.1 Not allowed, see https://example.com/sender-quota", True),
    ],
)
def test_mail_is_given_up_only_if_its_content_is_refused(line, ends):
    assert should_give_up_mail(reply(line)) == ends


@pytest.mark.parametrize("line", ["552 Exceeded storage allocation", "550 5.3.4 Rejected", "554 Message too large"])
def test_size_refusals_are_recognised_in_several_wordings(line):
    assert is_too_large(reply(line))


def test_ehlo_uses_the_fully_qualified_name_or_the_ip_address():
    assert ehlo_name("press7.plant.example", "10.0.0.7") == "press7.plant.example"
    assert {ehlo_name(name, "10.0.0.7") for name in ("press7", "localhost.localdomain", "press_7.lan", "プレス.lan")} == {"[10.0.0.7]"}
    assert ehlo_name("press7", "fe80::1%eth0") == "[IPv6:fe80::1]"
