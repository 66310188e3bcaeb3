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
 * files before that cutoff frees the missing space. A cutoff may take several passes, because its {@link CutoffFinder}
 * keeps only a histogram of the times, which each pass refines.
 *
 * <p>A file's age counts from its write or from its last use, depending on the rule. Callers pass that time as
 * {@code ageStart}, in epoch milliseconds.
 */
public final class SweepDecision {

    /** The space that a small file occupies on most file systems. */
    private static final long BLOCK_BYTES = 4096;

    private static final long FOLDER_IDLE_MILLIS = Duration.ofDays(1).toMillis();

    private final List<RuleState> ruleStates = new ArrayList<>();
    private final SpaceToFree spaceToFree;
    private final SweepTime now;
    private @Nullable CutoffFinder diskCutoffFinder;
    private AgeCutoff diskCutoff = AgeCutoff.at(0);
    /** The number of files that the rules' limits delete regardless of disk usage. */
    private long freedFiles;

    private long freedBytes;
    /** Whether the cutoffs of all rules are known. The cutoff for a full disk depends on them. */
    private boolean hasRuleCutoffs;

    /**
     * Starts a decision.
     *
     * @param rules all rules; other methods refer to them by index
     * @param isDue selects the rules that apply in this sweep
     * @param spaceToFree the space to free because the disk is full
     */
    public SweepDecision(List<SweepRule> rules, IntPredicate isDue, SpaceToFree spaceToFree, SweepTime now) {
        for (int i = 0; i < rules.size(); i++) {
            this.ruleStates.add(new RuleState(rules.get(i), isDue.test(i)));
        }
        this.spaceToFree = spaceToFree;
        this.now = now;
        this.diskCutoffFinder = spaceToFree.isNeeded() ? new CutoffFinder() : null;
        this.hasRuleCutoffs = this.ruleStates.stream().noneMatch(RuleState::needsPass);
    }

    /** Returns whether another pass over the files is needed. */
    public boolean needsPass() {
        return !hasRuleCutoffs || (diskCutoffFinder != null && !diskCutoffFinder.isDone());
    }

    /**
     * Counts a file in the current pass.
     *
     * @param builtInIndex see {@link #decide}
     */
    public void count(int ruleIndex, int builtInIndex, long ageStart, long bytes) {
        RuleState state = ruleStates.get(ruleIndex);
        if (!hasRuleCutoffs) {
            state.count(now.sortKey(ageStart), bytes);
        } else if (diskCutoffFinder != null) {
            FileVerdict verdict = state.decide(ageStart, bytes);
            if (isDeletableWhenFull(state, verdict, ruleStates.get(builtInIndex), ageStart, bytes)) {
                diskCutoffFinder.add(now.sortKey(ageStart), roundUpToBlocks(bytes));
            } else if (verdict.isDeletion() && !state.rule.dryRun()) {
                freedFiles++;
                freedBytes += roundUpToBlocks(bytes);
            }
        }
    }

    /** Ends the current pass. */
    public void endPass() {
        if (!hasRuleCutoffs) {
            ruleStates.forEach(RuleState::endPass);
            hasRuleCutoffs = ruleStates.stream().noneMatch(RuleState::needsPass);
        } else if (diskCutoffFinder != null) {
            diskCutoffFinder.endPass(new CutoffFinder.Goal(
                    Math.max(0, spaceToFree.files() - freedFiles),
                    Math.max(0, spaceToFree.bytes() - freedBytes),
                    Long.MAX_VALUE));
            freedFiles = 0;
            freedBytes = 0;
            diskCutoff = diskCutoffFinder.isDone() ? diskCutoffFinder.cutoff() : diskCutoff;
        }
        ruleStates.forEach(RuleState::resetCutoffs);
    }

    /** Returns whether a file's rule and age are enough to show that the file is kept. If not, call {@link #decide}. */
    public boolean isCertainlyKept(int ruleIndex, long ageStart) {
        return ruleStates.get(ruleIndex).isCertainlyKept(ageStart);
    }

    /** Returns whether a file with this timestamp exceeds the rule's maximum age. */
    public boolean isExpired(int ruleIndex, long timestamp) {
        return now.isOlder(timestamp, ruleStates.get(ruleIndex).rule.limits().maxAgeMillis());
    }

    /** Returns whether a folder has been unchanged long enough to count as unused. */
    public boolean isFolderIdle(long writtenAt) {
        return !now.isYounger(writtenAt, FOLDER_IDLE_MILLIS);
    }

    /**
     * Returns the verdict for a file.
     *
     * @param ruleIndex the first rule that matches the file
     * @param builtInIndex the folder's built-in rule, which may delete the file on a full disk even if the matching rule
     *     keeps it. Pass the matching rule again if there is no built-in rule
     */
    public FileVerdict decide(int ruleIndex, int builtInIndex, long ageStart, long bytes) {
        RuleState state = ruleStates.get(ruleIndex);
        FileVerdict verdict = state.decide(ageStart, bytes);
        return isDeletableWhenFull(state, verdict, ruleStates.get(builtInIndex), ageStart, bytes)
                        && diskCutoff.trySelect(now.sortKey(ageStart), roundUpToBlocks(bytes))
                ? FileVerdict.FULL
                : verdict;
    }

    /**
     * Returns whether a file may be deleted on a full disk. A rule allows this with the verdict
     * {@link FileVerdict#ROOM}. The built-in rule decides instead if the file is within the limits of its own rule, or
     * if that rule is a dry run. A file that {@code keepLast} protects always stays.
     */
    private static boolean isDeletableWhenFull(
            RuleState state, FileVerdict verdict, RuleState builtIn, long ageStart, long bytes) {
        boolean defersToBuiltIn = verdict == FileVerdict.WITHIN || (state.rule.dryRun() && verdict != FileVerdict.LAST);
        return defersToBuiltIn
                ? builtIn != state && builtIn.decide(ageStart, bytes) == FileVerdict.ROOM
                : verdict == FileVerdict.ROOM;
    }

    /** Rounds a size in bytes up to whole blocks. */
    private static long roundUpToBlocks(long bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** A rule with the totals and cutoffs of its files. */
    private final class RuleState {
        private final SweepRule rule;
        private final boolean isDue;
        private final long minAgeMillis;
        /** Finds the files that are older than the newest {@code keepLast}. Null if that is not needed. */
        private final @Nullable CutoffFinder keepLastFinder;
        /**
         * Finds the oldest files that must be deleted to meet {@code maxFiles} and {@code maxBytes}. Null if that is
         * not needed.
         */
        private final @Nullable CutoffFinder limitFinder;

        private @Nullable AgeCutoff keepLastCutoff;
        private @Nullable AgeCutoff limitCutoff;
        private long fileCount;
        private long totalBytes;

        RuleState(SweepRule rule, boolean isDue) {
            this.rule = rule;
            this.isDue = isDue;
            this.minAgeMillis = rule.minAge().toMillis();
            boolean mayDelete = isDue && (rule.limits().hasAny() || rule.deletesWhenFull());
            keepLastFinder = mayDelete && rule.limits().keepLast() > 0 ? new CutoffFinder() : null;
            limitFinder = isDue && rule.limits().hasCountOrSizeLimit() ? new CutoffFinder() : null;
        }

        boolean needsPass() {
            return (keepLastFinder != null && !keepLastFinder.isDone())
                    || (limitFinder != null && !limitFinder.isDone());
        }

        void count(long sortKey, long size) {
            fileCount++;
            totalBytes += size;
            if (keepLastFinder != null && !keepLastFinder.isDone()) {
                keepLastFinder.add(sortKey, size);
            }
            if (limitFinder != null && !limitFinder.isDone()) {
                limitFinder.add(sortKey, size);
            }
        }

        void endPass() {
            SweepRule.Limits limits = rule.limits();
            if (keepLastFinder != null && !keepLastFinder.isDone()) {
                long unprotectedCount = Math.max(0, fileCount - limits.keepLast());
                keepLastFinder.endPass(new CutoffFinder.Goal(unprotectedCount, 0, unprotectedCount));
            }
            if (limitFinder != null && !limitFinder.isDone()) {
                limitFinder.endPass(new CutoffFinder.Goal(
                        Math.max(0, fileCount - limits.maxFiles()),
                        Math.max(0, totalBytes - limits.maxBytes()),
                        Long.MAX_VALUE));
            }
            fileCount = 0;
            totalBytes = 0;
        }

        /** Takes fresh copies of the cutoffs before a pass, because a cutoff counts the files that it selects. */
        void resetCutoffs() {
            keepLastCutoff = keepLastFinder != null && keepLastFinder.isDone()
                    ? keepLastFinder.cutoff().copy()
                    : null;
            limitCutoff = limitFinder != null && limitFinder.isDone()
                    ? limitFinder.cutoff().copy()
                    : null;
        }

        boolean isCertainlyKept(long ageStart) {
            boolean limitsOnlyAge = keepLastFinder == null && limitFinder == null && !rule.deletesWhenFull();
            return !isDue
                    || now.isYounger(ageStart, minAgeMillis)
                    || (limitsOnlyAge && !now.isOlder(ageStart, rule.limits().maxAgeMillis()));
        }

        FileVerdict decide(long ageStart, long size) {
            if (now.isYounger(ageStart, minAgeMillis)) {
                return FileVerdict.YOUNG;
            }
            if (!isDue) {
                return FileVerdict.LATER;
            }
            if (keepLastCutoff != null && !keepLastCutoff.trySelect(now.sortKey(ageStart), size)) {
                return FileVerdict.LAST;
            }
            if (now.isOlder(ageStart, rule.limits().maxAgeMillis())) {
                return rule.limits().countsFromLastUse() ? FileVerdict.UNUSED : FileVerdict.OLD;
            }
            if (limitCutoff != null && limitCutoff.trySelect(now.sortKey(ageStart), size)) {
                return FileVerdict.OVER;
            }
            return rule.deletesWhenFull() ? FileVerdict.ROOM : FileVerdict.WITHIN;
        }
    }
}
