"""Runs the suites for every change, and then the affected nightly suites that fit the time budget. Lists the affected suites that did not run."""

import argparse
import os
import signal
import sys
import time
import tomllib

from execution import PROJECT, git, log, repeat_failure, run_suite
from gate import run_named
from plan import RELEASE, Suite, TimeLimits, plan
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


def log_not_run(affected: list[Suite], ran: list[str]) -> int:
    """Prints the affected suites that are not in `ran`, as arguments for `.ci/run`. Returns their number."""
    missing = [suite.name for suite in affected if suite.name not in ran]
    log(f"affected by the change, but not run: {' '.join(missing) or 'none'}")
    return len(missing)


def main() -> int:
    """Runs the selected suites. Returns the exit code, which is 1 if any suite failed."""
    budget_start = time.monotonic()
    config = tomllib.loads((PROJECT / ".ci/suites.toml").read_text("utf-8"))
    limits, suites = TimeLimits(**config["times"]), {name: Suite(name, **fields) for name, fields in config["suites"].items()}
    parser = argparse.ArgumentParser(prog=".ci/run", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=f"runs only these, of: {', '.join(suites)}")
    parser.add_argument("--nightly", action="store_true", help="like --all, but without the tier `release`")
    parser.add_argument("--all", action="store_true", help="runs every suite that has not yet passed on this commit, which takes hours")
    parser.add_argument("--plan", action="store_true", help="prints what would run, and runs nothing")
    parser.add_argument("--since", metavar="COMMIT", help="where the changes begin. Default: the last commit 4 hours or more before HEAD")
    args = parser.parse_args()
    if unknown := [name for name in args.names if name not in suites]:
        parser.error(f"there is no suite {', '.join(unknown)}. There are: {', '.join(suites)}")
    base = args.since or commit_before(SERIES_SECONDS)
    log(f"changes count since {git('log', '-1', '--format=%h (%s)', base) if base else 'the beginning'}")
    changed_files = changed_since(base)
    affected = [suite for suite in suites.values() if suite.is_affected_by(changed_files)]
    tier_names = [name for name, suite in suites.items() if args.all or (args.nightly and suite.tier != RELEASE)]
    names = tier_names + [name for name in args.names if name not in tier_names]
    chosen = [suites[name] for name in names] or plan(affected, limits.budget)
    for suite in chosen:
        log(f"runs  {suite.name:17}{suite.seconds:5} s  {suite.tier}")
    log(f"planned: {sum(suite.seconds for suite in chosen)} s")
    if args.plan:
        log_not_run(affected, [suite.name for suite in chosen])
        return 0

    results = run_named(chosen, limits, resume=args.all or args.nightly) if names else {}
    for suite in [] if names else chosen:
        in_time = limits.may_start(suite, time.monotonic() - budget_start)
        results[suite.name] = run_suite(suite, limits, budget_start) if in_time else Result(LEFT_OUT, "this machine is slower than planned")
    for name in (name for name, result in results.items() if result.outcome == FAILED):
        repeat_failure(name)
    log(f"after {time.monotonic() - budget_start:.0f} s. `.ci/run SUITE` runs one alone:")
    for name, result in results.items():
        log(result.row(name))
    log(f"all suites together took {sum(result.seconds for result in results.values())} s")
    skipped = log_not_run(affected, [name for name, result in results.items() if result.outcome != LEFT_OUT])
    outcomes = [result.outcome for result in results.values()]
    print(f"suites: {outcomes.count(PASSED)} passed, {outcomes.count(FAILED)} failed, {skipped} skipped")
    return int(FAILED in outcomes)


if __name__ == "__main__":
    # Turn SIGTERM into an exception, so that `run` can stop the suite's separate process group.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    os.environ |= {"AION_INSTALL": "yes", "TESTCONTAINERS_RYUK_DISABLED": "true"}
    os.environ.setdefault("TESTCONTAINERS_HOST_OVERRIDE", "localhost")
    sys.exit(main())
