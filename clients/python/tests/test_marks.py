"""Tests the marker files that count the crashes that a message has caused.

``begin`` increments and returns the count for a message id, and ``end`` deletes
its marker.
"""

from __future__ import annotations

from pathlib import Path

import pytest
from aion.marks import Marks


@pytest.mark.parametrize("broken", [b"", b"\0", b"\xff", b"one"])
def test_corrupt_mark_restarts_the_count(tmp_path: Path, broken: bytes) -> None:
    marks = Marks(tmp_path / "marks")
    assert [marks.begin("a"), marks.begin("a"), marks.begin("b")] == [1, 2, 1]
    for mark in (tmp_path / "marks").iterdir():
        mark.write_bytes(broken)
    assert [marks.begin("a"), marks.begin("a")] == [1, 2]
    marks.end("a")
    assert marks.begin("a") == 1
