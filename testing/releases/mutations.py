"""Builds an aionctl.jar with one of the deliberate changes in mutations.toml."""

import shutil
import subprocess
import sys
import tomllib
from dataclasses import dataclass
from pathlib import Path

from probe import HERE, JAR, PROJECT, jdk_tool

SOURCES = PROJECT / "common-pipeline/src/main/java"


@dataclass(frozen=True)
class Mutation:
    """Replaces a text that occurs once in the sources. `cases` is the prefix of the cases that must catch the change."""

    name: str
    old: str
    new: str
    cases: str

    def source(self) -> Path:
        """Returns the file to change, or exits if the text does not occur exactly once."""
        files = [file for file in SOURCES.rglob("*.java") for _ in range(file.read_text("utf-8").count(self.old))]
        if len(files) != 1:
            sys.exit(f"✗ mutations.toml: the text of '{self.name}' occurs {len(files)} times in common-pipeline. Adapt it to the code:\n{self.old}")
        return files[0]


def load() -> list[Mutation]:
    """Returns all deliberate changes."""
    return [Mutation(name, **fields) for name, fields in tomllib.loads((HERE / "mutations.toml").read_text("utf-8")).items()]


def build(mutation: Mutation, folder: Path) -> Path:
    """Returns a copy of today's jar in this new folder, with the changed class."""
    folder.mkdir()
    source = mutation.source()
    (changed := folder / source.name).write_text(source.read_text("utf-8").replace(mutation.old, mutation.new), "utf-8")
    jar = Path(shutil.copy(PROJECT / JAR, folder))
    subprocess.run([jdk_tool("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", jar, "-d", folder, changed], check=True)
    subprocess.run([jdk_tool("jar"), "--update", "--no-compress", "--file", jar, "-C", folder, "io"], check=True)
    return jar
