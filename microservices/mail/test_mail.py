"""Tests the mail connector against an aiosmtpd server.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), and `take_dead` returns the id and reason of
its next dead letter. With `gather`, the connector collects kanban for that many seconds after a mail, and sends them as one digest.
"""

import base64
import contextlib
import csv
import email
import email.policy
import json
import socket
import ssl
import threading
import time
from types import SimpleNamespace

import pytest
import smtp as connections
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from conftest import WAIT_SECONDS, Proxy, free_port, until
from tests.contract import Contract, Counterpart
from tests.token_endpoint import token_endpoint


class Mailbox:
    """An aiosmtpd handler that stores mails, and imitates the refusals of real servers.

    It rejects mails that contain the bytes `spam`, senders that start with "old", and recipients that start with "nobody". It refuses
    grey@example.com once, and mails that contain "hurry" twice.
    """

    def __init__(self, spam):
        self.spam = spam
        self.mails = []
        self.greylisted = {"grey@example.com"}
        self.quotas = ["554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"] * 2

    async def auth_XOAUTH2(self, _server, arguments):
        return AuthResult(success=base64.b64decode(arguments[1]) == b"user=aion@example.com\1auth=Bearer granted\1\1", handled=False)

    async def handle_RCPT(self, _server, session, envelope, address, _options):
        if address in self.greylisted:
            self.greylisted.remove(address)
            return "451 4.7.1 Greylisted"
        if envelope.mail_from.startswith("old"):
            return f"554 5.7.1 <{envelope.mail_from}>: Sender address rejected: Access denied"
        if "." not in session.host_name:
            return f"504 5.5.2 <{session.host_name}>: Helo command rejected: need fully-qualified hostname"
        if address.startswith("nobody"):
            return f"550 5.1.1 <{address}>: Recipient address rejected: User unknown in relay recipient table"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, _session, envelope):
        if b"hurry" in envelope.content and self.quotas:
            return self.quotas.pop()
        if self.spam in envelope.content:
            return "554 5.7.1 Spam"
        self.mails.append(SimpleNamespace(to=envelope.rcpt_tos, mail=email.message_from_bytes(envelope.content, policy=email.policy.default)))
        return "250 OK"


@contextlib.contextmanager
def smtp(spam=b"lottery", **options):
    """Runs a server. Yields its list of received mails, the connector's settings, and a proxy that can cut the connection."""
    mailbox = Mailbox(spam)
    controller = Controller(mailbox, "127.0.0.1", free_port(), server_hostname="test", ready_timeout=WAIT_SECONDS, **options)
    controller.start()
    try:
        with Proxy(controller.port) as proxy:
            settings = {"host": "127.0.0.1", "port": proxy.port, "security": "none", "from": "aion@example.com", "to": ["shift@example.com"]}
            yield mailbox.mails, settings, proxy
    finally:
        controller.stop()


class TestContract(Contract):
    @pytest.fixture
    def counterpart(self):
        def arrived():
            # The Message-ID starts with the kanban's UUID.
            return [json.loads(one.mail.get_content()) | {"id": one.mail["Message-ID"][1:37]} for one in mails]

        with smtp() as (mails, settings, proxy):
            yield Counterpart("mail", settings | {"subject": "{n}"}, proxy, arrived)


def test_kanban_text_cannot_inject_headers_or_smtp_commands(device):
    subjects = ["a\r\nBcc: evil@example.com", "=?utf-8?q?a=0D=0ABcc:_evil@example.com?=", "プレス停止 " * 20 + "!"]
    subjects.append("1号機\u3000180\xa0bar 👨\u200d🔧")
    text = "é\n.\nMAIL FROM:<a@b>\n" + "x" * 2000
    with smtp() as (mails, settings, _):
        device.start("mail", settings | {"subject": "{subject}", "text": "{text}", "to": ["shift@example.com", "{to?}"]})
        injected = device.put({"subject": "", "text": "", "to": "a@example.com>\r\nRCPT TO:<evil@example.com"})
        device.await_handled([device.put({"subject": subject, "text": text}) for subject in subjects][-1])
    assert [one.mail["Subject"] for one in mails] == [subject.replace("\r\n", "  ") for subject in subjects]
    for one in mails:
        assert (one.to, one.mail["Bcc"], one.mail.get_content().splitlines()) == (["shift@example.com"], None, text.splitlines())
    assert device.take_dead() == (injected, "the entry '{to?}' of 'to' does not resolve to a single mail address for this kanban")


def test_temporary_refusal_is_retried_and_permanent_refusal_is_dead_lettered(device):
    with smtp(data_size_limit=5000) as (mails, settings, _):
        settings |= {"to": ["shift@example.com", "{to?}"]}
        # These three are refused permanently. The first still reaches shift@example.com.
        unknown, spam, large = device.put({"to": "nobody@example.com"}), device.put({"a": "lottery"}), device.put({"a": "x" * 6000})
        # A refused sender would affect every mail, so the kanban wait.
        device.start("mail", settings | {"from": "old@example.com"})
        device.await_log("accepts no mail from old@example.com")
        device.stop()
        device.start("mail", settings)
        # This mail is greylisted once and hits the quota twice before it is accepted.
        device.await_handled(device.put({"to": "grey@example.com", "a": "hurry"}))
    assert [one.to for one in mails] == [["shift@example.com"], ["shift@example.com", "grey@example.com"]]
    dead = dict(device.take_dead() for _ in range(3))
    assert "recipient table); the other recipients got" in dead[unknown] and "554 5.7.1 Spam" in dead[spam] and "552" in dead[large]


def test_only_files_in_the_data_folder_are_attached(device):
    folder = device.home / "Data" / "sensor_1"
    folder.mkdir(parents=True)
    (folder / '写真\n"1".jpg').write_bytes(b"\xff\xd8")
    (device.home / "token").write_text("sesame")
    (folder / "link").symlink_to(device.home / "token")
    with smtp() as (mails, settings, _):
        device.start("mail", settings | {"attach": True})
        refused = {device.put({}, fileList=[name]) for name in ("../../token", "link", "gone")}
        device.await_handled(device.put({}, fileList=['写真\n"1".jpg']))
    [attached] = [part for one in mails for part in one.mail.iter_attachments()]
    assert (attached.get_filename(), attached.get_content_type(), attached.get_content()) == ('写真 "1".jpg', "image/jpeg", b"\xff\xd8")
    assert {device.take_dead()[0] for _ in refused} == refused


@pytest.mark.filterwarnings("ignore:Session.login_data", "ignore:Requiring AUTH")
@pytest.mark.parametrize("security", ["starttls", "tls"])
def test_an_unknown_certificate_and_a_wrong_password_keep_the_kanban(device, certificate, security):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*certificate)
    options = {"tls_context": context} if security == "starttls" else {"ssl_context": context, "auth_require_tls": False}

    def check(_server, _session, _envelope, _mechanism, login):
        return AuthResult(success=login.password == b"sesame", handled=False)

    with smtp(auth_required=True, authenticator=check, **options) as (mails, settings, _):
        id = device.put({})
        settings |= {"security": security, "username": "aion", "password": "wrong"}
        for more, words in (({}, "certificate verify failed"), ({"ca": certificate[0].read_text()}, "check 'username' and 'password'")):
            device.start("mail", settings := settings | more)
            device.await_log(words)
            device.stop()
        device.start("mail", settings | {"password": "sesame"})
        device.await_handled(id)
    assert len(mails) == 1


@pytest.mark.filterwarnings("ignore:Session.login_data")
def test_connector_authenticates_with_a_token_and_renews_it_after_a_refusal(device, certificate):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*certificate)
    with (
        token_endpoint(certificate, ["without-the-right", "granted"]) as endpoint,
        smtp(auth_required=True, tls_context=context) as (mails, settings, _),
    ):
        # The endpoint refuses four token requests. Then it grants a token that the mail server refuses, and then a valid one.
        endpoint.refusals = 4
        device.start("mail", settings | endpoint.settings | {"security": "starttls"})
        device.await_handled([device.put({}) for _ in range(2)][-1])
    form = {"grant_type": "client_credentials", "client_id": "app", "client_secret": "se&same+", "scope": "https://outlook.office365.com/.default"}
    assert endpoint.granted == [form] * 2 and len(mails) == 2
    assert device.log.count("Invalid client secret") == device.log.count("may send as aion@example.com") == 1 and "se&same" not in device.log


def test_slow_upload_may_take_longer_than_the_timeouts(monkeypatch):
    # The server reads 16 KiB every 10 ms, so the upload takes about 2 s. Each timeout is 1 s.
    limit, mail = 1.0, b"x" * 3_000_000 + b"\r\n"
    for name in ("TIMEOUT_SECONDS", "DATA_TIMEOUT_SECONDS"):
        monkeypatch.setattr(connections, name, limit)

    def slow_link(listener):
        with listener.accept()[0] as client:
            client.sendall(b"220 ready\r\n354 go on\r\n")
            end = b""
            while end != b"\n.\r\n":
                end = (end + client.recv(16_384))[-4:]
                time.sleep(0.01)
            client.sendall(b"250 taken\r\n")

    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65_536)
        threading.Thread(target=slow_link, args=(listener,), daemon=True).start()
        with contextlib.closing(connections.connect(*listener.getsockname(), None)) as server:
            server.sock.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 65_536)
            assert server.data(mail) == (250, b"taken")


def test_table_preserves_text_and_shows_times_in_the_plants_time_zone(device, monkeypatch):
    monkeypatch.setenv("AION_TIME_ZONE", "Asia/Tokyo")
    rows = [{"品名": "<b>007", "n": -1.5, "at": "2026-03-04T00:30:00.000Z"}, {"品名": "=1+1", "seconds": {"run": 7}}]
    with smtp() as (mails, settings, _):
        device.start("mail", settings | {"table": "row.list", "subject": "From {row.list[0].at?}"})
        # This kanban lacks the table's field, and is dead-lettered.
        without = device.put({})
        device.await_handled([device.put({"row": {"list": one}}) for one in (rows, [])][-1])
    full, empty = (one.mail for one in mails)
    assert full["Subject"] == "From 2026-03-04 09:30:00 JST" and full["Date"].endswith("+0900")
    assert full.get_body("plain").get_content().splitlines()[:2] == [f"品名    n     {'at':25}seconds.run", "<b>007  -1.5  2026-03-04 09:30:00 JST"]
    assert ">&lt;b&gt;007</td>" in full.get_body("html").get_content()
    attached = next(full.iter_attachments()).get_content().replace('"', "").splitlines()
    # The CSV attachment starts with a byte order mark, and escapes the formula with an apostrophe.
    assert attached == ["\ufeff品名,n,at,seconds.run", "<b>007,-1.5,2026-03-04 09:30:00 JST,", "'=1+1,,,7"]
    assert "no rows" in empty.get_body("plain").get_content() and device.take_dead()[0] == without


def subjects(mails):
    """Returns, for each mail, the subjects of the kanban that it contains."""
    tables = [[part.get_content().splitlines() for part in one.mail.iter_attachments()] for one in mails]
    return [
        [row["subject"] for row in csv.DictReader(table[0])] if table else [one.mail["Subject"]] for one, table in zip(mails, tables, strict=True)
    ]


def test_flood_is_gathered_into_two_mails_across_a_kill_and_an_outage(device):
    flood = [f"tag {n} is high" for n in range(2_100)]  # more than a quorum queue hands to a consumer
    device.channel = device.channel.connection.channel()  # a channel without publisher confirms
    with smtp() as (mails, settings, proxy):
        settings |= {"subject": "{alarm}", "gather": 3600}
        device.start("mail", settings)
        device.await_handled([device.put({"alarm": alarm}) for alarm in flood[:-100]][-1])
        for alarm in flood[-100:]:
            device.put({"alarm": alarm})
        device.kill()
        device.start("mail", settings)
        device.await_handled(device.put({"alarm": "after the kill"}))
        device.stop()
        assert subjects(mails) == [flood[:1]]
        with proxy.refusing():
            device.start("mail", settings | {"gather": 1})  # the next kanban makes the gathered mail overdue
            device.put({"alarm": "the end"})
            device.await_outage_report("127.0.0.1")
            device.kill()
        device.start("mail", settings)
        until(lambda: len(mails) == 2)
    assert subjects(mails) == [flood[:1], [*flood[1:], "after the kill", "the end"]] and device.count("dead") == 0
    text = mails[1].mail.get_body("plain").get_content()
    # The attachment lists all 2,101 kanban, but the text has only about 200 lines.
    assert mails[1].mail["Subject"] == "2101 messages, the last: the end" and len(text.splitlines()) < 210 and "{" not in text


def test_mails_are_gathered_per_recipient_and_only_the_refused_mail_is_dead_lettered(device):
    with smtp() as (mails, settings, _):
        # Each recipient's first kanban is mailed at once, and later ones are gathered. The server refuses "lottery" as spam.
        for name, to in ("a1", "a"), ("b1", "b"), ("a2", "a"), ("lottery", "b"), ("a3", "a"):
            device.put({"name": name, "to": to})
        device.start("mail", settings | {"subject": "{name}", "to": ["{to}@example.com"], "gather": 2})
        _, refused, body = until(lambda: (got := device.channel.basic_get("dead", auto_ack=True))[0] and got)
        assert "554 5.7.1 Spam" in refused.headers["aion-dead-reason"]
        device.put({"name": "b2", "to": "b"})
        until(lambda: len(mails) == 4)
        assert subjects(mails) == [["a1"], ["b1"], ["a2", "a3"], ["b2"]]
        device.stop()
    with smtp(spam=b"none of it") as (mails, settings, _):
        # Resends the dead letter to the connector's input queue.
        device.channel.basic_publish("", "before.a.001", body, refused)
        device.start("mail", settings)
        until(lambda: mails)
    assert (subjects(mails), mails[0].to) == ([["lottery"]], ["b@example.com"])


def test_gathered_mail_is_titled_by_its_raised_alarm_and_a_missing_snapshot_blocks_no_mail(device):
    with smtp() as (mails, settings, _):
        settings |= {"subject": "{alarm.state}: {alarm.text}", "attach": True}
        device.start("mail", settings | {"gather": 3600})
        # The attached snapshot (a camera picture) does not exist.
        device.put({"alarm": {"state": "raised", "text": "door"}}, fileList=["zone.snapshot.jpg"])
        device.await_handled(device.put({"alarm": {"state": "raised", "text": "oven"}}))
        device.stop()
        device.start("mail", settings | {"gather": 1})
        device.put({"alarm": {"state": "cleared", "text": "door"}})
        until(lambda: len(mails) == 2)
    assert [one.mail["Subject"] for one in mails] == ["raised: door", "raised: oven (2 messages, 1 raised)"]
