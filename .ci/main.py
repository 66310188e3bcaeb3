"""Runs the suites in suites.toml that fit the time budget, and reports which passed, failed or were skipped."""

import argparse
import contextlib
import functools
import os
import signal
import subprocess
import sys
import time
import tomllib
from pathlib import Path
from typing import IO

from plan import Choice, Suite, TimeLimits, plan, rotation_number
from results import FAILED, LEFT_OUT, PASSED, CommitResults, Result

PROJECT = Path(__file__).resolve().parents[1]
# CI tests a series of commits at once, but is not told where the series starts. It assumes that a series spans at most this time.
SERIES_SECONDS = 4 * 3600
EXIT_UNSUPPORTED_MACHINE = 3  # exit code of .ci/install
EXIT_SUITE_CANNOT_RUN = 77  # exit code of a suite
GRACE_SECONDS = 60  # the time that a timed-out suite gets to stop its servers
LOGS = PROJECT / ".run/ci/logs"
REPEATED_LINES = 40  # of a failed suite's output
STOP_SIGNALS = {signal.SIGINT, signal.SIGTERM}


def log(text: str) -> None:
    """Prints a message with a prefix that distinguishes it from the suites' output."""
    print(f"[ci] {text}", flush=True)


def git(*arguments: str) -> str:
    """Runs git and returns its output."""
    return subprocess.check_output(["git", *arguments], cwd=PROJECT, encoding="utf-8", errors="replace").strip()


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


def run(command: list[str], timeout_seconds: float, output: IO[bytes] | None = None) -> int | None:
    """Runs a command and returns its exit code, or None if it was stopped after `timeout_seconds`."""
    # A signal must wait until the process is known, because nothing would stop that process otherwise.
    # preexec_fn is safe here, because this program has no threads.
    allow_signals = functools.partial(signal.pthread_sigmask, signal.SIG_SETMASK, signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS))
    process = subprocess.Popen(
        command,
        cwd=PROJECT,
        stdin=subprocess.DEVNULL,
        stdout=output,
        stderr=output,
        start_new_session=True,
        preexec_fn=allow_signals,  # noqa: PLW1509
    )
    try:
        allow_signals()
        return process.wait(timeout_seconds)
    except subprocess.TimeoutExpired:
        return None
    finally:
        if process.poll() is None:
            stop_process_group(process)


def run_logged(suite: Suite, timeout_seconds: float) -> int | None:
    """Runs a suite's command like `run`, and copies its output to the suite's log."""
    LOGS.mkdir(parents=True, exist_ok=True)
    tee = subprocess.Popen(["tee", LOGS / suite.name], stdin=subprocess.PIPE, start_new_session=True)
    try:
        return run(["bash", "-c", suite.command], timeout_seconds, tee.stdin)
    finally:
        # A server that the suite has left running keeps the pipe open.
        with contextlib.suppress(subprocess.TimeoutExpired):
            tee.communicate(timeout=2)


def repeat_failure(name: str) -> None:
    """Prints the end of a failed suite's output again, because a CI service may show only the end of a long run."""
    with contextlib.suppress(FileNotFoundError):
        lines = (LOGS / name).read_text("utf-8", errors="replace").splitlines()
        log("\n".join([f"the last output of {name}:", *lines[-REPEATED_LINES:]]))


def stop_process_group(process: subprocess.Popen[bytes]) -> None:
    """Sends SIGTERM to the process group, and SIGKILL if it is still running after GRACE_SECONDS."""
    deadline = time.monotonic() + GRACE_SECONDS
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGTERM)
        while time.monotonic() < deadline:
            process.poll()
            # Signal 0 raises ProcessLookupError once the whole group has exited.
            os.killpg(process.pid, 0)
            time.sleep(0.1)
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def run_suite(suite: Suite, limits: TimeLimits, budget_start: float, *, required: bool = False) -> Result:
    """Installs a suite's requirements and runs it.

    `budget_start` is when the time budget started. If this machine can't run a `required` suite, the suite fails instead of being left out.
    """
    unsupported_result = Result(FAILED if required else LEFT_OUT, "this machine can't run it; the reason stands above")
    log(f"{suite.name}: {suite.command}")
    (LOGS / suite.name).unlink(missing_ok=True)
    install_code = run([".ci/install", *suite.needs], limits.whole_run - (time.monotonic() - budget_start))
    if install_code == EXIT_UNSUPPORTED_MACHINE:
        return unsupported_result
    if install_code != 0:
        return Result(FAILED, "what it needs could not be installed")
    start = time.monotonic()
    code = run_logged(suite, limits.timeout_for(suite, start - budget_start))
    seconds = round(time.monotonic() - start)
    duration = f"{seconds} s (planned: {suite.seconds} s)"
    if code == EXIT_SUITE_CANNOT_RUN:
        return unsupported_result
    if code is None:
        return Result(FAILED, f"cut off after {duration}", seconds)
    return Result(PASSED, duration, seconds) if code == 0 else Result(FAILED, f"ended with {code} after {duration}", seconds)


def clean_commit() -> str | None:
    """Returns HEAD, or None if the clone differs from it."""
    return None if git("status", "--porcelain") else git("rev-parse", "HEAD")


def run_named(suites: list[Suite], limits: TimeLimits, *, resume: bool) -> dict[str, Result]:
    """Runs suites that must all pass, each limited only by its own timeout, and keeps their results for the commit.

    With `resume`, a suite that has already passed on this commit does not run again.
    """
    commit = clean_commit()
    kept = CommitResults(PROJECT / f".run/ci/results/{commit}.json")
    log(f"results are kept for the commit {commit}" if commit else "results are not kept, because the clone has uncommitted changes")
    passed = kept.passed() if resume else {}
    results = {}
    for suite in suites:
        if suite.name in passed:
            log(f"{suite.name}: has already passed on this commit")
            results[suite.name] = passed[suite.name]
            continue
        result = run_suite(suite, limits, time.monotonic(), required=True)
        if commit and clean_commit() == commit:
            result = kept.add(suite.name, result)
        elif commit and resume:
            result = Result(FAILED, f"the clone no longer equals the commit; the suite {result.outcome} in {result.explanation}", result.seconds)
        results[suite.name] = result
    return results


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
