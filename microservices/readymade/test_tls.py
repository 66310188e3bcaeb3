"""Tests TLS with a private certificate authority as common guides create it: without `keyUsage` and key identifiers."""

import contextlib
import ssl
import subprocess

import pytest
from conftest import require_program

from readymade import tls


@pytest.fixture(scope="module")
def pem(tmp_path_factory):
    """Returns the text of each file by name. `root` has signed `middle`, which has signed `server`."""
    folder = tmp_path_factory.mktemp("authority")
    (folder / "bare.cnf").write_text("[req]\ndistinguished_name = names\n[names]\n")
    authority = "-addext basicConstraints=CA:TRUE"
    for name, options in {
        "root": authority,
        "stranger": authority,
        "middle": f"{authority} -CA root.pem -CAkey root.key",
        "server": "-addext subjectAltName=DNS:broker -CA middle.pem -CAkey middle.key",
    }.items():
        request = f"req -config bare.cnf -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} -out {name}.pem -keyout {name}.key"
        subprocess.run([require_program("openssl", "openssl"), *request.split(), *options.split()], cwd=folder, check=True, capture_output=True)
    return {file.name: file.read_text() for file in folder.iterdir()}


@pytest.fixture(autouse=True)
def strict_as_python_3_13(monkeypatch):
    """Enables the strict verification of Python 3.13, so that the tests can also fail on older versions."""
    create = ssl.create_default_context

    def strict(**options):
        context = create(**options)
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        return context

    monkeypatch.setattr(ssl, "create_default_context", strict)


def shake_hands(pem, ca, host="broker", saved=str):
    """Performs a handshake in memory. `saved` transforms the text of each file, as an editor might."""
    server = tls.server_context({"certificate": saved(pem["server.pem"] + pem["middle.pem"]), "privateKey": saved(pem["server.key"])})
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = tls.client_context({"ca": saved(pem[ca])}).wrap_bio(down, up, server_hostname=host)
    for side in (client, server.wrap_bio(up, down, server_side=True)):
        with contextlib.suppress(ssl.SSLWantReadError):
            side.do_handshake()
    client.do_handshake()


@pytest.mark.parametrize("ca", ["root.pem", "middle.pem", "server.pem"])
def test_each_certificate_of_the_chain_may_be_the_authority(pem, ca):
    shake_hands(pem, ca)


@pytest.mark.parametrize("start", ["\ufeff", "# 工場の認証局\n"])
def test_files_may_come_from_windows_and_have_comments(pem, start):
    shake_hands(pem, "root.pem", saved=lambda text: (start + text).replace("\n", "\r\n"))


@pytest.mark.parametrize(("ca", "host"), [("stranger.pem", "broker"), ("root.pem", "other")])
def test_unknown_authority_and_wrong_host_name_are_rejected(pem, ca, host):
    with pytest.raises(ssl.SSLCertVerificationError):
        shake_hands(pem, ca, host)


@pytest.mark.parametrize("ca", ["", "/etc/ca.pem", "認証局"])
def test_invalid_ca_setting_exits_with_an_error(ca):
    with pytest.raises(SystemExit, match="'ca' is not a PEM certificate"):
        tls.client_context({"ca": ca})
