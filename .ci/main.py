"""Runs the suites in suites.toml that fit the time budget, and reports which passed, failed or were skipped."""

import argparse
import contextlib
import os
import signal
import subprocess
import sys
import time
import tomllib
from pathlib import Path

from plan import Choice, Suite, Times, plan, turn_after

PROJECT = Path(__file__).resolve().parents[1]
# CI tests a series of commits at once, but is not told where the series starts. It assumes that a series spans at most this time.
SUBMISSION = 4 * 3600
NOT_ON_THIS_MACHINE = 3  # exit code of .ci/install
SUITE_CANNOT_RUN = 77  # exit code of a suite
TIME_TO_TIDY = 60  # the time that a timed-out suite gets to stop its servers


def note(text: str) -> None:
    """Prints a message with a prefix that distinguishes it from the suites' output."""
    print(f"[ci] {text}", flush=True)


def git(*arguments: str) -> str:
    """Runs git and returns its output."""
    return subprocess.check_output(["git", *arguments], cwd=PROJECT, encoding="utf-8", errors="replace").strip()


def commit_before(seconds: int) -> str:
    """Returns the newest commit that is at least `seconds` older than HEAD, or an empty string if there is none."""
    limit = int(git("log", "-1", "--format=%ct")) - seconds
    return git("rev-list", "-1", "--first-parent", f"--min-age={limit}", "HEAD")


def changed_since(commit: str) -> list[str]:
    """Returns the files changed since a commit, including uncommitted ones and both names of a moved file. With no commit, all files."""
    tracked = git("diff", "-z", "--name-only", "--no-renames", commit, "--") if commit else git("ls-files", "-z")
    return [*tracked.split("\0"), *git("ls-files", "-z", "--others", "--exclude-standard").split("\0")]


def choose(suites: list[Suite], times: Times, since: str | None) -> list[Choice]:
    """Plans which suites to run for the current state of this clone."""
    base = since or commit_before(SUBMISSION)
    note(f"changes count since {git('log', '-1', '--format=%h (%s)', base) if base else 'the beginning'}")
    commit_times = [int(line) for line in git("log", "--format=%ct").split()]
    return plan(suites, times, changed_since(base), turn_after(commit_times, SUBMISSION))


def run(command: list[str], limit: float) -> int | None:
    """Runs a command and returns its exit code, or None if it was stopped after `limit` seconds."""
    process = subprocess.Popen(command, cwd=PROJECT, stdin=subprocess.DEVNULL, start_new_session=True)
    try:
        return process.wait(limit)
    except subprocess.TimeoutExpired:
        return None
    finally:
        if process.poll() is None:
            end_group(process)


def end_group(process: subprocess.Popen[bytes]) -> None:
    """Sends SIGTERM to the process group, and SIGKILL if it is still running after TIME_TO_TIDY."""
    end = time.monotonic() + TIME_TO_TIDY
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGTERM)
        while time.monotonic() < end:
            process.poll()
            # Signal 0 raises ProcessLookupError once the whole group has exited.
            os.killpg(process.pid, 0)
            time.sleep(0.1)
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def run_suite(suite: Suite, times: Times, began: float, *, required: bool = False) -> tuple[str, str]:
    """Installs a suite's requirements and runs it. Returns the outcome (`passed`, `FAILED` or `left out`) and an explanation.

    `began` is when the time budget started. If this machine can't run a `required` suite, the suite fails instead of being left out.
    """
    impossible = "FAILED" if required else "left out", "this machine can't run it; the reason stands above"
    note(f"{suite.name}: {suite.command}")
    installed = run([".ci/install", *suite.needs], times.whole_run - (time.monotonic() - began))
    if installed == NOT_ON_THIS_MACHINE:
        return impossible
    if installed != 0:
        return "FAILED", "what it needs could not be installed"
    start = time.monotonic()
    code = run(["bash", "-c", suite.command], times.limit(suite, start - began))
    took = f"{time.monotonic() - start:.0f} s (planned: {suite.seconds} s)"
    if code == SUITE_CANNOT_RUN:
        return impossible
    if code is None:
        return "FAILED", f"cut off after {took}"
    return ("passed", took) if code == 0 else ("FAILED", f"ended with {code} after {took}")


def main() -> int:
    """Runs the selected suites. Returns the exit code, which is 1 if any suite failed."""
    began = time.monotonic()
    table = tomllib.loads((PROJECT / ".ci/suites.toml").read_text("utf-8"))
    times, suites = Times(**table["times"]), {name: Suite(name, **fields) for name, fields in table["suites"].items()}
    parser = argparse.ArgumentParser(prog=".ci/run", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SUITE", help=f"runs only these, of: {', '.join(suites)}")
    parser.add_argument("--all", action="store_true", help="runs every suite, which takes hours")
    parser.add_argument("--plan", action="store_true", help="prints what would run, and runs nothing")
    parser.add_argument("--since", metavar="COMMIT", help="where the changes begin. Default: the last commit 4 hours or more before HEAD")
    asked = parser.parse_args()
    if unknown := [name for name in asked.names if name not in suites]:
        parser.error(f"there is no suite {', '.join(unknown)}. There are: {', '.join(suites)}")
    names = list(suites) if asked.all else asked.names
    choices = [Choice(suites[name], True, "named") for name in names] or choose(list(suites.values()), times, asked.since)
    for choice in choices:
        note(f"{'runs' if choice.runs else 'waits':6}{choice.suite.name:16}{choice.suite.seconds:5} s  {choice.reason}")
    note(f"planned: {sum(choice.suite.seconds for choice in choices if choice.runs)} s")
    if asked.plan:
        return 0

    outcomes: dict[str, tuple[str, str]] = {}
    for suite in (choice.suite for choice in choices if choice.runs):
        if names:  # explicitly named suites are limited only by their own timeouts
            outcomes[suite.name] = run_suite(suite, times, time.monotonic(), required=not asked.all)
        elif times.fits(suite, time.monotonic() - began):
            outcomes[suite.name] = run_suite(suite, times, began)
        else:
            outcomes[suite.name] = "left out", "this machine is slower than planned"
    outcomes |= {choice.suite.name: ("left out", choice.reason) for choice in choices if not choice.runs}
    note(f"after {time.monotonic() - began:.0f} s. `.ci/run SUITE` runs one alone:")
    for name, (outcome, words) in outcomes.items():
        note(f"{outcome:10}{name:16}{words}")
    counted = [outcome for outcome, _ in outcomes.values()]
    print(f"suites: {counted.count('passed')} passed, {counted.count('FAILED')} failed, {counted.count('left out')} skipped")
    return int("FAILED" in counted)


if __name__ == "__main__":
    # Turn SIGTERM into an exception, so that `run` can stop the suite's separate process group.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    os.environ |= {"AION_INSTALL": "yes", "TESTCONTAINERS_RYUK_DISABLED": "true"}
    os.environ.setdefault("TESTCONTAINERS_HOST_OVERRIDE", "localhost")
    sys.exit(main())
