import contextlib
import shutil
import ssl
import subprocess
from pathlib import Path

import pika
import pytest

from aion.address import check, parameters


def test_host_virtual_host_and_user_are_decoded() -> None:
    found = parameters("amqp://u%40:p%2F@h:5673/a%2Fb", "a-001 send")
    assert (found.host, found.port, found.virtual_host) == ("h", 5673, "a/b")
    assert isinstance(found.credentials, pika.PlainCredentials) and found.credentials.username == "u@"
    assert found.client_properties == {"connection_name": "a-001 send"} and found.ssl_options is None
    assert parameters("amqp://h", "x").virtual_host == "/"


def test_tls_knows_the_host_by_its_name() -> None:
    found = parameters("amqps://h/v", "x")
    assert found.port == 5671 and found.ssl_options is not None
    assert found.ssl_options.context.verify_mode is ssl.CERT_REQUIRED and found.ssl_options.server_hostname == "h"
    with pytest.raises(OSError, match="No such file"):
        parameters("amqps://h/v?cacertfile=/nonexistent/ca.crt", "x")


@pytest.mark.parametrize("url", ["h:5672", "http://u:secret@h", "amqp:///v", "amqp//u:secret@h", "amqp://u:secret/1@h", "amqp://u:secret#@h"])
def test_what_is_none_is_shown_without_its_password(url: str) -> None:
    with pytest.raises(ValueError, match="must be like") as wrong:
        check(url)
    assert "secret" not in str(wrong.value)


@pytest.mark.skipif(not shutil.which("openssl"), reason="left out: there is no openssl")
def test_a_private_authority_without_key_usage_is_trusted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "bare.cnf").write_text("[req]\ndistinguished_name = names\n[names]\n")
    for name, options in {"ca": "basicConstraints=CA:TRUE", "h": "subjectAltName=DNS:h -CA ca.pem -CAkey ca.key"}.items():
        request = f"req -config bare.cnf -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} -out {name}.pem -keyout {name}.key"
        subprocess.run(["openssl", *request.split(), "-addext", *options.split()], cwd=tmp_path, check=True, capture_output=True)
    create = ssl.create_default_context

    def as_python_3_13(cafile: str | None = None) -> ssl.SSLContext:
        context = create(cafile=cafile)
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        return context

    monkeypatch.setattr(ssl, "create_default_context", as_python_3_13)
    options_of_client = parameters(f"amqps://h/v?cacertfile={tmp_path}/ca.pem", "x").ssl_options
    assert options_of_client is not None
    server, up, down = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ssl.MemoryBIO(), ssl.MemoryBIO()
    server.load_cert_chain(tmp_path / "h.pem", tmp_path / "h.key")
    client = options_of_client.context.wrap_bio(down, up, server_hostname="h")
    for side in (client, server.wrap_bio(up, down, server_side=True)):
        with contextlib.suppress(ssl.SSLWantReadError):
            side.do_handshake()
    client.do_handshake()
