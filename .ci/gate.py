"""Runs suites that must all pass, such as those of the release gate, in lanes side by side. Keeps their results for the commit."""

import multiprocessing
import time
import zlib
from dataclasses import replace
from pathlib import Path

from execution import PROJECT, git, log, run, run_suite
from plan import MAIN_LANE, Suite, TimeLimits, stages
from results import FAILED, CommitResults, Result

# Outside the project, because .ci/as-user changes the owner of everything in the project's folder.
LANE_CLONES = Path(f"/var/tmp/aion-lanes-{zlib.crc32(bytes(PROJECT))}")
SHARED_FOLDER = ".run/ci"  # has the tools that .ci/install installs, the logs and the results


def clean_commit(clone: Path = PROJECT) -> str | None:
    """Returns HEAD, or None if the clone differs from it."""
    return None if git("status", "--porcelain", clone=clone) else git("rev-parse", "HEAD", clone=clone)


def prepare_clone(lane: str, commit: str, limits: TimeLimits) -> Path:
    """Returns a lane's own clone, with the commit checked out and built. A later run reuses its images, packages and old releases.

    Lanes can't share a clone, because a suite may rebuild the jars that another suite runs.
    """
    clone = LANE_CLONES / lane
    if not clone.exists():
        git("clone", "-q", "--no-checkout", "--no-hardlinks", str(PROJECT), str(clone))
    git("fetch", "-q", "--tags", "--force", "origin", commit, clone=clone)
    git("checkout", "-q", "--force", "--detach", commit, clone=clone)
    shared = clone / SHARED_FOLDER
    if not shared.is_symlink():
        shared.parent.mkdir(exist_ok=True)
        shared.symlink_to(PROJECT / SHARED_FOLDER)
    log(f"the lane {lane} runs in {clone}, and prints its output only to {SHARED_FOLDER}/logs")
    if run([".ci/install", "tools_and_servers"], limits.whole_run) != 0 or run(["scripts/build", "--if-needed"], limits.whole_run, clone=clone) != 0:
        raise SystemExit(f"[ci] the lane {lane} could not be built in {clone}")
    return clone


def run_lane(suites: list[Suite], limits: TimeLimits, commit: str, kept: CommitResults, *, own_clone: bool) -> None:
    """Runs suites one after the other, and stores each result."""
    clone = prepare_clone(suites[0].lane, commit, limits) if own_clone else PROJECT
    for suite in suites:
        result = run_suite(suite, limits, time.monotonic(), required=True, clone=clone)
        if clean_commit(clone) != commit:
            result = Result(FAILED, f"the clone no longer equals the commit; the suite {result.outcome} in {result.explanation}", result.seconds)
        log(kept.add(suite.name, result).row(suite.name))


def run_stage(lanes: dict[str, list[Suite]], limits: TimeLimits, commit: str, kept: CommitResults) -> None:
    """Runs each lane in its own process, and waits for all of them."""
    # Python sends SIGTERM to its daemon processes when it exits, and waits for them. Each lane then stops its suite.
    processes = [
        multiprocessing.get_context("fork").Process(
            target=run_lane, args=(suites, limits, commit, kept), kwargs={"own_clone": len(lanes) > 1 and lane != MAIN_LANE}, daemon=True
        )
        for lane, suites in lanes.items()
    ]
    for process in processes:
        process.start()
    for process in processes:
        process.join()


def run_named(suites: list[Suite], limits: TimeLimits, *, resume: bool) -> dict[str, Result]:
    """Runs suites that must all pass, each limited only by its own timeout.

    With `resume`, a suite that has already passed on this commit does not run again.
    """
    commit = clean_commit()
    if not commit:
        log("the clone has uncommitted changes, so the suites run one after the other, and their results are not kept")
        return {suite.name: run_suite(suite, limits, time.monotonic(), required=True) for suite in suites}
    log(f"results are kept for the commit {commit}")
    kept = CommitResults(PROJECT / SHARED_FOLDER / "results" / commit)
    pending = [suite for suite in suites if not (resume and kept.has_passed(suite.name))]
    if len(pending) < len(suites):
        log(f"already passed on this commit: {', '.join(suite.name for suite in suites if suite not in pending)}")
    start = time.time()
    for lanes in stages(pending):
        run_stage(lanes, replace(limits, lanes=len(lanes)), commit, kept)
    # A lane that has crashed stores no results. An earlier result must not stand in for them.
    stored = {suite.name: kept.get(suite.name, since=start if suite in pending else 0) for suite in suites}
    return {name: result or Result(FAILED, "its lane stopped early; the reason stands above") for name, result in stored.items()}
