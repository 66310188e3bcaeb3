"""Tests which suites .ci/run chooses, and when it fails. `scripts/test ci` runs these tests."""

import os
import shutil
import subprocess
import tempfile
import tomllib
import unittest
import zlib
from pathlib import Path

from plan import EVERY_CHANGE, NIGHTLY, RELEASE, Suite, TimeLimits, plan, stages

HERE = Path(__file__).resolve().parent
# All times are in seconds. The suites that a run chooses must fit into the budget.
TIMES = TimeLimits(budget=100, latest_end=200, whole_run=250, slack=5)
# Each suite has a name, a command, an expected duration and a tier.
SUITES = [
    Suite("unit", "", 40, EVERY_CHANGE),
    Suite("go", "", 30, NIGHTLY, paths=["go/*"]),
    Suite("page", "", 40, NIGHTLY, paths=["page/*"]),
    Suite("package", "", 20, NIGHTLY, paths=["package/*", "run"]),
    Suite("arm", "", 1, RELEASE, paths=["package/*"]),
]


def planned_suites(changed=(), suites=SUITES, budget=TIMES.budget):
    """Returns the names of the suites that run for the changed files, in order."""
    return [suite.name for suite in plan([suite for suite in suites if suite.is_affected_by(changed)], budget)]


class Plan(unittest.TestCase):
    def test_only_the_first_tier_runs_if_no_other_suite_is_affected(self):
        self.assertEqual(planned_suites(["docs/go.md"]), ["unit"])

    def test_affected_suites_get_the_time_in_table_order(self):
        # After `unit` and `go`, 30 s are left. That is too little for `page`, but enough for `package`.
        self.assertEqual(planned_suites(["run", "page/a", "go/a"]), ["unit", "go", "package"])

    def test_release_suite_does_not_run_although_it_is_affected_and_fits(self):
        self.assertEqual(planned_suites(["package/a"]), ["unit", "package"])

    def test_first_tier_runs_even_without_remaining_time(self):
        self.assertEqual(planned_suites(["go/a"], budget=1), ["unit"])
        # After 180 of the 200 s, only `unit` and the suites of up to 20 s may start.
        self.assertEqual([TIMES.may_start(suite, 180) for suite in SUITES[:4]], [True, False, False, True])

    def test_time_limit_grows_with_the_number_of_lanes(self):
        # Three times the 40 s of `unit`, plus 5 s of slack.
        self.assertEqual([TimeLimits(100, 200, 250, 5, lanes).timeout_for(SUITES[0], 0) for lanes in (1, 3)], [125, 375])

    def test_first_tier_and_alone_suites_run_before_the_lanes(self):
        unit, go, page = SUITES[:3]
        cluster, browser = Suite("cluster", "", 10, RELEASE, lane="cluster"), Suite("browser", "", 10, NIGHTLY, alone=True)
        self.assertEqual(stages([go, cluster, unit, page, browser]), [{"main": [unit, browser]}, {"main": [go, page], "cluster": [cluster]}])


class Table(unittest.TestCase):
    """Checks the project's real suites.toml."""

    def setUp(self):
        table = tomllib.loads((HERE / "suites.toml").read_text("utf-8"))
        self.times, self.suites = TimeLimits(**table["times"]), [Suite(name, **fields) for name, fields in table["suites"].items()]
        self.files = subprocess.check_output(["git", "ls-files"], cwd=HERE.parent, text=True).splitlines()

    def test_each_path_pattern_matches_a_file(self):
        paths = {path for suite in self.suites for path in suite.paths}
        self.assertEqual([path for path in paths if not Suite("", "", 0, NIGHTLY, paths=[path]).is_affected_by(self.files)], [])

    def test_single_changed_file_selects_its_suite(self):
        for file, name in {
            "clients/go/client.go": "clients",
            "clients/node/src/index.ts": "conformance",
            "status-kanban/src/main/java/A.java": "more",
            "scripts/lint": "scripts",
            "avis-frontend/src/main.tsx": "web-page",
            "status-kanban/src/main/java/B.java": "endurance",
            "clients/web/src/page.js": "clients",
            "package/debian/postinst": "package",
            "microservices/sql/main.py": "ready-mades",
            "k8s/base/kustomization.yaml": "cluster",
        }.items():
            self.assertIn(name, planned_suites([file], self.suites, self.times.budget))

    def test_each_suite_has_a_tier_and_some_change_affects_it(self):
        self.assertEqual({suite.tier for suite in self.suites}, {EVERY_CHANGE, NIGHTLY, RELEASE})
        self.assertEqual([suite.name for suite in self.suites if not suite.is_affected_by(self.files)], [])

    def test_every_change_is_linted_built_and_tested(self):
        self.assertEqual(planned_suites([], self.suites, self.times.budget)[:3], ["lint", "build", "test"])

    def test_each_nightly_suite_fits_beside_the_first_tier(self):
        first = [suite for suite in self.suites if suite.tier == EVERY_CHANGE]
        self.assertEqual([suite.name for suite in self.suites if suite.tier == NIGHTLY and suite not in plan([*first, suite], self.times.budget)], [])

    def test_a_run_leaves_a_margin_below_the_cut_off(self):
        self.assertLessEqual(self.times.latest_end, 0.85 * self.times.whole_run)


class Run(unittest.TestCase):
    """Runs .ci/run on a small project with two commits, a day apart. The second changes `page`.

    The gate is `.ci/run --all`, which requires every suite to pass. A suite exits with 77 if the machine cannot run it.
    """

    def run_ci(self, go, page, *arguments, page_tier=NIGHTLY, page_seconds=1):
        """Creates the project and runs CI. `go` and `page` are the TOML fields of its two suites. Returns the exit code and output."""
        self.project = project = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(HERE, project / ".ci")
        # The installer fails for a suite that needs "gpu", so the machine cannot run that suite.
        (project / ".ci/install").write_text('#!/bin/sh\n[ "$*" != gpu ] || exit 3\n')
        (project / ".ci/suites.toml").write_text(f"""
            times = {{budget = 100, latest_end = 500, whole_run = 600, slack = 2}}
            suites.page = {{seconds = {page_seconds}, tier = "{page_tier}", paths = ["page"], {page}}}
            suites.go = {{seconds = 1, tier = "nightly", paths = ["go"], {go}}}""")
        (project / "scripts").mkdir()
        (project / "scripts/build").write_text("#!/bin/sh\ntest ! -e .run/ci/broken-build\n")
        (project / "scripts/build").chmod(0o755)
        self.addCleanup(shutil.rmtree, f"/var/tmp/aion-lanes-{zlib.crc32(bytes(project.resolve()))}", ignore_errors=True)
        (project / ".gitignore").write_text(".run/\n")
        for day, file in enumerate(["go", "page"], 1):
            (project / file).touch()
            commit = "git init -q && git add -A && git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm test"
            subprocess.run(commit, shell=True, check=True, cwd=project, env=os.environ | {"GIT_COMMITTER_DATE": f"2026-01-0{day}T12:00:00Z"})
        return self.run_again(*arguments)

    def run_again(self, *arguments):
        done = subprocess.run(["bash", self.project / ".ci/run", *arguments], capture_output=True, text=True, timeout=300, check=False)
        return done.returncode, " ".join(done.stdout.split())

    def test_only_the_affected_suite_runs(self):
        code, output = self.run_ci('command = "false"', 'command = "true"')
        self.assertEqual(code, 0, output)
        self.assertRegex(output, r"passed page \d+ s .* but not run: none suites: 1 passed, 0 failed, 0 skipped$")

    def test_every_kind_of_run_ends_with_the_affected_suites_that_it_did_not_run(self):
        # `page` exceeds the budget of 100 s.
        self.assertRegex(self.run_ci('command = "true"', 'command = "false"', page_seconds=101)[1], "but not run: page suites: 0 passed, 0 failed")
        self.assertRegex(self.run_again("go")[1], "but not run: page suites: 1 passed, 0 failed, 1 skipped$")
        self.assertRegex(self.run_again("--plan")[1], "but not run: page$")

    def test_the_nightly_run_has_unaffected_suites_and_leaves_the_release_tier_to_the_gate(self):
        code, output = self.run_ci('command = "true"', 'command = "exit 7"', "--nightly", page_tier=RELEASE)
        self.assertEqual(code, 0, output)
        self.assertRegex(output, "passed go .* but not run: page suites: 1 passed")
        self.assertIn("FAILED page ended with 7", self.run_again("--all")[1])

    def test_failing_suite_fails_the_run_and_the_next_suite_still_runs(self):
        code, output = self.run_ci('command = "true"', 'command = "exit 7"', "--all")
        self.assertEqual(code, 1, output)
        self.assertRegex(output, "FAILED page ended with 7 .* passed go")

    def test_output_of_a_failed_suite_is_repeated_before_the_table(self):
        # The shell computes 42, so that only the suite's output matches, not its command.
        _, output = self.run_ci('command = "echo all is well"', 'command = "echo broken $((6 * 7)) >&2; exit 7"', "--all")
        self.assertRegex(output, r"broken 42 .* the last output of page: broken 42 \[ci\] after")

    def test_hung_suite_fails_even_if_it_exits_with_zero_on_sigterm(self):
        code, output = self.run_ci('command = "true"', """command = "trap 'exit 0' TERM; sleep 1000 & wait" """)
        self.assertEqual(code, 1, output)
        self.assertIn("FAILED page cut off", output)

    def test_a_suite_that_the_machine_cannot_run_is_listed_as_left_out(self):
        code, output = self.run_ci('command = "true"', 'command = "false", needs = ["gpu"]', page_tier=EVERY_CHANGE)
        self.assertEqual(code, 0, output)
        self.assertRegex(output, "left out page this machine can't run it.* but not run: page ")

    def test_a_suite_that_cannot_run_fails_only_if_an_argument_requests_it(self):
        for page in ('command = "true", needs = ["gpu"]', 'command = "exit 77"'):
            self.assertEqual(self.run_ci('command = "true"', page)[0], 0)
            code, output = self.run_ci('command = "true"', page, "page")
            self.assertEqual(code, 1, output)
            self.assertIn("FAILED page this machine can't run it", output)

    def test_the_gate_fails_if_a_suite_did_not_run(self):
        for page in ('command = "true", needs = ["gpu"]', 'command = "exit 77"'):
            code, output = self.run_ci('command = "true"', page, "--all")
            self.assertEqual(code, 1, output)
            self.assertRegex(output, "FAILED page this machine can't run it.* passed go")

    def test_the_gate_continues_after_an_interruption(self):
        # The suite's parent is its lane, whose parent is .ci/run.
        interrupts_once = 'command = "mkdir .run/interrupted && kill $(ps -o ppid= $PPID) && sleep 1000; true"'
        code, output = self.run_ci(interrupts_once, 'command = "mkdir -p .run && echo ran >>.run/page"', "--all")
        self.assertEqual(code, 143, output)  # 128 + SIGTERM
        code, output = self.run_again("--all")
        self.assertEqual(code, 0, output)
        self.assertRegex(output, r"passed page \d+ s .* passed go \d+ s .* 2 passed, 0 failed")
        # `page` had passed before the interruption, so it ran only once.
        self.assertEqual((self.project / ".run/page").read_text(), "ran\n")

    def test_the_gate_shows_that_a_suite_passed_only_the_second_time(self):
        self.assertEqual(self.run_ci('command = "! mkdir .run/tried"', 'command = "true"', "--all")[0], 1)
        code, output = self.run_again("--all")
        self.assertEqual(code, 0, output)
        self.assertRegex(output, "passed go .* earlier failures on this commit: 1")

    def test_results_do_not_count_for_changed_files_or_another_commit(self):
        # The suite passes only while the file `go` is empty, so a failure below shows that it ran again.
        self.assertEqual(self.run_ci('command = "test ! -s go"', 'command = "true"', "--all")[0], 0)
        (self.project / "go").write_text("changed")
        self.assertEqual(self.run_again("--all")[0], 1)
        commit = "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qam test"
        subprocess.run(commit, shell=True, check=True, cwd=self.project)
        self.assertEqual(self.run_again("--all")[0], 1)

    def test_the_gate_fails_if_the_clone_changes_during_the_run(self):
        code, output = self.run_ci('command = "echo changed >go"', 'command = "true"', "--all")
        self.assertEqual(code, 1, output)
        self.assertIn("FAILED go the clone no longer equals the commit", output)

    def test_lanes_run_side_by_side_in_separate_clones(self):
        # Each suite waits until the other one has started, and mkdir fails if they share a clone.
        meets = 'command = "mkdir .run/mine && touch .run/ci/{} && until [ -e .run/ci/{} ]; do sleep 0.1; done"'
        code, output = self.run_ci(meets.format("go", "page") + ', lane = "other"', meets.format("page", "go"), "--all")
        self.assertEqual(code, 0, output)

    def test_a_lane_tests_the_current_commit_and_its_failure_is_repeated(self):
        self.assertEqual(self.run_ci('command = "cat go; test ! -s go", lane = "other"', 'command = "true"', "--all")[0], 0)
        (self.project / "go").write_text("changed")
        commit = "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qam test"
        subprocess.run(commit, shell=True, check=True, cwd=self.project)
        code, output = self.run_again("--all")
        self.assertEqual(code, 1, output)
        self.assertRegex(output, "the last output of go: changed .* FAILED go ended with 1")

    def test_an_earlier_result_does_not_hide_a_lane_that_stopped_early(self):
        self.assertEqual(self.run_ci('command = "true", lane = "other"', 'command = "true"', "go", "page")[0], 0)
        (self.project / ".run/ci/broken-build").touch()
        code, output = self.run_again("go", "page")
        self.assertEqual(code, 1, output)
        self.assertIn("FAILED go its lane stopped early", output)

    def test_an_interruption_stops_the_suites_of_all_lanes(self):
        waits = """command = "trap 'touch .run/ci/stopped' TERM; sleep 1000 & touch .run/ci/started; wait", lane = "other" """
        interrupts = 'command = "until [ -e .run/ci/started ]; do sleep 0.1; done; kill $(ps -o ppid= $PPID); sleep 1000"'
        code, output = self.run_ci(waits, interrupts, "--all")
        self.assertEqual(code, 143, output)  # 128 + SIGTERM
        self.assertTrue((self.project / ".run/ci/stopped").exists())
