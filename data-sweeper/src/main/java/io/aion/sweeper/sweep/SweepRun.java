package io.aion.sweeper.sweep;

import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.LowPriorityThread;
import io.aion.sweeper.files.TreeWalker;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.SweepDecision;
import io.aion.sweeper.rules.SweepTime;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Performs a sweep, which applies the deletion rules to the files on each disk. It first walks the folders as often as
 * the {@link SweepDecision} needs to find the oldest files. A last pass then deletes the selected files, or only counts
 * them.
 *
 * @param home AION's home folder
 * @param set the deletion rules
 * @param due selects the rules to apply, by index
 * @param kept the files that operators have protected from deletion
 * @param users tells whether a kanban, a database or a process still needs a file
 * @param ended whether to stop after the current file
 * @param hurryAbove disk usage above which the sweep runs at full speed. Below it, the sweep is throttled while kanban
 *     are flowing. 0 disables throttling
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

    /** Sweeps the disks, with low priority unless a disk is full. */
    Tally run(SweepPass.Purpose purpose, List<Volume> disks) {
        return isDiskFull() ? sweepAll(purpose, disks) : LowPriorityThread.call(() -> sweepAll(purpose, disks));
    }

    /** Checks the current usage, because a disk can fill up during a throttled sweep. */
    private boolean isDiskFull() {
        return Volume.usedPercent(home) > hurryAbove;
    }

    /** Returns whether to skip throttling, because no kanban are flowing or the disk is full. */
    boolean runsAtFullSpeed() {
        return !users.waiting().busy() || isDiskFull();
    }

    private Tally sweepAll(SweepPass.Purpose purpose, List<Volume> disks) {
        Tally tally = new Tally();
        for (Volume disk : disks) {
            walk(disk, decide(disk), purpose, tally);
        }
        return tally;
    }

    private SweepDecision decide(Volume disk) {
        SweepDecision decision = new SweepDecision(set.rules(), due, disk.need(), now);
        while (decision.needsPass() && !ended.getAsBoolean()) {
            walk(disk, decision, SweepPass.Purpose.LOOK, new Tally());
            decision.endPass();
        }
        return decision;
    }

    private void walk(Volume disk, SweepDecision decision, SweepPass.Purpose purpose, Tally tally) {
        TreeWalker<SweepPass.FolderContext> tree =
                new TreeWalker<>(new SweepPass(this, decision, disk.links(), purpose, tally));
        disk.folders().forEach(folder -> tree.walk(disk.links().root(home, folder), folder));
    }
}
