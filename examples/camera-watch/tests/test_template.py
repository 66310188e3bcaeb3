"""Tests the project template "detector", whose manifest `files` lists a source and a target path on each line."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from tests.test_shipped import MODEL, VIDEO

AION = Path(__file__).resolve().parents[3]
TEMPLATE = AION / "aionctl/src/main/resources/io/aion/ctl/new/detector"


@unittest.skipUnless(MODEL.exists() and VIDEO.exists(), "the model or the video is not there, and examples/camera-watch/fetch could not get it")
class TemplateTest(unittest.TestCase):
    def test_a_new_detector_has_all_modules_and_its_test_passes(self) -> None:
        """Builds the project from this example, as `aionctl new service --template detector` does."""
        with tempfile.TemporaryDirectory() as folder:
            for line in (TEMPLATE / "files").read_text().splitlines():
                source, target = line.replace("{{snake}}", "new").split(" ")
                path = Path(folder, target)
                path.parent.mkdir(exist_ok=True)
                if source.startswith(("examples/", "microservices/")):
                    shutil.copy(AION / source, path)
                elif source == "test":
                    path.write_text((TEMPLATE / source).read_text().replace("{{snake}}", "new"))
            variables = {**os.environ, "PYTHONPATH": str(AION / "clients/python/src"), "MODEL": str(MODEL), "PICTURE": str(VIDEO)}
            done = subprocess.run([sys.executable, "-m", "unittest"], cwd=folder, env=variables, capture_output=True, text=True, check=False)
            self.assertEqual(0, done.returncode, done.stderr)
            self.assertIn("Ran 1 test", done.stderr)
            self.assertTrue(Path(folder, "files/found.jpg").exists())
