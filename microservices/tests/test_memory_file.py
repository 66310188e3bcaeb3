"""Tests `memory_file`, which creates an anonymous in-memory file that AION finds by its name in /proc."""

import os
from pathlib import Path

import pytest
from readymade.memory_file import memory_file


def test_python_without_memfd_create_still_gets_the_file_that_aion_looks_for(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(os, "memfd_create", raising=False)
    with open(memory_file("beat"), "wb", buffering=0) as file:
        file.write(b"7")
        link = Path(f"/proc/self/fd/{file.fileno()}")
        assert (str(link.readlink()), link.read_text()) == ("/memfd:beat (deleted)", "7")
        assert not os.get_inheritable(file.fileno())
