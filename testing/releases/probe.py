"""Runs cases on an aionctl.jar, and reads the recorded releases."""

import json
import lzma
import shutil
import subprocess
import sys
from pathlib import Path
from typing import TypedDict

import cases
from cases import WORD, Files

HERE = Path(__file__).resolve().parent
PROJECT = HERE.parents[1]
JAR = "aionctl/target/aionctl.jar"

Results = dict[str, list[str]]
"""The facts of a case by word. A word that is absent has the placeholder's facts."""


class Recording(TypedDict):
    """The cases of a release with their results, and the words that were tried."""

    words: list[str]
    spellings: list[str]
    cases: dict[str, Files]
    results: dict[str, Results]


class Probe:
    """A JVM that runs cases on one aionctl.jar. The folder holds its sources and scratch files."""

    def __init__(self, jar: Path, folder: Path, release: str = "") -> None:
        """Starts the JVM, and reads the words that the jar recognises."""
        folder.mkdir()
        for source in HERE.glob("*.java"):
            shutil.copy(source, folder)
        if (renames := HERE / f"recorded/{release}.sed").exists():
            subprocess.run(["sed", "-i", "-f", renames, folder / "Probe.java"], check=True)
        options = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx512m", "-Dstdin.encoding=UTF-8", "-Dstdout.encoding=UTF-8"]
        command = [str(jdk_tool("java")), *options, "-cp", str(jar), str(folder / "Probe.java"), str(folder), str(jar)]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
        self.vocabulary = self.read()
        self.cache: dict[str, tuple[set[str], Results]] = {}

    def read(self) -> Results:
        """Returns the JVM's next answer."""
        if not (line := self.process.stdout and self.process.stdout.readline()):
            sys.exit("✗ Probe.java has failed. If you have changed a class that it uses, adapt it.")
        answer: Results = json.loads(line)["metadata"]
        return answer

    def run(self, files: Files, words: set[str]) -> Results:
        """Runs a case once for the placeholder, and once for each word."""
        tried, results = self.cache.setdefault(json.dumps(files, sort_keys=True), (set(), {}))
        if not results or words - tried:
            print(json.dumps({"metadata": {"files": files, "words": sorted(words - tried)}}), file=self.process.stdin, flush=True)
            results.update(self.read())
            tried.update(words)
        return {word: facts for word, facts in results.items() if word == WORD or word in words}

    def close(self) -> None:
        """Ends the JVM."""
        self.process.communicate()


def has_placeholder(files: Files) -> bool:
    """Returns whether the case runs once for each word."""
    return any(WORD in text for text in files.values())


def words_of(name: str, recording: Recording, today: Results) -> set[str]:
    """Returns the words for a case: those of the recording, and each word that today's code has gained since."""
    if not has_placeholder(recording["cases"][name]):
        return set()
    # The release may ignore case, so a recorded word in other letters would not behave like the placeholder.
    known = {word.lower() for word in recording["words"] + recording["spellings"]}
    gained = [word for word in today["words"] + today["spellings"] if word.lower() not in known]
    return {*recording["words"], *gained, *(recording["spellings"] if name == cases.ALL_SPELLINGS else [])}


def recordings() -> dict[str, Recording]:
    """Returns the recordings by release."""
    return {file.name.split(".")[0]: json.loads(lzma.decompress(file.read_bytes())) for file in sorted(HERE.glob("recorded/*.json.xz"))}


def jdk_tool(name: str) -> Path:
    """Returns the path of a program of the project's JDK."""
    return Path(subprocess.check_output([PROJECT / "scripts/jdk"], text=True).strip(), "bin", name)
