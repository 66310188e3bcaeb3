package io.aion.avis.picks;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/** Looks around again and again: for other rules, for microservices that have ended or are in trouble, and for whom to tell. */
public final class Rounds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);

    private static final Duration PAUSE = Duration.ofSeconds(2);
    /** Rounds after which it asks also while nothing is picked. */
    private static final int SELDOM = 15;

    private static final int RULES = 3;

    private final Picker picker;
    private final PickRules rules;
    private final ExitWatch endings;
    private final TroublePicks troubles;
    private final PickNotifier handOn;
    private final Thread thread = Thread.ofVirtual().name("picks-rounds").unstarted(this::run);

    /** Set by one thread only. */
    private long heard = -1;

    private long seen = -1;

    Rounds(Picker picker, PickRules rules, ExitWatch endings, TroublePicks troubles, PickNotifier handOn) {
        this.picker = picker;
        this.rules = rules;
        this.endings = endings;
        this.troubles = troubles;
        this.handOn = handOn;
    }

    /** Begins, and the picker too; returns at once. */
    public void start() {
        rules.look();
        // Not before: what rules have seen is only taken over by those that are known.
        picker.start();
        thread.start();
    }

    private void run() {
        try {
            for (int round = 0; ; round++) {
                round(round);
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            LOG.debug("nobody looks around any more", e);
        }
    }

    /** What is due in that round, counted from 0. */
    void round(int round) throws InterruptedException {
        try {
            if (round % RULES == 0) {
                rules.look();
            }
            // Often: once a microservice runs again and ends well, nobody can ask how it ended before.
            long lines = picker.microserviceLines();
            if (lines != heard || round % SELDOM == 0) {
                endings.look();
            }
            heard = lines;
            if (round % SELDOM == 0) {
                troubles.look();
            }
            long version = picker.version();
            if (version != seen || handOn.isDue()) {
                handOn.look();
            }
            seen = version;
        } catch (DataAccessException e) {
            LOG.warn("the last lines of a microservice can't be read: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
