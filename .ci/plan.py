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

    def nearness(self, file: str) -> int:
        """The length of its longest path that matches, since a longer one says more. 0 if none does."""
        return max((len(pattern) for pattern in self.paths if fnmatchcase(file, pattern)), default=0)


@dataclass(frozen=True)
class Times:
    """The table `times` of suites.toml, in seconds."""

    for_changes: int
    for_turns: int
    whole_run: int
    slack: int

    def limit(self, suite: Suite, elapsed: float) -> float:
        """How long a suite may run before it counts as hanging."""
        return min(3 * suite.seconds + self.slack, self.whole_run - elapsed)

    def may_start(self, suite: Suite, elapsed: float, planned: float) -> bool:
        """False if the end of the run could cut this suite off. The suites before it took `elapsed` seconds instead of `planned`."""
        pace = max(1, elapsed / planned) if planned else 1
        return suite.always or elapsed + 1.5 * pace * suite.seconds <= self.whole_run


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
    concerned = [suite for suite in suites if suite.concerns(recent)]
    nearest = {name for file in recent for name in nearest_to(file, concerned)}
    first = turn % len(suites)
    in_turn = [*suites[first:], *suites[:first]]
    candidates = [
        *((suite, None, "always") for suite in suites if suite.always),
        *((suite, times.for_changes, "it is nearest to a change") for suite in concerned if suite.name in nearest),
        *((suite, times.for_changes, "its paths have changed") for suite in concerned),
        (in_turn[0], times.for_changes, "it has the turn"),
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


def nearest_to(file: str, suites: Sequence[Suite]) -> list[str]:
    """The names of the suites whose paths name this file most exactly."""
    best = max((suite.nearness(file) for suite in suites), default=0)
    return [suite.name for suite in suites if 0 < suite.nearness(file) == best]
