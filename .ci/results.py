"""Keeps each suite's result for one commit, so that `.ci/run --all` can continue after an interruption."""

import json
from dataclasses import asdict, dataclass, replace
from pathlib import Path

PASSED, FAILED, LEFT_OUT = "passed", "FAILED", "left out"


@dataclass(frozen=True)
class Result:
    """The outcome of a suite. `earlier_failures` counts its failed runs on the same commit before this one."""

    outcome: str
    explanation: str
    seconds: int = 0
    earlier_failures: int = 0

    def row(self, name: str) -> str:
        """Returns the suite's line of the final table."""
        history = f"; earlier failures on this commit: {self.earlier_failures}" if self.earlier_failures else ""
        return f"{self.outcome:10}{name:17}{self.explanation}{history}"


class CommitResults:
    """The results of one commit, in a JSON file."""

    def __init__(self, file: Path) -> None:
        """Reads the file, if it exists."""
        self.file = file
        stored = json.loads(file.read_text("utf-8")) if file.exists() else {}
        self.by_suite = {name: Result(**fields) for name, fields in stored.items()}

    def passed(self) -> dict[str, Result]:
        """Returns the results of the suites whose latest run has passed."""
        return {name: result for name, result in self.by_suite.items() if result.outcome == PASSED}

    def add(self, name: str, result: Result) -> Result:
        """Stores a result, and returns it with the number of earlier failures."""
        if previous := self.by_suite.get(name):
            result = replace(result, earlier_failures=previous.earlier_failures + (previous.outcome == FAILED))
        self.by_suite[name] = result
        self.file.parent.mkdir(parents=True, exist_ok=True)
        draft = self.file.with_suffix(".new")
        draft.write_text(json.dumps({suite: asdict(kept) for suite, kept in self.by_suite.items()}, indent=1), "utf-8")
        draft.replace(self.file)
        return result
