package io.aion.status.rules.group;

import io.aion.messaging.sending.OutputSender;
import io.aion.topology.Names.Instance;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resends the messages with which rules record their kanban in RabbitMQ's log stream. A rule is a built-in
 * microservice, such as an alarm. Its log messages fail while its exchange is missing or unbound, for example after a
 * change of services.yml. Thread-safe.
 *
 * <p>The retries run in the background, because retrying on the thread that connected rules share ({@link RuleGroup})
 * could deadlock. For example, suppose that rule A is inserted before rule B. The service broker binds A's exchange
 * only after it has moved B's waiting kanban. That move may need the shared thread to keep handling kanban.
 */
final class LogRetries implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogRetries.class);

    /**
     * How long a message may wait before its rule pauses. The exchange is normally bound 2 s after a change of
     * services.yml, and a sender retries at least every 5 s.
     */
    static final long MAX_WAIT_MILLIS = 10_000;

    private static final long POLL_INTERVAL_MILLIS = 20;

    private final GroupContext context;
    private final Map<Instance, SendBuffer> buffers = new ConcurrentHashMap<>();
    private boolean closed;

    LogRetries(GroupContext context) {
        this.context = context;
    }

    /** Queues a message without blocking. It is retried until RabbitMQ routes it. */
    synchronized void add(Instance rule, int bytes, SendBuffer.Message message) {
        if (!closed) {
            var _ = buffers.computeIfAbsent(rule, _ -> newBuffer())
                    .add(bytes, message)
                    .exceptionally(failure -> {
                        LOG.warn(
                                "could not write kanban of the rule {} to the kanban log: {}",
                                rule.service(),
                                failure.getMessage());
                        return null;
                    });
        }
    }

    boolean hasPending(Instance rule) {
        return buffers.get(rule) instanceof SendBuffer buffer && !buffer.isEmpty();
    }

    /** Returns whether the rule must pause until its messages are confirmed. */
    boolean mustPause(Instance rule) {
        return buffers.get(rule) instanceof SendBuffer buffer
                && (buffer.isFull() || buffer.oldestAgeMillis() >= MAX_WAIT_MILLIS);
    }

    /** Waits until each rule's messages are confirmed, or the oldest of them has waited for 10 s. */
    void awaitConfirms() throws InterruptedException {
        for (SendBuffer buffer : buffers.values()) {
            while (!buffer.isEmpty() && buffer.oldestAgeMillis() < MAX_WAIT_MILLIS) {
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        buffers.values().forEach(SendBuffer::close);
    }

    private SendBuffer newBuffer() {
        // The buffer does not count toward the byte limit that the rules' outputs share, and needs no strict order.
        return new SendBuffer(new AtomicLong(), () -> OutputSender.persistent(context.openSender(false, false)));
    }
}
