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
    """The results of one commit. Each suite has its own JSON file, so that several lanes can store results at once."""

    def __init__(self, folder: Path) -> None:
        """Uses the folder, which need not exist yet."""
        self.folder = folder

    def get(self, name: str, since: float = 0) -> Result | None:
        """Returns the result of the suite's latest run, or None if no run has ended after `since`, in seconds since the epoch."""
        file = self.folder / f"{name}.json"
        return Result(**json.loads(file.read_text("utf-8"))) if file.exists() and file.stat().st_mtime >= since else None

    def has_passed(self, name: str) -> bool:
        """Returns whether the suite's latest run has passed."""
        result = self.get(name)
        return result is not None and result.outcome == PASSED

    def add(self, name: str, result: Result) -> Result:
        """Stores a result, and returns it with the number of earlier failures."""
        if previous := self.get(name):
            result = replace(result, earlier_failures=previous.earlier_failures + (previous.outcome == FAILED))
        self.folder.mkdir(parents=True, exist_ok=True)
        draft = self.folder / f"{name}.new"
        draft.write_text(json.dumps(asdict(result)), "utf-8")
        draft.replace(draft.with_suffix(".json"))
        return result
