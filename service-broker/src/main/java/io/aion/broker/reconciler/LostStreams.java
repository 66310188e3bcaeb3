package io.aion.broker.reconciler;

import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.InstanceState;
import io.aion.spring.AionHome;
import io.aion.spring.AtomicFile;
import io.aion.spring.Notices;
import io.aion.spring.StreamMarks;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the instances whose gRPC stream broke, and that have not reopened it although kanban wait. The Python client of
 * aion-core stops trying after 11 s without exiting, so only a restart helps after a restart of AION. An instance that
 * closed its stream itself may be busy with a long job, and keeps running.
 */
public final class LostStreams {

    private static final Logger LOG = LoggerFactory.getLogger(LostStreams.class);

    private final StreamMarks marks;
    private final Notices notices;
    /** Dates the first start of a release that marks streams. Any run from before then may have had a stream. */
    private final AtomicFile firstStart;

    /** Creates the file {@code streams-since} in AION's home, unless it exists. */
    public LostStreams(AionHome home) {
        marks = new StreamMarks(home);
        notices = new Notices(home);
        firstStart = new AtomicFile(home.root().resolve("streams-since"));
        try {
            if (firstStart.lastModified().isEmpty()) {
                firstStart.write("");
            }
        } catch (IOException e) {
            LOG.warn("could not write {}: {}", firstStart, e.toString());
        }
    }

    /**
     * Returns the instances to restart, and tells the operator why.
     *
     * @param instances the instances with wall-clock times
     */
    public List<InstanceNumber> report(List<InstanceFacts> instances) {
        List<InstanceNumber> lost = instances.stream()
                .filter(this::hasLostStream)
                .map(facts -> facts.id().withoutCopy())
                .distinct()
                .toList();
        for (InstanceNumber instance : lost) {
            String text = instance
                    + " has not reconnected to AION, although kanban are waiting for it. AION is restarting the instance.";
            LOG.warn("{}", text);
            notices.write("restarted." + instance, text);
        }
        return lost;
    }

    private boolean hasLostStream(InstanceFacts facts) {
        if (!(facts.status().state() instanceof InstanceState.NotHandling(var stall)
                && stall.outage().isEmpty()
                && !facts.isRule()
                && facts.backlog() instanceof Backlog.Known backlog
                && backlog.consumers() == 0
                && backlog.ready() > 0
                && facts.status().since().orElse(null) instanceof Instant startedAt)) {
            return false;
        }
        return marks.lastOpened(facts.id().service(), facts.id().number())
                .or(firstStart::lastModified)
                .filter(startedAt::isBefore)
                .isPresent();
    }
}
