"""Runs the suites in suites.toml that fit the time budget, and reports which passed, failed or were skipped."""

import argparse
import os
import signal
import sys
import time
import tomllib

from execution import PROJECT, git, log, repeat_failure, run_suite
from gate import run_named
from plan import Choice, Suite, TimeLimits, plan, rotation_number
from results import FAILED, LEFT_OUT, PASSED, Result

# CI tests a series of commits at once, but is not told where the series starts. It assumes that a series spans at most this time.
SERIES_SECONDS = 4 * 3600


def commit_before(seconds: int) -> str:
    """Returns the newest commit that is at least `seconds` older than HEAD, or an empty string if there is none."""
    cutoff = int(git("log", "-1", "--format=%ct")) - seconds
    return git("rev-list", "-1", "--first-parent", f"--min-age={cutoff}", "HEAD")


def changed_since(commit: str) -> list[str]:
    """Returns the files changed since a commit, including uncommitted ones and both names of a moved file. With no commit, all files."""
    tracked = git("diff", "-z", "--name-only", "--no-renames", commit, "--") if commit else git("ls-files", "-z")
    return [*tracked.split("\0"), *git("ls-files", "-z", "--others", "--exclude-standard").split("\0")]


def choose_suites(suites: list[Suite], limits: TimeLimits, since: str | None) -> list[Choice]:
    """Plans which suites to run for the current state of this clone."""
    base = since or commit_before(SERIES_SECONDS)
    log(f"changes count since {git('log', '-1', '--format=%h (%s)', base) if base else 'the beginning'}")
    commit_times = [int(line) for line in git("log", "--format=%ct").split()]
    return plan(suites, limits, changed_since(base), rotation_number(commit_times, SERIES_SECONDS))


def main() -> int:
    """Runs the selected suites. Returns the exit code, which is 1 if any suite failed."""
    budget_start = time.monotonic()
    config = tomllib.loads((PROJECT / ".ci/suites.toml").read_text("utf-8"))
    limits, suites = TimeLimits(**config["times"]), {name: Suite(name, **fields) for name, fields in config["suites"].items()}
    parser = argparse.ArgumentParser(prog=".ci/run", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=f"runs only these, of: {', '.join(suites)}")
    parser.add_argument("--all", action="store_true", help="runs every suite that has not yet passed on this commit, which takes hours")
    parser.add_argument("--plan", action="store_true", help="prints what would run, and runs nothing")
    parser.add_argument("--since", metavar="COMMIT", help="where the changes begin. Default: the last commit 4 hours or more before HEAD")
    args = parser.parse_args()
    if unknown := [name for name in args.names if name not in suites]:
        parser.error(f"there is no suite {', '.join(unknown)}. There are: {', '.join(suites)}")
    names = list(suites) if args.all else args.names
    choices = [Choice(suites[name], True, "named") for name in names] or choose_suites(list(suites.values()), limits, args.since)
    for choice in choices:
        log(f"{'runs' if choice.runs else 'waits':6}{choice.suite.name:17}{choice.suite.seconds:5} s  {choice.reason}")
    log(f"planned: {sum(choice.suite.seconds for choice in choices if choice.runs)} s")
    if args.plan:
        return 0

    chosen = [choice.suite for choice in choices if choice.runs]
    results = run_named(chosen, limits, resume=args.all) if names else {}
    for suite in [] if names else chosen:
        fits = limits.fits(suite, time.monotonic() - budget_start)
        results[suite.name] = run_suite(suite, limits, budget_start) if fits else Result(LEFT_OUT, "this machine is slower than planned")
    results |= {choice.suite.name: Result(LEFT_OUT, choice.reason) for choice in choices if not choice.runs}
    for name in (name for name, result in results.items() if result.outcome == FAILED):
        repeat_failure(name)
    log(f"after {time.monotonic() - budget_start:.0f} s. `.ci/run SUITE` runs one alone:")
    for name, result in results.items():
        log(result.row(name))
    log(f"all suites together took {sum(result.seconds for result in results.values())} s")
    outcomes = [result.outcome for result in results.values()]
    print(f"suites: {outcomes.count(PASSED)} passed, {outcomes.count(FAILED)} failed, {outcomes.count(LEFT_OUT)} skipped")
    return int(FAILED in outcomes)


if __name__ == "__main__":
    # Turn SIGTERM into an exception, so that `run` can stop the suite's separate process group.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    os.environ |= {"AION_INSTALL": "yes", "TESTCONTAINERS_RYUK_DISABLED": "true"}
    os.environ.setdefault("TESTCONTAINERS_HOST_OVERRIDE", "localhost")
    sys.exit(main())
