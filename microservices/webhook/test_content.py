"""Tests the parsing of request bodies as devices, browsers and libraries send them."""

import gzip
from email.parser import HeaderParser

import pytest
from content import MAX_BODY_BYTES, RejectedRequestError, decompress, parse

FORM, JSON, MULTIPART = "application/x-www-form-urlencoded", "application/json", 'multipart/form-data; boundary="b.1"'


def parse_request(kind, body, coding=None):
    """Parses a body with this Content-Type and Content-Encoding. Returns its fields and its files as (name, bytes)."""
    headers = HeaderParser().parsestr((f"Content-Type: {kind}\n" if kind else "") + (f"Content-Encoding: {coding}\n" if coding else ""))
    return parse(decompress(body, headers), headers)


def parts(*named):
    """Builds a multipart body. Each part is a pair: the rest of its headers after "form-data; ", and its bytes."""
    return b"".join(b"--b.1\r\nContent-Disposition: form-data; %s\r\n\r\n%s\r\n" % one for one in named) + b"--b.1--\r\n"


@pytest.mark.parametrize(
    ("kind", "body", "fields"),
    [
        (f"{FORM}; charset=Shift_JIS", b"part=%95%94%95i%87%40", {"part": "部品①"}),
        (f'{FORM}; charset="Windows-31J"', "品=表".encode("cp932"), {"品": "表"}),
        (f"{FORM}; charset=ISO-8859-1", b"unit=%B0C&price=%80", {"unit": "°C", "price": "€"}),
        (FORM, b"_charset_=EUC-JP&part=%C9%F4", {"_charset_": "EUC-JP", "part": "部"}),
        (FORM, b"d=scratch&n=007&d=dent&flag&sum=1+%2B+1=2\r\n", {"d": ["scratch", "dent"], "n": "007", "flag": "", "sum": "1 + 1=2"}),
        # Clients such as curl label any body as a form by default.
        (FORM, b'\xef\xbb\xbf{"rule": "x=1+2"}', {"rule": "x=1+2"}),
        (FORM, '{"rule": "x=1"}'.encode("utf-16"), {"rule": "x=1"}),
        (FORM, b'["a=b"]', {"body": ["a=b"]}),
        (FORM, b'<a b="1+1"/>', {"body": '<a b="1+1"/>'}),
        (FORM, b"\xff\xd8\x00=", {"bodyBase64": "/9gAPQ=="}),
        (f"{JSON}; charset=ISO-8859-1", b'{"unit": "\xb0C"}', {"unit": "°C"}),
        (f"{JSON}; charset=ISO-8859-1", '\ufeff{"unit": "°C"}'.encode(), {"unit": "°C"}),
        (JSON, '{"part": "部品"}'.encode("utf-16"), {"part": "部品"}),
        (JSON, '{"part": "部品"}'.encode("utf-16-be"), {"part": "部品"}),
        (JSON, b'{"id": 340123450000000017, "a": NaN, "b": 1e999, "c": 1, "c": 1}', {"id": 340123450000000017, "a": "NaN", "b": "1e999", "c": 1}),
        (
            JSON,
            b"[12345678901234567.89, 1.5e300, 1766826780123.4561, 0.10000000000000001]",
            {"body": ["12345678901234567.89", 1.5e300, 1766826780123.456, 0.1]},
        ),
        (JSON, b"", {"body": ""}),
        ("text/plain; charset=Shift_JIS", "部品".encode("cp932"), {"body": "部品"}),
        ("text/plain; charset=utf-16", '{"n": 1}'.encode("utf-16"), {"n": 1}),
        ("application/soap+xml; charset=windows-1252", b"<a>\x80</a>", {"body": "<a>€</a>"}),
        ("image/jpeg; charset=UTF-8", b"\xff\xd8", {"bodyBase64": "/9g="}),
        (None, b"007", {"body": "007"}),
        (None, b"1\0", {"body": "1\0"}),
        (MULTIPART, b"preamble\r\n" + parts((b'name="a"', b"x\r\n--b.12"), (b"name=a", b"")), {"a": ["x\r\n--b.12", ""]}),
        (MULTIPART, parts((b'name="a"\r\nContent-Type: text/plain; charset=Shift_JIS', b"\x95\x94")), {"a": "部"}),
        (MULTIPART, parts((b'name="_charset_"', b"Shift_JIS"), (b'name="\x95i"', b"\x95\x94")), {"_charset_": "Shift_JIS", "品": "部"}),
        (MULTIPART, parts((b'name="event"\r\nContent-Type: application/json', b'{"n": 1}')), {"event": {"n": 1}}),
        (MULTIPART, parts((b'name="none"; filename=""\r\nContent-Type: application/octet-stream', b"")), {"none": ""}),
    ],
)
def test_body_is_parsed_according_to_its_headers(kind, body, fields):
    assert parse_request(kind, body) == parse_request(kind, gzip.compress(body[:3]) + gzip.compress(body[3:]), "GZIP") == (fields, ())


@pytest.mark.parametrize(
    ("head", "name"),
    [
        (b'; filename="../../token"', "token"),
        (b'; filename="C:\\shots\\1.jpg"', "1.jpg"),
        (b'; filename=".."', "file"),
        (b"; filename*=UTF-8''%E5%86%99%00.jpg", "写.jpg"),
        # The name is shortened to the file system's limit of 255 bytes, at 3 bytes per character.
        (b'; filename="%s.jpg"' % ("写".encode() * 99), "写" * 83 + ".jpg"),
        (b"\r\nContent-Type: image/jpeg", "shot"),
    ],
)
def test_uploaded_file_keeps_its_bytes_and_its_name_has_no_path(head, name):
    assert parse_request(MULTIPART, parts((b'name="shot"' + head, b"\xff\r\n"))) == ({"shot": name}, ((name, b"\xff\r\n"),))


@pytest.mark.parametrize(
    ("kind", "body", "coding", "status", "words"),
    [
        (JSON, b'{"press": "p7",}', None, 400, "line 1 column"),
        ("application/cloudevents+json", b'{"a": 1}\n{"a": 2}', None, 400, "not valid JSON"),
        (JSON, b'{"a": 1, "a": 2}', None, 400, "'a' has two values"),
        (JSON, b"[" * 100_000, None, 400, "not valid JSON"),
        (JSON, b'{"unit": "\xb0C"}', None, 400, "not in UTF-8"),
        (FORM, b"unit=%B0C", None, 400, "not in UTF-8"),
        (FORM, b"a=1&" * 50_001, None, 413, "50000 fields"),
        ("text/plain; charset=Shift_JIS", b"\x95", None, 400, "not in shift_jis"),
        ("text/plain; charset=klingon", b"a", None, 415, "'klingon' is unknown"),
        ("text/plain; charset=punycode", b"a", None, 415, "is unknown"),
        ("text/plain; charset=base64", b"a", None, 415, "is unknown"),
        ("multipart/form-data", parts((b"name=a", b"1")), None, 400, "no boundary"),
        (MULTIPART, parts((b"name=a", b"1"))[:-6], None, 400, "does not end"),
        (MULTIPART, parts((b"size=1", b"1")), None, 400, "no name"),
        (MULTIPART, parts((b"name=a", b"\xff")), None, 400, "the field 'a' is not in UTF-8"),
        (MULTIPART, parts((b"name=a\r\nContent-Transfer-Encoding: base64", b"MQ==")), None, 415, "Content-Transfer-Encoding"),
        (MULTIPART, parts(*[(b"name=a; filename=a", b"1")] * 101), None, 413, "100 files"),
        (JSON, b"{}", "br", 415, "use gzip"),
        (JSON, b"{}", "gzip", 400, "is not valid gzip"),
        (JSON, gzip.compress(b"{}")[:-4], "gzip", 400, "is not valid gzip"),
        (JSON, gzip.compress(bytes(MAX_BODY_BYTES + 1), 1), "gzip", 413, "unpacked"),
    ],
    ids=lambda value: "" if isinstance(value, bytes) else None,
)
def test_unreadable_body_is_rejected_with_a_status_and_a_reason(kind, body, coding, status, words):
    with pytest.raises(RejectedRequestError, match=words) as refusal:
        parse_request(kind, body, coding)
    assert refusal.value.status == status
