package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Checks which files a sweep (a pass that deletes old files) selects, for random rules and files, against the simple
 * approach of sorting all files by age. The verdicts that delete are OLD (maximum age), OVER (count or size limit) and
 * FULL (full disk). Those that keep are WITHIN (the limits), YOUNG (minimum age), LAST (keepLast) and ROOM (deletable,
 * but the space is not needed).
 */
class SweepDecisionTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long MIN_AGE = Duration.ofMinutes(1).toMillis();

    /** A file: the index of its rule, its write time in epoch milliseconds, and its size. */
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
        // Half of the runs have a full disk, which needs some bytes and inodes freed.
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
        // The deletions by age, count and size already free a part of that.
        List<File> byRules = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.OLD || outcome.verdict() == FileVerdict.OVER)
                .map(Outcome::file)
                .toList();
        long freed = byRules.stream().mapToLong(SweepDecisionTest::bytesOnDisk).sum();
        checkFull(
                new SpaceToFree(Math.max(0, need.bytes() - freed), Math.max(0, need.files() - byRules.size())),
                outcomes);
    }

    private static SweepRule rule(Random random) {
        return new SweepRule(
                "r",
                new RuleScope.Folder("Data"),
                NamePattern.ALL,
                // Maximum age, count and size, keepLast, whether the age counts from the last use
                new SweepRule.Limits(
                        random.nextBoolean() ? SweepRule.NO_LIMIT : DAY * random.nextInt(400),
                        random.nextBoolean() ? SweepRule.NO_LIMIT : random.nextInt(100),
                        random.nextBoolean() ? SweepRule.NO_LIMIT : random.nextInt(1_000_000),
                        random.nextBoolean() ? 0 : random.nextInt(100),
                        false),
                Duration.ofMillis(MIN_AGE),
                random.nextBoolean(),
                new SweepSchedule.FixedDelay(Duration.ZERO),
                false);
    }

    /** Runs the counting passes that the decision asks for, and returns the verdict for each file. */
    private static List<Outcome> decide(List<SweepRule> rules, List<File> files, SpaceToFree need) {
        SweepDecision decision =
                new SweepDecision(rules, rule -> true, need, new SweepTime(NOW, NOW, Long.MAX_VALUE, NOW));
        int passes = 0;
        while (decision.needsPass()) {
            files.forEach(file -> decision.count(file.rule(), file.rule(), file.written(), file.bytes()));
            decision.endPass();
            assertThat(++passes).as("passes over all files").isLessThanOrEqualTo(6);
        }
        return files.stream()
                .map(file -> {
                    boolean stays = decision.isCertainlyKept(file.rule(), file.written());
                    FileVerdict verdict = decision.decide(file.rule(), file.rule(), file.written(), file.bytes());
                    assertThat(stays && verdict.isDeletion())
                            .as("deleted although isCertainlyKept is true")
                            .isFalse();
                    return new Outcome(file, verdict);
                })
                .toList();
    }

    /** Checks the verdicts for the files of one rule against its limits. */
    private static void checkRule(SweepRule rule, List<Outcome> outcomes) {
        SweepRule.Limits limits = rule.limits();
        List<File> deleted = new ArrayList<>();
        List<File> left = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            long age = NOW - outcome.file().written();
            boolean old = limits.maxAgeMillis() != SweepRule.NO_LIMIT && age > limits.maxAgeMillis() && age >= MIN_AGE;
            if (outcome.verdict() == FileVerdict.FULL) {
                assertThat(rule.deletesWhenFull()).isTrue();
            }
            boolean byRule = outcome.verdict() == FileVerdict.OLD || outcome.verdict() == FileVerdict.OVER;
            (byRule ? deleted : left).add(outcome.file());
            if (old) {
                assertThat(outcome.verdict()).isIn(FileVerdict.OLD, FileVerdict.LAST);
            }
            if (age < MIN_AGE) {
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
        boolean noneTooYoung = left.stream().noneMatch(file -> NOW - file.written() < MIN_AGE);
        if (noneTooYoung && left.size() > limits.keepLast()) {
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

    /** Checks that a full disk loses its oldest files, until the needed space is free and no further. */
    private static void checkFull(SpaceToFree need, List<Outcome> outcomes) {
        List<File> deleted = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.FULL)
                .map(Outcome::file)
                .toList();
        List<File> left = outcomes.stream()
                .filter(outcome -> outcome.verdict() == FileVerdict.ROOM)
                .map(Outcome::file)
                .toList();
        long bytes = deleted.stream().mapToLong(SweepDecisionTest::bytesOnDisk).sum();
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
            long largest = deleted.stream()
                    .mapToLong(SweepDecisionTest::bytesOnDisk)
                    .max()
                    .orElse(0);
            assertThat(deleted.size() - 1 < need.files() || bytes - largest < need.bytes())
                    .as("one file fewer would not have freed enough")
                    .isTrue();
        }
    }

    /** Rounds the size up to whole blocks of 4 KiB. */
    private static long bytesOnDisk(File file) {
        return (file.bytes() + 4095) / 4096 * 4096;
    }

    @Test
    void fileWrittenBeforeTheClockWasSetBackCountsAsOldest() {
        SweepRule rule = new SweepRule(
                "r",
                new RuleScope.Folder("Data"),
                NamePattern.ALL,
                // At most 30 days and 1 file.
                new SweepRule.Limits(30 * DAY, 1, SweepRule.NO_LIMIT, 0, false),
                Duration.ofMillis(MIN_AGE),
                false,
                new SweepSchedule.FixedDelay(Duration.ZERO),
                false);
        // The first file is dated a year in the future.
        List<File> files = List.of(new File(0, NOW + 365 * DAY, 1), new File(0, NOW - DAY, 1));
        assertThat(decide(List.of(rule), files, SpaceToFree.NONE))
                .extracting(Outcome::verdict)
                .containsExactly(FileVerdict.OVER, FileVerdict.WITHIN);
    }
}
