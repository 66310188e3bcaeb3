"""Fixtures that start PostgreSQL and MariaDB."""

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

import pg8000.dbapi
import pg8000.native
import pymysql
import pytest
from conftest import free_port, is_listening, require_program, server

PASSWORD = 'sé"same'
# Neither server runs as root.
USER = {"user": "nobody"} if os.getuid() == 0 else {}


@contextlib.contextmanager
def server_folder(certificate):
    with tempfile.TemporaryDirectory() as folder:
        for path in (folder, *(shutil.copy(file, folder) for file in certificate)):
            if USER:
                shutil.chown(path, **USER)
        yield Path(folder)


@pytest.fixture(scope="module")
def postgresql(certificate):
    programs = Path(require_program("initdb", "postgresql", *sorted(Path("/usr/lib/postgresql").glob("*/bin"), reverse=True))).parent
    port = free_port()
    with server_folder(certificate) as folder:
        (folder / "password").write_text(PASSWORD)
        (folder / "password").chmod(0o644)
        options = "-D data -U aion -A scram-sha-256 --pwfile password -E UTF8 --no-locale --no-sync"
        subprocess.run([programs / "initdb", *options.split()], cwd=folder, check=True, capture_output=True, **USER)
        command = [programs / "postgres", *f"-D data -F -h 127.0.0.1 -p {port} -k {folder} -l".split()]
        command += [f"--ssl_cert_file={folder}/cert.pem", f"--ssl_key_file={folder}/key.pem"]

        def ready():
            return subprocess.run([programs / "pg_isready", "-q", "-h", "127.0.0.1", "-p", str(port)], check=False).returncode == 0

        with server(command, ready, signal.SIGQUIT, cwd=folder, **USER):
            connection = pg8000.dbapi.connect("aion", "127.0.0.1", "postgres", port, PASSWORD)
            connection.autocommit = True
            yield connection, port, "postgresql://127.0.0.1:{}/postgres"


@pytest.fixture(scope="module")
def mariadb(certificate):
    program, port = require_program("mariadbd", "mariadb-server"), free_port()
    with server_folder(certificate) as folder:
        # Turns strict mode off, as on old servers.
        options = ["--no-defaults", f"--datadir={folder}/data", "--innodb-log-file-size=4M", "--innodb-flush-log-at-trx-commit=0", "--sql-mode="]
        subprocess.run([require_program("mariadb-install-db", "mariadb-server"), *options, "--skip-test-db"], check=True, capture_output=True, **USER)
        (folder / "init").write_text(
            f"SET NAMES utf8mb4;\nCREATE DATABASE plant;\nGRANT ALL ON *.* TO aion@'127.0.0.1' IDENTIFIED BY '{PASSWORD}' WITH GRANT OPTION;\n"
        )
        (folder / "init").chmod(0o644)
        options += [f"--port={port}", "--bind-address=127.0.0.1", f"--socket={folder}/socket", f"--init-file={folder}/init", "--skip-name-resolve"]
        with server([program, *options, f"--ssl-cert={folder}/cert.pem", f"--ssl-key={folder}/key.pem"], lambda: is_listening(port), **USER):
            connection = pymysql.connect(host="127.0.0.1", port=port, user="aion", password=PASSWORD.encode(), database="plant", autocommit=True)
            yield connection, port, "mariadb://127.0.0.1:{}/plant"
