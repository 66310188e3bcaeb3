package io.aion.sweeper.sweep;

import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.LowPriorityThread;
import io.aion.sweeper.files.Tree;
import io.aion.sweeper.rules.Decision;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepTime;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Looks at all files as often as it takes to decide, and then deletes or counts them.
 *
 * @param home AION's folder
 * @param due the numbers of the rules whose turn it is
 * @param ended whether to end after the current file
 * @param hurryAbove per cent of the disk above which kanban do not come first; 0 if they do not in any case
 */
record SweepRun(
        Path home,
        RuleSet set,
        IntPredicate due,
        SweepTime now,
        KeptFiles kept,
        FileUsers users,
        BooleanSupplier ended,
        double hurryAbove) {

    /** Does it on each of these disks. */
    Tally carryOut(Pass.Purpose purpose, List<Volume> disks) {
        return fills() ? all(purpose, disks) : LowPriorityThread.call(() -> all(purpose, disks));
    }

    /** A disk can fill up while this has time. */
    private boolean fills() {
        return Volume.usedBytes(home) > hurryAbove;
    }

    boolean hurries() {
        return !users.waiting().busy() || fills();
    }

    private Tally all(Pass.Purpose purpose, List<Volume> disks) {
        Tally tally = new Tally();
        for (Volume disk : disks) {
            walk(disk, decided(disk), purpose, tally);
        }
        return tally;
    }

    private Decision decided(Volume disk) {
        Decision decision = new Decision(set.rules(), due, disk.need(), now);
        while (decision.undecided() && !ended.getAsBoolean()) {
            walk(disk, decision, Pass.Purpose.LOOK, new Tally());
            decision.looked();
        }
        return decision;
    }

    private void walk(Volume disk, Decision decision, Pass.Purpose purpose, Tally tally) {
        Tree<Pass.FolderContext> tree = new Tree<>(new Pass(this, decision, disk.links(), purpose, tally));
        disk.folders().forEach(folder -> tree.walk(disk.links().root(home, folder), folder));
    }
}
