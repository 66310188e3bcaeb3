package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks the decisions for random rules and files against the simple approach of sorting all files by age. */
class SweepDecisionTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long GRACE = Duration.ofMinutes(1).toMillis();

    private record File(int rule, long written, long bytes) {}

    private record Outcome(File file, FileVerdict verdict) {}

    @Test
    void oldestFilesAreDeletedUntilTheLimitsAreMet() {
        Seeds.forEach(2_000, SweepDecisionTest::check);
    }

    private static void check(Random random) {
        List<SweepRule> rules = new ArrayList<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            rules.add(rule(random));
        }
        List<File> files = new ArrayList<>();
        long spread = DAY * random.nextInt(1, 400);
        for (int i = random.nextInt(200); i > 0; i--) {
            // Timestamps often repeat, because many files are written within one kernel tick.
            long written = files.isEmpty() || random.nextInt(3) > 0
                    ? NOW - random.nextLong(spread)
                    : files.get(random.nextInt(files.size())).written();
            files.add(new File(random.nextInt(rules.size()), written, random.nextLong(20_000)));
        }
        SpaceToFree need = random.nextBoolean()
                ? SpaceToFree.NONE
                : new SpaceToFree(random.nextLong(1_000_000), random.nextInt(100));
        List<Outcome> outcomes = decide(rules, files, need);
        for (int rule = 0; rule < rules.size(); rule++) {
            int number = rule;
            checkRule(
                    rules.get(rule),
                    outcomes.stream()
                            .filter(outcome -> outcome.file().rule() == number)
                            .toList());
        }
        List<File> byRules = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.OLD || outcome.verdict() == FileVerdict.OVER)
                .map(Outcome::file)
                .toList();
        long freed = byRules.stream().mapToLong(SweepDecisionTest::blocks).sum();
        checkFull(
                new SpaceToFree(Math.max(0, need.bytes() - freed), Math.max(0, need.files() - byRules.size())),
                outcomes);
    }

    private static SweepRule rule(Random random) {
        return new SweepRule(
                "r",
                new RuleScope.Folder("Data"),
                NamePattern.ALL,
                new SweepRule.Limits(
                        random.nextBoolean() ? SweepRule.NO_LIMIT : DAY * random.nextInt(400),
                        random.nextBoolean() ? SweepRule.NO_LIMIT : random.nextInt(100),
                        random.nextBoolean() ? SweepRule.NO_LIMIT : random.nextInt(1_000_000),
                        random.nextBoolean() ? 0 : random.nextInt(100),
                        false),
                Duration.ofMillis(GRACE),
                random.nextBoolean(),
                new SweepSchedule.FixedDelay(Duration.ZERO),
                false);
    }

    private static List<Outcome> decide(List<SweepRule> rules, List<File> files, SpaceToFree need) {
        SweepDecision decision =
                new SweepDecision(rules, rule -> true, need, new SweepTime(NOW, NOW, Long.MAX_VALUE, NOW));
        int passes = 0;
        while (decision.needsPass()) {
            files.forEach(file -> decision.count(file.rule(), file.rule(), file.written(), file.bytes()));
            decision.endPass();
            assertThat(++passes).as("looks at all files").isLessThanOrEqualTo(6);
        }
        return files.stream()
                .map(file -> {
                    boolean stays = decision.isCertainlyKept(file.rule(), file.written());
                    FileVerdict verdict = decision.decide(file.rule(), file.rule(), file.written(), file.bytes());
                    assertThat(stays && verdict.isDeletion())
                            .as("surely stays, and goes")
                            .isFalse();
                    return new Outcome(file, verdict);
                })
                .toList();
    }

    private static void checkRule(SweepRule rule, List<Outcome> outcomes) {
        SweepRule.Limits limits = rule.limits();
        List<File> deleted = new ArrayList<>();
        List<File> left = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            long age = NOW - outcome.file().written();
            boolean old = limits.maxAgeMillis() != SweepRule.NO_LIMIT && age > limits.maxAgeMillis() && age >= GRACE;
            if (outcome.verdict() == FileVerdict.FULL) {
                assertThat(rule.deletesWhenFull()).isTrue();
            }
            boolean byRule = outcome.verdict() == FileVerdict.OLD || outcome.verdict() == FileVerdict.OVER;
            (byRule ? deleted : left).add(outcome.file());
            if (old) {
                assertThat(outcome.verdict()).isIn(FileVerdict.OLD, FileVerdict.LAST);
            }
            if (age < GRACE) {
                assertThat(outcome.verdict()).isEqualTo(FileVerdict.YOUNG);
            }
        }
        int all = outcomes.size();
        long deletedWhenFull = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.FULL)
                .count();
        assertThat(left.size() - deletedWhenFull).isGreaterThanOrEqualTo(Math.min(all, limits.keepLast()));
        // Every deleted file is at least as old as every remaining file.
        long newestDeleted = deleted.stream().mapToLong(File::written).max().orElse(Long.MIN_VALUE);
        long oldestLeft = left.stream().mapToLong(File::written).min().orElse(Long.MAX_VALUE);
        assertThat(newestDeleted).isLessThanOrEqualTo(oldestLeft);
        long maxRemaining = Math.max(limits.maxFiles(), limits.keepLast());
        boolean free = left.stream().noneMatch(file -> NOW - file.written() < GRACE);
        if (free && left.size() > limits.keepLast()) {
            assertThat((long) left.size()).as("maxFiles").isLessThanOrEqualTo(maxRemaining);
            assertThat(left.stream().mapToLong(File::bytes).sum()).as("maxSize").isLessThanOrEqualTo(limits.maxBytes());
        }
        // No file is deleted needlessly: keeping the newest deleted file would exceed a limit.
        List<File> over = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.OVER)
                .map(Outcome::file)
                .sorted(Comparator.comparingLong(File::written))
                .toList();
        if (!over.isEmpty()) {
            long files = left.size() + 1;
            long bytes = left.stream().mapToLong(File::bytes).sum()
                    + over.stream()
                            .filter(file -> file.written() == over.getLast().written())
                            .mapToLong(File::bytes)
                            .max()
                            .orElse(0);
            assertThat(files > limits.maxFiles() || bytes > limits.maxBytes()).isTrue();
        }
    }

    private static void checkFull(SpaceToFree need, List<Outcome> outcomes) {
        List<File> deleted = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.FULL)
                .map(Outcome::file)
                .toList();
        List<File> left = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.ROOM)
                .map(Outcome::file)
                .toList();
        long bytes = deleted.stream().mapToLong(SweepDecisionTest::blocks).sum();
        if (!need.isNeeded()) {
            assertThat(deleted).isEmpty();
        } else if (!left.isEmpty()) {
            assertThat(bytes).isGreaterThanOrEqualTo(need.bytes());
            assertThat((long) deleted.size()).isGreaterThanOrEqualTo(need.files());
            long newestDeleted = deleted.stream().mapToLong(File::written).max().orElse(Long.MIN_VALUE);
            assertThat(newestDeleted)
                    .isLessThanOrEqualTo(
                            left.stream().mapToLong(File::written).min().orElse(0));
        }
        if (!deleted.isEmpty()) {
            long largest =
                    deleted.stream().mapToLong(SweepDecisionTest::blocks).max().orElse(0);
            assertThat(deleted.size() - 1 < need.files() || bytes - largest < need.bytes())
                    .as("no more than needed")
                    .isTrue();
        }
    }

    private static long blocks(File file) {
        return (file.bytes() + 4095) / 4096 * 4096;
    }

    @Test
    void fileWrittenBeforeTheClockWasSetBackCountsAsOldest() {
        SweepRule rule = new SweepRule(
                "r",
                new RuleScope.Folder("Data"),
                NamePattern.ALL,
                new SweepRule.Limits(30 * DAY, 1, SweepRule.NO_LIMIT, 0, false),
                Duration.ofMillis(GRACE),
                false,
                new SweepSchedule.FixedDelay(Duration.ZERO),
                false);
        List<File> files = List.of(new File(0, NOW + 365 * DAY, 1), new File(0, NOW - DAY, 1));
        assertThat(decide(List.of(rule), files, SpaceToFree.NONE))
                .extracting(Outcome::verdict)
                .containsExactly(FileVerdict.OVER, FileVerdict.WITHIN);
    }
}
