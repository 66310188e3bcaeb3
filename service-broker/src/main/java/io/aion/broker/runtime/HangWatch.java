package io.aion.broker.runtime;

import io.aion.broker.instances.Run;
import io.aion.spring.Notices;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills built-in connectors that hang. The service broker then treats the exit as a crash, and restarts them. Each
 * connector increments a heartbeat counter (see {@code readymade/heartbeat.py}). The counter is in an in-memory file,
 * to avoid disk wear. A process without that file is still starting or is a user's program, and is never killed.
 */
final class HangWatch {

    /**
     * The check interval. Each check adds this much to the time without a heartbeat. No clock is read, so that a pause
     * of the whole machine is not mistaken for a hang.
     */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(HangWatch.class);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /**
     * The factor on the timeout for a process that is running or waiting for CPU or disk, since it may only be slow.
     */
    private static final int BUSY_FACTOR = 5;

    /** A value of the heartbeat counter, and how long it has been unchanged. */
    private record Silence(String beat, Duration length) {}

    private final Notices notices;
    private Map<String, Silence> byRun = Map.of();

    HangWatch(Notices notices) {
        this.notices = notices;
    }

    /** Checks all runs. It must be called from one thread at the interval {@link #INTERVAL}. */
    void check(List<Run> runs) {
        Map<String, Silence> updated = new HashMap<>();
        for (Run run : runs) {
            if (!run.up() || run.pid().isEmpty()) {
                continue;
            }
            long pid = run.pid().getAsLong();
            ProcessTable.memoryFile(pid, "aion-heartbeat").ifPresent(beat -> {
                // Time counts more slowly for a busy process. A new counter value resets it.
                Duration length = byRun.get(run.runId()) instanceof Silence last
                                && last.beat().equals(beat)
                        ? last.length().plus(ProcessTable.isBusy(pid) ? INTERVAL.dividedBy(BUSY_FACTOR) : INTERVAL)
                        : Duration.ZERO;
                if (length.compareTo(LIMIT) < 0) {
                    updated.put(run.runId(), new Silence(beat, length));
                } else {
                    kill(run, pid);
                }
            });
        }
        byRun = updated;
    }

    private void kill(Run run, long pid) {
        String text = run.id() + " hung for at least two minutes. AION has ended it, and starts it again.";
        LOG.warn("{}", text);
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        notices.write("restarted." + run.id(), text);
    }
}
