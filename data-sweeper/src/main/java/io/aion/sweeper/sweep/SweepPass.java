package io.aion.sweeper.sweep;

import io.aion.sweeper.files.LinkedFolders;
import io.aion.sweeper.files.TreeWalker;
import io.aion.sweeper.rules.FileVerdict;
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
 * them.
 *
 * <p>A rule is identified by its index in {@link RuleSet#rules}: the user's rules come first, and the built-in rules
 * follow. A file belongs to the first rule that matches it. A rule is <em>due</em> if the current sweep applies it.
 *
 * <p>A file stays regardless of the rules if it is <em>kept</em> (protected by a user), <em>used</em> (by a kanban, a
 * process or a database) or <em>needed</em> (by AION itself). The walker deletes a file if {@link #visitFile} returns
 * true. {@link LinkedFolders} are links and mounts with which a user has moved data to another disk. A <em>kanban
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
     * @param territory the rules that match in and below the folder
     * @param kept whether a user has protected the whole folder
     * @param names the individual files that a user has protected
     * @param only the subfolders to visit; empty for all
     * @param use whether and why the folder is in use
     * @param linked whether the folder is in one of the {@link LinkedFolders}; always false for a kanban folder
     */
    record FolderContext(
            String path,
            FolderRules territory,
            boolean kept,
            Set<String> names,
            List<String> only,
            FileUsers.Folder use,
            boolean linked) {}

    private final SweepRun run;
    private final RuleSet set;
    private final List<SweepRule> rules;
    private final SweepDecision decision;
    private final LinkedFolders links;
    private final Purpose purpose;
    private final Tally tally;

    SweepPass(SweepRun run, SweepDecision decision, LinkedFolders links, Purpose purpose, Tally tally) {
        this.run = run;
        this.set = run.set();
        this.rules = set.rules();
        this.decision = decision;
        this.links = links;
        this.purpose = purpose;
        this.tally = tally;
    }

    @Override
    public @Nullable FolderContext enter(String folder) {
        FolderRules territory = set.rulesFor(folder);
        boolean kept = run.kept().protectsFolder(folder);
        if (purpose == Purpose.PLAN) {
            return contextOf(folder, territory, kept, List.of());
        }
        boolean here = anyDue(territory.rules());
        if (run.ended().getAsBoolean() || kept || (!here && !anyDue(territory.below()))) {
            return null;
        }
        List<Integer> below =
                territory.below().stream().filter(run.due()::test).distinct().toList();
        // If no rule is due for the files of an instance's folder, such as Data/camera_1, visit only the subfolders
        // that have a due rule. The path of an instance's folder has exactly one slash.
        boolean instance = !here && folder.indexOf('/') > 0 && folder.indexOf('/') == folder.lastIndexOf('/');
        return contextOf(folder, territory, false, instance ? set.subfoldersFor(below) : List.of());
    }

    private FolderContext contextOf(String folder, FolderRules territory, boolean kept, List<String> only) {
        boolean linked = links.covers(folder) && !RuleSet.isKanbanFolder(folder);
        return new FolderContext(
                folder,
                territory,
                kept,
                run.kept().namesIn(folder),
                only,
                run.users().folder(folder),
                linked);
    }

    private boolean anyDue(List<Integer> numbers) {
        return numbers.stream().anyMatch(run.due()::test);
    }

    @Override
    public List<String> onlyNames(FolderContext folder) {
        return folder.only();
    }

    @Override
    public boolean deleteIfEmpty(FolderContext folder, long written) {
        return purpose == Purpose.DELETE
                && RuleSet.isKanbanFolder(folder.path())
                && folder.use().use().isEmpty()
                && decision.isIdle(written);
    }

    @Override
    public boolean visitFile(FolderContext folder, TreeWalker.Entry entry) {
        if (entry.isLink() && purpose == Purpose.PLAN && plannedAsFolder(folder.path() + "/" + entry.name())) {
            return false;
        }
        int rule = matchingRule(folder, entry);
        int builtIn = builtInRule(folder, rule);
        // Fast path for most files: a file that the rules keep anyway needs no in-use check.
        if (purpose == Purpose.DELETE
                && (rule == Tally.NO_RULE
                        || (decision.surelyStays(rule, entry.written())
                                && decision.surelyStays(builtIn, entry.written())))) {
            return false;
        }
        boolean kept = folder.kept()
                || (!folder.names().isEmpty() && folder.names().contains(UnicodeNames.composed(entry.name())));
        boolean applies = rule != Tally.NO_RULE && !kept && entry.isRegular() && reaches(rule, folder);
        String use = applies ? run.users().reason(folder.use(), entry, set.outlivesKanban(rule)) : "";
        if (purpose == Purpose.LOOK) {
            if (applies && use.isEmpty()) {
                decision.count(rule, builtIn, ageStart(folder, rule, entry), entry.bytes());
            }
            return false;
        }
        FileVerdict verdict =
                kept ? FileVerdict.KEPT : use.isEmpty() ? verdict(folder, rule, builtIn, entry) : FileVerdict.USED;
        // If the file is deleted only because the disk is full, and its own rule does not allow that, the built-in rule
        // made the decision.
        int decider = verdict == FileVerdict.FULL && !rules.get(rule).freesSpace() ? builtIn : rule;
        if (purpose == Purpose.PLAN) {
            tally.add(rule, decider, verdict, use, entry.bytes(), folder.path(), entry.name());
            return false;
        }
        tally.countVerdict(verdict);
        return verdict.deletes() && !rules.get(decider).dryRun() && !run.ended().getAsBoolean();
    }

    /**
     * Returns whether a link or mount is one of the {@link LinkedFolders}, which are not listed as ordinary entries. If
     * the sweeper skips that folder, also adds the reason to the plan.
     */
    private boolean plannedAsFolder(String link) {
        String refusal = links.refusals().get(link);
        if (refusal != null) {
            unreadable(link, refusal);
        }
        return refusal != null || links.targets().containsKey(link);
    }

    /**
     * Returns whether a rule takes effect in this folder. A user's rule for all of {@code Data} deletes nothing behind
     * a link, because its author may not know where the link leads.
     */
    private boolean reaches(int rule, FolderContext folder) {
        return !folder.linked()
                || rule >= set.userRules()
                || rules.get(rule).protects()
                || rules.get(rule).place().specific();
    }

    private int matchingRule(FolderContext folder, TreeWalker.Entry entry) {
        for (int rule : folder.territory().rules()) {
            if (rules.get(rule).pattern().matchesAll()
                    || rules.get(rule).pattern().matches(entry.name())) {
                return rule;
            }
        }
        return Tally.NO_RULE;
    }

    /**
     * Returns the folder's built-in rule, which may delete the file on a full disk. Returns {@code rule} if there is no
     * built-in rule, or if {@code rule} protects the file.
     */
    private int builtInRule(FolderContext folder, int rule) {
        // Built-in rules follow the user's rules, so only the folder's last rule can be a built-in one.
        return rule == Tally.NO_RULE
                        || rules.get(rule).protects()
                        || folder.territory().rules().getLast() < set.userRules()
                ? rule
                : folder.territory().rules().getLast();
    }

    private FileVerdict verdict(FolderContext folder, int rule, int builtIn, TreeWalker.Entry entry) {
        if (entry.isLink() && !folder.territory().needed()) {
            return FileVerdict.LINK;
        }
        if (rule == Tally.NO_RULE) {
            return folder.territory().needed() ? FileVerdict.NEEDED : FileVerdict.UNNAMED;
        }
        if (!entry.isRegular()) {
            return FileVerdict.OTHER;
        }
        if (!reaches(rule, folder)) {
            return FileVerdict.BEHIND_LINK;
        }
        FileVerdict verdict = decision.decide(rule, builtIn, ageStart(folder, rule, entry), entry.bytes());
        // WITHIN means that the file is within its rule's limits. If it is too old by its write time, only a recent use
        // has saved it.
        return verdict == FileVerdict.WITHIN && decision.isExpired(rule, entry.written())
                ? FileVerdict.RECENT
                : verdict;
    }

    /**
     * Returns the time from which a file's age is counted. This is normally the write time. A rule with
     * {@code unusedFor} counts from the last recorded use, if that is later. The limit of such a rule includes a grace
     * period for unrecorded uses. A recorded use needs no grace period, so the period is subtracted here.
     */
    private long ageStart(FolderContext folder, int rule, TreeWalker.Entry entry) {
        return rules.get(rule).limits().byUse()
                ? Math.max(entry.written(), run.users().last(folder.use(), entry) - SweepRule.USE_GRACE_MILLIS)
                : entry.written();
    }

    @Override
    public boolean slowly() {
        return !run.runsAtFullSpeed();
    }

    @Override
    public void deleted(long bytes) {
        tally.deleted(bytes);
    }

    @Override
    public void failed(FolderContext folder, String name, String reason) {
        tally.addFailure(folder.path() + "/" + name + " can't be deleted: " + reason);
    }

    @Override
    public void skippedMount(String folder) {
        if (purpose == Purpose.PLAN && !plannedAsFolder(folder)) {
            tally.addFailure(folder + " is left out: another file system is mounted there");
        }
    }

    @Override
    public void unreadable(String folder, String reason) {
        if (purpose != Purpose.LOOK) {
            tally.addFailure(folder + " is left out: " + reason);
        }
    }
}
