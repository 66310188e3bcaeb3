"""Tests that no built-in connector has side effects in a dry run, which AION_TRIAL turns on."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from conftest import WAIT_SECONDS

# Each folder with a `settings.json` is a connector. `model` is exempt, because it contacts no other system.
FOLDERS = sorted(file.parent for file in Path(__file__).parents[1].glob("*/settings.json") if file.parent.name != "model")


@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_connector_exits_without_side_effects_in_a_dry_run(folder, tmp_path):
    variables = {"AION_TRIAL": "true", "AION_READY_MADE": json.dumps({}), "AION_HOME": str(tmp_path)}
    ended = subprocess.run([sys.executable, folder / "main.py"], env=os.environ | variables, capture_output=True, timeout=WAIT_SECONDS, check=False)
    assert ended.returncode == 1 and b"does not run in a dry run" in ended.stderr and not list(tmp_path.iterdir())
