"""Runs one suite: installs its requirements, logs its output, and stops it at its time limit."""

import contextlib
import functools
import os
import signal
import subprocess
import time
from pathlib import Path
from typing import IO

from plan import Suite, TimeLimits
from results import FAILED, LEFT_OUT, PASSED, Result

PROJECT = Path(__file__).resolve().parents[1]
EXIT_UNSUPPORTED_MACHINE = 3  # exit code of .ci/install
EXIT_SUITE_CANNOT_RUN = 77  # exit code of a suite
GRACE_SECONDS = 60  # the time that a timed-out suite gets to stop its servers
LOGS = PROJECT / ".run/ci/logs"
REPEATED_LINES = 40  # of a failed suite's output
STOP_SIGNALS = {signal.SIGINT, signal.SIGTERM}


def log(text: str) -> None:
    """Prints a message with a prefix that distinguishes it from the suites' output."""
    print(f"[ci] {text}", flush=True)


def git(*arguments: str, clone: Path = PROJECT) -> str:
    """Runs git and returns its output."""
    return subprocess.check_output(["git", *arguments], cwd=clone, encoding="utf-8", errors="replace").strip()


def run(command: list[str], timeout_seconds: float, output: IO[bytes] | None = None, clone: Path = PROJECT) -> int | None:
    """Runs a command and returns its exit code, or None if it was stopped after `timeout_seconds`."""
    # A signal must wait until the process is known, because nothing would stop that process otherwise.
    # preexec_fn is safe here, because this program has no threads.
    allow_signals = functools.partial(signal.pthread_sigmask, signal.SIG_SETMASK, signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS))
    process = subprocess.Popen(
        command,
        cwd=clone,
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


def run_logged(suite: Suite, timeout_seconds: float, clone: Path) -> int | None:
    """Runs a suite's command like `run`, and copies its output to the suite's log.

    Only the main clone's suites also print their output, because lines of several lanes would mix.
    """
    LOGS.mkdir(parents=True, exist_ok=True)
    screen = None if clone == PROJECT else subprocess.DEVNULL
    tee = subprocess.Popen(["tee", LOGS / suite.name], stdin=subprocess.PIPE, stdout=screen, start_new_session=True)
    try:
        return run(["bash", "-c", suite.command], timeout_seconds, tee.stdin, clone)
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


def run_suite(suite: Suite, limits: TimeLimits, budget_start: float, *, required: bool = False, clone: Path = PROJECT) -> Result:
    """Installs a suite's requirements and runs it in `clone`.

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
    code = run_logged(suite, limits.timeout_for(suite, start - budget_start), clone)
    seconds = round(time.monotonic() - start)
    duration = f"{seconds} s (planned: {suite.seconds} s)"
    if code == EXIT_SUITE_CANNOT_RUN:
        return unsupported_result
    if code is None:
        return Result(FAILED, f"cut off after {duration}", seconds)
    return Result(PASSED, duration, seconds) if code == 0 else Result(FAILED, f"ended with {code} after {duration}", seconds)
