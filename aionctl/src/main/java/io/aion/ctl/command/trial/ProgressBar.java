package io.aion.ctl.command.trial;

import io.aion.ctl.Env;
import io.aion.ctl.trial.compare.FindingsCollector;
import io.aion.ctl.trial.recording.Recording;

/**
 * Shows how much of a recording (a sequence of logged kanban) has been read, as a bar in a terminal or as JSON Lines.
 */
final class ProgressBar implements AutoCloseable {

    private static final int BAR_WIDTH = 30;
    private static final long REDRAW_INTERVAL_NANOS = 200_000_000;
    private static final String CLEAR_LINE = "\r\u001B[K";

    private final Env env;
    private final Recording recording;
    private final boolean asJson;
    private long lastShownNanos = System.nanoTime();

    ProgressBar(Env env, Recording recording, boolean asJson) {
        this.asJson = asJson;
        this.env = env;
        this.recording = recording;
    }

    void show(long kanbanCount) {
        if (System.nanoTime() - lastShownNanos < REDRAW_INTERVAL_NANOS) {
            return;
        }
        lastShownNanos = System.nanoTime();
        if (asJson) {
            env.println("{\"percent\":" + (int) (recording.progress() * 100) + ",\"kanban\":" + kanbanCount + "}");
            env.out().flush();
        } else if (env.errIsTerminal()) {
            int filledWidth = (int) (recording.progress() * BAR_WIDTH);
            env.err()
                    .print(CLEAR_LINE + "█".repeat(filledWidth) + "░".repeat(BAR_WIDTH - filledWidth) + " "
                            + FindingsCollector.formatCount(kanbanCount) + " kanban");
            env.err().flush();
        }
    }

    @Override
    public void close() {
        if (env.errIsTerminal()) {
            env.err().print(CLEAR_LINE);
            env.err().flush();
        }
    }
}
