package io.aion.sweeper.rules;

import java.time.Instant;

/**
 * The pause after a sweep of a full disk, needed because some file systems release space with a delay. The pause ends
 * early if usage rises above its level before the sweep, which indicates a fast writer.
 */
public final class FullDiskPause {

    /**
     * The rise in disk usage, in percentage points, that ends the pause. Without this margin, a disk on which nothing
     * may be deleted would be swept constantly.
     */
    private static final double MAX_RISE_PERCENT = 1;

    private Instant endsAt = Instant.MIN;
    private double percentBefore;

    /**
     * Starts a pause.
     *
     * @param percentBefore disk usage before the sweep, in percent
     */
    public void start(double percentBefore, Instant endsAt) {
        this.percentBefore = percentBefore;
        this.endsAt = endsAt;
    }

    /** Returns whether the disk may be swept again, given its current usage in percent. */
    public boolean isOver(double usedPercent, Instant now) {
        return !now.isBefore(endsAt) || usedPercent > percentBefore + MAX_RISE_PERCENT;
    }
}
