package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import io.aion.broker.rabbit.KanbanMover;
import io.aion.broker.rabbit.KanbanMover.MoveResult;
import io.aion.broker.rabbit.QueueState;
import io.aion.broker.rabbit.QueueTakeover;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.topology.Ownership;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.ManualAction;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the input queues of a microservice. The waiting kanban are either set aside (moved to the dead-letter queue)
 * or dropped. This happens at an operator's request, or when a new services.yml routes around a stalled microservice.
 * The work is done in the background, because an instance may take longer to stop than a client waits.
 */
public final class QueueEmptier {

    private static final Logger log = LoggerFactory.getLogger(QueueEmptier.class);
    private static final String OPERATOR_REASON = "set aside by an operator";
    private static final String BYPASS_REASON =
            "this kanban was waiting for a stalled microservice, and a change of services.yml then rerouted the"
                    + " pipeline around that microservice. To have that microservice process the kanban, roll the change back and"
                    + " resend the kanban";

    /** Restarts the instances of a microservice. */
    public interface Restarter {
        /** Restarts the instances and returns once the old ones have exited. */
        void restart(String service) throws InterruptedException;
    }

    /**
     * The progress of the last emptying of a microservice's queues.
     *
     * @param count the number of kanban removed; 0 while the emptying is running
     * @param trouble the reason why some kanban are left; empty if none are left
     */
    public record EmptyingProgress(boolean running, int count, String trouble) {
        private static final EmptyingProgress RUNNING = new EmptyingProgress(true, 0, "");
    }

    private final TopologyReconciler topology;
    private final KanbanMover mover;
    private final Restarter restarter;
    private final Clock clock;
    private final Map<String, EmptyingProgress> progressByService = new ConcurrentHashMap<>();

    public QueueEmptier(TopologyReconciler topology, KanbanMover mover, Restarter restarter, Clock clock) {
        this.topology = topology;
        this.mover = mover;
        this.restarter = restarter;
        this.clock = clock;
    }

    /** Returns the input queues of a microservice's instances. */
    public List<String> inputQueues(String service) {
        return topology.queues().stream()
                .map(QueueState::name)
                .filter(queue -> queue.startsWith(Names.BEFORE_PREFIX)
                        && Ownership.serviceOf(queue).equals(Optional.of(service)))
                .sorted()
                .toList();
    }

    /**
     * Starts emptying the queues, or returns {@code false} if that is already in progress.
     *
     * @param setAside whether to move the kanban to {@code dead} instead of deleting them
     */
    public boolean start(String service, boolean setAside) {
        return start(service, setAside, new CountDownLatch(1), null);
    }

    /**
     * Empties the queues of a stalled microservice that a new services.yml routes around. That keeps the microservice
     * from passing old kanban to the new routes. Returns once its old instances have exited, or at once if the queues
     * are already being emptied.
     *
     * @param routesSwitched released when the routes have changed; all kanban that were sent before that moment move to
     *     {@code dead}
     */
    public void bypass(String service, CountDownLatch routesSwitched) throws InterruptedException {
        CountDownLatch oldInstancesExited = new CountDownLatch(1);
        if (start(service, true, oldInstancesExited, routesSwitched)) {
            oldInstancesExited.await();
        }
    }

    private boolean start(
            String service,
            boolean setAside,
            CountDownLatch oldInstancesExited,
            @Nullable CountDownLatch routesSwitched) {
        if (EmptyingProgress.RUNNING.equals(progressByService.put(service, EmptyingProgress.RUNNING))) {
            return false;
        }
        Thread.ofVirtual()
                .name("empty " + service)
                .start(() ->
                        progressByService.put(service, empty(service, setAside, oldInstancesExited, routesSwitched)));
        return true;
    }

    /** Returns the progress of the last emptying, or empty if there was none since this service broker started. */
    public Optional<EmptyingProgress> progress(String service) {
        return Optional.ofNullable(progressByService.get(service));
    }

    /**
     * Empties the queues in three steps. First it takes each queue over, by subscribing as the next consumer in line.
     * Then, if a queue had a consumer, it restarts the instances, so that they release their unacknowledged kanban.
     * Finally it moves or drops all kanban.
     *
     * @param oldInstancesExited released during a bypass once the old instances have exited, and in any case when this
     *     method ends
     * @param routesSwitched as in {@link #bypass}; null for an operator's request
     */
    private EmptyingProgress empty(
            String service,
            boolean setAside,
            CountDownLatch oldInstancesExited,
            @Nullable CountDownLatch routesSwitched) {
        Map<String, QueueTakeover> takeovers = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        int count = 0;
        try {
            for (String queue : inputQueues(service)) {
                takeovers.put(queue, new QueueTakeover(mover, queue, clock));
            }
            if (takeovers.values().stream().anyMatch(QueueTakeover::hadConsumer)) {
                restarter.restart(service);
            }
            if (routesSwitched != null) {
                oldInstancesExited.countDown();
                routesSwitched.await();
                for (QueueTakeover takeover : takeovers.values()) {
                    takeover.extendToNow();
                }
            }
            String reason = routesSwitched == null ? OPERATOR_REASON : BYPASS_REASON;
            for (Map.Entry<String, QueueTakeover> entry : takeovers.entrySet()) {
                MoveResult result = setAside
                        ? entry.getValue().moveTo(new DeadLetterDestination(entry.getKey(), service, reason, clock))
                        : entry.getValue().delete((channel, kanban) -> recordDrop(channel, kanban, entry.getKey()));
                count += result.count();
                if (result.count() > 0) {
                    entry.getValue().publishEmptiedNotice(service);
                }
                if (!result.incompleteReason().isEmpty()) {
                    errors.add(result.incompleteReason());
                }
                entry.getValue().close();
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            log.warn("emptying the queues of {} failed", service, e);
            errors.add(e.getMessage() + "; try again");
        } finally {
            oldInstancesExited.countDown();
            takeovers.values().forEach(QueueTakeover::close);
        }
        log.info("{} {} kanban from the queues of {}", setAside ? "set aside" : "dropped", count, service);
        return new EmptyingProgress(false, count, String.join("; ", errors));
    }

    /**
     * Records a dropped kanban in the kanban log, so that its flow does not appear to be in progress forever. The
     * service and the instance number in the headers are left empty, so that the log derives them from the queue name.
     */
    private void recordDrop(Channel channel, AMQP.BasicProperties properties, String queue) throws IOException {
        Instant now = clock.instant();
        ManualActionLog.publish(
                channel,
                ManualAction.DROPPED,
                DeadHeaders.toDeadLetterProperties(properties, new DeadHeaders.FailureInfo("", queue, "", 0, now)),
                now,
                clock);
    }
}
