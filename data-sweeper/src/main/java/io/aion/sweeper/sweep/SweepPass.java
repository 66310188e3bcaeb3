package io.aion.sweeper.sweep;

import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.files.TreeWalker;
import io.aion.sweeper.rules.FileVerdict;
import io.aion.sweeper.rules.NamePattern;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.RuleSet.FolderRules;
import io.aion.sweeper.rules.SweepDecision;
import io.aion.sweeper.rules.SweepRule;
import io.aion.sweeper.rules.UnicodeNames;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the files that sweep rules may match. It ranks the files by age, counts them for a plan, or deletes
 * them. The walker deletes a file if {@link #visitFile} returns true.
 *
 * <p>A rule is identified by its index in {@link RuleSet#rules}: the user's rules come first, and the built-in rules
 * follow. A file belongs to the first rule that matches it. A rule is <em>due</em> if the current sweep applies it.
 *
 * <p>Three kinds of file stay regardless of the rules. A <em>kept</em> file is protected by a user. A <em>used</em>
 * file is in use by a kanban, a process or a database. A <em>needed</em> file belongs to AION itself.
 *
 * <p>{@link LinkedFolders} are links and mounts with which a user has moved data to another disk. A <em>kanban
 * folder</em> is one that AION has created for the files of a single kanban.
 */
final class SweepPass implements TreeWalker.Visitor<SweepPass.FolderContext> {

    /** The purpose of a pass. */
    enum Purpose {
        /** Collects the ages and sizes of the files, from which {@link SweepDecision} finds the oldest. */
        LOOK,
        /** Counts the files for a preview. */
        PLAN,
        /** Deletes the files. */
        DELETE
    }

    /**
     * The rules and protections that apply in a folder.
     *
     * @param folderRules the rules that match in and below the folder
     * @param isKept whether a user has protected the whole folder
     * @param keptNames the individual files that a user has protected
     * @param subfoldersToVisit the subfolders to visit; empty for all
     * @param usage whether and why the folder is in use
     * @param isBehindLink whether the folder is in one of the {@link LinkedFolders}; always false for a kanban folder
     * @param isInstanceFolder whether this is the top folder of an instance, such as {@code Data/camera_1}
     */
    record FolderContext(
            String path,
            FolderRules folderRules,
            boolean isKept,
            Set<String> keptNames,
            List<String> subfoldersToVisit,
            InUseChecker.FolderUsage usage,
            boolean isBehindLink,
            boolean isInstanceFolder) {}

    private final SweepRun run;
    private final RuleSet ruleSet;
    private final List<SweepRule> rules;
    private final SweepDecision decision;
    private final LinkedFolders links;
    private final Purpose purpose;
    private final SweepTally tally;

    SweepPass(SweepRun run, SweepDecision decision, LinkedFolders links, Purpose purpose, SweepTally tally) {
        this.run = run;
        this.ruleSet = run.ruleSet();
        this.rules = ruleSet.rules();
        this.decision = decision;
        this.links = links;
        this.purpose = purpose;
        this.tally = tally;
    }

    @Override
    public @Nullable FolderContext enter(String folder) {
        FolderRules folderRules = ruleSet.rulesFor(folder);
        boolean isKept = run.keptFiles().protectsFolder(folder);
        if (purpose == Purpose.PLAN) {
            return contextOf(folder, folderRules, isKept, List.of());
        }
        boolean hasDueRule = isAnyDue(folderRules.fileRules());
        if (run.isCancelled().getAsBoolean() || isKept || (!hasDueRule && !isAnyDue(folderRules.subfolderRules()))) {
            return null;
        }
        List<Integer> dueSubfolderRules = folderRules.subfolderRules().stream()
                .filter(run.isDue()::test)
                .distinct()
                .toList();
        // If no rule is due for the files of an instance's folder, such as Data/camera_1, visit only the subfolders
        // that have a due rule. The path of an instance's folder has exactly one slash.
        boolean canLimitSubfolders =
                !hasDueRule && folder.indexOf('/') > 0 && folder.indexOf('/') == folder.lastIndexOf('/');
        return contextOf(
                folder, folderRules, false, canLimitSubfolders ? ruleSet.subfoldersFor(dueSubfolderRules) : List.of());
    }

    private FolderContext contextOf(
            String folder, FolderRules folderRules, boolean isKept, List<String> subfoldersToVisit) {
        boolean isBehindLink = links.covers(folder) && !RuleSet.isKanbanFolder(folder);
        return new FolderContext(
                folder,
                folderRules,
                isKept,
                run.keptFiles().protectedNamesIn(folder),
                subfoldersToVisit,
                run.inUseChecker().usageOf(folder),
                isBehindLink,
                RuleSet.isInstanceFolder(folder));
    }

    private boolean isAnyDue(List<Integer> ruleIndexes) {
        return ruleIndexes.stream().anyMatch(run.isDue()::test);
    }

    @Override
    public List<String> namesToVisit(FolderContext folder) {
        return folder.subfoldersToVisit();
    }

    @Override
    public boolean shouldDeleteIfEmpty(FolderContext folder, long writtenAt) {
        return purpose == Purpose.DELETE
                && RuleSet.isKanbanFolder(folder.path())
                && folder.usage().useReason().isEmpty()
                && decision.isFolderIdle(writtenAt);
    }

    @Override
    public boolean visitFile(FolderContext folder, TreeWalker.Entry entry) {
        if (entry.isLink() && purpose == Purpose.PLAN && handleLinkedFolder(folder.path() + "/" + entry.name())) {
            return false;
        }
        int rule = matchingRule(folder, entry);
        int builtIn = builtInRule(folder, rule);
        // Fast path for most files: a file that the rules keep anyway needs no in-use check.
        if (purpose == Purpose.DELETE
                && (rule == SweepTally.NO_RULE
                        || (decision.isCertainlyKept(rule, entry.writtenAt())
                                && decision.isCertainlyKept(builtIn, entry.writtenAt())))) {
            return false;
        }
        boolean isKept = folder.isKept()
                || (!folder.keptNames().isEmpty() && folder.keptNames().contains(UnicodeNames.composed(entry.name())));
        boolean ruleApplies = rule != SweepTally.NO_RULE && !isKept && entry.isRegular() && appliesIn(rule, folder);
        String useReason =
                ruleApplies ? run.inUseChecker().useReason(folder.usage(), entry, ruleSet.outlivesKanban(rule)) : "";
        if (purpose == Purpose.LOOK) {
            if (ruleApplies && useReason.isEmpty()) {
                decision.count(rule, builtIn, ageStart(folder, rule, entry), entry.bytes());
            }
            return false;
        }
        // A user's protection comes first, then a current use, and then the rules.
        FileVerdict verdict = isKept
                ? FileVerdict.KEPT
                : useReason.isEmpty() ? verdict(folder, rule, builtIn, entry) : FileVerdict.USED;
        // If the file is deleted only because the disk is full, and its own rule does not allow that, the built-in rule
        // made the decision.
        int decidingRule = verdict == FileVerdict.FULL && !rules.get(rule).freesSpace() ? builtIn : rule;
        if (purpose == Purpose.PLAN) {
            tally.addToPlan(rule, decidingRule, verdict, useReason, entry.bytes(), folder.path(), entry.name());
            return false;
        }
        tally.countVerdict(verdict);
        return verdict.isDeletion()
                && !rules.get(decidingRule).dryRun()
                && !run.isCancelled().getAsBoolean();
    }

    /**
     * Returns whether a link or mount is one of the {@link LinkedFolders}, which are not listed as ordinary entries. If
     * the sweeper skips that folder, also adds the reason to the plan.
     */
    private boolean handleLinkedFolder(String link) {
        String skipReason = links.skipReasons().get(link);
        if (skipReason != null) {
            onUnreadable(link, skipReason);
        }
        return skipReason != null || links.targets().containsKey(link);
    }

    /**
     * Returns whether a rule takes effect in this folder. A user's rule for all of {@code Data} deletes nothing behind
     * a link, because its author may not know where the link leads.
     */
    private boolean appliesIn(int rule, FolderContext folder) {
        return !folder.isBehindLink()
                || rule >= ruleSet.userRuleCount()
                || rules.get(rule).protects()
                || rules.get(rule).scope().isSpecific();
    }

    private int matchingRule(FolderContext folder, TreeWalker.Entry entry) {
        for (int rule : folder.folderRules().fileRules()) {
            NamePattern pattern = rules.get(rule).pattern();
            if ((pattern.matchesAll() || pattern.matches(entry.name()))
                    && (!folder.isInstanceFolder() || rules.get(rule).reachesFileOfInstance(entry.name()))) {
                return rule;
            }
        }
        return SweepTally.NO_RULE;
    }

    /**
     * Returns the folder's built-in rule, which may delete the file on a full disk. Returns {@code rule} if there is no
     * built-in rule, or if {@code rule} protects the file.
     */
    private int builtInRule(FolderContext folder, int rule) {
        // Built-in rules follow the user's rules, so only the folder's last rule can be a built-in one.
        return rule == SweepTally.NO_RULE
                        || rules.get(rule).protects()
                        || folder.folderRules().fileRules().getLast() < ruleSet.userRuleCount()
                ? rule
                : folder.folderRules().fileRules().getLast();
    }

    private FileVerdict verdict(FolderContext folder, int rule, int builtIn, TreeWalker.Entry entry) {
        if (entry.isLink() && !folder.folderRules().isNeededByAion()) {
            return FileVerdict.LINK;
        }
        if (rule == SweepTally.NO_RULE) {
            return folder.folderRules().isNeededByAion() ? FileVerdict.NEEDED : FileVerdict.UNNAMED;
        }
        if (!entry.isRegular()) {
            return FileVerdict.OTHER;
        }
        if (!appliesIn(rule, folder)) {
            return FileVerdict.BEHIND_LINK;
        }
        FileVerdict verdict = decision.decide(rule, builtIn, ageStart(folder, rule, entry), entry.bytes());
        // WITHIN means that the file is within its rule's limits. If the write time alone would make the file too old,
        // report that a recent use keeps it.
        return verdict == FileVerdict.WITHIN && decision.isExpired(rule, entry.writtenAt())
                ? FileVerdict.RECENT
                : verdict;
    }

    /**
     * Returns the time from which a file's age is counted. This is normally the write time. A rule with
     * {@code unusedFor} counts from the last recorded use, if that is later. The age limit of such a rule includes a
     * grace period for unrecorded uses. A recorded use needs no grace period, so this method subtracts the period from
     * the time of the use.
     */
    private long ageStart(FolderContext folder, int rule, TreeWalker.Entry entry) {
        return rules.get(rule).limits().countsFromLastUse()
                ? Math.max(
                        entry.writtenAt(),
                        run.inUseChecker().lastUse(folder.usage(), entry) - SweepRule.USE_GRACE_MILLIS)
                : entry.writtenAt();
    }

    @Override
    public boolean shouldThrottle() {
        return !run.shouldRunAtFullSpeed();
    }

    @Override
    public void onDeleted(long bytes) {
        tally.countDeletion(bytes);
    }

    @Override
    public void onDeleteFailed(FolderContext folder, String name, String reason) {
        tally.addFailure(folder.path() + "/" + name + " can't be deleted: " + reason);
    }

    @Override
    public void onMountSkipped(String folder) {
        if (purpose == Purpose.PLAN && !handleLinkedFolder(folder)) {
            tally.addFailure(folder + " was skipped, because it is a mount point");
        }
    }

    @Override
    public void onUnreadable(String folder, String reason) {
        if (purpose != Purpose.LOOK) {
            tally.addFailure(folder + " was skipped: " + reason);
        }
    }
}
