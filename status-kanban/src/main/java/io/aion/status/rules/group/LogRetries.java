package io.aion.status.rules.group;

import io.aion.messaging.sending.OutputSender;
import io.aion.topology.Names.Instance;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resends the messages with which rules (built-in processing steps) record their kanban in RabbitMQ's log stream. Such
 * a message fails while the rule's exchange is missing or unbound, as after a change of services.yml. Thread-safe.
 *
 * <p>Connected rules share one thread ({@link RuleGroup}), and retrying on it could deadlock. For example, when a rule
 * is inserted before another, the service broker first moves the second rule's waiting kanban, and only then binds the
 * new rule's exchange. That move may need the thread to keep handling kanban. The retries therefore run in the
 * background.
 */
final class LogRetries implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogRetries.class);

    /**
     * How long a message may wait before its rule pauses. The exchange is normally bound 2 s after a change of
     * services.yml, and a sender retries at least every 5 s.
     */
    private static final long MAX_WAIT_MILLIS = 10_000;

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
                        LOG.warn("the log lacks kanban of {}: {}", rule.service(), failure.getMessage());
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
        return new SendBuffer(new AtomicLong(), () -> OutputSender.persistent(context.openSender(false)));
    }
}
