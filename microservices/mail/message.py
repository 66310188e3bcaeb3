"""Builds a mail from a kanban. A kanban's fields can't inject headers or extra recipients."""

import functools
import html
import mimetypes
import re
from datetime import UTC, datetime, tzinfo
from email import policy, utils
from email.header import Header
from email.message import EmailMessage
from pathlib import Path
from typing import NotRequired, TypedDict

import aion
from mail_table import MailTable
from options import Options
from readymade import local_time, template

# Excludes "=?", which starts an encoded word that could decode to other addresses.
ADDRESS = re.compile(r"(?!.*=\?)[A-Za-z0-9.#$&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9.-]{1,189}")
CONTROL_CHARS = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]")  # includes line breaks
MAX_SUBJECT_CHARS = 500
MAX_CELL_CHARS = 200  # applies to a digest's table; the attachment has the full text
MAX_ATTACHMENT_BYTES = 25 * 1024 * 1024  # all attachments together; few servers accept more
# Write headers exactly as they are set, and encode the body as 7-bit so that every server accepts it.
POLICY = policy.SMTP.clone(refold_source="none", cte_type="7bit")


def recipients(settings: Options, work: aion.Work) -> list[str]:
    """Returns the addresses of the setting `to`, filled in from the kanban. Skips entries that are empty because an optional field is
    missing.
    """
    addresses = {template.fill(entry, work).strip(): entry for entry in settings["to"]}
    addresses.pop("", None)
    for address, entry in addresses.items():
        if not ADDRESS.fullmatch(address):
            raise aion.GiveUp(f"the entry '{entry}' of 'to' does not resolve to a single mail address for this kanban")
    if not addresses:
        raise aion.GiveUp("all entries of 'to' are empty for this kanban")
    return list(addresses)


class Row(TypedDict):
    """The mail content for one kanban."""

    time: str
    subject: str
    text: str
    alarm: NotRequired[str]
    """The state of the alarm, if the kanban has one. Set only in the rows of a digest."""


def row_of(settings: Options, work: aion.Work, zone: tzinfo | None) -> Row:
    """Fills in the subject and text templates. Raises aion.GiveUp if that fails."""
    display = functools.partial(local_time.format_local, zone=zone)
    text = template.fill(settings.get("text", "" if "table" in settings else "{$metadata}"), work, display)
    return {"time": template.as_text(template.flow_start(work)), "subject": template.fill(settings["subject"], work, display), "text": text}


def compose(settings: Options, work: aion.Work, to: list[str], row: Row, zone: tzinfo | None) -> bytes:
    """Builds the mail for one kanban."""
    mail, display, text = _new_mail(settings, work, to, row, zone), functools.partial(local_time.format_local, zone=zone), row["text"]
    if field := settings.get("table", "").strip("{}"):
        table = MailTable(field.rstrip("?"), template.value(f"{{{field}}}", work), display)
        _add_table(mail, work, text, table, table)
    else:
        mail.set_content(text)
    for file, content in attachments(work) if settings["attach"] else []:
        mime_type, compression = mimetypes.guess_type(file.name)
        # Python would treat message and multipart attachments as nested mails.
        if not mime_type or compression or mime_type.startswith(("message/", "multipart/")):
            mime_type = "application/octet-stream"
        maintype, subtype = mime_type.split("/")
        mail.add_attachment(content, maintype=maintype, subtype=subtype, filename=printable(file.name).replace("=?", "=_"))
    return mail.as_bytes()


def compose_digest(settings: Options, work: aion.Work, to: list[str], rows: list[Row], zone: tzinfo | None) -> bytes:
    """Builds a digest: one mail with a table row for each of several kanban. `work` is the timer call that sends it."""
    last, display = rows[-1], functools.partial(local_time.format_local, zone=zone)
    if len(rows) == 1:
        mail = _new_mail(settings, work, to, last, zone)
        mail.set_content(last["text"])
    else:
        mail = _new_mail(settings, work, to, {**last, "subject": _digest_subject(rows)}, zone)
        # Without the `text` setting, omit that column: it would hold the entire metadata, which is unreadable in a table.
        shortened = [{name: str(cell)[:MAX_CELL_CHARS] for name, cell in row.items() if name != "text" or name in settings} for row in rows]
        span = f"{len(rows)} messages from {display(rows[0]['time'])} to {display(last['time'])}."
        _add_table(mail, work, span, MailTable("", shortened, display), MailTable("", rows, display))
    return mail.as_bytes()


def _digest_subject(rows: list[Row]) -> str:
    """Returns a digest's subject. Many people read only the subject, so a later 'cleared' must not hide a raised alarm."""
    if raised := [row for row in rows if row.get("alarm") == "raised"]:
        return f"{raised[-1]['subject']} ({len(rows)} messages, {len(raised)} raised)"
    return f"{len(rows)} messages, the last: {rows[-1]['subject']}"


def _new_mail(settings: Options, work: aion.Work, to: list[str], row: Row, zone: tzinfo | None) -> EmailMessage:
    """Creates a mail with its headers. A resent mail keeps its Message-ID, which many mailboxes use to hide duplicates."""
    mail = EmailMessage(POLICY)
    mail.set_raw("From", settings["from"])
    mail.set_raw("To", ",\r\n ".join(to))
    mail.set_raw("Subject", encode_subject(row["subject"]))
    mail.set_raw("Date", utils.format_datetime(datetime.fromisoformat(row["time"]).astimezone(zone or UTC)))
    mail.set_raw("Message-ID", f"<{template.header_id(work)}.{work.here.instance}@{settings['from'].rpartition('@')[2]}>")
    mail.set_raw("Auto-Submitted", "auto-generated")  # RFC 3834: no out-of-office replies
    return mail


def _add_table(mail: EmailMessage, work: aion.Work, text: str, inline: MailTable, attached: MailTable) -> None:
    mail.set_content(f"{text}\n\n{inline.as_text()}".lstrip("\n"))
    mail.add_alternative(f"<p>{'<br>'.join(html.escape(text).splitlines())}</p>\n{inline.as_html()}", subtype="html")
    mail.add_attachment(attached.as_csv(), maintype="text", subtype="csv", filename=f"{work.here.service}.csv", params={"charset": "utf-8"})


def printable(text: str) -> str:
    """Replaces invisible characters, which could disguise a file's extension."""
    return "".join(char if char.isprintable() else " " for char in text)


def encode_subject(text: str) -> str:
    """Encodes a subject unless it is short ASCII. Text that resembles an encoded word is also encoded, so that it displays literally."""
    line = CONTROL_CHARS.sub(" ", text)[:MAX_SUBJECT_CHARS]
    is_plain = line.isascii() and "=?" not in line and len(line) < 70
    return line if is_plain else Header(line, "utf-8", header_name="Subject").encode(linesep="\r\n")


def attachments(work: aion.Work) -> list[tuple[Path, bytes]]:
    """Reads the files in `fileList`. They must be inside AION's Data folder, so that a kanban can't mail secrets."""
    data_folder = (work.here.home / "Data").resolve()
    files, remaining = [], MAX_ATTACHMENT_BYTES
    for name in work.kanban.file_list:
        try:
            file = (data_folder / (work.kanban.data_path or f"{work.sender}_{work.here.number}") / name).resolve()
            if file.name.endswith(".snapshot.jpg") and not file.exists():
                continue  # The snapshot was deleted or is on another node. Send the alarm without it.
            if not file.is_relative_to(data_folder) or not file.is_file():
                raise aion.GiveUp(f"{name!r} in the kanban's fileList is not a file in {data_folder}")
            with open(file, "rb") as opened:
                content = opened.read(remaining + 1)
        except (OSError, ValueError) as error:
            raise aion.GiveUp(f"{name!r} in the kanban's fileList can't be read: {error}") from None
        remaining -= len(content)
        if remaining < 0:
            raise aion.GiveUp(f"the kanban's files total more than {MAX_ATTACHMENT_BYTES} bytes, which is too much for a mail")
        files.append((file, content))
    return files
