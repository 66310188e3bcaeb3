"""Compiles the deliberate changes in mutations.toml: into an aionctl.jar, or for the simulation of edits."""

import os
import shutil
import subprocess
import sys
import tomllib
from dataclasses import dataclass
from pathlib import Path

from probe import HERE, JAR, PROJECT, jdk_tool

SIMULATED_MODULE = "service-broker"


@dataclass(frozen=True)
class Mutation:
    """Replaces a text that occurs once in the sources. `cases` is the prefix of the cases that must catch the change."""

    name: str
    old: str
    new: str
    cases: str
    module: str = "common-pipeline"

    def source(self) -> Path:
        """Returns the file to change, or exits if the text does not occur exactly once."""
        files = [file for file in (PROJECT / self.module / "src/main/java").rglob("*.java") for _ in range(file.read_text("utf-8").count(self.old))]
        if len(files) != 1:
            sys.exit(f"✗ mutations.toml: the text of '{self.name}' occurs {len(files)} times in {self.module}. Adapt it to the code:\n{self.old}")
        return files[0]


def load() -> list[Mutation]:
    """Returns all deliberate changes."""
    return [Mutation(name, **fields) for name, fields in tomllib.loads((HERE / "mutations.toml").read_text("utf-8")).items()]


def compile_into(mutation: Mutation, folder: Path, classpath: str) -> None:
    """Compiles the changed class into this new folder."""
    folder.mkdir()
    source = mutation.source()
    (changed := folder / source.name).write_text(source.read_text("utf-8").replace(mutation.old, mutation.new), "utf-8")
    subprocess.run([jdk_tool("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", classpath, "-d", folder, changed], check=True)


def build(mutation: Mutation, folder: Path) -> Path:
    """Returns a copy of today's jar in this new folder, with the changed class."""
    compile_into(mutation, folder, str(PROJECT / JAR))
    jar = Path(shutil.copy(PROJECT / JAR, folder))
    subprocess.run([jdk_tool("jar"), "--update", "--no-compress", "--file", jar, "-C", folder, "io"], check=True)
    return jar


def simulation_classpath() -> str:
    """Returns the class path of the service broker's tests. Builds them unless AION_SIMULATION_CLASSPATH names it."""
    if classpath := os.environ.get("AION_SIMULATION_CLASSPATH"):
        return classpath
    goals = ["test-compile", "dependency:build-classpath", "-Dmdep.outputFile=target/test-classpath"]
    subprocess.run([PROJECT / "mvnw", "-q", "-pl", SIMULATED_MODULE, "-am", *goals], cwd=PROJECT, check=True)
    target = PROJECT / SIMULATED_MODULE / "target"
    return f"{target / 'test-classes'}:{target / 'classes'}:{(target / 'test-classpath').read_text('utf-8').strip()}"


def simulate(mutation: Mutation, folder: Path, classpath: str) -> str:
    """Returns the first failure with the expected prefix that the change causes in the simulation of edits, or an empty string."""
    compile_into(mutation, folder, classpath)
    java = [str(jdk_tool("java")), "-XX:+UseSerialGC", "-cp", f"{folder}:{classpath}"]
    return subprocess.check_output([*java, "io.aion.broker.topology.EditFaultSearch", mutation.cases], cwd=folder, text=True).strip()
