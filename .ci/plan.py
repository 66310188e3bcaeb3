"""Decides which suites fit into a CI run. Uses no clock, files or git."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

MAIN_LANE = "main"
EVERY_CHANGE, NIGHTLY, RELEASE = "change", "nightly", "release"


@dataclass(frozen=True)
class Suite:
    """One entry of suites.toml, which explains the fields."""

    name: str
    command: str
    seconds: int
    tier: str
    paths: Sequence[str] = ()
    needs: Sequence[str] = ()
    lane: str = MAIN_LANE
    alone: bool = False

    def is_affected_by(self, changed_files: Collection[str]) -> bool:
        """Returns whether the suite runs for every change, or a changed file matches its paths."""
        return self.tier == EVERY_CHANGE or any(fnmatchcase(file, pattern) for pattern in self.paths for file in changed_files)


@dataclass(frozen=True)
class TimeLimits:
    """The table `times` of suites.toml, which explains the fields. All are in seconds."""

    budget: int
    latest_end: int
    whole_run: int
    slack: int
    lanes: int = 1  # not in the table: the number of lanes that share the cores

    def timeout_for(self, suite: Suite, elapsed: float) -> float:
        """Returns how long a suite may run before it is considered hung."""
        return self.lanes * min(3 * suite.seconds + self.slack, self.whole_run - elapsed)

    def may_start(self, suite: Suite, elapsed: float) -> bool:
        """Returns whether a planned suite may still start after `elapsed` seconds."""
        return suite.tier == EVERY_CHANGE or elapsed + suite.seconds <= self.latest_end


def plan(affected: Sequence[Suite], budget: int) -> list[Suite]:
    """Returns the suites to run: those for every change, and then each affected nightly suite that still fits into `budget` seconds."""
    chosen = [suite for suite in affected if suite.tier == EVERY_CHANGE]
    for suite in affected:
        if suite.tier == NIGHTLY and sum(other.seconds for other in chosen) + suite.seconds <= budget:
            chosen.append(suite)
    return chosen


def stages(suites: Sequence[Suite]) -> list[dict[str, list[Suite]]]:
    """Groups suites into stages, which run one after the other. A stage maps each of its lanes, which run side by side, to their suites.

    The first stage has the `alone` suites, and those for every change. The latter download what the lanes need for their builds.
    """
    first: dict[str, list[Suite]] = {}
    second: dict[str, list[Suite]] = {}
    for suite in suites:
        (first if suite.tier == EVERY_CHANGE or suite.alone else second).setdefault(suite.lane, []).append(suite)
    return [first, second]
