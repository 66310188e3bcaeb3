"""Decides which suites a run of CI has time for. No clock, no files and no git."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase


@dataclass(frozen=True)
class Suite:
    """One entry of suites.toml, which explains the fields."""

    name: str
    command: str
    seconds: int
    always: bool = False
    paths: Sequence[str] = ()
    needs: Sequence[str] = ()

    def concerns(self, changed: Collection[str]) -> bool:
        """Whether one of these files is among its paths."""
        return any(fnmatchcase(file, pattern) for pattern in self.paths for file in changed)


@dataclass(frozen=True)
class Times:
    """The table `times` of suites.toml, in seconds."""

    for_one_module: int
    for_changes: int
    for_turns: int
    whole_run: int
    slack: int

    def limit(self, suite: Suite, elapsed: float) -> float:
        """How long a suite may run before it counts as hanging."""
        return min(3 * suite.seconds + self.slack, self.whole_run - elapsed)

    def may_start(self, suite: Suite, elapsed: float) -> bool:
        """False on a machine so slow that the end of the run would cut this suite off."""
        return suite.always or elapsed + 2 * suite.seconds <= self.whole_run


@dataclass(frozen=True)
class Choice:
    """Whether a suite runs, and why."""

    suite: Suite
    runs: bool
    reason: str


def plan(suites: Sequence[Suite], times: Times, recent: Collection[str], earlier: Collection[str], turn: int) -> list[Choice]:
    """A choice for each suite, the most urgent first.

    `recent` has the files that this submission changes. `earlier` has those that it may change, because they were committed shortly
    before. `turn` differs from one submission to the next, and says which of the other suites comes first.
    """
    modules = {file.split("/")[0] for file in recent if any(suite.concerns([file]) for suite in suites)}
    for_changes = times.for_changes if len(modules) > 1 else times.for_one_module
    first = turn % len(suites)
    in_turn = [*suites[first:], *suites[:first]]
    candidates = [
        *((suite, None, "always") for suite in suites if suite.always),
        *((suite, for_changes, "its paths have changed") for suite in suites if suite.concerns(recent)),
        *((suite, times.for_turns, "its paths changed shortly before") for suite in in_turn if suite.concerns(earlier)),
        *((suite, times.for_turns, "its paths have not changed") for suite in in_turn),
    ]
    choices: dict[str, Choice] = {}
    seconds = 0
    for suite, budget, reason in candidates:
        if suite.name not in choices:
            runs = budget is None or seconds + suite.seconds <= budget
            seconds += suite.seconds if runs else 0
            choices[suite.name] = Choice(suite, runs, reason)
    return list(choices.values())
