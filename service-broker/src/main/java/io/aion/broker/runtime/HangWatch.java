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
 * Kills a ready-made that hangs; its plan then treats that as a crash. A ready-made counts up in a file in memory, which wears no
 * disk ({@code readymade/heartbeat.py}). A process without that file is never killed: it is still starting, or a user's program.
 */
final class HangWatch {

    /** Time is counted in looks, so a machine that stood still as a whole finds no hang afterwards. */
    static final Duration EVERY = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(HangWatch.class);
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /** A process that computes, or waits for a processor or the disk, may only be slow. It gets this many times as long. */
    private static final int BUSY_PATIENCE = 5;

    private record Silence(String beat, Duration length) {}

    private final Notices notices;
    private Map<String, Silence> byRun = Map.of();

    HangWatch(Notices notices) {
        this.notices = notices;
    }

    /** For one thread, each {@link #EVERY}. */
    void look(List<Run> runs) {
        Map<String, Silence> now = new HashMap<>();
        for (Run run : runs) {
            if (!run.up() || run.pid().isEmpty()) {
                continue;
            }
            long pid = run.pid().getAsLong();
            ProcessTable.memoryFile(pid, "aion-heartbeat").ifPresent(beat -> {
                Duration length = byRun.get(run.runId()) instanceof Silence last
                                && last.beat().equals(beat)
                        ? last.length().plus(ProcessTable.busy(pid) ? EVERY.dividedBy(BUSY_PATIENCE) : EVERY)
                        : Duration.ZERO;
                if (length.compareTo(LIMIT) < 0) {
                    now.put(run.runId(), new Silence(beat, length));
                } else {
                    kill(run, pid);
                }
            });
        }
        byRun = now;
    }

    private void kill(Run run, long pid) {
        String text = run.id() + " hung for at least two minutes. AION has ended it, and starts it again.";
        LOG.warn("{}", text);
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        notices.leave("restarted." + run.id(), text);
    }
}
