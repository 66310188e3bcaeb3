package io.aion.status.window;

import java.util.List;

/**
 * How a microservice that has gone away is handed kanban again. Most were only restarted, and get everything at once. One
 * that may be dying of a kanban gets fewer at a time, so that its next end tells more about which one it is.
 */
final class CrashWindow {

    private final long patience;

    /** Whether it has gone away without having handled any kanban: then it may have died of the first. */
    private boolean unproven;
    /** How many suspects it may have at a time: doubles with each that it outlives, so that they do not hold up the rest. */
    private int together = 1;

    /**
     * @param patience how long a microservice lives with a kanban before that is no longer the likely cause of its end,
     *     microseconds
     */
    CrashWindow(long patience) {
        this.patience = patience;
    }

    /**
     * It went away while it had kanban.
     *
     * @param handledAny whether it had handled others in that run
     */
    void wentAway(boolean handledAny) {
        unproven = !handledAny;
        together = 1;
    }

    /** It answers: then the oldest that it has is the one it works on, whatever it has besides. */
    void answered() {
        unproven = false;
    }

    /** It never answered a suspect, and lives. */
    void outlived() {
        together = Math.min(2 * together, 1 << 16);
    }

    /**
     * Whether a stream may be handed one more beside what it has.
     *
     * @param open all that is handed out, oldest first
     * @param suspect whether the microservice has already gone away over the next one several times
     */
    boolean allows(List<? extends Handed<?>> open, long stream, boolean suspect, long now) {
        int beside = 0;
        for (Handed<?> handed : open) {
            if (handed.stream == stream && !handed.own) {
                if (now - handed.written >= patience) {
                    unproven = false;
                }
                if (unproven || suspect != handed.suspect) {
                    return false;
                }
                beside++;
            }
        }
        return !suspect || beside < together;
    }
}
