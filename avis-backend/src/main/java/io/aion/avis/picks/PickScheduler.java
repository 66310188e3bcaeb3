package io.aion.avis.picks;

import io.aion.spring.SerialScheduler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Runs the periodic tasks for picks (important log lines): reloads the rules, polls for crashes and health alerts, and
 * sends notifications.
 */
public final class PickScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PickScheduler.class);

    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(2);
    /**
     * The number of rounds between two polls for health alerts. Crashes are polled equally rarely while the
     * microservices print no lines.
     */
    private static final int ROUNDS_PER_SLOW_POLL = 15;

    private static final int ROUNDS_PER_RELOAD = 3;

    private final Picker picker;
    private final PickRules rules;
    private final CrashPoller crashPoller;
    private final TroublePoller troublePoller;
    private final PickNotifier notifier;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("picks-rounds"));
    private int nextRound;

    /**
     * The total number of lines from microservices, as of the previous round, or -1 before the first round. Only the
     * polling thread uses it.
     */
    private long lastLineCount = -1;

    /** The picker's version in the previous round, or -1 before the first round. Only the polling thread uses it. */
    private long lastVersion = -1;

    PickScheduler(
            Picker picker,
            PickRules rules,
            CrashPoller crashPoller,
            TroublePoller troublePoller,
            PickNotifier notifier) {
        this.picker = picker;
        this.rules = rules;
        this.crashPoller = crashPoller;
        this.troublePoller = troublePoller;
        this.notifier = notifier;
    }

    /** Loads the rules, and starts the picker and the polling thread. */
    public void start() {
        rules.reload();
        // Start the picker after loading the rules, because it restores saved counters only for loaded rules.
        picker.start();
        scheduler.repeat(Duration.ZERO, ROUND_INTERVAL, () -> runRound(nextRound++));
    }

    /** Runs the tasks that are due in a round. Rounds count from 0. */
    void runRound(int round) throws InterruptedException {
        try {
            if (round % ROUNDS_PER_RELOAD == 0) {
                rules.reload();
            }
            // Poll whenever microservices have printed new lines, as a crashing instance usually does. The service
            // broker reports only an instance's most recent exit, so slow polling would miss crashes.
            long lineCount = picker.microserviceLineCount();
            if (lineCount != lastLineCount || round % ROUNDS_PER_SLOW_POLL == 0) {
                crashPoller.poll();
            }
            lastLineCount = lineCount;
            if (round % ROUNDS_PER_SLOW_POLL == 0) {
                troublePoller.poll();
            }
            long version = picker.version();
            if (version != lastVersion || notifier.hasDueNotifications()) {
                notifier.sendDue();
            }
            lastVersion = version;
        } catch (DataAccessException e) {
            LOG.warn("could not read the latest log lines of a microservice: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
