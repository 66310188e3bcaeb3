"""Tests the script `run`, which installs a built-in connector's Python packages and starts the connector.

The tests imitate a device without internet. All connectors share one virtual environment, `home/environment`.
"""

import hashlib
import os
import shutil
import subprocess
import sysconfig
import zipfile
from pathlib import Path

import pytest

MICROSERVICES = Path(__file__).parents[1]


@pytest.fixture
def package(tmp_path):
    """Returns a folder with `run`, offline wheels, and the fake connectors `one` and `two`, which print "NAME runs"."""
    (tmp_path / "wheels").mkdir()
    shutil.copy(MICROSERVICES / "run", tmp_path)
    Path(shutil.make_archive(str(tmp_path / "pip"), "zip", sysconfig.get_path("purelib"), "pip")).rename(tmp_path / "wheels/pip-1-py3-none-any.whl")
    for name in ("one", "two"):
        wheel = tmp_path / f"wheels/{name}-1-py3-none-any.whl"
        with zipfile.ZipFile(wheel, "w") as files:
            files.writestr(f"{name}.py", f"print('{name} runs')")
            files.writestr(f"{name}-1.dist-info/METADATA", f"Metadata-Version: 2.1\nName: {name}\nVersion: 1\n")
            files.writestr(f"{name}-1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
            files.writestr(f"{name}-1.dist-info/RECORD", "")
        (tmp_path / name).mkdir()
        (tmp_path / name / "settings.json").write_text("{}")
        (tmp_path / name / "main.py").write_text(f"import {name}")
        (tmp_path / name / "requirements.txt").write_text(f"{name}==1\n")
        (tmp_path / name / "requirements.lock.txt").write_text(f"{name}==1 --hash=sha256:{hashlib.sha256(wheel.read_bytes()).hexdigest()}\n")
    return tmp_path


def run(package, name):
    """Runs the connector, and returns all output."""
    variables = {"PATH": os.environ["PATH"], "AION_READY_MADE_HOME": str(package / "home"), "PIP_NO_INDEX": "1"}
    return subprocess.run([package / "run", name], env=variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout


def test_a_wheel_with_another_hash_is_refused_and_the_environment_stays(package):
    assert "one runs" in run(package, "one")
    with zipfile.ZipFile(package / "wheels/two-1-py3-none-any.whl", "a") as files:
        files.writestr("more.py", "")
    assert "DO NOT MATCH THE HASHES" in run(package, "two")
    assert run(package, "one") == "one runs\n"


def test_installed_packages_survive_an_update_of_python_and_of_aion(package):
    home = package / "home"
    assert "one runs" in run(package, "one")
    # From here on, nothing can be installed again.
    shutil.rmtree(package / "wheels")
    # The interpreter has moved.
    (home / "environment/bin/python").unlink()
    (home / "environment/bin/python").symlink_to(package / "gone")
    assert "one runs" in run(package, "one")

    # Imitates the folder of an earlier AION, in which pip chose dependencies that differ from the current lock file.
    earlier = (home / "environment").resolve().rename(package / "earlier")
    shutil.rmtree(home)
    home.mkdir()
    earlier.rename(home / "environment")
    shutil.copy(package / "two/requirements.lock.txt", package / "one")
    assert "an earlier AION installed\none runs" in run(package, "one")


def test_each_lock_file_matches_its_current_requirements():
    for file in [*MICROSERVICES.glob("*requirements.txt"), *MICROSERVICES.glob("*/*requirements.txt")]:
        named = " ".join(line for line in file.read_text().splitlines() if line[:1].isalpha())
        lock = file.with_suffix(".lock.txt")
        assert lock.exists() and lock.read_text().splitlines()[0].endswith(f"for: {named}"), f"{file} has changed: run microservices/lock"
