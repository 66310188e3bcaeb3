"""Decides which suites fit into a CI run. Uses no clock, files or git."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

MAIN_LANE = "main"


@dataclass(frozen=True)
class Suite:
    """One entry of suites.toml, which explains the fields."""

    name: str
    command: str
    seconds: int
    always: bool = False
    paths: Sequence[str] = ()
    needs: Sequence[str] = ()
    lane: str = MAIN_LANE
    alone: bool = False

    def is_affected_by(self, changed_files: Collection[str]) -> bool:
        """Returns whether any changed file matches the suite's paths."""
        return any(fnmatchcase(file, pattern) for pattern in self.paths for file in changed_files)

    def specificity(self, file: str) -> int:
        """Returns the length of the longest path pattern that matches the file, or 0 if none matches."""
        return max((len(pattern) for pattern in self.paths if fnmatchcase(file, pattern)), default=0)


@dataclass(frozen=True)
class TimeLimits:
    """The table `times` of suites.toml, which explains the fields. All are in seconds."""

    budget: int
    whole_run: int
    slack: int
    lanes: int = 1  # not in the table: the number of lanes that share the cores

    def timeout_for(self, suite: Suite, elapsed: float) -> float:
        """Returns how long a suite may run before it is considered hung."""
        return self.lanes * min(3 * suite.seconds + self.slack, self.whole_run - elapsed)

    def fits(self, suite: Suite, elapsed: float) -> bool:
        """Returns whether the suite may still start after `elapsed` seconds of planned or actual run time."""
        return suite.always or elapsed + suite.seconds <= self.budget


@dataclass(frozen=True)
class Choice:
    """Whether a suite runs, and why."""

    suite: Suite
    runs: bool
    reason: str


def plan(suites: Sequence[Suite], limits: TimeLimits, changed_files: Collection[str], rotation: int) -> list[Choice]:
    """Returns a choice for each suite, in run order.

    The suites without `always` take turns. `rotation` selects the one whose turn it is, which runs if it fits the budget, changed or not.
    """
    rotating = [suite for suite in suites if not suite.always]
    best_matches = {name for file in changed_files for name in most_specific_suites(file, suites)}
    # In order of priority. The first reason that applies to a suite is kept.
    candidates = [
        *((suite, "always") for suite in suites if suite.always),
        (rotating[rotation % len(rotating)], "it has the turn"),
        *((suite, "it is nearest to a change") for suite in suites if suite.name in best_matches),
        *((suite, "its paths have changed") for suite in suites if suite.is_affected_by(changed_files)),
    ]
    choices: dict[str, Choice] = {}
    for suite, reason in candidates:
        runs = limits.fits(suite, sum(choice.suite.seconds for choice in choices.values() if choice.runs))
        choices.setdefault(suite.name, Choice(suite, runs, reason if runs else f"no time in this run, although {reason}"))
    return [*choices.values(), *(Choice(suite, False, "its paths have not changed") for suite in suites if suite.name not in choices)]


def stages(suites: Sequence[Suite]) -> list[dict[str, list[Suite]]]:
    """Groups suites into stages, which run one after the other. A stage maps each of its lanes, which run side by side, to their suites.

    The first stage has the `alone` and `always` suites. The latter keep two cores busy, and download what the lanes need for their builds.
    """
    first: dict[str, list[Suite]] = {}
    second: dict[str, list[Suite]] = {}
    for suite in suites:
        (first if suite.always or suite.alone else second).setdefault(suite.lane, []).append(suite)
    return [first, second]


def rotation_number(commit_times: Collection[int], span_seconds: int) -> int:
    """Returns the `rotation` for `plan`: the number of periods of `span_seconds` that are needed to cover all commits.

    A series of commits within `span_seconds` advances the number by at most one, so the rotation never skips a suite.
    """
    rotation = period_end = 0
    for time in sorted(commit_times):
        if time >= period_end:
            rotation, period_end = rotation + 1, time + span_seconds
    return rotation


def most_specific_suites(file: str, suites: Sequence[Suite]) -> list[str]:
    """Returns the names of the suites whose paths match this file most specifically."""
    best = max((suite.specificity(file) for suite in suites), default=0)
    # A specificity of 0 means that the suite does not match the file.
    return [suite.name for suite in suites if 0 < suite.specificity(file) == best]
