package io.aion.sweeper.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which files to delete, in constant memory. While {@link #needsPass()} is true, the caller passes every file
 * to {@link #count} and then calls {@link #endPass()}. After that, {@link #decide} returns the verdict for each file.
 *
 * <p>A cutoff is a time that separates the oldest files from the rest. The first passes find the cutoffs for each
 * rule's count and size limits. If the disk is full, further passes find one more cutoff across all rules. Deleting the
 * files before that cutoff frees the missing space. A cutoff may take several passes, because its {@link Ranking} keeps
 * only a histogram of the times, which each pass refines.
 *
 * <p>A file's age counts from its write or from its last use, depending on the rule. Callers pass that time in epoch
 * milliseconds.
 */
public final class SweepDecision {

    /** The space that a small file occupies on most file systems. */
    private static final long BLOCK = 4096;

    private static final long IDLE = Duration.ofDays(1).toMillis();

    private final List<RuleStatistics> rules = new ArrayList<>();
    private final SpaceToFree need;
    private final SweepTime now;
    private @Nullable Ranking diskRanking;
    private AgeCutoff diskCutoff = AgeCutoff.at(0);
    /** Counts the files that the rules' limits delete regardless of disk usage. */
    private long freedFiles;

    private long freedBytes;
    /** Whether the cutoffs of all rules are known. The cutoff for a full disk depends on them. */
    private boolean ranked;

    /**
     * Starts a decision.
     *
     * @param rules all rules; other methods refer to them by index
     * @param due selects the rules that apply in this sweep
     * @param need the space to free because the disk is full
     */
    public SweepDecision(List<SweepRule> rules, IntPredicate due, SpaceToFree need, SweepTime now) {
        for (int i = 0; i < rules.size(); i++) {
            this.rules.add(new RuleStatistics(rules.get(i), due.test(i)));
        }
        this.need = need;
        this.now = now;
        this.diskRanking = need.any() ? new Ranking() : null;
        this.ranked = this.rules.stream().noneMatch(RuleStatistics::needsPass);
    }

    /** Returns whether another pass over the files is needed. */
    public boolean needsPass() {
        return !ranked || (diskRanking != null && !diskRanking.isDone());
    }

    /**
     * Counts a file in the current pass.
     *
     * @param builtIn see {@link #decide}
     */
    public void count(int rule, int builtIn, long written, long bytes) {
        RuleStatistics stats = rules.get(rule);
        if (!ranked) {
            stats.count(now.sortKey(written), bytes);
        } else if (diskRanking != null) {
            FileVerdict verdict = stats.decide(written, bytes);
            if (mayFreeSpace(stats, verdict, rules.get(builtIn), written, bytes)) {
                diskRanking.add(now.sortKey(written), roundUpToBlocks(bytes));
            } else if (verdict.deletes() && !stats.rule.dryRun()) {
                freedFiles++;
                freedBytes += roundUpToBlocks(bytes);
            }
        }
    }

    /** Ends the current pass. */
    public void endPass() {
        if (!ranked) {
            rules.forEach(RuleStatistics::endPass);
            ranked = rules.stream().noneMatch(RuleStatistics::needsPass);
        } else if (diskRanking != null) {
            diskRanking.narrow(new Ranking.Goal(
                    Math.max(0, need.files() - freedFiles), Math.max(0, need.bytes() - freedBytes), Long.MAX_VALUE));
            freedFiles = 0;
            freedBytes = 0;
            diskCutoff = diskRanking.isDone() ? diskRanking.cutoff() : diskCutoff;
        }
        rules.forEach(RuleStatistics::resetCutoffs);
    }

    /** Returns whether its rule and age alone show that a file is kept. Otherwise, call {@link #decide}. */
    public boolean surelyStays(int rule, long written) {
        return rules.get(rule).surelyStays(written);
    }

    /** Returns whether a file with this timestamp exceeds the rule's maximum age. */
    public boolean isExpired(int rule, long date) {
        return now.isOlder(date, rules.get(rule).rule.limits().olderThan());
    }

    /** Returns whether a folder has been unchanged long enough to count as unused. */
    public boolean isIdle(long written) {
        return !now.isYounger(written, IDLE);
    }

    /**
     * Returns the verdict for a file.
     *
     * @param rule the first rule that matches the file
     * @param builtIn the folder's built-in rule, which may delete the file on a full disk even if the matching rule
     *     keeps it. Pass the matching rule again if there is no built-in rule
     */
    public FileVerdict decide(int rule, int builtIn, long written, long bytes) {
        RuleStatistics stats = rules.get(rule);
        FileVerdict verdict = stats.decide(written, bytes);
        return mayFreeSpace(stats, verdict, rules.get(builtIn), written, bytes)
                        && diskCutoff.selects(now.sortKey(written), roundUpToBlocks(bytes))
                ? FileVerdict.FULL
                : verdict;
    }

    /**
     * Returns whether a file may be deleted on a full disk. A rule allows this with the verdict
     * {@link FileVerdict#ROOM}. The built-in rule decides instead if the file is within the limits of its own rule, or
     * if that rule is a dry run. A file that {@code keepLast} protects always stays.
     */
    private static boolean mayFreeSpace(
            RuleStatistics stats, FileVerdict verdict, RuleStatistics builtIn, long written, long bytes) {
        boolean stays = verdict == FileVerdict.WITHIN || (stats.rule.dryRun() && verdict != FileVerdict.LAST);
        return stays
                ? builtIn != stats && builtIn.decide(written, bytes) == FileVerdict.ROOM
                : verdict == FileVerdict.ROOM;
    }

    /** Rounds a size in bytes up to whole blocks. */
    private static long roundUpToBlocks(long bytes) {
        return (bytes + BLOCK - 1) / BLOCK * BLOCK;
    }

    /** A rule with the totals and cutoffs of its files. */
    private final class RuleStatistics {
        private final SweepRule rule;
        private final boolean due;
        private final long minAge;
        /** Finds the files that are older than the newest {@code keepLast}. Null if that is not needed. */
        private final @Nullable Ranking keepRanking;
        /** Finds the oldest files, which exceed {@code maxFiles} or {@code maxBytes}. Null if that is not needed. */
        private final @Nullable Ranking limitRanking;

        private @Nullable AgeCutoff keepCutoff;
        private @Nullable AgeCutoff limitCutoff;
        private long files;
        private long bytes;

        RuleStatistics(SweepRule rule, boolean due) {
            this.rule = rule;
            this.due = due;
            this.minAge = rule.youngest().toMillis();
            boolean counts = due && (rule.limits().hasAny() || rule.whenFull());
            keepRanking = counts && rule.limits().keepLast() > 0 ? new Ranking() : null;
            limitRanking = due && rule.limits().needsRanking() ? new Ranking() : null;
        }

        boolean needsPass() {
            return (keepRanking != null && !keepRanking.isDone()) || (limitRanking != null && !limitRanking.isDone());
        }

        void count(long order, long size) {
            files++;
            bytes += size;
            if (keepRanking != null && !keepRanking.isDone()) {
                keepRanking.add(order, size);
            }
            if (limitRanking != null && !limitRanking.isDone()) {
                limitRanking.add(order, size);
            }
        }

        void endPass() {
            SweepRule.Limits limits = rule.limits();
            if (keepRanking != null && !keepRanking.isDone()) {
                long old = Math.max(0, files - limits.keepLast());
                keepRanking.narrow(new Ranking.Goal(old, 0, old));
            }
            if (limitRanking != null && !limitRanking.isDone()) {
                limitRanking.narrow(new Ranking.Goal(
                        Math.max(0, files - limits.maxFiles()),
                        Math.max(0, bytes - limits.maxBytes()),
                        Long.MAX_VALUE));
            }
            files = 0;
            bytes = 0;
        }

        /** Takes fresh copies of the cutoffs before a pass, because a cutoff counts the files that it selects. */
        void resetCutoffs() {
            keepCutoff = keepRanking != null && keepRanking.isDone()
                    ? keepRanking.cutoff().copy()
                    : null;
            limitCutoff = limitRanking != null && limitRanking.isDone()
                    ? limitRanking.cutoff().copy()
                    : null;
        }

        boolean surelyStays(long written) {
            boolean byAge = keepRanking == null && limitRanking == null && !rule.whenFull();
            return !due
                    || now.isYounger(written, minAge)
                    || (byAge && !now.isOlder(written, rule.limits().olderThan()));
        }

        FileVerdict decide(long written, long size) {
            if (now.isYounger(written, minAge)) {
                return FileVerdict.YOUNG;
            }
            if (!due) {
                return FileVerdict.LATER;
            }
            if (keepCutoff != null && !keepCutoff.selects(now.sortKey(written), size)) {
                return FileVerdict.LAST;
            }
            if (now.isOlder(written, rule.limits().olderThan())) {
                return rule.limits().byUse() ? FileVerdict.UNUSED : FileVerdict.OLD;
            }
            if (limitCutoff != null && limitCutoff.selects(now.sortKey(written), size)) {
                return FileVerdict.OVER;
            }
            return rule.whenFull() ? FileVerdict.ROOM : FileVerdict.WITHIN;
        }
    }
}
